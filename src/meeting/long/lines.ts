// Writes to the record of a long vote. The caller's transaction holds the meeting's writes.

import type { ISql, TransactionSql } from 'postgres'
import { lineOf } from '../parts/link-log/link-log.ts'
import type { Entry } from '../parts/link-log/types.ts'
import type { LineDraft } from '../model/lines.ts'
import type { Write } from '../model/writes.ts'
import { writeChanges } from '../store/changes.ts'
import { isFingerprinted, withFingerprints } from '../store/fingerprints.ts'
import { insertCodes } from '../store/line-codes.ts'
import { linkLogStore, unsaidEntries } from '../store/link-log.ts'

/** Their times grow with their ids, as the record is read in the order of both. */
export async function writeLines(tx: ISql, meeting: number, lines: readonly LineDraft[]): Promise<void> {
  await tx`
    with line as (select * from unnest(${lines.map(({ text }) => text)}::text[]) with ordinality line(message, n)),
    stored as (
      insert into membership_meetingmessagelog (t, message, meeting_id)
      select greatest(now(), (select max(t) from membership_meetingmessagelog where meeting_id = ${meeting}))
        + n * interval '1 microsecond', message, ${meeting}::bigint
      from line order by n
      returning id, meeting_id) ${insertCodes(tx, lines)}
    select from stored`
}

/** Stores a write as a room would, with its fingerprints. Returns the id of a poll that it opens. */
export async function writeChange(tx: TransactionSql, meeting: number, write: Write): Promise<number | null> {
  const store = (): ReturnType<typeof writeChanges> =>
    writeChanges(tx, meeting, write, { clock: () => 0, keys: null, isAssembly: true })
  const [lines, { poll }] = isFingerprinted(write)
    ? await withFingerprints(tx, meeting, write, store)
    : [write.lines, await store()]
  await writeLines(tx, meeting, lines)
  return poll?.id ?? null
}

/** Puts into the record what organisers have done to the vote's links. */
export async function writeLinkLog(tx: TransactionSql, meeting: number): Promise<void> {
  const [{ entries }] = await tx<[{ entries: Entry[] }]>`
    select ${unsaidEntries(tx)} entries from membership_meeting m where m.id = ${meeting}`
  const last = entries.at(-1)
  if (!last) return
  await linkLogStore.write(tx, meeting, last.id)
  await writeLines(tx, meeting, entries.map(lineOf))
}
