import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { Random, seed } from '../../../../../test/support/random.ts'
import { randomAgenda } from '../../../../../test/support/random-agenda.ts'
import { readInvitation } from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { correctedAgenda, keyedLines, sentFields } from './pasted-items.ts'

const file = (name: string) => readFileSync(`test/files/motions/${name}.txt`, 'utf8')
const read = (text: string, corrections = {}) =>
  correctedAgenda(keyedLines(text, readInvitation(text)), corrections)
const around = (lines: string) => `1. Welcome\n2. ${lines}\n3. AOB`
const between = (text: string, corrections = {}) => read(text, corrections).items.slice(1, -1)
const wordsOf = (text: string, corrections = {}) =>
  between(text, corrections).map(({ kind, title, text, background }) => [kind, title, text, background])
const wordingsOf = (text: string) => between(text).map(({ kind, text }) => kind === 'motion' && text)

test('a motion’s wording is its title with the lines below it', () => {
  const expected = {
    'short-title': [
      'Approve accounts\nSee the attached paper',
      'Budget approval 2027\nKarl Roth, 10 minutes',
    ],
    entlastung: ['Entlastung Vorstand\n(Antrag durch die Kassenprüfer)'],
    that: ['Motion to raise the fee to £40\nThat would bring in £900 a year.'],
    amounts: ['Motion to set the fees:\n12.50 for juniors\n30.00 for adults'],
    conditions: ['That we buy a trailer for £2,000, provided that\na) the grant is paid\nb) a shed is found'],
  }
  for (const [name, wordings] of Object.entries(expected)) assert.deepEqual(wordingsOf(file(name)), wordings)
})

test('labels give the wording and the background, in each language', () => {
  for (const [motion, wording, reason] of [
    ['Motion:', 'That fees rise', 'Reason:'],
    ['Antrag:', 'Der Beitrag steigt.', 'Begründung:'],
    ['Résolution\u00a0:', 'La cotisation augmente.', 'Exposé des motifs :'],
    ['Propuesta:', 'Que suba la cuota', 'Motivos:'],
    ['Förslag till beslut:', 'Att avgiften höjs', 'Motivering:'],
  ])
    for (const gap of [' ', '\n'])
      assert.deepEqual(
        wordsOf(around(`Fees\nIt is time.\n${motion}${gap}${wording}\n${reason}${gap}Costs.`)),
        [['motion', 'Fees', wording, 'It is time.\nCosts.']],
      )
  const long = 'Subscriptions for the season that begins in April of the coming year'
  assert.deepEqual(wordsOf(around(`${long}\nMotion: That they rise.`)), [
    ['motion', long, 'That they rise.', ''],
  ])
  assert.deepEqual(wordsOf(around('Motion 4: That fees rise. Reason: Costs.')), [
    ['motion', 'Motion 4', 'That fees rise.', 'Costs.'],
  ])
})

test('a line that begins with “That” is a motion', () => {
  assert.equal(between(around('Bar hours\nThat the bar shuts at ten.'))[0].kind, 'motion')
  const motions = ['That hens are allowed.', 'That the report be printed.']
  assert.deepEqual(wordingsOf(around(`From members\n2.1 ${motions[0]}\n2.2 ${motions[1]}`)), [
    false,
    ...motions,
  ])
})

test('earlier minutes are a report, so that agreeing approves them', () => {
  assert.equal(between(around('Minutes of the 2026 AGM'))[0].kind, 'report')
  assert.equal(between(around('Minutes secretary'))[0].kind, 'other')
})

test('Swedish clauses with a small “att” join only a title that is unfinished', () => {
  const clauses = 'att köpa en grill.\natt sälja den gamla.'
  const words = `Motion om ny grill\n${clauses}`
  assert.deepEqual(wordsOf(around(words)), [['motion', 'Motion om ny grill', words, '']])
  const [{ title, text }] = between(around(`Ny grill\n${clauses}`))
  assert.deepEqual([title, text], ['Ny grill', clauses])
  assert.equal(between(around('Motion om\natt köpa en grill'))[0].title, 'Motion om att köpa en grill')
})

test('who moves and seconds is background, but a wording after “Moved:” is not', () => {
  for (const movers of [
    'Moved: Ada Berg\nSeconded: Bo Lind',
    'Proposed by Ada Berg, seconded by Bo Lind.',
    'Proposed by the committee and seconded by Bo Lind (plot 4)',
  ])
    assert.deepEqual(wordsOf(around(`Fees\nMotion: That fees rise.\n${movers}\nReason: Costs.`)), [
      ['motion', 'Fees', 'That fees rise.', `${movers}\nCosts.`],
    ])
  for (const lines of [
    'Moved: That fees rise.',
    'Proposed: Fees are frozen',
    'Moved by Ada that fees rise.',
    'Moved by Ada Berg. Fees rise.',
    'Moved by Ada Berg\nFees rise.',
  ])
    assert.deepEqual(wordingsOf(around(`Motion on fees\n${lines}`)), [`Motion on fees\n${lines}`])
})

test('the last item has its unindented lines, and the letter’s end is left out', () => {
  for (const [below, wording] of [
    ['The fee is £40.', 'Motion on fees\nThe fee is £40.'],
    ['\nMotion: That the fee be £40.\n\nReason: Costs.', 'That the fee be £40.'],
    ['Motion\nThat the fee be £40.', 'That the fee be £40.'],
    ['\nTea is served afterwards.', 'Motion on fees'],
  ])
    assert.equal(
      read(`Agenda\n1. Apologies\n2. Motion on fees\n${below}\nKind regards\nNora`).items[1].text,
      wording,
    )
})

