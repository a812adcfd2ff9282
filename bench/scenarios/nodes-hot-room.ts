import { hasNats, startNats } from '../../test/support/nats-server.ts'
import type { Target } from '../client.ts'
import { cpuSeconds, median, pin, total } from '../process.ts'
import type { RelayFloor } from '../relay-floor.ts'
import type { Outcome, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { guestsOf, type Meeting, type Stage, targetOf } from '../stage.ts'
import { openNodeGroup, wrongIn } from './nodes.ts'

const length = 60
const roundSeconds = sized(4, 0.2)
/** With this many lines in flight a commit has hundreds. */
const inFlight = sized(50, 1)

/** `bare` is bench/relay-floor.ts; `apart` is Plenum with the owner and its database on a core of their own. */
type Variant = Readonly<{ count: number; kind: 'shared' | 'apart' | 'bare' }>

/** The owner comes first in both lists; `pids` includes the bus. */
type Servers = Readonly<{ targets: readonly Target[]; pids: readonly number[] }>

async function openPlenum(stage: Stage, count: number): Promise<Servers> {
  const { nodes, pids } = await openNodeGroup(stage, count)
  return { targets: nodes.map(targetOf), pids }
}

async function openBare(stage: Stage, count: number, { id, members }: Meeting): Promise<Servers> {
  const nats = count > 1 ? await startNats() : null
  if (nats) stage.after(() => nats.stop())
  const floors = await Promise.all(
    (['owner', 'follower'] as const).slice(0, count).map((role) => {
      const place = { database: stage.database, meeting: id, sender: members[0]?.id ?? 0 }
      const given: RelayFloor = { role, ...place, nats: nats?.port ?? null }
      return stage.floor(JSON.stringify(given), 'relayFloor')
    }),
  )
  const pids = [...floors, ...(nats ? [nats] : [])].map(({ pid }) => pid)
  return { targets: floors.map(({ target }) => target), pids }
}

async function playVariant(stage: Stage, { count, kind }: Variant) {
  const meeting = await stage.meeting(21)
  const { targets, pids } = await (kind === 'bare'
    ? openBare(stage, count, meeting)
    : openPlenum(stage, count))
  const [chair, ...others] = guestsOf(meeting).map((one) =>
    kind === 'bare' ? { ...one, historyEnd: -1 } : one,
  )
  const [owner, other = owner] = targets
  if (!chair || !owner || !other) throw new Error('there are no nodes')
  // The first join decides which node owns the meeting.
  const listener = stage.crowd(owner)
  await listener.connect([{ ...chair, index: 0 }])
  const crowd = stage.crowd(other)
  await crowd.connect(others.map((guest, index) => ({ ...guest, index })))
  // Code that runs once per commit is compiled only after several seconds.
  await crowd.pump(inFlight, length, sized(10, 0.1))
  if (kind === 'apart') {
    // As on two machines: the other node, the bus and the load take no time from the owner and its database.
    const sessions = await stage.sql<{ pid: number }[]>`
      select pid from pg_stat_activity where backend_type = 'client backend'`
    pin([...pids, crowd.pid, listener.pid], 1)
    pin([...pids.slice(0, 1), ...sessions.map(({ pid }) => pid)], 0)
  }
  await stage.passTurn()
  const used = (): number => total(pids.map((pid) => cpuSeconds(pid)))
  const rounds: (Pick<Outcome, 'lost' | 'repeated'> & { perSecond: number; cpu: number })[] = []
  while (rounds.length < stage.rounds) {
    const after = await stage.lastId(meeting.id)
    await crowd.measure({ 0: after })
    const before = used()
    const lines = total(
      await stage.inSlices(roundSeconds, 1, (seconds) => crowd.pump(inFlight, length, seconds)),
    )
    const cpu = ((used() - before) / lines) * 1e6
    const { lost, repeated } = await crowd.report({ 0: await stage.expected(meeting.id, after) })
    rounds.push({ lost, repeated, perSecond: lines / roundSeconds, cpu })
  }
  return {
    perSecond: total(rounds.map(({ perSecond }) => perSecond)) / rounds.length,
    cpu: median(rounds.map(({ cpu }) => cpu)),
    ...wrongIn(rounds),
  }
}

export const nodesHotRoom: Scenario = {
  name: 'nodes-hot-room',
  about:
    `20 attendees, each with ${inFlight} lines in flight: at one node, and all of them at another than the one that has ` +
    'the meeting; floor: the same with bare servers',
  async play(stage) {
    const kinds: Variant['kind'][] = hasNats ? ['shared', 'apart', 'bare'] : ['shared', 'apart']
    const variants = kinds.flatMap((kind) => [1, 2].map((count) => ({ count, kind })))
    const results = await stage.compare(variants, playVariant)
    const [one, two, oneApart, twoApart, oneBare, twoBare] = results
    if (!one || !two || !oneApart || !twoApart) throw new Error('nothing was measured')
    return {
      figures: {
        'lines a second, one node': one.perSecond,
        'lines a second, by way of another': two.perSecond,
        'lines a second, one node, cores apart': oneApart.perSecond,
        'lines a second, by way of another, cores apart': twoApart.perSecond,
        'by way of another, of those at one node': two.perSecond / one.perSecond,
        'the same, cores apart': twoApart.perSecond / oneApart.perSecond,
        'cpu µs a line, one node': one.cpu,
        'cpu µs a line, both and the bus': two.cpu,
        ...(oneBare &&
          twoBare && {
            'floor: lines a second, one node': oneBare.perSecond,
            'floor: by way of another, of those at one node': twoBare.perSecond / oneBare.perSecond,
          }),
      },
      goals: [],
      ...wrongIn(results),
    }
  },
}
