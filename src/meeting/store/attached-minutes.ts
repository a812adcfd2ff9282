// The earlier minutes that a meeting's items attach.

import type { ISql, PendingQuery, Row } from 'postgres'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/minutes.json' with { type: 'json' }
import type { Language } from '../../texts/languages.ts'
import type { Signer } from '../minutes/sign.ts'
import { approvedMinutes } from '../minutes/approvals.ts'
import type { AttachedMinutes, MinutesFacts } from '../minutes/facts.ts'
import { sha256 } from '../minutes/hashes.ts'
import { heldOf } from '../minutes/restated/held.ts'
import { newestCode } from '../minutes/versions.ts'

import { digestText } from '../parts/ballot/texts.ts'
import { appendNote, readNotes } from './minutes-notes.ts'
import { readRestatedValue } from './restated-value.ts'
import { changesSinceSent } from '../minutes/since-sent.ts'
import { threaded } from '../../db/threads/threaded.ts'

type Attachment = Readonly<{ item: number; meeting: number }>

export const listAttachedMinutes = (sql: ISql, meeting: number): Promise<Attachment[]> => sql<Attachment[]>`
  select id item, approves meeting from plenum.item
  where meeting_id = ${meeting} and approves is not null and state <> 'withdrawn' order by id`

/**
 * SQL for when members first got the `earlier` minutes: by mail, with an invitation to the `later` meeting that had them, or at its
 * opening. Earlier releases did not store when they were attached.
 */
export const whenSent = (sql: ISql, earlier: number, later: number): PendingQuery<Row[]> => sql`least(
  (select min(minutes_first_sent_at) from plenum.invitation where meeting_id = ${earlier}),
  (select min(sent_at) from plenum.delivery where meeting_id = ${later} and way <> 'link' and sent_at >= coalesce(
    (select min(attached_at) from plenum.item where meeting_id = ${later} and approves = ${earlier}),
    (select min(made_at) from plenum.minutes where meeting_id = ${earlier}))),
  (select roll_fixed_at from plenum.assembly where meeting_id = ${later}), 'infinity')`

/** `sent` and `put` count the notes that members got, and those that were there before the later meeting approved them. */
type StoredVersion = { version: number; facts: string; isRemade: boolean; sent: number; put: number }

/** The versions that are attached now, by item. Minutes that were signed anew after the opening were not before the meeting. */
export async function readAttachedVersions(sql: ISql, later: number): Promise<Map<number, AttachedMinutes>> {
  const versions = new Map<number, AttachedMinutes>()
  for (const { item, meeting } of await listAttachedMinutes(sql, later)) {
    const [stored] = await sql<StoredVersion[]>`
      select version, facts, version > 1 and made_at > sent_at "isRemade", sent, put
      from plenum.minutes m, ${whenSent(sql, meeting, later)} sent_at, lateral (
        select count(*) filter (where (n.made_at > sent_at) is not true)::int sent,
          count(*) filter (where (n.made_at > (select min(made_at) from plenum.minutes where meeting_id = ${later})) is not true
            or n.id <= (select max(id) from plenum.minutes_note where meeting_id = ${meeting} and kind = 'writeup'))::int put
        from plenum.minutes_note n where n.meeting_id = m.meeting_id and n.version = m.version) notes
      where meeting_id = ${meeting}
        and made_at <= (select coalesce(roll_fixed_at, 'infinity') from plenum.assembly where meeting_id = ${later})
      order by version desc limit 1`
    if (!stored) continue
    const facts = JSON.parse(stored.facts) as MinutesFacts
    const notes = await readNotes(sql, meeting, stored.version)
    const code = newestCode(sha256(stored.facts), notes)
    const changes = changesSinceSent(facts, notes.slice(0, stored.put), stored.sent)
    if (stored.isRemade) changes.unshift({ field: 'reopened', subject: '', before: '', after: '', by: '' })
    versions.set(item, { meeting, title: facts.meeting.name, code, ...(changes.length > 0 && { changes }) })
  }
  return versions
}

const readVersionsAside = threaded('readAttachedVersions', readAttachedVersions)

/** Pages ask often, and minutes can be large. So this reads them only if any was added to or made anew. */
export async function readChangedVersions(sql: ISql, later: number): Promise<Map<number, AttachedMinutes>> {
  for (const { meeting } of await listAttachedMinutes(sql, later)) {
    const [isChanged] = await sql`
      select from (select meeting_id, made_at from plenum.minutes union all select meeting_id, made_at from plenum.minutes_note) made
      where meeting_id = ${meeting} and made_at > ${whenSent(sql, meeting, later)} limit 1`
    if (isChanged) return await readVersionsAside(sql, later)
  }
  return new Map()
}

async function readHeldDay(sql: ISql, meeting: number): Promise<string> {
  const [stored] = await sql<{ facts: string }[]>`
    select facts from plenum.minutes where meeting_id = ${meeting} order by version desc limit 1`
  if (!stored) return ''
  return (
    (await readRestatedValue(sql, meeting, { field: 'day' })) ??
    heldOf(JSON.parse(stored.facts) as MinutesFacts).day
  )
}

const minutesTextsIn = catalogue('minutes', english)

/** Notes in earlier minutes that `facts` approve them. `before` are the facts that these replace, whose approval may have been annulled. */
export async function noteApprovals(
  tx: ISql,
  facts: MinutesFacts,
  before: MinutesFacts | null,
  signer: Signer | null,
): Promise<void> {
  const approved = approvedMinutes(facts)
  const approvedBefore = before ? approvedMinutes(before) : []
  const by = { id: 0, name: facts.meeting.name }
  const checkCode = digestText(facts.seals.at(-1)?.hash ?? '')
  if (approved.length + approvedBefore.length === 0) return
  const [{ language }] = await tx<[{ language: Language }]>`select language from plenum.association`
  const t = minutesTextsIn(language)
  for (const { meeting, code, question, correction } of approved) {
    const former = approvedBefore.find((one) => one.meeting === meeting)
    const correct = (text: string): Promise<unknown> =>
      appendNote(tx, { meeting, kind: 'correction', text, by, seen: code }, signer)
    if (former?.correction && former.correction !== correction) await correct(t('approvalCorrectionAnnulled'))
    if (correction && correction !== former?.correction) await correct(correction)
    if (former) continue
    // A meeting can have any name and put any question, so the note lets its reader judge both.
    const grounds = t('approvalGrounds', { question, n: facts.opening?.entitled ?? 0 })
    // Minutes cannot have been approved before their own meeting, so such an approval bears the day of its entry.
    const isDatedBack = facts.typedUp && heldOf(facts).day >= (await readHeldDay(tx, meeting))
    const text = [checkCode, grounds, ...(isDatedBack ? [facts.meeting.scheduled] : [])].join('\n')
    await appendNote(tx, { meeting, kind: 'approval', text, by, seen: code }, signer)
  }
  for (const { meeting, code } of approvedBefore) {
    if (approved.some((one) => one.meeting === meeting)) continue
    const text = t('approvalAnnulled')
    await appendNote(tx, { meeting, kind: 'correction', text, by, seen: code }, signer)
  }
}
