import { readdir, readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { gunzipSync } from 'node:zlib'

export type Secrets = Record<string, (Buffer | string)[]>

/** By each secret's name, the files of a data folder that have it in one of its forms. Backups are unpacked. */
export async function searchFolder(folder: string, secrets: Secrets): Promise<Record<string, string[]>> {
  const found = Object.fromEntries(Object.keys(secrets).map((name) => [name, []]))
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue
    const path = join(entry.parentPath, entry.name)
    // The server may delete one meanwhile.
    const stored = await readFile(path).catch(() => null)
    if (!stored) continue
    const bytes = path.endsWith('.plenum') ? gunzipSync(stored) : stored
    for (const [name, forms] of Object.entries(secrets))
      if (forms.some((form) => bytes.includes(form))) found[name].push(relative(folder, path))
  }
  return found
}
