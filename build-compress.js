import { createHash, randomUUID } from 'node:crypto'
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises'
import { promisify } from 'node:util'
import { brotliCompress } from 'node:zlib'

const folder = 'node_modules/.cache/brotli'

/**
 * Compresses by Brotli. That takes most of a build's time, so the last result for each `name` is kept for the next build,
 * behind the hash of what it was made from.
 */
export async function compress(name, text, options = {}) {
  const how = JSON.stringify([process.versions.brotli, options])
  const hash = createHash('sha256').update(how).update(text).digest()
  const file = `${folder}/${encodeURIComponent(name)}`
  const known = await readFile(file).catch(() => null)
  if (known?.subarray(0, hash.length).equals(hash)) return known.subarray(hash.length)
  const bytes = await promisify(brotliCompress)(text, options)
  // Where the folder cannot be written, the next build takes as long as this one.
  await keep(file, [hash, bytes]).catch(() => undefined)
  return bytes
}

/** Another build may read the file meanwhile, so it appears whole or not at all. */
async function keep(file, parts) {
  const draft = `${file}.${randomUUID()}`
  await mkdir(folder, { recursive: true })
  await writeFile(draft, parts)
  await rename(draft, file)
}
