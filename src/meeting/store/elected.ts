import type { ISql, PendingQuery, Row, Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { Particulars } from '../minutes/facts.ts'
import type { Winner } from '../../secretariat/group-data.ts'
import { phasesWith } from '../voting/phase-kinds.ts'

type Named = Pick<Particulars, 'item' | 'name'>

/** SQL for a meeting and the other rounds of its elections. Only the first has the nominations, under the same item. */
const roundsOf = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`
  with recursive rounds(id) as (select ${meeting}::bigint union
    select case when meeting_id = id then run_off_of else meeting_id end
    from rounds join (
      select meeting_id, run_off_of from plenum.long_vote where run_off_of is not null and phase in ${phasesWith(sql, 'isFinished')}
      union all select meeting, run_off_of from plenum.erased_run_off) later on id in (meeting_id, run_off_of))
  select id from rounds order by id`

export const readRounds = async (sql: ISql, meeting: number): Promise<number[]> =>
  (await roundsOf(sql, meeting)).map(({ id }) => Number(id))

type KeptWinner = Named & { office: string }

/** Whom a run-off had elected when it was erased. Any other meeting has none. */
export async function readKeptWinners(sql: ISql, meeting: number): Promise<KeptWinner[]> {
  const [erased] = await sql<
    { winners: KeptWinner[] }[]
  >`select winners from plenum.erased_run_off where meeting = ${meeting}`
  return erased?.winners ?? []
}

/** What the list of members says. A candidate whose name was typed is the one member on the roll who has it. */
const readListed = (sql: ISql, meeting: number, elected: readonly Named[]): Promise<Particulars[]> => sql<
  Particulars[]
>`
  select e.item, e.name, coalesce(to_char(m.born_on, 'YYYY-MM-DD'), '') born, coalesce(m.town, '') residence
  from jsonb_to_recordset(${JSON.stringify(elected)}::text::jsonb) e(item integer, name text)
    left join plenum.member m on m.member_id = coalesce(
      (select min((c ->> 'user')::bigint) from plenum.item i, jsonb_array_elements(i.candidates) c
        where i.meeting_id in (${roundsOf(sql, meeting)}) and i.id = e.item and c ->> 'name' = e.name),
      (select min(r.member_id) from plenum.roll r where r.meeting_id = ${meeting} and r.name = e.name having count(*) = 1))`

/** A name that was typed is the one member in the list who has it. A long vote's nominations know who is no member. */
export const readCandidates = (
  sql: ISql,
  meeting: number,
  elected: readonly Named[],
): Promise<(Winner & Named)[]> => sql<(Winner & Named)[]>`
  select e.item, e.name, e.office, case when c ->> 'user' is not null or (c is not null and l.meeting_id is not null) then (c ->> 'user')::bigint
    else (select min(user_id) from membership_member join plenum.member on member_id = user_id where fullname = e.name having count(*) = 1) end member
  from jsonb_to_recordset(${JSON.stringify(elected)}::text::jsonb) e(item integer, name text, office text)
    left join plenum.long_vote l on l.meeting_id = ${meeting}
    left join lateral (select c from plenum.item i, jsonb_array_elements(i.candidates) c
      where i.meeting_id in (${roundsOf(sql, meeting)}) and i.id = e.item and c ->> 'name' = e.name limit 1) known on true`

export const readWinners = async (sql: ISql, meeting: number, elected: readonly Named[]): Promise<Winner[]> =>
  (await readCandidates(sql, meeting, elected)).map(({ name, office, member }) => ({ name, office, member }))

export const isSame = (one: Named, other: Named): boolean =>
  one.item === other.item && one.name === other.name

/** The particulars of those elected. */
export async function readParticulars(
  sql: Sql,
  read: Retry,
  meeting: number,
  elected: readonly Named[],
): Promise<Particulars[]> {
  const listed = await read(() => readListed(sql, meeting, elected))
  const typed = await read(
    () => sql<Particulars[]>`
      select item_id item, name, coalesce(to_char(born_on, 'YYYY-MM-DD'), '') born, residence
      from plenum.elected where meeting_id = ${meeting}`,
  )
  return listed.map(
    (one) => typed.find((own) => isSame(own, one)) ?? { ...one, residence: withoutDirections(one.residence) },
  )
}

/** Keeps only what differs from the list, so that erasing a member leaves no copy of it. */
export async function writeParticulars(
  tx: ISql,
  meeting: number,
  typed: readonly Particulars[],
): Promise<void> {
  const listed = await readListed(tx, meeting, typed)
  for (const one of typed) {
    const { item, name, born, residence } = one
    if (listed.some((own) => isSame(own, one) && own.born === born && own.residence === residence))
      await tx`delete from plenum.elected where meeting_id = ${meeting} and item_id = ${item} and name = ${name}`
    else
      await tx`
        insert into plenum.elected (meeting_id, item_id, name, born_on, residence)
        values (${meeting}, ${item}, ${name}, ${born || null}::text::date, ${residence})
        on conflict (meeting_id, item_id, name) do update set born_on = excluded.born_on, residence = excluded.residence`
  }
}
