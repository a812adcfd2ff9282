import type { ISql, PendingQuery, Row, Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { withoutDirections } from '../../hub/text.ts'
import { readBallots } from '../ballot/list.ts'
import type { Minutes, MinutesFacts, MinutesPoll, Note } from '../minutes/facts.ts'
import { noteText, noteTexts } from '../minutes/notes.ts'
import { canonical, sha256, type Signer } from '../minutes/sign.ts'
import type { Credential } from '../rules/attendance.ts'
import { type MeetingRecord, moment, openRecord, type RecordPoll } from '../record/record.ts'
import { readSeals, sealRecord } from './seals.ts'

type PeopleRow = Pick<
  MinutesFacts,
  | 'rules'
  | 'opening'
  | 'entitled'
  | 'chairs'
  | 'officers'
  | 'items'
  | 'rollChanges'
  | 'attendance'
  | 'mandates'
>

/** SQL for a member's name: from the roll, else from the site, else '' for a deleted member. */
const nameOf = (sql: ISql, member: PendingQuery<Row[]>): PendingQuery<Row[]> => sql`
  coalesce((select r.name from plenum.roll r where r.meeting_id = y.meeting_id and r.member_id = ${member}),
    (select p.fullname from membership_member p where p.user_id = ${member}), '')`

/** A copy without direction marks, which a name could use to reverse the neighbouring text. */
const bare = <T>(value: T): T => JSON.parse(withoutDirections(JSON.stringify(value))) as T

/** Reads the attendance, the rules and the mandates. Returns null if the meeting has no rules. */
async function readPeople(
  sql: Sql,
  meeting: number,
  opened: string,
  finished: string | null,
): Promise<PeopleRow | null> {
  const end = sql`coalesce(${finished}::text::timestamptz + interval '1 second', 'infinity')`
  const [row] = await sql<PeopleRow[]>`
    select y.rules, y.opening,
      (select count(*)::int from plenum.roll r where r.meeting_id = y.meeting_id and not r.struck) entitled,
      coalesce((select json_agg(c.name order by c.name) from (
        select distinct ${nameOf(sql, sql`a.member_id`)} as name from membership_meeting_meetingadmins a
          join plenum.stay s on s.meeting_id = a.meeting_id and s.member_id = a.member_id
        where a.meeting_id = y.meeting_id) c), '[]') chairs,
      coalesce((select json_agg(json_build_object('name', f.name, 'role', f.role) order by f.role, f.from_at, f.member_id)
        from plenum.office f where f.meeting_id = y.meeting_id and f.to_at is null), '[]') officers,
      coalesce((select json_agg(json_build_object('id', i.id, 'label', i.label, 'kind', i.kind, 'title', i.title,
          'text', i.text, 'mover', i.mover, 'state', i.state, 'notes', i.notes) order by i.position)
        from plenum.item i where i.meeting_id = y.meeting_id and not i.proposed), '[]') items,
      coalesce((select json_agg(json_build_object('name', r.name, 'isEntitled', not r.struck, 'reason', r.reason)
          order by r.name, r.member_id)
        from plenum.roll r where r.meeting_id = y.meeting_id and r.reason is not null), '[]') "rollChanges",
      coalesce((select json_agg(json_build_object('id', a.id, 'name', a.name, 'isEntitled', exists (
            select from plenum.roll r where r.meeting_id = y.meeting_id and r.member_id = a.id and not r.struck),
          'stays', a.stays) order by a.name, a.id)
        from (select s.member_id id, ${nameOf(sql, sql`s.member_id`)} as name,
            json_agg(json_build_object('came', ${moment(sql, 's.came')},
              'went', case when s.went < ${end} then ${moment(sql, 's.went')} end, 'via', s.via)
              order by s.came) stays
          from plenum.stay s
          where s.meeting_id = y.meeting_id and s.came < ${end}
            and coalesce(s.went, 'infinity') >= ${opened}::text::timestamptz
          group by s.member_id) a), '[]') attendance,
      coalesce((select json_agg(json_build_object('principal', ${nameOf(sql, sql`d.principal_id`)},
          'holder', ${nameOf(sql, sql`d.holder_id`)}, 'source', d.source, 'note', d.note,
          'given', ${moment(sql, 'd.granted_at')}, 'ended', ${moment(sql, 'd.ended_at')}) order by d.id)
        from plenum.mandate d where d.meeting_id = y.meeting_id), '[]') mandates
    from plenum.assembly y where y.meeting_id = ${meeting}`
  return row ? bare(row) : null
}

type VotesRow = {
  poll: number
  votes: MinutesPoll['votes']
  barred: string[]
  repeats: number | null
  item: number | null
}

/** Reads individual votes: never for a secret vote, and for a hidden one only after its end. */
const readVotes = (sql: Sql, meeting: number): PendingQuery<VotesRow[]> => sql<VotesRow[]>`
  select o.id poll, o.repeats, o.item_id item,
    case when o.ended_at is not null and o.ending <> 'aborted' and o.mode <> 'secret' then coalesce((
      select json_agg(json_build_object('name', ${nameOf(sql, sql`v.member_id`)}, 'answer', coalesce(to_json(v.answer), to_json(v.choices)),
        'by', case when v.by_id is not null then ${nameOf(sql, sql`v.by_id`)} end) order by v.answer, v.member_id)
      from plenum.vote v where v.poll_id = o.id), '[]') end votes,
    coalesce((select json_agg(${nameOf(sql, sql`e.member_id`)} order by e.member_id)
      from plenum.elector e where e.poll_id = o.id and e.barred), '[]') barred
  from plenum.poll o join plenum.assembly y on y.meeting_id = o.meeting_id
  where o.meeting_id = ${meeting} order by o.id`

async function readPolls(sql: Sql, read: Retry, { head, polls }: MeetingRecord): Promise<MinutesPoll[]> {
  const known = new Map(bare(await read(() => readVotes(sql, head.meeting))).map((row) => [row.poll, row]))
  const found: RecordPoll[] = []
  for await (const page of polls()) found.push(...page)
  const whole: MinutesPoll[] = []
  for (const { decision, ...poll } of found) {
    const { votes = null, barred = [], repeats = null, item = null } = known.get(poll.id) ?? {}
    const isSecret = decision?.mode === 'secret'
    whole.push({
      ...poll,
      ...(decision && { decision: { ...decision, repeats, barred } }),
      item,
      votes,
      ballots: isSecret ? await read(() => readBallots(sql, head.meeting, poll.id)) : null,
    })
  }
  return whole
}

/** Reads the data for an assembly's minutes; null if the meeting has no rules or was never opened. */
export async function readFacts(sql: Sql, read: Retry, record: MeetingRecord): Promise<MinutesFacts | null> {
  const { meeting: id, name, scheduled, timezone, opened, finished } = record.head
  if (opened === null) return null
  const people = await read(() => readPeople(sql, id, opened, finished))
  if (!people) return null
  const polls = await readPolls(sql, read, record)
  const seals = await read(() => readSeals(sql, id))
  return {
    format: 'plenum-minutes-1',
    version: 1,
    previous: null,
    key: null,
    meeting: { id, name, scheduled, timezone },
    opened,
    finished,
    ...people,
    polls,
    seals: seals.map(({ id: line, hash, isChanged }) => ({ line, hash, isChanged })),
  }
}

type Stored = { version: number; line: number; text: string; key: string | null; signature: string | null }

/** The newest version of a meeting's minutes. */
const readNewest = (sql: ISql, meeting: number): PendingQuery<Stored[]> => sql<Stored[]>`
  select version, line_id line, facts "text", key, signature from plenum.minutes
  where meeting_id = ${meeting} order by version desc limit 1`

/**
 * Writes and signs the minutes of a finished and sealed meeting, once for each time that it was finished. Reopening
 * leads to a new version, which refers to the previous one.
 */
export async function writeMinutes(
  sql: Sql,
  read: Retry,
  meeting: number,
  signer: Signer | null,
): Promise<void> {
  const record = await openRecord(sql, read, meeting)
  const facts = record?.head.final ? await readFacts(sql, read, record) : null
  const line = facts?.seals.at(-1)?.line
  if (!facts || line === undefined) return
  const [last] = await read(() => readNewest(sql, meeting))
  if (last?.line === line) return
  const version = (last?.version ?? 0) + 1
  const text = canonical({
    ...facts,
    version,
    previous: last ? sha256(last.text) : null,
    key: signer?.key ?? null,
  })
  const { key = null, signature = null } = signer?.sign(text) ?? {}
  await read(
    () => sql`
      insert into plenum.minutes (meeting_id, version, line_id, facts, key, signature)
      values (${meeting}, ${version}, ${line}, ${text}, ${key}, ${signature}) on conflict do nothing`,
  )
}

const isSameTime = (one: string | null, other: string | null): boolean =>
  one === other || (one !== null && other !== null && Date.parse(one) === Date.parse(other))

const readNotes = (sql: ISql, meeting: number, version: number): PendingQuery<Note[]> => sql<Note[]>`
  select kind, name, text, added, key, signature from plenum.minutes_note
  where meeting_id = ${meeting} and version = ${version} order by id`

/**
 * The current minutes: the stored version once the meeting is finished, and until then a draft from the
 * tables. Null if the meeting has no rules or was never opened.
 */
export async function openMinutes(
  sql: Sql,
  read: Retry,
  record: MeetingRecord,
  signer: Signer | null,
): Promise<Minutes | null> {
  const { meeting, final, finished } = record.head
  const assemblies = await read(() => sql`select from plenum.assembly where meeting_id = ${meeting}`)
  if (assemblies.count === 0) return null
  const find = async (): Promise<Minutes | null> => {
    const [newest] = await read(() => readNewest(sql, meeting))
    const facts = newest && (JSON.parse(newest.text) as MinutesFacts)
    // Compare instants, not strings: the server's time zone may have changed.
    if (!facts || !isSameTime(facts.finished, finished)) return null
    const { text, version, key, signature } = newest
    const notes = await read(() => readNotes(sql, meeting, version))
    return { facts, text, signature: key !== null && signature !== null ? { key, signature } : null, notes }
  }
  if (final) {
    const known = await find()
    if (known) return known
    // The server stopped before writing the minutes, so write them now.
    if (await sealRecord(sql, read, meeting, true)) await writeMinutes(sql, read, meeting, signer)
    const written = await find()
    if (written) return written
  }
  const facts = await readFacts(sql, read, record)
  return facts && { facts, text: null, signature: null, notes: [] }
}

type Added = Readonly<{
  meeting: number
  kind: Note['kind']
  text: string
  by: Pick<Credential, 'id' | 'name'>
}>

/** Notes are limited because each signature covers all earlier ones, and opening the minutes reads them all. */
export const maxNotes = 500

/**
 * Adds a note to a meeting's newest minutes, with a signature chained to the earlier notes. Returns false if
 * there are no minutes yet, or too many notes.
 */
export const addNote = (
  sql: Sql,
  retry: Retry,
  { meeting, kind, text, by }: Added,
  signer: Signer | null,
): Promise<boolean> =>
  retry(() =>
    sql.begin(async (tx) => {
      // The row lock serializes notes, because each refers to the previous one.
      const [newest] = await tx<{ version: number; facts: string; now: string }[]>`
        select version, facts, ${moment(tx, 'n.t')} now from plenum.minutes, (select now() t) n
        where meeting_id = ${meeting} order by version desc limit 1 for update of minutes`
      if (!newest) return false
      const { version, facts, now: added } = newest
      const notes = await readNotes(tx, meeting, version)
      if (notes.length >= maxNotes) return false
      const minutes = sha256(facts)
      const before = noteTexts(minutes, notes).at(-1) ?? null
      const note = { kind, name: by.name, text, added }
      const { key = null, signature = null } = signer?.sign(noteText(minutes, before, note)) ?? {}
      await tx`
        insert into plenum.minutes_note (meeting_id, version, kind, member_id, name, text, key, signature, added)
        values (${meeting}, ${version}, ${kind}, ${by.id}, ${by.name}, ${text}, ${key}, ${signature}, ${added})`
      return true
    }),
  )

/** Whether somebody may add to the minutes: chairs and the secretary may. */
export async function mayAddNotes(
  sql: Sql,
  read: Retry,
  { meeting, id, admin }: Pick<Credential, 'meeting' | 'id' | 'admin'>,
): Promise<boolean> {
  if (admin) return true
  const offices = await read(
    () => sql`
      select from plenum.office
      where meeting_id = ${meeting} and member_id = ${id} and role = 'secretary' and to_at is null`,
  )
  return offices.count > 0
}
