import type { ISql } from 'postgres'
import type { MinutesFacts, Note, Report } from '../minutes/facts.ts'
import { sha256 } from '../minutes/hashes.ts'
import { forgedNote, noteText, noteTexts } from '../minutes/notes.ts'
import { carriedStatements } from '../minutes/restated/edit.ts'
import type { Listed } from '../minutes/restated/fields.ts'
import type { Statement } from '../minutes/restated/statements.ts'
import { isWording } from '../minutes/restated/wordings.ts'
import type { Signer } from '../minutes/sign.ts'
import { carriedOver, countCorrections, isApproved, isWriteUp, newestCode } from '../minutes/versions.ts'
import type { Credential } from '../commands/attendance.ts'
import { moment } from './record.ts'

export async function readNotes(sql: ISql, meeting: number, version: number): Promise<Note[]> {
  const rows = await sql<(Note & { written: Partial<Note> | null })[]>`
    select kind, name, text, added, key, signature, written from plenum.minutes_note
    where meeting_id = ${meeting} and version = ${version} order by id`
  return rows.map(({ written, ...note }) => ({ ...note, ...written }))
}

/** Whether a member has approved the minutes since their last correction. */
export async function hasApproved(
  sql: ISql,
  meeting: number,
  version: number,
  member: number,
): Promise<boolean> {
  const [last] = await sql<Pick<Note, 'kind'>[]>`
    select kind from plenum.minutes_note
    where meeting_id = ${meeting} and version = ${version} and (kind in ('correction', 'supplement') or member_id = ${member})
    order by id desc limit 1`
  return last?.kind === 'approval'
}

export type Added = Readonly<{
  meeting: number
  kind: Note['kind']
  text: string
  by: Pick<Credential, 'id' | 'name'>
  reports?: Report[]
  restated?: Statement[]
  poll?: number | undefined
  incident?: Note['incident']
  /** Set for a note that is carried over, which keeps its time. */
  firstAdded?: string
  /** The code of the version that the writer had before them, if it is known. */
  seen: string | undefined
  /** How many corrections that version had. They leave its code as it is. */
  seenCorrections?: string | undefined
}>

/** Notes are limited because each signature covers all earlier ones, and opening the minutes reads them all. */
export const maxNotes = 500
/** The limits of all write-ups together. They leave room for the approvals. */
export const maxWritten = { versions: 200, characters: 2_000_000 }

/**
 * Why a note was not added. `closed`: there are no minutes yet, or too many notes. `otherKey`: the server cannot sign
 * with the minutes' key. `stale`: there is a newer version than the one that was seen. `underVote`: a later meeting
 * is voting on them.
 */
export type Unadded = 'closed' | 'otherKey' | 'stale' | 'approved' | 'underVote' | 'full'

/** Adds a note to a meeting's newest minutes, with a signature chained to the earlier notes. */
export async function appendNote(
  tx: ISql,
  {
    meeting,
    kind,
    text,
    by,
    reports,
    restated = [],
    poll,
    incident,
    firstAdded,
    seen,
    seenCorrections,
  }: Added,
  signer: Signer | null,
): Promise<'added' | Unadded> {
  // The row lock serializes notes, because each refers to the previous one.
  const [newest] = await tx<{ version: number; facts: string; key: string | null; now: string }[]>`
    select version, facts, key, ${moment(tx, 'n.t')} now from plenum.minutes, (select now() t) n
    where meeting_id = ${meeting} order by version desc limit 1 for update of minutes`
  if (!newest) return 'closed'
  if (newest.key !== null && newest.key !== signer?.key) return 'otherKey'
  const { version, facts, now } = newest
  const added = firstAdded ?? now
  // Meetings share the id 0, and a second one may approve too.
  if (kind === 'approval' && by.id !== 0 && (await hasApproved(tx, meeting, version, by.id))) return 'added'
  const notes = await readNotes(tx, meeting, version)
  if (notes.length >= maxNotes) return 'closed'
  const minutes = sha256(facts)
  const replaces = newestCode(minutes, notes)
  if (reports && isApproved(notes)) return 'approved'
  if (reports && (await areMinutesUnderVote(tx, meeting))) return 'underVote'
  if (seen !== undefined && seen !== replaces) return 'stale'
  if (seenCorrections !== undefined && Number(seenCorrections) !== countCorrections(notes)) return 'stale'
  if (reports && !hasRoom(notes, { reports, restated })) return 'full'
  const before = noteTexts(minutes, notes).at(-1) ?? null
  const written = reports
    ? { reports, replaces, ...(restated.length > 0 && { restated }) }
    : poll === undefined
      ? incident && { incident }
      : { poll }
  const note = { kind, name: by.name, text, added, ...written }
  const own = newest.key === null ? null : signer
  const { key = null, signature = null } = own?.sign(noteText(minutes, before, note)) ?? {}
  await tx`
    insert into plenum.minutes_note (meeting_id, version, kind, member_id, name, text, key, signature, added, written)
    values (${meeting}, ${version}, ${kind}, ${by.id}, ${by.name}, ${text}, ${key}, ${signature}, ${added},
      ${written ? JSON.stringify(written) : null}::text::jsonb)`
  await tx`update plenum.minutes set is_listed = false where meeting_id = ${meeting} and version = ${version}`
  return 'added'
}

