import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { ask, enroll, houseRules } from '../support/assembly.ts'
import type { Member } from '../support/meeting-client.ts'
import { createMeetingFixture, type MeetingFixture } from '../support/meeting-fixture.ts'
import { runPlenum } from '../support/server.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { until } from '../support/until.ts'

const v1 = { protocols: ['plenum.v1'] }

async function give(chair: Member, ...commands: object[]): Promise<void> {
  for (const command of commands) assert.equal(await ask(chair, command), 'done')
}

const motion = (question: string): object[] => [
  { type: 'newpoll', kind: 'motion', question, minutes: 5 },
  { type: 'vote', question, vote: 0 },
]

/** Waits until members have received `count` digests, and returns them. */
async function digests(meeting: MeetingFixture, count: number): Promise<string[]> {
  const read = async (): Promise<string[]> =>
    (await meeting.record()).flatMap(({ text }) => /^Digest up to here: (.+)/.exec(text)?.[1] ?? [])
  await until(`${count} digests`, async () => (await read()).length === count)
  return await read()
}

test('a warm standby continues the chain: digests from both servers verify the minutes', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
  t.after(() => rm(folder, { recursive: true }))
  const [key, file] = [join(folder, 'signing.pem'), join(folder, 'minutes.json')]
  await writeFile(key, (await runPlenum(['keygen'])).stdout)
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0', '-signkey', key] })
  const { sql } = fixture.db
  let active = await fixture.start()
  const standby = await fixture.start({ ready: false })
  await standby.logged(({ event, reason }) => event === 'waiting' && String(reason).includes('lock'), 15_000)
  const meeting = await createMeetingFixture(sql, { socketUrl: (path) => active.socketUrl(path) }, 2, {
    allowrejoin: true,
  })
  await enroll(sql, meeting, [0, 1])
  const chair = await meeting.join(0, v1)
  await meeting.join(1)
  await give(chair, { type: 'rules', rules: houseRules }, { type: 'open' })
  await give(chair, ...motion('Before?'), { type: 'endpoll' })
  await digests(meeting, 1)

  // The server dies during a vote, whose lines are not sealed yet.
  await give(chair, ...motion('Across?'))
  await active.kill()
  active = standby
  await until('the standby serves', async () => (await standby.get('/readyz')).status === 200, 15_000)
  const again = await meeting.join(0, v1)
  await give(again, { type: 'endpoll' })
  await digests(meeting, 2)
  await give(again, { type: 'finish' })
  const told = await digests(meeting, 3)

  const { body } = await standby.get(`/meeting/${meeting.id}/${meeting.key(1)}/minutes.json`)
  assert.match(body, /A new poll has been posted for Across\?/)
  assert.doesNotMatch(body, /does not match its digest/)
  await writeFile(file, body)
  for (const digest of told) {
    const { stdout, stderr } = await runPlenum(['verify', file, '--digest', digest])
    assert.match(stdout, /^ok .* is the digest of the record/m)
    // An earlier digest does not cover what came after it, and no key was given to compare.
    assert.doesNotMatch(
      stdout + stderr,
      /^(?!ok |\? +(?:That digest does not cover|Not checked: whether that is your))/m,
    )
  }
})
