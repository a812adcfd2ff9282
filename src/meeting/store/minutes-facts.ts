import type { ISql, PendingQuery, Row } from 'postgres'
import { readApologies } from '../preparation/apologies.ts'
import { readActs } from './acts/read.ts'
import { readAttachedVersions } from './attached-minutes.ts'
import { readCircumstances } from './sent/circumstances.ts'
import { needsWeights, usesShares } from '../voting/needed.ts'
import type { Retry } from '../../db/contention.ts'
import { withoutDirectionsIn } from '../../hub/text.ts'
import type { Outcome } from '../assembly/data.ts'
import { readBallots } from '../parts/ballot/list.ts'
import { type Published, readChoices } from '../parts/ballot/published.ts'
import { shownOutcome } from '../voting/withheld.ts'
import {
  type AdvanceFacts,
  type AdvanceVoter,
  currentEdition,
  type MinutesFacts,
  type MinutesPoll,
  type Standing,
} from '../minutes/facts.ts'
import { findUnannounced } from './sent/marks.ts'
import { type Announced, readAnnounced } from './sent/opened-agenda.ts'
import { findStandings } from '../minutes/standings.ts'
import { presentIn } from '../minutes/presence.ts'
import { type RollHistory, type RollMark, rollMarks, weightsAfter } from '../minutes/roll.ts'
import { moment, readPolls, type RecordHead, type RecordPoll } from './record.ts'
import { readLinkLog } from './link-log.ts'
import { chairsOfVote, incidentsOf, readLongFacts } from './long-facts.ts'
import { readSeals } from './seals.ts'
import type { HallFacts } from '../parts/hall/data.ts'
import type { HallVote } from '../voting/data.ts'
import { readNamesakes } from '../parts/hall/store.ts'
import { togetherWith } from '../parts/hall/together.ts'
import { readOrderTaken } from './order-taken.ts'
import { bodyOf } from '../preparation/groups.ts'
import { namesOfChairs, type ChairEvidence, withOpeningTerm } from '../minutes/chairs.ts'
import { withSentBackgrounds } from './sent/backgrounds.ts'
import { withItemActs } from './item-acts.ts'
import { findMendedEntries } from '../minutes/mended-entries.ts'
import { fieldsWith, type StoredField } from '../parts/agenda/item-fields.ts'
import { itemJson, unconfirmedAmendments } from '../parts/agenda/item-sql.ts'
import { placeFormalActs } from '../minutes/formal-acts.ts'
import { readCourse } from './course.ts'

/** A motion has `moved` instead of `original`. An edited amendment always has `numbers`, by which it is told from one in older minutes. */
const sealedValues: Partial<Record<StoredField, string>> = {
  original: `case when i.kind = 'amendment' then i.original_text end`,
  numbers: `case when i.kind = 'amendment' and i.original_text is not null then coalesce(i.numbers, '') else nullif(i.numbers, '') end`,
  originalNumbers: 'case when i.moved_text = i.original_text then i.original_numbers end',
}

/** SQL for an optional field of item `i`. An empty text is left out. */
const sealedValue = (column: string, field: StoredField): string =>
  sealedValues[field] ?? `nullif(to_jsonb(i.${column}), '""')`

type GuestFacts = Pick<MinutesFacts, 'guestSpeakers' | 'guestHolders' | 'visitors'>
type PeopleRow = Pick<
  MinutesFacts,
  'entitled' | 'officers' | 'items' | 'rollChanges' | 'attendance' | 'mandates'
>

/**
 * Begins a statement that uses `nameOf`: the names as on the day, by id. With a subquery for each name, PostgreSQL would
 * scan a small roll once for every vote.
 */
const withNames = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`
  with known as materialized (select
    coalesce((select jsonb_object_agg(member_id, name) from plenum.roll where meeting_id = ${meeting}), '{}')
    || coalesce((select jsonb_object_agg(member_id, name) from plenum.guest where meeting_id = ${meeting}), '{}') as names)`

