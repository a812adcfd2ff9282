import { execFile } from 'node:child_process'
import { appendFile, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { openPostgres, type Postgres } from './postgres.ts'
import { connect, copyCluster } from './database.ts'
import { until } from './until.ts'

/** The settings that a primary needs to have a standby. */
export const forStandby = { wal_level: 'replica', max_wal_senders: '4' }

/**
 * Creates a standby of a running PostgreSQL, which replicates through `port`, and resolves once it has caught up. With
 * `synchronous`, later commits wait for the standby.
 */
export async function openStandby(
  first: Postgres,
  { port = first.port, synchronous }: { port?: number; synchronous: boolean },
): Promise<Postgres> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
  const data = join(folder, 'data')
  // The backup lasts as long as its session, which has nothing to do while files are copied.
  const sql = connect(first.url('postgres'), 1, 600)
  try {
    await sql`select pg_backup_start('standby', true)`
    // Files that disappear during the copy are not needed.
    await copyCluster(first.folder, folder).catch(() => undefined)
    const [backup] = await sql<{ labelfile: string }[]>`select labelfile from pg_backup_stop(false)`
    await writeFile(join(data, 'backup_label'), backup?.labelfile ?? '')
    await writeFile(join(data, 'standby.signal'), '')
    await rm(join(data, 'postmaster.pid'), { force: true })
    const { password } = new URL(first.url('postgres'))
    const way = `host=127.0.0.1 port=${port} user=postgres password=${password}`
    await appendFile(join(data, 'postgresql.auto.conf'), `primary_conninfo = '${way}'\n`)
    await promisify(execFile)('chown', ['-R', `--reference=${first.folder}/data`, data])
    const standby = await openPostgres({ folder, durable: false, settings: forStandby })
    if (synchronous) {
      await sql`alter system set synchronous_standby_names = '*'`
      await sql`select pg_reload_conf()`
    }
    await until(
      'the standby has it all',
      async () => {
        const { length } = await sql`
        select from pg_stat_replication
        where state = 'streaming' and sync_state = ${synchronous ? 'sync' : 'async'} and replay_lsn >= pg_current_wal_lsn()`
        return length === 1
      },
      20_000,
    )
    return standby
  } finally {
    await sql.end({ timeout: 1 })
  }
}
