import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { databaseName } from '../../src/meeting/cli/rehearsal/scratch.ts'
import {
  administrator,
  connect,
  createAssociation,
  createDatabase,
  createMeeting,
  createRole,
} from '../support/database.ts'
import type { Database } from '../support/database.ts'
import { isLong } from '../support/long-form.ts'
import { hasNginx, startNginx } from '../support/nginx.ts'
import { Random, seed } from '../support/random.ts'
import { currentRuntime, runPlenum, startPlenum } from '../support/server.ts'
import type { Plenum } from '../support/server.ts'
import { until } from '../support/until.ts'

/** The shortest possible rehearsal. */
const short = ['-members', '10', '-minutes', '0.05']
const isDeno = currentRuntime() === 'deno'
const runtimeFlags = isDeno ? { runtimeFlags: ['--allow-all'] } : {}

type Place = {
  db: Database
  role: string
  folder: string
  flags: string[]
  databases: () => Promise<string[]>
}

/** Creates a site database, and a role with these attributes and the read access that it needs. */
async function openPlace(t: TestContext, attributes = 'createdb'): Promise<Place> {
  const db = await createDatabase({ isNew: true })
  const { role, url } = await createRole(db, attributes)
  await db.sql.unsafe(`grant select on membership_meeting to ${role}`)
  const folder = await mkdtemp(join(tmpdir(), 'plenum-rehearsal-'))
  const databases = async (): Promise<string[]> => {
    const rows = await administrator(db.url)<{ datname: string }[]>`
      select datname from pg_database where datdba = ${role}::regrole order by datname`
    return rows.map(({ datname }) => datname)
  }
  t.after(async () => {
    for (const name of await databases())
      await administrator(db.url).unsafe(`drop database ${name} with (force)`)
    await db.drop()
    await rm(folder, { recursive: true, force: true })
  })
  return { db, role, folder, flags: ['-dburl', url], databases }
}

const rehearse = (flags: string[], env: Record<string, string> = {}) =>
  runPlenum(['rehearse', ...flags], { env, seconds: 120, ...runtimeFlags })

/** Returns the one line that reports the problem. */
async function wrong(flags: string[], env: Record<string, string> = {}): Promise<string> {
  const { code, stdout, stderr } = await rehearse(flags, env)
  assert.equal(code, 1, stdout)
  assert.equal(stderr, '')
  const [, text = ''] = /^WRONG (.*?)\n(?:\S.* {2}|Something is wrong)/ms.exec(stdout) ?? []
  return text
}

const noNginx = {
  skip: isDeno ? 'its websockets believe no authority of ours' : hasNginx ? false : 'there is no nginx here',
}

/** Returns the flags that route members through an nginx, and the environment that trusts its certificate. */
async function openNginx(
  t: TestContext,
  folder: string,
  change: (site: string) => string,
  upstream = '127.0.0.1:1',
) {
  const socket = join(folder, 'rehearsal.sock')
  const nginx = await startNginx([upstream], (site) =>
    change(site.replace('/run/plenum/rehearsal.sock', socket)),
  )
  t.after(() => nginx.stop())
  const trusted = join(folder, `${nginx.port}.pem`)
  await writeFile(trusted, nginx.certificate)
  return {
    socket,
    site: ['-through', `https://localhost:${nginx.port}`, '-socket', socket],
    env: { NODE_EXTRA_CA_CERTS: trusted },
  }
}

