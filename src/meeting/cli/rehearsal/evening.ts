import { setTimeout as wait } from 'node:timers/promises'
import type { Rules } from '../../assembly/rules.ts'
import { Attendee } from './attendee.ts'
import { Fault } from './fault.ts'
import { Refused } from './front.ts'
import { type Evening, type Play, pollMinutes } from './play.ts'
import { checkRecord, verifyMinutes } from './recording.ts'
import { secretQuestion } from './secret.ts'
import { Talk } from './talk.ts'
import { until } from './wait.ts'

/** The quorum is one half; a proxy and secret votes are allowed. */
const rules: Rules = {
  version: 1,
  preset: null,
  source: 'A rehearsal',
  quorum: { at: 'opening', need: [1, 2], atLeast: true, represented: true },
  call: 1,
  firstCall: null,
  secondCall: null,
  mandates: { allowed: true, perHolder: 1, until: 'end', presence: 'suspends' },
  latecomersVote: true,
  secretVotes: true,
  majorities: { ordinary: { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' } },
}

/** Answers of a motion: yes, no, abstain. */
const answers = 3

/** Runs an evening from joining to the record. Throws `Fault` on any problem. */
export async function playEvening(evening: Evening): Promise<void> {
  const { meeting, attendeeDeps, ms } = evening
  const present = meeting.members.slice(0, -1)
  const people = present.map((member, index) => new Attendee(member, index % 2 === 0, attendeeDeps))
  const [chair] = people
  if (!chair) throw new Error('nobody comes')
  const pass = async (share: number): Promise<void> => {
    await wait(share * ms, undefined, { signal: attendeeDeps.signal })
  }
  const talk = new Talk(people, attendeeDeps)
  const play: Play = { ...evening, people, chair, talk, pass, sent: new Map() }
  try {
    await join(play)
    await openMeeting(play)
    talk.begin()
    await pass(0.2)
    await openQuestion(play, 'named')
    await pass(0.1)
    await openQuestion(play, 'hidden')
    await removeOne(play)
    await secretQuestion(play)
    await pass(0.1)
    await talk.end()
    await checkRecord(play)
    await verifyMinutes(play)
  } finally {
    talk.stop()
    for (const one of people) one.leave()
  }
}

async function join({ people, chair, attendeeDeps, ms, explain, done }: Play): Promise<void> {
  const arrive = async (one: Attendee): Promise<void> => {
    try {
      await one.join()
    } catch (error) {
      throw error instanceof Refused ? new Fault(explain(error)) : error
    }
  }
  await arrive(chair)
  await chair.ask({ type: 'rules', rules })
  await until('the meeting has rules', () => chair.assembly?.quorate === false, attendeeDeps.signal)
  const others = people.slice(1)
  await Promise.all(
    others.map(async (one, index) => {
      await wait(((index + 1) / others.length) * ms * 0.2, undefined, { signal: attendeeDeps.signal })
      await arrive(one)
    }),
  )
  const v1 = people.filter(({ isV1 }) => isV1).length
  done(
    'entry',
    `${people.length} members are in: ${v1} by plenum.v1, ${people.length - v1} as by the site's own page`,
  )
}

async function openMeeting({ chair, people, meeting, attendeeDeps, done }: Play): Promise<void> {
  await until('there is a quorum', () => chair.assembly?.quorate === true, attendeeDeps.signal)
  const { needed = 0, entitled = 0 } = chair.assembly ?? {}
  done('quorum', `there was no quorum, and there is one now: ${needed} of ${entitled} are needed`)
  const [absent, holder] = [meeting.members.at(-1), people[2]]
  if (!absent || !holder) throw new Error('too few came')
  await chair.ask({
    type: 'mandate',
    principal: absent.memberId,
    holder: holder.member.memberId,
    note: 'a letter',
  })
  await chair.ask({ type: 'open' })
  done('proxy', `the meeting is open; ${holder.member.name} votes for ${absent.name}, who is absent`)
}

/**
 * Puts a question to the vote, and has everybody vote. While votes are hidden, a tenth of the members lose
 * their connection.
 */
async function openQuestion(play: Play, mode: 'named' | 'hidden'): Promise<void> {
  const { people, chair, attendeeDeps, ms, sent, done } = play
  const question = `A ${mode} question of the rehearsal?`
  await chair.ask({ type: 'newpoll', kind: 'motion', mode, question, minutes: pollMinutes(play) })
  const id = chair.poll?.id
  const lost = mode === 'hidden' ? people.slice(3, 3 + Math.ceil(people.length / 10)) : []
  await Promise.all(lost.map((one) => one.lose()))
  const tally = Array.from({ length: answers }, () => 0)
  sent.set(question, tally)
  await Promise.all(
    people.map(async (one, index) => {
      await wait((index / people.length) * ms * 0.1, undefined, { signal: attendeeDeps.signal })
      await until(`${one.member.name} can vote`, () => one.isIn && one.canVote(question), attendeeDeps.signal)
      const answer = index % answers
      const votes = await one.vote(question, answer)
      tally[answer] = (tally[answer] ?? 0) + votes
    }),
  )
  await until(`all votes on "${question}" are in`, () => chair.result?.id === id, attendeeDeps.signal)
  done(mode, `${tally.reduce((sum, count) => sum + count, 0)} votes on a ${mode} question`)
  if (lost.length > 0)
    done('lines', `${lost.length} of them had lost the line when it was put, and came back`)
}

async function removeOne({ people, chair, attendeeDeps, done }: Play): Promise<void> {
  const [one] = people.splice(1, 1)
  if (!one) return
  await chair.ask({ type: 'kick', user: one.member.memberId, canrejoin: false })
  await until(`${one.member.name} is removed`, () => one.gone !== null, attendeeDeps.signal)
  done('removal', `${one.member.name} was removed by the chair, for good`)
}
