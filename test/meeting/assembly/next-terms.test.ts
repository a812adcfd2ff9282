import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll } from '../../support/assembly.ts'
import { askAll, castAll, pollOf, v1 } from '../../support/desk-page.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const twoThirds = { ...secretRules.majorities.ordinary, need: [2, 3], atLeast: true }
const cancel = { type: 'abortpoll' }

test('what was chosen for an item stays chosen', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0'] })
  const { sql } = fixture.db
  const plenum = await fixture.start()

  async function meetingOn(...items: object[]) {
    const meeting = await createMeetingFixture(sql, plenum, 7)
    const all = [0, 1, 2, 3, 4, 5, 6]
    await enroll(sql, meeting, all)
    const members = await Promise.all(all.map((index) => meeting.join(index, v1)))
    const chair = (...commands: object[]) => askAll(members[0], ...commands)
    await chair({ type: 'rules', rules: secretRules }, ...items.map((item) => ({ type: 'item', ...item })))
    await chair({ type: 'open' }, { type: 'goto', item: 1 })
    const get = async (file: string) =>
      JSON.parse((await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/${file}`)).body)
    const put = (terms: object) => chair({ type: 'newpoll', item: 1, minutes: 5, ...terms })
    const [{ id: barred }] = await sql`
      select max(member_id)::int id from plenum.roll where meeting_id = ${meeting.id}`
    return { meeting, members, chair, put, get, barred, next: () => get('next-terms.json') }
  }

  await t.test('a motion keeps all, its sub-items only secrecy and bars, until an edit', async () => {
    const { meeting, chair, put, get, next, barred } = await meetingOn(
      { kind: 'motion', title: 'Rent', text: 'The rent is 300.' },
      { kind: 'motion', title: 'Hall' },
    )
    const majority = { majority: twoThirds, isMajorityChosen: true }
    const motion = { kind: 'motion', purpose: 'motion', text: 'The rent is 300.' }
    await put({ ...motion, ...majority, question: 'The rent?', mode: 'secret', barred: [barred] })
    await chair(cancel)
    await put({ kind: 'motion', purpose: 'side', question: 'A break?', mode: 'hidden' })
    await chair(cancel, { type: 'amend', item: 1, text: 'The rent is 310.' })
    const passed = { secrecy: { mode: 'secret' }, barred: [barred] }
    const own = { ...passed, class: null, majority, minutes: 5 }
    assert.deepEqual(await next(), { 1: { ...own, question: 'The rent?' }, 3: passed })
    assert.deepEqual(
      Array.from(await sql`select draft from plenum.item where meeting_id = ${meeting.id} and id = 1`),
      [{ draft: null }],
    )
    await chair({
      type: 'item',
      item: 1,
      title: 'The new rent',
      draft: { question: '', mode: 'named', barred: [] },
    })
    assert.deepEqual(await next(), { 1: own, 3: passed })
    await chair({ type: 'item', item: 3, draft: { question: '', mode: 'hidden', inherits: true } })
    assert.deepEqual(await next(), { 1: own, 3: { barred: [barred] } })
    await chair({ type: 'item', item: 1, draft: { question: '', majority: 'ordinary' } })
    await chair({ type: 'item', item: 1, draft: null })
    assert.deepEqual((await next())[1], { ...passed, class: null, minutes: 5 })
    await chair({ type: 'item', item: 1, draft: null, edited: ['minutes'] })
    assert.deepEqual((await next())[1], { ...passed, class: null })
    await chair({ type: 'finish' })
    const acts = (await get('minutes.json')).facts.items.flatMap(({ acts = [] }) => acts)
    assert.deepEqual(
      acts.map(({ type }) => type),
      ['reworded'],
    )
  })

  await t.test(
    'an election keeps its first ballot’s terms, also once its run-off is annulled too',
    async () => {
      const { members, chair, put, next } = await meetingOn({ kind: 'election', title: 'Bosun' })
      const ballot = { kind: 'election', election: { method: 'single', seats: 1 } }
      await put({ ...ballot, question: 'Who steers?', answers: ['Ada', 'Bo', 'Cy'] })
      const [ada, bo, cy] = [
        [1, 0, 0],
        [0, 1, 0],
        [0, 0, 1],
      ]
      await castAll(members, /steers/, [ada, ada, ada, bo, bo, bo, cy])
      const { id } = (await members[0].next('pollend')).data
      const first = await next()
      assert.deepEqual(
        [first[1].method, first[1].seats, first[1].question],
        [{ method: 'single' }, 1, 'Who steers?'],
      )
      const election = { method: 'limited', seats: 1 }
      await put({
        ...ballot,
        election,
        question: 'Run-off',
        answers: ['Ada', 'Bo'],
        mode: 'hidden',
        repeats: id,
      })
      await chair(cancel, { type: 'annul', poll: id, reason: 'Somebody was forgotten' })
      assert.deepEqual(await next(), first)
      await chair({
        type: 'item',
        item: 1,
        draft: { kind: 'election', question: '', election: { ...election, seats: 2 } },
      })
      const { seats: _, ...others } = first[1]
      assert.deepEqual(await next(), { 1: others })
    },
  )

  await t.test(
    'an election that was fitted to too few names keeps what was chosen, also through a repeat',
    async () => {
      const { members, chair, put, next } = await meetingOn({ kind: 'election', title: 'Board' })
      const ballot = { kind: 'election', answers: ['Ada', 'Bo'], election: { method: 'each', seats: 2 } }
      const unfit = {
        type: 'newpoll',
        ...ballot,
        question: 'Board',
        minutes: 5,
        chosenElection: { election: {} },
      }
      assert.match(JSON.stringify(await ask(members[0], unfit)), /election/)
      await put({
        ...ballot,
        question: 'Board',
        chosenElection: { election: { method: 'approval', seats: 3 } },
      })
      const { id } = await pollOf(members[0], /Board/)
      await chair(cancel)
      await put({ ...ballot, question: 'Board, again', repeats: id })
      await chair(cancel)
      const { seats, method, majority, question } = (await next())[1]
      assert.deepEqual(
        [seats, method, majority, question],
        [3, { method: 'approval' }, { majority: null }, 'Board, again'],
      )
    },
  )
})
