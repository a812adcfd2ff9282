import { availableParallelism, cpus } from 'node:os'

/** Changing this work makes the figures of earlier runs incomparable. */
function timeFixedWork(): number {
  const before = process.cpuUsage()
  for (let round = 0; round < 100; round++) {
    const rows = Array.from({ length: 2000 }, (_, id) => ({ id, name: `member ${(id * 7919) % 2003}` }))
    const copy = JSON.parse(JSON.stringify(rows)) as typeof rows
    copy.sort((a, b) => (a.name < b.name ? -1 : 1))
  }
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

/** The milliseconds of CPU that this machine needs for a fixed piece of work. */
export const measureFixedWork = (): number => Math.min(timeFixedWork(), timeFixedWork(), timeFixedWork())

/** Names the processor and its speed, so that runs on different machines can be compared. */
export function describeMachine(fixedWorkMs: number): string {
  const processor = `${availableParallelism()} cores of ${cpus()[0]?.model.trim() ?? 'an unknown processor'}`
  return `${processor}, Node ${process.versions.node}; a fixed piece of work takes ${fixedWorkMs.toFixed(0)} ms of CPU`
}
