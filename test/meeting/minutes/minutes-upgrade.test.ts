import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { ask } from '../../support/assembly.ts'
import { connect } from '../../support/meeting-client.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { verifyBoth } from '../../support/verifiers.ts'

test('a meeting that was begun on schema 23 gets minutes, which say what they do not prove', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  const dump = gunzipSync(readFileSync('test/meeting/released/open-meeting-23.sql.gz')).toString()
  await sql.unsafe(`drop schema if exists plenum, public cascade; create schema public; ${dump}`)
  const [{ key }] = await sql`select key from membership_membermeetingkey where member_id = 101`
  const plenum = await fixture.start()
  const chair = await connect(plenum, `/ws/meeting/11/${key}/0`, { protocols: ['plenum.v1'] })
  await chair.next('welcome')
  for (const command of [
    { type: 'wasadjourned', yes: false },
    { type: 'newpoll', kind: 'motion', question: 'Adjourn?', minutes: 5, anyway: true },
    { type: 'vote', question: 'Adjourn?', vote: 0 },
    { type: 'endpoll' },
    { type: 'finish' },
  ])
    assert.equal(await ask(chair, command), 'done')
  const read = async (name: string) => (await plenum.get(`/meeting/11/${key}/${name}`)).body
  const file = JSON.parse(await read('minutes.json'))
  const { status, texts } = await verifyBoth(file, { digest: file.facts.seals.at(-1).hash })
  assert.equal(status, 0, texts[0])
  for (const text of texts) {
    assert.match(text, /Not proven, as the record has no fingerprint: .* of "Raise the fee\?", .*"Auditor"$/m)
    assert.match(text, /"Treasurer": .*"Bob" \(by lot\)/)
  }
  const printed = await read('minutes.txt')
  assert.match(printed, /^The check code covers only what the transcript says in words.*Vote 6\.$/m)
  assert.match(printed, /Member 112 +no +– +has left/)
})
