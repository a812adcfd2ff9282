// Puts the activity log into sentences.

import type { ISql } from 'postgres'
import { differingFields, type FieldChange } from '../../edge/text/differing.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { ActivityActor } from '../../secretariat/activity/record.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/activity.json' with { type: 'json' }
import type { Texts } from '../../texts/texts.ts'
import type { ActivityPage, ShownEntry } from './data.ts'
import {
  type ActivityFilter,
  readActivity,
  readChanges,
  type StoredChange,
  type StoredEntry,
} from './read.ts'

export type ActivityTexts = Texts<typeof english>
export const activityTextsIn = catalogue('activity', english)

const shownChanges = 20
const shownCharacters = 200

/** A field without words of its own is shown by its name. */
export function fieldName({ path }: FieldChange, t: ActivityTexts): string {
  const wordsOf = (name: string): string => {
    const key = `field.${name}`
    return t.has(key) ? t(key) : name
  }
  return path.map(wordsOf).join(', ')
}

export function valueText(value: unknown, t: ActivityTexts): string {
  if (value === undefined || value === null || value === '') return '–'
  if (typeof value === 'boolean') return t(value ? 'yes' : 'no')
  if (Array.isArray(value)) return value.map((one) => valueText(one, t)).join(', ') || '–'
  if (typeof value !== 'string') return JSON.stringify(value)
  const isInstant = /^\d{4}-\d\d-\d\dT[\d:.]+[+-][\d:]+$/.test(value) && !Number.isNaN(Date.parse(value))
  return isInstant ? `${new Date(value).toISOString().slice(0, 16).replace('T', ' ')} UTC` : value
}

export const actorName = (actor: ActivityActor, t: ActivityTexts): string => t('actor', actor)

export const sentenceOf = ({ act, name }: StoredEntry, t: ActivityTexts): string =>
  t(`act.${act}`, { name: name || t('somebody'), whom: name === null ? 'all' : 'one' })

export const subjectOf = ({ subject, label, memberName }: StoredChange, t: ActivityTexts): string =>
  t('subject', { subject, label: label ?? '', name: memberName || t('erased') })

function linesOf(change: StoredChange, t: ActivityTexts): string[] {
  const { subject, before, after } = change
  const what = subjectOf(change, t)
  if (!before || !after) {
    const role = typeof after?.['role'] === 'string' ? ` (${t('role', { role: after['role'] })})` : ''
    return what === '' ? [] : [t(after ? 'added' : 'removed', { what }) + role]
  }
  return differingFields(before, after).map((field) => {
    const [was, is] = [field.before, field.after].map((value) => {
      const text = valueText(value, t)
      if (subject === 'organiser' && field.path[0] === 'role') return t('role', { role: text })
      return text.length > shownCharacters ? `${text.slice(0, shownCharacters).toWellFormed()}…` : text
    })
    return `${what && `${what} · `}${fieldName(field, t)}: ${was} → ${is}`
  })
}

async function showEntry(
  sql: ISql,
  entry: StoredEntry,
  filter: ActivityFilter,
  t: ActivityTexts,
): Promise<ShownEntry> {
  const { id, at, act, title, reason, told, untold } = entry
  const changes = await readChanges(sql, entry, filter, shownChanges)
  const isWhole = filter.member === undefined
  const lines = [
    reason ? t('reason', { reason }) : '',
    ...changes.flatMap((change) => linesOf(change, t)),
    isWhole && told > 0 ? t('told', { n: told }) : '',
    isWhole && untold > 0 ? t('untold', { n: untold }) : '',
  ]
  return {
    id,
    at,
    act,
    title,
    actor: withoutDirections(actorName(entry.actor, t)),
    sentence: withoutDirections(sentenceOf(entry, t)),
    lines: lines.filter(Boolean).map(withoutDirections),
    more: isWhole ? entry.changes - changes.length : 0,
  }
}

export async function showActivity(
  sql: ISql,
  filter: ActivityFilter,
  limit: number,
  t: ActivityTexts,
): Promise<ActivityPage> {
  const stored = await readActivity(sql, filter, limit + 1)
  const entries: ShownEntry[] = []
  for (const entry of stored.slice(0, limit)) entries.push(await showEntry(sql, entry, filter, t))
  return { entries, hasMore: stored.length > limit }
}
