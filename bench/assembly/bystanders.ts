import { setTimeout as wait } from 'node:timers/promises'
import type { Association } from '../../test/support/association.ts'
import { makeLongVote } from '../../test/support/long-vote.ts'
import { sized } from '../size.ts'
import { type Stage, targetOf } from '../stage.ts'

/** `p99` is that of the meeting's lines, and `slowestMs` the longest wait for the small vote's ballot. */
export type Disturbance = { p99: number; slowestMs: number; lost: number; repeated: number }

/** Measures how much the bystanders are disturbed until `work` has ended. */
export type Bystanders = (work: Promise<unknown>) => Promise<Disturbance>

/** These members chat in a meeting, and the first keeps loading the ballot of a small vote. */
export async function gatherBystanders(
  stage: Stage,
  club: Association,
  members: number[],
): Promise<Bystanders> {
  const [chair = 0] = members
  const { sql } = club.db
  const vote = await makeLongVote(club, { chair, meeting: { members } })
  const meeting = await club.schedule(chair, {
    members,
    when: new Date().toISOString().slice(0, 16),
    zone: 'UTC',
  })
  const crowd = stage.crowd(targetOf(club.plenum))
  const guests = Array.from((await club.keys(meeting)).values(), (key, index) => ({
    index,
    path: `/ws/meeting/${meeting}/${key}/{first}`,
    room: 0,
    first: 0,
    historyEnd: 0,
  }))
  await crowd.connect(guests)
  await crowd.report({ 0: await stage.expected(meeting, 0, guests.length, sql) })
  const speakers = guests.map(({ index }) => index)

  async function chat(isOver: () => boolean): Promise<Omit<Disturbance, 'slowestMs'>> {
    const { last } = await stage.expected(meeting, 0, 0, sql)
    await crowd.measure({ 0: last })
    let said = 0
    do said += await crowd.speak(speakers, 10, 60, sized(0.5, 0.1))
    while (!isOver())
    return await crowd.report({ 0: await stage.expected(meeting, last, said, sql) })
  }

  async function loadBallots(isOver: () => boolean): Promise<number> {
    let slowestMs = 0
    while (!isOver()) {
      const begun = performance.now()
      const { status } = await vote.as(chair, 'json')
      if (status !== 200) throw new Error(`the small vote's ballot had the status ${status}`)
      slowestMs = Math.max(slowestMs, performance.now() - begun)
      await wait(sized(500, 50))
    }
    return slowestMs
  }

  return async (work) => {
    let hasEnded = false
    const isOver = (): boolean => hasEnded
    const [{ p99, lost, repeated }, slowestMs] = await Promise.all([
      chat(isOver),
      loadBallots(isOver),
      work.finally(() => (hasEnded = true)),
    ])
    return { p99, slowestMs, lost, repeated }
  }
}
