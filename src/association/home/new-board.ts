import type { ISql } from 'postgres'
import { readDischarging } from '../../meeting/api.ts'
import { boardNames } from '../../secretariat/group-data.ts'
import { readRecentElections } from '../members/board-elections.ts'
import { awaitsUpdate } from '../members/seat-data.ts'
import type { Need } from './data.ts'

/** Each recent election by all members that a group has yet to follow. The texts take `none` for a usual name, and for no discharge. */
export async function findNewBoard(sql: ISql): Promise<Need[]> {
  const needs: Need[] = []
  for (const elections of await readRecentElections(sql)) {
    const { meeting, title, groups, awaitsRunOff } = elections
    const group = groups.find((one) => awaitsUpdate(elections, one))
    if (!group || awaitsRunOff) continue
    const [discharge = 'none'] = group.isBoard ? await readDischarging(sql) : []
    const board = Object.values(boardNames).includes(group.name) ? 'none' : group.name
    needs.push({ kind: 'newBoard', meeting, values: { title, board, discharge } })
  }
  return needs
}
