// Words for what an editor has restated. The page "Check" imports this file.

import type { MinutesFacts, RestatedValue } from '../../minutes/facts.ts'
import type { Statement, StatementField } from '../../minutes/restated/statements.ts'
import { formatsOf } from '../record/formats.ts'
import type { MinutesTexts } from './wording.ts'

export function fieldLabel(field: StatementField, t: MinutesTexts): string {
  if (field === 'chair' || field === 'secretary') return t(`role.${field}`)
  if (
    field === 'place' ||
    field === 'guests' ||
    field === 'name' ||
    field === 'mover' ||
    field === 'seconder'
  )
    return t(field)
  return t(`restated.${field}`)
}

/** Names what a statement is about, as in "Item 3, Title". `facts` are the sealed ones. */
export function subjectText(
  { items, polls, timedNotes }: MinutesFacts,
  { field, id, name, under }: Statement,
  t: MinutesTexts,
): string {
  const label = fieldLabel(field, t)
  if (field === 'presence' || field === 'name') return `${label}, ${name}`
  if ((field === 'correction' || field === 'wording') && id !== undefined)
    return `${t('vote', { number: polls.find((poll) => poll.id === id)?.decision?.number ?? '' })}, ${label}`
  const itemId = field === 'note' ? timedNotes?.find((note) => note.id === id)?.item : (under ?? id)
  const item = items.find((one) => one.id === itemId)
  return [item && t('item', { label: item.label }), label, name].filter(Boolean).join(', ')
}

export function valueText(field: StatementField, value: string, t: MinutesTexts): string {
  if (field === 'presence') return t('restated.presenceIs', { value })
  if (value === '') return '–'
  if (field === 'nominee') return t('yes')
  const isDay = (field === 'day' || field === 'due') && !Number.isNaN(Date.parse(`${value}T00:00:00Z`))
  return isDay ? formatsOf(t).date(value) : value.replaceAll('\n', field === 'guests' ? ', ' : ' ')
}

/** For each change: what it is about, the sealed value and the restated one. */
export const restatedRows = (
  facts: MinutesFacts,
  changes: readonly RestatedValue[],
  t: MinutesTexts,
): [string, string, string][] =>
  changes.map((one) => [
    subjectText(facts.restated?.sealed ?? facts, one, t),
    valueText(one.field, one.sealed, t),
    valueText(one.field, one.value, t),
  ])
