import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, houseRules } from '../../support/assembly.ts'
import type { Member } from '../../support/meeting-client.ts'
import { finishedMinutes, give, putInHall } from '../../support/officers.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo] = await club.addMembers(['Ada', 'Bo', 'Cleo', 'Dag', 'Eli'].map((name) => ({ name })))

async function openMeeting(rules = {}) {
  const id = await club.schedule(ada)
  const desk = await club.join(id, ada)
  const items = ['A', 'B', 'C', 'D'].map((title) => ({ title, kind: 'election' }))
  await give(
    desk,
    { type: 'rules', rules: { ...houseRules, quorum: null, ...rules } },
    { type: 'items', items, replace: true },
    { type: 'open' },
  )
  await desk.line('Members on the roll: 5')
  return { id, desk }
}

async function elect(desk: Member, item: number, bloc: string[], office: string | string[]): Promise<number> {
  const poll = await putInHall(desk, `Election ${item}`, { item, bloc, office, manner: 'assent' })
  await give(desk, { type: 'adopt', poll })
  await desk.next('pollend', ({ data }) => data.id === poll)
  await give(desk, ...bloc.map((name) => ({ type: 'accept', item, name, accepts: true })))
  return poll
}

test('elections give any roles to people without a device, who are named under their lines', async () => {
  const { id, desk } = await openMeeting()
  for (const office of [[], ['teller', 'teller'], ['king'], 'king'])
    assert.match(
      await ask(desk, {
        type: 'newpoll',
        kind: 'motion',
        question: 'Who?',
        minutes: 5,
        item: 1,
        bloc: ['Bo'],
        office,
      }),
      /Invalid office/,
    )
  await elect(desk, 1, ['Dag', 'Bo'], ['checker', 'teller'])
  await give(desk, { type: 'accept', item: 1, name: 'Bo', accepts: false })
  await elect(desk, 2, ['Eli'], ['checker', 'teller'])
  await elect(desk, 3, ['Bo', 'Cleo'], 'signer')
  await give(desk, { type: 'annul', poll: await elect(desk, 4, ['Bo', 'Ada'], 'signer'), reason: 'A slip' })
  const { file, text } = await finishedMinutes(club, id, desk)
  assert.deepEqual(
    file.facts.officers.map(({ role, name }) => `${role} ${name}`),
    ['checker Dag', 'checker Eli', 'signer Bo', 'signer Cleo', 'teller Dag', 'teller Eli'],
  )
  assert.match(text, /Minutes checker: Dag/)
  assert.match(text, /Chair, Ada.*checker, Dag.*checker, Eli.*Signatory, Bo.*Signatory, Cleo/)
})

for (const wasAppointed of [false, true])
  test(`an elected chair has the desk until that is annulled${wasAppointed ? ', though appointed before' : ''}`, async () => {
    const { id, desk } = await openMeeting()
    const phone = await club.join(id, bo)
    await give(desk, { type: 'appoint', user: bo, role: 'chair', appointed: wasAppointed })
    assert.equal(await ask(phone, { type: 'census' }), 'Permission denied')
    const poll = await elect(desk, 1, ['Bo'], 'chair')
    await give(phone, { type: 'census' })
    const laptop = await club.join(id, bo)
    await give(laptop, { type: 'census' })
    await give(desk, { type: 'annul', poll, reason: 'A slip' })
    assert.equal(await ask(laptop, { type: 'census' }), 'Permission denied')
    assert.equal(await ask(await club.join(id, bo), { type: 'census' }), 'Permission denied')
  })

test('a chair who hands over for a moment stays in the head, and signs', async () => {
  const { id, desk } = await openMeeting()
  for (const appointed of [true, false])
    await give(desk, { type: 'appoint', user: bo, role: 'chair', appointed })
  assert.match((await finishedMinutes(club, id, desk)).text, /Chair: Ada, Bo \(.*Chair, Ada/)
})

test('a reconvened meeting gives the day of its first call, wherever that was held', async () => {
  const firstCall = await club.schedule(ada)
  await club.db.sql`update membership_meeting set dateandtime = '2021-06-07 12:00Z' where id = ${firstCall}`
  for (const first of [{ firstCall }, { firstCallDate: '2021-06-07' }]) {
    const { id, desk } = await openMeeting({ call: 2, ...first })
    assert.match((await finishedMinutes(club, id, desk)).text, /First call: 7 June 2021, without a quorum/)
  }
})

test('a tied election gives its role once the lot is drawn', async () => {
  const { desk } = await openMeeting()
  await give(desk, ...[ada, bo].map((user) => ({ type: 'checkin', user, way: 'paper' })))
  const terms = { kind: 'election', answers: ['Dag', 'Eli'], election: { method: 'single', seats: 1 } }
  const poll = await putInHall(desk, 'Who?', { ...terms, item: 1, office: 'usher' })
  await give(
    desk,
    { type: 'papercount', poll, totals: { papers: 2, tally: [1, 1], blank: 0 } },
    { type: 'confirmcount', poll, version: 1 },
  )
  await desk.next('pollend')
  const accept = { type: 'accept', item: 1, name: 'Eli', accepts: true }
  assert.notEqual(await ask(desk, accept), 'done')
  await give(desk, { type: 'tiebreak', poll, answer: 1, by: 'lot' }, accept)
  await desk.line('Eli is usher')
})