test('a label before a name or a pointer takes nothing from the wording', () => {
  for (const line of [
    'Motion: Ada Berg',
    'Antrag: Karl von Roth',
    'Motion: See the paper.',
    'Motion: to follow',
  ])
    assert.deepEqual(wordingsOf(around(`Raise the fee\n${line}`)), [`Raise the fee\n${line}`])
})

test('each label begins a motion, and none of them is a clause', () => {
  assert.deepEqual(
    wordsOf(around('Green\nIt is wet.\nMotion: That we drain it.\nReason: Mud.\nMotion: That we sow it.')),
    [
      ['other', 'Green', '', 'It is wet.'],
      ['motion', 'That we drain it.', 'That we drain it.', 'Mud.'],
      ['motion', 'That we sow it.', 'That we sow it.', ''],
    ],
  )
  const [first, further] = between(
    around('Motion: That we change the constitution.\nMotion: That we print it.'),
  )
  assert.equal(first.kind, 'motion')
  assert.deepEqual(sentFields(further), {
    title: 'That we print it.',
    text: '',
    kind: 'motion',
    level: 2,
    relation: 'independent',
  })
})

test('lettered lines are one motion until somebody says that they are several', () => {
  const text = around('Changes to the constitution\na) Juniors vote\nb) Guests speak')
  const [{ key, asksOf }, ...others] = between(text)
  assert.deepEqual([asksOf, others], ['motion', []])
  assert.deepEqual(
    between(text, { [key]: { isSeveral: true } }).map(({ kind, text }) => [kind, text]),
    [
      ['other', ''],
      ['motion', 'Juniors vote'],
      ['motion', 'Guests speak'],
    ],
  )
  assert.equal(between(around('Motion to mow\nReasons:\na) Moss\nb) Weeds'))[0].asksOf, undefined)
})

test('a pasted item has a majority only if somebody has chosen one', () => {
  const text = around('Change of the constitution')
  const sent = (choice) => sentFields(between(text, { '1 Change of the constitution': choice })[0]).majority
  assert.deepEqual(
    read(file('club-rules')).items.filter(({ majority }) => majority),
    [],
  )
  assert.equal(sent({}), undefined)
  assert.equal(sent({ majority: 'statutes' }), 'statutes')
  assert.equal(sent({ majority: 'statutes', kind: 'report' }), undefined)
})

test('offices keep their numbers, and lines that may be offices are asked about', () => {
  const { key } = between(file('first-chair')).find(({ asksOf }) => asksOf === 'election')
  const offices = between(file('first-chair'), { [key]: { isSeveral: true } }).filter(
    ({ kind }) => kind === 'election',
  )
  assert.deepEqual(
    offices.map(({ title }) => title),
    ['1. Vorsitzender', '2. Vorsitzender', 'Kassenwart', 'Schriftführer'],
  )
})

test('an item that is left out takes its lines along, and an edit hides no later words', () => {
  const text = '1. Motion to mow\n2. Motion to sow\nIn May.\n3. AOB'
  const left = read(text, { '1 Motion to sow': { place: 'out' } }).items
  assert.deepEqual(
    left.map(({ text }) => text),
    ['Motion to mow', ''],
  )
  const edit = { '1 Motion to sow': { text: { read: 'Motion to sow\nIn May.', typed: 'We sow.' } } }
  assert.equal(between(text, edit)[0].text, 'We sow.')
  assert.equal(between(text.replace('May', 'June'), edit)[0].text, 'Motion to sow\nIn June.')
})

test('every pasted word is in a title, a wording or a background, or is shown as left out', () => {
  const random = new Random(seed)
  const wordsIn = (text: string) => [...new Set(text.match(/w\d+w/g))].sort()
  const choices = [
    {},
    {},
    { isSeveral: true },
    { kind: 'motion' },
    { kind: 'motion', isSeveral: true },
    { kind: 'other' },
    ...[1, 2, 3, 'text', 'out'].map((place) => ({ place })),
  ]
  const texts = Array.from({ length: 800 }, () => randomAgenda(random)).filter(
    (text) => 'items' in readInvitation(text),
  )
  assert.ok(texts.length > 250, `only ${texts.length} were read`)
  for (const text of texts) {
    const chosen = Object.fromEntries(read(text).lines.map(({ key }) => [key, random.pick(choices)]))
    for (const { items, lines } of [read(text), read(text, chosen)]) {
      const context = `seed ${seed}: ${JSON.stringify([text, chosen])}`
      const sent = items.map(sentFields)
      const kept = sent.flatMap(({ title, text, background }) => [title, text, background])
      const leftOut = lines.filter(({ place }) => place === 'out').map(({ written }) => written)
      assert.deepEqual(wordsIn([...kept, ...leftOut].join(' ')), wordsIn(text), context)
      for (const [at, { title, kind, level, relation }] of sent.entries()) {
        assert.ok(title !== '' && title.length <= 200 && level <= (sent[at - 1]?.level ?? 0) + 1, context)
        if (kind === 'motion' && level > 1) assert.equal(relation, 'independent', context)
      }
    }
  }
})
