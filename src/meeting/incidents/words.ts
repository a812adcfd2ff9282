// The words of an incident, for pages, mails and minutes alike. Pages import this file.

import type english from '../../texts/en/incidents.json'
import type { Texts, Values } from '../../texts/texts.ts'
import type { RefilledSeats } from '../voting/seats.ts'
import type { Happening } from './kinds.ts'

/** `time`, `end` (a closing time) and `day` write those as the reader's document does. */
export type IncidentWording = Readonly<{
  t: Texts<typeof english>
  time: (instant: string) => string
  end: (instant: string) => string
  day: (day: string) => string
  /** Outsiders get no reason and no notice, as those can say anything about a member. */
  isForOutsiders?: boolean
}>

/** The times of these incidents are closing times. */
const withDeadlines = new Set<Happening['type']>(['extended', 'collecting', 'nominationsMoved', 'runOff'])

/** A message gets a list of texts as one text with its `…Count`, and `members` as their number. `hasReason` says whether one is given. */
function valuesOf(incident: Happening, { t, time, end, day, isForOutsiders }: IncidentWording): Values {
  const values: Record<string, string | number> = { hasReason: String('reason' in incident) }
  for (const [name, value] of Object.entries<unknown>(incident))
    if (name === 'from' || name === 'until')
      values[name] = (withDeadlines.has(incident.type) ? end : time)(String(value))
    else if (name === 'since')
      values[name] = t('changed.since', { since: 'isSinceLinks' in incident ? 'links' : String(value) })
    else if (name === 'receivedOn') values[name] = day(String(value))
    else if (name === 'titles' || name === 'answered')
      values[name] = t.list((value as string[]).map((title) => t('advanceLapsed.title', { title })))
    else if (Array.isArray(value))
      values[name] = name === 'members' ? value.length : t.list(value.map(String))
    else values[name] = typeof value === 'number' ? value : String(value)
  for (const [name, value] of Object.entries(incident))
    if (Array.isArray(value)) values[`${name}Count`] = value.length
  return isForOutsiders && 'reason' in incident ? { ...values, hasReason: 'withheld', reason: '…' } : values
}

/** What the term `oneOffice` does has no officer and no typed reason. */
function keyOf(incident: Happening, { isForOutsiders }: IncidentWording): keyof typeof english {
  if (incident.type === 'notice' && isForOutsiders) return 'notice.withheld'
  if ('isJoined' in incident) return 'listedTwice.joined'
  if (incident.type === 'enteredVoteDropped' && incident.question) return 'enteredVoteDropped.worded'
  if ('gaps' in incident) return 'providerDown.atTimes'
  if (!('successors' in incident)) return incident.type
  if (incident.cause === 'otherOffice') return `${incident.type}.otherOffice`
  return incident.isRedone ? `${incident.type}.redone` : incident.type
}

export const incidentText = (incident: Happening, wording: IncidentWording): string =>
  wording.t(keyOf(incident, wording), valuesOf(incident, wording)) +
  (['unavailable', 'byRunOff', 'runOff'] as const)
    .map((field) =>
      field in incident ? ` ${wording.t(`passedOver.${field}`, valuesOf(incident, wording))}` : '',
    )
    .join('') +
  ('represented' in incident
    ? ` ${wording.t(`${incident.type === 'substituted' ? 'substituted' : 'removed'}.represented`, valuesOf(incident, wording))}`
    : '') +
  (['holder', 'answered'] as const)
    .filter((field) => incident.type === 'substituted' && field in incident)
    .map((field) => ` ${wording.t(`substituted.${field}`, valuesOf(incident, wording))}`)
    .join('') +
  ('hasOtherEntry' in incident ? ` ${wording.t('struck.otherEntry')}` : '') +
  ('witness' in incident ? ` ${wording.t('postCounted.witness', { witness: incident.witness })}` : '') +
  ('isEncrypted' in incident ? ` ${wording.t('postCounted.encrypted', valuesOf(incident, wording))}` : '') +
  ('isLinkSeen' in incident ? ` ${wording.t('postCounted.linkSeen')}` : '') +
  ('isByCandidate' in incident ? ` ${wording.t('passedOver.byCandidate', { by: incident.by })}` : '')

/** What the reader should do about it: the message `TYPE.member` or `TYPE.officer`, or '' if there is none. */
export function incidentAdvice(
  incident: Happening,
  reader: 'member' | 'officer',
  wording: IncidentWording,
): string {
  const key = `${incident.type}.${reader}`
  return wording.t.has(key) ? wording.t(key, valuesOf(incident, wording)) : ''
}

export function refilledText(seats: RefilledSeats | null, { t }: IncidentWording): string {
  if (!seats) return ''
  return (['seated', 'unseated'] as const)
    .filter((field) => seats[field].length > 0)
    .map((field) => t(`passedOver.${field}`, { names: t.list(seats[field]) }))
    .join(' ')
}
