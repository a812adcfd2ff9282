import { setTimeout as wait } from 'node:timers/promises'
import { Deadline } from './timeouts.ts'
import { currentRuntime, denoPermissions } from './server.ts'
import type { Plenum, PlenumOptions } from './server.ts'

/** The classes whose instances belong to a connection, and must be garbage once it has ended. */
export const kinds = ['IncomingMessage', 'ServerResponse', 'Socket', 'Client', 'Timeout'] as const

type Kind = (typeof kinds)[number]

/** The object count per kind, and the total live memory. */
export type HeapCount = Record<Kind | 'MiB', number>

interface Snapshot {
  snapshot: { meta: { node_fields: string[]; node_types: [string[], ...unknown[]] } }
  nodes: number[]
  strings: string[]
}

/** Returns the server options needed to count heap objects. */
export function countable(
  profileListen: string,
  flags: string[] = [],
): Pick<PlenumOptions, 'flags' | 'runtimeFlags'> {
  const permissions = denoPermissions.map((one) =>
    one.startsWith('--allow-sys=') ? `${one},inspector` : one,
  )
  return {
    flags: [...flags, '-profilelisten', profileListen],
    ...(currentRuntime() === 'deno' ? { runtimeFlags: permissions } : {}),
  }
}

/** Counts live objects in a heap snapshot from the server's -profilelisten address, which collects garbage first. */
export async function countHeap(profileListen: string): Promise<HeapCount> {
  const { snapshot, nodes, strings } = await fetchSnapshot(profileListen)
  const { node_fields: fields, node_types: types } = snapshot.meta
  const at = (field: string): number => fields.indexOf(field)
  const object = types[0].indexOf('object')
  const counts = new Map(kinds.map((kind) => [strings.indexOf(kind), { kind, count: 0 }]))
  let bytes = 0
  for (let node = 0; node < nodes.length; node += fields.length) {
    bytes += nodes[node + at('self_size')]!
    const counted = nodes[node + at('type')] === object && counts.get(nodes[node + at('name')]!)
    if (counted) counted.count++
  }
  const found = Object.fromEntries(Array.from(counts.values(), ({ kind, count }) => [kind, count]))
  return { ...(found as Record<Kind, number>), MiB: bytes / 2 ** 20 }
}

/**
 * Counts until `complain` returns null, or fails with its text after the scaled timeout. The pauses grow, because each
 * snapshot blocks the server for seconds.
 */
export async function settledHeap(
  profileListen: string,
  milliseconds: number,
  complain: (count: HeapCount) => string | null | Promise<string | null>,
): Promise<HeapCount> {
  const deadline = new Deadline(milliseconds)
  for (let pauseMs = 2000; ; pauseMs *= 2) {
    await wait(Math.min(pauseMs, 30_000))
    const count = await countHeap(profileListen)
    const complaint = await complain(count)
    if (complaint === null) return count
    if (deadline.isOver) throw new Error(complaint)
  }
}

/** Returns the number of websockets that the server reports. */
export async function connectionsOf(plenum: Plenum): Promise<number> {
  const { body } = await plenum.get('/metrics')
  return Number(/^plenum_connections (\d+)$/m.exec(body)?.[1])
}

async function fetchSnapshot(profileListen: string): Promise<Snapshot> {
  const response = await fetch(`http://${profileListen}/debug/pprof/heap`)
  if (!response.ok) throw new Error(await response.text())
  return (await response.json()) as Snapshot
}
