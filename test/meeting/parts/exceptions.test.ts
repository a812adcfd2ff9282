import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting, signedMinutes } from '../../support/advance.ts'
import { ask, houseRules } from '../../support/assembly.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { until } from '../../support/until.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo, cy, di] = members
const rules = { majorities: houseRules.majorities, mandates: { ...houseRules.mandates, allowed: false } }

async function prepareWithGuest() {
  const meeting = await prepareMeeting(club, { chair: ada, items: [], rules })
  const { id: guest } = await club.ok('POST', `/meetings/${meeting.id}/guests`, { name: 'Gus Moor' })
  await until('the room knows the guest', async () => {
    meeting.desk.send({ type: 'door' })
    return (await meeting.desk.next('door')).data.guests?.[0].id === guest
  })
  return { ...meeting, guest }
}

test('a proxy against the rules needs a reason and an open meeting, counts, and is an incident', async () => {
  const { give, desk, vote, guest } = await prepareWithGuest()
  const proxy = { type: 'mandate', principal: cy, holder: ada, waiver: 'Cy was called <away>' }
  assert.match(await ask(desk, proxy), /not open/)
  await give({ type: 'open' })
  assert.match(await ask(desk, { ...proxy, waiver: ' ' }), /proxies/i)
  await mails()
  await give(proxy)
  assert.match(await mails(), /cy@.*Ada recorded Ada as the proxy of Cy against the rules/)
  assert.match(await ask(desk, { ...proxy, principal: ada, holder: bo }), /passed on/)
  await give({ ...proxy, principal: bo, holder: guest })
  await give({ type: 'newpoll', kind: 'motion', question: 'Paint?', minutes: 5 })
  assert.match(await ask(desk, { ...proxy, principal: di }), /poll/)
  for (const member of [ada, cy]) await give({ type: 'vote', question: 'Paint?', vote: 0, for: member })
  assert.equal((await desk.next('pollend')).data.outcome.yes, 2)
  await give({ type: 'finish' })
  const {
    file: { facts },
    text,
  } = await signedMinutes(vote)
  assert.match(text, /proxy of Cy against the rules, for this reason: “Cy was called <away>”/)
  assert.deepEqual(
    facts.attendance.map(({ name }) => name),
    ['Ada'],
  )
})

test('guests are marked present, invited or by name alone, and count for nothing', async () => {
  const { id, give, desk, vote, guest } = await prepareWithGuest()
  await give({ type: 'checkin', user: guest, way: 'paper' })
  for (const name of [' Ida  <Penn> ', 'ida <penn>', 'Slip']) await give({ type: 'visitor', name })
  await give({ type: 'visitor', name: 'Slip', present: false })
  assert.match(await ask(desk, { type: 'visitor', name: 'cy' }), /is on the roll/)
  assert.match(await ask(desk, { type: 'visitor', name: 'x'.repeat(201) }), /200/)
  assert.equal(await ask(await club.join(id, bo), { type: 'visitor', name: 'Jo' }), 'Permission denied')
  await give({ type: 'open' })
  await give({ type: 'finish' })
  const {
    file: { facts },
    text,
  } = await signedMinutes(vote)
  assert.deepEqual([facts.opening.present, facts.visitors], [2, ['Ida <Penn>']])
  assert.match(text, /Guests\W+Gus Moor, Ida <Penn>/)
})
