import { readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { asDriver } from '../../src/db/driver.ts'
import { connect } from '../../test/support/database.ts'
import { launch, runPlenum } from '../../test/support/server.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'

type Measured = { ms: number; copyMs: number; megabytes: number }

const rowsOf = (count: number): string =>
  Array.from({ length: count }, (_, at) => `${at + 1},Åsa Lindström ${at},member${at}@example.org\n`).join('')

/** The most memory that a process has held so far, or 0 once it has ended. */
function peakMegabytes(pid: number): number {
  try {
    return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024
  } catch {
    return 0
  }
}

/** Runs the whole command on a new association, and copies the same rows into a plain table. */
async function measure(stage: Stage, folder: string, count: number): Promise<Measured> {
  const url = new URL(stage.database)
  url.pathname = `/import_${count}`
  await stage.sql.unsafe(`create database import_${count}`)
  const sql = connect(url.href)
  stage.after(async () => {
    await sql.end()
    await stage.sql.unsafe(`drop database import_${count} with (force)`)
  })
  await runPlenum(['init', '-dburl', url.href], stage.program)
  const [rows, file] = [rowsOf(count), join(folder, 'members.csv')]
  await writeFile(file, `number,name,email\n${rows}`)

  await sql`create table plain (number text, name text, email text)`
  const copyBegun = performance.now()
  await pipeline(Readable.from([rows]), await asDriver(sql)`copy plain from stdin csv`.writable())
  const copyMs = performance.now() - copyBegun

  const begun = performance.now()
  const child = launch(['import', file, '-dburl', url.href], stage.program)
  child.stdout?.resume()
  let megabytes = 0
  const watch = setInterval(() => (megabytes = Math.max(megabytes, peakMegabytes(child.pid ?? 0))), 20)
  await new Promise((resolve) => child.once('exit', resolve))
  clearInterval(watch)
  const ms = performance.now() - begun
  const stored = await sql`select from plenum.member`
  if (stored.length !== count) throw new Error(`${stored.length} of ${count} members were imported`)
  return { ms, copyMs, megabytes }
}

export const importing: Scenario = {
  name: 'import',
  about: '`plenum import` reads 10,000 members and 100,000, beside a plain COPY of the same rows',
  async play(stage) {
    const folder = await mkdtemp(join(tmpdir(), 'plenum-import-'))
    stage.after(() => rm(folder, { recursive: true }))
    const [small, large] = [
      await measure(stage, folder, sized(10_000, 10)),
      await measure(stage, folder, sized(100_000, 100)),
    ]
    return {
      figures: {
        'floor: ms to COPY 10,000': small.copyMs,
        '10,000: ms': small.ms,
        '10,000: times the floor': small.ms / small.copyMs,
        '100,000: ms': large.ms,
        '100,000: MB at most': large.megabytes,
      },
      goals: [{ name: 'ten times the members, times as long', value: large.ms / small.ms, atMost: 12 }],
      lost: 0,
      repeated: 0,
    }
  },
}
