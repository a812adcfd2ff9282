// Lets an organiser in at the desk under their own name. A new pass ends their earlier one of the same kind to this desk.

import { createHmac } from 'node:crypto'
import type { ISql } from 'postgres'
import type { Organiser } from '../access/caller.ts'
import { deskPrefix } from '../access/find-caller.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import { clerkIdOf, deskIdOf, isClerk } from '../secretariat/organiser-id.ts'
import { newKey } from '../secretariat/site-tables.ts'
import { requireShowable } from './invitations/mails-only.ts'
import { lockMeeting, open, pending } from './meetings.ts'
import { Refusal } from './refusal.ts'
import { lockRoll, noCountry } from './roll.ts'

const keyLength = 54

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
  const pass = (deskPrefix + secret).slice(0, keyLength)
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
export async function giveDeskPass(tx: ISql, meeting: number, organiser: Organiser): Promise<string> {
  if ((await lockDesk(tx, meeting)) !== pending)
    throw new Refusal(
      409,
      'notPlanned',
      'an organiser has the desk only for a meeting that has not been opened',
    )
  return await storePass(tx, organiser, { meeting, person: deskIdOf(organiser.id), secret: newKey() })
}

/** Returns a pass for the whole meeting. One cookie always gets the same, so that coming back does not end the big screen. */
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
  const secret = createHmac('sha512', cookie).update(`clerk of ${meeting}`).digest('base64url')
  return await storePass(tx, organiser, { meeting, person: clerkIdOf(organiser.id), secret })
}
