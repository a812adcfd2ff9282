import type { GroupData, MeetingSummary } from '../../../association/data.ts'
import { officesIn, type Seat } from '../../../association/members/seat-data.ts'

/** The whole name of the office, so that neither a deputy nor the head of a section fits. */
const chairsOffice =
  /^(?:(?:1\.|erster?) ?)?(?:chair(?:person|man|woman)?|vorsitz(?:ender?)?|präsident(?:in)?|pr[eé]siden(?:te?|ta|ce|cia)|ordförande)$/iu

/**
 * The chairs that the form proposes for a meeting like an earlier one. Whoever alone holds the chair's office in its group,
 * or on the board, takes the place of the first.
 */
export function chairsOfCopy(
  { chairs, group }: Pick<MeetingSummary, 'chairs' | 'group'>,
  groups: readonly Pick<GroupData, 'id' | 'isBoard'>[],
  seats: readonly Pick<Seat, 'group' | 'member' | 'office'>[],
): number[] {
  const body = group ?? groups.find(({ isBoard }) => isBoard)?.id
  const [holder, other] = seats.filter(
    (seat) => seat.group === body && officesIn(seat.office).some((office) => chairsOffice.test(office)),
  )
  const former = chairs.map(({ id }) => id)
  return holder && !other ? [...new Set([holder.member, ...former.slice(1)])] : former
}
