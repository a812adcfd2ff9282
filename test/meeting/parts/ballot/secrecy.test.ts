import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { after, suite, test } from 'node:test'
import type { Sql } from 'postgres'
import { type Ballot, codeOf } from '../../../../src/meeting/parts/ballot/texts.ts'
import { ask, enroll } from '../../../support/assembly.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { createCluster } from '../../../support/database.ts'
import { FirefoxPage, noFirefox } from '../../../support/firefox.ts'
import type { Member } from '../../../support/meeting-client.ts'
import { createMeetingFixture, type MeetingFixture } from '../../../support/meeting-fixture.ts'
import { hasNginx, type Nginx, startNginx } from '../../../support/nginx.ts'
import { ask as request } from '../../../support/nginx-request.ts'
import { checkerOf, draw, secretMotion, secretPollOf, secretRules } from '../../../support/secret-vote.ts'
import { startPlenum } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'

// Nothing that is stored or logged about a secret vote links a ballot to its voter.

/** Only ballots are sent from this address. */
const caster = '127.0.0.77'

/** Returns the strings that would identify a ballot. */
function tracesOf(ballot: Ballot, stamp: string): string[] {
  const hash = createHash('sha256').update(ballot.pk).digest()
  const { pk, prefix, paper, signature } = ballot
  const parts = [pk, prefix, paper, signature, stamp]
  return [
    ...parts,
    ...parts.map((text) => Buffer.from(text).toString('hex')),
    hash.toString('hex'),
    codeOf(hash),
  ]
}

type StoredRow = { name: string; xmin: string; text: string }

/** Returns every row of every table, including the system columns. */
async function dump(sql: Sql): Promise<StoredRow[]> {
  const tables = await sql<{ name: string }[]>`
    select format('%I.%I', schemaname, tablename) name from pg_tables where schemaname in ('public', 'plenum')`
  const rows = await Promise.all(
    tables.map(({ name }) =>
      sql.unsafe<StoredRow[]>(
        `select '${name}' name, xmin::text, row(t.*)::text as text from ${name} t order by ctid`,
      ),
    ),
  )
  return rows.flat()
}

