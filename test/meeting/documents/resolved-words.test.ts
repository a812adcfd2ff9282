import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { decisionsOf, holdMeeting } from '../../support/decisions.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after })
const [ada] = await club.addMembers([{ name: 'Ada' }])
const text = '200 euros are set aside. All go by train.'
const [yes, no] = [0, 1]
const resolvedIn = (document: string) =>
  Array.from(document.matchAll(/Resolved: (?:<\/b><bdi[^>]*>)?([^<\n]*)/g), ([, words]) => words)

async function openMeeting() {
  const id = await club.schedule(ada)
  let desk = await club.join(id, ada)
  const key = (await club.keys(id)).get(ada)
  const give = async (command: object) =>
    assert.equal(await ask(desk, command), 'done', JSON.stringify(command))
  const put = (terms: object) => ask(desk, { type: 'newpoll', kind: 'motion', item: 1, minutes: 5, ...terms })
  await give({ type: 'item', kind: 'motion', title: 'Travel', text })
  await give({ type: 'open' })
  await give({ type: 'goto', item: 1 })
  return {
    ...{ id, give, put },
    read: async (name: string) => (await club.request('GET', `/meeting/${id}/${key}/${name}`, {})).text,
    async decide(question: string, vote: number, terms = {}) {
      assert.equal(await put({ question, ...terms }), 'done')
      await give({ type: 'vote', question, vote })
      await desk.next('pollend', ({ data }) => data.question === question)
    },
    async agendaAfterRestart() {
      await club.plenum.kill()
      await club.start()
      desk = await club.join(id, ada)
      return (await desk.next('agenda')).data.items
    },
    async finish() {
      await give({ type: 'finish' })
      const listed = async () => (await decisionsOf(club)).filter(({ meeting }) => meeting === id)
      await until('it is listed', async () => (await listed()).length > 0)
      return await listed()
    },
  }
}

test('a side question that is carried resolves no rejected motion, and carries no rejected amendment', async () => {
  const meeting = await openMeeting()
  await meeting.give({ type: 'amend', item: 1, text: '300 euros.', original: text })
  await meeting.decide('Amend it?', no, { item: 2, purpose: 'amendment' })
  await meeting.decide('Thank the mover?', yes, { item: 2, purpose: 'side' })
  await meeting.decide('Travel: do you agree?', no)
  await meeting.decide('A better proposal next year', yes, { purpose: 'side' })
  for (const { outcome, amended } of await meeting.agendaAfterRestart())
    assert.deepEqual([outcome.verdict, amended], ['rejected', false])
  assert.deepEqual(
    (await meeting.finish()).map(({ verdict, wording }) => [verdict, wording]),
    [
      ['rejected', text],
      ['carried', ''],
      ['carried', ''],
    ],
  )
  for (const name of ['minutes.txt', 'minutes.extract?item=1']) {
    const document = await meeting.read(name)
    assert.match(document, /A better proposal/)
    assert.doesNotMatch(resolvedIn(document).join(), /euros/)
  }
})

test('a text that lacks a carried amendment is not printed as amended', async () => {
  const moved = 'We spend 200 euros.\nAll go by train.'
  const [dearer, byBus] = [moved.replace('200', '300'), moved.replace('train', 'bus')]
  for (const isAccepted of [false, true]) {
    const meeting = await openMeeting()
    await meeting.give({ type: 'item', item: 1, text: moved, presentWording: 'We spend 100 euros.' })
    for (const edited of [dearer, byBus]) await meeting.give({ type: 'amend', item: 1, text: edited })
    await meeting.decide('Spend more?', yes, { item: 2, purpose: 'amendment' })
    await meeting.give({ type: 'item', item: 1, text: dearer })
    const second = { item: 3, purpose: 'amendment' }
    if (isAccepted)
      assert.equal(
        await meeting.put({ ...second, question: 'Bus?', declared: { result: 'accepted' } }),
        'done',
      )
    else await meeting.decide('Bus?', yes, second)
    await meeting.give({ type: 'finish' })
    const [short, full] = [await meeting.read('minutes.txt?form=short'), await meeting.read('minutes.txt')]
    for (const document of [short, full]) assert.doesNotMatch(document, /As amended|Changes to the present/)
    assert.match(full, /Text before amendment 1\.2: We spend 300 euros/)
    assert.equal((await verifyBoth(JSON.parse(await meeting.read('minutes.json')))).status, 0)
  }
})

test('a chosen wording is resolved, and cannot be changed unnoticed', async () => {
  const meeting = await openMeeting()
  const rivals = {
    kind: 'choice',
    purpose: 'choice',
    answers: ['Bus', 'Boat'],
    wordings: ['All go by bus.', 'All go by boat.'],
  }
  assert.match(await meeting.put({ ...rivals, question: 'How?', wordings: ['One'] }), /wordings/)
  assert.match(await meeting.put({ question: 'How?', text: 'x'.repeat(40_001) }), /40000/)
  await meeting.decide('How?', 1, rivals)
  const listed = await meeting.finish()
  assert.deepEqual(
    listed.map(({ wording }) => wording),
    ['All go by boat.'],
  )
  for (const name of ['minutes.txt', 'minutes.extract?item=1'])
    assert.deepEqual(resolvedIn(await meeting.read(name)), ['All go by boat.'])
  const file = JSON.parse(await meeting.read('minutes.json'))
  for (const said of (await verifyBoth(file)).texts) assert.match(said, /on the words: "?All go by boat/)
  file.facts.polls[0].decision.wordings[1] = text
  const forged = await verifyBoth(file)
  assert.equal(forged.status, 1)
  assert.match(forged.texts[0], /not what the record has sealed/)
})

test('after the upgrade organisers are told of the minutes that read differently, until one has seen it', async () => {
  const meeting = await openMeeting()
  await meeting.decide('Clause 1', yes, { purpose: 'side' })
  await meeting.decide('Clause 2', no, { purpose: 'side' })
  await meeting.finish()
  assert.deepEqual(resolvedIn(await meeting.read('minutes.txt')), [])
  await holdMeeting(club, ada)
  const named = async () =>
    (await club.ok('GET', '/needs')).flatMap((need) =>
      need.kind === 'reworded' && need.meeting >= meeting.id ? need.meeting : [],
    )
  assert.deepEqual(await named(), [])

  await club.plenum.kill()
  await club.db.sql.unsafe(`
    alter table plenum.poll drop text, drop wordings; alter table plenum.minutes drop rewording;
    update plenum.decision set wording = '${text}'; delete from plenum.migration where version = 112`)
  await club.start()
  const listed = (await decisionsOf(club)).filter((one) => one.meeting === meeting.id)
  assert.deepEqual(
    listed.map(({ wording }) => wording),
    ['', ''],
  )
  assert.deepEqual(await named(), [meeting.id])
  await club.ok('DELETE', `/meetings/${meeting.id}/rewording`)
  assert.deepEqual(await named(), [])
})
