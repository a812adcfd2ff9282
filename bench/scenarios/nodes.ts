import { setTimeout as wait } from 'node:timers/promises'
import { hasNats, startNats } from '../../test/support/nats-server.ts'
import type { Plenum } from '../../test/support/server.ts'
import { until } from '../../test/support/until.ts'
import type { Crowd } from '../crowd.ts'
import { cpuSeconds, median, total } from '../process.ts'
import type { Outcome, Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { guestsOf, type Meeting, type Stage, targetOf } from '../stage.ts'

const length = 60

/** The nodes of one database, and all processes whose CPU time counts for them. */
export type NodeGroup = Readonly<{ nodes: readonly Plenum[]; pids: readonly number[] }>

/** Starts `count` nodes connected by `bus`. A single node has no bus. */
export async function openNodeGroup(
  stage: Stage,
  count: number,
  bus: 'nats' | 'postgres' = 'nats',
  flags: readonly string[] = [],
): Promise<NodeGroup> {
  const nats = count > 1 && bus === 'nats' && hasNats ? await startNats() : null
  if (nats) stage.after(() => nats.stop())
  const address = nats ? `nats://plenum:secret%20word@127.0.0.1:${nats.port}` : 'postgres'
  const nodes: Plenum[] = []
  while (nodes.length < count)
    nodes.push(await stage.plenum({ flags: [...flags, ...(count > 1 ? ['-bus', address] : [])], grace: 60 }))
  if (count > 1) await untilJoined(nodes)
  return {
    nodes,
    pids: [...nodes.map(({ pid }) => pid), ...(nats ? [nats.pid] : [])],
  }
}

/** Waits until each node has heard of all others. A node is ready before that. */
export async function untilJoined(nodes: readonly Plenum[]): Promise<void> {
  for (const node of nodes) {
    const hearsAll = async (): Promise<boolean> =>
      (await node.get('/metrics')).body.includes(`\nplenum_nodes ${nodes.length}\n`)
    await until('the nodes hear each other', hearsAll, 20_000)
  }
}

const usedBy = ({ pids }: NodeGroup): number => pids.reduce((sum, pid) => sum + cpuSeconds(pid), 0)
const of = <One>(list: readonly One[], pick: (one: One) => number): number => median(list.map(pick))

type Round = Pick<Outcome, 'lost' | 'repeated'> & { cpu: number; p50: number; p99: number }

/** Distributes a meeting's members round-robin across the nodes. */
async function spread(stage: Stage, { nodes }: NodeGroup, meeting: Meeting): Promise<Crowd[]> {
  const guests = guestsOf(meeting)
  const crowds: Crowd[] = []
  for (const [n, node] of nodes.entries()) {
    const crowd = stage.crowd(targetOf(node))
    await crowd.connect(guests.filter((_, at) => at % nodes.length === n))
    crowds.push(crowd)
  }
  return crowds
}

/** Sends `perSecond` lines across all nodes, and measures latency and total CPU microseconds per delivery. */
async function talk(
  stage: Stage,
  house: NodeGroup,
  {
    crowds,
    meeting,
    perSecond,
    seconds,
  }: { crowds: readonly Crowd[]; meeting: Meeting; perSecond: number; seconds: number },
): Promise<Round> {
  await stage.passTurn()
  const after = await stage.lastId(meeting.id)
  for (const crowd of crowds) await crowd.measure({ 0: after })
  const before = usedBy(house)
  const said = await Promise.all(
    crowds.map(async (crowd, n) => {
      // Simultaneous lines would share writes, which a single node's lines do not.
      await wait((n * 1000) / perSecond)
      return await crowd.speak([0, 1], perSecond / crowds.length / 2, length, seconds)
    }),
  )
  const expected = await stage.expected(
    meeting.id,
    after,
    said.reduce((sum, one) => sum + one, 0),
  )
  const told = await Promise.all(crowds.map((crowd) => crowd.report({ 0: expected })))
  const sum = (pick: (one: (typeof told)[number]) => number): number =>
    told.reduce((all, one) => all + pick(one), 0)
  return {
    cpu: ((usedBy(house) - before) / sum(({ delivered }) => delivered)) * 1e6,
    p50: of(told, ({ p50 }) => p50),
    p99: Math.max(...told.map(({ p99 }) => p99)),
    lost: sum(({ lost }) => lost),
    repeated: sum(({ repeated }) => repeated),
  }
}

export const wrongIn = (
  rounds: readonly Pick<Outcome, 'lost' | 'repeated'>[],
): Pick<Outcome, 'lost' | 'repeated'> => ({
  lost: rounds.reduce((sum, { lost }) => sum + lost, 0),
  repeated: rounds.reduce((sum, { repeated }) => sum + repeated, 0),
})

const attendees = sized(2000, 8)

const tax: Scenario = {
  name: 'nodes-tax',
  about: `${attendees} in one meeting, 20 lines a second, at one node, two and four (with NATS)`,
  async play(stage) {
    const rows = await stage.compare(sized([1, 2, 4], [1, 2]), async (stage, count) => {
      const house = await openNodeGroup(stage, count)
      const meeting = await stage.meeting(attendees)
      const given = { crowds: await spread(stage, house, meeting), meeting, perSecond: 20 }
      // Each node compiles its code first.
      await talk(stage, house, { ...given, perSecond: sized(400, 20), seconds: sized(5, 0.2) })
      const rounds: Round[] = []
      while (rounds.length < sized(5, 1) * stage.rounds)
        rounds.push(await talk(stage, house, { ...given, seconds: sized(1, 0.3) }))
      return { count, rounds }
    })
    const ratios = rows.map(({ rounds }) =>
      median(rounds.map(({ cpu }, n) => cpu / (rows[0]?.rounds[n]?.cpu ?? NaN))),
    )
    const points = (pick: (round: Round) => number) =>
      rows.map(({ count, rounds }) => [count, of(rounds, pick)] as [number, number])
    const x = `nodes, ${attendees.toLocaleString('en')} members in one meeting`
    return {
      figures: Object.fromEntries(
        rows.flatMap(({ count, rounds }, at) => [
          [`nodes ${count}: cpu µs a delivery`, of(rounds, ({ cpu }) => cpu)],
          [`nodes ${count}: the same, of one node's`, ratios[at] ?? NaN],
          [`nodes ${count}: p99 ms`, of(rounds, ({ p99 }) => p99)],
        ]),
      ),
      goals: [
        {
          name: 'cpu a delivery at 1,000 a node, of that at one node',
          value: ratios[1] ?? NaN,
          atMost: 1.05,
        },
      ],
      ...wrongIn(rows.flatMap(({ rounds }) => rounds)),
      plots: [
        {
          title: 'CPU a delivery, of all nodes and the bus, µs',
          x,
          series: [{ name: 'Plenum', points: points(({ cpu }) => cpu) }],
        },
        {
          title: 'From saying to hearing, ms',
          x,
          series: [
            { name: 'p99', points: points(({ p99 }) => p99) },
            { name: 'p50', points: points(({ p50 }) => p50) },
          ],
        },
      ],
    }
  },
}

const latency: Scenario = {
  name: 'nodes-latency',
  about: 'how much later a line is heard at another node than at the one that stores it; 40 lines a second',
  async play(stage) {
    const figures: Record<string, number> = {}
    const wrong: Pick<Outcome, 'lost' | 'repeated'>[] = []
    for (const bus of ['nats', 'postgres'] as const) {
      const house = await openNodeGroup(stage, 2, bus)
      const meeting = await stage.meeting(20)
      const crowds = await spread(stage, house, meeting)
      const [here] = crowds
      const heard: Record<'near' | 'far', Record<'p50' | 'p99', number>>[] = []
      for (let round = 0; round <= stage.rounds; round++) {
        const after = await stage.lastId(meeting.id)
        for (const crowd of crowds) await crowd.measure({ 0: after })
        const said = (await here?.speak([0, 1, 2, 3], 10, length, shortened(4))) ?? 0
        const expected = { 0: await stage.expected(meeting.id, after, said) }
        const [near, far] = await Promise.all(crowds.map((crowd) => crowd.report(expected)))
        if (!near || !far) throw new Error('there are not two nodes')
        wrong.push(near, far)
        // The first one warms up.
        if (round > 0) heard.push({ near, far })
      }
      for (const which of ['p50', 'p99'] as const) {
        figures[`${which} ms later, by ${bus}`] = of(heard, ({ near, far }) => far[which] - near[which])
        figures[`${which} by ${bus}, of that at the same node`] = of(
          heard,
          ({ near, far }) => far[which] / near[which],
        )
      }
      await stage.clear()
    }
    return { figures, goals: [], ...wrongIn(wrong) }
  },
}

const rooms = sized(500, 4)
const size = 4

/** Waits until the database has this many lines from members. */
async function untilStored({ sql }: Stage, count: number): Promise<void> {
  const isStored = async (): Promise<boolean> =>
    (await sql`select from membership_meetingmessagelog where message like 'xxx%'`).count === count
  await until('all lines are stored', isStored, 30_000)
}

const manyRooms: Scenario = {
  name: 'nodes-many-rooms',
  about: `${rooms} meetings of ${size}, a line a second in each, then as fast as they come back: at one node, each at one of two, and each at both`,
  async play(stage) {
    const wrong: Pick<Outcome, 'lost' | 'repeated'>[] = []
    const measuredSeconds = shortened(4) * stage.rounds
    const placements = [
      { count: 1, nodeOf: () => 0 },
      { count: 2, nodeOf: (room: number) => room % 2 },
      { count: 2, nodeOf: (_room: number, member: number) => member % 2 },
    ]
    const [one, hashed, mixed] = await stage.compare(placements, async (stage, { count, nodeOf }) => {
      const meetings = await stage.meetings(rooms, size)
      const house = await openNodeGroup(stage, count)
      const after = await stage.lastIds(meetings)
      const crowds = await Promise.all(
        house.nodes.map(async (node, n) => {
          const guests = meetings
            .flatMap((meeting, room) => guestsOf(meeting, after[room], room))
            .filter(({ room, index }) => nodeOf(room, index) === n)
          const crowd = stage.crowd(targetOf(node))
          // A client knows its own lines by its index, so the crowds must not share any.
          await crowd.connect(guests.map((guest, at) => ({ ...guest, index: at * count + n })))
          // Each meeting has one speaker, on any node.
          const speakers = guests.flatMap(({ index }, at) => (index === 0 ? [at] : []))
          return { crowd, speakers }
        }),
      )
      // The first node claimed the running meetings. Wait for each to move to its members' node.
      if (house.nodes.length > 1) await wait(shortened(5000))
      const speaking = crowds.filter(({ speakers }) => speakers.length > 0)
      // Each node compiles its code first.
      const warm = total(
        await Promise.all(
          speaking.map(({ crowd, speakers }) => crowd.speak(speakers, 4, length, shortened(6))),
        ),
      )
      // A line that arrived between reading the last ids and starting to count would be counted as lost.
      await untilStored(stage, warm)
      const begun = await stage.lastIds(meetings)
      for (const { crowd } of crowds) await crowd.measure(begun)
      let [lines, used] = [0, 0]
      await stage.inSlices(measuredSeconds, 1, async (seconds) => {
        const before = usedBy(house)
        const said = await Promise.all(
          speaking.map(({ crowd, speakers }) => crowd.speak(speakers, 1, length, seconds)),
        )
        lines += total(said)
        used += usedBy(house) - before
      })
      // No line may be in flight when the closed loop begins.
      await untilStored(stage, warm + lines)
      await wait(shortened(1000))
      const pumped = await stage.inSlices(measuredSeconds, 2, async (seconds) =>
        total(await Promise.all(crowds.map(({ crowd }) => crowd.pump(1, length, seconds)))),
      )
      await stage.passTurn()
      const expected = await stage.expectedIn(meetings, begun, 0)
      wrong.push(...(await Promise.all(crowds.map(({ crowd }) => crowd.report(expected)))))
      return { cpu: (used / lines) * 1e6, perSecond: total(pumped) / measuredSeconds }
    })
    if (!one || !hashed || !mixed) throw new Error('nothing was measured')
    return {
      figures: {
        'cpu µs a line, one node': one.cpu,
        'cpu µs a line, each meeting at one of two': hashed.cpu,
        'cpu µs a line, each meeting at both': mixed.cpu,
        'lines a second, one node': one.perSecond,
        'lines a second, each meeting at one of two': hashed.perSecond,
        'lines a second, each meeting at both': mixed.perSecond,
      },
      goals: [
        {
          name: 'lines a second, of those at one node',
          value: hashed.perSecond / one.perSecond,
          atLeast: 0.95,
        },
      ],
      ...wrongIn(wrong),
    }
  },
}

/** The scenarios that measure the overhead of clustering. */
export const nodes: readonly Scenario[] = [tax, latency, manyRooms]
