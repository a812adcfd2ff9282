import type { ISql } from 'postgres'
import { newKey } from '../secretariat/site-tables.ts'
import { eraseFromComing } from './erase.ts'
import { type Actor, logLinks } from '../secretariat/keys/log.ts'
import { lockMeeting, open, pending } from './meetings.ts'
import { Refusal } from './refusal.ts'
import { lockRoll, noCountry } from './roll.ts'
import { reviewProxies } from '../meeting/api.ts'

export type NewGuest = Readonly<{ name: string; email: string | null; isChair: boolean }>

const maxGuests = 500

/** Gives somebody who is no member a key to one meeting, and returns their id. */
export async function addGuest(
  tx: ISql,
  meeting: number,
  { name, email, isChair }: NewGuest,
  organiser: Actor = null,
): Promise<number> {
  await lockRoll(tx)
  if ((await lockMeeting(tx, meeting)) > open) throw new Refusal(409, 'over', 'the meeting is over')
  const known = await tx<{ name: string }[]>`
    select fullname as name from plenum.invited_guest join membership_member on user_id = member_id
    where meeting_id = ${meeting}`
  if (known.some((one) => one.name === name))
    throw new Refusal(409, 'guestTwice', 'the meeting has a guest of this name', { name })
  if (known.length >= maxGuests)
    throw new Refusal(409, 'tooManyGuests', `a meeting has at most ${maxGuests} guests`, { max: maxGuests })
  const [{ id }] = await tx<[{ id: number }]>`
    insert into auth_user (id, username)
    select id, id::text from nextval(pg_get_serial_sequence('auth_user', 'id')) id returning id`
  await tx`insert into membership_member (user_id, fullname, country_id) values (${id}, ${name}, ${noCountry})`
  await tx`insert into plenum.invited_guest (member_id, meeting_id, email) values (${id}, ${meeting}, ${email})`
  await tx`insert into membership_membermeetingkey (key, meeting_id, member_id) values (${newKey()}, ${meeting}, ${id})`
  await logLinks(tx, { action: 'guest', meeting, member: id, organiser })
  if (isChair) {
    await tx`insert into membership_meeting_meetingadmins (meeting_id, member_id) values (${meeting}, ${id})`
    await logLinks(tx, { action: 'chair', meeting, member: id, organiser })
  }
  return id
}

/** Ends a guest's link, and the proxies that they were given. From the opening on they belong to the record. */
export async function removeGuest(tx: ISql, meeting: number, id: number): Promise<void> {
  await lockRoll(tx)
  const state = await lockMeeting(tx, meeting)
  const [guest] =
    await tx`select from plenum.invited_guest where meeting_id = ${meeting} and member_id = ${id}`
  if (!guest) throw new Refusal(404, 'noGuest', 'the meeting has no such guest')
  if (state !== pending)
    throw new Refusal(409, 'guestStays', 'the meeting has been opened: its guests stay listed')
  const chairs = await tx<{ id: number }[]>`
    select member_id id from membership_meeting_meetingadmins join membership_membermeetingkey using (meeting_id, member_id)
    where meeting_id = ${meeting}`
  if (chairs.length === 1 && chairs[0]?.id === id)
    throw new Refusal(409, 'onlyChair', 'they are the only chair: choose another first')
  // Erasing deletes the proxies that they hold, so those members are told first.
  await tx`delete from membership_membermeetingkey where member_id = ${id}`
  await reviewProxies(tx, meeting)
  await eraseFromComing(tx, id)
}
