import { median, peakResident, residentBytes } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { guestsOf, targetOf } from '../stage.ts'
import { type Round, sideBySide, type Talk, talk } from './talk.ts'

const lineLength = 60

function compare(
  name: string,
  about: string,
  attendees: number,
  given: Talk,
  limits: { cpuOfFloor: number },
): Scenario {
  return {
    name,
    about,
    suitsPeers: true,
    async play(stage) {
      const { ours, floors } = await sideBySide(stage, attendees, given)
      const ratio = (pick: (round: Round) => number): number =>
        median(ours.map((round, index) => pick(round) / pick(floors[index] as Round)))
      const of = (list: Round[], pick: (round: Round) => number): number => median(list.map(pick))
      const sum = (pick: (round: Round) => number): number => ours.reduce((all, one) => all + pick(one), 0)
      return {
        figures: {
          'deliveries a second': of(ours, ({ delivered }) => delivered) / given.seconds,
          'cpu µs a delivery': of(ours, ({ cpu }) => cpu),
          'cpu µs a delivery, floor': of(floors, ({ cpu }) => cpu),
          'p50 ms': of(ours, ({ p50 }) => p50),
          'p50 ms, floor': of(floors, ({ p50 }) => p50),
          'p99 ms': of(ours, ({ p99 }) => p99),
          'p99 ms, floor': of(floors, ({ p99 }) => p99),
          'connections that ended': sum(({ ended }) => ended),
        },
        goals: [
          { name: 'cpu a delivery, of the floor', value: ratio(({ cpu }) => cpu), atMost: limits.cpuOfFloor },
          { name: 'connections that ended', value: sum(({ ended }) => ended), atMost: 0 },
        ],
        lost: sum(({ lost }) => lost),
        repeated: sum(({ repeated }) => repeated),
      }
    },
  }
}

export const fanOut = compare(
  'fan-out',
  '1,000 attendees, 10 of them say 5 lines a second each',
  sized(1000, 10),
  { speakers: 10, perSecond: 5, seconds: shortened(4), length: lineLength },
  { cpuOfFloor: 0.7 },
)

export const fanOutV1 = compare(
  'fan-out-v1',
  'the same with clients of plenum.v1, whose lines are acknowledged',
  sized(1000, 10),
  { speakers: 10, perSecond: 5, seconds: shortened(4), length: lineLength, wantsAcks: true },
  { cpuOfFloor: 0.7 },
)

export const bigRoom = compare(
  'big-room',
  '5,000 attendees, 2 lines a second',
  sized(5000, 10),
  { speakers: 2, perSecond: 1, seconds: shortened(4), length: lineLength },
  { cpuOfFloor: 1.15 },
)

export const busyRoom = compare(
  'busy-room',
  '5,000 attendees, 20 lines a second',
  sized(5000, 10),
  { speakers: 10, perSecond: 2, seconds: shortened(4), length: lineLength },
  { cpuOfFloor: 0.9 },
)

/**
 * Lines are long, and the connections use a Unix socket, as behind nginx. Kernel buffers are small there, so
 * clients that do not read are detected within seconds.
 */
export const slowReaders: Scenario = {
  name: 'slow-readers',
  about: '1,000 attendees, 50 of whom stop reading; 50 lines of 2,000 characters a second',
  async play(stage) {
    const attendees = sized(1000, 12)
    const given: Talk = { speakers: 10, perSecond: 5, seconds: shortened(4), length: 2000 }
    const plenum = await stage.plenum({ listen: stage.socketPath('plenum.sock') })
    const meeting = await stage.meeting(attendees)
    const crowd = stage.crowd(targetOf(plenum))
    await crowd.connect(guestsOf(meeting))
    const slow = Array.from({ length: sized(50, 2) }, (_, index) => attendees - 1 - index)
    const window = async (seconds: number, except: number[]): Promise<Round> => {
      const after = await stage.lastId(meeting.id)
      const expected = (said: number) => stage.expected(meeting.id, after, said)
      return await talk(
        stage,
        { pid: plenum.pid, crowd, expected, from: after, except },
        { ...given, seconds },
      )
    }

    const before: Round[] = []
    for (let round = 0; round < stage.rounds; round++) before.push(await window(given.seconds, []))
    const memory = residentBytes(plenum.pid)
    await crowd.pause(slow)
    const during = await peakResident(plenum.pid, window(sized(20, 0.5), slow))
    const rest = during.result
    const p99 = median(before.map((round) => round.p99))
    const dropped = plenum.logs.filter(({ event }) => event === 'slowReader').length
    return {
      figures: {
        'p99 ms without them': p99,
        'p99 ms with them': rest.p99,
        'memory MB before': memory / 2 ** 20,
        'memory MB at most': during.peak / 2 ** 20,
        'memory, of that before': during.peak / memory,
        dropped,
      },
      goals: [
        { name: "the others' p99, of that without them", value: rest.p99 / p99, atMost: 1.5 },
        { name: 'dropped', value: dropped, atLeast: slow.length },
      ],
      lost: rest.lost + before.reduce((sum, { lost }) => sum + lost, 0),
      repeated: rest.repeated + before.reduce((sum, { repeated }) => sum + repeated, 0),
    }
  },
}
