import { readFileSync, writeFileSync } from 'node:fs'

/** The seconds that a job took, and the CPU seconds of all its processes. */
export type Duration = Readonly<{ seconds: number; cpu: number }>

const file = new URL('../durations.tsv', import.meta.url)
const heading = 'job\tseconds\tof a core'

/** What each job took in the run that `--record` was last given to. It only decides the order of the jobs. */
export function readDurations(): Map<string, Duration> {
  const rows = readFileSync(file, 'utf8').trim().split('\n').slice(1)
  return new Map(
    rows.map((row) => {
      const [job = '', seconds, cpu] = row.split('\t')
      return [job, { seconds: Number(seconds), cpu: Number(cpu) }]
    }),
  )
}

export function writeDurations(durations: ReadonlyMap<string, Duration>): void {
  const rows = Array.from(durations, ([job, { seconds, cpu }]) =>
    [job, ...[seconds, cpu].map((figure) => Math.ceil(figure))].join('\t'),
  )
  writeFileSync(file, `${[heading, ...rows.toSorted()].join('\n')}\n`)
}
