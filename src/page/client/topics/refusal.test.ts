import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parsePatternFor } from '../../../topic/pattern.ts'
import { explain } from './refusal.ts'

test('the server’s refusal of a pattern is put into the page’s words, whatever the pattern', () => {
  assert.equal(explain('Invalid pattern "a.#.7": # is for its end'), 'a.#.7: # goes at the end only.')
  assert.equal(explain(String.raw`You may not read "\"$&\" {n} 12"`), 'You may not read "$&" {n} 12')
  assert.match(explain(parsePatternFor('mqtt', 'home/#').text), /^home\/#: the wildcards/)
  assert.equal(
    explain('Too many patterns, at most 1000: "b.3" is not read'),
    'There are too many patterns, at most 1,000: b.3 is left out.',
  )
  assert.equal(explain('What is new about "$&.7"'), 'The server says: What is new about "$&.7"')
})
