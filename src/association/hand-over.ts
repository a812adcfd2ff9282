import type { ISql } from 'postgres'
import { hasPowerEnded } from '../access/find-caller.ts'
import { replaceLink } from './invitations/links.ts'
import { isSameNotice, type Plan, readMeeting, storeChairs } from './meetings.ts'
import { Refusal } from './refusal.ts'

/** After the end only those in charge change. One whose link has lost its powers gets a new link. The minutes stay as signed. */
export async function handOver(tx: ISql, id: number, plan: Plan, organiser: string): Promise<void> {
  const known = await readMeeting(tx, id)
  const powerless: number[] = []
  for (const chair of plan.chairs) if (await hasPowerEnded(tx, id, chair)) powerless.push(chair)
  const areSame =
    known.chairs.length === plan.chairs.length && known.chairs.every((one) => plan.chairs.includes(one.id))
  const changesMore = !isSameNotice(known, plan) || known.place !== plan.place || known.call !== plan.call
  if (changesMore || (areSame && powerless.length === 0))
    throw new Refusal(409, 'over', 'the meeting is over')
  await storeChairs(tx, id, plan.chairs, organiser)
  for (const chair of powerless) {
    await replaceLink(tx, id, chair, organiser)
    if (!(await hasPowerEnded(tx, id, chair))) continue
    const [gone] = await tx<
      { name: string }[]
    >`select fullname as name from membership_member where user_id = ${chair}`
    throw new Refusal(409, 'chairWithoutVote', 'somebody who has left cannot be in charge', gone)
  }
}
