// What an officer does later must not make an act look harmless.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { give } from '../../support/officers.ts'
import { changeMember } from '../../support/organisers.ts'
import { countsOf, enterPost, totals } from '../../support/postal.ts'
import { occurrences } from '../../support/real-meeting.ts'
import { flat, openSociety } from '../../support/society.ts'

const { club, ids, names, mails, ageLog, call, callByPost, read } = await openSociety()
const changedCount = 'One officer changed the count that another had entered. This was done by'

test('entering a teller’s count again does not make it the chair’s own', async () => {
  const { meeting, phones, open, finish } = await call({ online: ['Pat'] })
  await open('Ada', 'Bo', 'Cy', 'Di')
  await meeting.give({ type: 'appoint', user: ids.Pat, role: 'teller', appointed: true })
  await mails()
  await meeting.put('Lights', {}, async (poll) => {
    const entry = (...answers: number[]) => ({
      type: 'papercount',
      poll,
      votes: answers.map((answer, n) => ({ member: ids[names[n]], answer })),
    })
    await give(phones.Pat, entry(0, 1, 1, 1))
    await meeting.give(entry(0, 1, 1, 1), entry(0, 1, 1, 1), entry(0, 1, 1))
    await meeting.give({ type: 'confirmcount', poll, version: 4 }, { type: 'endpoll', poll })
  })
  assert.deepEqual((await finish()).boxes, [`${changedCount} Olga.`])
  assert.match(await mails(), /^di@.*The vote of Di on “Lights”.*Olga took it out/m)
})

test('entering a colleague’s postal count again does not make it one’s own', async () => {
  const { vote } = await callByPost()
  const voters = names.slice(-7).map((name) => ids[name])
  await enterPost(vote, voters, totals([2, 5]))
  await vote.as(ids.Ada, 'postcount', countsOf(totals([2, 5])))
  await vote.as(ids.Ada, 'postcount', countsOf(totals([3, 4])))
  await vote.desk('postconfirm', { version: 3 })
  assert.deepEqual((await read(vote)).boxes, [`${changedCount} Ada.`])
})

for (const [course, kind] of [
  ['open leave strike', 'left'],
  ['leave open', 'left'],
  ['open strike leave', 'taken'],
  ['suspend open leave', 'taken'],
  ['open leave strike return', 'taken'],
])
  test(`a lost vote is told as “${kind}” after: ${course}`, async () => {
    await changeMember(club, ids.Pat, { entitled: true, isVoteless: false })
    await ageLog()
    const { meeting, open, finish } = await call()
    const steps = {
      open: () => open('Ada', 'Bo', 'Cy'),
      strike: () => meeting.give({ type: 'roll', user: ids.Pat, entitled: false, reason: 'Unpaid' }),
      suspend: () => changeMember(club, ids.Pat, { entitled: false, isVoteless: true }),
      leave: () => changeMember(club, ids.Pat, { entitled: false, isVoteless: false }),
      return: () => changeMember(club, ids.Pat, { entitled: true }),
    }
    for (const step of course.split(' ')) await steps[step]()
    await meeting.hands('Lights', [2, 1, 0])
    const { acts, boxes } = await finish()
    assert.deepEqual([acts.map((act) => act.kind), boxes.length], [[kind], Number(kind === 'taken')])
  })

test('a member who is removed is not taken for a barred namesake', async () => {
  await changeMember(club, ids.Oda, { name: 'Bo' })
  await ageLog()
  const { meeting, open, finish } = await call({ online: ['Oda'] })
  await open('Ada', 'Bo', 'Cy', 'Di')
  await meeting.give({ type: 'kick', user: ids.Oda, canrejoin: false })
  await meeting.hands('Lights', [2, 1, 0], { barred: [ids.Bo] })
  assert.match((await finish()).boxes.join(), /One member’s vote was taken away/)
})

test('the full version tells an ordinary act once, and keeps a box at its decision', async () => {
  await ageLog()
  const { meeting, open, finish } = await call()
  await meeting.give({ type: 'mandate', principal: ids.Kit, holder: ids.Ada })
  await open('Ada', 'Cy', 'Di')
  await meeting.give({ type: 'roll', user: ids.Di, entitled: false, reason: 'Unpaid' })
  await meeting.hands('Lights', [2, 1, 0])
  const { vote, short } = await finish()
  const full = flat((await vote.minutes('minutes.txt')).text)
  for (const text of [short, full])
    for (const words of ['proxy of Kit', 'One member’s vote was taken away'])
      assert.equal(occurrences(text, words), 1, words)
})
