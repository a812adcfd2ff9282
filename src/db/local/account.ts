/** The system account that runs PostgreSQL, and folders that it can reach. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { lstat, mkdir, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { SetupError } from '../schema.ts'

export type Account = { uid: number; gid: number }

/** PostgreSQL's programs get none of our variables: PG* would steer them, and their messages are matched in English. */
export const plainEnv = { PATH: '/usr/bin:/bin', LC_ALL: 'C' } as const

/** Runs a program to its end. Resolves to its output, or to null if it fails. */
export async function outputOf(file: string, args: string[], account?: Account): Promise<string | null> {
  try {
    return (await promisify(execFile)(file, args, { ...account, cwd: '/', env: plainEnv })).stdout
  } catch {
    return null
  }
}

/**
 * The account to run PostgreSQL on `folder` as; undefined for our own. PostgreSQL refuses to run as root, so root takes
 * the owner of the data or of the folder around it, or else borrows an existing account.
 */
export async function serverAccount(folder: string): Promise<Account | undefined> {
  const uid = process.getuid?.()
  for (const path of [join(folder, 'data'), folder, ...(uid === 0 ? [dirname(folder)] : [])]) {
    const owner = await stat(path).catch(() => undefined)
    if (!owner) continue
    if (uid === 0 && owner.uid !== 0) return { uid: owner.uid, gid: owner.gid }
    if (uid !== 0 && owner.uid !== uid)
      throw new SetupError(
        `${path} belongs to user ${owner.uid}: run this as that user or as root, or make the data folder yours with "sudo chown -R ${uid}"`,
      )
  }
  if (uid !== 0) return undefined
  for (const name of ['postgres', 'nobody']) {
    const [uid, gid] = [await outputOf('id', ['-u', name]), await outputOf('id', ['-g', name])]
    if (uid !== null && gid !== null) return { uid: Number(uid), gid: Number(gid) }
  }
  throw new SetupError(
    'PostgreSQL does not run as root, and there is no user postgres or nobody to run it as',
  )
}

export function privatePath(parent: string, key: string): string {
  return join(parent, `plenum-${createHash('sha256').update(key).digest('hex').slice(0, 16)}`)
}

/** Makes a folder in /tmp or /var/tmp. Others can write there, so an existing one must be ours and must not be a link. */
export async function claim(path: string): Promise<void> {
  await mkdir(path, { mode: 0o700, recursive: true })
  const found = await lstat(path)
  if (!found.isDirectory() || found.uid !== process.getuid?.())
    throw new SetupError(`${path} belongs to somebody else: remove it`)
}

export async function exists(path: string): Promise<boolean> {
  return (await lstat(path).catch(() => undefined)) !== undefined
}
