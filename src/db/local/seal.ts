/**
 * How Plenum knows, without PostgreSQL's programs, that a backup holds all that a stopped PostgreSQL does. The last user
 * notes the backup together with a digest of pg_control, a file that every start of PostgreSQL changes.
 */
import { createHash } from 'node:crypto'
import { readdir, readFile, stat } from 'node:fs/promises'
import { dirname, join, relative, resolve } from 'node:path'
import type { ISql } from 'postgres'
import * as v from 'valibot'
import { writeWhole } from '../../edge/files/write-file.ts'
import { exists } from './account.ts'

const Seal = v.object({
  backup: v.string(),
  position: v.string(),
  control: v.string(),
  /** Whether PostgreSQL's files were free of votes' secrets, also of deleted ones. 0.10.0 did not say. */
  isClean: v.optional(v.boolean()),
})
export type Seal = v.InferOutput<typeof Seal>

const sealName = 'backup.json'

/** A text that changes whenever a transaction that wrote has ended, and not by a restart. */
export async function positionOf(sql: ISql): Promise<string> {
  const [row] = await sql<{ position: string }[]>`select pg_current_snapshot()::text as position`
  return row?.position ?? ''
}

export async function controlOf(cluster: string): Promise<string> {
  const bytes = await readFile(join(cluster, 'data', 'global', 'pg_control')).catch(() => '')
  return createHash('sha256').update(bytes).digest('hex')
}

/** A PostgreSQL that runs, or has crashed, can have written more than pg_control tells. */
const isShutDown = async (cluster: string): Promise<boolean> =>
  !(await exists(join(cluster, 'data', 'postmaster.pid')))

/** To be called once PostgreSQL has stopped, if nothing was written since the backup. */
export async function writeSeal(
  cluster: string,
  { backup, position, isClean }: Omit<Seal, 'control'>,
): Promise<void> {
  const control = await controlOf(cluster)
  if (!(await isShutDown(cluster))) return
  // A backup in the data folder moves with it.
  const inside = relative(dirname(cluster), backup)
  const seal: Seal = { backup: inside.startsWith('..') ? backup : inside, position, control, isClean }
  await writeWhole(join(cluster, sealName), [JSON.stringify(seal)], { replace: true, asFolder: true })
}

async function parseSeal(cluster: string): Promise<Seal | null> {
  try {
    return v.parse(Seal, JSON.parse(await readFile(join(cluster, sealName), 'utf8')))
  } catch {
    return null
  }
}

const isUnbroken = async (cluster: string, { control }: Seal): Promise<boolean> =>
  control === (await controlOf(cluster)) && (await isShutDown(cluster))

/** The last seal; null if there is none, or its backup is gone. */
export async function readSeal(cluster: string): Promise<Seal | null> {
  const seal = await parseSeal(cluster)
  if (!seal) return null
  const backup = resolve(dirname(cluster), seal.backup)
  return (await exists(backup)) ? { ...seal, backup } : null
}

/** The path of a backup that holds all of this PostgreSQL's data; null if none is known to. */
export async function currentBackup(cluster: string): Promise<string | null> {
  const seal = await readSeal(cluster)
  return seal && (await isUnbroken(cluster, seal)) ? seal.backup : null
}

/** Whether this stopped PostgreSQL's files are known to hold no vote's secrets. */
export async function isKnownClean(cluster: string): Promise<boolean> {
  const seal = await parseSeal(cluster)
  return seal?.isClean === true && (await isUnbroken(cluster, seal))
}

/** When PostgreSQL last wrote to its log of changes. */
export async function lastWritten(cluster: string): Promise<Date> {
  const log = join(cluster, 'data', 'pg_wal')
  const files = await Promise.all((await readdir(log)).map((name) => stat(join(log, name))))
  return new Date(Math.max(0, ...files.map(({ mtimeMs }) => mtimeMs)))
}
