import { existsSync, readdirSync, readFileSync } from 'node:fs'

/** The CPU seconds of a process itself, and of the ended children that it has waited for. */
export type Usage = Readonly<{ pid: number; parent: number; own: number; waited: number }>
type Tracked = { usage: Usage; children: Tracked[] }

/** Linux counts in hundredths of a second on every machine. */
const ticksPerSecond = 100

/** Without /proc, a process can count only itself. */
export const seesAllProcesses = existsSync('/proc/self/stat')

function readUsage(pid: number): Usage | null {
  try {
    // The name in the second field may have spaces, so the array starts at the third (proc(5)).
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ') ?? []
    const secondsAt = (at: number): number => (Number(fields[at]) + Number(fields[at + 1])) / ticksPerSecond
    return { pid, parent: Number(fields[1]), own: secondsAt(11), waited: secondsAt(13) }
  } catch {
    return null
  }
}

export function ownUsage(): Usage {
  const { user, system } = process.cpuUsage()
  const { pid, ppid: parent } = process
  return readUsage(pid) ?? { pid, parent, own: (user + system) / 1e6, waited: 0 }
}

/**
 * Counts the CPU time of this process and all its descendants. The kernel adds a child's time to its parent's only if
 * the parent waits for it, and so loses Chromium's renderers. Samples see those, but miss each process's last moment.
 * For the children of each process, the larger of the two figures is taken.
 */
export class CpuMeter {
  readonly #root: Tracked = { usage: ownUsage(), children: [] }
  /** The processes of the last sample. Those that do not descend from this one are null. */
  #alive = new Map<number, Tracked | null>([[process.pid, this.#root]])

  sample(): void {
    if (!seesAllProcesses) return
    const before = this.#alive
    this.#alive = new Map()
    for (const name of readdirSync('/proc')) if (/^\d+$/.test(name)) this.#visit(Number(name), before)
  }

  /** Takes what a child of this process has reported at its exit. */
  takeReport(usage: Usage): void {
    const child = this.#child(usage.pid)
    if (child) child.usage = usage
    else this.#root.children.push({ usage, children: [] })
  }

  /** The seconds of a child of this process, with its descendants. */
  secondsOf(pid: number): number {
    const child = this.#child(pid)
    return child ? treeSeconds(child) : 0
  }

  get seconds(): number {
    return treeSeconds(this.#root)
  }

  #child(pid: number): Tracked | undefined {
    return this.#root.children.findLast(({ usage }) => usage.pid === pid)
  }

  #visit(pid: number, before: ReadonlyMap<number, Tracked | null>): Tracked | null {
    if (this.#alive.has(pid)) return this.#alive.get(pid) ?? null
    let tracked = before.get(pid)
    const usage = tracked === null ? null : readUsage(pid)
    if (usage && tracked) tracked.usage = usage
    else if (usage) {
      const parent = this.#visit(usage.parent, before)
      parent?.children.push((tracked = { usage, children: [] }))
    }
    this.#alive.set(pid, tracked ?? null)
    return tracked ?? null
  }
}

function treeSeconds({ usage, children }: Tracked): number {
  const sampled = children.reduce((sum, child) => sum + treeSeconds(child), 0)
  return usage.own + Math.max(usage.waited, sampled)
}
