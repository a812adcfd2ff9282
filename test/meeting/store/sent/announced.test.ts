// What the minutes say of the differences between what was announced and what was put.

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { houseRules } from '../../../support/assembly.ts'
import {
  memberNames,
  motion,
  occurrences,
  RealMeeting,
  report,
  subItems,
} from '../../../support/real-meeting.ts'

const meeting = await RealMeeting.found({ after }, 6, 'Sue')
const { club } = meeting
const carried = { result: 'carried' }
const rejected = { result: 'rejected' }

const print = (query = '') => club.ok('GET', `/meetings/${meeting.id}/invitations/print?form=letters${query}`)
const exportLinks = () => club.ok('GET', `/meetings/${meeting.id}/invitations/links.csv`)
const open = () => meeting.open(...memberNames(6))
const carry = (item: number) =>
  meeting.give({ type: 'newpoll', kind: 'motion', question: 'Budget', item, declared: carried })
const decide = (title: string, purpose: string, result = carried, terms = {}) =>
  meeting.declare(title, result, { purpose, ...terms })

/** `told` has each incident about what was announced, and `notes` what each decision says of that. */
async function finish() {
  const { facts, short, text } = await meeting.finish()
  const told = (facts.incidents ?? []).flatMap(({ type, how, what, question, number, before, after }) =>
    type === 'itemChanged'
      ? `${how} ${question}`
      : type === 'changed' || type === 'putDiffers'
        ? `${question ?? number} ${what}: ${before} → ${after}`
        : [],
  )
  const decisions = await club.db.sql`
    select worded from plenum.decision where meeting_id = ${meeting.id} order by place`
  const notes = decisions.flatMap(({ worded }) => {
    const found = JSON.stringify(worded).match(
      /Not announced|Added in the meeting|differs? from what was sent|added after the invitation/g,
    )
    return found ? `${worded.name}: ${[...new Set(found)].join(', ')}` : []
  })
  return { told, notes, facts, short, text }
}

const rowing = [report('Rowing'), ...subItems(motion('Budget', 'Rowing gets 500.')), report('Sailing')]
const forSailing = motion('Budget', 'Sailing gets 90,000.')

test('words that a side question resolves under "Any other business" were not announced', async () => {
  await meeting.call([report('Any other business')])
  await open()
  await meeting.hands('Any other business', [4, 2, 0], { question: 'Sell?', text: 'We sell the clubhouse.' })
  await meeting.hands('Any other business', [4, 2, 0], { question: 'A break?' })
  const { text, extract } = await meeting.finish()
  // The full minutes have it in their list of decisions, and at the vote.
  const marks = [text, await extract('Any other business')].map((one) => occurrences(one, 'Not announced'))
  assert.deepEqual(marks, [2, 1])
})

test('a late motion has its note, and another of the same title has none', async () => {
  await meeting.call(rowing)
  await print()
  await meeting.add(forSailing, 'Sailing')
  await open()
  for (const item of [2, 4]) await carry(item)
  const { told, notes } = await finish()
  assert.deepEqual(told, ['added Sailing: Budget'])
  assert.deepEqual(notes, ['Sailing: Budget: added after the invitation'])
})

test('a question that is sent together with an edit is compared with the edited item', async () => {
  await meeting.call(rowing)
  await print()
  await open()
  await Promise.all([meeting.give({ type: 'item', item: 2, parent: 3 }), carry(2)])
  const { told, notes } = await finish()
  assert.match(told.join('\n'), /^[^\n]*: Rowing: Budget → Sailing: Budget$/)
  assert.deepEqual(notes, ['Sailing: Budget: differs from what was sent'])
})

test('a motion that is removed does not become another of the same title', async () => {
  await meeting.call([...rowing, ...subItems(forSailing)])
  await print()
  await meeting.give({ type: 'removeitem', item: 4 })
  await open()
  await carry(2)
  const { told, notes } = await finish()
  assert.deepEqual([told, notes], [['removed Sailing: Budget'], []])
})

