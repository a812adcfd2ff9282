// The activity log as CSV, with a row for each entry and one for each value that it has changed.

import type { ISql } from 'postgres'
import { byteOrderMark, row } from '../../edge/files/csv.ts'
import { differingFields } from '../../edge/text/differing.ts'
import type { ShownEntry } from './data.ts'
import { showEarlierEntries } from './earlier.ts'
import {
  type ActivityFilter,
  readActivity,
  readChanges,
  type StoredChange,
  type StoredEntry,
} from './read.ts'
import { type ActivityTexts, fieldName, fieldValue } from '../../secretariat/activity/field-words.ts'
import { actorName, sentenceOf, subjectOf } from './words.ts'

const batch = 500

function cellsOf(change: StoredChange, t: ActivityTexts): string[][] {
  const what = subjectOf(change, t)
  const fields = differingFields(change.before, change.after).map((field) => [
    what,
    fieldName(field, t),
    fieldValue(field, 'before', t),
    fieldValue(field, 'after', t),
  ])
  if (change.before && change.after) return fields
  return [[t(change.after ? 'added' : 'removed', { what }), '', '', ''], ...fields]
}

async function* rowsOf(
  sql: ISql,
  entry: StoredEntry,
  filter: ActivityFilter,
  t: ActivityTexts,
): AsyncGenerator<string> {
  const { id, at, actor, act, title, reason } = entry
  const head = [id, at, actorName(actor, t), act, sentenceOf(entry, t), title ?? '', reason ?? '']
  yield row(...head, '', '', '', '')
  let changes: StoredChange[] = []
  do {
    changes = await readChanges(sql, entry, filter, batch, changes.at(-1))
    yield changes.flatMap((change) => cellsOf(change, t).map((cells) => row(...head, ...cells))).join('')
  } while (changes.length === batch)
}

export async function* activityTable(
  sql: ISql,
  filter: ActivityFilter,
  t: ActivityTexts,
): AsyncGenerator<string> {
  yield (
    byteOrderMark +
    row('entry', 'time', 'who', 'act', 'sentence', 'meeting', 'reason', 'subject', 'field', 'before', 'after')
  )
  let entries: StoredEntry[] = []
  do {
    entries = await readActivity(sql, { ...filter, before: entries.at(-1)?.id ?? filter.before }, batch)
    for (const entry of entries) yield* rowsOf(sql, entry, filter, t)
  } while (entries.length === batch)
  let earlier: ShownEntry[] = []
  do {
    earlier = await showEarlierEntries(
      sql,
      { ...filter, before: earlier.at(-1)?.id ?? filter.before },
      batch,
      t,
    )
    for (const { id, at, actor, act, sentence, title } of earlier)
      yield row(id, at, actor, act, sentence, title ?? '', '', '', '', '', '')
  } while (earlier.length === batch)
}
