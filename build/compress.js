import { createHash } from 'node:crypto'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { promisify } from 'node:util'
import { brotliCompress, constants } from 'node:zlib'

const folder = 'node_modules/.cache/brotli'
const hashBytes = 32

let isHasty = false

/** From now on, speed counts for more than size. */
export function compressHastily() {
  isHasty = true
}

/**
 * Compresses by Brotli. That takes most of a build's time, so the last result for each `name` is kept for the next build,
 * behind a hash of itself and of what it was made from.
 */
export async function compress(name, text, options = {}) {
  if (isHasty)
    return await promisify(brotliCompress)(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 1 } })
  const how = JSON.stringify([process.versions.brotli, options])
  const hashOf = (bytes) => createHash('sha256').update(how).update(text).update(bytes).digest()
  const file = `${folder}/${encodeURIComponent(name)}`
  const known = await readFile(file).catch(() => null)
  if (known?.subarray(0, hashBytes).equals(hashOf(known.subarray(hashBytes))))
    return known.subarray(hashBytes)
  const bytes = await promisify(brotliCompress)(text, options)
  // Where the folder cannot be written, the next build takes as long as this one.
  await mkdir(folder, { recursive: true })
    // Another checkout may share the file by a hard link, and would lose its own result.
    .then(() => rm(file, { force: true }))
    .then(() => writeFile(file, [hashOf(bytes), bytes]))
    .catch(() => undefined)
  return bytes
}

/** Packs a text for src/edge/text/unpack.ts. The best quality would add ten seconds to most builds. */
export async function packText(name, text) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9 }
  return (await compress(name, text, { params })).toString('base64')
}
