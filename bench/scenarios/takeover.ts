import { setTimeout as wait } from 'node:timers/promises'
import { forceAfterMs } from '../../src/hub/nodes/timing.ts'
import { join } from '../../test/support/meeting-client.ts'
import { hasNats, startNats } from '../../test/support/nats-server.ts'
import type { Plenum } from '../../test/support/server.ts'
import { median } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import type { Stage } from '../stage.ts'

/** The faults applied to the owning node. */
const faults = {
  drained: (owner: Plenum) => owner.stop(),
  killed: (owner: Plenum) => owner.kill(),
  halted: (owner: Plenum) => Promise.resolve(owner.signal('SIGSTOP')),
}

/** Returns the worst line latency at another node while the owner suffers this fault, in milliseconds. */
async function pause(
  stage: Stage,
  bus: string,
  happen: (owner: Plenum) => Promise<unknown>,
): Promise<number> {
  const start = (): Promise<Plenum> => stage.plenum({ flags: ['-bus', bus], grace: 60 })
  const [owner, other] = [await start(), await start()]
  const meeting = await stage.meeting(2)
  const keys = meeting.members.map(({ id }) => meeting.keys.get(id))
  // The first join decides which node owns the meeting.
  await (await join(owner, meeting.id, keys[0])).next('messages')
  const speaker = await join(other, meeting.id, keys[1], { protocols: ['plenum.v1'] })
  await speaker.next('messages', undefined, 20_000)
  let longest = 0
  let begun = Infinity
  let fault: Promise<unknown> | null = null
  let isOver = false
  for (let n = 0; !isOver || performance.now() < begun + shortened(1000); n++) {
    const id = `line-${n}`
    const said = performance.now()
    for (let isStored = false; !isStored;) {
      speaker.send({ type: 'message', message: id, id })
      isStored = await Promise.race([
        speaker.next('ack', ({ data }) => data.id === id, 60_000).then(() => true),
        speaker.next('error', (frame) => frame.id === id, 60_000).then(() => wait(5, false)),
      ])
    }
    if (fault) longest = Math.max(longest, performance.now() - said)
    if (n !== sized(200, 2)) continue
    begun = performance.now()
    fault = happen(owner).finally(() => (isOver = true))
  }
  await fault
  owner.signal('SIGCONT')
  await Promise.all([owner.kill(), other.kill()])
  return longest
}

export const takeover: Scenario = {
  name: 'takeover',
  about:
    'two nodes; how long somebody at one of them waits who talks while the other one, which owns the meeting, ends',
  async play(stage) {
    const nats = hasNats ? await startNats() : null
    const bus = nats ? `nats://plenum:secret%20word@127.0.0.1:${nats.port}` : 'postgres'
    const figures: Record<string, number> = {}
    try {
      for (const [name, happen] of Object.entries(faults)) {
        const pauses: number[] = []
        for (let round = 0; round < stage.rounds; round++) pauses.push(await pause(stage, bus, happen))
        figures[`ms while it is ${name}`] = median(pauses)
      }
    } finally {
      await nats?.stop()
    }
    const value = (figures['ms while it is halted'] ?? NaN) / forceAfterMs
    const goals = [
      { name: 'while it is halted, of the time that a silent node is given', value, atMost: 1.1 },
    ]
    return { figures, goals, lost: 0, repeated: 0 }
  },
}
