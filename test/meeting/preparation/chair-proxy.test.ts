import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting, signedMinutes } from '../../support/advance.ts'
import { ask, houseRules } from '../../support/assembly.ts'
import { somePlan } from '../../support/association.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { until } from '../../support/until.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo, cy, di, ed] = members
const rules = { majorities: houseRules.majorities, mandates: { ...houseRules.mandates, perHolder: 2 } }

/** Waits until these are the meeting's proxies, each as a principal and a holder. */
const proxiesAre = (id: number, ...wanted: number[][]) =>
  until(`the proxies are ${wanted.join('; ')}`, async () => {
    const rows = await club.db.sql`
      select principal_id, holder_id from plenum.mandate where meeting_id = ${id} and ended_at is null order by 1`.values()
    return rows.join() === wanted.join()
  })

test('a proxy for whoever chairs follows a change of chair, and its member hears if the rules end it', async () => {
  const { id, give, vote } = await prepareMeeting(club, { chair: ada, items: [], rules })
  assert.equal(await ask(await club.join(id, cy), { type: 'delegate', holder: 'chair' }), 'done')
  assert.match(await mails(), /cy@.*Whoever chairs .* that is Ada/)
  const { text } = await club.request('GET', (await vote.pathOf(cy)).replace('meeting', 'join'), {})
  assert.match(text, /Change your proxy.*Whoever chairs is your proxy/)
  await give({ type: 'mandate', principal: di, holder: 'chair' })
  await give({ type: 'mandate', principal: ed, holder: bo })
  await mails()
  await club.ok('PUT', `/meetings/${id}`, { ...somePlan, chairs: [bo] })
  await proxiesAre(id, [cy, bo], [ed, bo])
  const told = await mails()
  assert.match(told, /cy@.*that is Bo/)
  assert.match(told, /di@.*Ada will no longer vote on behalf of Di/)
})

test('it goes to the chair who is there, stays put during a vote, and is in the minutes', async () => {
  const { id, give, desk, vote } = await prepareMeeting(club, {
    chair: ada,
    items: [],
    rules,
    meeting: { chairs: [bo, ada] },
  })
  for (const principal of [cy, di]) await give({ type: 'mandate', principal, holder: 'chair' })
  await proxiesAre(id, [cy, bo], [di, bo])
  await give({ type: 'open' })
  await give({ type: 'newpoll', kind: 'motion', question: 'Paint?', minutes: 5 })
  await give({ type: 'appoint', user: di, role: 'chair', appointed: true })
  for (const member of [ada, cy, di]) await give({ type: 'vote', question: 'Paint?', vote: 0, for: member })
  assert.equal((await desk.next('pollend')).data.outcome.yes, 3)
  await proxiesAre(id, [cy, di])
  await give({ type: 'finish' })
  assert.match((await signedMinutes(vote)).text, /Cy\W+Di, as chair/)
})

test('it rests under a chair who may not hold it, also over a restart, and can be taken back meanwhile', async () => {
  const { id, give, vote } = await prepareMeeting(club, { chair: ada, items: [], rules })
  const [flo] = await club.addMembers([{ name: 'Flo' }])
  await give({ type: 'open' })
  for (const principal of [cy, di]) await give({ type: 'mandate', principal, holder: 'chair' })
  for (const principal of [ed, flo]) await give({ type: 'mandate', principal, holder: bo })
  await mails()
  await give({ type: 'appoint', user: bo, role: 'chair' })
  await proxiesAre(id, [ed, bo], [flo, bo])
  assert.match(await mails(), /cy@.*The rules do not let the new chair hold this proxy/)
  await club.plenum.stop()
  await club.start()
  const desk = await club.join(id, ada)
  desk.send({ type: 'holders', search: '' })
  assert.equal((await desk.next('members')).data.isChairFull, true)
  assert.equal(await ask(desk, { type: 'mandate', principal: di, holder: null }), 'done')
  assert.equal(await ask(desk, { type: 'appoint', user: bo, role: 'chair', appointed: false }), 'done')
  await proxiesAre(id, [cy, ada], [ed, bo], [flo, bo])
  assert.equal(await ask(desk, { type: 'finish' }), 'done')
  await signedMinutes(vote)
})
