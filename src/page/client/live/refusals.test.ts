import assert from 'node:assert/strict'
import { test } from 'node:test'
import { refusalCodes } from '../../../meeting/model/refusal-codes.ts'
import { templateOf } from '../../../meeting/model/wording.ts'
import { deskRefusalText as refusalText } from '../forms/terms/refusals.ts'

test('every refusal for people has words that take its values', () => {
  for (const [code, { audience, english, ...more }] of Object.entries(refusalCodes)) {
    const given = templateOf('unsaid' in more ? more.unsaid : english).places.map(
      ({ name }, n) => [name, 700 + n] as const,
    )
    const said = refusalText({ code, values: Object.fromEntries(given), text: 'as sent' })
    assert.doesNotMatch(said, /as sent/, code)
    assert.equal(said === refusalText({ code: 'unknownCommand' }), audience === 'clients', code)
    if (audience === 'people') for (const [, value] of given) assert.ok(said.includes(String(value)), code)
  }
})

test('a refusal of a later server, or one kept by an earlier page, is quoted', () => {
  assert.equal(refusalText({ code: 'later', text: 'Not now' }), 'The server says: Not now')
  assert.equal(refusalText({ text: 'Not now' }), 'The server says: Not now')
})
