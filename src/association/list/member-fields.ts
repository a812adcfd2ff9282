// A member's fields. The API's schema, the SQL, the import, the export and the form follow from this table.
// Whether somebody votes is no field: `standing.ts` and `members/match.ts` decide that.
import { limits } from './remark.ts'

export type MemberField = Readonly<{
  /** Its column of `plenum.member`, or null if another table has it. */
  column: string | null
  /** Its place in the upper part of the form. Other fields follow below, in this table's order. */
  formPlace?: number
  /** The export has a field `always`, or if somebody has any `personal` one. By default it is there if somebody has it. */
  exported?: 'always' | 'personal'
}> &
  Readonly<
    { kind: 'text' | 'email' | 'account'; limit: number } | { kind: 'day' | 'birthday' | 'weight' | 'groups' }
  >

/** This is the order of the export, which programs read, so a new field goes last. */
export const memberFields = {
  number: { column: 'number', kind: 'text', limit: limits.number, formPlace: 4, exported: 'always' },
  name: { column: null, kind: 'text', limit: limits.name, formPlace: 1, exported: 'always' },
  email: { column: 'email', kind: 'email', limit: limits.email, formPlace: 2, exported: 'always' },
  left: { column: 'left_on', kind: 'day', formPlace: 6, exported: 'always' },
  weight: { column: 'weight', kind: 'weight', formPlace: 7 },
  born: { column: 'born_on', kind: 'birthday', exported: 'personal' },
  street: { column: 'street', kind: 'text', limit: limits.street, exported: 'personal' },
  postcode: { column: 'postcode', kind: 'text', limit: limits.postcode, exported: 'personal' },
  town: { column: 'town', kind: 'text', limit: limits.town, exported: 'personal' },
  country: { column: 'country', kind: 'text', limit: limits.country, exported: 'personal' },
  joined: { column: 'joined_on', kind: 'day', formPlace: 5 },
  groups: { column: null, kind: 'groups' },
  account: { column: 'account', kind: 'account', limit: limits.account, formPlace: 3 },
} as const satisfies Record<string, MemberField>

export type FieldName = keyof typeof memberFields
export const fieldNames = Object.keys(memberFields) as readonly FieldName[]
export const describeField = (name: FieldName): MemberField => memberFields[name]

/** The form and its routes leave out the groups, which have their own. */
export const editedFields = fieldNames.filter((name) => name !== 'groups')

export const mapFields = <Name extends FieldName, Value>(
  names: readonly Name[],
  valueOf: (name: Name) => Value,
): Record<Name, Value> =>
  Object.fromEntries(names.map((name) => [name, valueOf(name)])) as Record<Name, Value>

/** An import has rules of its own for these. Every other field is a particular, and is taken as the list has it. */
export const mainFields = ['name', 'number', 'email', 'account', 'weight', 'left'] as const

export type Particular = Exclude<FieldName, (typeof mainFields)[number]>
export const particulars = fieldNames.filter(
  (name): name is Particular => !mainFields.some((one) => one === name),
)

/** The key of a field's label in the catalogue `members`. */
export const fieldLabel = (name: FieldName): `role.${Exclude<FieldName, 'left'> | 'end'}` =>
  name === 'left' ? 'role.end' : `role.${name}`

export type ExportColumn = FieldName | 'entitled' | 'former'

export const exportColumns = fieldNames.flatMap((name): ExportColumn[] => {
  if (name === 'left') return ['entitled', name]
  return name === 'joined' ? ['former', name] : [name]
})
