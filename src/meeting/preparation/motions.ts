// Members' motions before a meeting.
import type { ISql } from 'postgres'
import { mailOrganisers } from '../../secretariat/memos.ts'
import { askForMail } from '../../secretariat/post.ts'

export type WaitingMotion = Readonly<{
  meeting: number
  meetingTitle: string
  item: number
  title: string
  mover: string
  kind: string
}>

/** The motions and amendments that wait for an answer, in all meetings that have not been opened. */
export const readWaitingMotions = (sql: ISql): Promise<WaitingMotion[]> => sql<WaitingMotion[]>`
  select m.id meeting, m.name "meetingTitle", i.id item, i.title, i.mover, i.kind
  from membership_meeting m join plenum.item i on i.meeting_id = m.id
  where m.state = 0 and i.proposed order by m.dateandtime, m.id, i.id`

type Motion = {
  id: number
  by: number
  mover: string
  motion: string
  text: string
  fate: string
  kind: string
}

/** `propose` only suggests an item, and is taken after the deadline for motions too. */
export const isMotion = ({ kind }: { kind: string }): boolean => kind === 'motion' || kind === 'amendment'

/** The items of members. Whoever proposes something during the meeting hears the answer there, so those are left out. */
export const readMotions = (sql: ISql, meeting: number): Promise<Motion[]> => sql<Motion[]>`
  select i.id, i.proposed_by::int "by", i.mover, i.title motion, i.text, i.kind,
    case when i.proposed then 'waiting' when i.state in ('withdrawn', 'postponed') then i.state else 'accepted' end fate
  from plenum.association, plenum.item i join membership_meeting m on m.id = i.meeting_id
  where m.id = ${meeting} and i.proposed_by is not null and (m.state = 0 or i.kind = 'motion')`

/** Tells each mover what has become of their motion since `before` was read, and chairs and organisers of new ones. */
export async function tellOfMotions(tx: ISql, meeting: number, before: readonly Motion[]): Promise<void> {
  const now = await readMotions(tx, meeting)
  const kept = await tx<
    { id: number }[]
  >`select id from plenum.item where meeting_id = ${meeting} and proposed_by is not null`
  // During the meeting, amendments change the words in front of everybody.
  const [isComing] = await tx`select from membership_meeting where id = ${meeting} and state = 0`
  const removed = before.filter(({ id }) => !kept.some((one) => one.id === id))
  for (const { id, by, text: quote, ...values } of [
    ...now,
    ...removed.map((one) => ({ ...one, fate: 'withdrawn' })),
  ]) {
    const known = before.find((one) => one.id === id)
    if (known && isComing && (known.text !== quote || known.motion !== values.motion))
      await askForMail(tx, meeting, [by], {
        kind: 'memo',
        item: `wording ${id}`,
        text: 'motionChanged',
        values: { motion: known.motion },
        quote: `${values.motion}\n${quote}`,
      })
    if (known && known.mover !== values.mover)
      await askForMail(tx, meeting, [by], { kind: 'memo', item: `mover ${id}`, text: 'moverChanged', values })
    if (known ? known.fate === values.fate : values.fate !== 'waiting') continue
    await askForMail(tx, meeting, [by], {
      kind: 'memo',
      item: `motion ${id} ${values.motion}`,
      text: isMotion(values) ? 'ownMotion' : 'ownSuggestion',
      values,
      quote,
    })
    if (known) continue
    const memo = {
      text: isMotion(values) ? 'newMotion' : 'newSuggestion',
      values,
      quote,
      place: `meeting/${meeting}`,
    } as const
    await askForMail(tx, meeting, 'chairs', { kind: 'memo', item: `review ${id}`, ...memo })
    // The id of a removed item is given again.
    await mailOrganisers(tx, meeting, crypto.randomUUID(), memo)
  }
}
