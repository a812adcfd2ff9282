// The lists of columns in statements about `plenum.member`. Their text comes only from the table of fields.
import type { ISql, PendingQuery, Row } from 'postgres'
import { describeField, type FieldName, fieldNames, type MemberField } from './list/member-fields.ts'

type StoredField = Readonly<{ name: FieldName; column: string; type: string }>

const sqlTypes: Partial<Record<MemberField['kind'], string>> = {
  day: 'date',
  birthday: 'date',
  weight: 'numeric',
}

export const storedFields = fieldNames.flatMap((name): StoredField[] => {
  const { column, kind } = describeField(name)
  return column === null ? [] : [{ name, column, type: sqlTypes[kind] ?? 'text' }]
})

/** `m` is the stored row, and `g` the given record. */
const listForms = {
  selected: ({ name, column, type }) =>
    `${type === 'numeric' ? `trim_scale(m.${column})` : `m.${column}`}::text "${name}"`,
  record: ({ name, type }) => `"${name}" ${type}`,
  columns: ({ column }) => column,
  values: ({ name }) => `g."${name}"`,
} satisfies Record<string, (field: StoredField) => string>

export const fieldList = (
  sql: ISql,
  form: keyof typeof listForms,
  fields: readonly StoredField[] = storedFields,
): PendingQuery<Row[]> => sql.unsafe(fields.map(listForms[form]).join(', '))
