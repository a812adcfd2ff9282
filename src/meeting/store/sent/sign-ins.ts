// What the minutes say about signing in. They have no subjects, and no times.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import { answeringOrganiser, concernsMeeting } from '../../../secretariat/activity/token-actor.ts'
import { comesBySignIn, readProvider } from '../../../secretariat/provider.ts'
import { type Circumstances, lookBackDays, type SignInFacts } from '../../minutes/facts.ts'

/** Nothing, unless there was a provider at some time in the period that the minutes look at. */
export async function readSignInFacts(tx: ISql, meeting: number): Promise<Pick<Circumstances, 'signIn'>> {
  const settings = await tx<{ issuer: string; isRemoval: boolean; isRecent: boolean; isBefore: boolean }[]>`
    select name issuer, act = 'providerRemoved' "isRemoval", done_at <= roll_fixed_at "isBefore",
      done_at > roll_fixed_at - make_interval(days => ${lookBackDays}) "isRecent"
    from plenum.activity, plenum.assembly where act in ('providerChanged', 'providerRemoved') and meeting_id = ${meeting} order by id`
  // Setting up the first one before the opening is no change.
  const changes = settings.filter(({ isRecent, isBefore }, n) => isRecent && (n > 0 || !isBefore))
  const provider = (await readProvider(tx))?.issuer ?? changes.at(-1)?.issuer
  if (provider === undefined) return {}
  const [counts] = await tx<[Pick<SignInFacts, 'fetched' | 'unmailed'>]>`
    select (select count(distinct member_id)::int from plenum.invitation where meeting_id = ${meeting} and by_sign_in) fetched,
      (select count(*)::int from membership_membermeetingkey k join plenum.long_vote using (meeting_id)
        where meeting_id = ${meeting} and ${comesBySignIn(tx)}) unmailed`
  const changed = await tx<{ name: string }[]>`
    select fullname as name from membership_member where user_id in (
      select c.member from plenum.activity a join plenum.activity_change c on c.activity_id = a.id, plenum.assembly
      where meeting_id = ${meeting} and done_at > roll_fixed_at - make_interval(days => ${lookBackDays}) and subject = 'member' and before is not null
        and lower(before ->> 'account' collate "C") is distinct from lower(after ->> 'account' collate "C")
      intersect select member_id from plenum.roll where meeting_id = ${meeting}) order by 1`
  // For each organiser who has acted here, whoever else had entered their account.
  const organisers = await tx<SignInFacts['organisers']>`
    select distinct own.name, entered.actor as by from plenum.activity a, lateral (select ${answeringOrganiser(tx)} as name) own, lateral (
      select i.actor from plenum.activity i join plenum.activity_change c on c.activity_id = i.id
      where i.act = 'organiserAccountChanged' and i.id < a.id and c.subject = 'organiser' and c.label = own.name and i.actor <> own.name
      order by i.id desc limit 1) entered
    where ${concernsMeeting(tx, meeting)} order by 1, 2`
  return {
    signIn: {
      ...counts,
      provider,
      changes: changes.map(({ issuer, isRemoval }) => ({ issuer, isRemoval })),
      changedAccounts: changed.map(({ name }) => withoutDirections(name)),
      organisers: [...organisers],
    },
  }
}
