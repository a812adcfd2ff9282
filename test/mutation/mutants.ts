import { readFileSync } from 'node:fs'
import { Instrumenter } from '@stryker-mutator/instrumenter'
import { Random } from '../support/random.ts'

/** Lines and columns count from 0. */
type Position = { line: number; column: number }
type Range = { start: Position; end: Position }
export type Mutant = { id: string; fileName: string; location: Range; replacement: string }
type Instrumented = { mutants: readonly Mutant[]; sources: Map<string, string> }

const silentLog = { debug() {}, info() {}, warn: console.warn, isDebugEnabled: () => false }

async function instrument(
  files: readonly string[],
  rangesOf: (file: string) => Range[] | true,
): Promise<Instrumented> {
  const result = await new Instrumenter(silentLog).instrument(
    files.map((name) => ({ name, content: readFileSync(name, 'utf8'), mutate: rangesOf(name) })),
    { plugins: null, excludedMutations: [], ignorers: [] },
  )
  return {
    mutants: result.mutants,
    sources: new Map(result.files.map(({ name, content }) => [name, content])),
  }
}

const keyOf = ({ fileName, location, replacement }: Mutant): string =>
  JSON.stringify([fileName, location, replacement])

/** Draws from all changes that Stryker can make to these files. The returned sources have a switch for each drawn one. */
export async function drawMutants(
  files: readonly string[],
  size: number,
  seed: number,
): Promise<Instrumented & { total: number }> {
  const all = await instrument(files, () => true)
  const drawn = new Random(seed).shuffled(all.mutants).slice(0, size)
  // With a switch for every possible change, the tests would take several times as long.
  const { mutants, sources } = await instrument(
    [...new Set(drawn.map(({ fileName }) => fileName))].toSorted(),
    (file) => drawn.filter(({ fileName }) => fileName === file).map(({ location }) => location),
  )
  const keys = new Set(drawn.map(keyOf))
  return { mutants: mutants.filter((mutant) => keys.has(keyOf(mutant))), sources, total: all.mutants.length }
}

export function describeMutant({ fileName, location: { start, end }, replacement }: Mutant): string {
  const line = readFileSync(fileName, 'utf8').split('\n')[start.line]
  const original =
    start.line === end.line ? line.slice(start.column, end.column) : `${line.slice(start.column)}…`
  return `${fileName}:${start.line + 1}:${start.column + 1}  ${original}  →  ${replacement.replaceAll(/\s+/g, ' ')}`
}
