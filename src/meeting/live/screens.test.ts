import assert from 'node:assert/strict'
import { test } from 'node:test'
import { disconnects, kickedForGood } from '../model/disconnects.ts'
import { Screens } from './screens.ts'

/** Returns the words with which a connected screen is ended, when the poller finds this credential. */
function toldAt(credential) {
  const told = []
  const screens = new Screens((_, word) => told.push(word))
  const client = { member: 7, socket: { id: 1 } }
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a stand-in
  screens.begun(client)
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a stand-in
  screens.follow(client, credential, null)
  return told
}

test('a screen is told of its member’s ban also if the poller sees it before the room does', () => {
  assert.deepEqual(toldAt({ id: 7, banned: true, state: 'open' }), [kickedForGood])
})

test('a screen ends when its key is gone, and stays while the key holds', () => {
  assert.deepEqual(toldAt(null), [disconnects.notAllowed])
  assert.deepEqual(toldAt({ id: 7, banned: false, state: 'open' }), [])
})
