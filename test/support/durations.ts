import { readFileSync, writeFileSync } from 'node:fs'

/** The seconds that a job took, those that it took of a core, and the longest between two of its tests' ends. */
export type Duration = Readonly<{ seconds: number; cpu: number; longestStep: number }>

const file = new URL('../durations.tsv', import.meta.url)
const heading = 'job\tseconds\tof a core\tlongest step'

/** What each job took in the run that `--record` was last given to. */
export function readDurations(): Map<string, Duration> {
  const rows = readFileSync(file, 'utf8').trim().split('\n').slice(1)
  return new Map(
    rows.map((row) => {
      const [job = '', seconds, cpu, longestStep] = row.split('\t')
      return [job, { seconds: Number(seconds), cpu: Number(cpu), longestStep: Number(longestStep) }]
    }),
  )
}

export function writeDurations(durations: ReadonlyMap<string, Duration>): void {
  const rows = Array.from(durations, ([job, { seconds, cpu, longestStep }]) =>
    [job, ...[seconds, cpu, longestStep].map((figure) => Math.ceil(figure))].join('\t'),
  )
  writeFileSync(file, `${[heading, ...rows.toSorted()].join('\n')}\n`)
}
