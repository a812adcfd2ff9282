import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findCommit } from '../../build/commit.js'
import { runScript } from './check.ts'

const stampFile = 'dist/built-from.txt'
const bundle = 'dist/plenum.js'

/** A hash that changes whenever one of these files is written, added or removed. */
function fingerprint(files: readonly string[]): string {
  const times = files.map((file) => [file, statSync(file, { throwIfNoEntry: false })?.ctimeMs])
  return createHash('sha256').update(JSON.stringify(times)).digest('hex')
}

/** All that the build reads. The container's build gets nothing else, so its list is complete. */
function buildInputs(): string[] {
  const filesAt = (path: string): string[] =>
    statSync(path).isDirectory() ? readdirSync(path).flatMap((name) => filesAt(join(path, name))) : [path]
  const listed = readFileSync('.containerignore', 'utf8').match(/(?<=^!).+/gm) ?? []
  const sources = listed.flatMap(filesAt).filter((file) => !file.endsWith('.test.ts'))
  return [...sources, 'node_modules/.package-lock.json']
}

/** Builds the server unless nothing has changed since this last did so. Resolves to whether the build is good. */
export async function buildIfChanged(): Promise<boolean> {
  // This is taken first, so that an edit during the build counts as a change.
  const inputs = [process.version, findCommit(), fingerprint(buildInputs())].join(' ')
  const stamp = (): string => `${inputs} ${fingerprint([bundle])}`
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp()) return true
  if (!(await runScript('build'))) return false
  writeFileSync(stampFile, stamp())
  return true
}
