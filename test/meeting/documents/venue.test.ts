// The minutes of meetings in a hall, on a call, and both.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { motion } from '../../support/real-meeting.ts'
import { flat, openSociety } from '../../support/society.ts'

const { ids, names, call } = await openSociety()
const link = 'https://call.example.org/rowers?pwd=oars'

/** Five are checked in. One vote is by hand beside a page, and one is a ballot on paper. */
async function minutesOf(plan: object, held?: string) {
  const items = [motion('Lights', 'Floodlights are bought.'), motion('Boat', 'A boat is bought.')]
  const { meeting, cast, open, finish } = await call({
    online: ['Ada'],
    rules: { secretVotes: true },
    plan,
    items,
  })
  await open(...names.slice(1, 6))
  if (held) await meeting.give({ type: 'convened', held })
  await meeting.give({ type: 'appoint', user: ids.Bo, role: 'teller', appointed: true })
  await meeting.put('Lights', { hallTotals: true }, async (poll) => {
    await cast(poll, 'y')
    await meeting.give(
      { type: 'papercount', poll, totals: { papers: 5, tally: [5, 0, 0] } },
      { type: 'confirmcount', poll, version: 1 },
    )
  })
  await meeting.count('Boat', { manner: 'paper' }, { totals: { papers: 5, tally: [4, 1, 0] } })
  const { short, vote } = await finish()
  const { json } = await vote.minutes()
  assert.doesNotMatch(JSON.stringify(json.facts), /oars/)
  return { short, full: flat((await vote.minutes('minutes.txt')).text) }
}

test('a meeting in a hall has the words of a hall', async () => {
  const { short, full } = await minutesOf({ place: 'The boathouse', call: '' })
  assert.match(short, /cast electronically or by hand.*Secret ballot: 4 for, 1 against/)
  assert.match(full, /Bo yes throughout \(in the hall, on paper\)/)
})

for (const held of [undefined, 'hall'])
  test(`a ballot on paper says that it left out the call, ${held ? 'whatever the chair states' : 'without a statement'}`, async () => {
    const { short, full } = await minutesOf({ place: 'The boathouse', call: link }, held)
    assert.match(short, /Secret ballot, on paper in the hall: 4 for, 1 against, 1 did not vote/)
    assert.match(full, /Bo yes throughout \(in the hall, on paper\)/)
  })

for (const { title, plan, held } of [
  { title: 'a call and no place', plan: { place: '', call: link } },
  { title: 'the chair’s statement', plan: { place: 'The boathouse', call: '' }, held: 'online' },
])
  test(`a meeting that was online by ${title} has no hall`, async () => {
    const { short, full } = await minutesOf(plan, held)
    assert.match(short, /cast electronically or by hand.*Secret ballot, on paper: 4 for/)
    assert.match(full, /Bo yes throughout \(recorded as present\)/)
    assert.doesNotMatch(short + full, /\bhall\b/)
  })
