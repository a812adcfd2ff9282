import { digestText, shortHash } from '../../parts/ballot/texts.ts'
import { codeOfExtract, type ExtractFile, extractFormat } from '../../minutes/extract.ts'
import type { Minutes, MinutesFacts, MinutesItem, Particulars } from '../../minutes/facts.ts'
import { canonical, hashOfKey, sha256 } from '../../minutes/hashes.ts'
import type { Signer } from '../../minutes/sign.ts'
import { newestCode, withReports } from '../../minutes/versions.ts'
import { formatsOf } from '../record/formats.ts'
import { agenda, headingOf, mainItems } from './agenda.ts'
import { type Block, lines, section } from './block.ts'
import { decisions } from './decisions.ts'
import { particulars } from './elected.ts'
import { notesOn } from './timed-notes.ts'
import { head } from './head.ts'
import { checkCode, versionCode } from './proof.ts'
import { papersSection } from './papers.ts'
import { rulesSections } from './rules-in-force.ts'
import { corrections, laterChanges, signers } from './signatures.ts'
import { textOf } from './text.ts'
import { timesOf } from './times.ts'
import { type Vote, votesOf } from './votes.ts'
import type { MinutesTexts } from './wording.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'

/** Stands for the votes outside the agenda, among the ids of items. */
export const outside = 0

/** What can be chosen for an extract. An amendment goes with its motion. */
export const choicesOf = (facts: MinutesFacts): (MinutesItem | typeof outside)[] => [
  ...mainItems(facts),
  ...(votesOf(facts).some(({ item }) => !item) ? [outside as typeof outside] : []),
]

/** `checkAt` is the address of the page "Check", if it is known. */
export type Excerpt = Readonly<{
  items: ReadonlySet<number>
  persons: readonly Particulars[]
  signer: Signer | null
  checkAt: string | null
}>

/** An extract of finished minutes: the chosen items, without annexes. Its file has the same text, signed. */
export function extractOf(
  minutes: Minutes,
  { signer, checkAt, ...chosen }: Excerpt,
  t: MinutesTexts,
): { blocks: Block[]; file: ExtractFile } {
  const { facts, text, notes } = minutes
  const body = bodyOf(minutes, chosen, t)
  // Another key would vouch for minutes that it has not signed.
  const own = signer?.key === facts.key ? signer : null
  const extract = {
    format: extractFormat,
    meeting: { id: facts.meeting.id, name: facts.meeting.name },
    minutes: newestCode(sha256(text ?? ''), notes),
    digest: facts.seals.at(-1)?.hash ?? '',
    language: t.language,
    text: textOf(facts.meeting.name, body, t, t('extract')),
    key: own?.key ?? null,
  } as const
  const proof = [
    [
      own ? t('signedBy', { key: shortHash(hashOfKey(own.key)) }) : t('notSigned'),
      t('extract.check'),
      ...(checkAt === null ? [] : [checkAt]),
    ].join(' '),
    t('labelled', { label: t('extract.code'), text: digestText(codeOfExtract(extract)) }),
    ...versionCode(minutes, t),
    ...checkCode(minutes, t),
  ]
  return {
    file: { format: extractFormat, extract, signature: own?.sign(canonical(extract)) ?? null },
    blocks: [
      ...body,
      ...section('signatures', t('signatures'), [
        ...lines([t('extract.agrees')]),
        { type: 'signatures', roles: [t('placeAndDate'), ...signers(facts, t)] },
        { type: 'lines', texts: proof, look: 'terms' },
      ]),
    ],
  }
}

function bodyOf(
  minutes: Minutes,
  { items: chosen, persons }: Pick<Excerpt, 'items' | 'persons'>,
  t: MinutesTexts,
): Block[] {
  const whole = withReports(minutes.facts, minutes.notes)
  const wording = { t, times: timesOf(whole, formatsOf(t)) }
  const main = new Set(mainItems(whole))
  const isChosen = (item: MinutesItem | undefined): boolean =>
    item
      ? [item, ...ancestorsOf(whole.items, item)].some((one) => main.has(one) && chosen.has(one.id))
      : chosen.has(outside)
  const shown = whole.items.filter(isChosen)
  const facts = { ...whole, items: shown, timedNotes: shown.flatMap((item) => notesOn(whole, item)) }
  // The attendance is stated where it has changed, which may have been at a vote that is left out. Who used the booth
  // is a list of names.
  const votes = votesOf(whole)
    .filter(({ item }) => isChosen(item))
    .map((vote): Vote => ({ ...vote, poll: { ...vote.poll, booth: [] }, censusBefore: null }))
  const { items, others } = agenda(facts, votes, wording)
  const contents = [
    ...[...main].filter(isChosen).map((item) => (item.label ? headingOf(facts, item, t).number : item.title)),
    ...(others.length > 0 ? [t('otherVotes')] : []),
  ]
  return [
    ...head(facts, wording, [
      ...laterChanges(minutes, wording),
      [t('extract.contents'), t('extract.only', { items: t.list(contents) })],
    ]),
    ...section('decisions', t('decisions'), votes.length > 0 ? decisions(facts, votes, t) : []),
    ...section('elected', t('elected.title'), particulars(votes, persons, t)),
    ...section('agenda', t(facts.long ? 'long.questions' : 'agenda'), items),
    ...section('other-votes', t('otherVotes'), others),
    ...papersSection(facts, wording),
    ...rulesSections(facts, wording),
    ...section('corrections', t('corrections'), corrections(minutes, wording)),
  ]
}
