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

/** A field without words of its own is shown by its name. */
export function fieldName({ path }: FieldChange, t: ActivityTexts): string {
  const wordsOf = (name: string): string => {
    const key = `field.${name}`
    return t.has(key) ? t(key) : name
  }
  return path.map(wordsOf).join(', ')
}

function valueText(value: unknown, field: string, t: ActivityTexts): string {
  if (value === undefined || value === null || value === '') return '–'
  if (typeof value === 'boolean') return t(value ? 'yes' : 'no')
  if (Array.isArray(value))
    return value.map((one) => valueText(one, field, t)).join(fractionField.test(field) ? '/' : ', ') || '–'
  if (typeof value !== 'string') return JSON.stringify(value)
  const key = `value.${field}`
  if (t.has(key)) return t(key, { value })
  const isInstant = /^\d{4}-\d\d-\d\dT[\d:.]+[+-][\d:]+$/.test(value) && !Number.isNaN(Date.parse(value))
  return isInstant ? `${new Date(value).toISOString().slice(0, 16).replace('T', ' ')} UTC` : value
}

export const fieldValue = (field: FieldChange, side: 'before' | 'after', t: ActivityTexts): string =>
  valueText(field[side], field.path.at(-1) ?? '', t)
