// Puts the activity log into sentences.

import type { ISql } from 'postgres'
import { differingFields, differingPassages } from '../../edge/text/differing.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { ActivityActor } from '../../secretariat/activity/record.ts'
import { type ActivityTexts, fieldName, fieldValue } from '../../secretariat/activity/field-words.ts'
import { readSettings } from '../settings.ts'
import type { ActivityPage, ShownEntry } from './data.ts'
import {
  type ActivityFilter,
  readActivity,
  readChanges,
  readGroupNames,
  readMemberNames,
  type StoredChange,
  type StoredEntry,
} from './read.ts'
import { idsIn, sentencesOf, shortened, subjectOf, type Telling } from './sentences.ts'
import { readZone } from '../../secretariat/zone.ts'

const shownChanges = 20

export const actorName = (actor: ActivityActor, t: ActivityTexts): string =>
  t('actor', { ...actor, name: actor.name || t('erased') })

export const sentenceOf = ({ act, name, account }: StoredEntry, t: ActivityTexts): string =>
  t(`act.${act}`, {
    name: name || t('somebody'),
    account: account || '…',
    whom: name === null ? 'all' : 'one',
  })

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
        return shortened(text)
      },
    )
    return `${what && `${what} · `}${fieldName(field, t)}: ${was} → ${is}`
  })
}

/** The language and the time zone of a log. */
export type LogWording = Pick<Telling, 't' | 'zone'>

export const readLogWording = async (sql: ISql, t: ActivityTexts): Promise<LogWording> => ({
  t,
  zone: await readZone(sql, (await readSettings(sql)).zone ?? 'UTC'),
})

export const readTelling = async (
  sql: ISql,
  entry: StoredEntry,
  changes: readonly StoredChange[],
  wording: LogWording,
): Promise<Telling> => ({
  ...wording,
  entry,
  members: await readMemberNames(sql, idsIn(changes, 'members')),
  groups: await readGroupNames(sql, idsIn(changes, 'group')),
})

async function showEntry(
  sql: ISql,
  entry: StoredEntry,
  filter: ActivityFilter,
  wording: LogWording,
): Promise<ShownEntry> {
  const { t } = wording
  const { id, at, act, title, reason, told, untold } = entry
  const changes = await readChanges(sql, entry, filter, shownChanges)
  const isWhole = filter.member === undefined
  const framed = (lines: string[]): string[] =>
    [
      reason ? t('reason', { reason }) : '',
      ...lines,
      isWhole && told > 0 ? t('told', { n: told }) : '',
      isWhole && untold > 0 ? t('untold', { n: untold }) : '',
    ]
      .filter(Boolean)
      .map(withoutDirections)
  return {
    id,
    at,
    act,
    title,
    actor: withoutDirections(actorName(entry.actor, t)),
    sentence: withoutDirections(sentenceOf(entry, t)),
    details: framed(sentencesOf(changes, await readTelling(sql, entry, changes, wording))),
    lines: framed(changes.flatMap((change) => linesOf(change, t))),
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
  const wording = await readLogWording(sql, t)
  const entries: ShownEntry[] = []
  for (const entry of stored.slice(0, limit)) entries.push(await showEntry(sql, entry, filter, wording))
  return { entries, hasMore: stored.length > limit }
}
