import type { Sql } from 'postgres'
import { asDriver } from '../../../db/driver.ts'
import { newKey, pgeuSchema } from '../../../secretariat/site-tables.ts'

export { newKey }

export type Person = Readonly<{
  username: string
  name: string
  country: string
  isChair: boolean
  proxyName: string | null
}>

export interface SampleMember {
  memberId: number
  name: string
  key: string
  isChair: boolean
  proxyName: string | null
}

export interface SampleMeeting {
  id: number
  name: string
  /** The chair comes first. */
  members: SampleMember[]
}

/**
 * Creates the tables, these members and an unfinished web meeting of this name if needed, and returns the meeting.
 * Existing rows are kept, so that earlier links still work.
 */
export async function ensureMeeting(
  sql: Sql,
  { name, people }: { name: string; people: readonly Person[] },
): Promise<SampleMeeting> {
  await sql.unsafe(pgeuSchema)
  return sql.begin(async (tx) => {
    await tx`
      insert into country (iso, printable_name)
      select distinct country, country from jsonb_to_recordset(${asDriver(tx).json([...people])}) as p (country text)
      on conflict do nothing`
    await tx`
      insert into auth_user (username, first_name)
      select username, name from jsonb_to_recordset(${asDriver(tx).json([...people])}) as p (username text, name text)
      on conflict do nothing`
    await tx`
      insert into membership_member (user_id, fullname, country_id, paiduntil, membersince)
      select u.id, p.name, p.country, current_date + 300, current_date - 400
      from jsonb_to_recordset(${asDriver(tx).json([...people])}) as p (username text, name text, country text)
      join auth_user u using (username)
      on conflict do nothing`
    const [current] = await tx<{ id: number }[]>`
      select id from membership_meeting
      where name = ${name} and meetingtype = 1 and state < 2
      order by id desc limit 1`
    const [meeting] = current
      ? [current]
      : await tx<{ id: number }[]>`
          insert into membership_meeting (name, dateandtime, allmembers, meetingtype)
          values (${name}, now(), true, 1)
          returning id`
    const id = meeting.id
    await tx`
      insert into membership_meeting_meetingadmins (meeting_id, member_id)
      select ${id}, u.id
      from jsonb_to_recordset(${asDriver(tx).json([...people])}) as p (username text, "isChair" boolean)
      join auth_user u using (username)
      where p."isChair"
      on conflict do nothing`
    const keyed = people.map((person) => ({ ...person, key: newKey() }))
    await tx`
      insert into membership_membermeetingkey (key, meeting_id, member_id, proxyname, proxyaccesskey)
      select p.key, ${id}, u.id, p."proxyName", case when p."proxyName" is not null then md5(p.key) end
      from jsonb_to_recordset(${asDriver(tx).json(keyed)}) as p (username text, key text, "proxyName" text)
      join auth_user u using (username)
      on conflict do nothing`
    const members = await tx<SampleMember[]>`
      select m.user_id as "memberId", m.fullname as name, k.key, a.id is not null as "isChair",
        k.proxyname as "proxyName"
      from membership_membermeetingkey k
      join membership_member m on m.user_id = k.member_id
      left join membership_meeting_meetingadmins a on a.meeting_id = k.meeting_id and a.member_id = k.member_id
      where k.meeting_id = ${id}
      order by a.id nulls last, k.id`
    return { id, name, members: [...members] }
  })
}
