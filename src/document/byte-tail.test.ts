import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ByteTail } from './byte-tail.ts'

test('the tail returns the bytes after any position that it has in memory', () => {
  const tail = new ByteTail()
  tail.restart(10)
  let end = 10
  for (const text of ['abc', 'd', 'efgh']) tail.append((end += text.length), Buffer.from(text))
  assert.deepEqual([tail.covers(9), tail.covers(10), tail.newest], [false, true, 18])
  for (let after = 10; after <= end; after++)
    assert.equal(Buffer.concat(tail.since(after)).toString(), 'abcdefgh'.slice(after - 10))
  const told = tail.since(16)
  tail.restart(30)
  tail.append(32, Buffer.from('xy'))
  assert.equal(Buffer.concat(told).toString(), 'gh')
  assert.deepEqual([tail.covers(29), tail.covers(30)], [false, true])
})

test('the tail keeps a bounded number of bytes, and reports which positions it covers', () => {
  const tail = new ByteTail()
  const all = Buffer.from(Array.from({ length: 700_000 }, (_, at) => at % 251))
  for (let at = 0; at < all.length; at += 1000) tail.append(at + 1000, all.subarray(at, at + 1000))
  const from = [...all.keys()].find((after) => tail.covers(after)) ?? 0
  assert.ok(from >= all.length - 512 * 1024 && from <= all.length - 256 * 1024, `from ${from} on`)
  assert.ok(Buffer.concat(tail.since(from)).equals(all.subarray(from)))
})

test('an append larger than the tail’s capacity leaves only its end position', () => {
  const tail = new ByteTail()
  tail.append(3, Buffer.from('abc'))
  const end = 3 + 600 * 1024
  tail.append(end, Buffer.alloc(600 * 1024))
  assert.deepEqual([tail.covers(end - 1), tail.covers(end)], [false, true])
  tail.append(end + 1, Buffer.from('d'))
  assert.equal(Buffer.concat(tail.since(end)).toString(), 'd')
})
