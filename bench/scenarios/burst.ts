import { cpuSeconds } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { bareGuests, guestsOf, type Stage, targetOf } from '../stage.ts'
import { floorStartId, linesOfFloor } from './talk.ts'

/** The number of members per meeting. Only the first one speaks. */
const size = 2
const perSecond = 2
const seconds = 6
const warmUpSeconds = 3

/** Runs the bursts on a bare server, which stores nothing. */
async function playFloor(stage: Stage, speakers: number[]) {
  const floor = await stage.floor()
  const crowd = stage.crowd(floor.target)
  const guests = bareGuests(speakers.length * size)
  await crowd.connect(guests.map((guest) => ({ ...guest, path: `/${Math.floor(guest.index / size)}` })))
  const warm = (await crowd.speakAtOnce(speakers, perSecond, 60, warmUpSeconds)) / speakers.length
  await crowd.report({ 0: linesOfFloor(floorStartId, warm) })
  await crowd.measure({ 0: floorStartId + warm })
  const cpu = cpuSeconds(floor.pid)
  const said = await crowd.speakAtOnce(speakers, perSecond, 60, seconds)
  const told = await crowd.report({ 0: linesOfFloor(floorStartId + warm, said / speakers.length) })
  return { ...told, cpu: ((cpuSeconds(floor.pid) - cpu) / said) * 1e6 }
}

/** A scenario in which every meeting gets a line at the same instant. */
export const burst = (rooms: number, p99Ms: number): Scenario => ({
  name: `burst-${rooms}`,
  about: `${rooms} meetings of ${size}, a line in each at the same instant, twice a second; floor: a bare server that stores nothing`,
  async play(stage) {
    const meetings = await stage.meetings(rooms, size)
    const speakers = meetings.map((_, room) => room * size)
    const floor = await playFloor(stage, speakers)
    const plenum = await stage.plenum()
    const crowd = stage.crowd(targetOf(plenum))
    await crowd.connect(meetings.flatMap((meeting, room) => guestsOf(meeting, 0, room, room * size)))
    const joined = await stage.lastIds(meetings)
    const warm = await crowd.speakAtOnce(speakers, perSecond, 60, warmUpSeconds)
    // A warm-up line that is still in flight when counting begins would be counted as lost.
    await crowd.report(await stage.expectedIn(meetings, joined, warm / rooms))
    const after = await stage.lastIds(meetings)
    await crowd.measure(after)
    const cpu = cpuSeconds(plenum.pid)
    const said = await crowd.speakAtOnce(speakers, perSecond, 60, seconds)
    const told = await crowd.report(await stage.expectedIn(meetings, after, said / rooms))
    const used = cpuSeconds(plenum.pid) - cpu
    // Rows stored by one statement share a transaction id.
    const [stored] = await stage.sql<{ commits: number }[]>`
      select count(distinct xmin::text)::int commits from membership_meetingmessagelog
      where id > ${Math.max(...Object.values(after))}`
    const commits = (stored?.commits ?? NaN) / (said / rooms)
    return {
      figures: {
        'p50 ms': told.p50,
        'p50 ms, floor': floor.p50,
        'p99 ms': told.p99,
        'p99 ms, floor': floor.p99,
        'commits a burst': commits,
        'cpu µs a line': (used / said) * 1e6,
        'cpu µs a line, floor': floor.cpu,
        'connections that ended': told.ended,
      },
      goals: [
        { name: 'p99 ms', value: told.p99, atMost: p99Ms },
        { name: 'commits a burst', value: commits, atMost: 20 },
      ],
      lost: told.lost + floor.lost,
      repeated: told.repeated,
    }
  },
})
