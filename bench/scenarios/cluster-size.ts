import { setTimeout as wait } from 'node:timers/promises'
import { attendeeOf, meetingOf, teaPoll } from '../../test/support/view.ts'
import { hasNats, startNats } from '../../test/support/nats-server.ts'
import type { Plenum } from '../../test/support/server.ts'
import { BatchLimit } from '../../src/hub/batch-limit.ts'
import { meetingCodec } from '../../src/meeting/live/codec.ts'
import { due, nextDue } from '../../src/meeting/commands/due.ts'
import { cpuSeconds, heldBytes } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { guestsOf, type Stage, targetOf } from '../stage.ts'

/** The extrapolated setup: one meeting of this size, on ten machines with a node on each of eight cores. */
const members = sized(200_000, 200)
const nodes = 10 * 8
/** The share of a core that a node may use under sustained load. */
const load = 0.7

/** The other nodes consider a node lost if it blocks for this long. */
const silentMs = 1900

/** The size of the measured sample. */
const attendees = sized(1000, 6)
const lines = 40

/** CPU seconds for the same work on the owner, the members' node, and a node that only listens. */
type Costs = Readonly<Record<'owner' | 'door' | 'listener', number>>

/** Measures three nodes, with all members on the second. */
async function measure(stage: Stage, bus: string) {
  const start = (): Promise<Plenum> => stage.plenum({ flags: ['-bus', bus, '-crowd', '100'], grace: 60 })
  const [owner, door, listener] = [await start(), await start(), await start()]
  const meeting = await stage.meeting(attendees + 2)
  const [chair, onlooker, ...others] = guestsOf(meeting)
  if (!chair || !onlooker) throw new Error('the meeting is too small')
  const at = (node: Plenum) => stage.crowd(targetOf(node))
  // The first join decides which node owns the meeting.
  const chairs = at(owner)
  await chairs.connect([{ ...chair, index: 0 }])
  await at(listener).connect([{ ...onlooker, index: 0 }])
  const crowd = at(door)
  const costOf = async (work: () => Promise<unknown>): Promise<Costs> => {
    const pids = [owner, door, listener].map(({ pid }) => pid)
    const before = pids.map(cpuSeconds)
    await work()
    await wait(shortened(500))
    const [first = 0, second = 0, third = 0] = pids.map((pid, n) => cpuSeconds(pid) - (before[n] ?? 0))
    return { owner: first, door: second, listener: third }
  }
  const memory = await heldBytes(listener.pid)
  const entry = await costOf(() => crowd.connect(others.map((guest, index) => ({ ...guest, index }))))
  const held = ((await heldBytes(listener.pid)) - memory) / attendees
  const line = await costOf(() => crowd.speak([0, 1, 2, 3], lines / 16, 60, shortened(4)))
  await chairs.command(0, { type: 'newpoll', question: 'Is it so?', answers: ['Yes', 'No'], minutes: 5 })
  await wait(shortened(500))
  const vote = await costOf(async () => {
    for (let n = 0; n < attendees; n++)
      await crowd.command(n, { type: 'vote', question: 'Is it so?', vote: n % 2 })
  })
  return { entry, line, vote, held }
}

async function measureNodes(stage: Stage): ReturnType<typeof measure> {
  const nats = hasNats ? await startNats() : null
  try {
    return await measure(stage, nats ? `nats://plenum:secret%20word@127.0.0.1:${nats.port}` : 'postgres')
  } finally {
    await stage.clear()
    await nats?.stop()
  }
}

/** Measures the extra cost of a commit in a meeting of this size, and the cost of a snapshot for another node. */
function measureView() {
  const meeting = meetingOf({
    attendees: Array.from({ length: members }, (_, n) => attendeeOf(n + 1)),
    poll: teaPoll([], { endsAt: 1e9 }),
  })
  const timeOf = (work: () => void, times: number): number => {
    const before = process.cpuUsage()
    for (let n = 0; n < times; n++) work()
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1000 / times
  }
  const postponed = new Map<string, number>()
  const batchLimit = new BatchLimit()
  const commit = timeOf(() => {
    due(meeting, 0, postponed, batchLimit, 0)
    nextDue(meeting, postponed, 0)
  }, 20)
  let text = ''
  const pack = timeOf(() => (text = JSON.stringify(meetingCodec.view(meeting, 0))), 1)
  const unpack = timeOf(() => void meetingCodec.viewFrom(JSON.parse(text), 0), 1)
  return { commit, pack, unpack, bytes: text.length }
}

export const clusterSize: Scenario = {
  name: 'cluster-size',
  about: `what ${members.toLocaleString('en')} in one meeting on ten machines of eight cores need, by what three nodes and ${attendees} need`,
  async play(stage) {
    const { entry, line, vote, held } = await measureNodes(stage)
    const view = measureView()
    /** CPU seconds for one action per member, on the owner and on another node with its share of the members. */
    const inAll = ({ owner, door, listener }: Costs) => ({
      owner: (owner / attendees) * members,
      other: ((door - listener) / attendees) * (members / nodes) + (listener / attendees) * members,
    })
    const [entries, votes] = [inAll(entry), inAll(vote)]
    const aLine = {
      owner: line.owner / lines + view.commit / 1000,
      other: (((line.door - line.listener) / lines) * (members / nodes)) / attendees + line.listener / lines,
    }
    const longest = ({ owner, other }: { owner: number; other: number }): number =>
      Math.max(owner, other) / load
    return {
      figures: {
        'µs of the owner for an entry': (entry.owner / attendees) * 1e6,
        'µs of the node where they enter': (entry.door / attendees) * 1e6,
        'µs of each other node': (entry.listener / attendees) * 1e6,
        'µs of the owner for a vote': (vote.owner / attendees) * 1e6,
        'µs of the voter’s node': (vote.door / attendees) * 1e6,
        'µs of each other node for a vote': (vote.listener / attendees) * 1e6,
        'bytes of each node for a member elsewhere': held,
        'calculated: ms a commit takes more of the owner': view.commit,
        'calculated: ms to say how the meeting is, to hear it': Math.max(view.pack, view.unpack),
        'calculated: MB of that': view.bytes / 2 ** 20,
        'calculated: minutes in which all can enter': longest(entries) / 60,
        'calculated: minutes in which all can vote': longest(votes) / 60,
        'calculated: ms of each node for a line': aLine.other * 1000,
        'calculated: lines a second': load / Math.max(aLine.owner, aLine.other),
        'calculated: members at most': (members * silentMs) / Math.max(view.pack, view.unpack),
        'calculated: MB of each node for members elsewhere': (held * members) / 2 ** 20,
      },
      goals: [],
      lost: 0,
      repeated: 0,
    }
  },
}
