// The sample's board. Its treasurer is up for election at the sample's meeting.
import type { ISql } from 'postgres'
import { readBoardGroup } from '../src/association/members/groups.ts'
import { storeSeats } from '../src/association/members/seats.ts'
import { people } from './people.ts'

/** `since` and `due` are years from now. */
const board = [
  { id: 'asa', office: 'Chair', since: -5, due: 1 },
  { id: 'zoe', office: 'Secretary', since: -1, due: 1 },
  { id: 'jose', office: 'Treasurer', since: -2, due: 0 },
]

/** `members` are the ids of `people`. */
export async function seatBoard(tx: ISql, members: readonly number[]): Promise<void> {
  const year = new Date().getFullYear()
  const seats = board.map(({ id, office, since, due }) => ({
    member: members[people.findIndex((person) => person.id === id)] ?? 0,
    office,
    since: `${year + since}-03-12`,
    due: year + due,
  }))
  await storeSeats(tx, (await readBoardGroup(tx)).id, { seats, leaving: [] }, null)
}
