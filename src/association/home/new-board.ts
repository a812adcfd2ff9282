import type { ISql } from 'postgres'
import { readDischarging } from '../../meeting/api.ts'
import { boardNames } from '../../secretariat/group-data.ts'
import { readBoardElections } from '../members/board-elections.ts'
import { readBoardGroup } from '../members/groups.ts'
import type { Need } from './data.ts'

const askedDays = 30

/** The board's own name, and the meeting that has yet to discharge it. The texts take `none` for neither. */
async function describeBoard(sql: ISql): Promise<Record<'board' | 'discharge', string>> {
  const { name } = await readBoardGroup(sql)
  const [discharge = 'none'] = await readDischarging(sql)
  return { board: Object.values(boardNames).includes(name) ? 'none' : name, discharge }
}

/** The newest election by all members with a winner who is not on the board, unless the board was changed since. */
export async function findNewBoard(sql: ISql): Promise<Need[]> {
  const due = (await readBoardElections(sql, askedDays)).filter(({ isDue }) => isDue)
  for (const { meeting, title, winners } of due.toReversed()) {
    const missing = await sql`
      select from membership_member where fullname = any(${[...winners]}::text[])
        and user_id not in (select member_id from plenum.group_member join plenum.member_group on id = group_id where is_board)`
    if (missing.count > 0)
      return [{ kind: 'newBoard', meeting, values: { title, ...(await describeBoard(sql)) } }]
  }
  return []
}
