import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll, houseRules } from '../../support/assembly.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { until } from '../../support/until.ts'

test('many readers at once get the minutes in their own language and role, and never as they were before a change', async (t) => {
  const fixture = await openServerFixture(t, { flags: ['-rate', '0'] })
  const { sql } = fixture.db
  const server = await fixture.start()
  const meeting = await createMeetingFixture(sql, server, 3)
  await enroll(sql, meeting, [0, 1, 2])
  const chair = await meeting.join(0, { protocols: ['plenum.v1'] })
  for (const command of [{ type: 'rules', rules: houseRules }, { type: 'open' }, { type: 'finish' }])
    assert.equal(await ask(chair, command), 'done')
  await until('the minutes are written', async () => (await sql`select from plenum.minutes`).count === 1)
  const pathOf = (reader: number) => `/meeting/${meeting.id}/${meeting.key(reader)}/minutes`
  const readAll = (mayAdd = [0]) =>
    Promise.all(
      Array.from({ length: 12 }, async (_, n) => {
        const [reader, language] = [n % 3, n % 2 === 0 ? 'en' : 'de']
        const { body } = await server.get(pathOf(reader), { 'accept-language': language })
        assert.ok(body.includes(`<html lang="${language}"`))
        assert.equal(body.includes('<textarea'), mayAdd.includes(reader))
        return body
      }),
    )
  const [correction, forged] = ['The hall was cold.', 'These are not the facts that the record has sealed']
  for (const body of await readAll()) assert.ok(!body.includes(correction) && !body.includes(forged))

  const body = new URLSearchParams({ kind: 'correction', text: correction })
  const { status } = await fetch(server.url(pathOf(0)), { method: 'POST', body, redirect: 'manual' })
  assert.equal(status, 303)
  for (const body of await readAll()) assert.ok(body.includes(correction) && !body.includes(forged))

  await sql`update plenum.minutes set facts = replace(facts, '"entitled":3', '"entitled":4')`
  for (const body of await readAll([])) assert.ok(body.includes(forged))
})
