import type { ISql, PendingQuery, Row, Sql } from 'postgres'
import type { Annulment, Election, QuestionResult } from '../assembly/data.ts'
import { countChoices } from '../voting/method.ts'
import { shownOf, shownOutcome } from '../voting/withheld.ts'
import type { PollEnding } from '../model/poll.ts'
import type { MeetingState } from '../model/view.ts'
import { type StoredChoices, storedChoices } from './votes.ts'
import type { Retry } from '../../db/contention.ts'
import { withoutDirections } from '../../hub/text.ts'
import { marks } from '../model/marks.ts'
import { recordAfter } from './opening.ts'
import { stateOf } from './states.ts'
import type { MessageData } from '../model/lines.ts'
import { saidOf, storedCode } from './line-codes.ts'
import type { Manner } from '../parts/hall/data.ts'
import { type LineOrder, orderLines } from './line-order.ts'
import { type PutWords, type StoredWords, wordsIn } from '../voting/words.ts'

/** A moment in the zone of the record, in ISO 8601 with its offset: 2026-03-14T19:02:11+01:00. */
export type Moment = string

/** A record's metadata. */
export type RecordHead = {
  meeting: number
  name: string
  state: MeetingState
  timezone: string
  scheduled: Moment
  /** Set for minutes whose day an officer has stated, as YYYY-MM-DD. */
  day?: string
  /** When this was read. Later lines are not included. */
  asOf: Moment
  /** This is null if the meeting was never opened and so has no record. */
  opened: Moment | null
  /** Null until the record is final, or if nobody finished the meeting. */
  finished: Moment | null
  /** The meeting is over. (An admin can still open it again.) */
  final: boolean
  lines: number
  /** The number of members who wrote a line in it. */
  speakers: number
  /** How many members attended during the record; 0 if attendance was not stored. */
  present: number
  /** How many of them attended through a proxy. */
  byProxy: number
}

/** A member who attended during the record. */
export type RecordAttendee = {
  id: number
  /** Null if the member no longer exists. */
  name: string | null
  /** The name of their proxy, from the site's table. */
  proxy: string | null
}

export type RecordLine = {
  id: number
  time: Moment
  /** Null for system lines. */
  member: { id: number; name: string } | null
  text: string
} & Pick<MessageData, 'code' | 'values'>

export type RecordPoll = {
  id: number
  question: string
  answers: string[]
  /**
   * The total for each answer that is not withheld; null for an aborted poll, which has no result, and while
   * votes are hidden.
   */
  tally: (number | null)[] | null
  /** How many members have voted. */
  voters: number
  /**
   * How many could have voted: those present at its end, and those who voted. Null if that was not stored.
   */
  present: number | null
  /** `name` is null if the member no longer exists. */
  by: { id: number; name: string | null }
  opened: Moment
  /** The poll's deadline, even if it ended earlier. */
  closes: Moment
  /** Both are null while the poll is running. */
  ended: Moment | null
  ending: PollEnding | null
  /**
   * Set if the assembly's rules decide the poll. Its `outcome` is null while it runs, or if it was aborted.
   */
  decision?: Omit<QuestionResult, 'repeats' | 'annulled'>
  /** It is added after the poll's fingerprint, and has lines of its own in the record. */
  annulled?: Annulment
}

/** A meeting's permanent record, read page by page while it is streamed. */
export type MeetingRecord = {
  head: RecordHead
  /** Yields the attendees sorted by name. */
  attendees: () => AsyncGenerator<RecordAttendee[]>
  polls: () => AsyncGenerator<RecordPoll[]>
  lines: () => AsyncGenerator<RecordLine[]>
}

/** Page size limits. `bytes` applies to lines, and is approximate. */
const page = { lines: 500, bytes: 64 * 1024, polls: 50, attendees: 500 }

