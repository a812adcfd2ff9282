import { chown, mkdir, readFile, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import process from 'node:process'
import type { Sql } from 'postgres'
import { describeError } from '../db/pool.ts'
import { lockSpace, locks } from '../db/schema.ts'
import { whyUnwritable, writeWhole } from '../edge/files/write-file.ts'
import { Trouble } from './trouble.ts'

/** Keeps the account's key, the certificate, an open order and the last failure, as texts by name. Its methods throw `Trouble`. */
export type Store = Readonly<{
  read(name: string): Promise<string | null>
  /** A crash leaves the old text or the new one. */
  write(name: string, text: string): Promise<void>
  /** Runs `work`, unless another process is at it. Resolves to whether it did. */
  alone(work: () => Promise<void>): Promise<boolean>
}>

/** Files in a data folder, which only one server uses. */
export function folderStore(folder: string): Store {
  const fail = (error: Error): never => {
    throw new Trouble('storage', `${folder}: ${whyUnwritable(error)}`)
  }
  async function write(name: string, text: string): Promise<void> {
    const isNew = (await mkdir(folder, { recursive: true, mode: 0o700 })) !== undefined
    if (isNew && process.getuid?.() === 0) {
      const { uid, gid } = await stat(dirname(folder))
      await chown(folder, uid, gid)
    }
    await writeWhole(join(folder, name), [text], { replace: true, asFolder: true })
  }
  return {
    read: (name) =>
      readFile(join(folder, name), 'utf8').catch((error: NodeJS.ErrnoException) =>
        error.code === 'ENOENT' ? null : fail(error),
      ),
    write: (name, text) => write(name, text).catch(fail),
    alone: (work) => work().then(() => true),
  }
}

/** Rows that several nodes share. The lock is that of a session, so it ends with a process that is killed. */
export function databaseStore(sql: Sql, openOne: () => Sql): Store {
  const fail = (error: unknown): never => {
    throw new Trouble('storage', describeError(error))
  }
  return {
    async read(name) {
      const [row] = await sql<{ body: string }[]>`select body from plenum.acme where name = ${name}`.catch(
        fail,
      )
      return row?.body ?? null
    },
    async write(name, text) {
      await sql`
        insert into plenum.acme (name, body) values (${name}, ${text})
        on conflict (name) do update set body = excluded.body`.catch(fail)
    },
    async alone(work) {
      const own = openOne()
      try {
        const [got] = await own`select where pg_try_advisory_lock(${lockSpace}, ${locks.certificate})`.catch(
          fail,
        )
        if (got) await work()
        return got !== undefined
      } finally {
        await own.end({ timeout: 1 })
      }
    },
  }
}
