import assert from 'node:assert/strict'
import { test } from 'node:test'
import { publish } from '../../../../test/support/ballots.ts'
import { makeTeller } from '../../../../test/support/secret-vote.ts'
import { until } from '../../../../test/support/until.ts'
import { makeBallotKeys } from '../../../meeting/parts/ballot/sign.ts'
import { memoryVault } from './memory.ts'
import { openAtBooth } from './parts/ballot.ts'

Object.assign(globalThis, { window: new EventTarget(), document: new EventTarget() })

test('the booth draws a paper that a teller signs too, seals its choice, and forgets it', async () => {
  const [server, teller] = [await makeTeller(), await makeTeller()]
  const { question, answers, stampKey } = publish(await makeBallotKeys(), [])
  const tellers = [{ member: 2, name: 'Bob', key: teller.seal.key, signs: teller.signs }]
  const poll = { id: 8, question, answers, key: server.signs, stampKey, tellers, signers: tellers }
  const vault = memoryVault()
  const sent = []
  const ballots = await openAtBooth(1, poll, {
    vault,
    urn: 'data:application/json,{"stamp":""}',
    ask: ({ blinded, countersign }) =>
      ballots.drawn({ for: 7, signed: server.sign(blinded), countersigned: countersign.map(teller.sign) }),
    changed: () => sent.push(vault.read('ballot.8', {})[7]?.ballot),
  })
  ballots.draw(7)
  await until('the paper is there', () => ballots.paper(7).state === 'ready')
  await ballots.castNow(7, 1, poll)
  await until('the urn has answered', () => ['cast', 'failed'].includes(ballots.paper(7).state))
  const { choice, countersigned } = sent.find(Boolean)
  assert.deepEqual([typeof choice, countersigned.length], ['string', 1])
  ballots.forget(7)
  assert.equal(JSON.stringify(vault.read('ballot.8', null)), '{}')
})
