import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { type Association, createEmptyDatabase } from './association.ts'
import { fetch } from './fetch.ts'
import { presenceFolder } from './presence-client.ts'

/** Makes a backup while the server runs, and returns its path. An organiser's lacks the keys of secret votes. */
export async function backUp(club: Association, by: 'operator' | 'organiser' = 'operator'): Promise<string> {
  const file = join(await presenceFolder(), 'club.plenum')
  if (by === 'operator') {
    const { code, stderr } = await club.run('backup', file)
    assert.equal(code, 0, stderr)
  } else {
    const headers = { origin: club.origin, cookie: club.cookie }
    const response = await fetch(`${club.origin}/organise/api/backup`, { method: 'POST', headers })
    assert.equal(response.status, 200)
    await writeFile(file, Buffer.from(await response.arrayBuffer()))
  }
  return file
}

/** `flags` are the servers', and `args` those of `restore`. `others` are further nodes. */
type Options = { flags?: string[]; args?: string[]; others?: Association[] }

/**
 * Loses the servers and their database, restores the file into a new `club.db`, and starts them at the same addresses.
 * They are a copy until `confirmReal`, unless `args` replaces `-copy`. Returns what the command printed.
 */
export async function restore(
  club: Association,
  file: string,
  { flags = [], args = ['-copy'], others = [] }: Options = {},
): Promise<string> {
  const nodes = [club, ...others]
  await Promise.all(nodes.map(({ plenum }) => plenum.kill()))
  await club.db.drop()
  const db = await createEmptyDatabase()
  for (const node of nodes) node.db = db
  const { code, stdout, stderr } = await club.run('restore', file, '-files', dirname(file), ...args)
  assert.equal(code, 0, stderr)
  for (const node of nodes) await node.start(flags)
  return stdout
}

export const confirmReal = (club: Association): Promise<unknown> => club.ok('POST', '/upkeep/real')
