// What the minutes of a long vote have in place of a sitting: its period, its terms, and what happened while it ran.

import { incidentText, type IncidentWording } from '../../incidents/words.ts'
import { backingText } from '../../long/participation/nomination-words.ts'
import incidentsInEnglish from '../../../texts/en/incidents.json' with { type: 'json' }
import { catalogue } from '../../../texts/catalogue.ts'
import participationInEnglish from '../../../texts/en/participation.json' with { type: 'json' }
import presetsInEnglish from '../../../texts/en/presets.json' with { type: 'json' }
import { digestText } from '../../parts/ballot/texts.ts'
import type { LongTerms } from '../../long/data.ts'
import { type Incident, kindOf } from '../../incidents/kinds.ts'
import { isLongPreset, longPresets } from '../../long/presets.ts'
import type { LongFacts, MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { formatsOf } from '../record/formats.ts'
import { warningReader } from '../warnings/reader.ts'
import { type Block, type Fact, facts as factBlocks, lines, section, table, written } from './block.ts'
import { namingIn } from './namesakes.ts'
import { membersText, shareText } from './share.ts'
import type { MinutesTexts, Wording } from './wording.ts'
import { nominationRules, sayTerm, termValue } from '../../voting/term-words.ts'
import { kindOfTerm, type TermName, termNames } from '../../voting/term-kinds.ts'

const incidentTexts = catalogue('incidents', incidentsInEnglish)
export const participationTexts = catalogue('participation', participationInEnglish)
const presetTexts = catalogue('presets', presetsInEnglish)

export const draftText = ({ long }: MinutesFacts, t: MinutesTexts): string => t(long ? 'long.draft' : 'draft')

/** The rows of the first page. */
export function longHead(facts: MinutesFacts, long: LongFacts, { t, times }: Wording): Fact[] {
  const { opened, chairs, entitled, roll } = facts
  const { until, closed, ending, voted } = long
  const first = roll?.size ?? entitled
  const byTerms = long.terms.endsWhenAllVoted ? 'allVoted' : 'decided'
  const cause = long.incidents.find((one) => one.type === 'endedEarly')?.cause ?? byTerms
  const all = votersIn(facts)
  return [
    [t('long.procedure'), t('long.title')],
    [
      t('long.period'),
      [
        t('long.span', { from: times.moment(opened), until: times.end(until), zone: times.zone }),
        ...(closed && ending && ending !== 'time'
          ? [t(ending === 'decided' ? `long.${cause}` : 'long.wasCalledOff', { at: times.moment(closed) })]
          : []),
      ].join(' '),
    ],
    [t('role.inCharge'), chairs.join(', ')],
    [
      t('votingList'),
      first === entitled
        ? t('members', { count: entitled })
        : t('listSizes', { opening: first, end: entitled }),
    ],
    [t('voteless'), facts.voteless ? t.number(facts.voteless) : ''],
    [t('long.turnout'), t('long.voted', { count: voted.members, all, paper: voted.onPaper })],
  ]
}

/** Who stood for an election that took nominations, in the order of the ballot. */
export function nominations(
  { nominations, terms }: LongFacts,
  item: MinutesItem,
  { t, times }: Wording,
): Block[] {
  const nominees = nominations?.items.find((one) => one.item === item.id)?.nominees
  if (!nominations || !nominees) return []
  const [until, words] = [times.end(nominations.until), participationTexts(t.language)]
  return [
    ...lines([
      t('long.nominated', { until, count: nominees.length, names: t.list(nominees.map(({ name }) => name)) }),
      ...nominationRules(terms, words),
    ]),
    ...factBlocks(nominees.map((one) => [one.name, backingText(one, words)])),
    ...nominees.flatMap(({ name, statement }) => written(t('long.statement', { name }), statement)),
  ]
}

function turnoutText(turnout: LongTerms['turnout'], t: MinutesTexts): string {
  if (!turnout) return t('long.anyTurnout')
  const members =
    'persons' in turnout ? membersText(turnout, t) : shareText({ ...turnout, atLeast: true }, 'entitled', t)
  return t('leastCast', { members })
}

function presetText(preset: string | null, t: MinutesTexts): string {
  if (!isLongPreset(preset)) return preset ?? ''
  const [name, { source }] = [presetTexts(t.language)(preset), longPresets[preset]]
  return source === null ? name : `${name} (${source})`
}

function termRows(terms: LongTerms, t: MinutesTexts): Fact[] {
  const values: Partial<Record<TermName, string>> = {
    preset: presetText(terms.preset, t),
    turnout: turnoutText(terms.turnout, t),
  }
  const rows = termNames.flatMap((name) => {
    const { minutes } = kindOfTerm(name)
    return minutes ? { ...minutes, name } : []
  })
  return rows
    .sort((one, other) => one.row - other.row)
    .map(({ name, label, text }) => [
      t(label),
      text ? sayTerm(terms, name, text, t).join('') : (values[name] ?? String(termValue(terms, name))),
    ])
}

/** The terms of the vote, and what happened while it ran. Each question states its own majority. */
export function longSections(long: LongFacts, wording: Wording): Block[] {
  const { t } = wording
  const { terms, archive, incidents } = long
  const { tellers = [], threshold = 0 } = archive ?? {}
  const first = incidents.findIndex(({ type }) => type === 'counted' || type === 'passedOver')
  const counted = first < 0 ? incidents.length : first
  return [
    ...section(
      'rules',
      t('long.terms'),
      factBlocks([
        ...termRows(terms, t),
        [t('long.ties'), t('long.tieRule')],
        [
          t('long.key'),
          archive ? t('long.keyHolders', { count: tellers.length, threshold, names: t.list(tellers) }) : '',
        ],
      ]),
    ),
    ...section('incidents', t('long.incidents'), incidentBlocks(incidents.slice(0, counted), wording)),
    ...section('after-count', t('long.afterCount'), incidentBlocks(incidents.slice(counted), wording)),
  ]
}

export const incidentWording = ({ t, times, isForOutsiders = false }: Wording): IncidentWording => ({
  isForOutsiders,
  t: incidentTexts(t.language),
  time: times.moment,
  end: times.end,
  day: formatsOf(t).date,
})

/** How what opened differs from what was sent. The minutes say that right after the decisions. */
export const changeLines = (facts: MinutesFacts, wording: Wording): string[] =>
  (facts.long?.incidents ?? facts.incidents ?? []).flatMap((one, place) =>
    kindOf(one.type).isDifference
      ? [incidentText(one, incidentWording(wording)), ...warningReader(facts, wording).doneBy(place)].join(
          ' ',
        )
      : [],
  )

/** Answers on paper have a table of their own. */
export function incidentBlocks(incidents: readonly Incident[], { t, times, venue }: Wording): Block[] {
  const wording = incidentWording({ t, times, venue })
  return factBlocks(
    incidents.flatMap((one): Fact[] =>
      one.type === 'paper' || kindOf(one.type).isDifference
        ? []
        : [[times.moment(one.at), incidentText(one, wording)]],
    ),
  )
}

/** Whose answers came on paper, when, who entered them, and what became of them. */
export function paperAnswers(facts: MinutesFacts, { incidents }: LongFacts, { t, times }: Wording): Block[] {
  const [{ date }, named] = [formatsOf(t), namingIn(facts)]
  const rows: { cells: string[]; fate: string }[] = []
  const standing = new Map<number, typeof rows>()
  const struck = new Set<number>()
  for (const one of incidents) {
    if (one.type === 'struck') struck.add(one.member)
    if (one.type === 'putBack') struck.delete(one.member)
    if (one.type !== 'paper' && one.type !== 'paperReplaced' && one.type !== 'paperTakenBack') continue
    const earlier = standing.get(one.member) ?? []
    for (const row of earlier) row.fate = one.type
    if (one.type === 'paperTakenBack') standing.delete(one.member)
    if (one.type !== 'paper') continue
    const cells = [named(one.name, one.member), date(one.receivedOn), `${one.by}, ${times.moment(one.at)}`]
    const row = { cells, fate: '' }
    rows.push(row)
    standing.set(one.member, [...earlier, row])
  }
  for (const member of struck) for (const row of standing.get(member) ?? []) row.fate = 'struck'
  const hasFates = rows.some(({ fate }) => fate !== '')
  return table(
    [t('member'), t('long.received'), t('long.entered'), ...(hasFates ? [t('long.paperFateColumn')] : [])],
    rows.map(({ cells, fate }) => (hasFates ? [...cells, t('long.paperFate', { fate })] : cells)),
  )
}

/** What names the archive of a secret vote, and how to check it. */
export function archiveBlocks({ archive }: LongFacts, t: MinutesTexts): Block[] {
  if (!archive) return []
  const { version, hash, proofs } = archive
  const command = 'plenum verify minutes.json --archive election.bel'
  const named = t('long.archive', { version, hash: digestText(hash) })
  const link = { type: 'link', path: 'election.bel', label: t('long.archiveFile') } as const
  if (!proofs) return [...lines([named]), { ...link, command }]
  const path = 'election.proofs.json'
  const setup = proofs.setupCode === undefined ? [] : [t('long.setup', { code: proofs.setupCode })]
  return [
    ...lines([named, t('long.proofs', { hash: digestText(proofs.hash) }), ...setup]),
    { ...link, command: 'plenum verify election.bel' },
    { type: 'link', path, label: t('long.proofsFile'), command: `${command} --proofs ${path}` },
  ]
}

/** How many could vote, which is without a chair who has only a casting vote. */
export function votersIn({ long, polls, entitled }: MinutesFacts): number {
  const isChairLeftOut = long?.isChairLeftOut ?? polls.some(({ decision }) => decision?.census.presiding)
  return entitled - (isChairLeftOut ? 1 : 0)
}
