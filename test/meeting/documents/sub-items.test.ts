import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { areTold } from '../../../src/page/client/meeting/member/results.ts'

const club = await openAssociation({ after })
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
const motion = (title: string, text: string) => ({ title, text, kind: 'motion', level: 2 })

const rival = (title: string, text: string) => ({ ...motion(title, text), relation: 'rival' })

async function planMeeting(items: object[]) {
  const id = await club.schedule(ada)
  let desk = await club.join(id, ada)
  const key = (await club.keys(id)).get(ada)
  const give = async (command: object) =>
    assert.equal(await ask(desk, command), 'done', JSON.stringify(command))
  const put = (terms: object) =>
    ask(desk, {
      type: 'newpoll',
      kind: 'motion',
      question: 'All?',
      item: 1,
      minutes: 5,
      anyway: true,
      ...terms,
    })
  const read = async (name: string) => (await club.request('GET', `/meeting/${id}/${key}/${name}`, {})).text
  const results = []
  await give({ type: 'items', items })
  return {
    ...{ id, give, put, read },
    ask: (command: object) => ask(desk, command),
    async vote(vote: number, question = 'All?') {
      await give({ type: 'vote', question, vote })
      results.push((await desk.next('pollend', ({ data }) => data.question === question)).data)
    },
    /** Whether a member's page would find these outcomes to follow from the results that it was sent. */
    async agreesWith(verdicts: Record<number, string>) {
      const { lines } = JSON.parse(await read('minutes.json'))
      const agenda = Object.entries(verdicts).map(([id, verdict]) => ({
        id: Number(id),
        text: '',
        outcome: { verdict, names: [] },
      }))
      return areTold(
        results,
        agenda as never,
        lines.map(({ text }) => text),
      )
    },
    async restart() {
      await club.plenum.kill()
      await club.start()
      desk = await club.join(id, ada)
      return (await desk.next('agenda')).data.items.map(({ outcome }) => outcome?.verdict ?? '-').join(' ')
    },
  }
}

test('one vote takes several sub-items, or chooses among them, and resolves only their words', async () => {
  const meeting = await planMeeting([
    { title: 'Shelves' },
    motion('Buy', 'We buy shelves.'),
    motion('Paint', 'We paint them.'),
    { ...motion('Sell', 'We sell the old ones.'), draft: { question: '', mode: 'secret' } },
    { title: 'Name' },
    rival('Fay’s', 'It is Club.'),
    rival('The board’s', 'It is Society.'),
  ])
  await meeting.give({ type: 'open' })
  assert.match(await meeting.put({ items: [2, 6] }), /no such item/)
  assert.match(await meeting.put({ items: [2, 2] }), /items/)
  assert.match(await meeting.put({ items: [2, 4] }), /1.3 needs a vote of its own/)
  assert.match(await meeting.put({ items: [2], text: 'Other words' }), /has changed/)
  assert.equal(await meeting.put({ items: [2, 3], question: 'By mistake?' }), 'done')
  await meeting.vote(0, 'By mistake?')
  await meeting.give({ type: 'annul', item: 3, reason: 'Too early' })
  await meeting.give({ type: 'item', item: 3, text: 'We oil them.' })
  assert.equal(await meeting.put({ items: [2, 3] }), 'done')
  assert.equal(await meeting.restart(), '- annulled annulled - - - -')
  for (const type of ['item', 'amend'])
    assert.match(await meeting.ask({ type, item: 3, text: 'We burn them.' }), /under way/)
  await meeting.vote(0)
  assert.match(await meeting.put({ items: [2], question: 'Again?' }), /1.1 is carried/)
  const choice = { kind: 'choice', question: 'Which?', answers: ['Club', 'Society', 'Neither'] }
  assert.equal(await meeting.put({ ...choice, item: 5, items: [6, 7] }), 'done')
  await meeting.vote(1, 'Which?')
  assert.equal(await meeting.restart(), '- carried carried - - rejected carried')
  await meeting.give({ type: 'finish' })
  assert.equal(await meeting.agreesWith({ 2: 'carried', 6: 'rejected', 7: 'carried' }), true)
  assert.equal(await meeting.agreesWith({ 6: 'carried' }), false)
  const extract = await meeting.read('minutes.extract?item=1&item=5')
  assert.deepEqual(
    Array.from(extract.matchAll(/Resolved: <\/b><bdi[^>]*>([^<]*)/g), ([, words]) => words),
    ['1.1 Buy: We buy shelves.\n1.2 Paint: We oil them.', 'It is Society.'],
  )
  assert.deepEqual((await meeting.read('minutes.txt')).match(/[\w ]+: see vote \d/g), [
    'Carried: see vote 2',
    'Carried: see vote 2',
    'Not carried: see vote 3',
    'Carried: see vote 3',
  ])
  const file = JSON.parse(await meeting.read('minutes.json'))
  assert.equal((await verifyBoth(file)).status, 0)
  file.facts.items[2].text = 'We burn them.'
  const forged = await verifyBoth(file)
  for (const said of forged.texts) assert.match(said, /not those of its items/)

  const copy = await club.schedule(ada, { copyOf: meeting.id })
  const rows = await club.db
    .sql`select label, parent_id from plenum.item where meeting_id = ${copy} order by position`
  assert.equal(
    rows.map((row) => `${row.label}<${row.parent_id ?? ''}`).join(' '),
    '1< 1.1<1 1.2<1 1.3<1 2< 2.1<5 2.2<5',
  )
})