/** SQL for a member's name as on the day, else from the site, else '' for a deleted member. */
const nameOf = (sql: ISql, member: PendingQuery<Row[]>): PendingQuery<Row[]> => sql`
  coalesce((select names from known) ->> (${member})::text,
    (select p.fullname from membership_member p where p.user_id = ${member}), '')`

/** Reads the attendance, the officers, the agenda and the mandates. Returns null if the meeting has no rules. */
async function readPeople(
  sql: ISql,
  meeting: number,
  opened: string,
  finished: string | null,
): Promise<PeopleRow | null> {
  const end = sql`coalesce(${finished}::text::timestamptz + interval '1 second', 'infinity')`
  const [row] = await sql<PeopleRow[]>`
    ${withNames(sql, meeting)}
    select
      (select count(*)::int from plenum.roll r where r.meeting_id = y.meeting_id and not r.struck) entitled,
      coalesce((select json_agg(json_build_object('name', f.name, 'role', f.role) order by f.role, f.from_at, f.member_id)
        from plenum.office f where f.meeting_id = y.meeting_id and f.to_at is null), '[]') officers,
      coalesce((select json_agg(${itemJson(sql, fieldsWith('sealed'), sealedValue)} || jsonb_build_object(
          'moved', case when i.kind = 'motion' and i.original_text = '' and i.text <> '' then i.title else i.moved_text end, 'isProposal', i.proposed_by is not null) || jsonb_strip_nulls(jsonb_build_object(
          'movedTitle', nullif(i.moved_title, i.title), 'followUp', i.follow_up || jsonb_build_object('at', ${moment(sql, 'i.followed_up_at')}),
          'unconfirmed', (${unconfirmedAmendments(sql)}),
          'submitter', (select nullif(fullname, i.mover) from membership_member where user_id = i.proposed_by
            and (i.mover <> '' or exists (select from plenum.roll where meeting_id = i.meeting_id and member_id = user_id))),
          'acceptances', (select jsonb_agg(jsonb_build_object('name', c -> 'name', 'accepts', c -> 'accepts') order by n)
            from jsonb_array_elements(i.candidates) with ordinality as listed(c, n) where c -> 'accepts' is not null)))
          order by i.position)
        from plenum.item i where i.meeting_id = y.meeting_id and not i.proposed), '[]') items,
      coalesce((select json_agg(json_build_object('id', c.member_id, 'name', ${nameOf(sql, sql`c.member_id`)},
          'isEntitled', c.entitled, 'reason', c.reason, 'at', ${moment(sql, 'c.changed_at')})::jsonb
          || case when c.replaces is null then '{}' else jsonb_strip_nulls(jsonb_build_object('replaces', jsonb_build_object(
            'id', c.replaces, 'name', ${nameOf(sql, sql`c.replaces`)}, 'afterItem', c.after_item, 'afterPoll', c.after_poll))) end
          order by c.id)
        from plenum.roll_change c where c.meeting_id = y.meeting_id), '[]') "rollChanges",
      coalesce((select json_agg(json_build_object('id', a.id, 'name', a.name, 'isEntitled', exists (
            select from plenum.roll r where r.meeting_id = y.meeting_id and r.member_id = a.id and not r.struck),
          'stays', a.stays) order by a.name, a.id)
        from (select s.member_id id, ${nameOf(sql, sql`s.member_id`)} as name,
            json_agg(json_build_object('came', ${moment(sql, 's.came')},
              'went', case when s.went < ${end} then ${moment(sql, 's.went')} end, 'via', s.via)::jsonb
              || jsonb_strip_nulls(jsonb_build_object('hall', s.way, 'undone', case when s.undone_by is not null
                then jsonb_build_object('by', ${nameOf(sql, sql`s.undone_by`)}, 'beforeCountOf', s.undone_before) end))
              order by s.came) stays
          from (select meeting_id, member_id, came, went, via, null way, null::bigint undone_by, null::bigint undone_before from plenum.stay
            union all select meeting_id, member_id, came, went, null, way, undone_by, undone_before from plenum.check_in) s
          where s.meeting_id = y.meeting_id and s.member_id >= 0 and s.came < ${end}
            and coalesce(s.went, 'infinity') >= ${opened}::text::timestamptz
          group by s.member_id) a), '[]') attendance,
      coalesce((select json_agg(json_build_object('principal', ${nameOf(sql, sql`d.principal_id`)},
          'holder', ${nameOf(sql, sql`d.holder_id`)}, 'source', d.source, 'note', d.note,
          'principalId', d.principal_id, 'holderId', d.holder_id,
          'given', ${moment(sql, 'd.granted_at')}, 'ended', ${moment(sql, 'd.ended_at')})::jsonb
          || jsonb_strip_nulls(jsonb_build_object('toChair', nullif(d.to_chair, false))) order by d.id)
        from plenum.mandate d where d.meeting_id = y.meeting_id), '[]') mandates
    from plenum.assembly y where y.meeting_id = ${meeting}`
  return row ? withoutDirectionsIn(row) : null
}

