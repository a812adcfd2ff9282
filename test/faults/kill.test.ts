import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { isLong } from '../support/long-form.ts'
import { ScriptedMeeting } from '../support/scripted-meeting.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openServerFixture, openPages } from '../support/server-fixture.ts'
import { Random, seed } from '../support/random.ts'
import type { Plenum } from '../support/server.ts'

const kills = isLong ? 200 : 10
const members = 6
/** Longer than any server downtime, however long the server takes to start. */
const graceSeconds = 60
const maxLifeMs = isLong ? 6000 : 1400
const maxStartMs = 800

test(`kill -9 ${kills} times at random moments: nothing that was announced is lost, duplicated or out of order, and polls continue`, async (t) => {
  const random = new Random(seed)
  const fixture = await openServerFixture(t, { grace: graceSeconds })
  const { sql } = fixture.db
  let server: Plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, server, members, { state: 1, allowrejoin: true })
  const indexes = Array.from({ length: members }, (_, index) => index)
  const pages = await openPages(t, meeting, server, indexes, 100)
  const script = new ScriptedMeeting(sql, meeting, pages, { random: new Random(seed + 1) })
  t.after(() => script.pause())
  const arrivals = await meeting.texts()
  script.resume()

  const begun = Date.now()
  let duringPolls = 0
  for (let kill = 1; kill <= kills; kill++) {
    // Sometimes kill it before it serves, and before anybody has reconnected.
    const ready = !random.chance(0.15)
    if (server.hasExited) server = await fixture.restart(server, { ready })
    // A server that dies before its members have reconnected does not test what they do.
    await wait(random.below(ready ? maxLifeMs : maxStartMs))
    await server.kill()
    if (await script.check()) duringPolls++
    if (random.chance(0.1)) await script.hasten(1)
    if (kill % 10 > 0 && kill < kills) continue
    // Now any active poll ends as soon as a server is running.
    await script.hasten(-5)
    server = await fixture.restart(server)
    await script.settle()
    script.resume()
  }
  if (server.hasExited) server = await fixture.restart(server)
  await script.settle()
  const seconds = (Date.now() - begun) / 1000

  assert.deepEqual(await script.comings(), arrivals, 'nobody has come or gone')
  const allowed =
    /^(There is no active poll|There is already an active poll|Vote for the wrong question received)$/
  for (const page of pages) {
    assert.deepEqual([...new Set(page.errors.filter((error) => !allowed.test(error)))], [])
    assert.deepEqual(page.unknown, [])
    assert.deepEqual([...new Set(page.closeCodes)], [1006])
  }
  const figures = await script.figures()
  t.diagnostic(
    JSON.stringify({
      kills,
      'of these during a poll': duringPolls,
      seconds: Math.round(seconds),
      members,
      ...figures,
    }),
  )
  assert.ok(duringPolls > kills / 4, `${duringPolls} kills during a poll`)
  // A poll may last through many kills.
  for (const [name, min] of [
    ['lines of members', kills / 4],
    ['votes and changes stored', kills / 4],
    ['polls', kills / 20],
  ] as const)
    assert.ok(Number(figures[name]) > min, `${name}: ${figures[name]}`)
})
