import assert from 'node:assert/strict'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { builtBundle } from './server.ts'

/** A modified build of the server, and a function that removes it. */
export type ChangedBundle = { bundle: string; remove: () => Promise<void> }

/** Copies the built server with one replacement in its text. The arguments are those of `String.replace`. */
export async function changeBundle(place: RegExp, instead: string): Promise<ChangedBundle> {
  const built = await readFile(builtBundle, 'utf8')
  const changed = built.replace(place, instead)
  assert.notEqual(changed, built, `the built server has no such place: ${place}`)
  const folder = await mkdtemp(join(tmpdir(), 'plenum-changed-'))
  const bundle = join(folder, 'plenum.js')
  await writeFile(bundle, changed)
  return { bundle, remove: () => rm(folder, { recursive: true }) }
}
