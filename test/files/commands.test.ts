import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { ask, enroll, houseRules, toldOf } from '../support/assembly.ts'
import { runCommand } from '../support/command.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openServerFixture } from '../support/server-fixture.ts'

const folder = await mkdtemp(join(tmpdir(), 'plenum-files-'))
after(() => rm(folder, { recursive: true }))

test('an import shows its items, is added again or replaced, and a running server follows', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql, url } = fixture.db
  const plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, plenum, 2, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1])
  const chair = await meeting.join(0, { protocols: ['plenum.v1'] })
  assert.equal(await ask(chair, { type: 'rules', rules: houseRules }), 'done')
  const file = join(folder, 'invitation.txt')
  const agenda = async (text: string, ...flags: string[]) => {
    await writeFile(file, text)
    return await runCommand(['agenda', String(meeting.id), file, ...flags, '-dburl', url])
  }
  const stored = async () =>
    (
      await sql`select label || ' ' || title one from plenum.item where meeting_id = ${meeting.id} order by position`
    ).map(({ one }) => String(one))

  const invitation = 'Agenda\n1. Opening\n2. Reports\n   a. Board\n4. Fees\n'
  const shown =
    /^ {2}1 {2}Opening\n {2}2 {2}Reports\n +a\. Board\n {2}3 {2}Fees {2}\(but 4 in the invitation\)$/m
  assert.match((await agenda(invitation, '-preview')).stdout, shown)
  assert.match((await agenda(invitation, '-preview', '-levels')).stdout, /Reports\n2\.1 {2}Board\n/)
  assert.match(
    (await agenda('1. Neufassung der Satzung\n2. Amend Rule 4\n3. To elect a chair', '-preview')).stdout,
    /^item 1: motion; at least 2\/3 \(statutes\)\nitem 2: motion; .*CHECK .*\nitem 3: election$/m,
  )
  const offices = await agenda('1. Opening\n2. Elections\n   - Chair\n   - Treasurer', '-preview', '-levels')
  assert.match(offices.stdout, /^item 2\.1: election\nitem 2\.2: election$/m)
  const stale = '1. Annual elections\n   2.1 Commodore\n   2.2 Bosun\n2. Satzungsänderung\n   3.1 Sitz'
  assert.deepEqual((await agenda(stale, '-preview', '-levels')).stdout.match(/^item .*/gm), [
    'item 1.1: election',
    'item 1.2: election',
  ])
  const linked = '1. Opening\n2. [Report](https://example.org/report)\n   - Income\n   - Costs'
  assert.doesNotMatch((await agenda(linked, '-preview', '-levels')).stdout, /^2\.1/m)
  const ambiguous = await agenda('1. A\n2. B\n\nOr:\n\n1. C\n2. D')
  assert.deepEqual([ambiguous.code, await stored()], [1, []])
  assert.match(ambiguous.stderr, /is ambiguous: the agenda may begin in line 1 or 6/)

  const first = await agenda(invitation)
  assert.equal(first.stdout, `items on the agenda of meeting ${meeting.id}: 3`)
  assert.match(first.stderr, shown)
  const second = await agenda(invitation)
  assert.equal(second.stdout, `items on the agenda of meeting ${meeting.id}: 6`)
  assert.match(second.stderr, /twice: -replace/)
  await toldOf(chair, 'agenda', ({ order }) => order?.length === 6)

  assert.match((await agenda('1. Fees\n2. Trip\n', '-replace')).stderr, /^removed: "Opening"$/m)
  await toldOf(chair, 'agenda', ({ order }) => order?.join() === '3,7')
  // As many items as before are a change too.
  await agenda('1. Fees\n2. Party\n', '-replace')
  await toldOf(chair, 'agenda', ({ order }) => order?.join() === '3,8')
  const items = [{ title: 'Welcome' }, { title: 'Party' }]
  assert.equal(await ask(chair, { type: 'items', items, replace: true }), 'done')
  assert.deepEqual(await stored(), ['1 Welcome', '2 Party'])

  assert.equal(await ask(chair, { type: 'open' }), 'done')
  assert.equal((await agenda(invitation, '-replace')).code, 1)
  assert.deepEqual(await stored(), ['1 Welcome', '2 Party'])
})

test('mandate finds names that have no quotes and no accents', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql, url } = fixture.db
  const meeting = await createMeetingFixture(sql, { socketUrl: String }, 3)
  for (const [at, name] of ['Jürgen Weiß', 'Anna Berg', 'Anna Lund'].entries())
    await sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(at)}`
  const run = (command: string, words: string) =>
    runCommand([command, String(meeting.id), ...words.split(' '), '-dburl', url])
  assert.equal((await run('rules', 'test/files/saved/rules-utf16.json')).code, 0)
  assert.match(
    (await run('mandate', 'Weiss Anna')).stderr,
    /^several members go by the name "Anna", give the id/,
  )
  assert.equal(
    (await run('mandate', 'Juergen Weiss Anna Berg by letter')).stdout,
    '"Anna Berg" holds the vote of "Jürgen Weiß"',
  )
  assert.deepEqual([...(await sql`select note from plenum.mandate`)], [{ note: 'by letter' }])
  assert.equal((await run('mandate', 'Jürgen Weiß none')).stdout, 'nobody holds the vote of "Jürgen Weiß"')
})
