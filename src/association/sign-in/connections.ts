// Making a binding that the list does not show, and ending any, are logged and told as a changed account is.
import type { ISql } from 'postgres'
import { readLoggedActs } from '../../activity/changes.ts'
import { activityTextsIn } from '../../secretariat/activity/field-words.ts'
import { type ActivityActor, nameInAct, recordAct } from '../../secretariat/activity/record.ts'
import { logLinks } from '../../secretariat/keys/log.ts'
import { mailMember } from '../../secretariat/memos.ts'
import { languageOf } from '../../texts/languages.ts'
import { performAct } from '../activity/tell.ts'
import { actorName } from '../activity/words.ts'
import { Refusal } from '../refusal.ts'
import { giveKeys, isMemberOn, lockRoll } from '../roll.ts'
import { readSettings, today } from '../settings.ts'
import { endBindings, readOtherEntries } from './bindings.ts'

/** Whoever signs in, or has a member's page, need not be that member. */
const somebody: ActivityActor = { type: 'visitor', name: '' }

export async function tellOfConnection(
  tx: ISql,
  member: number,
  account: string,
  isByAddress: boolean,
): Promise<void> {
  const act = isByAddress ? 'accountMatched' : 'accountConnected'
  await recordAct(tx, { actor: somebody, act, member, name: account }, () =>
    mailMember(tx, member, { text: 'accountConnected', values: { account } }),
  )
}

async function disconnectEntry(tx: ISql, member: number, actor: ActivityActor): Promise<void> {
  const [binding] = await tx<{ account: string; way: string }[]>`
    select shown_as account, way from plenum.identity where member_id = ${member}::bigint`
  if (!binding) throw new Refusal(404, 'noBinding', 'no account signs in as this member')
  const { account, way } = binding
  const by = actorName(actor, activityTextsIn(languageOf([(await readSettings(tx)).language])))
  await nameInAct(tx, { name: account })
  // The link by which it was connected would connect it again.
  if (way === 'connected') await tx`delete from plenum.list_link where member_id = ${member}`
  const meetings = await tx<{ meeting: number }[]>`
    select m.id meeting from membership_membermeetingkey k join membership_meeting m on m.id = k.meeting_id
    where k.member_id = ${member} and m.state < 2 order by 1`
  for (const { meeting } of meetings)
    await logLinks(tx, { action: 'accountChanged', meeting, member, organiser: by })
  if (await endBindings(tx, [member])) await giveKeys(tx, by, { members: [member] })
  await mailMember(tx, member, { text: 'accountDisconnected', values: { by, account } })
}

/**
 * Call it last within the act `accountDisconnected`. The account's former entries go with it, as they may have its place in
 * a running vote. Each gets an act of its own, by which the minutes of that vote name it.
 */
export async function disconnectAccount(tx: ISql, member: number, actor: ActivityActor): Promise<void> {
  await lockRoll(tx)
  const others = await readOtherEntries(tx, member)
  await disconnectEntry(tx, member, actor)
  const former = await tx<{ id: number }[]>`
    select member_id id from plenum.member where member_id = any(${others}::int[]) and not ${isMemberOn(tx, today(tx))} order by 1`
  for (const { id } of former)
    await performAct(tx, { actor, act: 'accountDisconnected', member: id }, () =>
      disconnectEntry(tx, id, actor),
    )
}

/** Each one is in the minutes of the member's open votes. */
const ownDisconnectionsInAMonth = 2

/** Returns false if the member's page has done this too often. A second press of the button changes nothing. */
export async function disconnectOwnAccount(tx: ISql, member: number): Promise<boolean> {
  await lockRoll(tx)
  const [isBound] = await tx`select from plenum.identity where member_id = ${member}`
  if (!isBound) return true
  const act = 'accountDisconnected'
  const earlier = await readLoggedActs(tx, { acts: [act], member, since: tx`now() - interval '30 days'` })
  if (earlier.filter(({ actor }) => actor.type === somebody.type).length >= ownDisconnectionsInAMonth)
    return false
  await performAct(tx, { actor: somebody, act, member }, () => disconnectAccount(tx, member, somebody))
  return true
}
