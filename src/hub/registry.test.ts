import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Registry } from './registry.ts'

const registryOf = () =>
  new Registry((id: number, forget) => ({ id, forget, queued: id, drain: () => Promise.resolve() }))

test('a room is opened once, and a forgotten one cannot remove its successor', () => {
  const rooms = registryOf()
  const first = rooms.open(1)
  assert.equal(rooms.open(1), first)
  first.forget()
  const second = rooms.open(1)
  assert.notEqual(second, first)
  first.forget()
  assert.equal(rooms.open(1), second)
})

test('closing closes every room, and no room is kept afterwards', () => {
  const rooms = registryOf()
  for (const id of [2, 3]) rooms.open(id)
  assert.equal(rooms.queued, 5)
  const closed: number[] = []
  rooms.close(({ id }) => void closed.push(id))
  rooms.open(4)
  assert.deepEqual([closed, rooms.all.size], [[2, 3], 0])
})
