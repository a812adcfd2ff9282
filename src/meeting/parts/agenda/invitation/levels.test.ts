import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readInvitation } from './invitation.ts'
import { labelsOf, withGuesses, withLevels } from './levels.ts'

function itemsIn(text: string): ReturnType<typeof withLevels> {
  const read = readInvitation(text)
  assert.ok('items' in read, text)
  return withLevels(text, read)
}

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
