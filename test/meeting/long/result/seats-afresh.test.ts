// A count by the single transferable vote in which a second decline replaces the first successor, unless that one was announced.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { holdersOf } from '../../../../src/meeting/voting/seats.ts'
import { openAssociation } from '../../../support/association.ts'
import { election, type LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { papersOf } from '../../../support/ranked.ts'
import { until } from '../../../support/until.ts'
import { verifyBoth } from '../../../support/verifiers.ts'

const club = await openAssociation({ after }, ['-rate', '0'], trustingMail)
const voters = await club.addMembers([
  { name: 'Pia', email: 'pia@example.org' },
  ...['Quin', 'Rae', 'Sam', 'Tom', 'Uma', 'Val'].map((name) => ({ name })),
])
const names = ['Ann', 'Ben', 'Cy', 'Dan', 'Eve', 'Fay']
const orders = ['DFCBEA', 'FCDBAE', 'EBDFCA', 'AFCDEB', 'FDBACE', 'ACEFBD', 'AEFCDB']
const declining = (item: number, name: string) => ({ item, name, reason: 'Wrote to us', cause: 'declined' })

async function elect(terms = {}): Promise<LongVote> {
  const questions = [
    election('Board', names, '', 2, { election: { method: 'scottish', seats: 2, openTie: true } }),
    election('Auditor', ['Xan', 'Yve'], 'borda'),
  ]
  const vote = await makeLongVote(club, { chair: voters[0], questions, terms })
  for (const [n, order] of orders.entries())
    await vote.cast(voters[n], [...papersOf(`1 ${order}`, names.length)[0].paper], [1, 2])
  await vote.timeUp()
  await vote.reaches('holdDays' in terms ? 'counted' : 'over')
  return vote
}

test('seats that an earlier release has stored stay when somebody declines another office', async () => {
  const vote = await elect({ oneOffice: true, holdDays: 7 })
  for (const name of ['Fay', 'Ann']) await vote.desk('passover', declining(1, name))
  // Version 0.4.0 stored only the officers' entries.
  await club.db.sql`delete from plenum.long_incident where incident ? 'isRedone'`
  const { successor } = await vote.desk('successor', { item: 2, name: 'Xan' })
  const { results } = await vote.desk('passover', declining(2, 'Xan'))
  assert.deepEqual(holdersOf(names, results[0].outcome, results[0].passings), ['Dan', 'Cy'])
  assert.equal(successor.follows, undefined)
})

async function boardOf(vote: LongVote): Promise<string[]> {
  const { results, phase } = await vote.desk()
  if (phase === 'over') assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
  return holdersOf(names, results[0].outcome, results[0].passings).sort()
}

test('a successor keeps the seat once it is announced, and one act is one supplement', async () => {
  for (const isHeld of [false, true]) {
    const vote = await elect(isHeld ? { holdDays: 7 } : {})
    await vote.desk('passover', declining(1, 'Fay'))
    if (isHeld) await vote.desk('announce', {})
    await vote.reaches('over')
    assert.deepEqual(await boardOf(vote), ['Ann', 'Dan'])
    assert.equal((await vote.desk('successor', { item: 1, name: 'Ann' })).successor.follows, undefined)
    await vote.desk('passover', declining(1, 'Ann'))
    assert.deepEqual(await boardOf(vote), ['Cy', 'Dan'])
    const { text } = await vote.minutes('minutes.txt?form=short')
    assert.equal(text.match(/A\s+supplement\s+by/g)?.length, isHeld ? 1 : 2)
    await vote.desk('reinstate', declining(1, 'Ann'))
    assert.deepEqual(await boardOf(vote), ['Ann', 'Dan'])
  }
})

test('seats that were filled afresh before the announcement stay as they are', async () => {
  const vote = await elect({ holdDays: 7 })
  for (const name of ['Fay', 'Ann']) await vote.desk('passover', declining(1, name))
  await vote.desk('announce', {})
  await vote.reaches('over')
  assert.deepEqual(await boardOf(vote), ['Cy', 'Eve'])
  await vote.desk('passover', declining(1, 'Cy'))
  assert.ok((await boardOf(vote)).includes('Eve'))
})

test('when a seat returns, each mail says who has the seats in the end', async (t) => {
  const questions = [election('Chair', ['Ann', 'Xan'], 'borda'), election('Board', names, 'borda', 2)]
  const vote = await makeLongVote(club, { chair: voters[0], questions, terms: { oneOffice: true } })
  await vote.cast(voters[0], [1, 2], [1, 2, 3, 4, 5, 6])
  await vote.end()
  for (const name of ['Ben', 'Cy']) await vote.desk('passover', declining(2, name))
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  await vote.desk('passover', declining(1, 'Ann'))
  const mails = () =>
    smtp.received
      .filter(({ subject }) => subject.startsWith('A change among those elected'))
      .map(({ text }) => text.replaceAll(/\s+/g, ' '))
      .filter((text) => text.includes('“Board”'))
  await until('the last step is told', () => mails().join().includes('Cy is still'), 30_000)
  assert.doesNotMatch(mails().join(), /No longer elected: Dan/)
  for (const mail of mails()) assert.match(mail, /go to: Dan\. Not elected after all: Cy and Eve\./)
})
