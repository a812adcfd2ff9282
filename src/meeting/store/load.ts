import type { ISql, PendingQuery, Row } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import { isOrganiser } from '../../secretariat/organiser-id.ts'
import { countChoices } from '../voting/method.ts'
import type { StoredAssembly } from '../assembly/state.ts'
import { foldText } from '../model/fields.ts'
import { sameQuestionMs } from '../voting/repeat.ts'
import type { StoredMeeting } from '../commands/view.ts'
import type { PollResult } from '../model/poll.ts'
import { invalidIn } from '../voting/poll.ts'
import {
  assemblyFrom,
  questionFrom,
  storedAssembly,
  storedQuestion,
  type StoredQuestion,
  storedTerms,
  type StoredTerms,
  termsFrom,
} from './assembly.ts'
import { recordAfter } from './opening.ts'
import { stateOf } from './states.ts'
import { type StoredChoices, storedChoices } from './votes.ts'
import { marks } from '../model/marks.ts'
import { rememberedMs } from '../model/view.ts'
import { chairsWithDesk } from '../../access/find-caller.ts'

/**
 * A write's fencing token: the lease's epoch, the generation of the view that it was decided on, and the
 * start time of the database server that the view was read from.
 */
export type Fence = Readonly<{ epoch: string; meeting: number; generation: string; server: string }>

/**
 * SQL for the database server's start time. A restarted server or promoted standby may lack commits that the
 * view has.
 */
export const serverStart = (sql: ISql): PendingQuery<Row[]> =>
  sql`extract(epoch from pg_postmaster_start_time())::text`

/** A room and the node that owns it. Only used in a cluster. */
export type Owner = Readonly<{ room: string; node: number }>

/**
 * Starts a new generation before a meeting is loaded. It waits for writes in progress, even on lost
 * connections, and makes older writes that arrive later fail. Returns the fence for new writes. Fails with
 * `movedState` if `owner` no longer owns the room.
 */
export async function nextGeneration(
  sql: ISql,
  epoch: string,
  meeting: number,
  owner: Owner | null = null,
): Promise<Fence> {
  const isOwner = owner ? sql`and plenum.require_owner(${owner.room}, ${owner.node})` : sql``
  const [row] = await sql<Pick<Fence, 'generation' | 'server'>[]>`
    with begun as materialized (select plenum.begin_reading(${epoch}::bigint, ${meeting}::bigint)::text generation)
    select generation, ${serverStart(sql)} server from begun
    where plenum.require_rows('plenum.lease', (generation is not null)::int, 1) ${isOwner}`
  if (!row) throw new Error('the generation was not written')
  return { epoch, meeting, ...row }
}

type EndedPoll = Exclude<StoredMeeting['lastPoll'], null>

type EndedPollRow = Pick<EndedPoll, 'id' | 'question' | 'answers' | 'ending'> & {
  terms: StoredTerms | null
  choices: StoredChoices
  invalid: number | null
}

/** SQL for poll `o` as an `EndedPollRow`. */
const endedPoll = (sql: ISql): PendingQuery<Row[]> => sql`
  json_build_object('id', o.id, 'question', o.question, 'answers', o.answers, 'ending', o.ending,
    'choices', ${storedChoices(sql)}, 'invalid', o.hall #> '{count,invalid}',
    'terms', case when o.number is not null then ${storedTerms(sql)} end)`

type MeetingRow = {
  name: string
  state: number
  last_id: number | null
  last_time: string | null
  is_begun: boolean | null
  is_own: boolean
  attendance: StoredMeeting['attendance'] | null
  banned: number[] | null
  poll: (Omit<Exclude<StoredMeeting['poll'], null>, 'assembly'> & { asked: StoredQuestion | null }) | null
  ended_polls: StoredMeeting['endedPolls'] | null
  last_poll: EndedPollRow | null
  done: StoredMeeting['done'] | null
  assembly: StoredAssembly | null
}

