import type { Happening } from '../incidents/kinds.ts'
import type { MinutesFacts, Note } from './facts.ts'
import { encryptedEnvelopes } from './postal.ts'
import { isWriteUp } from './versions.ts'

/** A verifier of the fourth format would find other successors. */
const hasLaterFacts = (incident?: Happening): boolean =>
  incident?.type === 'passedOver' && (incident.unavailable ?? incident.byRunOff) !== undefined

/** A verifier of the fifth format passes over only winners and the tied, and knows no later round after any other passing. */
function needsSixth(incidents: readonly Happening[]): boolean {
  const passings = incidents.filter((one) => one.type === 'passedOver')
  return (
    passings.some(({ hadNoSeat }) => hadNoSeat) ||
    (passings.some(({ runOff }) => runOff) && passings.some(({ heldIn }) => heldIn !== undefined))
  )
}

/** The format of the whole file. Facts keep theirs, as they are signed, when reports are written up later. */
export function fileFormat(
  { format, long }: Pick<MinutesFacts, 'format'> & { long?: { incidents: readonly Happening[] } },
  notes: readonly Pick<Note, 'kind' | 'incident' | 'restated' | 'poll'>[],
): MinutesFacts['format'] {
  if (format === 'plenum-minutes-10') return format
  // Older verifiers would miss the postal totals, and call the result wrong.
  if (long && encryptedEnvelopes(long) > 0) return 'plenum-minutes-9'
  // Older verifiers would call these notes damaged.
  if (notes.some(({ restated }) => restated?.some(({ field }) => field === 'wording')))
    return 'plenum-minutes-8'
  if (notes.some(({ restated, poll }) => (restated ?? poll) !== undefined)) return 'plenum-minutes-7'
  const incidents = [...(long?.incidents ?? []), ...notes.flatMap(({ incident }) => incident ?? [])]
  if (format === 'plenum-minutes-6' || needsSixth(incidents)) return 'plenum-minutes-6'
  if (format === 'plenum-minutes-5' || notes.some(({ incident }) => hasLaterFacts(incident)))
    return 'plenum-minutes-5'
  if (format === 'plenum-minutes-4' || notes.some(({ kind }) => kind === 'supplement'))
    return 'plenum-minutes-4'
  return notes.some(isWriteUp) ? 'plenum-minutes-3' : format
}
