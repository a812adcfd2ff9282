import { setTimeout as wait } from 'node:timers/promises'
import { median, peakResident, residentBytes } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { guestsOf, targetOf } from '../stage.ts'
import { type Talk, talk } from './talk.ts'

const lines = sized(20_000, 200)
const talkers = sized(20, 10)
const readers = sized(200, 2)
const given: Talk = { speakers: 10, perSecond: 5, seconds: shortened(4), length: 60 }

export const history: Scenario = {
  name: 'history',
  about: 'a meeting of 20,000 lines: one enters, then 200 at once while 20 talk',
  async play(stage) {
    const meeting = await stage.meeting(talkers + readers + 5)
    await stage.record(meeting, lines)
    const end = await stage.lastId(meeting.id)
    const plenum = await stage.plenum()
    const guests = guestsOf(meeting)
    const crowd = stage.crowd(targetOf(plenum))
    await crowd.connect(guests.slice(0, talkers).map((guest) => ({ ...guest, first: end })))
    const from = await stage.lastId(meeting.id)
    const expected = (said: number) => stage.expected(meeting.id, from, said)
    const calm = await talk(stage, { pid: plenum.pid, crowd, expected, from }, given)

    // These join one at a time, to measure both the first join and later ones.
    const alone = stage.crowd(targetOf(plenum))
    const singles: { first: number; all: number }[] = []
    for (const guest of guests.slice(-5)) {
      const { first, all } = await alone.connect([{ ...guest, first: 0, historyEnd: end }])
      singles.push({ first: first[0] ?? NaN, all: all[0] ?? NaN })
    }
    const after = await stage.lastId(meeting.id)
    await crowd.measure({ 0: after })
    const before = residentBytes(plenum.pid)
    const many = stage.crowd(targetOf(plenum))
    const speakers = Array.from({ length: given.speakers }, (_, index) => index)
    const talking = crowd.speak(speakers, given.perSecond, given.length, given.seconds)
    await wait(shortened(500))
    const { peak, result } = await peakResident(
      plenum.pid,
      many.connect(
        guests.slice(talkers, talkers + readers).map((guest) => ({ ...guest, first: 0, historyEnd: end })),
        { atOnce: readers },
      ),
    )
    // Each reader's join is a line, too.
    const told = await crowd.report({ 0: await stage.expected(meeting.id, after, (await talking) + readers) })
    const read = await many.report({ 0: await stage.expected(meeting.id, 0) })
    return {
      figures: {
        'ms to the first frame, alone': singles[0]?.first ?? NaN,
        'ms to the last line, alone': singles[0]?.all ?? NaN,
        'ms to the last line, alone, later': median(singles.slice(1).map(({ all }) => all)),
        'seconds for the 200': result.seconds,
        'memory growth MB': (peak - before) / 2 ** 20,
        "the others' p50 ms": told.p50,
        "the others' p99 ms": told.p99,
        "the others' p99, of that without them": told.p99 / calm.p99,
        'MB received': read.bytes / 2 ** 20,
        'memory growth, of what was received': (peak - before) / read.bytes,
      },
      goals: [],
      lost: calm.lost + told.lost + read.lost,
      repeated: calm.repeated + told.repeated + read.repeated,
    }
  },
}