/** Reads one meeting; null if there is no web meeting with that id. */
export async function readMeeting(sql: ISql, meeting: number): Promise<StoredMeeting | null> {
  const [row] = await sql<MeetingRow[]>`
    select m.name, m.state, l.id last_id, l.t::text last_time, l.is_begun, exists (select from plenum.association) is_own,
      (select json_agg(json_build_object('id', a.member_id, 'name', p.fullname, 'present', a.left_at is null,
          'asleepMs', case when not a.is_gone then extract(epoch from now() - a.left_at) * 1000 end,
          'notBack', case when a.is_not_back then case when a.is_gone then 'gone' else 'awaited' end end,
          'color', coalesce(k.id, a.member_id) % 10 || '', 'proxyName', k.proxyname,
          'admin', exists (select from ${chairsWithDesk(sql)} d
            where d.meeting_id = m.id and d.member_id = a.member_id)) order by a.entered_at, a.member_id)
        from plenum.attendance a
          join membership_member p on p.user_id = a.member_id
          left join membership_membermeetingkey k on k.meeting_id = a.meeting_id and k.member_id = a.member_id
        where a.meeting_id = m.id) attendance,
      (select json_agg(b.member_id) from plenum.ban b where b.meeting_id = m.id) banned,
      (select json_build_object('id', o.id, 'question', o.question, 'answers', o.answers,
          'endsInMs', extract(epoch from o.closes_at - now()) * 1000,
          'isWaitTold', (select c.code = 'stillAwaited' from plenum.line c
            where c.meeting_id = m.id and c.code in ('pollOpened', 'stillAwaited') order by c.line_id desc limit 1) is true,
          'votes', coalesce((select json_agg(json_build_array(v.member_id, coalesce(to_json(v.answer), to_json(v.choices))))
            from plenum.vote v where v.poll_id = o.id), '[]'), 'asked', ${storedQuestion(sql)})
        from plenum.poll o where o.meeting_id = m.id and o.ended_at is null) poll,
      (select json_agg(json_build_object('question', o.question,
          'endedAgoMs', extract(epoch from now() - o.ended_at) * 1000) order by o.ended_at)
        from plenum.poll o
        where o.meeting_id = m.id and o.ended_at > now() - ${sameQuestionMs} * interval '1 ms') ended_polls,
      (select ${endedPoll(sql)} from plenum.poll o where o.meeting_id = m.id and o.ended_at is not null
        order by o.ended_at desc, o.id desc limit 1) last_poll,
      (select json_agg(json_build_object('member', c.member_id, 'id', c.id,
          'doneAgoMs', extract(epoch from now() - c.done_at) * 1000) order by c.done_at)
        from plenum.command c
        where c.meeting_id = m.id and c.done_at > now() - ${rememberedMs} * interval '1 ms') done,
      ${storedAssembly(sql)} assembly
    from membership_meeting m
      -- The newest time may stand at an older id in a record that another server wrote. Without the offset the highest id
      -- would be looked for from the end of the whole log, beneath the lines of all later meetings; without the number of
      -- the meeting the planner would take it for one of the average length.
      cross join lateral (select max(id) id, max(t) t, bool_or(message = ${marks.open} and id > ${recordAfter(sql, meeting)}) is_begun from (
        select id, t, message from membership_meetingmessagelog where meeting_id = ${meeting} offset 0) line) l
    where m.id = ${meeting} and m.meetingtype = 1`
  return row ? fromRow(row) : null
}

/** The last vote on each item, where that was cancelled or annulled. A side question is none. */
export async function readVoidVotes(sql: ISql, meeting: number): Promise<PollResult[]> {
  const rows = await sql<{ poll: EndedPollRow }[]>`
    select ${endedPoll(sql)} poll from plenum.poll o
    where (o.outcome is null or o.annulled is not null) and o.id in (
      select max(id) from plenum.poll, unnest(coalesce(items, array[item_id])) item
      where meeting_id = ${meeting} and item is not null and number is not null and ended_at is not null
        and purpose is distinct from 'side' group by item)
    order by o.id`
  return rows
    .map(({ poll }) => endedPollFrom(poll))
    .map((one) => (one.outcome ? one : { ...one, tally: null }))
}

/** The declarations of which a count can still be demanded. */
export async function readDeclaredVotes(sql: ISql, meeting: number): Promise<PollResult[]> {
  const rows = await sql<{ poll: EndedPollRow }[]>`
    select ${endedPoll(sql)} poll from plenum.poll o
    where meeting_id = ${meeting} and declared is not null and demands_closed_at is null
      and outcome is not null and annulled is null
    order by o.id`
  return rows.map(({ poll }) => endedPollFrom(poll))
}

const fromRow = (row: MeetingRow): StoredMeeting => ({
  name: withoutDirections(row.name),
  state: stateOf(row.state),
  attendance: (row.attendance ?? []).map(({ name, proxyName, asleepMs = null, notBack, ...person }) => ({
    ...person,
    ...(asleepMs !== null && { asleepMs }),
    ...(notBack && { notBack }),
    name: withoutDirections(name),
    ...(isOrganiser(person.id) && { isOrganiser: true, admin: true }),
    proxyName: proxyName && withoutDirections(proxyName),
  })),
  banned: row.banned ?? [],
  poll: row.poll && pollFrom(row.poll),
  endedPolls: (row.ended_polls ?? []).map((poll) => ({ ...poll, question: foldText(poll.question) })),
  lastPoll: row.last_poll && endedPollFrom(row.last_poll),
  done: row.done ?? [],
  lastLine: { id: row.last_id ?? 0, time: row.last_time },
  isOwn: row.is_own,
  ...(!row.is_begun && { lacksOpening: true }),
  ...(row.assembly && { assembly: assemblyFrom(row.assembly) }),
})

const pollFrom = ({
  isWaitTold,
  asked,
  ...poll
}: Exclude<MeetingRow['poll'], null>): Exclude<StoredMeeting['poll'], null> => ({
  ...folded(poll),
  ...(isWaitTold && { isWaitTold }),
  ...(asked && { assembly: questionFrom(asked) }),
})

const endedPollFrom = ({ terms, choices, invalid, ...poll }: EndedPollRow): EndedPoll => ({
  ...folded(poll),
  ...(terms && termsFrom(terms)),
  ...invalidIn(terms?.outcome, invalid),
  // A secret vote has no vote rows: its tally comes from the ballots.
  tally:
    terms?.outcome?.tally ??
    countChoices({ ...poll, election: terms?.election ?? undefined }, choices ?? []).yes,
})

/** Normalizes a stored poll's texts like those of a new poll. */
const folded = <Asked extends { question: string; answers: string[] }>(poll: Asked): Asked => ({
  ...poll,
  question: foldText(poll.question),
  answers: poll.answers.map(foldText),
})
