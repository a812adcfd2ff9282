import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Marks } from '../../../src/meeting/assembly/data.ts'
import { makeSealKey } from '../../../src/meeting/parts/ballot/sealed.ts'
import type { MinutesFacts } from '../../../src/meeting/minutes/facts.ts'
import { checkMinutes } from '../../../src/meeting/minutes/verify.ts'
import type { PollResult } from '../../../src/meeting/model/poll.ts'
import { ask, enroll } from '../../support/assembly.ts'
import { fetch } from '../../support/fetch.ts'
import type { Member } from '../../support/meeting-client.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { checkerOf, draw, post, secretPollOf, secretRules, stampOf } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const second = (await import(new URL('../../../release/verify-minutes.mjs', import.meta.url).href)) as {
  checkMinutes: (text: string) => { status: number }
}
const v1 = { protocols: ['plenum.v1'] }
const elections = { method: 'approval', order: 'name', showAll: { need: [2, 5], atLeast: true } }
const board = {
  ...{ type: 'newpoll', kind: 'election', question: 'The board?', answers: ['Ann', 'Ben', 'Cy'], minutes: 5 },
  election: { method: 'approval', seats: 1 },
}
const papers = ['AB', 'AB', 'A', 'A', 'C'].map((marked): Marks =>
  ['A', 'B', 'C'].map((name) => (marked.includes(name) ? 1 : 0)),
)

function assertWithheld(result: unknown): void {
  const { tally, outcome } = result as PollResult
  assert.deepEqual(tally, [4, 2, null])
  assert.deepEqual([outcome?.tally, outcome?.election?.counts[2]], [tally, null])
}

/** Returns whether each of the two verifiers accepts the minutes. */
async function verdicts(text: string): Promise<unknown[]> {
  const checks = await checkMinutes(JSON.parse(text), null)
  return [checks?.every(({ ok }) => ok !== false), second.checkMinutes(text).status === 0]
}

test('no result shows the votes of unelected candidates who are under the limit, and the minutes can be verified', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0'] })
  let plenum = await fixture.start()
  const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
  const meeting = await createMeetingFixture(fixture.db.sql, target, 6, { allowrejoin: true })
  await enroll(fixture.db.sql, meeting, [0, 1, 2, 3, 4])
  const members = await Promise.all(papers.map((_, index) => meeting.join(index, v1)))
  const stock = await meeting.join(5)
  const by = (index: number): Member => members[index] ?? assert.fail()
  const give = async (command: Parameters<typeof ask>[1], index = 0): Promise<void> =>
    assert.equal(await ask(by(index), command), 'done')
  await give({ type: 'rules', rules: { ...secretRules, elections } })
  await give({ type: 'open' })

  await give({ ...board, mode: 'hidden' })
  for (const [n, vote] of papers.entries()) await give({ type: 'vote', question: board.question, vote }, n)
  assertWithheld((await by(0).next('pollend')).data)
  await stock.line('Not elected: Ben, by 2 of 5 (40.0 %)')
  await stock.line('Not elected: Cy; the votes are not shown')
  assert.doesNotMatch(stock.texts().join('\n'), /Answer "Cy"/)

  // A sealed urn's list takes its totals from the stored data, which therefore has to stay complete.
  await give({ type: 'appoint', user: meeting.user(0), role: 'teller' })
  await give({ ...board, question: 'Auditor?', mode: 'secret', seal: 'tellers' })
  const checker = await checkerOf(meeting.id, await secretPollOf(by(0), 'Auditor?'))
  const { poll } = checker.vote
  const seal = await makeSealKey()
  await give({ type: 'sealurn', poll, key: seal.key })
  const ballots = await Promise.all(
    papers.map(async (marks, n) => (await draw(by(n), checker, meeting.user(n)))(marks, [seal.key])),
  )
  await give({ type: 'openurn' })
  await Promise.all(ballots.map((ballot) => stampOf(plenum, poll, ballot)))
  await stock.line("The urn of question 2 is closed; it waits for a teller's key")
  await post(plenum, `${poll}/key`, seal)
  assertWithheld((await by(0).next('pollend')).data)

  await plenum.kill()
  plenum = await fixture.restart(plenum)
  members[0] = await meeting.join(0, v1)
  assertWithheld((await by(0).next('welcome')).data.result)
  await give({ type: 'finish' })
  const read = async (name: string, language = 'en'): Promise<string> => {
    const address = plenum.url(`/meeting/${meeting.id}/${meeting.key(1)}/${name}`)
    return await (await fetch(address, { headers: { 'accept-language': language } })).text()
  }
  for (const name of ['record', 'minutes', 'minutes.txt']) {
    const text = (await read(name)).replaceAll(/<[^>]*>/g, ' ')
    assert.match(text, /Ben[\s|]+2/, name)
    assert.doesNotMatch(text, /Cy([\s|]+|, by )\d/, name)
  }
  assert.match(await read('minutes.txt', 'de'), /Cy +–.*\nWo keine Zahl steht, werden die Stimmen/)
  for (const name of ['record.polls.csv', 'minutes.questions.csv'])
    assert.match(
      (await read(name)).replaceAll('"', ''),
      name.startsWith('minutes') ? /,Ben,2,no,0,.*,no,,5,Cy,,no,,/s : /,Ben,2\s.*,Cy,\s+$/s,
      name,
    )
  const minutes = await read('minutes.json')
  const { facts } = JSON.parse(minutes) as { facts: MinutesFacts }
  const record = JSON.parse(await read('record.json')) as Pick<MinutesFacts, 'polls'>
  for (const { tally, decision } of [...facts.polls, ...record.polls]) assertWithheld({ tally, ...decision })
  assert.deepEqual(await verdicts(minutes), [true, true])
  // These minutes are unsigned, so it is the rule that detects a missing or wrong number.
  assert.deepEqual(await verdicts(minutes.replace('"need":[2,5]', '"need":[1,5]')), [false, false])
  assert.deepEqual(await verdicts(minutes.replaceAll('[4,2,null]', '[4,null,null]')), [false, false])
  assert.deepEqual(await verdicts(minutes.replaceAll('[4,2,null]', '[4,3,null]')), [false, false])
})
