import type { ISql, PendingQuery, Row } from 'postgres'
import { readLoggedChanges } from '../../activity/changes.ts'
import { readAddressKeys } from '../../secretariat/mail-address.ts'
import { hasIncident, recordIncident } from '../incidents/store.ts'
import { maxVoteDays } from './limits.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import type { Backer } from './data.ts'
import type { Standing } from './questions.ts'
import { phasesWith } from '../voting/phase-kinds.ts'

// What an organiser's planning writes into a long vote. The meeting door runs the vote.

/** SQL for the time zone of a meeting or vote. */
export const zoneOfVote = (sql: ISql, meeting: PendingQuery<Row[]>): PendingQuery<Row[]> => sql`coalesce(
  (select plenum.known_zone(own.timezone) from plenum.details own where own.meeting_id = ${meeting}), current_setting('timezone'))`

/** SQL for the time until which the nominees of this row of plenum.long_vote can accept. It does not open before that. */
export const acceptanceEnd = (sql: ISql, row: 'l' | 'v' = 'l'): PendingQuery<Row[]> => sql`(
  case when nominations_until is not null and (terms ->> 'acceptDays')::int > 0 then (
    select (nominations_until at time zone own_zone + make_interval(days => (terms ->> 'acceptDays')::int)) at time zone own_zone
    from ${zoneOfVote(sql, sql`${sql(row)}.meeting_id`)} own_zone)
  else nominations_until end)`

/**
 * SQL for whether the opening of long vote `v` fixes what a printed ballot shows: its names after nominations, or their
 * order by lot. A signed form may have another order, but postal ballots have to be alike.
 */
export const ballotWaitsForOpening = (sql: ISql): PendingQuery<Row[]> => sql`(
  v.nominations_until is not null or exists (
    select from plenum.item q join plenum.assembly y using (meeting_id)
    where q.meeting_id = v.meeting_id and q.kind = 'election' and (q.nominations_closed is not null
      or v.terms -> 'byPost' = 'true' and y.rules #>> '{elections,order}' = 'drawn')))`

/** Makes a new meeting a vote without a meeting. It is a draft, and `setEnd` has to follow. */
export async function makeLong(tx: ISql, id: number): Promise<void> {
  await tx`insert into plenum.long_vote (meeting_id, until) values (${id}, now())`
  await tx`update plenum.details set unseen = '{}' where meeting_id = ${id}`
}

export async function storeKind(tx: ISql, id: number, kind: string): Promise<void> {
  await tx`update plenum.long_vote set made_as = ${kind} where meeting_id = ${id}`
}

/** `exists`: the clocks do not skip that time. `fits`: it is in the future, after opening and nominations, and within the limit. */
type EndChecks = Readonly<{ exists: boolean; fits: boolean }>

/**
 * Sets a vote's end to a time in `zone`, or keeps it if `until` is null. Returns null if the meeting is no long vote.
 * The caller has to roll back if a check has failed.
 */
export async function setEnd(
  tx: ISql,
  id: number,
  until: string | null,
  zone: string,
): Promise<EndChecks | null> {
  const [stored] = await tx<EndChecks[]>`
    update plenum.long_vote l set until = coalesce(${until}::text::timestamp at time zone ${zone}, l.until)
    from membership_meeting m where m.id = l.meeting_id and m.id = ${id}
    returning coalesce(l.until at time zone ${zone} = ${until}::text::timestamp, true) as exists,
      l.until > greatest(now(), m.dateandtime, ${acceptanceEnd(tx)})
        and l.until <= greatest(now(), m.dateandtime) + make_interval(days => ${maxVoteDays}) fits`
  return stored ?? null
}

/** Lets the clock open a vote, as soon as it has a question and its time has come. */
export async function handToClock(tx: ISql, id: number): Promise<void> {
  await tx`update plenum.long_vote set phase = 'waiting' where meeting_id = ${id} and phase = 'draft'`
}

/** SQL for whether members know of the unopened vote `l`. It repeats `wasSent`. */
export const isExpectedVote = (
  sql: ISql,
): PendingQuery<Row[]> => sql`(l.ending is null and (l.phase not in ${phasesWith(sql, 'isHidden')}
  or ${hasIncident(sql, sql`l.meeting_id`, ['unopened'])}))`

/** SQL for the nominees and backers who would lose a nomination if vote `m` were erased. */
export const losingNomination = (sql: ISql): PendingQuery<Row[]> => sql`
  select distinct member_id from plenum.item join plenum.long_vote l using (meeting_id) join membership_membermeetingkey using (meeting_id)
  where meeting_id = m.id and ${isExpectedVote(sql)} and jsonb_path_exists(candidates,
    '$[*] ? (@.user == $id || @.proposer.member == $id || @.seconders[*].member == $id)', jsonb_build_object('id', member_id))`

/** Locks the votes that take nominations. Like any meeting's lock, these come before that of the list of members. */
export async function holdNominations(tx: ISql): Promise<void> {
  const votes = await tx<{ id: number }[]>`
    select distinct meeting_id::int id from plenum.item join plenum.long_vote using (meeting_id) where nominations_closed is false order by 1`
  for (const { id } of votes) await holdMeetingWrites(tx, id)
}

/** Not every incident has the member's id, so this also goes by their present name, and by the `names` that they were listed under. */
async function eraseFromIncidents(tx: ISql, meeting: number, member: number, names: string[]): Promise<void> {
  for (const field of ['name', 'backer'])
    await tx`
      update plenum.long_incident set incident = incident || jsonb_build_object(${field}::text, '–') from membership_member
      where user_id = ${member} and meeting_id = ${meeting} and case when incident ? 'nominee' then ${field === 'name'} and incident -> 'nominee' = to_jsonb(user_id)
        else incident ->> ${field}::text = any(${names}::text[] || fullname::text) and (${field === 'backer'} or incident -> 'members' @> to_jsonb(user_id)) end`
}

