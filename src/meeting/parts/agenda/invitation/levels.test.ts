import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { Random, seed } from '../../../../../test/support/random.ts'
import { randomAgenda } from '../../../../../test/support/random-agenda.ts'
import { readInvitation } from './invitation.ts'
import { isSameNumber, itemsOf, labelsOf, withGuesses, withPossiblePlaces } from './levels.ts'
import { outlineOf as placeLines } from './outline.ts'

function linesIn(text: string) {
  const read = readInvitation(text)
  assert.ok('items' in read, text)
  return placeLines(text, read)
}

const itemsIn = (text: string) => itemsOf(linesIn(text))

function outlineOf(text: string): string {
  const items = itemsIn(text)
  return items
    .map(({ title, text }, at) => `${labelsOf(items, 1)[at]} ${title}${text && ` [${text}]`}`)
    .join(', ')
}

test('an agenda keeps its levels, however they are written', () => {
  for (const text of [
    'Agenda\r\n1.\tFinance\r\na.\tAccounts\r\ni.\tBar\r\nb.\tBudget\r\n2.\tPontoon\r\n',
    '1. Finance\n1.1 Accounts\n1.1.1 Bar\n1.2 Budget\n2. Pontoon',
    'TOP 1 Finance\nTOP 1a Accounts\n- Bar\nTOP 1b Budget\nTOP 2 Pontoon',
    '- Finance\n  - Accounts\n    - Bar\n  - Budget\n- Pontoon',
    'Finance\n  Accounts\n    Bar\n  Budget\nPontoon',
    '# Agenda\n## Finance\n### Accounts\n#### Bar\n### Budget\n## Pontoon',
    '# Agenda\n## 1. Finance\n### 1.1 Accounts\n- Bar\n### 1.2 Budget\n## 2. Pontoon',
  ])
    assert.equal(outlineOf(text), '1 Finance, 1.1 Accounts, 1.1.1 Bar, 1.2 Budget, 2 Pontoon', text)
})

test('bullets under one item do not displace an agenda without numbers', () => {
  assert.equal(
    outlineOf('Apologies\nMinutes of the last meeting\nBar licence\n  - renew\n  - extend\nAOB'),
    '1 Apologies, 2 Minutes of the last meeting, 3 Bar licence, 3.1 renew, 3.2 extend, 4 AOB',
  )
  assert.equal(itemsIn('Apologies\nMinutes of the last meeting\nBar\n- renew\n- extend\nAOB').length, 6)
})

test('a fourth level, and the list in a motion, stay text', () => {
  assert.equal(
    outlineOf('1. Finance\na) Accounts\ni) Bar\n- Beer\n2. Pontoon'),
    '1 Finance, 1.1 Accounts, 1.1.1 Bar [- Beer], 2 Pontoon',
  )
  assert.equal(
    outlineOf('1. Fees\n   We pay:\n   a) ten\n   b) five\n2. Pontoon'),
    '1 Fees [We pay:\na) ten\nb) five], 2 Pontoon',
  )
})

test('sub-items are of their heading’s kind', () => {
  const items = withGuesses(itemsIn('1. Change of the statutes\na) Name\n2. Elections\na) Bosun'))
  assert.deepEqual(
    items.map(({ kind }) => kind),
    ['other', 'motion', 'other', 'election'],
  )
  assert.notEqual(items[1]?.matter, null)
})

const sample = (name: string) => readFileSync(`test/files/pasted/${name}`, 'utf8')

test('a slip in the numbering puts no item under another', () => {
  for (const [name, expected] of Object.entries({
    'last-item.md': '1 Welcome, 2 Fees, 2.1 Adults, 2.2 Juniors, 3 Election of the treasurer',
    'letters.txt': '1 Welcome, 2 Election of the treasurer, 3 Budget, 4 Fees, 5 Any other business',
    'first-in-line.txt': '1 Welcome, 2 Review of a) the key rule [b) the boat rule], 3 Any other business',
    'tab-or-space.md': '1 Welcome, 1.1 New members, 2 Slipway, 3 Report of the chair, 4 Close',
  }))
    assert.equal(outlineOf(sample(name)), expected)
  assert.deepEqual(
    itemsIn(sample('letters.txt')).map(({ number }) => number),
    ['1', '2', '3a', '3b', '4'],
  )
  assert.deepEqual(
    ['3', '3.1', '3.2'].map((label) => isSameNumber('3b', label)),
    [false, false, true],
  )
})

test('numbered lines that are not taken are named, and can become items', () => {
  for (const [name, expected] of Object.entries({
    'number-twice.txt': ['3: Approval of the accounts', '4: Election of the treasurer'],
    'no-main-item.txt': ['1.1: Welcome', '1.2: Minutes of the last meeting'],
  })) {
    const lost = linesIn(sample(name)).filter(({ place, hasMarker }) => place === 'out' && hasMarker)
    const items = itemsOf(lost.map((line) => ({ ...line, place: 1 })))
    assert.deepEqual(
      items.map(({ number, title }) => `${number}: ${title}`),
      expected,
    )
  }
})

test('bullets under a motion or an election are its text, and topics are no offices', () => {
  assert.deepEqual(
    withGuesses(itemsIn(sample('bullets.txt'))).map(({ level, kind, text }) =>
      `${level} ${kind} ${text}`.trim(),
    ),
    [
      '1 motion - see the enclosed paper',
      '1 motion - adults 60\n- juniors 25',
      '1 election - Ada Amsel\n- Ben Birk',
      '1 other',
      '2 other',
      '2 other',
      '1 other',
    ],
  )
})

/** An untidy agenda, each of whose lines has a word of its own. */
test('every pasted line is an item, an item’s text, or left out, also after corrections', () => {
  const random = new Random(seed)
  const wordsIn = (text: string) => [...new Set(text.match(/w\d+w/g))]
  const texts = Array.from({ length: 600 }, () => randomAgenda(random)).filter(
    (text) => 'items' in readInvitation(text),
  )
  assert.ok(texts.length > 200, `only ${texts.length} were read`)
  for (const text of texts) {
    const read = linesIn(text)
    const corrected = read.map((line) => ({ ...line, place: random.pick([1, 2, 3, 'text', 'out'] as const) }))
    for (const lines of [read, corrected].map(withPossiblePlaces)) {
      const items = itemsOf(lines)
      const shown = [
        ...items.flatMap((item) => wordsIn(`${item.title} ${item.text}`)),
        ...lines.flatMap(({ place, written }) => (place === 'out' ? wordsIn(written) : [])),
      ]
      const context = `seed ${seed}: ${JSON.stringify(text)}`
      assert.deepEqual(shown.sort(), wordsIn(text).sort(), context)
      assert.ok(
        items.every(({ level }, at) => level <= (items[at - 1]?.level ?? 0) + 1),
        context,
      )
    }
  }
})
