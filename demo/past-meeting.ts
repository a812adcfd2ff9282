// A short meeting that the sample members hold at the start, so that a visitor has finished minutes to read.
import type { ISql, Sql } from 'postgres'
import { Attendee, type AttendeeDeps } from '../src/meeting/cli/rehearsal/attendee.ts'
import { until } from '../src/meeting/cli/rehearsal/wait.ts'
import type { Language } from '../src/texts/languages.ts'
import { pastAgenda, type SampleItem } from './agenda.ts'
import { prepareAssembly } from './assembly.ts'
import { type SampleMeeting, type Seat, seatsIn } from './association.ts'
import { inLanguage } from './language.ts'
import { attendeeDeps } from './members.ts'
import { eraseSample, isOnlySample } from './past.ts'
import { choiceOf, type Poll } from './voting.ts'

type Setting = Readonly<{ language: Language; server: string; signal: AbortSignal }>
type Voter = Readonly<{ attendee: Attendee; leaning: number }>
type Stored = Readonly<{ id: number; language: string; isFinished: boolean }>

/** Holds the meeting again if it was interrupted, or is in another language. Null if there is none to show. */
export async function ensurePastMeeting(
  sql: Sql,
  members: number[],
  { language, server, signal }: Setting,
): Promise<SampleMeeting | null> {
  await sql`create table if not exists demo.past_meeting (id integer, language text)`
  const [stored] = await sql<Stored[]>`
    select id, language, state >= 2 "isFinished" from demo.past_meeting join membership_meeting using (id)`
  if (!(await isOnlySample(sql, members))) return null
  if (stored?.isFinished && stored.language === language) return await seatsIn(sql, stored.id, members)
  const id = await sql.begin(async (tx) => {
    if (stored) await discardMeeting(tx, stored.id)
    return await prepareMeeting(tx, members, language)
  })
  const meeting = await seatsIn(sql, id, members)
  if (meeting) await holdMeeting(meeting, language, attendeeDeps(id, server, signal))
  return meeting
}

async function discardMeeting(tx: ISql, id: number): Promise<void> {
  // An open meeting cannot be erased.
  await tx`update membership_meeting set state = 2 where id = ${id} and state = 1`
  await eraseSample(tx, id)
}

async function prepareMeeting(tx: ISql, members: number[], language: Language): Promise<number> {
  const id = await prepareAssembly(tx, members, {
    title: 'Extraordinary General Meeting',
    agenda: pastAgenda,
    language,
  })
  await tx`delete from demo.past_meeting`
  await tx`insert into demo.past_meeting values (${id}, ${language})`
  return id
}

async function holdMeeting(meeting: SampleMeeting, language: Language, deps: AttendeeDeps): Promise<void> {
  const seatVoter = (seat: Seat): Voter => ({
    attendee: new Attendee({ ...seat, isChair: seat === meeting.chair, proxyName: null }, true, deps),
    leaning: seat.person.leaning ?? 0,
  })
  const presiding = seatVoter(meeting.chair)
  const others = meeting.seats.filter(({ person }) => !['chair', 'away'].includes(person.part))
  const voters = [presiding, ...others.map(seatVoter)]
  const chair = presiding.attendee
  try {
    await Promise.all(voters.map(({ attendee }) => attendee.join()))
    await chair.ask({ type: 'open' })
    await chair.ask({ type: 'convened', held: 'online' })
    for (const [place, item] of pastAgenda.entries()) {
      await chair.ask({ type: 'goto', item: place + 1 })
      if (!item.draft) continue
      const question = inLanguage(language, item.draft.question)
      const answers = candidatesOf(item, meeting)
      await chair.ask({
        ...item.draft,
        type: 'newpoll',
        kind: item.kind,
        item: place + 1,
        ...(item.kind === 'motion' && { purpose: 'motion' }),
        minutes: 5,
        question,
        answers,
      })
      await Promise.all(voters.map((voter) => vote(voter, question, deps.signal)))
      await until('the sample vote has ended', () => chair.poll === null, deps.signal)
      if (answers) await chair.ask({ type: 'accept', item: place + 1, name: answers[0], accepts: true })
    }
    await chair.ask({ type: 'finish' })
  } finally {
    for (const { attendee } of voters) attendee.leave()
  }
}

const candidatesOf = ({ standing }: SampleItem, { seats }: SampleMeeting): string[] | undefined =>
  standing?.map((id) => seats.find(({ person }) => person.id === id)?.name ?? '')

async function vote({ attendee, leaning }: Voter, question: string, signal: AbortSignal): Promise<void> {
  await until('the sample question has arrived', () => attendee.canVote(question), signal)
  await attendee.vote(question, choiceOf(attendee.poll as Poll, leaning))
}