test('several can be declared, counted in its place, and need a second meeting', async () => {
  const pair = [motion('One', 'First.'), motion('Two', 'Second.')]
  const rivals = [rival('Red', 'Red.'), rival('Blue', 'Blue.')]
  const meeting = await planMeeting([{ title: 'Both' }, ...pair, { title: 'Either' }, ...rivals])
  await meeting.give({ type: 'open' })
  assert.equal(
    await meeting.put({ items: [2, 3], manner: 'declared', declared: { result: 'carried' } }),
    'done',
  )
  assert.equal(await meeting.put({ items: [2, 3], question: 'Counted?' }), 'done')
  await meeting.vote(0, 'Counted?')
  const choice = { kind: 'choice', question: 'Which?', answers: ['Red', 'Blue'], item: 4, items: [5, 6] }
  assert.equal(
    await meeting.put({ ...choice, manner: 'declared', declared: { result: 'chosen', winners: [1] } }),
    'done',
  )
  for (const item of [3, 6]) await meeting.give({ type: 'keepopen', item, status: 'reading' })
  assert.equal(await meeting.restart(), '- carried carried - rejected carried')
  await meeting.give({ type: 'finish' })
  const text = await meeting.read('minutes.txt')
  assert.deepEqual(text.match(/.*: see vote \d/g), [
    'Carried: see vote 2',
    'Carried: see vote 2',
    'Declared not carried: see vote 3',
    'Declared carried: see vote 3',
  ])
  assert.match(text, /Item 1.2: .*second meeting/)
  assert.match(text, /Declared carried: see vote 3.\s+.*second meeting/)
  assert.equal((await verifyBoth(JSON.parse(await meeting.read('minutes.json')))).status, 0)
})

test('what was not announced is marked, wherever the chair puts it', async () => {
  const text = '1. We paint the boat.\n2. We do not sell the boat.'
  const { give, read } = await planMeeting([{ title: 'Boat', kind: 'motion', text }])
  const under = (title: string, text: string, kind = 'motion') =>
    give({ type: 'item', parent: 1, kind, title, text })
  await give({ type: 'open' })
  await give({ type: 'item', title: 'Rehearsed' })
  await give({ type: 'unopen' })
  await give({ type: 'open' })
  await under('Clause', 'We paint the boat.')
  await under('Task', '', 'other')
  await under('Amending', 'We wash it.', 'amendment')
  await under('Disguised', 'We sink it.', 'amendment')
  await give({ type: 'item', item: 6, kind: 'motion' })
  await under('Fragment', 'sell the boat.')
  await give({ type: 'item', item: 1, title: 'Boats', text: `${text} We buy a yacht.` })
  await under('Smuggled', 'We buy a yacht.')
  await give({ type: 'item', title: 'Floor', kind: 'motion' })
  await give({ type: 'finish' })
  for (const name of ['minutes.txt', 'minutes.extract?item=1&item=2&item=9']) {
    const document = (await read(name)).replace(/<[^>]*>/g, ' ')
    const marked = Array.from(
      document.matchAll(/(\w+)\W+(?:Not announced|added under item 1\)|not on the agenda that was sent)/g),
      ([, title]) => title,
    )
    assert.deepEqual(marked, ['Disguised', 'Fragment', 'Smuggled', 'Floor'])
    assert.match(document, /Title as announced\W+Boat\W+Text as announced/)
  }
})

test('the minutes have every nominee, their backers, and who left', async () => {
  const { id, give, read } = await planMeeting([{ title: 'Bosun', kind: 'election' }])
  const member = await club.join(id, bo)
  await give({ type: 'stand', item: 1, name: 'Eli', proposer: 'Fya' })
  for (const accept of [true, false]) await give({ type: 'stand', item: 1, name: 'A slip', accept })
  await give({ type: 'open' })
  await give({ type: 'nominate', item: 1, name: 'Eli', proposer: 'Fay', seconder: 'Gus' })
  await give({ type: 'stand', item: 1, name: 'Eli', accept: false })
  assert.equal(await ask(member, { type: 'nominate', item: 1, user: ada, proposer: 'Forged' }), 'done')
  await give({ type: 'stand', item: 1, accept: false })
  await give({ type: 'nominate', item: 1, name: 'Hana' })
  await give({ type: 'finish' })
  assert.deepEqual((await read('minutes.extract?item=1')).match(/Nominated: [^<\n]*/g), [
    'Nominated: Eli, proposed by Fay, seconded by Gus, withdrew (recorded by Ada)',
    'Nominated: Ada, proposed by Bo, declined',
    'Nominated: Hana',
  ])
})
