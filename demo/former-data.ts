import { execFile } from 'node:child_process'
import { realpath, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { exists, privatePath } from '../src/db/local/account.ts'

/** Release 0.2 kept root's demo in /var/tmp if PostgreSQL's account could not enter the folder. Copies that data in. */
export async function fetchFormerData(cluster: string): Promise<void> {
  if (process.getuid?.() !== 0 || !(await exists(cluster)) || (await exists(join(cluster, 'data')))) return
  const former = join(privatePath('/var/tmp', await realpath(cluster)), 'data')
  if (!(await exists(former))) return
  const half = join(cluster, 'data.half')
  await rm(half, { recursive: true, force: true })
  await promisify(execFile)('cp', ['-a', former, half])
  await rename(half, join(cluster, 'data'))
}