suite('ballot secrecy', { skip: hasNginx ? false : 'there is no nginx here' }, async () => {
  // Logical decoding exposes every write.
  const cluster = await createCluster({
    wal_level: 'logical',
    max_wal_senders: '2',
    max_replication_slots: '2',
  })
  const db = await cluster.createDatabase()
  const { sql } = db
  const flags = ['-rate', '0', '-behindproxy', '-loglevel', 'debug']
  const plenum = await startPlenum({ database: db.url, origin: '*', grace: 3600, flags })
  after(async () => {
    await plenum.kill()
    await db.drop()
    await cluster.remove()
  })

  /** Starts a secret vote in a meeting of this size. */
  async function begin(nginx: Nginx, size: number): Promise<{ meeting: MeetingFixture; chair: Member }> {
    const meeting = await createMeetingFixture(sql, nginx, size, { allowrejoin: true })
    await enroll(sql, meeting, Array.from(meeting.members.keys()))
    const chair = await meeting.join(0, { protocols: ['plenum.v1'] })
    for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }])
      assert.equal(await ask(chair, command), 'done')
    return { meeting, chair }
  }

  test('tables, the write-ahead log, all three logs, metrics and status pages link no ballot to its voter', async (t) => {
    const nginx = await startNginx([plenum.listen])
    t.after(() => nginx.stop())
    const { meeting, chair } = await begin(nginx, 6)
    const others = await Promise.all(
      [1, 2, 3, 4, 5].map((n) => meeting.join(n, { protocols: ['plenum.v1'] })),
    )
    assert.equal(await ask(chair, secretMotion), 'done')
    const poll = await secretPollOf(chair)
    const checker = await checkerOf(meeting.id, poll)
    const papers = []
    for (const [n, member] of [chair, ...others].entries())
      papers.push(await draw(member, checker, meeting.user(n)))
    await ask(chair, { type: 'openurn' })

    await sql`select pg_create_logical_replication_slot('all', 'test_decoding')`
    // The number of ballots is broadcast periodically, and is counted like any other broadcast.
    const isOther = (line: string): boolean => /fan_out|deliveries|"request"/.test(line)
    const figures = async (): Promise<string[]> =>
      (await plenum.get('/metrics')).body
        .split('\n')
        .filter((line) => /^plenum_\w*(total|count)\b/.test(line) && !isOther(line))
    const before = await figures()
    const lines = plenum.stderr.length
    const traces: string[] = []
    const post = (body: string) =>
      request(nginx, `/ballot/${poll.id}`, { method: 'POST', body, from: caster })
    const cast = async (ballot: Ballot): Promise<void> => {
      const { status, body } = await post(JSON.stringify(ballot))
      assert.equal(status, 200, body)
      traces.push(...tracesOf(ballot, (JSON.parse(body) as { stamp: string }).stamp))
    }
    const ballots = await Promise.all(papers.map((write, n) => write(n % 3)))
    const [last, ...first] = ballots
    assert.ok(last && first[0])
    // Cast in two batches, with invalid ballots in between.
    await Promise.all(first.slice(0, 3).map(cast))
    assert.equal((await post(JSON.stringify({ ...last, prefix: first[0].prefix }))).status, 403)
    assert.equal((await post('x'.repeat(5000))).status, 422)
    assert.equal((await post('x'.repeat(9000))).status, 413)
    await Promise.all(first.slice(3).map(cast))
    assert.deepEqual(await figures(), before, 'no figure counts ballots')
    const said = plenum.stderr.slice(lines).filter((line) => !line.includes('"/metrics"'))
    assert.deepEqual(said, [], 'no line says that one has come')
    await cast(last)
    for (const member of [chair, ...others]) await member.next('pollend')

    const rows = await dump(sql)
    const has = (text: string): boolean => traces.some((trace) => text.includes(trace))
    const stored = rows.filter(({ text }) => has(text))
    assert.deepEqual([...new Set(stored.map(({ name }) => name))], ['plenum.ballot'])
    assert.equal(stored.length, ballots.length)
    assert.equal(new Set(stored.map(({ xmin }) => xmin)).size, 1, 'all were written at once')
    assert.deepEqual(
      stored,
      stored.toSorted((a, b) => (a.text < b.text ? -1 : 1)),
      'in the order of their hashes',
    )
    await until('the order in which they came is swept up', async () => {
      const [{ size } = { size: -1 }] = await sql<
        { size: number }[]
      >`select pg_relation_size('plenum.urn')::int size`
      return size === 0
    })

    // Group the changes by transaction, to see what was written with each ballot before all were moved.
    const changes = await sql<{ xid: string; data: string }[]>`
      select xid::text, data from pg_logical_slot_get_changes('all', null, null)`
    const together = new Map<string, Set<string>>()
    for (const { xid, data } of changes) {
      const [, table] = /^table (\S+): INSERT/.exec(data) ?? []
      if (table) together.set(xid, (together.get(xid) ?? new Set()).add(table))
    }
    const casting = [...together.values()].filter((tables) => tables.has('plenum.urn'))
    assert.equal(casting.length, 3)
    for (const tables of casting) assert.deepEqual([...tables], ['plenum.urn'])

    await plenum.get('/status')
    const written = {
      ...(await nginx.logs()),
      plenum: plenum.stderr.join('\n'),
      PostgreSQL: await readFile(cluster.postgres.logFile, 'utf8'),
      metrics: (await plenum.get('/metrics')).body,
      status: (await plenum.get('/status.json')).body,
      meetingStatus: (await plenum.get('/__meetingstatus')).body,
    }
    assert.match(written.plenum, /"event":"entered"/)
    for (const [name, text] of Object.entries(written)) {
      assert.equal(has(text), false, `${name} has something of a ballot`)
      assert.ok(!text.includes(caster) && !text.includes('/ballot/'), `${name} says that one was cast`)
    }
  })

  test(
    'Chromium and Firefox cast ballots over connections that never carry a key',
    { skip: noChromium || noFirefox },
    async (t) => {
      // Each request with the number of its connection.
      const number = (site: string): string => {
        const [, folder = ''] = /access_log (\S+)plenum\.log/.exec(site) ?? []
        const numbered = site.replace(
          /access_log [^;]+;/g,
          `access_log ${folder}connections.log connections;`,
        )
        return `log_format connections '$connection $request_uri';\n${numbered}`
      }
      const nginx = await startNginx([plenum.listen], number, { http2: false })
      t.after(() => nginx.stop())
      const { meeting, chair } = await begin(nginx, 5)
      const scripts = await Promise.all([3, 4].map((n) => meeting.join(n, { protocols: ['plenum.v1'] })))
      const browser = await launchChromium()
      t.after(() => browser.close())
      const address = `https://localhost:${nginx.port}`
      const hurry = 'Math.random = () => 0'
      const pathOf = (n: number): string => `/meeting/${meeting.id}/${meeting.key(n)}`
      const served = { listen: `localhost:${nginx.port}`, url: (path = '/') => address + path }
      const chromium = await openPage(t, browser, served, pathOf(1), {
        ignoreHTTPSErrors: true,
        beforehand: async (page) => {
          await page.addInitScript(hurry)
        },
      })
      const firefox = await FirefoxPage.open(address + pathOf(2), hurry)
      t.after(() => firefox.close())
      await chromium.getByRole('heading', { name: 'The meeting is open' }).waitFor()
      await firefox.shows('The meeting is open')

      assert.equal(await ask(chair, secretMotion), 'done')
      const checker = await checkerOf(meeting.id, await secretPollOf(chair))
      for (const [n, member] of [chair, ...scripts].entries())
        await draw(member, checker, meeting.user(n === 0 ? 0 : n + 2))
      const ready = 'Your ballot paper is ready'
      await chromium.getByText(ready).waitFor()
      await firefox.shows(ready)
      await ask(chair, { type: 'openurn' })
      await chromium.getByRole('radio', { name: 'Yes' }).check()
      await chromium.getByRole('button', { name: 'Vote Yes' }).click()
      await firefox.click('label', 'No')
      await firefox.click('button', 'Vote No')
      await chromium.getByText('Your ballot is in the box').waitFor()
      await firefox.shows('Your ballot is in the box')

      // The request for the list of ballots carries the key again.
      assert.equal(await ask(chair, { type: 'endpoll' }), 'done')
      const counted = 'This page has counted all 2 ballots itself'
      await chromium.getByText(counted).waitFor()
      await firefox.shows(counted)

      const asked = ((await nginx.logs())['connections.log'] ?? '').split('\n').map((line) => line.split(' '))
      const isBallot = ([, path = '']: string[]): boolean => path.startsWith('/ballot/')
      const casting = asked.filter(isBallot)
      assert.equal(casting.length, 2)
      for (const [connection] of casting)
        assert.deepEqual(
          asked.filter((one) => one[0] === connection && !isBallot(one)),
          [],
        )
    },
  )
})
