// Members' motions before a meeting.
import type { ISql, PendingQuery, Row } from 'postgres'
import { mailOrganisers } from '../../../../secretariat/memos.ts'
import { askForMail } from '../../../../secretariat/post.ts'
import { plainName } from '../amendment.ts'

type StoredWords = Parameters<typeof plainName>[0] & { motionTitle: string }

/** SQL for the words of item `i` from which its name follows. */
const storedWords = (sql: ISql): PendingQuery<Row[]> => sql`jsonb_strip_nulls(jsonb_build_object(
  'kind', i.kind, 'title', i.title, 'text', i.text, 'original', i.original_text, 'numbers', i.numbers, 'mover', i.mover,
  'motionTitle', coalesce((select title from plenum.item where meeting_id = i.meeting_id and id = i.parent_id), '')))`

export type WaitingMotion = Readonly<{
  meeting: number
  meetingTitle: string
  item: number
  title: string
  mover: string
  kind: string
}>

/** The motions and amendments that wait for an answer, in all meetings that have not been opened. */
export async function readWaitingMotions(sql: ISql): Promise<WaitingMotion[]> {
  const rows = await sql<(Omit<WaitingMotion, 'title'> & { words: StoredWords })[]>`
    select m.id meeting, m.name "meetingTitle", i.id item, i.mover, i.kind, ${storedWords(sql)} words
    from membership_meeting m join plenum.item i on i.meeting_id = m.id
    where m.state = 0 and i.proposed order by m.dateandtime, m.id, i.id`
  return rows.map(({ words, ...row }) => ({ ...row, title: plainName(words, words.motionTitle) }))
}

type Motion = {
  id: number
  by: number
  mover: string
  /** Its name, which for an amendment need not be its `title`. */
  motion: string
  title: string
  text: string
  fate: string
  kind: string
}

/** `propose` only suggests an item, and is taken after the deadline for motions too. */
export const isMotion = ({ kind }: { kind: string }): boolean => kind === 'motion' || kind === 'amendment'

/** The items of members. Whoever proposes something during the meeting hears the answer there, so those are left out. */
export async function readMotions(sql: ISql, meeting: number): Promise<Motion[]> {
  const rows = await sql<(Omit<Motion, 'motion' | 'title' | 'text'> & { words: StoredWords })[]>`
    select i.id, i.proposed_by::int "by", i.mover, i.kind, ${storedWords(sql)} words,
      case when i.proposed then 'waiting' when i.state in ('withdrawn', 'postponed') then i.state else 'accepted' end fate
    from plenum.association, plenum.item i join membership_meeting m on m.id = i.meeting_id
    where m.id = ${meeting} and i.proposed_by is not null and (m.state = 0 or i.kind = 'motion')`
  return rows.map(({ words, ...row }) => ({
    ...row,
    motion: plainName(words, words.motionTitle),
    title: words.title,
    text: words.text,
  }))
}

/** Tells each mover what has become of their motion since `before` was read, and chairs and organisers of new ones. */
export async function tellOfMotions(tx: ISql, meeting: number, before: readonly Motion[]): Promise<void> {
  const now = await readMotions(tx, meeting)
  const kept = await tx<
    { id: number }[]
  >`select id from plenum.item where meeting_id = ${meeting} and proposed_by is not null`
  // During the meeting, amendments change the words in front of everybody.
  const [isComing] = await tx`select from membership_meeting where id = ${meeting} and state = 0`
  const removed = before.filter(({ id }) => !kept.some((one) => one.id === id))
  for (const { id, by, title, text: quote, ...values } of [
    ...now,
    ...removed.map((one) => ({ ...one, fate: 'withdrawn' })),
  ]) {
    const known = before.find((one) => one.id === id)
    if (known && isComing && (known.text !== quote || known.title !== title))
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
      item: `motion ${id} ${title}`,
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
