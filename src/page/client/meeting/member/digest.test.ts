import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { hexOf } from '../../../../meeting/ballot/check.ts'
import { addLine, beginChain } from '../../../../meeting/minutes/chain.ts'
import { systemLine } from '../../../../meeting/model/lines.ts'
import { leftOut } from '../../../../meeting/model/reading.ts'
import { computeDigest } from './digest.ts'

const { facts, lines } = JSON.parse(readFileSync('test/meeting/released/minutes-1.json', 'utf8'))
const shown = lines.map(({ id, sender, text }) => ({ id, from: sender ?? -1, text }))
const keyLine = shown.find(({ text }) => text.includes('its papers are signed by key'))
const compute = (sent, record = lines, seal = facts.seals.at(-1)) =>
  computeDigest(facts.meeting.id, seal, record, sent)

test('a page confirms the digest of the lines that it was sent, also if it has only the newest', async () => {
  assert.deepEqual(await compute(shown), { type: 'same', lines: lines.length })
  assert.deepEqual(await compute(shown.slice(-5)), { type: 'same', lines: 5 })
})

test('a page that was told a key of its own notices it, whichever record it is given', async () => {
  const own = (line) => (line.id === keyLine.id ? { ...line, text: `${line.text.slice(0, -4)}0000` } : line)
  assert.deepEqual(await compute(shown.map(own)), { type: 'other' })
  assert.deepEqual(await compute(shown.map(own), lines.map(own)), { type: 'other' })
  assert.deepEqual(await compute(shown.filter((line) => line !== keyLine)), { type: 'other' })
})

test('a page confirms no digest without lines, nor one that ends before a question that it has shown', async () => {
  assert.deepEqual(await compute([]), { type: 'unknown' })
  assert.deepEqual(await compute(shown, lines, facts.seals[1]), { type: 'unknown' })
})

test('no line that a page in a crowd does without counts as withheld from it', async () => {
  const values = { number: 1, people: ['Ada'], answer: 'Yes', name: 'Ada', proxy: 'Bob', by: 'Cy', note: 'n' }
  const named = { ...values, principal: 'Ada', holder: 'Bob' }
  const texts = ['First', ...leftOut.brief.map((code) => systemLine(code, named as never).text), 'Last']
  const record = texts.map((text, n) => ({ id: n + 1, t: n, sender: null, text }))
  const hash = hexOf(record.reduce(addLine, beginChain(facts.meeting.id, 1)))
  const sent = [1, texts.length].map((id) => ({ id, from: -1, text: texts[id - 1] }))
  assert.deepEqual(await compute(sent, record, { line: texts.length, hash }), { type: 'same', lines: 2 })
})