/**
 * Opens the permanent record of a web meeting; null if there is no such meeting. As on the site, it runs from the first
 * `This meeting is now open` to the last `This meeting is now finished`, in order of time and regardless of sender, or
 * up to now while the meeting is open. It is read through `read` a page at a time, so a slow reader holds no
 * connection.
 */
export async function openRecord(sql: Sql, read: Retry, meeting: number): Promise<MeetingRecord | null> {
  const found = await read(() => readHead(sql, meeting))
  if (!found) return null
  const { head, from, to, finished } = found
  return {
    head,
    async *attendees() {
      if (from === null) return
      const ids = await read(() => orderAttendees(sql, meeting, from, finished))
      for (let at = 0; at < ids.length; at += page.attendees)
        yield await read(() => readAttendees(sql, meeting, ids.slice(at, at + page.attendees)))
    },
    async *polls() {
      if (from === null) return
      let after = 0
      for (;;) {
        const polls = await read(() => readPolls(sql, meeting, after))
        if (polls.length > 0) yield polls
        if (polls.length < page.polls) return
        after = polls.at(-1)?.id ?? after
      }
    },
    async *lines() {
      if (from === null || to === null) return
      const order = await read(() =>
        orderLines(sql, meeting, sql`t between ${from}::text::timestamptz and ${to}::text::timestamptz`),
      )
      for (let at = 0; at < order.length;) {
        const { lines, next } = await read(() => readLines(sql, order, at))
        if (lines.length > 0) yield lines
        at = next
      }
    },
  }
}

export const moment = (sql: ISql, name: string): PendingQuery<Row[]> =>
  sql`to_char(${sql(name)}, 'YYYY-MM-DD"T"HH24:MI:SSTZH:TZM')`

/**
 * The proxy that the site names for row `a` of plenum.attendance. Until its statistics know of a meeting, PostgreSQL
 * expects one key for it, and would read all its keys for each row: `offset 0` keeps it to the member's index.
 */
const proxyOf = (sql: ISql): PendingQuery<Row[]> => sql`(
  select nullif(k.proxyname, '')
  from (select meeting_id, proxyname from membership_membermeetingkey where member_id = a.member_id offset 0) k
  where k.meeting_id = a.meeting_id)`

/** `from`, `to` and `finished` are database timestamps as text, with microseconds. */
export async function readHead(
  sql: ISql,
  meeting: number,
): Promise<{ head: RecordHead; from: string | null; to: string | null; finished: string | null } | null> {
  const [row] = await sql<
    {
      name: string
      state: number
      timezone: string
      scheduled: string
      as_of: string
      opened: string | null
      finished: string | null
      opened_t: string | null
      finished_t: string | null
      last_t: string | null
      lines: number
      speakers: number
      present: number
      by_proxy: number
    }[]
  >`
    select m.name, m.state, current_setting('timezone') timezone, ${moment(sql, 'm.dateandtime')} scheduled,
      ${moment(sql, 'n.t')} as_of, ${moment(sql, 'o.t')} opened, ${moment(sql, 'f.t')} finished,
      o.t::text opened_t, f.t::text finished_t, s.last::text last_t, s.lines, s.speakers, a.present, a.by_proxy
    from membership_meeting m
      cross join (select now() t) n
      left join lateral (select t from membership_meetingmessagelog
        where meeting_id = m.id and message = ${marks.open} and id > ${recordAfter(sql, meeting)} order by t, id limit 1) o on true
      left join lateral (select t from membership_meetingmessagelog
        where meeting_id = m.id and message = ${marks.finished} and t >= o.t and m.state in (2, 3)
        order by t desc, id desc limit 1) f on true
      cross join lateral (select count(*)::int lines, count(distinct sender_id)::int speakers, max(t) as last
        from membership_meetingmessagelog
        where meeting_id = m.id and t >= o.t and t <= coalesce(f.t, 'infinity')) s
      cross join lateral (select count(*)::int present, count(${proxyOf(sql)})::int by_proxy
        from plenum.attendance a
        where a.meeting_id = m.id and ${attended(sql, sql`o.t`, sql`f.t`)}) a
    where m.id = ${meeting} and m.meetingtype = 1`
  if (!row) return null
  const state = stateOf(row.state)
  const head = {
    meeting,
    name: withoutDirections(row.name),
    state,
    timezone: row.timezone,
    scheduled: row.scheduled,
    asOf: row.as_of,
    opened: row.opened,
    finished: row.finished,
    final: row.opened !== null && (state === 'finished' || state === 'closed'),
    lines: row.lines,
    speakers: row.speakers,
    present: row.present,
    byProxy: row.by_proxy,
  }
  return { head, from: row.opened_t, to: row.last_t, finished: row.finished_t }
}