for (const when of ['before', 'after'])
  test(`an item that is moved under another heading ${when} the opening differs`, async () => {
    await meeting.call(rowing)
    await print()
    if (when === 'after') await open()
    await meeting.give({ type: 'item', item: 2, parent: 3 })
    if (when === 'before') await open()
    await carry(2)
    const { told, notes } = await finish()
    assert.match(told.join('\n'), /^[^\n]*: Rowing: Budget → Sailing: Budget$/)
    assert.deepEqual(notes, ['Sailing: Budget: differs from what was sent'])
  })

test('announced is what each member was last sent, and links replace no letter', async () => {
  const printOne = () => print(`&member=${meeting.ids.Bo}`)
  for (const [name, before, since, expected] of [
    ['links, then letters', exportLinks, print, []],
    ['only links', exportLinks, exportLinks, []],
    ['new letters for all', print, print, []],
    ['a new letter for one', print, printOne, ['added Boat']],
    ['letters, then links', print, exportLinks, ['added Boat']],
  ] as const) {
    await meeting.call([report('Welcome')])
    await before()
    await meeting.add(motion('Boat', 'We buy it.'))
    await since()
    await open()
    assert.deepEqual((await finish()).told, expected, name)
  }
})

const gate = motion('Gate', 'The gate is locked.')

async function openWithoutDownload(): Promise<void> {
  await meeting.arrive(...memberNames(6))
  await meeting.give({ type: 'open' })
}

test('what has changed since the last download of links gets one remark, and no box', async () => {
  await meeting.call([gate, motion('Flag', 'We buy one.')])
  await exportLinks()
  await meeting.add(motion('Boat', 'We buy it.'))
  await exportLinks()
  await meeting.add(motion('Hut', 'The hut is sold.'))
  await meeting.on('Flag', 'removeitem')
  await meeting.on('Gate', 'item', { title: 'Old gate', text: 'The gate is removed.' })
  await openWithoutDownload()
  const titles = ['Old gate', 'Boat', 'Hut']
  for (const title of titles) await decide(title, 'motion')
  const { facts, short, text, extract } = await meeting.finish()
  const documents = [short, ...(await Promise.all(titles.map(extract)))]
  assert.deepEqual(
    documents.map((one) =>
      occurrences(one.replaceAll(/\s+/g, ' '), 'changed after the links were downloaded'),
    ),
    [2, 1, 0, 1],
  )
  assert.deepEqual(
    facts.acts.filter(({ boxedAt }) => boxedAt),
    [],
  )
  assert.match(text, /After the links were downloaded, “Flag” was removed/)
  assert.doesNotMatch(short + text, /after the invitation|what was sent/i)
})

const addGate = () => meeting.add(gate)
const changeRules = () =>
  meeting.give({
    type: 'rules',
    rules: { ...houseRules, quorum: null, secretVotes: !houseRules.secretVotes },
  })

for (const [name, items, steps] of [
  ['there was no agenda yet', [], [addGate]],
  ['only the rules have changed', [gate], [changeRules]],
  ['letters have followed', [report('Welcome')], [addGate, print]],
] as const)
  test(`the minutes say nothing of downloaded links if ${name}`, async () => {
    await meeting.call([...items])
    await exportLinks()
    for (const step of steps) await step()
    await openWithoutDownload()
    assert.deepEqual((await finish()).told, [])
  })

const pond = [
  motion('Pond', 'We dig a pond.'),
  ...subItems(motion('Loan', 'We borrow 20,000.'), motion('Fence', 'We fence it.')),
]

