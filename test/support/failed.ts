import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'

// Not in node_modules, which `.ci/run` replaces.
const usualFile = 'dist/failed-tests.json'

/** The runs (`runName()`) that have not passed since they were last chosen. */
export const readFailed = (file = usualFile): string[] =>
  existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as string[]) : []

/** A run that was interrupted counts as failed, so that `--failed` completes it. */
export function noteResults(chosen: readonly string[], passed: ReadonlySet<string>, file = usualFile): void {
  const failed = [...new Set([...readFailed(file), ...chosen])].filter((run) => !passed.has(run))
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, JSON.stringify(failed))
}

/** Throws once for failed files that are gone, as they may still fail under another name. */
export function forgetMissingRuns(present: readonly string[], file = usualFile): void {
  const missing = readFailed(file).filter((run) => !present.includes(run))
  if (missing.length === 0) return
  noteResults([], new Set(missing), file)
  throw new Error(`These failed and are gone. Run any that has moved by its new name:\n${missing.join('\n')}`)
}
