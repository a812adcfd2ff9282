// What officers have done to members' votes around a meeting, as only the activity log and the proxies tell it.

import type { ISql } from 'postgres'
import {
  isReplaced,
  type LoggedAct,
  type LoggedChange,
  readLoggedActs,
  readLoggedChanges,
} from '../../../activity/changes.ts'
import { clerkIdOf, deskIdOf, personIdOf } from '../../../secretariat/organiser-id.ts'
import { readProvider } from '../../../secretariat/provider.ts'
import type { SealedAct } from '../../minutes/facts.ts'
import type { MemberId } from '../../model/member.ts'
import { touchStart } from './period.ts'

/** `entry` is that of the activity log, and `time` is in milliseconds. */
export type VoterAct = Readonly<
  Omit<SealedAct, 'at'> & {
    member: MemberId
    entry?: number
    time?: number
    holder?: string
    formerWeight?: string
  }
>

/** The shares of those on the voting list, by member. */
export type VotingList = ReadonlyMap<MemberId, string>

/** It is empty for a member's own act. */
export function actOf(kind: VoterAct['kind'], { member, actor, entry, time }: LoggedAct): VoterAct[] {
  if (member === null || (actor.type === 'chair' && actor.id === member)) return []
  const isPerson = actor.name !== '' && actor.type !== 'command' && actor.type !== 'siteImport'
  const byId = personIdOf(actor)
  return [{ kind, member, entry, time, ...(isPerson && { by: actor.name }), ...(byId && { byId }) }]
}

export function changesByMember<Change extends { member: number | null }>(
  changes: readonly Change[],
): Map<MemberId, Change[]> {
  const members = new Map<MemberId, Change[]>()
  for (const change of changes)
    if (change.member !== null && !members.get(change.member)?.push(change))
      members.set(change.member, [change])
  return members
}

/** Shares that were changed until `end`, and are not as they were. */
export async function readReweighings(
  sql: ISql,
  meeting: number,
  voters: VotingList,
  end: number,
): Promise<VoterAct[]> {
  const since = touchStart(sql, meeting)
  const ownWeights = await readLoggedChanges(sql, { since, subjects: ['weight'], meeting })
  const listed = await readLoggedChanges(sql, { since, subjects: ['member'], altered: ['weight'] })
  const changes = [...listed, ...ownWeights]
    .filter(({ time }) => time <= end)
    .sort((one, other) => one.entry - other.entry)
  const members = changesByMember<LoggedChange<'member' | 'weight'>>(changes)
  // A weight for this meeting alone takes the place of the one in the list.
  const usual = await sql<{ member: MemberId; weight: string }[]>`
    select member_id::int member, trim_scale(coalesce(weight, 1))::text weight from plenum.member
    where member_id = any(${ownWeights.map(({ member }) => member)}::bigint[])`
  const inList = new Map(usual.map(({ member, weight }) => [member, weight]))
  return [...members].flatMap(([member, [first, ...later]]) => {
    if (!first || !voters.has(member)) return []
    const formerWeight = String(
      first.before?.weight ?? (first.subject === 'weight' ? inList.get(member) : undefined) ?? 1,
    )
    if (Number(formerWeight) === Number(voters.get(member))) return []
    return actOf('reweighed', later.at(-1) ?? first).map((act) => ({ ...act, formerWeight }))
  })
}

/** Whoever had a member's address or account for a moment can have their link, so a change that was undone counts too. */
export async function readReaddressings(
  sql: ISql,
  meeting: number,
  voters: VotingList,
  end: number,
): Promise<VoterAct[]> {
  const changes = await readLoggedChanges(sql, {
    subjects: ['member'],
    altered: ['email', 'account'],
    since: touchStart(sql, meeting),
  })
  const hasAccounts = changes.length > 0 && (await readProvider(sql)) !== undefined
  const disconnections = await readLoggedActs(sql, {
    acts: ['accountDisconnected'],
    since: touchStart(sql, meeting),
  })
  return [
    ...changes.flatMap((change) => [
      ...(isReplaced(change, 'email') ? actOf('readdressed', change) : []),
      ...(hasAccounts && isReplaced(change, 'account') ? actOf('accountChanged', change) : []),
    ]),
    ...disconnections
      .filter(({ actor }) => actor.type !== 'visitor')
      .flatMap((one) => actOf('accountChanged', one)),
  ].filter(({ member, time = 0 }) => voters.has(member) && time <= end)
}

type StoredProxy = Readonly<{
  member: MemberId
  holderId: number
  holder: string
  source: string
  grantedBy: number
  granted: number
  endedBy: number | null
  ended: number | null
}>

async function readOfficers(
  sql: ISql,
  people: readonly (number | null)[],
): Promise<Map<number | null, string>> {
  const members = await sql<{ id: number; name: string }[]>`
    select user_id id, fullname as name from membership_member where user_id = any(${[...people]}::bigint[])`
  const organisers = await sql<{ id: number; name: string }[]>`select id::int, name from plenum.organiser`
  return new Map([
    ...members.map(({ id, name }) => [id, name] as const),
    ...organisers.flatMap(({ id, name }) =>
      [deskIdOf(id), clerkIdOf(id)].map((person) => [person, name] as const),
    ),
  ])
}

/** The proxies that were not as their members had left them at the opening. Plenum itself acts as 0, when the chair or the rules change. */
export async function readProxyActs(sql: ISql, meeting: number, voters: VotingList): Promise<VoterAct[]> {
  const proxies = await sql<StoredProxy[]>`
    select principal_id::int member, holder_id::float8 "holderId", coalesce(fullname, '') holder, source,
      granted_by::float8 "grantedBy", (extract(epoch from granted_at) * 1000)::float8 granted, ended_by::float8 "endedBy",
      case when ended_at < roll_fixed_at then (extract(epoch from ended_at) * 1000)::float8 end ended
    from plenum.mandate join plenum.assembly using (meeting_id) left join membership_member on user_id = holder_id
    where meeting_id = ${meeting} and granted_at < roll_fixed_at order by id`
  if (proxies.length === 0) return []
  const names = await readOfficers(
    sql,
    proxies.flatMap(({ grantedBy, endedBy }) => [grantedBy, endedBy]),
  )
  return [...changesByMember(proxies)].flatMap(([member, own]): VoterAct[] => {
    const last = own.at(-1)
    if (!last || !voters.has(member)) return []
    const act = (kind: VoterAct['kind'], time: number, person: number | null): VoterAct[] => {
      const by = names.get(person)
      return person === member
        ? []
        : [{ kind, member, time, holder: last.holder, ...(by && person && { by, byId: person }) }]
    }
    if (last.ended === null) {
      const { granted, grantedBy } = own.findLast((one) => one.grantedBy !== 0) ?? last
      return last.source === 'self'
        ? []
        : act('proxyEntered', granted, last.source === 'chair' ? grantedBy : null)
    }
    const isByOfficer = last.endedBy !== 0 && last.endedBy !== last.holderId
    return isByOfficer && own.some(({ source }) => source === 'self')
      ? act('proxyEnded', last.ended, last.endedBy)
      : []
  })
}
