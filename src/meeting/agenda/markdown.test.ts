import assert from 'node:assert/strict'
import { test } from 'node:test'
import { itemsFrom } from './markdown.ts'

test('headings become items and the text under them their text; the page title is not an item', () => {
  const page = '# General assembly\n\nAt 8 pm.\n\n## 1. Accounts\r\n\nFirst.\n\nSecond.\n## Fees ##\n'
  assert.deepEqual(itemsFrom(page), [
    { title: 'Accounts', text: 'First.\n\nSecond.' },
    { title: 'Fees', text: '' },
  ])
  assert.deepEqual(itemsFrom('# Accounts\n# Fees'), [
    { title: 'Accounts', text: '' },
    { title: 'Fees', text: '' },
  ])
})

test('without headings each line is an item', () => {
  assert.deepEqual(itemsFrom('1. Accounts\n\n- Fees\nOther'), [
    { title: 'Accounts' },
    { title: 'Fees' },
    { title: 'Other' },
  ])
})
