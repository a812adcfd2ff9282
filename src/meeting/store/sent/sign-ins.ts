// What the minutes say about signing in. They have no subjects, and no times.

import type { ISql } from 'postgres'
import { isReplaced, readLoggedChanges } from '../../../activity/changes.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { comesBySignIn, readProvider } from '../../../secretariat/provider.ts'
import { type Circumstances, lookBackDays, type SignInFacts } from '../../minutes/facts.ts'
import { readEnablers, sortedDistinct } from './enablers.ts'
import { lookBackStart } from './period.ts'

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
  const edits = await readLoggedChanges(tx, {
    subjects: ['member'],
    altered: ['account'],
    since: lookBackStart(tx, meeting),
  })
  const moved = edits.filter((one) => isReplaced(one, 'account')).map(({ member }) => member)
  const changed = await tx<{ name: string }[]>`
    select fullname as name from membership_member join plenum.roll on member_id = user_id
    where meeting_id = ${meeting} and user_id = any(${moved}::bigint[]) order by 1`
  const enablers = await readEnablers(tx, meeting, ['organiserAccountChanged'])
  return {
    signIn: {
      ...counts,
      provider,
      changes: changes.map(({ issuer, isRemoval }) => ({ issuer, isRemoval })),
      changedAccounts: changed.map(({ name }) => withoutDirections(name)),
      organisers: sortedDistinct(enablers.map(({ name, actor }) => ({ name, by: actor.name }))),
    },
  }
}
