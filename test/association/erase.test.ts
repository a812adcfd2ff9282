import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { giveKeys } from '../../src/association/roll.ts'
import { ask } from '../support/assembly.ts'
import { openAssociation } from '../support/association.ts'
import { openAssembly, startSigning } from '../support/decided-meeting.ts'
import { fetch } from '../support/fetch.ts'
import { secretPollOf } from '../support/secret-vote.ts'
import { runPlenum } from '../support/server.ts'
import { contents } from '../support/table-contents.ts'
import { until } from '../support/until.ts'

async function holdMeeting(t) {
  const club = await openAssociation(t, ['-rate', '0'])
  const [ada, bo] = await club.addMembers([
    { name: 'Ada' },
    { name: 'Bo Ek', number: 'N-4711', email: 'bo@example.org' },
  ])
  const id = await club.schedule(ada, { title: 'Held meeting' })
  await club.ok('POST', `/meetings/${id}/papers?name=a.pdf`, Buffer.from('%PDF-'))
  const [chair, member] = [await club.join(id, ada), await club.join(id, bo)]
  await ask(chair, { type: 'open' })
  await ask(member, { type: 'message', message: 'I second that' })
  await ask(chair, { type: 'newpoll', kind: 'motion', question: 'Agreed?', minutes: 5 })
  const poll = await secretPollOf(chair, 'Agreed?')
  for (const one of [chair, member])
    assert.equal(await ask(one, { type: 'vote', question: 'Agreed?', vote: 0 }), 'done')
  await chair.next('pollend', ({ data }) => data.id === poll.id)
  const minutes = async () => {
    const { headers } = await club.call('GET', `/meetings/${id}/visit?to=minutes.json`)
    return await (await fetch(headers.get('location') ?? '')).text()
  }
  const finish = async () => {
    await ask(chair, { type: 'finish' })
    await until('the minutes', async () => (await club.db.sql`select from plenum.minutes`).length > 0)
    await Promise.all([chair.close(1000), member.close(1000)])
    await until(
      'the end',
      async () => (await club.db.sql`select from membership_meeting where state = 3`).length > 0,
    )
  }
  const leave = (member) =>
    club.db.sql.begin(async (tx) => {
      await tx`update plenum.member set entitled = false where member_id = ${member}`
      await giveKeys(tx)
    })
  return { club, ada, bo, id, minutes, finish, leave }
}

test('a member who has left is erased but for their name in minutes, which stay valid', async (t) => {
  const { club, ada, bo, id, minutes, finish, leave } = await holdMeeting(t)
  const erase = async (member) => (await club.call('DELETE', `/members/${member}`)).json.error
  assert.equal(await erase(bo), 'stillMember')
  await club.ok('POST', `/meetings/${id}/invitations/link`, { member: bo })
  await leave(bo)
  assert.equal(await erase(bo), 'inMeeting')
  await finish()
  const before = await minutes()
  const [never] = await club.addMembers([{ name: 'Nils Never' }])
  await club.schedule(never, { chairs: [ada, never] })
  await leave(never)
  assert.deepEqual([await erase(bo), await erase(never), await erase(bo)], [undefined, undefined, 'noMember'])

  const left = JSON.stringify(await contents(club.db.sql, 'plenum', 'public'))
  for (const trace of ['N-4711', 'bo@example.org', 'Nils Never']) assert.ok(!left.includes(trace), trace)
  assert.equal((await club.db.sql`select from membership_membermeetingkey where member_id = ${bo}`).length, 0)
  assert.equal((await club.ok('GET', '/association')).members, 1)
  assert.deepEqual(
    (await club.ok('GET', '/log')).map(({ action, member }) => [action, member]),
    [
      ['suspended', null],
      ['shown', 'Bo Ek'],
    ],
  )
  assert.equal(await minutes(), before)
  assert.match(before, /Bo Ek/)
  const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
  t.after(() => rm(folder, { recursive: true }))
  await writeFile(join(folder, 'minutes.json'), before)
  const { code, stdout } = await runPlenum(['verify', join(folder, 'minutes.json')])
  assert.equal(code, 0, stdout)
})

