// Counts the members whose right, shares or address organisers have changed around a meeting.

import type { ISql } from 'postgres'
import {
  groupOfChange,
  isReplaced,
  readChangedMembers,
  readLoggedChanges,
} from '../../../activity/changes.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { addressKey, readAddressKeys } from '../../../secretariat/mail-address.ts'
import type { Circumstances } from '../../minutes/facts.ts'
import type { MemberId } from '../../model/member.ts'
import { groupUses } from '../../preparation/groups.ts'
import { lookBackStart, openingTime } from './period.ts'

/** The columns of a member that decide whether they vote. */
const rightColumns = ['entitled', 'is_voteless', 'is_unlisted', 'left_on', 'joined_on', 'born_on'] as const

async function votersAmong(
  sql: ISql,
  meeting: number,
  members: (MemberId | null)[],
): Promise<Set<MemberId | null>> {
  const [{ ids }] = await sql<[{ ids: MemberId[] }]>`
    select to_json(array(select member_id from plenum.roll where meeting_id = ${meeting} and not struck
      intersect select unnest(${members}::bigint[]))) ids`
  return new Set(ids)
}

/** The first list of members is no change of it. Returns 0 if the log does not begin with one, or a member is older than it. */
async function readFirstImport(sql: ISql): Promise<number> {
  const [first] = await sql<{ id: number; act: string; hasEdits: boolean }[]>`
    select id::float8, act, exists (select from plenum.activity_change where activity_id = id and before is not null) "hasEdits"
    from (select id, act from plenum.activity where act in ('imported', 'memberAdded') order by id limit 1) first`
  if (first?.act !== 'imported' || first.hasEdits) return 0
  const added = await readChangedMembers(sql, {
    subjects: ['member'],
    fate: 'added',
    entry: String(first.id),
  })
  const [{ oldest }] = await sql<
    [{ oldest: number }]
  >`select coalesce(min(member_id), 0)::float8 oldest from plenum.member`
  return added.some((member) => member <= oldest) ? first.id : 0
}

/** The members who were added before the opening, or whose right or group was changed. */
async function readChangedRights(sql: ISql, meeting: number): Promise<MemberId[]> {
  const period = {
    since: lookBackStart(sql, meeting),
    until: openingTime(sql, meeting),
    afterEntry: await readFirstImport(sql),
  }
  const ofMembers = { ...period, subjects: ['member'] } as const
  const groups = await sql<
    { id: string }[]
  >`select group_id id from ${groupUses(sql)} u where meeting_id = ${meeting}`
  const regrouped =
    groups.length === 0 ? [] : await readLoggedChanges(sql, { ...period, subjects: ['group_member'] })
  const changed = new Set([
    ...(await readChangedMembers(sql, { ...ofMembers, fate: 'added' })),
    ...(await readChangedMembers(sql, { ...ofMembers, fate: 'blanked' })),
    ...(await readChangedMembers(sql, { ...ofMembers, altered: rightColumns })),
    ...regrouped
      .filter((one) => groups.some(({ id }) => Number(id) === groupOfChange(one)))
      .flatMap(({ member }) => member ?? []),
  ])
  return [...changed]
}

/** How many of those outside the voting list the meeting could have been for. */
async function countExcluded(sql: ISql, meeting: number, outside: MemberId[]): Promise<number> {
  const [{ isForAll, listed }] = await sql<[{ isForAll: boolean; listed: MemberId[] }]>`
    select allmembers "isForAll", to_json(array(select member_id from membership_meeting_members
      where meeting_id = m.id and member_id = any(${outside}::bigint[]))) listed
    from membership_meeting m where m.id = ${meeting}`
  if (isForAll) return outside.length
  const regrouped = await readChangedMembers(sql, {
    subjects: ['group_member'],
    members: outside,
    since: lookBackStart(sql, meeting),
  })
  return new Set([...listed, ...regrouped]).size
}

/** Those outside the voting list who were changed again after the opening, and could vote now. */
async function readReturned(sql: ISql, meeting: number, outside: MemberId[]): Promise<string[]> {
  const again = await readChangedMembers(sql, {
    subjects: ['member', 'group_member'],
    members: outside,
    since: openingTime(sql, meeting),
  })
  if (again.length === 0) return []
  const rows = await sql<{ name: string }[]>`
    select fullname as name from membership_member where user_id = any(${again}::bigint[]) and user_id in (
      select member_id from plenum.invited(${meeting}::bigint) where not is_voteless
      union select member_id from plenum.group_member join plenum.meeting_group using (group_id) join plenum.member using (member_id)
        where meeting_id = ${meeting} and entitled
      except select member_id from plenum.roll_change where meeting_id = ${meeting}) order by 1`
  return rows.map(({ name }) => withoutDirections(name))
}

async function countReweighed(sql: ISql, meeting: number): Promise<number> {
  const period = { since: lookBackStart(sql, meeting), until: openingTime(sql, meeting) }
  const inList = await readChangedMembers(sql, { ...period, subjects: ['member'], altered: ['weight'] })
  const inMeeting = await readChangedMembers(sql, { ...period, subjects: ['weight'], meeting })
  return (await votersAmong(sql, meeting, [...inList, ...inMeeting])).size
}

async function countAddresses(sql: ISql, meeting: number): Promise<Circumstances> {
  const edits = await readLoggedChanges(sql, {
    subjects: ['member'],
    altered: ['email'],
    since: lookBackStart(sql, meeting),
  })
  const moved = edits.filter((one) => isReplaced(one, 'email')).map(({ member }) => member)

  const organisers = await sql<
    { email: string }[]
  >`select email from plenum.organiser where email is not null`
  const watched = organisers.map(({ email }) => addressKey(email))
  const keyOf = await readAddressKeys(sql, sql`select email from plenum.member`)
  const present = await sql<{ member: MemberId; email: string }[]>`
    select member_id member, email from plenum.member where ${keyOf(sql`email`)} = any(${watched}::text[])`
  const given = edits.flatMap(({ member, after }) => (after?.email ? { member, email: after.email } : []))
  const sharing = [...present, ...given].filter(({ email }) => watched.includes(addressKey(email)))
  const voters = await votersAmong(
    sql,
    meeting,
    sharing.map(({ member }) => member),
  )
  const shared = sharing.filter(({ member }) => voters.has(member)).map(({ email }) => addressKey(email))
  return {
    readdressed: (await votersAmong(sql, meeting, moved)).size,
    atOrganisers: voters.size,
    organisersAddresses: new Set(shared).size,
  }
}

export async function countChangedVoters(sql: ISql, meeting: number): Promise<Circumstances> {
  const changed = await readChangedRights(sql, meeting)
  const admitted = await votersAmong(sql, meeting, changed)
  const outside = changed.filter((member) => !admitted.has(member))
  return {
    admitted: admitted.size,
    excluded: await countExcluded(sql, meeting, outside),
    returned: await readReturned(sql, meeting, outside),
    reweighed: await countReweighed(sql, meeting),
    ...(await countAddresses(sql, meeting)),
  }
}