/** Whether members are voting on a meeting's newest minutes, or have approved them in a meeting that is not signed yet. */
async function areMinutesUnderVote(sql: ISql, meeting: number): Promise<boolean> {
  const items = await sql`
    select from plenum.item i join plenum.assembly y using (meeting_id)
    where i.approves = ${meeting}
      and coalesce(y.roll_fixed_at, now()) > (select max(made_at) from plenum.minutes where meeting_id = ${meeting})
      and not exists (select from plenum.minutes join membership_meeting m on m.id = meeting_id where m.id = i.meeting_id and m.state > 1)
      and (exists (select from plenum.written_vote where meeting_id = i.meeting_id and item_id = i.id)
        or exists (select from plenum.poll where meeting_id = i.meeting_id and item_id = i.id and annulled is null
          and (ended_at is null or outcome ->> 'carried' = 'true' or outcome -> 'carried' = 'null')))`
  return items.count > 0
}

function hasRoom(notes: readonly Note[], added: Pick<Note, 'reports' | 'restated'>): boolean {
  const all = [...notes, added].flatMap(({ reports = [], restated = [] }) => [
    ...reports.map(({ text }) => text),
    ...restated.map((one) => JSON.stringify(one)),
  ])
  const characters = all.reduce((sum, text) => sum + text.length, 0)
  return notes.filter(isWriteUp).length + 1 < maxWritten.versions && characters <= maxWritten.characters
}

/** The form names everybody who can be added to those present, and would be too large for more. */
const maxListed = 5000

/** The voting list as the meeting has left it. It is empty for a long vote, and if it is too long to choose from. */
export async function readListed(
  sql: ISql,
  { meeting, long, entitled, opening }: MinutesFacts,
): Promise<Listed[]> {
  if (long || entitled > maxListed) return []
  const rows = await sql<{ id: number; name: string; struck: boolean; weight: string }[]>`
    select member_id::int id, name, struck, trim_scale(weight)::text weight from plenum.roll
    where meeting_id = ${meeting.id} order by member_id`
  return rows.map(({ id, name, struck, weight }) => ({
    id,
    name,
    ...(struck ? { isVoteless: true } : opening?.shares && { weight }),
  }))
}

/** Adds to new minutes the corrections of those that they replace, and their write-ups in the name of whoever wrote last. */
export async function carryNotes(
  tx: ISql,
  replaced: Readonly<{ version: number; text: string }>,
  facts: MinutesFacts,
  signer: Signer | null,
): Promise<void> {
  const meeting = facts.meeting.id
  const notes = await readNotes(tx, meeting, replaced.version)
  if (notes.length === 0) return
  const before = JSON.parse(replaced.text) as MinutesFacts
  // What was forged must not get a good signature.
  if (forgedNote(before, sha256(replaced.text), notes) !== null) return
  for (const { kind, name, text, poll, added: firstAdded } of notes.filter(
    ({ kind }) => kind === 'correction',
  ))
    await appendNote(
      tx,
      { meeting, kind, text, by: { id: 0, name }, poll, firstAdded, seen: undefined },
      signer,
    )
  // Each decision names who corrected its words, and which words went out before.
  for (const { name, restated = [], added: firstAdded } of notes.filter((note) =>
    note.restated?.some(isWording),
  ))
    await appendNote(
      tx,
      {
        meeting,
        kind: 'writeup',
        text: '',
        by: { id: 0, name },
        reports: [],
        restated: restated.filter(isWording),
        firstAdded,
        seen: undefined,
      },
      signer,
    )
  const last = notes.findLast(isWriteUp)
  if (!last) return
  const reports = carriedOver(before, notes, facts)
  const by = { id: 0, name: last.name }
  const restated = carriedStatements(before, notes, facts, await readListed(tx, facts))
  if (reports.length + restated.length > 0)
    await appendNote(
      tx,
      { meeting, kind: 'writeup', text: '', by, reports, restated, seen: undefined },
      signer,
    )
}