async function readChairs(
  sql: ISql,
  meeting: number,
  opened: string,
  offices: MinutesFacts['offices'] = [],
): Promise<Pick<MinutesFacts, 'chairs' | 'clerks' | 'offices'>> {
  const name = nameOf(sql, sql`a.member_id`)
  const person = sql`json_build_object('id', a.member_id, 'name', ${name})`
  const since = sql`${opened}::text::timestamptz`
  const [row] = await sql<
    [Omit<ChairEvidence, 'hasClerk'> & { inCharge: string[] | null; clerks: string[] | null }]
  >`
    ${withNames(sql, meeting)},
    terms as (select * from plenum.office where meeting_id = ${meeting} and role = 'chair' and coalesce(to_at, 'infinity') >= ${since})
    select (select json_agg(${name} order by a.member_id) from ${chairsOfVote(sql, meeting)} a) "inCharge",
      (select json_agg(${name} order by a.acted_at) from plenum.attendance a
        where a.meeting_id = ${meeting} and a.acted_at is not null) clerks,
      to_json(array(select json_build_object('id', member_id, 'name', name) from terms group by member_id, name order by min(from_at))) holders,
      exists (select from terms where to_at is null) "isHeldAtEnd",
      to_json(array(select ${person} from (select distinct opened_by member_id from plenum.poll o
        where o.meeting_id = ${meeting} and (o.office is null or not exists (select from terms))
          and not exists (select from terms where o.opened_at between from_at and coalesce(to_at, 'infinity'))) a order by ${name})) askers,
      to_json(array(select ${person} from membership_meeting_meetingadmins a where a.meeting_id = ${meeting} and exists (
        select from (select meeting_id, member_id, went from plenum.stay union all select meeting_id, member_id, went from plenum.check_in where undone_by is null) s
        where s.meeting_id = a.meeting_id and s.member_id = a.member_id and coalesce(s.went, 'infinity') >= ${since}) order by a.id)) admins`
  const { inCharge, clerks, ...found } = withoutDirectionsIn(row)
  const evidence = { ...found, hasClerk: clerks !== null }
  return {
    chairs: inCharge ?? namesOfChairs(evidence),
    offices: withOpeningTerm(offices, opened, evidence),
    ...(clerks && { clerks }),
  }
}

async function readFirstCall(
  sql: ISql,
  { call, firstCall, firstCallDate }: MinutesFacts['rules'],
): Promise<Pick<MinutesFacts, 'firstCallDate'>> {
  if (call !== 2 || !firstCall || firstCallDate) return {}
  const [found] = await sql<{ firstCallDate: string }[]>`
    select to_char(plenum.meeting_day(id), 'YYYY-MM-DD') "firstCallDate" from membership_meeting where id = ${firstCall}::bigint`
  return found ?? {}
}

