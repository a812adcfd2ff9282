import { readFileSync } from 'node:fs'

/** Linux counts in hundredths of a second on every machine. */
const ticksPerSecond = 100

/**
 * Returns the CPU seconds used by this process and all its exited children, or without /proc by this process
 * alone.
 */
export function cpuSeconds(): number {
  try {
    // The name in the second field may have spaces.
    const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ') ?? []
    // utime, stime, cutime and cstime (proc(5)); the array starts at the file's third field.
    return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) / ticksPerSecond, 0)
  } catch {
    const { user, system } = process.cpuUsage()
    return (user + system) / 1e6
  }
}
