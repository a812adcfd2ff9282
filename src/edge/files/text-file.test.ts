import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decodeJson, lineOf } from './json-file.ts'
import { decodeSecret, decodeText, FileError, isEncoding, kib } from './text-file.ts'

const limits = { maxBytes: 64 * kib }
const latin = (text: string) => Buffer.from(text, 'latin1')
const wide = (text: string) => Buffer.from(text, 'utf16le')

function refusal(read: () => unknown): string {
  try {
    read()
  } catch (error) {
    assert.ok(error instanceof FileError, String(error))
    return error.message
  }
  return assert.fail('it was taken')
}

test('the same text comes of every way to save it', () => {
  const text = 'Begrüßung\n„Spaß“: 30 €\n'
  const windows = text.replaceAll('\n', '\r\n')
  for (const bytes of [
    Buffer.from(text),
    Buffer.from(`\ufeff${windows}`),
    Buffer.from(text.replaceAll('\n', '\r')),
    wide(`\ufeff${windows}`),
    wide(`\ufeff${windows}`).swap16(),
  ])
    assert.equal(decodeText(bytes, limits), text)
})

test('a named encoding is used, unless the file has a byte order mark', () => {
  const read = (bytes: Uint8Array, encoding: string) => decodeText(bytes, { ...limits, encoding })
  assert.equal(read(latin('Ji\xf8\xed \x8a \x80'), 'windows-1250'), 'Jiří Š €')
  assert.equal(read(latin('Ji\xf8\xed \x8a \x80'), 'Windows-1252'), 'Jiøí Š €')
  assert.equal(read(Buffer.from('\ufeffJiří'), 'windows-1252'), 'Jiří')
  assert.deepEqual(
    ['latin2', 'utf-16le', 'windows', 'shift_jis', 'gb2312', 'korean', ''].filter(isEncoding),
    ['latin2', 'utf-16le'],
  )
})

test('what is no plain text, or too large, is refused by what it is', () => {
  for (const [bytes, words] of [
    [latin('PK\x03\x04word/'), /an office document/],
    [latin('%PDF-1.7'), /a PDF document/],
    [latin('{\\rtf1'), /an RTF document/],
    [latin('\xff\xfe\0\0a\0\0\0'), /UTF-32/],
    [latin('some text\0and more'), /is not plain text/],
    [wide('\ufeffab').subarray(0, 5), /is not UTF-16LE in line 1/],
    [latin('one\r\nJi\xf8\xed'), /^is not UTF-8 in line 2: save it as plain text in UTF-8$/],
    [wide('Begrüßung'), /is not plain text/],
    [Buffer.alloc(64 * kib + 1, 'a'), /^has more than 64 KiB$/],
  ] as const)
    assert.match(
      refusal(() => decodeText(bytes, limits)),
      words,
    )
})

test('a secret loses its byte order mark, and nothing else', () => {
  assert.equal(decodeSecret(Buffer.from('\ufeffä\r\nb\r')), 'ä\r\nb\r')
  assert.equal(decodeSecret(wide('\ufeffäb')), 'äb')
  const random = Buffer.from([0x41, 0, 0xe4, 0x0d, 0x80, 0, 0xff, 0x0a])
  const marked = latin('\xff\xfe\x00\xd8a')
  assert.equal(decodeSecret(marked), marked.toString('utf8'))
  assert.equal(decodeSecret(random), random.toString('utf8'))
})

test('a fault in JSON is named with its line, and nothing is quoted', () => {
  const noValue =
    'has something that is no value: text stands in straight double quotes ("), and spaces are ordinary ones'
  for (const [text, words] of [
    ['{\n"a": "s3cret",\n}', 'line 3 lacks a name in double quotes, or a comma follows the last field'],
    ['{\n// s3cret\n"a": 1}', 'line 2 has a comment: leave it out'],
    ['{"a": 1\n"b": 2}', 'line 2 has a value that no comma parts from the one before'],
    ['{\n\n“a”: 1}', `line 3 ${noValue}`],
    ['{"a":\u00a01}', `line 1 ${noValue}`],
    ['{"logo": "C:\\s3cret"}', 'line 1 has a single backslash: write two'],
    ['{"a": "s3cret\n}', 'line 1 has a quote that is not closed'],
    ['{"a": True}', `line 1 ${noValue}`],
    ['{a: 1}', `line 1 ${noValue}`],
    ['[1,\n2\n', 'line 2 lacks a ]'],
    ['{}\n{}', 'line 2 goes on after the end'],
    [' \n', 'it is empty'],
  ] as const)
    assert.equal(
      refusal(() => decodeJson(Buffer.from(text), limits)),
      `is not JSON: ${words}`,
    )
})

test('nesting and the number of objects are limited; brackets in strings do not count', () => {
  const nested = (depth: number) => `\n${'['.repeat(depth)}"\\"${'['.repeat(99)}孛"${']'.repeat(depth)}`
  for (const save of [(text: string) => Buffer.from(text), (text: string) => wide(`\ufeff${text}`)]) {
    assert.ok(decodeJson(save(nested(32)), limits).json)
    assert.equal(
      refusal(() => decodeJson(save(nested(33)), limits)),
      'is nested more than 32 deep in line 2',
    )
    assert.match(
      refusal(() => decodeJson(save(`[${'{},'.repeat(3000)}0]`), limits)),
      /more than 2048 lists/,
    )
  }
})

test('a field is found by its path, and a missing one by its object', () => {
  const text = '{\n"a": {"c": 1},\n"b": {\n"c": [1,\n2]}}'
  assert.deepEqual(
    [['b', 'c', 1], ['b', 'd'], ['c'], ['a', 'c']].map((path) => lineOf(text, path)),
    [5, 3, 1, 2],
  )
})