/** The link to the video call is left out: it may hold a password, and minutes are given away. */
async function readDetails(
  sql: ISql,
  meeting: number,
): Promise<Pick<MinutesFacts, 'details' | 'hasCall' | 'convened' | 'body' | 'typedUp'>> {
  const [row] = await sql<
    (Required<Required<MinutesFacts>['details']> &
      Pick<MinutesFacts, 'convened' | 'body'> & { typist: string | null; hasCall: boolean })[]
  >`
    select association, kind, place, timezone, register, convened, typed_up_by typist, call_url <> '' "hasCall",
      ${bodyOf(sql, sql`d.meeting_id`)} body
    from plenum.details d where meeting_id = ${meeting}`
  if (!row) return {}
  const { register, convened, body, typist, hasCall, ...usual } = withoutDirectionsIn(row)
  const details = { ...usual, ...(register && { register }) }
  return {
    ...(Object.values(details).some(Boolean) && { details }),
    ...(hasCall && { hasCall }),
    ...(convened && { convened }),
    ...(body && { body }),
    ...(typist !== null && { typedUp: { by: typist } }),
  }
}

/** An opening may have been taken back, and the minutes leave out items that are only proposed. */
async function readPapers(sql: ISql, meeting: number, opened: string): Promise<Pick<MinutesFacts, 'papers'>> {
  const [{ papers }] = await sql<[Pick<MinutesFacts, 'papers'>]>`
    select jsonb_agg(jsonb_build_object('item', i.id, 'name', a.name, 'bytes', a.bytes, 'sha256', a.sha256)
      || case when a.is_late and a.added_at >= ${opened}::text::timestamptz
        then jsonb_build_object('added', ${moment(sql, 'a.added_at')}) else '{}' end order by a.id) papers
    from plenum.attachment a left join plenum.item i on i.meeting_id = a.meeting_id and i.id = a.item_id and not i.proposed
    where a.meeting_id = ${meeting} and not a.is_filed_later`
  return papers ? { papers: withoutDirectionsIn(papers) } : {}
}

async function readGuests(sql: ISql, meeting: number): Promise<GuestFacts> {
  const [{ guests }] = await sql<[{ guests: GuestFacts }]>`
    ${withNames(sql, meeting)}
    select json_strip_nulls(json_build_object(
      'guestSpeakers', (select json_agg(g.name order by g.member_id desc) from plenum.guest g
        where g.meeting_id = ${meeting} and g.member_id < 0 and exists (select from plenum.request r
          where r.meeting_id = g.meeting_id and r.member_id = g.member_id and r.called_at is not null)),
      'visitors', (select json_agg(name order by came) from plenum.visitor where meeting_id = ${meeting}),
      'guestHolders', (select json_agg(h order by h.id) from (
        select d.holder_id id, ${nameOf(sql, sql`d.holder_id`)} as name, json_agg(json_build_object('id', d.principal_id,
          'name', ${nameOf(sql, sql`d.principal_id`)}) order by d.principal_id) principals
        from (select distinct holder_id, principal_id from plenum.mandate join plenum.assembly using (meeting_id)
          where meeting_id = ${meeting} and (rules #>> '{mandates,guests}' = 'true' or is_exception)
            and coalesce(ended_at, 'infinity') > roll_fixed_at) d
        where not exists (select from plenum.roll r where r.meeting_id = ${meeting} and r.member_id = d.holder_id)
        group by d.holder_id) h))) guests`
  return withoutDirectionsIn(guests)
}

async function readTimedNotes(sql: ISql, meeting: number): Promise<Pick<MinutesFacts, 'timedNotes'>> {
  const [{ timedNotes }] = await sql<[Pick<MinutesFacts, 'timedNotes'>]>`
    select json_agg(json_strip_nulls(json_build_object('id', id, 'item', item_id, 'text', text, 'hands', hands, 'at', ${moment(sql, 'n.noted_at')},
      'by', noted_by, 'correctedBy', corrected_by, 'afterItem', after_item, 'afterPoll', after_poll)) order by id) "timedNotes"
    from plenum.timed_note n where meeting_id = ${meeting} and text <> ''`
  return timedNotes ? { timedNotes: withoutDirectionsIn(timedNotes) } : {}
}

