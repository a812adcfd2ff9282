import type { Poll } from '../live/protocol.ts'

/** Whether only members without a phone have yet to vote. */
export const awaitsOnlyHall = ({ hall, cast = 0, electors = 0, expected = 0 }: Poll): boolean =>
  hall !== undefined && !hall.isConfirmed && cast + hall.voters >= electors + expected
