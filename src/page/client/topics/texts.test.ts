import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parsePatternFor } from '../../../topic/pattern.ts'
import { textsFor } from './texts.ts'

test('the server’s refusal of a pattern is translated into the reader’s language, whatever the pattern', () => {
  const { texts } = textsFor(['de-AT'])
  assert.equal(texts.refusal('Invalid pattern "a.#.7": # is for its end'), 'a.#.7: # steht nur am Ende.')
  assert.equal(texts.refusal(String.raw`You may not read "\"$&\" 12"`), 'Sie dürfen das nicht lesen: "$&" 12')
  assert.match(texts.refusal(parsePatternFor('mqtt', 'home/#').text), /^home\/#: Die Platzhalter/)
  assert.equal(
    texts.refusal('Too many patterns, at most 1000: "b.3" is not read'),
    'Das sind zu viele Muster, höchstens 1.000: b.3 fällt weg.',
  )
})
