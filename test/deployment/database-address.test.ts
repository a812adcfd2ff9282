import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { createMeetingFixture, settle, serves } from '../support/meeting-fixture.ts'
import { socketFolder } from '../support/database.ts'
import { openServerFixture } from '../support/server-fixture.ts'

suite('database address', { concurrency: 4 }, () => {
  const forms = {
    'a URL over TCP': ({ url }) => ({ database: url }),
    'a URL of a Unix socket': ({ name, port, folder }) => ({
      database: `postgres://postgres@/${name}?host=${encodeURIComponent(folder)}&port=${port}`,
    }),
    'keywords for a Unix socket': ({ name, port, folder }) => ({
      database: `host=${folder} port=${port} user=postgres dbname=${name}`,
    }),
    'keywords over TCP': ({ name, port, password }) => ({
      database: `host=127.0.0.1 port=${port} user=postgres dbname=${name} password='${password}' sslmode=disable`,
    }),
    'the PG* environment alone': ({ name, port, password }) => ({
      database: 'postgres://',
      env: {
        PGHOST: '127.0.0.1',
        PGPORT: port,
        PGUSER: 'postgres',
        PGPASSWORD: password,
        PGDATABASE: name,
        PGSSLMODE: 'disable',
      },
    }),
    'a URL whose password is in the environment': ({ url, password }) => ({
      database: url.replace(`:${password}@`, '@'),
      env: { PGPASSWORD: password },
    }),
  } satisfies Record<
    string,
    (place: { url: string; name: string; port: string; password: string; folder: string }) => {
      database: string
      env?: Record<string, string>
    }
  >

  for (const [what, form] of Object.entries(forms))
    test(`the server connects to the database using ${what}`, async (t) => {
      const fixture = await openServerFixture(t)
      const { sql, name, url } = fixture.db
      const sockets = await socketFolder(sql)
      const { port, password } = new URL(url)
      const plenum = await fixture.start(form({ url, name, port, password, folder: sockets }))
      await serves(fixture.db.sql, plenum)
      const [sessions] = await sql<{ plenum: number; tcp: number }[]>`
        select count(*)::int plenum, count(client_addr)::int tcp from pg_stat_activity
        where datname = current_database() and application_name = 'plenum'`
      assert.ok(sessions && sessions.plenum > 0)
      assert.equal(sessions.tcp, what.includes('Unix') ? 0 : sessions.plenum)
    })

  test('the server opens at most 10 connections under any load', async (t) => {
    const fixture = await openServerFixture(t)
    const { sql } = fixture.db
    const plenum = await fixture.start()
    let max = 0
    let watching = true
    const watch = (async () => {
      while (watching) {
        const [row] = await sql<{ n: number }[]>`
          select count(*)::int n from pg_stat_activity
          where datname = current_database() and application_name = 'plenum'`
        max = Math.max(max, row?.n ?? 0)
      }
    })()
    const meetings = await Promise.all(Array.from({ length: 15 }, () => createMeetingFixture(sql, plenum, 4)))
    await Promise.all(
      meetings.map(async (meeting) => {
        const members = await meeting.joinAll(0, 1, 2, 3)
        for (let n = 0; n < 10; n++) for (const member of members) member.say(`line ${n}`)
        await settle(members[0])
      }),
    )
    watching = false
    await watch
    assert.ok(max <= 10 && max > 2, `${max} connections`)
  })
})
