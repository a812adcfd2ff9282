// Words for stored fields and their values, in the activity log and where the minutes say what has changed.

import type { ISql } from 'postgres'
import type { FieldChange } from '../../edge/text/differing.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/activity.json' with { type: 'json' }
import { type Language, languageOf } from '../../texts/languages.ts'
import type { Texts } from '../../texts/texts.ts'

export type ActivityTexts = Texts<typeof english>
export const activityTextsIn = catalogue('activity', english)

export async function readAssociationLanguage(sql: ISql): Promise<Language> {
  const rows = await sql<{ language: string }[]>`select language from plenum.association`
  return languageOf(rows.map(({ language }) => language))
}

const fractionField = /^(need|leastCast|(quorum|sharesQuorum)(AtSecondCall)?)$/

/** A key inside JSON may have a message for its place, such as `field.mandates.until`, which goes before `field.until`. */
const keyOf = (
  kind: 'field' | 'value',
  path: readonly string[],
  t: ActivityTexts,
): keyof typeof english | undefined =>
  [path.slice(-2), path.slice(-1)].map((end) => `${kind}.${end.join('.')}`).find(t.has)

/** The words for each step of a path, or undefined where there are none. An association names its own majorities. */
export const pathWords = (path: readonly string[], t: ActivityTexts): (string | undefined)[] =>
  path.map((name, step) => {
    if (path[step - 1] === 'majorities') return t('value.majority', { value: name })
    const key = keyOf('field', path.slice(0, step + 1), t)
    return key && t(key)
  })

/** A field without words of its own is shown by its name. */
export const fieldName = ({ path }: FieldChange, t: ActivityTexts): string =>
  pathWords(path, t)
    .map((words, step) => words ?? path[step])
    .join(', ')

export function valueText(value: unknown, path: readonly string[], t: ActivityTexts): string {
  if (value === undefined || value === null || value === '') return '–'
  if (typeof value === 'boolean') return t(value ? 'yes' : 'no')
  if (Array.isArray(value))
    return (
      value.map((one) => valueText(one, path, t)).join(fractionField.test(path.at(-1) ?? '') ? '/' : ', ') ||
      '–'
    )
  if (typeof value === 'object') return objectText(value, path, t)
  if (typeof value !== 'string') return JSON.stringify(value)
  const key = keyOf('value', path, t)
  if (key) return t(key, { value })
  const isInstant = /^\d{4}-\d\d-\d\dT[\d:.]+[+-][\d:]+$/.test(value) && !Number.isNaN(Date.parse(value))
  return isInstant ? `${new Date(value).toISOString().slice(0, 16).replace('T', ' ')} UTC` : value
}

/** A person is shown by name alone, since a nominee's statement may be hidden. */
function objectText(value: object, path: readonly string[], t: ActivityTexts): string {
  if ('name' in value) return String(value.name)
  return Object.entries(value)
    .map(
      ([name, one]) =>
        `${pathWords([...path, name], t).at(-1) ?? name}: ${valueText(one, [...path, name], t)}`,
    )
    .join(', ')
}

export const fieldValue = (field: FieldChange, side: 'before' | 'after', t: ActivityTexts): string =>
  valueText(field[side], field.path, t)