/**
 * Whether row `a` of plenum.attendance was present between two times; `to` may be null. The row has only the last stay,
 * so `attended_at` identifies members who came back after the end. Organisers, whose ids are negative, do not count.
 */
const attended = (
  sql: ISql,
  from: PendingQuery<Row[]>,
  to: PendingQuery<Row[]>,
): PendingQuery<Row[]> => sql`a.member_id >= 0 and (
  a.attended_at is not null
  or (a.entered_at <= coalesce(${to}, 'infinity') and coalesce(a.left_at, 'infinity') >= ${from}))`

/** No index has the order of the names, so they are sorted once for all pages. */
async function orderAttendees(
  sql: Sql,
  meeting: number,
  from: string,
  finished: string | null,
): Promise<number[]> {
  const [{ ids }] = await sql<[{ ids: number[] | null }]>`
    select json_agg(a.member_id order by coalesce(p.fullname, ''), a.member_id) ids
    from plenum.attendance a left join membership_member p on p.user_id = a.member_id
    where a.meeting_id = ${meeting} and ${attended(sql, sql`${from}::text::timestamptz`, sql`${finished}::text::timestamptz`)}`
  return ids ?? []
}

async function readAttendees(sql: Sql, meeting: number, ids: number[]): Promise<RecordAttendee[]> {
  const rows = await sql<RecordAttendee[]>`
    select a.member_id id, (select fullname from membership_member where user_id = a.member_id) as name, ${proxyOf(sql)} proxy
    from (select ${meeting}::bigint meeting_id, * from unnest(${ids}::bigint[]) with ordinality i(member_id, n)) a order by n`
  return rows.map(({ id, name, proxy }) => ({
    id,
    name: name && withoutDirections(name),
    proxy: proxy && withoutDirections(proxy),
  }))
}

/** Reads a page from the position `at` on. The following one begins at `next`. */
async function readLines(
  sql: Sql,
  order: LineOrder,
  at: number,
): Promise<{ lines: RecordLine[]; next: number }> {
  const rows = await sql<
    {
      id: number
      n: number
      time: string
      member: number | null
      name: string | null
      text: string
      said: string | null
    }[]
  >`
    with found as (
      select *, sum(octet_length(message)) over (order by n) - octet_length(message) bytes_before
      from ${order.page(at, page.lines)} l)
    select l.id, l.n, ${moment(sql, 'l.t')} as time, l.sender_id member, p.fullname as name, l.message as text,
      ${storedCode(sql)} said
    from found l left join membership_member p on p.user_id = l.sender_id
    where l.bytes_before < ${page.bytes}
    order by l.n`
  const lines = rows.map(({ id, time, member, name, text, said }) => ({
    id,
    time,
    member: member === null ? null : { id: member, name: withoutDirections(name ?? '') },
    text: member === null ? withoutDirections(text) : text,
    ...(member === null && saidOf(withoutDirections(text), said)),
  }))
  return { lines, next: at + (rows.at(-1)?.n ?? page.lines) }
}

type Decision = Exclude<RecordPoll['decision'], undefined>
type StoredDecision = Omit<Decision, 'election' | 'manner' | 'bloc' | 'isMajorityChosen' | keyof PutWords> &
  StoredWords & {
    isMajorityChosen: boolean | null
    bloc: string[] | null
    election: Election | null
    manner: Manner | null
  }

