import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { prepareMeeting } from '../../../support/advance.ts'
import { houseRules } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
const clause = (text: string) => ({ kind: 'motion', title: 'Part', text, parent: 1, relation: 'clause' })

for (const [title, amended, change, put, counted] of [
  ['counts after a part of its text became a clause', 'lapse', clause('a boat'), {}, 1],
  ['lapses after a clause was added', 'lapse', clause('We sell the hut.'), {}, 0],
  ['lapses after its only clause was struck', 'lapse', { item: 2, state: 'withdrawn' }, {}, 0],
  ['lapses after a clause was reworded', 'lapse', { item: 2, text: 'We borrow 9000.' }, {}, 0],
  [
    'follows the rule on amendments if the chair tidies the words',
    'stand',
    { item: 2, state: 'withdrawn' },
    { text: 'We buy one boat.' },
    1,
  ],
] as const)
  test(`a vote in advance on a whole motion ${title}`, async () => {
    const { desk, give, vote } = await prepareMeeting(club, {
      chair: ada,
      advance: { amended },
      rules: { majorities: houseRules.majorities },
      items: [{ kind: 'motion', title: 'Boat', text: 'We buy a boat.' }, clause('We borrow 900.')],
    })
    assert.equal((await vote.as(bo, 'answers', { answers: [{ item: 1, choice: 0 }] })).status, 200)
    await give({ type: 'open' })
    await give({ type: 'item', ...change })
    const whole = { kind: 'motion', question: 'Boat', minutes: 5, item: 1, purpose: 'motion' }
    await give({ type: 'newpoll', ...whole, ...put, advanceKnown: true })
    await give({ type: 'vote', question: 'Boat', vote: 1 })
    assert.equal((await desk.next('pollend')).data.outcome.yes, counted)
  })

test('a vote in advance counts if a clause had been withdrawn before it was cast', async () => {
  const { desk, give, vote } = await prepareMeeting(club, {
    chair: ada,
    advance: { amended: 'lapse' },
    rules: { majorities: houseRules.majorities },
    items: [{ kind: 'motion', title: 'Boat', text: 'We buy a boat.' }, clause('We borrow 900.')],
  })
  await give({ type: 'item', item: 2, state: 'withdrawn' })
  assert.equal((await vote.as(bo, 'answers', { answers: [{ item: 1, choice: 0 }] })).status, 200)
  await give({ type: 'open' })
  const whole = { kind: 'motion', question: 'Boat', minutes: 5, item: 1, purpose: 'motion' }
  await give({ type: 'newpoll', ...whole, advanceKnown: true })
  await give({ type: 'vote', question: 'Boat', vote: 1 })
  assert.equal((await desk.next('pollend')).data.outcome.yes, 1)
})