test('an organiser reads the minutes when all who were invited are erased, by a pass that does nothing else', async (t) => {
  const { club, ada, bo, id, minutes, finish, leave } = await holdMeeting(t)
  await finish()
  const before = await minutes()
  for (const member of [ada, bo]) {
    await leave(member)
    await club.ok('DELETE', `/members/${member}`)
  }
  assert.equal(await minutes(), before)
  const { headers } = await club.call('GET', `/meetings/${id}/visit?to=minutes`)
  const path = new URL(headers.get('location') ?? '').pathname
  const statusOf = async (method, address) => (await club.request(method, address, {})).status
  assert.deepEqual(
    [
      await statusOf('GET', path),
      await statusOf('GET', path.replace(/minutes$/, 'record')),
      await statusOf('POST', path),
      await statusOf('GET', path.replace(`/${id}/`, `/${id + 1}/`)),
      await statusOf('GET', path.replace(/^\/meeting(.*)\/minutes$/, '/join$1')),
    ],
    [200, 200, 403, 404, 404],
  )
  for (const page of [path, path.replace(/minutes$/, 'record')])
    assert.doesNotMatch((await club.request('GET', page, {})).text, /href="\.\/"/)
  await club.request('DELETE', '/organise/session', { origin: club.origin, cookie: club.cookie })
  assert.equal(await statusOf('GET', path), 404)
})

test('erasing a meeting leaves no row of it, nor an erased member’s name, and other meetings as they were', async (t) => {
  const { club, ada, bo, id, finish, leave } = await holdMeeting(t)
  assert.match((await club.run('erase', String(id))).stderr, /is open/)
  await finish()
  await leave(bo)
  await club.ok('DELETE', `/members/${bo}`)
  const other = await club.schedule(ada)
  const kept = await club.ok('GET', `/meetings/${other}`)
  assert.equal((await club.run('erase', String(id))).code, 0)
  assert.deepEqual(await club.ok('GET', '/meetings/' + other), kept)
  await club.ok('DELETE', `/meetings/${other}`)
  const left = await contents(club.db.sql, 'plenum', 'public')
  assert.deepEqual(Object.keys(left).sort(), [
    ...[
      'activity',
      'association',
      'cluster',
      'erased_meeting',
      'lease',
      'long_clock',
      'member',
      'member_group',
      'migration',
      'operator_link',
      'organiser',
      'organiser_session',
    ].map((name) => `plenum.${name}`),
    ...['auth_user', 'country', 'membership_member'].map((name) => `public.${name}`),
  ])
  assert.doesNotMatch(JSON.stringify(left), /Bo Ek/)
  assert.match((await club.run('erase', String(id))).stderr, /there is no meeting/)
})

test("on a site's database, erase takes only a meeting that the site has deleted", async (t) => {
  const server = await startSigning(t)
  const { sql, plenum } = server
  const { meeting, ballot, finish } = await openAssembly(server)
  await ballot('Secret?', { kind: 'motion' }, [0, 0, 1, 0, 1, 0])
  await finish()
  await plenum.stop()
  const url = new URL(process.env['PLENUM_TEST_PG'] ?? '')
  url.pathname = `/${sql.options.database}`
  const erase = () => runPlenum(['erase', String(meeting.id), '-dburl', url.href])
  const before = await contents(sql, 'plenum', 'public')
  assert.match((await erase()).stderr, /delete it there first/)
  assert.deepEqual(await contents(sql, 'plenum', 'public'), before)

  await sql`truncate membership_meeting cascade`
  const site = await contents(sql, 'public')
  assert.equal((await erase()).code, 0)
  // The server may have stopped before the rewrites that the count owes. Those rows name only tables.
  await sql`delete from plenum.owed_rewrite`
  assert.deepEqual(Object.keys(await contents(sql, 'plenum')).sort(), [
    'plenum.cluster',
    'plenum.lease',
    'plenum.member_group',
    'plenum.migration',
  ])
  assert.deepEqual(await contents(sql, 'public'), site)
  assert.match((await erase()).stderr, /holds nothing/)
})