/** SQL for the fields that say where a meeting stood at this time. */
const reachedAt = (sql: ISql, meeting: number, time: string): PendingQuery<Row[]> => sql`
  'afterItem', (select id from plenum.item where meeting_id = ${meeting} and started_at <= ${sql(time)}
    order by started_at desc, position desc limit 1),
  'afterPoll', (select max(id) from plenum.poll where meeting_id = ${meeting} and opened_at <= ${sql(time)})`

async function readSilences(sql: ISql, meeting: number): Promise<Pick<MinutesFacts, 'silences'>> {
  const [{ silences }] = await sql<[Pick<MinutesFacts, 'silences'>]>`
    select json_agg(json_strip_nulls(json_build_object('at', ${moment(sql, 'l.t')}, 'by', c."values" ->> 'by',
      ${reachedAt(sql, meeting, 'l.t')})) order by l.id) silences
    from plenum.line c join membership_meetingmessagelog l on l.meeting_id = c.meeting_id and l.id = c.line_id
      join plenum.assembly y on y.meeting_id = c.meeting_id
    where c.meeting_id = ${meeting} and c.code = 'statedStayed' and l.t > y.roll_fixed_at`
  return silences ? { silences: withoutDirectionsIn(silences) } : {}
}

async function readAdjournments(sql: ISql, meeting: number): Promise<Pick<MinutesFacts, 'adjournments'>> {
  const [{ adjournments }] = await sql<[Pick<MinutesFacts, 'adjournments'>]>`
    select json_agg(json_strip_nulls(json_build_object('at', ${moment(sql, 'j.adjourned_at')},
      'resumed', ${moment(sql, 'j.resumed_at')}, 'attendance', attendance, 'statedBy', stated_by,
      ${reachedAt(sql, meeting, 'j.adjourned_at')}))
      order by adjourned_at) adjournments
    from plenum.adjournment j where meeting_id = ${meeting}`
  return adjournments ? { adjournments: withoutDirectionsIn(adjournments) } : {}
}

async function readAdvanceVoters(sql: ISql, meeting: number): Promise<AdvanceVoter[]> {
  const [{ voters }] = await sql<[{ voters: AdvanceVoter[] }]>`
    select coalesce(json_agg(json_strip_nulls(json_build_object('id', w.member_id, 'name', r.name, 'at', ${moment(sql, 'w.cast_at')},
      'receivedOn', w.received_on, 'enteredBy', w.entered_by)) order by w.member_id), '[]') voters
    from (select distinct on (member_id) * from plenum.written_vote where meeting_id = ${meeting} and version is not null
        order by member_id, cast_at desc, item_id) w
      join plenum.roll r using (meeting_id, member_id)`
  return withoutDirectionsIn(voters)
}

/** The members who had no vote at the opening. */
const readVoteless = async (sql: ISql, meeting: number): Promise<Set<number>> =>
  new Set(
    (
      await sql<
        { id: number }[]
      >`select member_id id from plenum.roll where meeting_id = ${meeting} and is_voteless`
    ).map(({ id }) => id),
  )

/** What the meeting was opened with. `rollAfter` gives the roll as it was after a change. */
export type Basis = Pick<MinutesFacts, 'rules' | 'opening'> & {
  meeting: { id: number }
  roll: RollMark
  rollAfter: (change: number) => RollMark
  /** Adds to those on the roll their weights: as after a change, or else as they are. */
  weighed: <One extends { id: number }>(people: One[], change?: number) => (One & { weight?: string })[]
}

