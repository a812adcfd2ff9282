// The activity log as CSV, with a row for each entry and one for each value that it has changed.
// The column `change` has the sentences: in the first row of a new or removed thing, or of a changed column.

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
import { columnSentences, rowSentences, subjectOf, type Telling } from './sentences.ts'
import {
  actorName,
  type LogWording,
  readLogWording,
  readToldEntries,
  sentenceOf,
  type ToldEntry,
} from './words.ts'

const batch = 100
/** So many changes of each entry are read with its batch. Few entries have more. */
const firstChanges = 20
const furtherChanges = 500

function cellsOf(change: StoredChange, telling: Telling): string[][] {
  const { t } = telling
  const what = subjectOf(change, t)
  const isEdit = change.before !== null && change.after !== null
  const fields = differingFields(change.before, change.after).map((field, n, all) => {
    const [column = ''] = field.path
    const isTold = isEdit && all[n - 1]?.path[0] !== column
    return [
      what,
      fieldName(field, t),
      fieldValue(field, 'before', t),
      fieldValue(field, 'after', t),
      isTold ? columnSentences(change, column, telling).join(' ') : '',
    ]
  })
  if (isEdit) return fields
  const told = rowSentences([change], telling).join(' ')
  return [[t(change.after ? 'added' : 'removed', { what }), '', '', '', told], ...fields]
}

async function* rowsOf(
  sql: ISql,
  first: ToldEntry,
  filter: ActivityFilter,
  wording: LogWording,
): AsyncGenerator<string> {
  const { t } = wording
  const { entry } = first
  const { id, at, actor, act, title, reason } = entry
  const head = [id, at, actorName(actor, t), act, sentenceOf(entry, t), title ?? '', reason ?? '']
  const changeRows = ({ changes, telling }: ToldEntry): string =>
    changes.flatMap((change) => cellsOf(change, telling).map((cells) => row(...head, ...cells))).join('')
  yield row(...head, '', '', '', '', '') + changeRows(first)
  let last = first.changes[firstChanges - 1]
  while (last) {
    const changes = await readChanges(sql, [entry], filter, furtherChanges, last)
    yield* (await readToldEntries(sql, [entry], changes, wording)).map(changeRows)
    last = changes.get(id)?.[furtherChanges - 1]
  }
}

export async function* activityTable(
  sql: ISql,
  filter: ActivityFilter,
  t: ActivityTexts,
): AsyncGenerator<string> {
  yield (
    byteOrderMark +
    row(
      'entry',
      'time',
      'who',
      'act',
      'sentence',
      'meeting',
      'reason',
      'subject',
      'field',
      'before',
      'after',
      'change',
    )
  )
  const wording = await readLogWording(sql, t)
  let entries: StoredEntry[] = []
  do {
    entries = await readActivity(sql, { ...filter, before: entries.at(-1)?.id ?? filter.before }, batch)
    const changes = await readChanges(sql, entries, filter, firstChanges)
    for (const told of await readToldEntries(sql, entries, changes, wording))
      yield* rowsOf(sql, told, filter, wording)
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
      yield row(id, at, actor, act, sentence, title ?? '', '', '', '', '', '', '')
  } while (earlier.length === batch)
}
