import { cpuSeconds } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { guestsOf, targetOf } from '../stage.ts'

/** The number of members per meeting. Only the first one speaks. */
const size = 2
const perSecond = 2
const seconds = 6

/** A scenario in which every meeting gets a line at the same instant. */
export const burst = (rooms: number, p99Ms: number): Scenario => ({
  name: `burst-${rooms}`,
  about: `${rooms} meetings of ${size}, a line in each at the same instant, twice a second`,
  async play(stage) {
    const meetings = await stage.meetings(rooms, size)
    const plenum = await stage.plenum()
    const crowd = stage.crowd(targetOf(plenum))
    await crowd.connect(meetings.flatMap((meeting, room) => guestsOf(meeting, 0, room, room * size)))
    const speakers = meetings.map((_, room) => room * size)
    await crowd.speakAtOnce(speakers, perSecond, 60, 1)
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
        'p99 ms': told.p99,
        'commits a burst': commits,
        'cpu µs a line': (used / said) * 1e6,
        'connections that ended': told.ended,
      },
      goals: [
        { name: 'p99 ms', value: told.p99, atMost: p99Ms },
        { name: 'commits a burst', value: commits, atMost: 20 },
      ],
      lost: told.lost,
      repeated: told.repeated,
    }
  },
})
