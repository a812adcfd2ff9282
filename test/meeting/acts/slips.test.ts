// An honest officer's slips leave no note that would mislead.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { give } from '../../support/officers.ts'
import { countsOf, enterPost, totals } from '../../support/postal.ts'
import { openSociety } from '../../support/society.ts'

const { club, ids, names, mails, call, callByPost, read } = await openSociety()

test('ending a proxy is told if the member had given it, and not if its officer had mistyped it', async () => {
  const { meeting, phones, open, finish } = await call({ online: ['Lu'] })
  await give(phones.Lu, { type: 'delegate', holder: ids.Bo })
  await phones.Lu.close(1000)
  for (const principal of [ids.Kit, ids.Lu])
    for (const holder of [ids.Ada, null]) await meeting.give({ type: 'mandate', principal, holder })
  await open('Ada', 'Bo', 'Cy')
  await meeting.hands('Lights', [2, 1, 0])
  const { short } = await finish()
  assert.match(short, /Olga ended the proxy of Lu\./)
  assert.doesNotMatch(short, /Kit/)
})

test('a postal tick that is moved after the entry gets a box only if an envelope is lost by it', async () => {
  for (const [other, papers, expected] of [
    ['Bo', 7, /^$/],
    ['Ada', 6, /^Postal envelopes were taken out/],
  ] as const) {
    const people = await callByPost()
    const { vote } = people
    await people.cast(ids.Ada, [1, 0])
    await enterPost(
      vote,
      names.slice(-7).map((name) => ids[name]),
      totals([7, 0]),
    )
    const steps = [{ remove: [ids.Pat] }, { add: [ids[other]] }]
    for (const step of other === 'Bo' ? steps : [Object.assign({}, ...steps)])
      await vote.desk('slips', { ...step, reason: 'Wrong line' })
    await vote.desk('postcount', countsOf(totals([papers, 0])))
    await vote.desk('postconfirm', { version: 2 })
    assert.match((await read(vote)).boxes.join(), expected)
  }
})

test('unticking somebody who has voted online costs no ballot', async () => {
  const people = await callByPost()
  const { vote } = people
  await people.cast(ids.Ada, [1, 0])
  await vote.timeUp()
  await vote.reaches('collecting')
  await vote.desk('slips', { add: ['Ada', ...names.slice(-6)].map((name) => ids[name]) })
  await vote.desk('slips', { remove: [ids.Ada] })
  await vote.desk('postconfirm', { version: await enterPost(vote, [], totals([3, 3])) })
  assert.deepEqual((await read(vote)).boxes, [])
})

test('proxies that made the quorum of the opening are told, although they were ended after it', async () => {
  const quorum = { at: 'opening', need: [1, 2], atLeast: true, represented: true }
  const { meeting, open, finish } = await call({ rules: { quorum } })
  await meeting.give({ type: 'mandate', principal: ids.Pat, holder: ids.Bo })
  await open(...names.slice(0, 7))
  await meeting.give({ type: 'mandate', principal: ids.Pat, holder: null })
  await meeting.hands('Lights', [7, 0, 0])
  assert.match((await finish()).short, /Olga recorded Bo as the proxy of Pat/)
})

test('a check-in that is undone in the meeting is told at a close result, and to its member', async () => {
  for (const [hands, sentence] of [
    [[2, 1, 0], 'Ed and Lu were counted as absent, after Olga undid a check-in as a mistake.'],
    [[3, 0, 0], undefined],
  ] as const) {
    const { meeting, phones, open, finish } = await call({ online: ['Lu'] })
    await give(phones.Lu, { type: 'delegate', holder: ids.Ed })
    await phones.Lu.close(1000)
    await open('Ada', 'Bo', 'Cy', 'Ed')
    await meeting.give({ type: 'checkin', user: ids.Ed, way: null, wasMistake: true })
    await meeting.hands('Lights', hands)
    const { short, forPublic } = await finish()
    assert.equal(/Ed [^.]*absent[^.]*\./.exec(short)?.[0], sentence)
    assert.doesNotMatch(forPublic, /Ed|Lu/)
    await club.ok('POST', `/meetings/${meeting.id}/invitations/mails`, { whom: 'toReport' })
    const mail = (await mails()).split('\n').findLast((one) => one.startsWith('ed@'))
    assert.match(mail, /you were not in the room/)
    assert.doesNotMatch(mail, /listed as present/)
  }
})
