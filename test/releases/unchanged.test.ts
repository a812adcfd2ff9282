import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { checksumLine, listDumps } from './dump-files.ts'

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')
const scripts = readdirSync(new URL('frozen/', import.meta.url)).filter((name) => name !== 'SHA256SUMS')

test('no frozen script is edited or removed: if one fails, mend the program', () => {
  const hashOf = (name: string): string =>
    createHash('sha256')
      .update(read(`frozen/${name}`))
      .digest('hex')
  assert.deepEqual(
    scripts.map((name) => `${hashOf(name)}  ${name}`).toSorted(),
    read('frozen/SHA256SUMS').trim().split('\n').toSorted(),
  )
})

test("each frozen script is run, and imports none of today's code", () => {
  for (const name of scripts) {
    const text = read(`frozen/${name}`)
    for (const [, source] of text.matchAll(/\b(?:from |import ?\(?)'([^' ,]+)'/g))
      assert.match(source, /^(?:node:.+|ws|\.\/[\w-]+\.js)$/, name)
    if (!text.includes('export function run')) continue
    const runner = `frozen-${name.replace(/js$/, 'test.ts')}`
    const path = existsSync(new URL(runner, import.meta.url)) ? runner : `older/${runner}`
    assert.ok(read(path).includes(`./frozen/${name}'`), name)
  }
})

test('no dump is edited or removed', () => {
  assert.deepEqual(
    listDumps().map(checksumLine).toSorted(),
    read('dumps/SHA256SUMS').trim().split('\n').toSorted(),
  )
})
