import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'

const project = new URL('../', import.meta.url)

/**
 * Throws where a file in node_modules is not what the patches below `root` make of it (patch-package does, after each
 * `npm ci` that runs scripts). postgres.js without its patch does not look broken, but sessions lack their settings.
 */
export function checkPatches(root = project) {
  for (const { name, path, hash } of patchedFiles(root))
    if (!blobHash(readFileSync(new URL(path, root))).startsWith(hash))
      throw new Error(
        `${path} is not as patches/${name} leaves it: run npm run prepare, or npm ci where that does not help`,
      )
}

/** Throws if a patch changes a file that esbuild did not take, as when a package has several builds of it. */
export function checkPatchesBundled({ inputs }) {
  for (const { name, path } of patchedFiles(project))
    if (!Object.keys(inputs).some((input) => input.endsWith(path)))
      throw new Error(`patches/${name} changes ${path}, which is not in the bundle`)
}

function* patchedFiles(root) {
  const patches = new URL('patches/', root)
  for (const name of readdirSync(patches)) {
    const patch = readFileSync(new URL(name, patches), 'utf8')
    // Git's own names for a file's content, before and after.
    for (const [, path, hash] of patch.matchAll(/^diff --git a\/(\S+) .*\nindex \w+\.\.(\w+)/gm))
      yield { name, path, hash }
  }
}

function blobHash(content) {
  return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex')
}