/** Returns null if the meeting has no rules. */
export async function readBasis(sql: ISql, meeting: number): Promise<Basis | null> {
  const [row] = await sql<(Pick<Basis, 'rules' | 'opening'> & RollHistory)[]>`
    select y.rules, y.opening,
      coalesce((select json_agg(json_build_object('id', member_id, 'name', name, 'struck', struck,
          'weight', trim_scale(weight)::text) order by member_id)
        from plenum.roll where meeting_id = y.meeting_id), '[]') members,
      coalesce((select json_agg(json_build_object('change', id, 'id', member_id, 'isEntitled', entitled,
          'formerWeight', trim_scale(former_weight)::text) order by id)
        from plenum.roll_change where meeting_id = y.meeting_id), '[]') changes
    from plenum.assembly y where y.meeting_id = ${meeting}`
  if (!row) return null
  const rollAfter = rollMarks(row)
  return {
    meeting: { id: meeting },
    rules: withoutDirectionsIn(row.rules),
    opening: row.opening,
    roll: rollAfter(0),
    rollAfter,
    weighed(people, change = Infinity) {
      const weights = weightsAfter(row, change)
      return people.map((one) => {
        const weight = weights.get(one.id)
        return weight === undefined ? one : { ...one, weight }
      })
    },
  }
}

type VotesRow = Required<Pick<MinutesPoll, 'votes' | 'item' | 'electors'>> & {
  opener: string
  totals: Required<MinutesPoll>['totals'] | null
  hall: HallVote | null
  advance: AdvanceFacts | null
  booth: Required<MinutesPoll>['booth'] | null
  demands: Required<MinutesPoll>['demands'] | null
  barred: string[]
  repeats: number | null
  superseded: Outcome[]
  standing: (Omit<Standing, 'roll' | 'during'> & { change: number; during: number | null }) | null
}

/** Reads individual votes: never for a secret vote, and for a hidden one only after its end. */
const readVotes = (sql: ISql, meeting: number, poll: number): PendingQuery<VotesRow[]> => sql<VotesRow[]>`
  ${withNames(sql, meeting)}
  select o.repeats, o.item_id item, o.superseded, o.totals, o.advance, ${nameOf(sql, sql`o.opened_by`)} opener,
    case when o.outcome is not null then o.hall end hall,
    (select json_agg(json_build_object('name', ${nameOf(sql, sql`b.member_id`)}, 'by', ${nameOf(sql, sql`b.opened_by`)})
      order by b.id) from plenum.booth_visit b where b.poll_id = o.id) booth,
    (select json_agg(json_build_object('name', d.name, 'recordedBy', d.recorded_by, 'at', ${moment(sql, 'd.demanded_at')})
      order by d.id) from plenum.count_demand d where d.poll_id = o.id) demands,
    case when o.ended_at is not null and o.ending <> 'aborted' and o.mode <> 'secret' and o.totals is null then coalesce((
      select json_agg(json_build_object('id', v.member_id, 'name', ${nameOf(sql, sql`v.member_id`)},
        'answer', coalesce(to_json(v.answer), to_json(v.choices)),
        'by', case when v.by_id is not null then ${nameOf(sql, sql`v.by_id`)} end) order by v.answer, v.member_id)
      from plenum.vote v where v.poll_id = o.id), '[]') end votes,
    coalesce((select json_agg(${nameOf(sql, sql`e.member_id`)} order by e.member_id)
      from plenum.elector e where e.poll_id = o.id and e.barred), '[]') barred,
    coalesce((select json_agg(json_build_object('id', e.member_id, 'name', ${nameOf(sql, sql`e.member_id`)},
        'holder', case when e.holder_id is not null then ${nameOf(sql, sql`e.holder_id`)} end) order by e.member_id)
      from plenum.elector e where e.poll_id = o.id and not e.barred and o.totals is null), '[]') electors,
    case when o.standing is not null then json_build_object('change', o.standing -> 'change', 'text', o.standing -> 'text',
      'during', o.standing -> 'during',
      'proxies', coalesce((select json_agg(json_build_object('principal', ${nameOf(sql, sql`d.principal_id`)},
          'holder', ${nameOf(sql, sql`d.holder_id`)}, 'isBarred',
          exists (select from plenum.elector e where e.poll_id = o.id and e.member_id = d.holder_id and e.barred)
            and not exists (select from plenum.elector e where e.poll_id = o.id and e.member_id = d.principal_id))
          order by d.id)
        from jsonb_array_elements_text(o.standing -> 'mandates') valid(id)
          join plenum.mandate d on d.id = valid.id::bigint), '[]')) end standing
  from plenum.poll o where o.id = ${poll}`

