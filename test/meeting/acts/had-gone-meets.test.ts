// Somebody who had gone, together with proxies, votes in advance and demanded counts.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, toldOf } from '../../support/assembly.ts'
import { LongVote } from '../../support/long-vote.ts'
import { motion } from '../../support/real-meeting.ts'
import { openSociety } from '../../support/society.ts'

const { club, ids, call } = await openSociety(['-grace', '0'])
const quorumOf = (persons: number) => ({ quorum: { persons, at: 'vote', represented: true } })
const online = ['Ada', 'Bo', 'Cy', 'Di', 'Ed']
const checkIn = (name: string) => ({ type: 'checkin', user: ids[name], way: 'device' })

test('a member who had gone makes no quorum by a proxy that got no vote', async () => {
  const { meeting, cast, open, finish } = await call({
    online,
    items: [motion('Boat', 'It is bought.')],
    rules: quorumOf(6),
  })
  await meeting.give({ type: 'mandate', principal: ids.Hal, holder: ids.Bo }, checkIn('Hal'))
  await open()
  const outcome = await meeting.put('Boat', {}, async (poll) => {
    await cast(poll, 'yyynn', 'Boat')
    await meeting.give({ type: 'endpoll', poll, gone: [ids.Hal] })
  })
  const { present, represented, quorate } = outcome.attendance.census
  assert.deepEqual([outcome.electors, present, represented, quorate], [5, 5, 0, false])
  await finish()
})

test('a vote in advance that cannot count makes no quorum once its member is found to have gone', async () => {
  const advance = {
    days: 3,
    quorum: true,
    replacedBy: 'attending',
    byHolder: true,
    amended: 'lapse',
    otherNames: 'stand',
  }
  const plan = { when: '2099-03-14T19:00' }
  const { meeting, cast, open, finish } = await call({ online, plan, rules: { ...quorumOf(6), advance } })
  const { path } = await club.ok('POST', `/meetings/${meeting.id}/pass`)
  await new LongVote(club, meeting.id, path).cast(ids.Hal, 1)
  await meeting.give(checkIn('Hal'))
  await open()
  const otherWords = { purpose: 'motion', question: 'Later?', text: 'It is put off.', advanceKnown: true }
  const outcome = await meeting.put('Lights', otherWords, async (poll) => {
    await cast(poll, 'yyynn', 'Later?')
    await meeting.give({ type: 'endpoll', poll, gone: [ids.Hal] })
  })
  assert.deepEqual([outcome.electors, outcome.attendance.census.quorate], [5, false])
  await finish()
})

for (const repeat of ['yyyyn', null])
  test(`an annulment sheds no box of the marks: ${repeat ? 'with' : 'without'} a repeat`, async () => {
    const { meeting, cast, open, finish } = await call({ online })
    await meeting.give(checkIn('Hal'))
    await open()
    const majority = { base: 'present', need: [3, 4], atLeast: true, tie: 'fails' }
    const terms = { purpose: 'motion', question: 'Buy?', text: 'Floodlights are bought.', majority }
    let first = 0
    await meeting.put('Lights', terms, async (poll) => {
      first = poll
      await cast(poll, 'yyyyn', 'Buy?')
      await meeting.give({ type: 'endpoll', poll, gone: [ids.Hal] })
    })
    await meeting.give({ type: 'annul', poll: first, reason: 'A slip' })
    if (repeat)
      await meeting.put('Lights', { ...terms, question: 'Again?' }, (poll) => cast(poll, repeat, 'Again?'))
    const { short, boxes } = await finish()
    assert.match(short, /counted as absent after the vote had begun\. \w+ found that Hal had gone/)
    if (repeat) assert.match(boxes.join(), /In another vote on this matter, .* Hal had gone/)
  })

/** Gus is declared the meeting's secretary and accepts. Then a count is demanded, of which Hal gives no sign. */
async function demandCount(settle: (poll: number, held) => Promise<void>) {
  const items = [{ title: 'Secretary', kind: 'election' }]
  const held = await call({ online, items, rules: quorumOf(6) })
  const { meeting, phones } = held
  await meeting.give(checkIn('Hal'))
  await held.open()
  await meeting.nominate('Secretary', 'Gus')
  const terms = {
    kind: 'election',
    answers: ['Gus'],
    election: { method: 'each', seats: 1 },
    office: 'secretary',
  }
  await meeting.declare('Secretary', { result: 'elected', winners: [0] }, terms)
  await meeting.accept('Secretary', 'Gus')
  const [{ poll: repeats }] = await toldOf(meeting.desk, 'declarations', (open) => open.length > 0)
  assert.equal(await ask(phones.Bo, { type: 'demandcount', poll: repeats }), 'done')
  const vote = async (poll: number, marks: number[]) => {
    for (const [n, name] of online.entries())
      assert.equal(
        await ask(phones[name], { type: 'vote', poll, question: 'Secretary', vote: [marks[n]] }),
        'done',
      )
  }
  await meeting.put('Secretary', { ...terms, repeats }, (poll) => settle(poll, { meeting, vote }))
  const minutes = await held.finish()
  return { ...minutes, outcome: meeting.item('Secretary').outcome }
}

const [yes, no] = [1, -1]

for (const marks of [
  [yes, no, no, no, no],
  [yes, yes, yes, yes, yes],
])
  test(`a demanded count of an office that loses its quorum leaves the declaration: ${marks.join('')}`, async () => {
    const { outcome, short, vote, boxes } = await demandCount(async (poll, { meeting, vote }) => {
      await vote(poll, marks)
      await meeting.give({ type: 'endpoll', poll, gone: [ids.Hal] })
    })
    const listed = await club.db
      .sql`select verdict from plenum.decision where meeting_id = ${vote.id} order by place`
    assert.deepEqual(outcome, { verdict: 'elected', names: ['Gus'], isDeclared: true })
    assert.match(short, /Elected: Gus.*The earlier vote stands/)
    assert.doesNotMatch(short, /appointed|was accepted/)
    assert.deepEqual(
      listed.map(({ verdict }) => verdict),
      ['elected', 'none'],
    )
    assert.match(boxes[0], /^In another vote on this matter, .* Hal had gone/)
    assert.match(boxes[1], /^The outcome or the quorum is different/)
    assert.match(short, /Elected: Gus.*In another vote on this matter.*The earlier vote stands/)
  })

test('cancelling it does not keep the declaration', async () => {
  const { outcome, short } = await demandCount(async (poll, { meeting, vote }) => {
    await vote(poll, [yes, no, no, no, no])
    await meeting.give({ type: 'abortpoll', poll })
  })
  assert.deepEqual(outcome.names, [])
  assert.match(short, /The result that does not stand: Elected: Gus/)
})

test('whoever the count rejects was not appointed either', async () => {
  const { short } = await demandCount(async (poll, { meeting, vote }) => {
    await vote(poll, [yes, no, no, no, no])
    await meeting.give({ type: 'endpoll', poll, gone: [] })
  })
  assert.doesNotMatch(short, /appointed/)
})