suite('a rehearsal', { concurrency: 3 }, () => {
  test(
    'runs a whole evening through nginx in a given database, and leaves that database empty',
    noNginx,
    async (t) => {
      const { db, role, flags, folder, databases } = await openPlace(t, '')
      const given = `given_${role}`
      await administrator(db.url).unsafe(`create database ${given} owner ${role}`)
      const { site, env, socket } = await openNginx(t, folder, (site) => site)
      const settings = ['-origin', 'https://www.example.org', '-behindproxy', '-timezone', 'Europe/Paris']
      const all = [...short, ...flags, ...site, ...settings, '-database', given, '-json']
      const { code, stdout, stderr } = await rehearse(all, env)
      const { ok, steps, figures } = JSON.parse(stdout) as {
        ok: boolean
        steps: { step: string; ok: boolean }[]
        figures: { votes: object; lineMs: { p99: number }; refused: object; certificateDays: number }
      }
      assert.deepEqual([code, ok, stderr], [0, true, ''], stdout)
      assert.ok(['restart', 'record', 'minutes'].every((name) => steps.some(({ step }) => step === name)))
      assert.deepEqual(figures.votes, { sent: 26, stored: 26, counted: 26 })
      assert.deepEqual([figures.refused, figures.certificateDays], [{}, 1])
      assert.ok(figures.lineMs.p99 > 0)
      assert.deepEqual(await databases(), [given])
      assert.equal(existsSync(socket), false)
      const url = new URL(db.url)
      url.pathname = given
      const sql = connect(url.href)
      const [left] = await sql<{ count: number }[]>`
      select count(*)::integer from pg_class where relnamespace::regnamespace::text !~ '^pg_|^information_schema$'`
      await sql.end()
      assert.equal(left?.count, 0)
    },
  )

  test('reports a missing nginx location, and the limit that members would hit', noNginx, async (t) => {
    const { db, flags, folder, databases } = await openPlace(t)
    const plenum = await startPlenum({ database: db.url })
    t.after(() => plenum.kill())
    const through = async (change: (site: string) => string): Promise<string> => {
      const { site, env } = await openNginx(t, folder, change, plenum.listen)
      return await wrong([...short, ...flags, ...site], env)
    }
    const location = / {4}location \/rehearsal\/ \{.*?\n {4}\}\n/s
    const lacking = await through((site) => site.replace(location, ''))
    const [, advised = ''] = /\(404\): take over .*? nginx\n(.*\})$/s.exec(lacking) ?? []
    assert.notEqual(advised, '', lacking)
    // The suggested configuration is sufficient.
    const limited = await through((site) =>
      site
        .replace(location, () => advised)
        .replace('limit_conn plenum_connections 2500', 'limit_conn plenum_connections 3'),
    )
    assert.match(limited, /\(429\): raise limit_req \(its burst\) and limit_conn/)
    assert.deepEqual(await databases(), [])
  })

  test("reports the role's missing privileges, and refuses a database that is not empty", async (t) => {
    const { db, role, flags } = await openPlace(t, '')
    const lacking = await wrong(flags)
    for (const way of [`ALTER ROLE "${role}" CREATEDB;`, `CREATE DATABASE rehearsal OWNER "${role}";`])
      assert.ok(lacking.includes(way), lacking)
    assert.match(await wrong([...flags, '-database', db.name]), /is not empty/)
  })

  test('refuses to run while a meeting is open or PostgreSQL has too few connections', async (t) => {
    const { db, role, flags } = await openPlace(t)
    const members = await createAssociation(db.sql, 1)
    const meeting = await createMeeting(db.sql, { members, state: 1, name: 'Spring meeting' })
    assert.match(await wrong(flags), /^a meeting is open: "Spring meeting"/)
    await db.sql`update membership_meeting set state = 3 where id = ${meeting.id}`
    await db.sql.unsafe(`alter role ${role} connection limit 5`)
    assert.match(await wrong(flags), /ALTER ROLE "role_\w+" CONNECTION LIMIT 13;$/)
  })

  test('cleans up when interrupted; the leftovers of a killed rehearsal are removed later', async (t) => {
    const { db, role, flags, databases } = await openPlace(t)
    const random = new Random(seed)
    const begin = async (): Promise<Plenum> => {
      const begun = await startPlenum({
        ...{ database: '', bare: true, ready: false, ...runtimeFlags },
        flags: ['rehearse', ...short, ...flags],
      })
      const lines = random.below(11)
      await until(`${lines} lines are printed`, () => begun.stdout.length >= lines || begun.hasExited, 60_000)
      if (lines === 0) await until('it has a database', async () => (await databases()).length > 0, 60_000)
      return begun
    }
    for (let n = 0; n < (isLong ? 20 : 2); n++) {
      const begun = await begin()
      const code = await begun.stop(random.pick(['SIGINT', 'SIGTERM', 'SIGHUP']), 60)
      const told = `seed ${seed}, ${begun.stdout.join('\n')}${begun.stderr.join('\n')}`
      assert.equal(code, begun.stdout.at(-1) === 'All is well.' ? 0 : 1, told)
      assert.deepEqual(await databases(), [], told)
    }

    const killed = await begin()
    await killed.kill()
    const [left = ''] = await databases()
    assert.match(left, /^plenum_rehearsal_[0-9a-f]{8}$/)
    const isLeft = async (): Promise<boolean> => {
      const rows = await administrator(db.url)`select from pg_stat_activity where datname = ${left}`
      return rows.length === 0
    }
    await until('its server has ended too', isLeft)
    // An hour later. A similarly named database with another owner is kept.
    const now = Math.floor(Date.now() / 1000)
    const [old, others] = [databaseName(now - 3700), databaseName(now - 3701)]
    await administrator(db.url).unsafe(`alter database ${left} rename to ${old}`)
    await administrator(db.url).unsafe(`create database ${others}`)
    t.after(() => administrator(db.url).unsafe(`drop database ${others}`))
    await db.sql.unsafe(`alter role ${role} connection limit 5`)
    const { stdout } = await rehearse(flags)
    assert.ok(stdout.startsWith(`ok    removed what an earlier rehearsal had left: ${old}\n`), stdout)
    assert.deepEqual(await databases(), [])
  })
})
