import { setTimeout as wait } from 'node:timers/promises'
import type { Plenum } from '../../test/support/server.ts'
import type { Target } from '../client.ts'
import type { Crowd, Guest } from '../crowd.ts'
import { cpuSeconds, heldBytes, residentBytes } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { bareGuests, guestsOf, type Stage, targetOf } from '../stage.ts'

const attendees = sized(5000, 5)
const seconds = sized(10, 0.2)

async function heapBytes(plenum: Plenum): Promise<number> {
  return Number(/^\w*nodejs_heap_size_used_bytes (\d+)/m.exec((await plenum.get('/metrics')).body)?.[1])
}

/** Measures the bytes per connection: the memory retained, and the growth of the process. */
async function memoryEach(
  stage: Stage,
  { pid, target }: { pid: number; target: Target },
  guests: Guest[],
): Promise<{ held: number; resident: number; crowd: Crowd }> {
  const crowd = stage.crowd(target)
  const empty = await heldBytes(pid)
  await crowd.connect(guests)
  await wait(shortened(2000))
  const resident = (residentBytes(pid) - empty) / guests.length
  return { resident, held: ((await heldBytes(pid)) - empty) / guests.length, crowd }
}

export const idle: Scenario = {
  name: 'idle',
  about: '5,000 attendees who are silent',
  async play(stage) {
    const bare = await memoryEach(stage, await stage.floor(), bareGuests(attendees))
    const meeting = await stage.meeting(attendees)
    const plenum = await stage.plenum()
    const { pid } = plenum
    // Resident memory includes what the allocator keeps of freed buffers, which differs by half from run to run.
    await heldBytes(pid)
    const emptyHeap = await heapBytes(plenum)
    const { crowd, ...each } = await memoryEach(stage, { pid, target: targetOf(plenum) }, guestsOf(meeting))
    const heap = ((await heapBytes(plenum)) - emptyHeap) / attendees
    // The last clients to join are still reading the record, so they are not idle yet.
    await crowd.report({ 0: await stage.expected(meeting.id, 0) })
    const after = await stage.lastId(meeting.id)
    await crowd.measure({ 0: after })
    const before = cpuSeconds(plenum.pid)
    await wait(seconds * 1000)
    const share = (cpuSeconds(plenum.pid) - before) / seconds
    const { lost, repeated, ended } = await crowd.report({ 0: await stage.expected(meeting.id, after) })
    return {
      figures: {
        'KiB a connection': each.held / 1024,
        'KiB a connection, floor': bare.held / 1024,
        'memory a connection, of the floor': each.held / bare.held,
        'KiB a connection, of the heap': heap / 1024,
        'KiB a connection, with garbage': each.resident / 1024,
        'KiB a connection, with garbage, floor': bare.resident / 1024,
        'cpu of a core, %': share * 100,
        'memory MB': residentBytes(plenum.pid) / 2 ** 20,
        'connections that ended': ended,
      },
      goals: [],
      lost,
      repeated,
    }
  },
}
