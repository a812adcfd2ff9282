// Builds dist/plenum.js, unless nothing has changed since this script last did so.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findCommit } from './commit.js'

const stampFile = 'dist/built-from.txt'
const bundle = 'dist/plenum.js'

/** A hash that changes whenever one of these files is written, added or removed. */
function fingerprint(files) {
  const times = files.map((file) => [file, statSync(file, { throwIfNoEntry: false })?.ctimeMs])
  return createHash('sha256').update(JSON.stringify(times)).digest('hex')
}

/** All that the build reads. The container's build gets nothing else, so its list is complete. */
function buildInputs() {
  const filesAt = (path) =>
    statSync(path).isDirectory() ? readdirSync(path).flatMap((name) => filesAt(join(path, name))) : [path]
  const listed = readFileSync('.containerignore', 'utf8').match(/(?<=^!).+/gm) ?? []
  const sources = listed.flatMap(filesAt).filter((file) => !file.endsWith('.test.ts'))
  return [...sources, 'node_modules/.package-lock.json']
}

// This is taken first, so that an edit during the build counts as a change.
const inputs = [process.version, findCommit(), fingerprint(buildInputs())].join(' ')
const stamp = () => `${inputs} ${fingerprint([bundle])}`
if (!existsSync(stampFile) || readFileSync(stampFile, 'utf8') !== stamp()) {
  await import('./build.js')
  writeFileSync(stampFile, stamp())
}
