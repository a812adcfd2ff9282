import process from 'node:process'

export type Memory = Readonly<{ residentBytes: number; heapBytes: number }>

let last: Memory = { residentBytes: 0, heapBytes: 0 }

/** This process's memory usage. If file descriptors have run out, it returns the last known values. */
export function memoryInUse(): Memory {
  try {
    const { rss, heapUsed } = process.memoryUsage()
    last = { residentBytes: rss, heapBytes: heapUsed }
  } catch {
    // EMFILE or ENFILE: a metric is not worth crashing for.
  }
  return last
}
