import { chmod, lstat, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { SetupError } from '../schema.ts'
import { type Account, exists, outputOf } from './account.ts'

/** PostgreSQL needs these folders, which can be empty, and so are dropped by some archives. */
const mayBeEmpty = [
  ...['pg_commit_ts', 'pg_dynshmem', 'pg_logical/mappings', 'pg_logical/snapshots', 'pg_multixact/members'],
  ...['pg_notify', 'pg_replslot', 'pg_serial', 'pg_snapshots', 'pg_stat', 'pg_stat_tmp', 'pg_subtrans'],
  ...['pg_tblspc', 'pg_twophase', 'pg_wal/archive_status'],
]

/** Gives the data in `folder` back what a copy loses: empty folders, modes and the owner. */
export async function repairCopy(folder: string, account: Account | undefined): Promise<void> {
  const data = join(folder, 'data')
  if (!(await exists(join(data, 'PG_VERSION')))) return
  for (const name of mayBeEmpty) await mkdir(join(data, name), { recursive: true, mode: 0o700 })
  // Whoever reaches the socket is let in.
  for (const own of [folder, join(folder, 'socket')]) if (await isMisset(own)) await chmod(own, 0o700)
  const run = async (program: string, ...args: string[]): Promise<void> => {
    if ((await outputOf(program, [...args, folder])) === null)
      throw new SetupError(
        `${folder} is a copy that cannot be repaired; as root, run: ${program} ${args.join(' ')} ${JSON.stringify(folder)}`,
      )
  }
  if (await isMisset(data)) await run('chmod', '-R', 'u+rwX,go=')
  if (!account) return
  const owners = await Promise.all(['.', 'global', ...mayBeEmpty].map((name) => lstat(join(data, name))))
  if (owners.some(({ uid }) => uid !== account.uid))
    await run('chown', '-hR', `${account.uid}:${account.gid}`)
}

async function isMisset(path: string): Promise<boolean> {
  const found = await lstat(path)
  return found.isDirectory() && (found.mode & 0o777) !== 0o700
}
