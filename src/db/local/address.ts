import { readlink, rm, symlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { type DatabaseOptions, parseDatabaseUrl } from '../conninfo.ts'
import { claim, privatePath } from './account.ts'

/** The database that holds a data folder's tables. */
export const databaseName = 'plenum'

/**
 * The path by which this process reaches the socket of the PostgreSQL in `folder`. A socket's path has room for about
 * 104 bytes, and a comma separates hosts: other folders are reached by a link in /tmp.
 */
export function socketFolder(folder: string): string {
  const real = join(folder, 'socket')
  if (Buffer.byteLength(real) <= 85 && !real.includes(',')) return real
  return join(privatePath('/tmp', `${process.getuid?.()} ${folder}`), 'socket')
}

/** Makes the link that `socketFolder` may name. */
export async function linkSocket(folder: string): Promise<void> {
  const [real, link] = [join(folder, 'socket'), socketFolder(folder)]
  if (link === real) return
  await claim(dirname(link))
  if ((await readlink(link).catch(() => null)) === real) return
  await rm(link, { force: true, recursive: true })
  await symlink(real, link).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error
  })
}

/** The connection string of the PostgreSQL in `folder`, an absolute path. */
export function localUrl(folder: string, database = databaseName): string {
  return `postgres://postgres@/${database}?host=${encodeURIComponent(socketFolder(folder))}&port=5432`
}

export const localOptions = (folder: string, database = databaseName): DatabaseOptions =>
  parseDatabaseUrl(localUrl(folder, database), {}, { osUser: '', home: '/', readFile: () => null })
