import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { addOrganiser } from '../../../support/organisers.ts'
import { connectProgram, programOf, someVote } from '../../../support/program.ts'
import { backUp, confirmReal, restore } from '../../../support/restore.ts'

const { club, mails } = await openMailingClub()
const statusOf = async (program) => (await program.call('GET', '/meetings')).status
const lastEntry = async () => (await club.ok('GET', '/activity')).entries[0]

test("the operator's token only reads, is stored nowhere, is told of, and can be revoked", async () => {
  const program = programOf(club, (await club.run('token', 'Web site')).stdout.trim())
  assert.match(
    await mails(),
    /olga@.*operator made a token with which a program reads.*The token “Web site” was made/,
  )
  assert.match((await club.run('tokens')).stdout, /^Web site\treads\tmade by the operator\tnever used/)
  assert.equal(await statusOf(program), 200)
  assert.equal((await program.call('POST', '/votes', someVote)).json.error, 'readOnly')
  assert.match((await club.run('tokens')).stdout, /last used 2/)
  const [stored] = await club.db.sql`select * from plenum.api_token`
  const shown =
    (await club.call('GET', '/tokens')).text + JSON.stringify(await club.db.sql`table plenum.activity_change`)
  assert.ok(!(JSON.stringify(stored) + shown).includes(program.token.slice(7)))
  assert.ok(!shown.includes(stored.hash))
  for (const args of [['Web site', '-write'], ['x) Pat (y'], ['Nobody', '-revoke']])
    assert.equal((await club.run('token', ...args)).code, 1, args.join())
  assert.equal((await club.run('token', 'Web site', '-revoke')).code, 0)
  const { status, headers } = await program.call('GET', '/meetings')
  assert.deepEqual([status, headers.get('www-authenticate')], [401, 'Bearer'])
  assert.match(await mails(), /olga@.*revoked a program’s token/)
})

test("a token that writes is on the others' first page, and ends with its maker's power", async () => {
  const own = await connectProgram(club, 'Own')
  const endings = [
    ['DELETE', ''],
    ['PUT', '/role', { role: 'organiser' }],
    ['POST', '/link'],
  ] as const
  for (const [n, [method, path, body]] of endings.entries()) {
    const pat = await addOrganiser(club, { name: `Pat ${n}` })
    const program = await connectProgram(pat, 'Register', true)
    assert.equal(await statusOf(program), 200)
    await club.ok(method, `/organisers/${pat.id}${path}`, body)
    assert.equal(await statusOf(program), 401, method)
    assert.ok((await lastEntry()).lines.includes('Removed: Token Register'), method)
  }
  assert.equal(await statusOf(own), 200)
  const { values } = (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'activity')
  assert.deepEqual([values.act, values.by], ['writingTokenMade', 'Pat 0'])
})

test('a restore names the tokens, a copy lets them only read, and no lost id comes again', async () => {
  const program = programOf(club, (await club.run('token', 'Cron', '-write')).stdout.trim())
  const backup = await backUp(club)
  const lost = await program.ok('POST', '/votes', someVote)
  assert.match(await restore(club, backup), /the token "Cron" works, even if it was revoked/)
  assert.equal(await statusOf(program), 200)
  assert.equal((await program.call('POST', '/votes', someVote)).json.error, 'restoredCopy')
  await confirmReal(club)
  assert.ok((await program.ok('POST', '/votes', someVote)).meeting.id > lost.meeting.id)
  assert.equal((await lastEntry()).actor, 'The server’s operator (API token Cron)')
})
