import assert from 'node:assert/strict'
import { fetch } from './fetch.ts'
import type { MeetingFixture } from './meeting-fixture.ts'
import type { Plenum } from './server.ts'
import { verifyBoth } from './verifiers.ts'

/** A finished meeting's minutes, once both verifiers have found them right. */
export async function verifiedMinutes(plenum: Plenum, meeting: MeetingFixture) {
  const path = `/meeting/${meeting.id}/${meeting.key(0)}/minutes`
  const { body } = await plenum.get(`${path}.json`)
  const minutes = JSON.parse(body)
  const { status, texts } = await verifyBoth(minutes)
  assert.equal(status, 0, texts.join('\n'))
  const text = await (
    await fetch(plenum.url(`${path}.txt`), { headers: { 'accept-language': 'en-GB' } })
  ).text()
  return { minutes, text, path, report: texts.join('\n') }
}
