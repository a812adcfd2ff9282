// Imports lists one after the other as `plenum import` does, without a database.
import { groupsIn } from '../../src/association/list/groups.ts'
import { withKnownRows } from '../../src/association/list/known-rows.ts'
import { type List, readList } from '../../src/association/list/list.ts'
import { recallSetup } from '../../src/association/list/remembered.ts'
import { sheetOfText } from '../../src/association/list/sheets.ts'
import type { Choices, LeftOutRow } from '../../src/association/list/types.ts'
import { type Known, type Plan, planImport } from '../../src/association/members/match.ts'

const today = '2026-12-30'

type Stored = Readonly<{ members: Known[]; leftOut: LeftOutRow[] }>

export function importText(
  text: string,
  { members: before, leftOut }: Stored = { members: [], leftOut: [] },
  choices: Choices = {},
): { list: List; plan: Plan; stored: Stored } {
  const sheet = withKnownRows(sheetOfText(text), { members: before, leftOut })
  const list = readList(sheet, recallSetup(sheet, []).layout, choices, today)
  const groups = before
    .flatMap((one) => groupsIn(one.groups))
    .map((name, id) => ({ id, name, listedAs: name }))
  const plan = planImport(before, list.members, { answers: {}, keepsOthers: false, today, groups })
  const changed = new Map(
    [...plan.changed, ...plan.gone, ...plan.freed].map(({ after }) => [after.id, after]),
  )
  const lastId = Math.max(0, ...before.map(({ id }) => id))
  const empty = {
    account: null,
    born: null,
    joined: null,
    groups: null,
    street: null,
    postcode: null,
    town: null,
    country: null,
  }
  const added = plan.added.map(
    ({ number = null, email = null, left = null, weight = '1', ...rest }, at) =>
      ({ ...empty, ...rest, id: lastId + at + 1, number, email, left, weight }) as Known,
  )
  const members = [...before.map((one) => changed.get(one.id) ?? one), ...added].filter(
    (one) => !one.isUnlisted,
  )
  return { list, plan, stored: { members, leftOut: list.leftOut } }
}