/** `hiddenAmong` are the ballots of a vote whose hall's part is hidden. */
async function hallFacts(
  vote: HallVote | null,
  hiddenAmong: Published | null,
): Promise<{ hall?: HallFacts }> {
  if (vote?.confirmedBy === undefined) return {}
  const { voters, count: { votes: _, ...nameless } = {}, entered, confirmedBy } = vote
  const members = Object.keys(voters).map(Number)
  const count = hiddenAmong
    ? { together: togetherWith(hiddenAmong, nameless, await readChoices(hiddenAmong)) }
    : nameless
  return { hall: { voters: members, ...count, enteredBy: entered?.name ?? null, confirmedBy } }
}

async function completePoll(
  sql: ISql,
  basis: Basis,
  { decision, ...poll }: RecordPoll,
): Promise<MinutesPoll> {
  const [row] = await readVotes(sql, basis.meeting.id, poll.id)
  if (!row) throw new Error('a poll was deleted while the minutes were read')
  const {
    votes,
    barred,
    repeats,
    item,
    electors,
    opener,
    superseded,
    standing,
    hall,
    booth,
    demands,
    totals,
    advance,
  } = withoutDirectionsIn(row)
  const ballots = decision?.mode === 'secret' ? await readBallots(sql, basis.meeting.id, poll.id) : null
  return {
    ...{ ...poll, item, votes },
    by: { id: poll.by.id, name: opener || null },
    ...(decision && {
      decision: { ...decision, repeats, barred },
      ...(totals
        ? { totals }
        : { electors: needsWeights(decision) ? basis.weighed(electors, standing?.change) : electors }),
    }),
    ...(standing && {
      standing: {
        roll: basis.rollAfter(standing.change),
        proxies: standing.proxies,
        text: standing.text,
        ...(standing.during !== null && { during: standing.during }),
      },
      superseded: superseded.map(shownOutcome),
    }),
    ...(await hallFacts(hall, decision?.outcome?.hall?.isHidden ? ballots : null)),
    ...(booth && { booth }),
    ...(demands && { demands }),
    ...(advance && { advance }),
    ballots,
  }
}

/** Reads one poll as the minutes have it. */
export async function readPoll(sql: ISql, basis: Basis, id: number): Promise<MinutesPoll | null> {
  const [poll] = await readPolls(sql, basis.meeting.id, id - 1)
  return poll?.id === id ? await completePoll(sql, basis, poll) : null
}

export const sealsOf = async (sql: ISql, meeting: number): Promise<MinutesFacts['seals']> =>
  (await readSeals(sql, meeting)).map(({ id: line, hash, isChanged }) => ({ line, hash, isChanged }))

function judgementsOn(
  meeting: Pick<MinutesFacts, 'items' | 'polls' | 'incidents'>,
  announced: Announced | null,
): Pick<MinutesFacts, 'standings' | 'unannounced' | 'unannouncedItems' | 'mendedEntries'> {
  const standings = findStandings(meeting)
  return {
    standings,
    ...(announced && findUnannounced({ ...meeting, standings }, announced)),
    ...findMendedEntries(meeting.polls),
  }
}

