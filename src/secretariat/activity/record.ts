// Writes the association's activity log. Triggers note each row that an act changes (association/activity/schema.ts).

import type { ISql } from 'postgres'
import { groupOfMeeting } from '../../access/group-scope.ts'
import { type ActivityActor, answeringName } from '../../activity/actor.ts'
import type { Act } from '../../activity/changes.ts'
import { isOrganiser } from '../organiser-id.ts'

export type { Act, ActivityActor }

export const commandLine: ActivityActor = { type: 'command', name: '' }

/** A person in a meeting. An organiser's id there is not the one that the log has, which is found by their name. */
export const actorAtDesk = ({ id, name }: Readonly<{ id: number; name: string }>): ActivityActor =>
  isOrganiser(id) ? { type: 'organiser', name } : { type: 'chair', name, id }

/** No value may be an answer, a link, a secret, or the time at which somebody voted. */
export type NewEntry = Readonly<{
  actor: ActivityActor
  act: Act
  meeting?: number | undefined
  member?: number | undefined
  /** The name of somebody who need not be a member, such as a winner. */
  name?: string | undefined
  reason?: string | undefined
}>

/** What a route that changes something has to declare. A function may find that a request needs no entry. */
export type Logging<Request = never> =
  | Readonly<{ log: Act | ((request: Request) => Act | null); unlogged?: never }>
  | Readonly<{ unlogged: string; log?: never }>

/** A route that only reads may leave both out. */
export type LoggingOf<Verb, Request = never> = Verb extends 'GET'
  ? Partial<Logging<Request>>
  : Logging<Request>

/** The member and the reason of an entry are the request's fields of these names. */
export function aboutOf(...parts: unknown[]): Pick<NewEntry, 'member' | 'reason'> {
  const fields = parts as (
    | { member?: unknown; chair?: unknown; whom?: { member?: unknown }; reason?: unknown }
    | undefined
  )[]
  return {
    member: fields
      .map((part) => part?.member ?? part?.chair ?? part?.whom?.member)
      .find((value) => typeof value === 'number'),
    reason: fields.map((part) => part?.reason).find((value) => typeof value === 'string'),
  }
}

export const actOf = <Request>({ log }: Partial<Logging<Request>>, request: Request): Act | null =>
  typeof log === 'function' ? log(request) : (log ?? null)

/** The log must not keep a copy of what these remove. */
const erasures = new Set<Act>(['meetingErased', 'memberErased'])

/** Timers and forms repeat these. They leave no entry if they have changed nothing. */
const repeatedActs = new Set<Act>([
  'imported',
  'settingsChanged',
  'memberChanged',
  'groupChanged',
  'roleChanged',
  'organiserAccountChanged',
  'organiserAddressCorrected',
  'meetingChanged',
  'planChanged',
  'wordingChanged',
  'runOffAdded',
  'prepared',
])

/** Returns null on a site's database, which has no organisers. */
async function beginEntry(
  tx: ISql,
  { actor, act, meeting, member, name, reason }: NewEntry,
): Promise<string | null> {
  // A command also logs the backup before an upgrade, when the table may lack this column.
  const isPerson = actor.type !== 'command'
  const actorId = tx`coalesce(${actor.id ?? null}::bigint, (select id from plenum.organiser where name = ${answeringName(actor)}))`
  const [entry] = await tx<{ id: string }[]>`
    insert into plenum.activity (actor_type, actor, act, meeting, title, of_group, member, name, reason${isPerson ? tx`, actor_id` : tx``})
    select ${actor.type}, ${actor.name}, ${act}, m.id, m.name, ${groupOfMeeting(tx, tx`m.id`)},
      ${member ?? null}::bigint, ${name ?? null}::text, ${reason ?? null}::text${isPerson ? tx`, ${actorId}` : tx``}
    from plenum.association left join membership_meeting m on m.id = ${meeting ?? null}::bigint
    returning id::text, set_config('plenum.activity', case when ${erasures.has(act)} then '' else id::text end, true),
      set_config('plenum.entry', id::text, true)`
  return entry?.id ?? null
}