/** Omits `election` if the question is not an election. */
const decisionFrom = ({
  election,
  manner,
  bloc,
  text,
  correction,
  wordings,
  items,
  purpose,
  subjects,
  isMajorityChosen,
  ...decision
}: StoredDecision): Decision => ({
  ...decision,
  outcome: decision.outcome && shownOutcome(decision.outcome),
  ...(election && { election }),
  ...(manner && { manner }),
  ...(isMajorityChosen !== null && { isMajorityChosen }),
  ...(bloc && { bloc: bloc.map(withoutDirections) }),
  ...wordsIn({
    purpose,
    subjects,
    text: text && withoutDirections(text),
    correction: correction && withoutDirections(correction),
    wordings: wordings?.map(withoutDirections),
    items,
  }),
})

/** Reads a page of the polls whose ids are above `after`. */
export async function readPolls(sql: ISql, meeting: number, after: number): Promise<RecordPoll[]> {
  const rows = await sql<
    (Omit<RecordPoll, 'by' | 'decision' | 'tally' | 'annulled'> & {
      annulled: Annulment | null
      opened_by: number
      opener: string | null
      choices: StoredChoices
      decision: StoredDecision | null
    })[]
  >`
    select o.id, o.question, o.answers, o.opened_by, p.fullname opener, o.ending, o.annulled,
      ${moment(sql, 'o.opened_at')} opened, ${moment(sql, 'o.closes_at')} closes, ${moment(sql, 'o.ended_at')} ended,
      (select count(*)::int from plenum.vote v where v.poll_id = o.id)
        + coalesce((o.totals #>> '{voted,members}')::int, 0)
        + (select count(*)::int from plenum.urn u where u.poll_id = o.id)
        + (select count(*)::int from plenum.ballot b where b.poll_id = o.id)
        + case when o.hall -> 'confirmedBy' is null then 0
          else coalesce((o.hall #>> '{count,totals,papers}')::int, jsonb_array_length(o.hall #> '{count,rankings}'), 0) end voters,
      case when o.ended_at is null then plenum.electorate(o.id) else o.present end present,
      ${storedChoices(sql)} choices,
      case when o.number is not null then json_build_object('number', o.number, 'kind', o.kind, 'mode', o.mode,
        'roles', o.roles, 'majority', o.majority, 'census', o.census, 'outcome', o.outcome,
        'election', o.election, 'manner', o.manner, 'bloc', o.bloc, 'text', o.text, 'wordings', o.wordings, 'items', o.items,
        'correction', o.correction, 'purpose', o.purpose, 'subjects', o.subjects, 'isMajorityChosen', o.is_majority_chosen) end decision
    from plenum.poll o left join membership_member p on p.user_id = o.opened_by
    where o.meeting_id = ${meeting} and o.id > ${after} order by o.id limit ${page.polls}`
  return rows.map(({ opened_by: id, opener: name, choices, decision, annulled, ...poll }) => ({
    ...poll,
    question: withoutDirections(poll.question),
    answers: poll.answers.map(withoutDirections),
    by: { id, name: name && withoutDirections(name) },
    tally: toldTally(poll, decision, choices),
    ...(decision && { decision: decisionFrom(decision) }),
    ...(annulled && { annulled }),
  }))
}

/** The tally that may be published: null for an aborted poll, and for a running hidden or secret one. */
function toldTally(
  { answers, ended, ending }: Pick<RecordPoll, 'answers' | 'ended' | 'ending'>,
  decision: StoredDecision | null,
  choices: StoredChoices,
): RecordPoll['tally'] {
  const isHidden = ended === null && (decision?.mode ?? 'named') !== 'named'
  if (ending === 'aborted' || isHidden) return null
  const { outcome, election } = decision ?? {}
  return outcome
    ? shownOf(outcome.tally, outcome)
    : countChoices({ answers, election: election ?? undefined }, choices ?? []).yes
}
