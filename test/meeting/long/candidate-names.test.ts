// Under "one office each" a name has to mean the same person in every election.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const names = ['Ada', 'John Smith', 'John Smith', 'Li Wei', 'Wei Li']
const [chair, john, otherJohn, li, wei] = await club.addMembers(names.map((name) => ({ name })))
const draft = await makeLongVote(club, { chair, phase: 'draft' })

/** Plans two offices with one of the names each. Returns the code of a refusal. */
async function plan(first: string, second: string, oneOffice = true): Promise<string | undefined> {
  const stored = (await draft.desk()).plan
  const questions = [election('Commodore', [first, 'Bo']), election('Treasurer', [second, 'Cy'])]
  const terms = { ...stored.terms, oneOffice }
  return (await draft.at(draft.officers, 'plan', { ...stored, terms, questions })).json.code
}

const takingNominations = () =>
  makeLongVote(club, {
    chair,
    phase: 'waiting',
    terms: { oneOffice: true },
    questions: ['Commodore', 'Treasurer'].map((office) => ({ ...election(office), nominees: [] })),
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })

test('two spellings of a typed name are refused, also if the term comes later', async () => {
  for (const other of ['Zoe Hart', 'Zoe\u0308 Hart', 'Hart, Zoë', 'Zoë\u200b Hart']) {
    assert.equal(await plan('Zoë Hart', other, false), undefined)
    assert.equal(await plan('Zoë Hart', other), 'twoSpellings', other)
  }
  for (const other of ['ZOË HART', 'Zoe Hart (junior)'])
    assert.equal(await plan('Zoë Hart', other), undefined)
})

test('a name that two members have cannot be typed for two offices', async () => {
  assert.equal(await plan('John Smith', 'Ada'), undefined)
  assert.equal(await plan('John Smith', 'John Smith'), 'sharedName')
  assert.equal(await plan('John Smith (Puffin)', 'John Smith (Puffin)'), undefined)
  assert.equal(await plan('Li Wei', 'Li Wei'), undefined)
})

test('an outsider is nominated under one spelling', async () => {
  const vote = await takingNominations()
  await vote.nominate('Zoë Hart', chair)
  const nominate = (name: string) =>
    vote.as(john, 'nomination', { item: 2, act: 'nominate', nominee: { member: null, name } })
  assert.deepEqual((await nominate('Zoe Hart')).json.values, { name: 'Zoe Hart', other: 'Zoë Hart' })
  assert.equal((await nominate('Zoë Hart')).status, 200)
})

test('members with like names stand as themselves, and each keeps their office', async () => {
  for (const pair of [
    [john, otherJohn],
    [li, wei],
  ]) {
    const vote = await takingNominations()
    for (const [n, member] of pair.entries())
      await vote.as(member, 'candidacy', { item: n + 1, stands: true, statement: '' })
    await vote.desk('plan', (await vote.desk()).plan)
    await vote.begin()
    await vote.cast(chair, [1], [1])
    const { results } = await vote.end()
    assert.deepEqual([results![1].outcome.election!.elected, results![1].passings], [[0], undefined])
  }
})
