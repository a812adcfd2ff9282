// The builds of `npm run dev`. Only the pieces that hold a changed file are built again.
import { readdirSync, watch } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { compressHastily } from './compress.js'
import { buildConstants } from './constants.js'
import { buildProgram } from './program.js'

const isSource = (file) => /(?<!\.test)\.(tsx?|css|json|md)$/.test(file)

/** A piece is one build's result, a list of them, or one with `parts`. */
const holds = (piece, file) =>
  [piece, piece.parts ?? []].flat().some(({ metafile }) => metafile && file in metafile.inputs)

/** Translations, the manual and new files are among no piece's inputs, so they drop all. */
function dropOutdated(pieces, files) {
  const outdated = files.map((file) => [...pieces.keys()].filter((name) => holds(pieces.get(name), file)))
  if (outdated.some((names) => names.length === 0)) pieces.clear()
  for (const name of outdated.flat()) pieces.delete(name)
}

async function writeBundle(bundle, pieces) {
  async function reuse(name, make) {
    if (!pieces.has(name)) pieces.set(name, await make())
    return pieces.get(name)
  }
  const { constants } = await buildConstants(reuse)
  // The constants stand outside the server's code, so that a changed page leaves that as it is.
  const { script } = await reuse('server', () => buildProgram({ constants: '' }))
  await mkdir(dirname(bundle), { recursive: true })
  await writeFile(bundle, constants + script.replace(/^#!.*/, ''))
}

/** Watches each folder by itself: on Linux, Node's recursive watch loses a file that an editor saves by renaming. */
function watchFolders(folder, onChange) {
  const inner = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory())
  return [
    watch(folder, (_event, name) => onChange(join(folder, name ?? ''))),
    ...inner.flatMap(({ name }) => watchFolders(join(folder, name), onChange)),
  ]
}

export async function* watchBuilds(bundle) {
  compressHastily()
  const pieces = new Map()
  const changed = new Set()
  const note = (file) => isSource(file) && changed.add(file)
  let watchers = []
  for (;;) {
    const begun = performance.now()
    // A change may have added folders.
    const former = watchers
    watchers = ['src', 'docs'].flatMap((folder) => watchFolders(folder, note))
    for (const watcher of former) watcher.close()
    try {
      await writeBundle(bundle, pieces)
      yield begun
    } catch (error) {
      // esbuild prints its own errors.
      console.error(`${error.errors ? '' : `${error.message}\n`}The build failed, and waits for a change.`)
    }
    while (changed.size === 0) await wait(50)
    dropOutdated(pieces, [...changed])
    changed.clear()
  }
}
