import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { ask, enroll, houseRules } from '../../support/assembly.ts'
import { runCommand } from '../../support/command.ts'
import { openAssembly } from '../../support/decided-meeting.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { verify, verifyBoth } from '../../support/verifiers.ts'

const script = await import(new URL('../../../release/verify-ballots.mjs', import.meta.url).href)

const v1 = { protocols: ['plenum.v1'] }
const motion = { kind: 'motion' }
const single = { kind: 'election', answers: ['Ann', 'Bob'], election: { method: 'single', seats: 1 } }

test('an untidy evening', async (t) => {
  // The tables are polled so rarely that no test depends on it.
  const fixture = await openServerFixture(t, { grace: 3600, poll: 60 })
  const { sql, url } = fixture.db
  const plenum = await fixture.start()
  const server = { sql, plenum }

  await t.test('a side question is listed under the motion under way, and does not decide it', async () => {
    const { give, vote, read, finish } = await openAssembly(
      server,
      {},
      { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 30 euros' },
      { type: 'item', kind: 'amendment', parent: 1, title: 'More' },
      { type: 'item', title: 'Other business' },
    )
    await give(0, { type: 'goto', item: 2 })
    await vote('A break?', motion, [0, 0])
    await give(0, { type: 'item', item: 2, state: 'withdrawn' }, { type: 'goto', item: 1 })
    await vote('Open a window?', motion, [0, 0])
    await give(0, { type: 'item', item: 1, text: 'The fee is 35 euros' })
    await vote('Raise the fee?', { ...motion, item: 1, purpose: 'motion' }, [1, 1])
    const file = await finish()
    assert.deepEqual(
      file.facts.polls.map(({ item }) => item),
      [null, null, 1],
    )
    assert.equal((await verifyBoth(file)).status, 0)
    assert.match(
      await read('minutes.txt'),
      /^Agenda$.*More.*A break\?.*Open a window\?.*Raise the fee\?.*Other business/ms,
    )
  })

  await t.test('a plain poll and a question do not share a number in the minutes', async () => {
    const { vote, read } = await openAssembly(server)
    await vote('Tea?', { answers: ['Yes', 'No'] }, [])
    await vote('Raise the fee?', motion, [])
    assert.match(await read('minutes.txt'), /^Vote 1a: Tea\?$.*^Vote 1: Raise the fee\?$/ms)
  })

  await t.test('the record counts blank papers', async () => {
    const { chair, vote, ballot } = await openAssembly(server)
    await vote('Treasurer', single, [
      [1, 0],
      [0, 0],
      [0, 0],
    ])
    await chair.line('Question 1: blank papers: 2')
    await ballot('Discharge?', motion, [0, 0, 0, 1, null])
    await chair.line('Question 2: blank papers: 1')
  })

  await t.test('both verifiers read the file that proves a missing ballot', async () => {
    const { chair, ballot, read } = await openAssembly(server)
    const id = await ballot(
      'Treasurer',
      single,
      Array.from({ length: 5 }, () => [1, 0]),
    )
    const { meeting, poll, key, stampKey, ballots } = JSON.parse(await read(`ballots/${id}.json`))
    const named = chair.lines().find(({ message }) => message.includes('are stamped by key'))
    const recorded = named.message.split(' ').at(-1)
    const statuses = async (changed: object, expected = recorded) => {
      const file = [{ meeting, poll, key, stampKey, ...ballots[0], ...changed }]
      const own = await verify(file, '--key', expected)
      return [own.status, script.checkMissing(JSON.stringify(file), undefined, expected).status]
    }
    assert.deepEqual(await statuses({}), [0, 0])
    assert.deepEqual(await statuses({}, '0000-1111-2222-3333'), [1, 1])
    for (const changed of [
      { choice: [0, 1] },
      { poll: poll + 1 },
      { stamp: ballots[1].stamp },
      { stampKey: key },
      { pk: 1 },
    ])
      assert.deepEqual(await statuses(changed), [1, 1], JSON.stringify(changed))
  })

  await t.test('two chairs of one name are two in the minutes', async () => {
    const meeting = await createMeetingFixture(sql, plenum, 2, { admins: 2 })
    await enroll(sql, meeting, [0, 1])
    await sql`update membership_member set fullname = 'Kim Lee' where user_id in (${meeting.user(0)}, ${meeting.user(1)})`
    const chairs = await Promise.all([0, 1].map((n) => meeting.join(n, v1)))
    const named = async () =>
      JSON.parse((await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/minutes.json`)).body).facts
        .chairs
    for (const command of [{ type: 'rules', rules: houseRules }, { type: 'open' }])
      assert.equal(await ask(chairs[0], command), 'done')
    assert.deepEqual(await named(), ['Kim Lee', 'Kim Lee'])
    for (const [n, chair] of chairs.entries())
      for (const command of [
        { type: 'newpoll', question: `Tea ${n}?`, minutes: 5, ...motion },
        { type: 'endpoll' },
      ])
        assert.equal(await ask(chair, command), 'done')
    assert.deepEqual(await named(), ['Kim Lee', 'Kim Lee'])
  })

  await t.test('the meeting opens with what the operator has set a moment before', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
    t.after(() => rm(folder, { recursive: true }))
    const invitation = join(folder, 'invitation.txt')
    await writeFile(invitation, '1. Welcome\n2. Accounts\n')
    const openAfter = async (command: string, argsOf) => {
      const meeting = await createMeetingFixture(sql, plenum, 4)
      await enroll(sql, meeting, [0, 1, 2, 3])
      const chair = await meeting.join(0, v1)
      assert.equal(await ask(chair, { type: 'rules', rules: houseRules }), 'done')
      const args = [meeting.id, ...argsOf(meeting)].map(String)
      assert.equal((await runCommand([command, '-dburl', url, ...args])).code, 0)
      assert.equal(await ask(chair, { type: 'open' }), 'done')
      await chair.line('Members on the roll: 4')
      return { meeting, chair }
    }
    const put = { type: 'newpoll', question: 'Tea?', minutes: 5, ...motion }

    const byProxy = await openAfter('mandate', (meeting) => [meeting.user(1), meeting.user(0)])
    await byProxy.chair.line(`Proxies: ${byProxy.meeting.name(0)} (for ${byProxy.meeting.name(1)})`)
    assert.equal(await ask(byProxy.chair, put), 'done')

    const withoutQuorum = await openAfter('rules', () => ['de'])
    assert.equal(await ask(withoutQuorum.chair, put), 'done')

    const { chair } = await openAfter('agenda', () => [invitation])
    assert.equal(await ask(chair, { type: 'goto', item: 2 }), 'done')
    await chair.next('agenda', ({ data }) => data.items.some(({ title }) => title === 'Accounts'))
  })
})
