// What the minutes say about signing in. They have no subjects, and no times.

import type { ISql } from 'postgres'
import {
  type Act,
  connectingActs,
  isReplaced,
  type LoggedAct,
  readLoggedActs,
  readLoggedChanges,
} from '../../../activity/changes.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { comesBySignIn, readProvider } from '../../../secretariat/provider.ts'
import { type Circumstances, lookBackDays, type SignInFacts } from '../../minutes/facts.ts'
import { readEnablers, sortedDistinct } from './enablers.ts'
import { lookBackStart } from './period.ts'

async function readVoterNames(tx: ISql, meeting: number, acts: readonly LoggedAct[]): Promise<string[]> {
  const voters = await tx<{ name: string }[]>`
    select fullname as name from membership_member join plenum.roll on member_id = user_id
    where meeting_id = ${meeting} and user_id = any(${acts.map(({ member }) => member)}::bigint[]) order by 1`
  return voters.map(({ name }) => withoutDirections(name))
}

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
        where meeting_id = ${meeting} and ${comesBySignIn(tx)}
          and (k.member_id in (select member_id from plenum.roll where meeting_id = ${meeting} and not struck)) is true) unmailed`
  const edits = await readLoggedChanges(tx, {
    subjects: ['member'],
    altered: ['account'],
    since: lookBackStart(tx, meeting),
  })
  const actsOf = (acts: readonly Act[]): Promise<LoggedAct[]> =>
    readLoggedActs(tx, { acts, since: lookBackStart(tx, meeting) })
  const changedAccounts = await readVoterNames(tx, meeting, [
    ...edits.filter((one) => isReplaced(one, 'account')),
    ...(await actsOf(['accountDisconnected'])),
  ])
  const connected = await readVoterNames(tx, meeting, await actsOf(connectingActs))
  // Most people first sign in when they vote, so their names would tell who has taken part.
  const [hidesNames] =
    await tx`select from plenum.long_vote where meeting_id = ${meeting} and terms ->> 'names' <> 'shown'`
  const enablers = await readEnablers(tx, meeting, ['organiserAccountChanged'])
  return {
    signIn: {
      ...counts,
      provider,
      changes: changes.map(({ issuer, isRemoval }) => ({ issuer, isRemoval })),
      changedAccounts,
      ...(connected.length > 0 && {
        connected: { count: connected.length, names: hidesNames ? [] : connected },
      }),
      organisers: sortedDistinct(enablers.map(({ name, actor }) => ({ name, by: actor.name }))),
    },
  }
}
