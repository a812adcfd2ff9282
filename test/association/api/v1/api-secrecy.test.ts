import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { connectProgram, someVote } from '../../../support/program.ts'

test('an election names nobody’s choice unless it is told to', async (t) => {
  const club = await openAssociation(t)
  await club.addMembers([{ name: 'Ada', email: 'ada@example.org' }, { name: 'Bo' }, { name: 'Cy' }])
  const writer = await connectProgram(club, 'Register', true)
  async function termsOf(more: object): Promise<string> {
    const { meeting } = await writer.ok('POST', '/votes', { ...someVote, sendsMail: false, ...more })
    const [{ terms }] = await club.db.sql`select terms from plenum.long_vote where meeting_id = ${meeting.id}`
    return terms.names + (terms.byPost ? ' by post' : '')
  }
  const election = {
    questions: [
      {
        kind: 'election',
        question: 'Bosun',
        answers: ['Pia', 'Quin'],
        election: { method: 'single', seats: 1 },
      },
    ],
  }
  assert.equal(await termsOf({}), 'shown')
  assert.equal(await termsOf(election), 'totals')
  assert.equal(await termsOf({ ...election, terms: { names: 'shown' } }), 'shown')

  await club.addMembers(['Di', 'Ed', 'Flo', 'Gus'].map((name) => ({ name, email: `${name}@example.org` })))
  assert.equal(await termsOf(election), 'secret by post')
  assert.equal(await termsOf({ ...election, terms: { byPost: false } }), 'secret')
  assert.equal(await termsOf({ ...election, terms: { sharesMayTell: true } }), 'totals')
})
