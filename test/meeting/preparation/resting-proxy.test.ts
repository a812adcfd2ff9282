import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask, houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])

test("a sleeping page keeps its member's vote from their holder, until the chair removes them", async () => {
  const id = await club.schedule(ada)
  const desk = await club.join(id, ada)
  const give = async (command) => assert.equal(await ask(desk, command), 'done')
  await give({ type: 'rules', rules: houseRules })
  await give({ type: 'mandate', principal: bo, holder: ada })
  assert.equal(await ask(await club.join(id, bo), { type: 'sleep', asleep: true }), 'done')
  await give({ type: 'open' })
  await give({ type: 'newpoll', kind: 'motion', question: 'Paint?', minutes: 5 })
  const vote = { type: 'vote', question: 'Paint?', vote: 0 }
  await give(vote)
  assert.notEqual(await ask(desk, { ...vote, for: bo }), 'done')
  await give({ type: 'kick', user: bo, canrejoin: true })
  await give({ ...vote, for: bo })
  assert.deepEqual((await desk.next('pollend')).data.tally, [2, 0, 0])
})
