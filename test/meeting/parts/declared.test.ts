import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll } from '../../support/assembly.ts'
import { askAll, v1 } from '../../support/desk-page.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { areTold } from '../../../src/page/client/meeting/member/results.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { sealedAgain, verifyBoth } from '../../support/verifiers.ts'

const carried = { result: 'carried' }
const byAll = (marks: number[]) => Array.from({ length: 4 }, () => marks)
const motion = (title: string, text: string, more = {}) => ({ kind: 'motion', title, text, ...more })
const election = (answers: string[], seats = 1) => ({
  kind: 'election',
  answers,
  election: { method: 'approval', seats },
})

test('declared outcomes, and ties that a withdrawal ends', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0'] })
  const { sql } = fixture.db
  let plenum = await fixture.start()

  /** Four of five members in an open meeting. The first is the chair. */
  async function assembly(...items: object[]) {
    const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
    const meeting = await createMeetingFixture(sql, target, 5, { allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2, 3, 4])
    const joinAll = () => Promise.all([0, 1, 2, 3].map((index) => meeting.join(index, v1)))
    let members = await joinAll()
    const chair = (...commands: object[]) => askAll(members[0], ...commands)
    await chair({ type: 'rules', rules: secretRules }, ...items.map((item) => ({ type: 'item', ...item })), {
      type: 'open',
    })
    const get = async (file: string) =>
      (await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/${file}`)).body
    /** What a member was told of the agenda, of declarations and of the last result. */
    async function told() {
      // What follows a command by itself is done before the next one.
      await chair({ type: 'census' })
      await members[3].caughtUp()
      const last = (type: string) => members[3].frames.findLast((frame) => frame.type === type)?.data
      const items = {}
      for (const { data } of members[3].frames.filter(({ type }) => type === 'agenda'))
        for (const item of data.items) items[item.id] = { ...items[item.id], ...item }
      return { items, open: last('declarations') ?? [], result: last('pollend') ?? last('welcome').result }
    }
    return {
      ...{ meeting, chair, get, told },
      ask: (command: object, by = 0) => ask(members[by], command),
      declare: (item: number | null, question: string, declared: object, terms = {}) =>
        ask(members[0], { type: 'newpoll', kind: 'motion', item, question, declared, ...terms }),
      count: async (item: number, question: string, votes: unknown[], terms = {}) => {
        await chair({ type: 'newpoll', kind: 'motion', item, question, minutes: 5, ...terms })
        for (const [n, vote] of votes.entries()) await askAll(members[n], { type: 'vote', question, vote })
      },
      crash: async () => {
        const before = await told()
        await plenum.kill()
        plenum = await fixture.restart(plenum)
        members = await joinAll()
        assert.deepEqual(await told(), before)
      },
      finish: async () => {
        const shown = await told()
        await chair({ type: 'finish' })
        const minutes = JSON.parse(await get('minutes.json'))
        const { status, texts } = await verifyBoth(minutes)
        assert.deepEqual([minutes.format, status], ['plenum-minutes-6', 0], texts.join('\n'))
        const said = minutes.lines.map(({ text }) => text)
        assert.ok(
          areTold([shown.result], [shown.items[shown.result.item]], said),
          "a member's page accepts the record",
        )
        return { minutes, texts, text: (await get('minutes.txt')).replace(/\s+/g, ' ') }
      },
    }
  }

  await t.test('each kind is minuted as declared, without figures, and verifies', async () => {
    const { chair, declare, told, crash, finish } = await assembly(
      motion('Party', 'Up to 2000.', { mover: 'Eli' }),
      motion('Travel', '200 for travel.'),
      motion('Name', 'We need a name.'),
      { kind: 'election', title: 'Deputy' },
      motion('Hour', 'We meet at noon.'),
    )
    for (const [item, text, mover] of [
      [6, 'Up to 1500.', 'Cleo'],
      [7, 'Up to 1700.', 'Gus'],
    ] as const) {
      await chair({ type: 'amend', item: 1, text, mover })
      assert.equal(await declare(item, text, { result: 'accepted' }), 'done')
      const { items } = await told()
      assert.deepEqual([items[1].text, items[1].mover, items[item].mover], [text, 'Eli', mover])
    }
    const rivals = {
      kind: 'choice',
      purpose: 'choice',
      answers: ['Old', 'New'],
      wordings: ['The Club.', 'The Society.'],
    }
    await declare(1, 'Party', { ...carried, words: 'unanimously' }, { text: 'Up to 1700.' })
    await declare(2, 'Travel', { result: 'rejected' })
    await declare(3, 'Name', { result: 'chosen', winners: [1] }, rivals)
    await declare(5, 'Hour', { result: 'disposed', words: 'referred to the list' })
    await declare(4, 'Deputy', { result: 'elected', winners: [1] }, election(['Bo', 'Eli']))
    await crash()
    const { items } = await told()
    assert.deepEqual(
      [1, 2, 3, 4, 5].map((id) => items[id].outcome?.verdict),
      ['carried', 'rejected', 'chosen', 'elected', 'disposed'],
    )
    const { minutes, text, texts } = await finish()
    assert.deepEqual(text.match(/Resolved: [^.]*/g), ['Resolved: Up to 1700', 'Resolved: The Society'])
    for (const result of [
      'Accepted by the mover',
      'Carried',
      'Rejected',
      'Chosen: New',
      'Elected: Eli',
      'Disposed of',
    ])
      assert.ok(text.includes(`${result}. Declared by the chair`), result)
    assert.doesNotMatch(text, /\b0 (for|votes|of)|objection|acclamation|Withdrawn/)
    for (const one of texts) assert.equal(one.match(/only declared/g)?.length, 7)
    assert.deepEqual(
      minutes.lines.flatMap((line) => /these words: "(.*)"$/.exec(line.text)?.[1] ?? []),
      ['Up to 1700.', '200 for travel.', ...rivals.wordings, 'We meet at noon.'],
    )
    for (const forge of [
      ({ polls }) => (polls[3].decision.outcome.carried = true),
      ({ polls }) => Object.assign(polls[3].decision.outcome, { carried: true, declared: carried }),
      ({ polls }) => (polls[2].decision.outcome.yes = 4),
      ({ polls }) => (polls[2].demands = [{ name: 'Bo', recordedBy: null, at: polls[2].ended }]),
    ])
      assert.equal((await verifyBoth(sealedAgain(minutes, forge))).status, 1, String(forge))
  })

  await t.test('a demand is minuted, ends with the item, and a count replaces the declaration', async () => {
    const { meeting, chair, ask, declare, count, told, crash, finish } = await assembly(
      motion('Fee', 'The fee is 10.'),
      motion('Roof', 'We mend the roof.'),
    )
    await chair({ type: 'goto', item: 1 })
    await declare(1, 'Fee', carried, { barred: [meeting.user(2)] })
    const demand = { type: 'demandcount', poll: (await told()).result.id }
    assert.match(await ask(demand, 2), /may not vote/)
    assert.notEqual(await ask({ ...demand, name: 'Ivo' }, 1), 'done')
    assert.deepEqual([await ask(demand, 1), await ask(demand, 1)], ['done', 'done'])
    await chair({ ...demand, name: 'Hana' })
    await crash()
    assert.deepEqual((await told()).open[0].demandedBy, [meeting.user(1), null])
    await chair({ type: 'goto', item: 2 })
    assert.match(await ask(demand, 3), /until the next item/)
    await declare(2, 'Roof', carried)
    await count(2, 'Roof', [0, 1, 1, 1])
    await crash()
    assert.deepEqual((await told()).items[2].outcome, { verdict: 'rejected', names: [] })
    const { text } = await finish()
    assert.ok(
      text.includes(`A count was demanded by ${meeting.name(1)} and Hana (recorded by ${meeting.name(0)}).`),
    )
    assert.match(text, /Replaced by the count in vote 3/)
    assert.deepEqual(text.match(/Resolved: [^.]*/g), ['Resolved: The fee is 10'])
  })

  await t.test('no declaration takes the place of a count or a secret ballot', async () => {
    const { chair, declare, count, told, crash } = await assembly(
      motion('Fee', 'The fee is 10.'),
      motion('Statutes', 'All of them.'),
      motion('Clause', 'One of them.', { parent: 2 }),
      motion('Expulsion', 'Bo goes.', { draft: { question: 'Expel?', mode: 'secret' } }),
      motion('Roof', 'We mend the roof.'),
      motion('Fee once more', 'The fee is 10.'),
    )
    await count(1, 'Fee', [1, 1, 1, 0])
    await chair({ type: 'annul', item: 1, reason: 'Unwelcome' })
    await count(3, 'Clause', [1])
    await chair({ type: 'abortpoll' })
    await crash()
    for (const [item, question] of [
      [1, 'Fee'],
      [null, 'The fee is 10'],
      [6, 'Fee once more'],
      [3, 'Clause'],
      [2, 'Statutes'],
    ] as const)
      assert.match(await declare(item, question, carried), /only a count/, question)
    assert.match(await declare(4, 'Expel?', carried), /secret ballot/)
    const ofAll = { base: 'entitled', need: [1, 1], atLeast: true, tie: 'fails' }
    assert.match(await declare(5, 'Roof', carried, { majority: ofAll }), /Too few/)
    assert.match(await declare(5, 'Roof', carried, { majority: { ...ofAll, quorum: [1, 1] } }), /quorum/)
    for (const result of ['accepted', 'disposed', 'elected', 'won'])
      assert.match(await declare(5, 'Roof', { result }), /declared/)
    for (const winners of [[], [2], [0, 0], [0, 1]])
      assert.match(
        await declare(null, 'Who?', { result: 'elected', winners }, election(['A', 'B'])),
        /declared/,
      )
    assert.equal(await declare(5, 'Roof', carried), 'done')
    assert.match(await declare(5, 'Roof', { result: 'rejected' }), /annul/)
    await chair(
      { type: 'demandcount', poll: (await told()).result.id },
      { type: 'annul', item: 5, reason: 'Again' },
    )
    assert.match(await declare(5, 'Roof', carried), /only a count/)
  })

  await t.test('a withdrawal ends a tie, also beside a lot', async () => {
    const { chair, count, told, crash, finish } = await assembly(
      { kind: 'election', title: 'Deputy' },
      { kind: 'election', title: 'Board' },
    )
    const withdraw = (item: number, name: string) => chair({ type: 'stand', item, name, accept: false })
    const names = ['Bo', 'Gus', 'Hana']
    await chair(...names.map((name) => ({ type: 'stand', item: 1, name })))
    await count(1, 'Deputy', byAll([1, 1, 0]), election(names))
    await withdraw(1, 'Hana')
    assert.equal((await told()).result.outcome.tied, true)
    await withdraw(1, 'Gus')
    await crash()
    assert.deepEqual((await told()).items[1].outcome, { verdict: 'elected', names: ['Bo'] })
    await count(2, 'Board', byAll([1, 1, 1, 1]), election(['A', 'B', 'C', 'D'], 2))
    await withdraw(2, 'A')
    await chair({ type: 'tiebreak', poll: (await told()).result.id, answer: 3, by: 'lot' })
    await withdraw(2, 'B')
    const { minutes, text } = await finish()
    assert.match(text, /Elected: Bo\. Gus withdrew after a tie\..*Elected: D and C\./)
    const forged = sealedAgain(minutes, ({ polls }) => (polls[0].decision.outcome.election.stoodDown = [2]))
    assert.equal((await verifyBoth(forged)).status, 1)
  })
})