test("a clause that a program puts has its motion's majority, and differs if it drops the secrecy", async () => {
  await meeting.call(pond, { secretVotes: true })
  const draft = { kind: 'motion', question: 'Pond', majority: 'statutes', mode: 'secret' }
  await meeting.on('Pond', 'item', { draft })
  await print()
  await open()
  await meeting.hands('Loan', [4, 2, 0])
  await meeting.add(motion('Digging', 'We dig a pond.'), 'Pond')
  await meeting.hands('Digging', [4, 2, 0], { majority: 'statutes' })
  await meeting.hands('Pond', [4, 2, 0])
  const { told, notes } = await finish()
  assert.deepEqual(
    told,
    [1, 2, 3].map((number) => `${number} majority: secret ballot → no secret ballot`),
  )
  assert.deepEqual(notes, ['Pond: differ from what was sent'])
})

for (const isPut of [false, true])
  test(`a motion has the note of a clause that lost its own terms, and was ${isPut ? 'put' : 'not put'}`, async () => {
    await meeting.call(pond)
    await meeting.on('Loan', 'item', { draft: { question: '', majority: 'statutes' } })
    await open()
    await meeting.on('Loan', 'item', { draft: null })
    if (isPut) await decide('Loan', 'clause')
    await decide('Pond', 'motion')
    const { told, notes } = await finish()
    assert.deepEqual(told, ['1 majority: at least 2/3 → more than 1/2'])
    assert.deepEqual(notes, ['Pond: differ from what was sent'])
  })

async function amend(title: string, text: string): Promise<void> {
  await meeting.take(title)
  await meeting.on(title, 'amend', {
    original: meeting.item(title).text || title,
    text,
    title: `${title} amended`,
  })
  await decide(`${title} amended`, 'amendment')
  await meeting.on(title, 'item', { text })
}

const fee = motion('Fee', 'The fee is 10, and is due in May. Children are free.')
const rivals = [motion('Sell', 'We sell it.'), motion('Mend', 'We mend it.')].map((one) => ({
  ...one,
  relation: 'rival',
}))

const ordinaryCourse = {
  'the whole, with an amended clause and without a struck one': [
    pond,
    async () => {
      await amend('Loan', 'We borrow 10,000.')
      await decide('Loan', 'clause')
      await decide('Fence', 'clause', rejected)
      await decide('Pond', 'motion')
      return 'We dig a pond.\nWe borrow 10,000.'
    },
  ],
  'a motion that had only a title, and was amended': [
    [motion('The rent is 50', '', { draft: { kind: 'motion', question: 'Is the rent 50?' } })],
    async () => {
      await amend('The rent is 50', 'The rent is 45')
      await decide('The rent is 50', 'motion', carried, { question: 'The rent is 45' })
      return 'The rent is 45'
    },
  ],
  'clauses that are made from parts of the text': [
    [fee],
    async () => {
      await meeting.add(motion('Day', ', and is due in May', { relation: 'clause' }), 'Fee')
      await meeting.add(motion('Children', 'Children are free.', { relation: 'clause' }), 'Fee')
      await decide('Day', 'clause', rejected)
      await amend('Children', 'Children pay 2.')
      await decide('Children', 'clause')
      await decide('Fee', 'motion')
      return 'The fee is 10. Children pay 2.'
    },
  ],
  'yes or no on the rival that led': [
    [report('Hut'), ...subItems(...rivals)],
    async () => {
      await meeting.hands('Hut', [3, 2, 1], {
        purpose: 'choice',
        kind: 'choice',
        answers: ['Sell', 'Mend', 'None'],
        items: [2, 3],
      })
      await meeting.hands('Sell', [4, 2, 0], { purpose: 'motion' })
      return 'We sell it.'
    },
  ],
  'side questions': [
    [{ ...fee, draft: { kind: 'motion', question: 'Fee', majority: 'statutes' } }],
    async () => {
      await decide('Fee', 'side', carried, { question: 'A break?', item: null })
      await decide('Fee', 'side', carried, { question: 'Close it?', text: 'The debate is closed.' })
      return 'The debate is closed.'
    },
    ['A break?: Added in the meeting'],
  ],
}

