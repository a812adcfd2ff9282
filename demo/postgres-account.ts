/** The system account that runs PostgreSQL, and folders that it can reach. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { realpathSync } from 'node:fs'
import { chown, lstat, mkdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'

export const run = promisify(execFile)

export type Account = { uid: number; gid: number }

// PostgreSQL refuses to run as root. Use the account that created the data, or else borrow an existing one.
export async function serverAccount(data: string): Promise<Account | undefined> {
  const owner = await stat(data).catch(() => undefined)
  const uid = process.getuid?.()
  if (uid !== 0) {
    if (owner && owner.uid !== uid)
      throw new Error(`${data} belongs to user ${owner.uid}: remove it, or start as that user or as root`)
    return undefined
  }
  if (owner && owner.uid !== 0) return { uid: owner.uid, gid: owner.gid }
  for (const name of ['postgres', 'nobody']) {
    const uid = await idOf('-u', name)
    const gid = await idOf('-g', name)
    if (uid !== undefined && gid !== undefined) return { uid, gid }
  }
  throw new Error('PostgreSQL does not run as root, and there is no user postgres or nobody to run it as')
}

async function idOf(flag: '-u' | '-g', name: string): Promise<number | undefined> {
  try {
    return Number((await run('id', [flag, name])).stdout)
  } catch {
    return undefined
  }
}

// The account may have no access to the requested folder (root's home, say). The fallback in /var/tmp is derived
// from the requested path, so that a later start finds its data.
export async function usableFolder(requested: string, account: Account | undefined): Promise<string> {
  await mkdir(requested, { recursive: true })
  const real = realpathSync(requested)
  if (!account) return real
  await chown(real, account.uid, account.gid)
  if (await succeeds('/bin/sh', ['-c', 'cd "$0" && test -w .', real], account)) return real
  const fallback = privatePath('/var/tmp', real)
  await claim(fallback, account)
  return fallback
}

// A socket's path has room for about 104 bytes.
export async function socketFolder(folder: string, account: Account | undefined): Promise<string> {
  const inside = join(folder, 'socket')
  const path = Buffer.byteLength(inside) < 80 ? inside : privatePath('/tmp', folder)
  await claim(path, account)
  return path
}

export function privatePath(parent: string, key: string): string {
  return join(parent, `plenum-${createHash('sha256').update(key).digest('hex').slice(0, 16)}`)
}

// Others can write to /tmp and /var/tmp, so an existing folder must be ours and must not be a link.
export async function claim(path: string, account?: Account): Promise<void> {
  await mkdir(path, { mode: 0o700 }).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error
  })
  const found = await lstat(path)
  if (!found.isDirectory() || ![process.getuid?.(), account?.uid].includes(found.uid))
    throw new Error(`${path} belongs to somebody else: remove it`)
  if (account) await chown(path, account.uid, account.gid)
}

export async function succeeds(file: string, args: string[], account: Account): Promise<boolean> {
  try {
    await run(file, args, { ...account, cwd: '/' })
    return true
  } catch {
    return false
  }
}

export async function exists(path: string): Promise<boolean> {
  return (await lstat(path).catch(() => undefined)) !== undefined
}
