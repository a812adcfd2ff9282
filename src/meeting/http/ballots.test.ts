import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { serve } from '@hono/node-server'
import type { Sql } from 'postgres'
import { makeBallot } from '../../../test/support/ballots.ts'
import { ballotRoutes } from './ballots.ts'
import { makeSealKey, maxTellers, sealChoice } from '../parts/ballot/sealed.ts'
import { makeBallotKeys } from '../parts/ballot/sign.ts'

test('a ballot that all tellers have signed is not too long for the urn', async (t) => {
  const app = ballotRoutes({
    ...{ sql: null as unknown as Sql, lists: null, cast: () => null },
    retry: () => Promise.reject(new Error('the database is away')),
  })
  const keys = await makeBallotKeys()
  const tellers = await Promise.all(Array.from({ length: maxTellers }, makeSealKey))
  const vote = {
    ...{ meeting: 3, poll: 7, question: 'Go on?', answers: ['Yes', 'No'], keyHash: '' },
    tellers: tellers.map(({ key }) => key),
  }
  const sealed = await sealChoice(vote, 'B'.repeat(87), 0)
  const signers = tellers.map(() => keys)
  const ballot = JSON.stringify(makeBallot(vote, keys, sealed, undefined, signers))
  const server = serve({ fetch: app.fetch, hostname: '127.0.0.1', port: 0, overrideGlobalObjects: false })
  t.after(() => server.close().closeAllConnections())
  await once(server, 'listening')
  const send = async (body: string) =>
    (await fetch(`http://127.0.0.1:${server.address().port}/ballot/7`, { method: 'POST', body })).status
  assert.deepEqual([await send(ballot), await send(ballot + ballot)], [503, 413])
})