for (const [name, [items, hold, marks = []]] of Object.entries(ordinaryCourse))
  test(`no difference: ${name}`, async () => {
    await meeting.call(items)
    await print()
    await open()
    const lastWords = await hold()
    const { told, notes, facts, short, text } = await finish()
    assert.equal(facts.polls.at(-1).decision.text, lastWords)
    assert.deepEqual([told, notes], [[], marks])
    assert.doesNotMatch(short + text, /announced|that was sent/)
  })

test('a whole whose words the chair has changed differs, and that is told once', async () => {
  await meeting.call([...pond, fee, motion('Roof', 'We mend it.')])
  await print()
  await meeting.on('Fence', 'item', { text: 'We wall it.' })
  await open()
  await decide('Pond', 'motion')
  await meeting.on('Fee', 'item', { text: 'The fee is 99.' })
  await decide('Fee', 'motion')
  await meeting.add(motion('Bonus', 'We pay Ada.'), 'Roof')
  await decide('Roof', 'motion')
  const { notes, facts, text } = await finish()
  assert.deepEqual(
    notes,
    ['Pond', 'Fee', 'Roof'].map((title) => `${title}: differs from what was sent`),
  )
  assert.deepEqual(facts.unannouncedItems, [{ item: 6, how: 'added', under: '3', within: 'item' }])
  assert.doesNotMatch(text, /Text as announced/)
})

test('words that the desk asked the chair for are quoted, and any other change keeps its box', async () => {
  const withClause = (title: string) => [
    motion(title, 'We dig.'),
    ...subItems(motion(`${title} part`, 'We pay 5.')),
  ]
  await meeting.call([
    ...['Asked', 'Unasked', 'Rewritten'].flatMap(withClause),
    motion('Overlap', 'It is 50.'),
  ])
  await print()
  await open()
  const text = 'We dig for 9.'
  await decide('Asked', 'motion', carried, { text, isWorded: true })
  await decide('Unasked', 'motion', carried, { text })
  await meeting.on('Rewritten part', 'item', { text: 'We pay 500.' })
  await decide('Rewritten', 'motion', carried, { isWorded: true })
  for (const title of ['45', '40']) await meeting.on('Overlap', 'amend', { title, text: `It is ${title}.` })
  await decide('45', 'amendment')
  await meeting.on('Overlap', 'item', { text: 'It is 44.' })
  await meeting.on('40', 'reword', { original: 'It is 44.', text: 'It is 40.' })
  await decide('40', 'amendment')
  await meeting.on('Overlap', 'item', { text: 'It is 42.' })
  await decide('Overlap', 'motion', carried, { isWorded: true })
  const { notes, short } = await finish()
  assert.deepEqual(
    notes,
    ['Unasked', 'Rewritten'].map((title) => `${title}: differs from what was sent`),
  )
  const flat = short.replaceAll(/\s+/g, ' ')
  assert.equal(occurrences(flat, 'settled the wording'), 2)
  assert.match(flat, /settled the wording before the vote. “It is 50.” became “It is 42.”/)
})

test('a part of a divided motion is compared with its terms, and is late if the motion was rewritten first', async () => {
  const draft = { question: '', majority: 'statutes' }
  await meeting.call(
    ['Honest', 'Lowered', 'Rewritten'].map((title) => motion(title, 'We dig and pay.', { draft })),
  )
  await print()
  await open()
  await meeting.on('Rewritten', 'item', { text: 'We sell and pay.' })
  for (const title of ['Honest', 'Lowered', 'Rewritten']) {
    await meeting.on(title, 'item', { separately: true })
    await meeting.add(motion(`${title} part`, 'We pay.', { relation: 'clause' }), title)
    await decide(`${title} part`, 'motion', carried, title === 'Lowered' ? { majority: 'ordinary' } : {})
  }
  const { notes, facts } = await finish()
  assert.deepEqual(notes, ['Lowered part: differ from what was sent', 'Rewritten part: Added in the meeting'])
  assert.deepEqual(
    facts.acts.flatMap(({ kind, motion }) => (kind === 'divided' ? motion : [])),
    [1, 2, 3],
  )
})
