// Takes what is erased out of the activity log. Each entry keeps its time and its act.

import type { ISql, PendingQuery, Row } from 'postgres'
import { readLoggedChanges } from '../../activity/changes.ts'
import { withoutDirections } from '../../hub/text.ts'
import { type StoredNominee, withoutErasedPeople } from '../../meeting/api.ts'

/** SQL for the ids of all members and guests who are not erased. */
const keptPeople = (sql: ISql): PendingQuery<Row[]> =>
  sql`select member_id from plenum.member union all select member_id from plenum.invited_guest`

/** The present and former names of the people whose ids this query gives. */
export async function readAllNames(sql: ISql, people: PendingQuery<Row[]>): Promise<Set<string>> {
  const present = await sql<{ id: number | null; name: string }[]>`
    select user_id id, fullname as name from membership_member where user_id in (${people})`
  const ids = new Set(present.map(({ id }) => id))
  const renamings = await readLoggedChanges(sql, { subjects: ['membership_member'], altered: ['fullname'] })
  const former = renamings
    .filter(({ member }) => ids.has(member))
    .flatMap(({ before }) => before?.fullname ?? [])
  return new Set(
    [...present.map(({ name }) => name), ...former].flatMap((name) => [name, withoutDirections(name)]),
  )
}

export const readKeptNames = (sql: ISql): Promise<Set<string>> => readAllNames(sql, keptPeople(sql))

/** Takes these names out of the places where the log has no id beside them. */
export async function forgetNamesInActivity(tx: ISql, names: Iterable<string>): Promise<void> {
  for (const name of names) {
    await tx`update plenum.activity set name = '', reason = null where name = ${name}`
    // Questions have candidates and movers by name.
    await tx`
      update plenum.activity_change set before = plenum.without_text(before, ${name}), after = plenum.without_text(after, ${name})
      where subject = 'item' and strpos(concat(before, after), ${JSON.stringify(name)}) > 0`
  }
}

/** The entries of an erased meeting keep only the title that its stub has. */
async function forgetErasedMeetings(tx: ISql): Promise<void> {
  const isErased = (): PendingQuery<Row[]> =>
    tx`meeting is not null and not exists (select from membership_meeting m where m.id = meeting)`
  await tx`delete from plenum.activity_change where ${isErased()}`
  await tx`
    update plenum.activity a set reason = null, name = case when name is not null then '' end,
      title = (select title from plenum.erased_meeting stub where stub.meeting = a.meeting),
      changes = (select count(*) from plenum.activity_change where activity_id = a.id)
    where ${isErased()}`
}

async function forgetErasedPeople(tx: ISql): Promise<void> {
  const isErased = (): PendingQuery<Row[]> =>
    tx`member is not null and not exists (select from (${keptPeople(tx)}) kept where member_id = member)`
  await tx`
    update plenum.activity_change set before = case when before is not null then '{}'::jsonb end,
      after = case when after is not null then '{}'::jsonb end
    where ${isErased()} and (before <> '{}' or after <> '{}')`
  await tx`update plenum.activity set reason = null, name = null where num_nonnulls(reason, name) > 0 and ${isErased()}`
}

/** A member's name without an id stays as long as it is, or once was, somebody's. */
async function forgetErasedActors(tx: ISql): Promise<void> {
  await tx`
    update plenum.activity set actor = ''
    where actor_type = 'chair' and actor <> '' and actor_id not in (${keptPeople(tx)})`
  const actors = await tx<{ actor: string }[]>`
    select distinct actor from plenum.activity where actor_type = 'chair' and actor <> ''`
  const kept = await readKeptNames(tx)
  const erased = actors.map(({ actor }) => actor).filter((actor) => !kept.has(actor))
  await tx`update plenum.activity set actor = '' where actor_type = 'chair' and actor = any(${erased}::text[])`
}

type LoggedItem = Readonly<{ candidates?: StoredNominee[] }> | null

async function forgetErasedNominees(tx: ISql): Promise<void> {
  const kept = new Set((await keptPeople(tx)).map((row) => Number(row['member_id'])))
  const cleared = (item: LoggedItem): LoggedItem =>
    item?.candidates ? { ...item, candidates: withoutErasedPeople(item.candidates, kept) } : item
  for (const row of await readLoggedChanges(tx, { subjects: ['item'] }))
    for (const side of ['before', 'after'] as const) {
      const json = JSON.stringify(cleared(row[side] as LoggedItem))
      if (json === JSON.stringify(row[side])) continue
      await tx`
        update plenum.activity_change set ${tx(side)} = ${json}::text::jsonb
        where activity_id = ${row.entry} and subject = 'item' and key = ${row.key}`
    }
}

/** Clears the log of all meetings and people that no longer exist, whenever they were erased. */
export async function sweepActivity(tx: ISql): Promise<void> {
  await forgetErasedMeetings(tx)
  await forgetErasedPeople(tx)
  await forgetErasedActors(tx)
  await forgetErasedNominees(tx)
}
