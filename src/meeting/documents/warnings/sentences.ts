// The plain sentences about acts. They state facts, and blame nobody.

import { catalogue } from '../../../texts/catalogue.ts'
import incidentsInEnglish from '../../../texts/en/incidents.json' with { type: 'json' }
import english from '../../../texts/en/warnings.json' with { type: 'json' }
import type { Texts } from '../../../texts/texts.ts'
import type { Incident } from '../../incidents/kinds.ts'
import { changedPassages, type Passage } from '../../minutes/changed-words.ts'
import { shortened } from '../../../edge/text/shortened.ts'
import { wordingOf } from '../../parts/agenda/standing/wording.ts'
import { foldText } from '../../../hub/text.ts'
import type { Act } from '../../minutes/acts/data.ts'
import type { ActKind } from '../../minutes/acts/kinds.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { venueOf } from '../../minutes/venue.ts'
import type { Reader } from '../decision/texts.ts'

export const actTexts = catalogue('warnings', english)
export const incidentTexts = catalogue('incidents', incidentsInEnglish)

/** `full` is a member who reads the full version. */
export type ActWording = Readonly<{ facts: MinutesFacts; t: Texts<typeof english>; reader: Reader | 'full' }>

export type Acts = readonly [Act, ...Act[]]

const maxNames = { full: Infinity, member: 10, extract: 0, public: 0 }
const maxHolders = 3
const maxPassages = 3
/** The minutes and an extract have all of a divided motion's text. */
const maxQuoted = 200
const erasedName = '...'

export const isOutsider = ({ reader }: ActWording): boolean => maxNames[reader] === 0

export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

export const groupedBy = (acts: readonly Act[], keyOf: (act: Act) => string): Acts[] =>
  [...Map.groupBy(acts, keyOf).values()] as [Act, ...Act[]][]

const oneEach = (acts: readonly Act[]): Act[] => [
  ...new Map(acts.map((act) => [act.member ?? act, act])).values(),
]

/** How many votes these acts concern. `count` is that number as it is written, which is in a word up to ten. */
export function numbered(acts: readonly Act[], { t }: ActWording): { n: number; count: string } {
  const n = oneEach(acts).reduce((all, { count }) => all + (count ?? 1), 0)
  return { n, count: t('count', { n }) }
}

function namesOf(acts: Acts, wording: ActWording): string {
  const { t, reader, facts } = wording
  const names = oneEach(acts)
    .filter(({ name }) => name && name !== erasedName)
    .slice(0, maxNames[reader])
    .map(({ member, name = '' }) => {
      const namesake = facts.namesakes?.find(({ id }) => id === member)
      return namesake ? `${name} (${namesake.number})` : name
    })
  const n = numbered(acts, wording).n - names.length
  if (n === 0) return t.list(names)
  const rest = { n, count: t('count', { n }), atLeast: String(acts.some(({ count }) => count === null)) }
  return names.length === 0 ? t('members', rest) : t.list([...names, t('others', rest)])
}

/** Says who has acted, where the sentence itself does not. */
export function doneBy(acts: readonly Act[], { t }: Pick<ActWording, 't'>): string[] {
  const officers = [...new Set(acts.flatMap(({ by }) => by ?? []))]
  return officers.length > 0 ? [t('doneBy', { by: t.list(officers) })] : []
}

function countersText(act: Act, wording: ActWording): string {
  const { by = '', confirmedBy = by, witness, count, incident = -1 } = act
  const { t, facts, reader } = wording
  const counters = [...new Set([by, confirmedBy])]
  const people = counters.length
  const values = { people, by: reader === 'public' ? t('officers', { people }) : t.list(counters) }
  if (count === undefined) return t('counted.hall', values)
  return [
    t(count === 0 ? 'counted.noPost' : 'counted.post', { ...values, ...numbered([act], wording) }),
    ...(witness
      ? [
          reader === 'public'
            ? t('counted.witnessed')
            : incidentTexts(t.language)('postCounted.witness', { witness }),
        ]
      : []),
    ...('isLinkSeen' in (facts.long?.incidents[incident] ?? {})
      ? [incidentTexts(t.language)('postCounted.linkSeen')]
      : []),
  ].join(' ')
}

export const incidentOf = ({ incident = -1 }: Act, { facts }: ActWording): Incident | undefined =>
  (facts.long?.incidents ?? facts.incidents)?.[incident]

export function changeText(change: Passage, { t }: ActWording): string {
  const passages = changedPassages(change)
  const n = passages.length - maxPassages
  const sentences = passages
    .slice(0, maxPassages)
    .map(({ before, after }) => t('changed', { before: before || '–', after: after || '–' }))
  return [...sentences, ...(n > 0 ? [t('changed.more', { n })] : [])].join(' ')
}

function divisionText({ motion }: Act, { facts, t }: ActWording): string[] {
  const item = facts.items.find(({ id }) => id === motion)
  return item ? [t('act.divided', { words: shortened(foldText(wordingOf(item)), maxQuoted) })] : []
}

function chairsChanges(act: Act, wording: ActWording): string[] {
  const incident = incidentOf(act, wording)
  return act.kind === 'worded' && incident?.type === 'putDiffers' ? [changeText(incident, wording)] : []
}

/** The ordinary upkeep of the list, whose sentences name no officer. */
const upkeep: ReadonlySet<ActKind> = new Set(['joined', 'left', 'excluded', 'elected'])

/** One sentence for each kind of act by each officer. Holders are named only while there are few of them. */
export function actSentences(acts: readonly Act[], wording: ActWording): string[] {
  const { facts, t, reader } = wording
  const holders = new Set(acts.flatMap(({ kind, holder }) => (kind === 'proxyEntered' ? (holder ?? []) : [])))
  const namesHolders = holders.size <= maxHolders && !isOutsider(wording)
  const holderOf = ({ kind, holder = '', by }: Act): string =>
    kind === 'proxyEntered' && (holder === by || namesHolders) ? holder : ''
  const whenOf = ({ isBeforeOpening }: Act): 'before' | 'vote' | 'meeting' =>
    isBeforeOpening ? 'before' : facts.long ? 'vote' : 'meeting'
  const keyOf = (act: Act): string =>
    upkeep.has(act.kind) ? act.kind : JSON.stringify([act.kind, act.by, whenOf(act), holderOf(act)])

  return groupedBy(acts, keyOf).flatMap((group) => {
    const [first] = group
    if (first.kind === 'papersCounted') return capitalised(countersText(first, wording))
    if (first.kind === 'copied') return t('act.copied', { fate: first.fate ?? 'open' })
    if (first.kind === 'divided') return group.flatMap((act) => divisionText(act, wording))
    const holder = holderOf(first)
    const { kind } = first
    const key = `act.${holder === '' ? kind : holder === first.by ? 'proxyToSelf' : 'proxyTo'}`
    if (!t.has(key)) return []
    const by = (reader !== 'public' && first.by) || t('officer')
    const values = { when: t(`when.${whenOf(first)}`), by, holder, names: namesOf(group, wording) }
    const { reason } = first
    const hasOneReason = kind !== 'holderGone' && group.every((act) => act.reason === reason)
    return [
      capitalised(t(key, { ...values, ...numbered(group, wording), venue: venueOf(facts) })),
      ...(reader === 'public' ? [] : group.flatMap((act) => chairsChanges(act, wording))),
      ...(reader === 'full' && upkeep.has(first.kind) ? doneBy(group, wording) : []),
      ...(reason && hasOneReason && !isOutsider(wording) ? [t('reason', { reason })] : []),
    ].join(' ')
  })
}