/** Keeps of each noted row only what differs, and returns the number of such rows. */
async function finishEntry(tx: ISql, id: string): Promise<number> {
  // An act that makes a meeting is about that one.
  const [{ meeting }] = await tx<[{ meeting: string | null }]>`
    with made as (
      select meeting, label from plenum.activity_change where activity_id = ${id} and subject = 'membership_meeting' and before is null)
    update plenum.activity set meeting = coalesce((select meeting from made), meeting), title = coalesce((select label from made), title)
    where id = ${id} returning meeting::text, set_config('plenum.activity', '', true)`
  // Other meetings only follow their groups, and the change of the group says that.
  await tx`
    delete from plenum.activity_change where activity_id = ${id}
      and (before is not distinct from after or meeting is not null and meeting is distinct from ${meeting}::bigint)`
  await tx`
    update plenum.activity_change set before = plenum.differing(before, after), after = plenum.differing(after, before)
    where activity_id = ${id} and before is not null and after is not null`
  await tx`
    update plenum.activity_change c set label = coalesce(
      (select name from plenum.member_group where id::text = split_part(c.key, ' ', 1)),
      (select label from plenum.activity_change where activity_id = ${id} and subject = 'member_group' and key = split_part(c.key, ' ', 1)))
    where activity_id = ${id} and subject in ('group_member', 'seat')`
  const [{ changes }] = await tx<[{ changes: number }]>`
    update plenum.activity a set changes = (select count(*) from plenum.activity_change where activity_id = a.id),
      of_group = case when ${meeting}::bigint in (select id from membership_meeting) then ${groupOfMeeting(tx, tx`a.meeting`)} else of_group end
    where id = ${id} returning changes`
  return changes
}

/** Does `work`, and logs it with all that it has changed. `afterwards` gets the id of the finished entry. */
export async function recordAct<Result>(
  tx: ISql,
  entry: NewEntry,
  work: () => Promise<Result>,
  afterwards?: (id: string) => Promise<void>,
): Promise<Result> {
  const id = await beginEntry(tx, entry)
  const result = await work()
  if (id === null) return result
  const changes = await finishEntry(tx, id)
  if (changes === 0 && repeatedActs.has(entry.act)) await tx`delete from plenum.activity where id = ${id}`
  else await afterwards?.(id)
  return result
}

/** Logs an act that changes no row, such as a download. */
export const recordReading = (tx: ISql, entry: NewEntry): Promise<void> =>
  recordAct(tx, entry, () => Promise.resolve())

/** Logs what the running act does to further members, as entries of the same actor. It does nothing outside an act. */
export async function recordSideEffects(
  tx: ISql,
  act: Act,
  concerned: readonly Readonly<{ member: number; name: string }>[],
): Promise<void> {
  await tx`
    insert into plenum.activity (actor_type, actor, actor_id, act, member, name)
    select actor_type, actor, actor_id, ${act}, c.member, c.name
    from plenum.activity, json_to_recordset(${JSON.stringify(concerned)}::text::json) c (member int, name text)
    where id = nullif(current_setting('plenum.entry', true), '')::bigint`
}

/** Says whom the running act is about, if only its work could find that. It does nothing outside an act. */
export async function nameInAct(tx: ISql, whom: { name: string } | { member: number }): Promise<void> {
  await tx`update plenum.activity set ${tx(whom)} where id = nullif(current_setting('plenum.entry', true), '')::bigint`
}

/** Gives the entry of the running act a more exact name, which only its work could find. */
export async function renameAct(tx: ISql, act: Act): Promise<void> {
  await tx`update plenum.activity set act = ${act} where id = nullif(current_setting('plenum.entry', true), '')::bigint`
}
