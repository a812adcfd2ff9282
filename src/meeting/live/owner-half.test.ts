import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ada, attendeeOf, away, meetingOf } from '../../../test/support/view.ts'
import { idsOfNode } from '../../edge/sockets/connection-id.ts'
import type { Client } from './client.ts'
import { elsewhere, missing } from './owner-half.ts'

const connectionOf = (node: number, n: number): number => node * idsOfNode + n
const at = (id: number, subscriber: number) => attendeeOf(id, { presence: { type: 'here', subscriber } })

test('a node that takes a meeting over treats attendees as present only if it hears from their nodes', () => {
  const [own, heard, silent] = [1, 2, 3].map((node) => connectionOf(node, 7)) as [number, number, number]
  const view = meetingOf({ attendees: [at(1, own), at(2, heard), at(3, silent), away(attendeeOf(4), 1)] })
  const nodes = { number: 1, isHeard: (node: number) => node < 3 }
  assert.deepEqual(elsewhere(view, nodes), [[2, heard]])
  assert.deepEqual(elsewhere(null, nodes), [])
})

test('a meeting’s owner is notified of attendees who are present after all, and of those who left unnoticed', () => {
  const node = 2
  const [here, gone, waiting] = [1, 2, 3].map((n) => connectionOf(node, n)) as [number, number, number]
  // Ada is connected elsewhere.
  const view = meetingOf({ attendees: [ada, away(attendeeOf(2), 1), at(3, gone), at(4, waiting)] })
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a stand-in
  const subscribers = new Map([[here, { member: 2, isScreen: false } as Client]])
  const replica = {
    subscribers,
    knows: (subscriber: number) => subscribers.has(subscriber) || subscriber === waiting,
    end: () => assert.fail('nobody is connected elsewhere too'),
  }
  assert.deepEqual(
    missing(view, replica, node).map((job) => [job.type, 'subscriber' in job && job.subscriber]),
    [
      ['join', here],
      ['ended', gone],
    ],
  )
})
