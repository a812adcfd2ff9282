// Puts the activity log into sentences.

import type { ISql } from 'postgres'
import { differingFields, differingPassages } from '../../edge/text/differing.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { ActivityActor } from '../../secretariat/activity/record.ts'
import { type ActivityTexts, fieldName, fieldValue } from '../../secretariat/activity/field-words.ts'
import type { ActivityPage, ShownEntry } from './data.ts'
import {
  type ActivityFilter,
  readActivity,
  readChanges,
  type StoredChange,
  type StoredEntry,
} from './read.ts'

const shownChanges = 20
const shownCharacters = 200

export const actorName = (actor: ActivityActor, t: ActivityTexts): string =>
  t('actor', { ...actor, name: actor.name || t('erased') })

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
    const [was, is] = differingPassages(fieldValue(field, 'before', t), fieldValue(field, 'after', t)).map(
      (text) => {
        if (subject === 'organiser' && field.path[0] === 'role') return t('role', { role: text })
        return text.length > shownCharacters ? `${text.slice(0, shownCharacters).toWellFormed()}…` : text
      },
    )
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
