import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { digestText } from '../../../src/meeting/parts/ballot/texts.ts'
import { ask, enroll, houseRules, toldOf } from '../../support/assembly.ts'
import { runCommand } from '../../support/command.ts'
import { fetch } from '../../support/fetch.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { signedAgain, verifyBoth } from '../../support/verifiers.ts'

const v1 = { protocols: ['plenum.v1'] }

test('an assembly has its record sealed and its minutes signed, through a crash and a second opening', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
  t.after(() => rm(folder, { recursive: true }))
  const [key, file] = [join(folder, 'signing.pem'), join(folder, 'minutes.json')]
  await writeFile(key, (await runCommand(['keygen'])).stdout)
  const flags = ['-rate', '0', '-signkey', key, '-publicurl', 'https://example.org']
  const fixture = await openServerFixture(t, { grace: 3600, flags })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, { socketUrl: (path) => plenum.socketUrl(path) }, 4, {
    allowrejoin: true,
  })
  await enroll(sql, meeting, [0, 1, 2, 3])
  const chair = await meeting.join(0, v1)
  const stock = await meeting.join(1)
  assert.equal(await ask(chair, { type: 'rules', rules: houseRules }), 'done')
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await toldOf(chair, 'seal')
  assert.equal(await ask(chair, { type: 'appoint', user: meeting.user(1), role: 'secretary' }), 'done')
  assert.equal(await ask(chair, { type: 'newpoll', kind: 'motion', question: 'Accept?', minutes: 5 }), 'done')
  assert.equal(await ask(chair, { type: 'vote', question: 'Accept?', vote: 0 }), 'done')
  assert.equal(await ask(chair, { type: 'endpoll' }), 'done')

  // The stock page's log contains the digest too.
  const last = await stock.line('Carried: 1 of 1 (100.0 %), 1 needed of the yes and no votes; abstentions: 0')
  const seal = await toldOf(chair, 'seal', ({ line }) => line >= last.id)
  await stock.line(`Digest up to here: ${digestText(seal.hash)}`)

  // Tampering while the server was down is reported once, and the report stays.
  await plenum.kill()
  const change = (text: string) =>
    sql`update membership_meetingmessagelog set message = ${text} where id = ${last.id}`
  await change('Carried: 2 of 2')
  plenum = await fixture.restart(plenum)
  const again = await meeting.join(0, v1)
  await again.line(`The record does not match its digest of line ${seal.line}`)
  await plenum.logged(({ event }) => event === 'recordChanged')
  const read = async (name: string, index = 1): Promise<string> => {
    const { status, body } = await plenum.get(`/meeting/${meeting.id}/${meeting.key(index)}/${name}`)
    return status === 200 ? body : `${status}`
  }
  assert.match(await read('minutes'), /Draft: the meeting is not over/)
  await change(last.message)

  const verify = async (text: string, ...options: string[]): Promise<string> => {
    await writeFile(file, text)
    const { stdout, stderr } = await runCommand(['verify', file, ...options])
    return stdout + stderr
  }
  const finish = async (): Promise<string> => {
    assert.equal(await ask(again, { type: 'finish' }), 'done')
    return await read('minutes.json')
  }
  const first = await finish()
  assert.equal(JSON.parse(first).facts.version, 1)
  // The address follows the end of the official record, so neither the site nor the chain has it.
  const where = `Minutes: https://example.org/meeting/${meeting.id}/KEY/minutes (KEY stands for your own key)`
  await again.line(where)
  const said = (await meeting.record()).map(({ text }) => text)
  assert.equal(said.indexOf(where), said.length - 1)
  assert.equal(JSON.parse(first).lines.at(-1).text, 'This meeting is now finished')
  const verified = await verify(first, '--digest', digestText(seal.hash))
  assert.match(verified, new RegExp(`^ok .* is the digest of the record up to line ${seal.line}$`, 'm'))
  assert.doesNotMatch(verified, /^WRONG|Not proven/m)
  assert.match(await verify(first.replace('Carried: 1 of 1', 'Carried: 2 of 2')), /^WRONG The record is not/m)

  const hushed = signedAgain(JSON.parse(first), ({ facts }) =>
    facts.seals.forEach((one) => (one.isChanged = false)),
  )
  for (const text of (await verifyBoth(hushed)).texts)
    assert.match(text, /does not say that the record was changed/)

  // The chair and the secretary add corrections and approve the minutes; others may not.
  const add = async (index: number, fields: Record<string, string>): Promise<number> => {
    const address = `http://${plenum.listen}/meeting/${meeting.id}/${meeting.key(index)}/minutes`
    const body = new URLSearchParams(fields)
    return (await fetch(address, { method: 'POST', body, redirect: 'manual' })).status
  }
  assert.equal(await add(2, { kind: 'correction', text: 'I won' }), 403)
  assert.equal(await add(1, { kind: 'correction', text: 'It was\0 Tuesday' }), 303)
  assert.equal(await add(0, { kind: 'approval' }), 303)
  const page = await read('minutes', 2)
  assert.match(page, /It was Tuesday/)
  assert.doesNotMatch(page, /<form/, 'who may not use it is shown none')
  assert.match(await verify(await read('minutes.json')), /^ok .*2 notes, signed$/m)

  // A reopened meeting gets minutes that refer to the earlier ones.
  assert.equal(await ask(again, { type: 'open' }), 'done')
  assert.match(await read('minutes.txt'), /Draft/)
  const second = await finish()
  assert.equal(JSON.parse(second).facts.version, 2)
  assert.match(
    await verify(second, '--digest', JSON.parse(second).facts.previous),
    /^WRONG .* that they claim to replace$/m,
  )
  assert.match((await plenum.get('/.well-known/plenum-signing-key')).body, /^-----BEGIN PUBLIC KEY-----/)
  for (const name of ['minutes.csv', 'minutes.questions.csv', 'minutes.sig'])
    assert.ok((await read(name)).length > 3, name)

  // A meeting without rules has none of this.
  const plain = await createMeetingFixture(sql, plenum, 1, { state: 3 })
  await sql`
    insert into membership_meetingmessagelog (t, message, meeting_id)
    values (now(), 'This meeting is now open', ${plain.id})`
  assert.equal((await plenum.get(`/meeting/${plain.id}/${plain.key(0)}/minutes.json`)).status, 404)
  assert.equal((await sql`select from plenum.seal where meeting_id = ${plain.id}`).count, 0)
})
