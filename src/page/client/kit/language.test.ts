import assert from 'node:assert/strict'
import { test } from 'node:test'
import { languageOf } from '../../../texts/languages.ts'
import { chooseTag } from './language.ts'

test('the first of the reader’s languages that is available is chosen', () => {
  const choose = (...wanted: string[]) => languageOf(wanted)
  assert.equal(choose('de-AT', 'en'), 'de')
  assert.equal(choose('fi', 'sv-FI', 'en'), 'sv')
  assert.equal(choose('SV'), 'sv')
  assert.equal(choose('ja'), 'en')
  assert.equal(choose(), 'en')
})

test('dates are formatted with the reader’s tag for the language, unless it is invalid', () => {
  assert.equal(chooseTag(['ja', 'de-AT', 'de'], 'de'), 'de-AT')
  assert.equal(chooseTag(['de-DE@euro', 'de_CH', 'de-x'], 'de'), 'de')
  assert.equal(chooseTag([], 'en'), 'en')
})
