import { setTimeout as wait } from 'node:timers/promises'
import type { Crowd, Expected } from '../crowd.ts'
import { cpuSeconds, median, total } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { bareGuests, guestsOf, type Meeting, type Stage, targetOf } from '../stage.ts'
import { floorStartId, linesOfFloor, type Round } from './talk.ts'

/** The number of members per meeting. Only the first one speaks. */
const size = 2
const length = 60
const roundSeconds = sized(2, 0.3)
/** A round's p99 is nearly that of its worst burst, so the figures are medians of several rounds. */
const rounds = sized(5, 1)
const warmUpRounds = sized(2, 0)

type Load = { rooms: number; perSecond: number }
type ByRoom<Value> = Record<number, Value>

/** A server with its crowd. `due` returns what each room must get when `lines` more have followed the ids `after`. */
type Side = {
  pid: number
  crowd: Crowd
  lastIds: ByRoom<number>
  due: (after: ByRoom<number>, lines: number) => Promise<ByRoom<Expected>>
}

/** Returns all rounds, the warm-up first. `cpu` is the server's microseconds a line. */
async function playRounds({ pid, crowd, lastIds, due }: Side, { rooms, perSecond }: Load): Promise<Round[]> {
  const speakers = Array.from({ length: rooms }, (_, room) => room * size)
  const played: Round[] = []
  let after = lastIds
  while (played.length < warmUpRounds + rounds) {
    await crowd.measure(after)
    const cpu = cpuSeconds(pid)
    const said = await crowd.speakAtOnce(speakers, perSecond, length, roundSeconds)
    const expected = await due(after, said / rooms)
    const told = await crowd.report(expected)
    played.push({ ...told, cpu: ((cpuSeconds(pid) - cpu) / said) * 1e6 })
    after = Object.fromEntries(Object.entries(expected).map(([room, { last }]) => [room, last]))
  }
  return played
}

/** Runs the bursts on a bare server, which stores nothing. */
async function playFloor(stage: Stage, load: Load): Promise<Round[]> {
  const { pid, target } = await stage.floor()
  const crowd = stage.crowd(target)
  const guests = bareGuests(load.rooms * size)
  await crowd.connect(guests.map((guest) => ({ ...guest, path: `/${Math.floor(guest.index / size)}` })))
  const due: Side['due'] = async (after, lines) => ({ 0: linesOfFloor(after[0] ?? floorStartId, lines) })
  return await playRounds({ pid, crowd, lastIds: { 0: floorStartId }, due }, load)
}

/** Runs the bursts on Plenum, which is then stopped so that its polling slows no other measurement. */
async function playOurs(
  stage: Stage,
  meetings: readonly Meeting[],
  load: Load,
): Promise<{ ours: Round[]; commits: number }> {
  const plenum = await stage.plenum()
  const crowd = stage.crowd(targetOf(plenum))
  await crowd.connect(meetings.flatMap((meeting, room) => guestsOf(meeting, 0, room, room * size)))
  const lastIds = await stage.lastIds(meetings)
  const due: Side['due'] = (after, lines) => stage.expectedIn(meetings, after, lines)
  const ours = await playRounds({ pid: plenum.pid, crowd, lastIds, due }, load)
  // Rows stored by one statement share a transaction id.
  const [{ commits }] = await stage.sql<[{ commits: number }]>`
    select count(distinct xmin::text)::float8 * ${load.rooms} / count(*) commits
    from membership_meetingmessagelog where id > ${Math.max(...Object.values(lastIds))}`
  await plenum.stop()
  return { ours, commits }
}

/** The median milliseconds of one plain INSERT of a line for each meeting, with its commit, at the pace of the bursts. */
async function sharedCommitMs(stage: Stage, meetings: readonly Meeting[], load: Load): Promise<number> {
  const ids = meetings.map(({ id }) => id)
  const senders = meetings.map(({ members }) => members[0]?.id ?? null)
  const texts = meetings.map(() => 'x'.repeat(length))
  const sql = await stage.sql.reserve()
  const times: number[] = []
  try {
    while (times.length < 2 * roundSeconds * load.perSecond) {
      const begun = performance.now()
      await sql`
        insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
        select now(), * from unnest(${texts}::text[], ${ids}::int[], ${senders}::int[])`
      const taken = performance.now() - begun
      times.push(taken)
      await wait(Math.max(0, 1000 / load.perSecond - taken))
    }
  } finally {
    sql.release()
  }
  // The first half is the warm-up.
  return median(times.slice(times.length / 2))
}

const typical = (played: readonly Round[], figure: keyof Round): number =>
  median(played.slice(warmUpRounds).map((round) => round[figure]))

/** A burst must be over before the next. */
const paceOf = (rooms: number): number => (rooms <= 500 ? 5 : 2)

/** A scenario in which every meeting gets a line at the same instant. */
export const burst = (rooms: number): Scenario => ({
  name: `burst-${rooms}`,
  about: `${rooms} meetings of ${size}, a line in each at the same instant, ${paceOf(rooms)} times a second; floor: a bare server that stores nothing, and one INSERT of as many lines`,
  async play(stage) {
    const load = { rooms: sized(rooms, 3), perSecond: paceOf(rooms) }
    const meetings = await stage.meetings(load.rooms, size)
    const floor = await playFloor(stage, load)
    const { ours, commits } = await playOurs(stage, meetings, load)
    const commitMs = await sharedCommitMs(stage, meetings, load)
    const ratio = typical(ours, 'p99') / (typical(floor, 'p99') + commitMs)
    return {
      figures: {
        'p50 ms': typical(ours, 'p50'),
        'p50 ms, floor': typical(floor, 'p50'),
        'p99 ms': typical(ours, 'p99'),
        'p99 ms, floor': typical(floor, 'p99'),
        'one shared commit ms': commitMs,
        'p99 / (floor + commit)': ratio,
        'commits a burst': commits,
        'cpu µs a line': typical(ours, 'cpu'),
        'cpu µs a line, floor': typical(floor, 'cpu'),
        'cpu / floor': typical(ours, 'cpu') / typical(floor, 'cpu'),
        'connections that ended': total(ours.map(({ ended }) => ended)),
      },
      goals: [
        { name: 'p99 / (floor + commit)', value: ratio, atMost: 1.5 },
        { name: 'commits a burst', value: commits, atMost: 20 },
      ],
      lost: total([...ours, ...floor].map(({ lost }) => lost)),
      repeated: total(ours.map(({ repeated }) => repeated)),
    }
  },
})
