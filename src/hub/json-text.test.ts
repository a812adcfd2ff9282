import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compact, elementTexts, memberText, withMemberText } from './json-text.ts'

test("a member's text is found as it was written, whatever stands around it", () => {
  const value = '{"id": 9007199254740993, "e":[1e400, -0.10],\n"body":"},\\""}'
  for (const json of [
    `{"body":${value}}`,
    ` { "a" : {"body":1}, "body" :\n ${value} , "z":"\\"body\\":2" } `,
    `{"body":1,"b\\u006fdy":${value}}`,
  ])
    assert.equal(memberText(json, 'body'), value)
  for (const json of ['{}', '{"a":{"body":1}}', '{"a":"body"}'])
    assert.equal(memberText(json, 'body'), undefined)
})

test('JSON text is put into an object unchanged', () => {
  assert.equal(withMemberText({ a: 1 }, 'b', '1e400'), '{"a":1,"b":1e400}')
  assert.equal(withMemberText({ a: undefined }, 'b', '1.0'), '{"b":1.0}')
})

test("an array's elements are found as they were written, and compact text keeps its numbers", () => {
  assert.deepEqual(elementTexts(' [ 1e400 ,"],\\"",[[],{"a":[1,2]}] ] '), [
    '1e400',
    '"],\\""',
    '[[],{"a":[1,2]}]',
  ])
  assert.deepEqual([elementTexts('[]'), elementTexts('[ ]')], [[], []])
  assert.equal(compact('{ "a b" :\n [1.10, "\\u00e4 \\" \\ud800"] }'), '{"a b":[1.10,"ä \\" \\ud800"]}')
})
