// How each choice of a person changes the way in which a list is read.
import { askedTogether, type ColumnReading } from './columns.ts'
import {
  type ColumnChoice,
  kindOf,
  type Layout,
  type ListSetup,
  type Role,
  type ValueChoice,
} from './types.ts'

/** Gives a column a role, and takes it from another column if only one can have it. */
export const withRole = (columns: Layout['columns'], column: number, role: Role | null): Layout['columns'] =>
  Array.from({ length: Math.max(columns.length, column + 1) }, (_, at) => {
    if (at === column) return role
    return columns[at] === role && kindOf(role).isSingle ? null : (columns[at] ?? null)
  })

export const changeColumn = (
  { layout, choices }: ListSetup,
  at: number,
  change: ColumnChoice,
): ListSetup => ({
  layout,
  choices: { ...choices, columns: { ...choices.columns, [at]: { ...choices.columns?.[at], ...change } } },
})

/** What was said about a column in its former role no longer counts. */
export function chooseRole({ layout, choices }: ListSetup, column: number, role: Role | null): ListSetup {
  const roles = withRole(layout.columns, column, role)
  const columns = { ...choices.columns }
  for (const [at, one] of roles.entries())
    if (one !== (layout.columns[at] ?? null)) columns[at] = { origin: 'chosen' }
  return { layout: { ...layout, columns: roles }, choices: { ...choices, columns } }
}

/** Giving one value a meaning or a group puts an unused column to use. */
export function chooseValue(setup: ListSetup, { at, values }: ColumnReading, value: ValueChoice): ListSetup {
  const replaceIn = (others: readonly ValueChoice[] = []): ColumnChoice => ({
    values: [value, ...others.filter(({ key }) => key !== value.key)],
  })
  if (at < 0 || setup.layout.columns[at])
    return changeColumn(setup, at, replaceIn(setup.choices.columns?.[at]?.values))
  if (value.group === null) return changeColumn(chooseRole(setup, at, 'status'), at, replaceIn())
  // The other values stay without a group, as they were shown.
  return changeColumn(chooseRole(setup, at, 'groups'), at, replaceIn(values?.all))
}

export const confirmColumns = (setup: ListSetup, columns: readonly ColumnReading[]): ListSetup =>
  columns.reduce((before, { at }) => changeColumn(before, at, { isConfirmed: true }), setup)

/**
 * Several columns share the question whether one of them decides who votes. Putting one to that use answers it for the
 * others, except for those that seem to hold something else, such as dates or a group: it would be dropped unasked.
 */
export function withSharedAnswer(setup: ListSetup, columns: readonly ColumnReading[]): ListSetup {
  const asked = askedTogether(columns)
  const roleOf = ({ at }: ColumnReading): Role | null => setup.layout.columns[at] ?? null
  const isAnswered = asked.map(roleOf).some((role) => role !== 'groups' && kindOf(role).hasMeanings)
  return isAnswered
    ? confirmColumns(
        setup,
        asked.filter((column) => roleOf(column) === null && (column.question?.role ?? 'status') === 'status'),
      )
    : setup
}

/** Uses these unused columns as statuses, and keeps them in doubt. */
export const proposeStatuses = (setup: ListSetup, columns: readonly ColumnReading[]): ListSetup =>
  columns.reduce(
    (before, { at }) => changeColumn(chooseRole(before, at, 'status'), at, { origin: 'proposed' }),
    setup,
  )
