import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseLanguage, chooseTag, speak } from './language.ts'

test('the first of the reader’s languages that is available is chosen', () => {
  const choose = (...wanted: string[]) => chooseLanguage(wanted, ['en', 'de', 'sv'])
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

test('numbers and plurals follow the rules of the language', () => {
  assert.equal(speak('en').plural(1, '# vote', '# votes'), '1 vote')
  assert.equal(speak('en').plural(0, '# vote', '# votes'), '0 votes')
  assert.equal(speak('fr').plural(0, '# vote', '# votes'), '0 vote')
  assert.equal(speak('de').plural(1234, '# Stimme', '# Stimmen'), '1.234 Stimmen')
})