/** Erases a member from the nominations of unopened votes. Those whom they backed keep that backing, without the name. */
export async function eraseFromNominations(tx: ISql, member: number): Promise<void> {
  const unnamed = (one?: Backer): Backer | undefined => (one?.member === member ? { member, name: '–' } : one)
  const items = await tx<
    { meeting: number; id: number; question: string; isSent: boolean; candidates: Standing[] }[]
  >`
    select meeting_id meeting, id, title question, ${isExpectedVote(tx)} "isSent", candidates from plenum.item i join plenum.long_vote l using (meeting_id)
    where nominations_closed is false for update of i`
  for (const { meeting, id, question, isSent, candidates } of items) {
    const own = candidates.find(({ user }) => user === member)
    const members = [own?.proposer ?? [], own?.seconders ?? []].flat().map((one) => one.member)
    if (own && isSent)
      await recordIncident(tx, meeting, { type: 'nomineeErased', question, members, ids: { items: [id] } })
    const backers = candidates.flatMap(({ proposer = [], seconders = [] }) => [proposer, seconders].flat())
    const names = [own ?? [], backers.filter((one) => one.member === member)].flat().map(({ name }) => name)
    await eraseFromIncidents(tx, meeting, member, names)
    const kept = candidates
      .filter(({ user }) => user !== member)
      .map((one) => ({ ...one, proposer: unnamed(one.proposer), seconders: one.seconders?.map(unnamed) }))
    await tx`update plenum.item set candidates = ${JSON.stringify(kept)}::text::jsonb where meeting_id = ${meeting} and id = ${id}`
  }
}

type Expression = PendingQuery<Row[]>

/** SQL for whether the holder of key `k` is nominated and has not accepted: for this item, or for any if it is null. */
export const hasOpenNomination = (sql: ISql, item: Expression = sql`null`): Expression => sql`exists (
  select from plenum.item where meeting_id = k.meeting_id and id = coalesce(${item}, id)
    and candidates @> jsonb_build_array(jsonb_build_object('user', k.member_id, 'stands', false)))`

/**
 * SQL for whether somebody is on a ballot of this vote, or nominated. Names that an officer has typed have no member, so
 * names count too: the present one, and the one that the voting list has kept from the opening.
 */
export const isOnBallot = (
  sql: ISql,
  meeting: number,
  member: Expression,
  name: Expression,
): Expression => sql`exists (
  select from plenum.item i, lateral (
    select null::bigint, jsonb_array_elements_text(i.draft -> 'answers')
    union all select (one ->> 'user')::bigint, one ->> 'name' from jsonb_array_elements(i.candidates) one
  ) listed (member_id, answer)
  where i.meeting_id = ${meeting} and i.draft ->> 'kind' = 'election'
    and (listed.member_id = ${member}::bigint
      or array[lower(answer), lower(split_part(answer, ' (', 1))] && array[lower(${name}::text),
        (select lower(r.name) from plenum.roll r where r.meeting_id = ${meeting} and r.member_id = ${member}::bigint)]))`

export const isCandidate = async (
  sql: ISql,
  meeting: number,
  { id, name }: { id: number | null; name: string },
): Promise<boolean> =>
  (await sql`select where ${isOnBallot(sql, meeting, sql`${id}`, sql`${name}`)}`).count > 0

/** Returns SQL for a table of the addresses and accounts that organisers or members have had since a vote opened, with their present ones. */
async function addressesSinceOpening(
  sql: ISql,
  meeting: number,
  table: 'organiser' | 'member',
): Promise<() => Expression> {
  const changes = await readLoggedChanges(sql, {
    subjects: [table],
    altered: ['email', 'account'],
    since: sql`select opened_at from plenum.long_vote where meeting_id = ${meeting}`,
  })
  const former = JSON.stringify(
    changes.map(({ key, before }) => ({ id: key, email: before?.email, account: before?.account })),
  )
  return () => sql`(
    select ${sql(table === 'member' ? 'member_id' : 'id')} as id, email, account from plenum.${sql(table)}
    union all select ${sql(`${table}_id`)}, null, subject from plenum.identity where ${sql(`${table}_id`)} is not null
    union all select * from json_to_recordset(${former}::text::json) former (id bigint, email text, account text))`
}

/** An organiser is not tied to a member, so this goes by their name, address and account. They can change the last two, so former ones count. */
export async function readStandingOrganisers(
  sql: ISql,
  meeting: number,
): Promise<{ id: number; name: string }[]> {
  const organisers = await addressesSinceOpening(sql, meeting, 'organiser')
  const members = await addressesSinceOpening(sql, meeting, 'member')
  const keyOf = await readAddressKeys(
    sql,
    sql`select email from ${organisers()} own union all select email from ${members()} e`,
  )
  return await sql`
  select distinct o.name, o.id from plenum.organiser o join ${organisers()} own using (id) left join (
      select own.id organiser, e.id from ${organisers()} own join ${members()} e on ${keyOf(sql`e.email`)} = ${keyOf(sql`own.email`)}
      union select own.id, e.id from ${organisers()} own join ${members()} e on lower(e.account collate "C") = lower(own.account collate "C")
    ) e on e.organiser = o.id
    left join membership_member p on p.user_id = e.id, unnest(array[o.name, p.fullname, own.account, '@' || own.account]) known
  where ${isOnBallot(sql, meeting, sql`e.id`, sql`known`)} order by 1`
}
