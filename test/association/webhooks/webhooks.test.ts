// runner: deno
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text as readText } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { Webhook } from 'standardwebhooks'
import { describeWaitingEvents } from '../../../src/association/webhooks/queue.ts'
import { openAssociation } from '../../support/association.ts'
import { decide, decisionsOf, holdMeeting } from '../../support/decisions.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { moveTime } from '../../support/move-time.ts'
import { followVote, startSecondNode } from '../../support/program.ts'
import { backUp, confirmReal, restore } from '../../support/restore.ts'
import { runPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const calls = []
let status = 200
const receiver = createServer((request, response) => {
  void readText(request).then((body) => {
    calls.push({ body, headers: request.headers })
    response.writeHead(status).end()
  })
})
await once(receiver.listen(0, '127.0.0.1'), 'listening')
after(() => receiver.close().closeAllConnections())

const secret = `whsec_${randomBytes(32).toString('base64')}`
const address = `http://127.0.0.1:${receiver.address().port}/hooks/hush-hush`
const flags = ['-webhook', address, '-webhook-secret', secret]
const club = await openAssociation({ after })
const [ada, bo, cy] = await club.addMembers(['Ada', 'Bo', 'Cy'].map((name) => ({ name: `Voter ${name}` })))
await club.ok('PUT', '/board', { members: [ada, bo] })

/** Takes the calls so far, once nothing waits. The library checks each signature. */
async function received() {
  await decisionsOf(club)
  await until('no event waits', async () => (await describeWaitingEvents(club.db.sql)).length === 0, 20_000)
  return calls
    .splice(0)
    .map(({ body, headers }) => ({ ...new Webhook(secret).verify(body, headers), id: headers['webhook-id'] }))
}
/** These are dropped if the opening comes first, as it may here. */
const beforeOpening = new Set(['vote.scheduled', 'meeting.convened'])
const types = async () =>
  (await received()).map(({ type }) => type).filter((type) => !beforeOpening.has(type))
const trouble = async () => (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'webhook')
const logged = (event: string) => club.plenum.logs.filter((entry) => entry.event === event)
const failures = (count: number) =>
  until('the call has failed', () => logged('voteWebhookFailed').length >= count, 20_000)
const retryNow = () => club.db.sql`update plenum.webhook_event set due_at = now() where due_at is not null`

async function restart(...more: string[]): Promise<void> {
  await club.plenum.kill()
  await club.start([...flags, ...more])
}

test('what happened before there was a webhook is not told', async () => {
  const vote = await decide(club, { chair: ada }, [])
  await restart()
  assert.deepEqual(await types(), [])
  await club.ok('DELETE', `/meetings/${vote.id}`)
})

test('the opening, each near end and the announcement are told, and mention nobody', async () => {
  const title = '@channel <!here> [x](y) &#64;all'
  const questions = [election('<@U1> Chair', ['@pia', 'Quin'])]
  const vote = await makeLongVote(club, { chair: ada, meeting: { title }, questions, terms: { holdDays: 7 } })
  const all = await received()
  assert.match(
    all[0].text,
    /^The vote “＠channel ‹!here› \(x\)\(y\) &amp;#64;all” is open until .*\n.*\/join$/,
  )
  assert.equal(all[0].data.meeting.title, title)
  await club.db.sql`update plenum.webhook set since = now() - interval '2 days'`
  const leaveHours = (hours: number) => moveTime(club.db.sql, vote.id)`
    update plenum.long_vote set opened_at = now() - interval '10 days', until = now() + make_interval(hours => ${hours})
    where meeting_id = ${vote.id}`
  await leaveHours(49)
  assert.deepEqual(await types(), [])
  await leaveHours(40)
  all.push(...(await received()))
  const end = `${inHours(45)}:00.000Z`
  await vote.desk('extension', { until: end })
  all.push(...(await received()))
  assert.equal(all.at(-1).data.meeting.until, end)
  for (const voter of [bo, cy]) await vote.cast(voter, [1, 0])
  await vote.timeUp()
  await vote.reaches('counted')
  assert.deepEqual(await types(), [])
  await vote.desk('announce', {})
  await vote.reaches('over')
  all.push(...(await received()))
  assert.deepEqual(
    // The extension and its near end become due together.
    [
      all[0].type,
      all
        .slice(1, 4)
        .map(({ type }): string => type)
        .sort(),
      ...all.slice(4).map(({ type }) => type),
    ],
    ['vote.opened', ['vote.ends_soon', 'vote.ends_soon', 'vote.extended'], 'result.announced'],
  )
  assert.equal(new Set(all.map(({ id }) => id)).size, 5)
  assert.match(
    all[4].text,
    /Chair – Elected: ＠pia · ＠pia 2, Quin 0\n⚠ No invitation to this vote is on record\.\n2 of 3 voted$/,
  )
  for (const { text } of all) assert.doesNotMatch(text, /[@<]/)
  assert.doesNotMatch(JSON.stringify(all), /Voter|[\w-]{54}/)
})

test('a run-off among all members is told, and so is calling it off', async () => {
  const tie = election('Bosun', ['Pia', 'Quin'], 'single', 1, {
    election: { method: 'single', seats: 1, openTie: true },
  })
  const { id } = await decide(club, { chair: ada, questions: [tie] }, [
    [bo, [0, 1]],
    [cy, [1, 0]],
  ])
  await received()
  const runOff = await followVote(club, (await club.ok('POST', `/meetings/${id}/runoff`, {})).id)
  await runOff.desk('release', {})
  await runOff.begin()
  assert.deepEqual(await types(), ['vote.opened'])
  await runOff.desk('calloff', { reason: 'Quin gives way' })
  await runOff.reaches('over')
  assert.deepEqual(
    (await received()).map(({ type, data }) => [type, data.result]),
    [['vote.called_off', undefined]],
  )
})

test('a meeting is told, and a practice run is not', async () => {
  await holdMeeting(club, ada)
  assert.deepEqual(await types(), [])
  const { give } = await holdMeeting(club, ada, {}, true)
  const first = await received()
  assert.match(
    first.at(-1).text,
    /Raise the annual fees – Resolved: Adults pay twenty pounds from 1 April\. · 1 for, 0 against/,
  )
  await club.db.sql`delete from plenum.webhook_event where type = 'meeting.opened'`
  await give({ type: 'open' })
  assert.deepEqual(await types(), ['meeting.opened'])
})

test('a receiver that is down is reported without its address, and gets nine tries under one id', async () => {
  status = 503
  const vote = await makeLongVote(club, { chair: ada })
  for (let tries = 1; tries < 9; tries++) {
    await failures(tries)
    await club.db
      .sql`update plenum.webhook_event set due_at = now() where due_at is not null and tries = ${tries}`
  }
  const ids = (await received()).map(({ id }) => id)
  assert.deepEqual(ids, Array(9).fill(ids[0]))
  await until('it is given up', () => logged('voteWebhookGivenUp').length === 1)
  await vote.cast(bo, 0)
  assert.equal((await trouble()).values.reason, 'the answer was 503')
  const trial = await club.run('webhook', ...flags)
  const unsigned = await runPlenum([
    '-dburl',
    club.db.url,
    '-webhook',
    address,
    '-webhook-secret',
    'hush-hush',
  ])
  assert.deepEqual([trial.code, unsigned.code], [1, 2])
  assert.doesNotMatch(JSON.stringify([club.plenum.stderr, trial, unsigned]), /hush-hush|whsec_/)
  status = 200
  assert.equal((await club.run('webhook', ...flags)).code, 0)
  assert.deepEqual([await types(), await trouble()], [['test', 'test'], undefined])
})

test('an event that waits outlasts a restore, but no copy sends it, and an outdated one is dropped', async () => {
  status = 500
  const ended = await makeLongVote(club, { chair: ada, terms: { holdDays: 7 } })
  await makeLongVote(club, { chair: ada, meeting: { title: 'Still open' } })
  await until('both have failed', () => calls.some(({ body }) => body.includes('Still open')), 20_000)
  await ended.timeUp()
  await ended.reaches('counted')
  assert.match(await restore(club, await backUp(club), { flags }), /webhooks that wait: 1/)
  const { headers } = calls.splice(0).find(({ body }) => body.includes('Still open'))
  status = 200
  await retryNow()
  await sleep(1000)
  assert.deepEqual(calls, [])
  await confirmReal(club)
  const [waiting, ...notices] = await received()
  assert.equal(waiting.id, headers['webhook-id'])
  assert.deepEqual(notices.map(({ type, data }) => `${type} ${data.meeting.kind}`).sort(), [
    'notice.given meeting',
    'notice.given vote',
    'notice.given vote',
  ])
  for (const { text } of notices) assert.match(text, /restored from a backup/)
})

test("groups' votes are told only from the choice on, and two nodes tell each once", async (t) => {
  for (const meeting of [{ group: 1 }, { members: [ada, cy] }])
    await makeLongVote(club, { chair: ada, meeting })
  assert.deepEqual(await types(), [])
  const more = ['-webhook-groups', '-bus', 'postgres']
  await restart(...more)
  await startSecondNode(t, club, [...flags, ...more])
  const titles = ['A', 'B', 'C', 'D']
  for (const title of titles) await makeLongVote(club, { chair: ada, meeting: { title, group: 1 } })
  assert.deepEqual(
    (await received()).map(({ text }): string => /^Board: The vote “(.)”/.exec(text)[1]).sort(),
    titles,
  )
})
