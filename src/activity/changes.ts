// Reads the activity log for rules. No other SQL looks into its rows by key.

import type { ISql, PendingQuery, Row } from 'postgres'
import type english from '../texts/en/activity.json'
import type { ActivityActor } from './actor.ts'
import type { LoggedRow, Subject } from './columns.ts'

type Fragment = PendingQuery<Row[]>
type NameIn<Key> = Key extends `act.${infer Name}` ? Name : never

/** Its sentence is `act.NAME` in the catalogue `activity`. */
export type Act = NameIn<keyof typeof english>

/** `before` is null if the row was added, and `after` if it was removed. `key` has the values of its key, with spaces between. */
export type LoggedChange<Name extends Subject> = Readonly<{
  entry: number
  /** The time of its entry, in milliseconds. */
  time: number
  act: Act
  actor: ActivityActor
  subject: Name
  key: string
  label: string | null
  member: number | null
  before: LoggedRow<Name> | null
  after: LoggedRow<Name> | null
}>

/** A bound may be a subquery. If that gives null, nothing matches. */
export type ChangeFilter<Name extends Subject> = Readonly<{
  subjects?: readonly Name[]
  /** Only edits and removals that concern one of these columns. */
  altered?: readonly (keyof LoggedRow<Name> & string)[]
  /** `blanked` are the edits of a member who was erased since. */
  fate?: 'added' | 'removed' | 'blanked'
  members?: readonly number[]
  /** Leaves out the acts in other meetings. */
  meeting?: number
  acts?: readonly Act[]
  entry?: string
  afterEntry?: string | number | Fragment
  since?: Fragment
  until?: Fragment
}>

export const loggedActor = (sql: ISql): Fragment =>
  sql`json_strip_nulls(json_build_object('type', a.actor_type, 'name', a.actor, 'id', a.actor_id))`

function matching<Name extends Subject>(sql: ISql, filter: ChangeFilter<Name>): Fragment {
  const { subjects, altered, fate, members, meeting, acts, entry, afterEntry, since, until } = filter
  const conditions = [
    subjects && sql`c.subject = any(${[...subjects]}::text[])`,
    altered && sql`(c.before || coalesce(c.after, '{}')) ?| ${[...altered]}::text[]`,
    fate === 'added' && sql`c.before is null`,
    fate === 'removed' && sql`c.after is null`,
    fate === 'blanked' && sql`c.before || c.after = '{}'`,
    members && sql`c.member = any(${[...members]}::bigint[])`,
    meeting !== undefined && sql`coalesce(a.meeting = ${meeting}, true)`,
    acts && sql`a.act = any(${[...acts]}::text[])`,
    entry !== undefined && sql`a.id = ${entry}`,
    afterEntry !== undefined && sql`a.id > (${afterEntry})`,
    since && sql`a.done_at >= (${since})`,
    until && sql`a.done_at <= (${until})`,
  ]
  return conditions.reduce<Fragment>(
    (all, condition) => (condition ? sql`${all} and ${condition}` : all),
    sql`plenum.activity a, plenum.activity_change c where c.activity_id = a.id`,
  )
}

/** The oldest comes first. */
export const readLoggedChanges = async <Name extends Subject>(
  sql: ISql,
  filter: ChangeFilter<Name>,
): Promise<LoggedChange<Name>[]> =>
  await sql<LoggedChange<Name>[]>`
    select a.id::float8 entry, (extract(epoch from a.done_at) * 1000)::float8 as time, a.act, ${loggedActor(sql)} actor, c.subject, c.key, c.label, c.member::float8, c.before, c.after
    from ${matching(sql, filter)} order by a.id, c.subject, c.key`

/** Reads ids alone, since one import may have added a hundred thousand members. */
export async function readChangedMembers<Name extends Subject>(
  sql: ISql,
  filter: ChangeFilter<Name>,
): Promise<number[]> {
  const [{ ids }] = await sql<[{ ids: number[] }]>`
    select to_json(array(select distinct c.member from ${matching(sql, filter)} and c.member is not null)) ids`
  return ids
}

/** The entries that have such changes, the oldest first. It reads none of their rows. */
export const readChangingEntries = async <Name extends Subject>(
  sql: ISql,
  filter: ChangeFilter<Name>,
): Promise<Pick<LoggedChange<Name>, 'entry' | 'time' | 'act'>[]> =>
  await sql<Pick<LoggedChange<Name>, 'entry' | 'time' | 'act'>[]>`
    select id::float8 entry, (extract(epoch from done_at) * 1000)::float8 as time, act from plenum.activity
    where id in (select a.id from ${matching(sql, filter)}) order by id`

/** These bind an account that the list does not show. */
export const connectingActs: readonly Act[] = ['accountMatched', 'accountConnected']

export type LoggedAct = Pick<LoggedChange<Subject>, 'entry' | 'time' | 'actor' | 'member'>

/** For acts that change no watched row. The oldest comes first. */
export const readLoggedActs = async (
  sql: ISql,
  { acts, since, member }: Readonly<{ acts: readonly Act[]; since: Fragment; member?: number }>,
): Promise<LoggedAct[]> =>
  await sql<LoggedAct[]>`
    select a.id::float8 entry, (extract(epoch from done_at) * 1000)::float8 as time, ${loggedActor(sql)} actor, member::float8
    from plenum.activity a where act = any(${[...acts]}::text[]) and done_at >= (${since})
      and ${member === undefined ? sql`true` : sql`member = ${member}`} order by a.id`

export const groupOfChange = ({ key }: LoggedChange<'group_member'>): number => Number(key.split(' ')[0])

/** Whether a member's address or account has changed in more than the case of A to Z. */
export function isReplaced(
  { before, after }: Pick<LoggedChange<'member'>, 'before' | 'after'>,
  column: 'email' | 'account',
): boolean {
  const [former, present] = [before, after].map((row) =>
    row?.[column]?.replace(/[A-Z]/g, (letter) => letter.toLowerCase()),
  )
  return former !== present
}
