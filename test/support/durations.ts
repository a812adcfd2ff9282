import { readFileSync, writeFileSync } from 'node:fs'

/** The seconds that a job took, and the CPU seconds of all its processes. `fixedWorkMs` tells how slow its machine was; 0 is unknown. */
export type Duration = Readonly<{ seconds: number; cpu: number; fixedWorkMs: number }>

const file = new URL('../durations.tsv', import.meta.url)
const heading = 'job\tseconds\tof a core\tms for the fixed work'

/** What each job took in the run that `--record` was last given to. The runner orders the jobs by it. */
export function readDurations(): Map<string, Duration> {
  const rows = readFileSync(file, 'utf8').trim().split('\n').slice(1)
  return new Map(
    rows.map((row) => {
      const [job = '', seconds, cpu, fixedWorkMs = 0] = row.split('\t')
      return [job, { seconds: Number(seconds), cpu: Number(cpu), fixedWorkMs: Number(fixedWorkMs) }]
    }),
  )
}

export function writeDurations(durations: ReadonlyMap<string, Duration>): void {
  const rows = Array.from(durations, ([job, { seconds, cpu, fixedWorkMs }]) =>
    [job, ...[seconds, cpu, fixedWorkMs].map((figure) => Math.ceil(figure))].join('\t'),
  )
  writeFileSync(file, `${[heading, ...rows.toSorted()].join('\n')}\n`)
}
