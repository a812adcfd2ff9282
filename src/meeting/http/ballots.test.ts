import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Sql } from 'postgres'
import { makeBallot } from '../../../test/support/ballots.ts'
import type { Readers } from '../documents/record/readers.ts'
import { ballotRoutes } from './ballots.ts'
import { makeSealKey, maxTellers, sealChoice } from '../parts/ballot/sealed.ts'
import { makeBallotKeys } from '../parts/ballot/sign.ts'

test('a ballot that all tellers have signed is not too long for the urn', async () => {
  const app = ballotRoutes({
    ...{ sql: null as unknown as Sql, readers: null as unknown as Readers, cast: () => null },
    retrier: () => () => Promise.reject(new Error('the database is away')),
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
  const send = async (body: string) => (await app.request('/ballot/7', { method: 'POST', body })).status
  assert.deepEqual([await send(ballot), await send(ballot + ballot)], [503, 413])
})
