// The earlier minutes that a meeting's items attach.

import type { ISql } from 'postgres'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/minutes.json' with { type: 'json' }
import type { Language } from '../../texts/languages.ts'
import type { Signer } from '../minutes/sign.ts'
import { approvedMinutes } from '../minutes/approvals.ts'
import type { AttachedMinutes, MinutesFacts } from '../minutes/facts.ts'
import { sha256 } from '../minutes/hashes.ts'
import { newestCode } from '../minutes/versions.ts'

import { digestText } from '../parts/ballot/texts.ts'
import { appendNote, readNotes } from './minutes-notes.ts'

type Attachment = Readonly<{ item: number; meeting: number }>

export const listAttachedMinutes = (sql: ISql, meeting: number): Promise<Attachment[]> => sql<Attachment[]>`
  select id item, approves meeting from plenum.item
  where meeting_id = ${meeting} and approves is not null and state <> 'withdrawn' order by id`

/** The versions that are attached now, by item. Minutes that were signed anew after the opening were not before the meeting. */
export async function readAttachedVersions(sql: ISql, later: number): Promise<Map<number, AttachedMinutes>> {
  const versions = new Map<number, AttachedMinutes>()
  for (const { item, meeting } of await listAttachedMinutes(sql, later)) {
    const [stored] = await sql<{ version: number; facts: string }[]>`
      select version, facts from plenum.minutes
      where meeting_id = ${meeting}
        and made_at <= (select coalesce(roll_fixed_at, 'infinity') from plenum.assembly where meeting_id = ${later})
      order by version desc limit 1`
    if (!stored) continue
    const title = (JSON.parse(stored.facts) as MinutesFacts).meeting.name
    const code = newestCode(sha256(stored.facts), await readNotes(sql, meeting, stored.version))
    versions.set(item, { meeting, title, code })
  }
  return versions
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
  for (const { meeting, code, question } of approved) {
    if (approvedBefore.some((one) => one.meeting === meeting)) continue
    // A meeting can have any name and put any question, so the note lets its reader judge both.
    const text = `${checkCode}\n${t('approvalGrounds', { question, n: facts.opening?.entitled ?? 0 })}`
    await appendNote(tx, { meeting, kind: 'approval', text, by, seen: code }, signer)
  }
  for (const { meeting, code } of approvedBefore) {
    if (approved.some((one) => one.meeting === meeting)) continue
    const text = t('approvalAnnulled')
    await appendNote(tx, { meeting, kind: 'correction', text, by, seen: code }, signer)
  }
}
