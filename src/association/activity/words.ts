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

/** An entry with some of its changes, and what their sentences need. */
export type ToldEntry = Readonly<{ entry: StoredEntry; changes: readonly StoredChange[]; telling: Telling }>

/** Looks up the names that the changes of all these entries need. */
export async function readToldEntries(
  sql: ISql,
  entries: readonly StoredEntry[],
  changes: ReadonlyMap<number, StoredChange[]>,
  wording: LogWording,
): Promise<ToldEntry[]> {
  const all = [...changes.values()].flat()
  const members = await readMemberNames(sql, idsIn(all, 'members'))
  const groups = await readGroupNames(sql, idsIn(all, 'group'))
  return entries.map((entry) => ({
    entry,
    changes: changes.get(entry.id) ?? [],
    telling: { ...wording, entry, members, groups },
  }))
}

function showEntry({ entry, changes, telling }: ToldEntry, filter: ActivityFilter): ShownEntry {
  const { t } = telling
  const { id, at, act, title, reason, told, untold } = entry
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
    details: framed(sentencesOf(changes, telling)),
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
  const shown = stored.slice(0, limit)
  const changes = await readChanges(sql, shown, filter, shownChanges)
  const told = await readToldEntries(sql, shown, changes, await readLogWording(sql, t))
  return { entries: told.map((one) => showEntry(one, filter)), hasMore: stored.length > limit }
}
