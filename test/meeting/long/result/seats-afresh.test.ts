// A count by the single transferable vote in which a second decline replaces the first successor.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { holdersOf } from '../../../../src/meeting/voting/seats.ts'
import { openAssociation } from '../../../support/association.ts'
import { election, type LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { papersOf } from '../../../support/ranked.ts'
import { until } from '../../../support/until.ts'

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

test('each mail says who has the seats in the end, and none unseats somebody who keeps theirs', async (t) => {
  const vote = await elect()
  await vote.desk('passover', declining(1, 'Fay'))
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  await vote.desk('passover', declining(1, 'Ann'))
  const mails = () =>
    smtp.received
      .filter(({ subject }) => subject.startsWith('Notice'))
      .map(({ text }) => text.replaceAll(/\s+/g, ' '))
  await until('the last step is told', () => mails().join().includes('Fay is still'), 30_000)
  assert.doesNotMatch(mails().join(), /No longer elected: Cy/)
  for (const mail of mails()) assert.match(mail, /go to: Eve and Cy\. Not elected after all: Dan\./)
})
