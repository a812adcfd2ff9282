// Stores how the columns and rows of earlier lists were read.
import type { ISql } from 'postgres'
import * as v from 'valibot'
import { limits } from '../list/remark.ts'
import {
  dateOrders,
  type LeftOutRow,
  meanings,
  type RememberedColumn,
  roles,
  type ValueChoice,
} from '../list/types.ts'

const Text = v.pipe(
  v.string(),
  v.maxLength(limits.value),
  v.check((text) => text.isWellFormed() && !text.includes('\0')),
)

const ColumnFields = v.object({
  heading: Text,
  role: v.nullable(v.picklist(roles)),
  dates: v.optional(v.picklist(dateOrders)),
  decimal: v.optional(v.picklist([',', '.'])),
  values: v.pipe(
    v.array(v.object({ key: Text, meaning: v.picklist(meanings), group: v.nullable(Text) })),
    v.maxLength(limits.values),
  ),
  seen: v.pipe(v.array(v.pipe(v.number(), v.safeInteger())), v.maxLength(limits.values)),
})

/** The captions are one column more. */
export const RememberedFields = v.pipe(v.array(ColumnFields), v.maxLength(limits.columns + 1))

export async function readImportChoices(sql: ISql): Promise<RememberedColumn[]> {
  const rows = await sql<
    { choice: RememberedColumn }[]
  >`select choice from plenum.import_column order by heading`
  return rows.map(({ choice }) => choice)
}

/** The headings of other lists stay, up to a limit. */
export async function storeImportChoices(tx: ISql, columns: readonly RememberedColumn[]): Promise<void> {
  await tx`
    insert into plenum.import_column (heading, choice)
    select distinct on (1) value ->> 'heading', value from jsonb_array_elements(${JSON.stringify(columns)}::text::jsonb)
    on conflict (heading) do update set choice = excluded.choice, used_at = now()`
  await tx`
    delete from plenum.import_column
    where heading in (select heading from plenum.import_column order by used_at desc offset ${2 * limits.columns})`
}

/** Values that mean a group go on meaning it under its new name. */
export async function renameChosenGroup(tx: ISql, before: string, after: string): Promise<void> {
  const isRenamed = ({ group }: ValueChoice): boolean => group?.toLowerCase() === before.toLowerCase()
  const renamed = (await readImportChoices(tx))
    .filter(({ values }) => values.some(isRenamed))
    .map((column) => ({
      ...column,
      values: column.values.map((one) => (isRenamed(one) ? { ...one, group: after } : one)),
    }))
  if (renamed.length > 0) await storeImportChoices(tx, renamed)
}

export const LeftOutFields = v.pipe(
  v.array(v.object({ checksum: v.pipe(v.number(), v.safeInteger()), isCaption: v.boolean() })),
  v.maxLength(limits.leftOut),
)

export const readLeftOutRows = async (sql: ISql): Promise<LeftOutRow[]> =>
  await sql<LeftOutRow[]>`select checksum::float8, is_caption "isCaption" from plenum.import_left_out`

/** The rows of an addition are kept beside those of the whole list. */
export async function storeLeftOutRows(
  tx: ISql,
  rows: readonly LeftOutRow[],
  isAddition: boolean,
): Promise<void> {
  if (!isAddition) await tx`delete from plenum.import_left_out`
  await tx`
    insert into plenum.import_left_out
    select * from json_to_recordset(${JSON.stringify(rows)}::text::json) as r (checksum bigint, "isCaption" boolean)
    on conflict do nothing`
}
