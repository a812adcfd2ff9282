import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openPresenceDatabase } from '../../test/support/presence-service.ts'
import { Endpoint, Endpoints, newSid } from './endpoint.ts'
import type { CrowdMessage, LinkMessage } from './link-messages.ts'
import { Links } from './links.ts'
import { Network } from './network.ts'

/** Records the messages sent to all nodes. */
class HeardNetwork extends Network<LinkMessage | CrowdMessage> {
  readonly told: string[] = []

  override tellAll({ type }: LinkMessage | CrowdMessage): void {
    this.told.push(type)
  }
}

test('only the client that requests a link again is introduced again', () => {
  const network = new HeardNetwork(null, () => undefined)
  const endpoints = new Endpoints()
  const rights = {
    domestic: true,
    watch: [],
    links: [],
    expiresAt: 1,
    credential: null,
    session: null,
    issuedAt: 0,
  }
  const all = ['ada', 'ada', 'ada', 'ben', 'ben', 'ben'].map((user, number) => {
    const identity = { domain: 'd', user, client: 'c', ...rights }
    const endpoint = new Endpoint(newSid(0), identity, '')
    endpoint.number = number
    endpoints.add(endpoint)
    return endpoint
  })
  // This database is never queried.
  const { sql } = openPresenceDatabase('postgres://nobody@127.0.0.1:1/none')
  const links = new Links(sql, endpoints, network, () => 0)
  const parties = { a: { user: 'ada', client: null }, b: { user: 'ben', client: null } }
  const link = { token: 't', domain: 'd', parties, queries: { a: '1', b: '2' }, asker: null }
  links.linked(link, null)
  assert.deepEqual(network.told.splice(0), ['linked', ...all.map(() => 'introduce')])
  links.linked(link, all[1]?.sid ?? '')
  assert.deepEqual(network.told, ['linked', 'introduce'])
})