/** Reads the data for an assembly's minutes; null if the meeting has no rules or was never opened. */
export async function readFacts(
  sql: ISql,
  read: Retry,
  head: RecordHead & { isClosing?: true },
): Promise<MinutesFacts | null> {
  const { meeting: id, name, scheduled, timezone, opened, finished, isClosing = false } = head
  if (opened === null) return null
  // Read first, so that the sealed record tells of no poll that is missing here.
  const seals = await read(() => sealsOf(sql, id))
  const basis = await read(() => readBasis(sql, id))
  const people = await read(() => readPeople(sql, id, opened, finished))
  if (!basis || !people) return null
  const polls: MinutesPoll[] = []
  for (;;) {
    const page = await read(() => readPolls(sql, id, polls.at(-1)?.id ?? 0))
    if (page.length === 0) break
    for (const poll of page) polls.push(await read(() => completePoll(sql, basis, poll)))
  }
  const { rules, opening, roll } = basis
  const advanceVoters = await read(() => readAdvanceVoters(sql, id))
  const long = withoutDirectionsIn(await read(() => readLongFacts(sql, id)))
  const [row] = long
    ? []
    : await read(() => sql<Pick<MinutesFacts, 'incidents'>[]>`select ${incidentsOf(sql, id)} incidents`)
  const incidents = withoutDirectionsIn(row?.incidents ?? [])
  const named = new Set(long?.incidents.flatMap((one) => ('member' in one ? [one.member] : [])))
  const { mendedEntries = [] } = findMendedEntries(polls)
  const counted = polls.filter((poll) => !mendedEntries.includes(poll.id))
  const attended = new Set(presentIn({ attendance: people.attendance, polls: counted }).map((one) => one.id))
  const apologies = withoutDirectionsIn(await read(() => readApologies(sql, id))).filter(
    (one) => !attended.has(one.id),
  )
  people.items = withoutDirectionsIn(await read(() => withItemActs(sql, id, people.items)))
  people.items = withoutDirectionsIn(await read(() => withSentBackgrounds(sql, id, people.items)))
  const attached = await read(() => readAttachedVersions(sql, id))
  for (const item of people.items) {
    const approves = attached.get(item.id)
    if (approves) item.approves = approves
  }
  for (const all of [
    people.attendance,
    apologies,
    advanceVoters,
    ...polls.map(({ electors = [] }) => electors),
  ])
    for (const one of all) named.add(one.id)
  const namesakes = (await read(() => readNamesakes(sql, id))).filter((one) => named.has(one.id))
  if (usesShares(rules)) people.attendance = basis.weighed(people.attendance)
  const voteless = await read(() => readVoteless(sql, id))
  for (const one of people.attendance) if (voteless.has(one.id)) one.isVoteless = true
  const details = await read(() => readDetails(sql, id))
  const course = await read(() => readCourse(sql, id, opened))
  const formalActs = placeFormalActs(course, { ...details, items: people.items, isClosing })
  const facts: MinutesFacts = {
    // Older verifiers would count those who had gone, and call the result wrong.
    format: polls.some(({ decision }) => decision?.outcome?.attendance)
      ? 'plenum-minutes-10'
      : 'plenum-minutes-6',
    ...(voteless.size > 0 && { voteless: voteless.size }),
    edition: currentEdition,
    ...{ version: 1, previous: null, key: null },
    meeting: { id, name, scheduled, timezone },
    ...details,
    ...formalActs,
    ...(await read(() => readPapers(sql, id, opened))),
    ...(await read(() => readFirstCall(sql, rules))),
    ...(await read(() => readGuests(sql, id))),
    ...(apologies.length > 0 && { apologies }),
    ...(long
      ? { long }
      : judgementsOn({ items: people.items, polls, incidents }, await read(() => readAnnounced(sql, id)))),
    ...(await read(() => readOrderTaken(sql, id, people.items))),
    ...(incidents.length > 0 && { incidents }),
    ...(advanceVoters.length > 0 && {
      advanceVoters: usesShares(rules) ? basis.weighed(advanceVoters, 0) : advanceVoters,
    }),
    ...(await read(() => readCircumstances(sql, id))),
    ...(await read(() => readTimedNotes(sql, id))),
    ...(await read(() => readAdjournments(sql, id))),
    ...(await read(() => readSilences(sql, id))),
    ...(namesakes.length > 0 && { namesakes }),
    ...(await read(() => readLinkLog(sql, id, finished))),
    ...{ opened, finished, rules, opening, roll, ...people, polls, seals },
    ...(await read(() => readChairs(sql, id, opened, formalActs.offices))),
  }
  return { ...facts, acts: withoutDirectionsIn(await read(() => readActs(sql, facts))) }
}
