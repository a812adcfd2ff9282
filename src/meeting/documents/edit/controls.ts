// The controls of the form in which minutes are edited.

import { type Markup, markup } from '../../../edge/html/markup.ts'
import type { Circulation } from '../../minutes/restated/correctable.ts'
import type { Typed } from '../../minutes/restated/edit.ts'
import { fieldName, type Fields } from '../../minutes/restated/fields.ts'
import type { Statement, StatementField } from '../../minutes/restated/statements.ts'
import { fieldLabel, subjectText, valueText } from '../minutes/restated.ts'
import type { ShortWording } from '../short/texts.ts'

/** Its `facts` are the sealed ones. `typed` is what could not be saved, and `refused` the field that was the reason. */
export type Editing = ShortWording &
  Readonly<{
    fields: Fields
    circulation: Circulation
    lateNotes: ReadonlyMap<number, string>
    typed: Typed
    refused: string | null
    isStale: boolean
  }>

export const fieldsAt = (
  { fields }: Editing,
  names: readonly StatementField[],
  place: Pick<Statement, 'id' | 'under'> = {},
): Statement[] => names.flatMap((field) => fields.get(fieldName({ field, ...place })) ?? [])

export const allFields = ({ fields }: Editing, field: StatementField): Statement[] =>
  [...fields.values()].filter((one) => one.field === field)

const shownValue = ({ typed }: Editing, stored: Statement): string =>
  typed.get(fieldName(stored)) ?? stored.value

export const isTyped = ({ typed }: Editing, stored: Statement): boolean => typed.has(fieldName(stored))

/** What another editor has saved meanwhile. */
export const storedMarkup = ({ t, typed, isStale }: Editing, name: string, text: string): Markup | null =>
  isStale && typed.has(name)
    ? markup`<span data-stored-in="${name}" class="written terms stored"><b>${t('labelled', { label: t('write.stored'), text: '' })}</b><bdi lang="">${text}</bdi></span>`
    : null

export const textArea = (attributes: Markup, text: string): Markup =>
  markup`<textarea ${attributes} rows="${Math.min(20, text.split('\n').length + Math.ceil(text.length / 70))}" lang="" dir="auto">${text}</textarea>`

const inputTypes: Partial<Record<StatementField, string>> = {
  day: 'date',
  due: 'date',
  start: 'time',
  end: 'time',
  about: 'number',
}

const takingLines: readonly StatementField[] = ['guests', 'correction', 'note', 'wording']
const takingNames: readonly StatementField[] = ['chair', 'secretary', 'mover', 'seconder', 'owner']

/** `options` make it a drop-down. Each is a value and its words. */
export function control(editing: Editing, stored: Statement, options?: readonly [string, string][]): Markup {
  const { facts, t, refused } = editing
  const { field } = stored
  const name = fieldName(stored)
  const value = shownValue(editing, stored)
  const attributes = markup`name="${name}" data-stored="${stored.value}" aria-label="${subjectText(facts, stored, t)}"${name === refused ? markup` aria-invalid="true"` : null}`
  const other = storedMarkup(editing, name, valueText(field, stored.value, t))
  if (options)
    return markup`<select ${attributes}>${options.map(([one, words]) => markup`<option value="${one}"${one === value ? markup` selected` : null}>${words}</option>`)}</select>${other}\n`
  if (takingLines.includes(field)) return markup`${textArea(attributes, value)}${other}\n`
  const bound = inputTypes[field] === 'date' ? markup` min="1900-01-01"` : null
  return markup`<input ${attributes}${bound} type="${inputTypes[field] ?? 'text'}"${takingNames.includes(field) ? markup` list="people"` : null} value="${value}" dir="auto">${other}\n`
}

export const labelled = (label: string, field: Markup, kind = 'text'): Markup =>
  markup`<label class="of-${kind}"><span>${label}</span>${field}</label>`

export const labelledRow = (editing: Editing, fields: readonly Statement[]): Markup | null =>
  fields.length === 0
    ? null
    : markup`<div class="row">${fields.map((one) => labelled(fieldLabel(one.field, editing.t), control(editing, one), one.field))}</div>\n`

export const folded = (summary: string, isOpen: boolean, content: Markup | null): Markup | null =>
  content &&
  markup`<details${isOpen ? markup` open` : null}><summary>${summary}</summary>${content}</details>\n`

/** Fields that are all empty stand behind `summary`. */
export function optionalRow(editing: Editing, summary: string, fields: readonly Statement[]): Markup | null {
  const row = labelledRow(editing, fields)
  return fields.some((one) => one.value !== '' || isTyped(editing, one)) ? row : folded(summary, false, row)
}
