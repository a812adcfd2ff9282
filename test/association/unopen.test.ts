import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, houseRules, toldOf } from '../support/assembly.ts'
import { openAssociation } from '../support/association.ts'
import { until } from '../support/until.ts'
import { verifyBoth } from '../support/verifiers.ts'

const stands = 'The opening can no longer be taken back'

test('an opening is taken back until the first vote, and the minutes begin with the next', async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const { sql } = club.db
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  const id = await club.schedule(ada)
  let chair = await club.join(id, ada)
  const give = async (...commands) => {
    for (const command of commands) assert.equal(await ask(chair, command), 'done', JSON.stringify(command))
  }
  const early = await club.join(id, bo)
  await give(
    { type: 'item', title: 'Fees' },
    { type: 'open' },
    { type: 'goto', item: 1 },
    { type: 'message', message: 'Too early' },
  )
  await give({ type: 'roll', user: bo, entitled: false, reason: 'a slip' })
  await give({ type: 'convened', held: 'hall' })
  await toldOf(chair, 'seal')
  assert.equal(await ask(early, { type: 'unopen' }), 'Permission denied')
  await give({ type: 'unopen' }, { type: 'rules', rules: houseRules })
  await early.close(1000)
  const { state, hasMinutes } = await club.ok('GET', `/meetings/${id}`)
  assert.deepEqual(
    [state, hasMinutes, (await sql`select state from plenum.item`)[0].state],
    ['pending', false, 'planned'],
  )

  await club.plenum.kill()
  await club.start(['-rate', '0'])
  await club.addMembers([{ name: 'Cy' }])
  chair = await club.join(id, ada)
  await give({ type: 'open' }, { type: 'unopen' }, { type: 'open' })
  await give({
    type: 'newpoll',
    kind: 'choice',
    question: 'Tea?',
    answers: ['A', 'B'],
    minutes: 5,
    anyway: true,
  })
  assert.equal(await ask(chair, { type: 'unopen' }), stands)
  await give({ type: 'abortpoll' })
  assert.equal(await ask(chair, { type: 'unopen' }), stands)
  await give({ type: 'finish' })
  await until('the minutes', async () => (await sql`select from plenum.minutes`).length > 0)
  const { json: file } = await club.request(
    'GET',
    `/meeting/${id}/${(await club.keys(id)).get(ada)}/minutes.json`,
    {},
  )
  const { status, texts } = await verifyBoth(file)
  assert.equal(status, 0, texts.join('\n'))
  const { rules, opening, rollChanges } = file.facts
  assert.deepEqual(
    [rules, opening.entitled, rollChanges, file.facts.convened],
    [houseRules, 3, [], undefined],
  )
  assert.deepEqual(
    file.lines.map(({ text }) => text).filter((text) => /now open|early|taken back/.test(text)),
    ['This meeting is now open'],
  )

  const other = await club.schedule(ada)
  chair = await club.join(other, ada)
  await give({ type: 'open' }, { type: 'finish' }, { type: 'open' })
  assert.equal(await ask(chair, { type: 'unopen' }), stands)
})
