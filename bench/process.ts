import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import { shortened } from './size.ts'

/** Processor seconds that the threads of a process have used so far, as its scheduler counts them (Linux). */
export function cpuSeconds(pid: number): number {
  const tasks = `/proc/${pid}/task`
  const nanoseconds = readdirSync(tasks).map((task) =>
    Number(readFileSync(`${tasks}/${task}/schedstat`, 'latin1').split(' ')[0]),
  )
  // Only the process's own count, in hundredths of a second, keeps the time of threads that have ended.
  const ticks = readFileSync(`/proc/${pid}/stat`, 'latin1')
    .replace(/^.*\) /s, '')
    .split(' ')
    .slice(11, 13)
  return Math.max(total(nanoseconds) / 1e9, total(ticks.map(Number)) / 100)
}

/** Confines all threads of these processes to one core (Linux). */
export function pin(pids: readonly number[], core: number): void {
  for (const pid of pids)
    execFileSync('taskset', ['--all-tasks', '--cpu-list', '--pid', String(core), String(pid)])
}

/** Resident memory of a process in bytes (Linux). */
export function residentBytes(pid: number): number {
  const kilobytes = /^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]
  return Number(kilobytes) * 1024
}

/** The most resident memory that a process has had, in bytes (Linux). */
export function peakBytes(pid: number): number {
  return Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]) * 1024
}

/** Returns a server's resident memory in bytes, after garbage collection. */
export async function heldBytes(pid: number): Promise<number> {
  process.kill(pid, 'SIGUSR2')
  await wait(shortened(1500))
  return residentBytes(pid)
}

/** Returns the peak resident memory seen during `work`, in bytes, and the result of the work. */
export async function peakResident<Result>(
  pid: number,
  work: Promise<Result>,
): Promise<{ peak: number; result: Result }> {
  let peak = residentBytes(pid)
  let done = false
  const watch = async (): Promise<void> => {
    while (!done) {
      peak = Math.max(peak, residentBytes(pid))
      await wait(20)
    }
  }
  const watching = watch()
  try {
    return { result: await work, peak }
  } finally {
    done = true
    await watching
  }
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = sorted.length >> 1
  return sorted.length % 2 === 1
    ? (sorted[middle] ?? NaN)
    : ((sorted[middle - 1] ?? NaN) + (sorted[middle] ?? NaN)) / 2
}

export const total = (values: readonly number[]): number => values.reduce((sum, one) => sum + one, 0)
