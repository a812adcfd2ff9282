// Lets an organiser in at the desk under their own name. A pass ends that of their other session to this desk.

import type { ISql } from 'postgres'
import type { Organiser } from '../access/caller.ts'
import { asPass, deskPrefix } from '../access/find-caller.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import { clerkIdOf, deskIdOf, isClerk } from '../secretariat/organiser-id.ts'
import { requireShowable } from './invitations/mails-only.ts'
import { lockMeeting, open, pending } from './meetings.ts'
import { passSecretOf } from './organisers.ts'
import { Refusal } from './refusal.ts'
import { lockRoll, noCountry } from './roll.ts'

/** Returns the meeting's state, or null for a long vote, which has no desk. */
async function lockDesk(tx: ISql, meeting: number): Promise<number | null> {
  await lockRoll(tx)
  // An association that keeps links from its organisers must not let them enter proxies or counts either.
  await requireShowable(tx, [])
  const state = await lockMeeting(tx, meeting)
  const [isVote] = await tx`select from plenum.long_vote where meeting_id = ${meeting}`
  return isVote ? null : state
}

type NewPass = Readonly<{ meeting: number; person: number; secret: string }>

async function storePass(
  tx: ISql,
  { name, session }: Organiser,
  { meeting, person, secret }: NewPass,
): Promise<string> {
  const pass = asPass(deskPrefix, secret)
  await tx`insert into auth_user (id, username) values (${person}, ${String(person)}) on conflict do nothing`
  await tx`
    insert into membership_member (user_id, fullname, country_id) values (${person}, ${name}, ${noCountry})
    on conflict (user_id) do update set fullname = excluded.fullname`
  await tx`
    insert into plenum.reading_pass (hash, meeting_id, session, member_id, may_act)
    values (${hashOf(pass)}, ${meeting}, ${session}, ${person}, ${isClerk(person)})
    on conflict (meeting_id, member_id) do update set hash = excluded.hash, session = excluded.session`
  return pass
}

/** Returns a pass for preparing, which ends at the opening. */
export async function giveDeskPass(
  tx: ISql,
  meeting: number,
  organiser: Organiser,
  cookie: string,
): Promise<string> {
  if ((await lockDesk(tx, meeting)) !== pending)
    throw new Refusal(
      409,
      'notPlanned',
      'an organiser has the desk only for a meeting that has not been opened',
    )
  const secret = passSecretOf(cookie, `desk of ${meeting}`)
  return await storePass(tx, organiser, { meeting, person: deskIdOf(organiser.id), secret })
}

/** Returns a pass for the whole meeting. */
export async function giveClerksPass(
  tx: ISql,
  meeting: number,
  organiser: Organiser,
  cookie: string,
): Promise<string> {
  const state = await lockDesk(tx, meeting)
  if (state === null)
    throw new Refusal(400, 'invalid', 'a vote without a meeting has no desk', { field: 'to' })
  if (state > open) throw new Refusal(409, 'over', 'the meeting is over')
  const secret = passSecretOf(cookie, `clerk of ${meeting}`)
  return await storePass(tx, organiser, { meeting, person: clerkIdOf(organiser.id), secret })
}
