import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { speedUpPowers } from '../../src/belenios/fields.ts'
import { withRuntime } from '../../src/edge/process/modular-power.ts'
import {
  exchange,
  noTool,
  openElection,
  verifiedByTool,
  withInexactRanking,
} from '../support/belenios-election.ts'

// Debian's belenios-tool has no Ed25519, so these elections are held in the two groups that it has.

speedUpPowers(withRuntime)

function assertAccepted({ uuid, archive }) {
  const { status, stderr } = verifiedByTool(uuid, archive())
  assert.equal(status, 0, stderr)
  assert.match(stderr, /all checks passed/)
}

const motion = { type: 'summed', question: 'Dues', answers: ['yes', 'no'], blank: true, min: 1, max: 1 }
const marks = { type: 'summed', question: 'Board', answers: ['Åsa', 'Bo'], blank: false, min: 0, max: 2 }

suite('belenios-tool accepts', { skip: noTool }, () => {
  const group = 'BELENIOS-2048'

  test('weights, a blank and a changed vote, a spare credential, and the server with two tellers of three', async () => {
    const tellers = await exchange(group, 2, 3)
    const election = openElection({
      group,
      questions: [motion, marks],
      weights: [2 ** 29, 2 ** 30, 2 ** 29],
      tellers,
    })
    await election.vote(0, [
      [1, 0],
      [0, 0],
    ])
    await election.vote(1, [null, [0, 1]])
    await election.vote(0, [
      [0, 1],
      [1, 1],
    ])
    const unit = 2n ** 29n
    assert.deepEqual(await election.count({ decrypters: [0, 2] }), [
      [2n * unit, 0n, unit],
      [unit, 3n * unit],
    ])
    assertAccepted(election)
  })

  test('rankings that were shuffled twice', async () => {
    const questions = [{ type: 'ranked', question: 'Chair', answers: ['A', 'B', 'C'] }]
    const election = openElection({ group: 'RFC-3526-2048', questions, weights: [1, 1, 1] })
    for (const [voter, ranks] of [[2, 1, 3], null, [0, 1, 0]].entries()) await election.vote(voter, [ranks])
    const [rankings] = await election.count({ byServer: 2 })
    assert.deepEqual(rankings.map(String).sort(), ['0,0,0', '0,1,0', '2,1,3'])
    assertAccepted(election)
  })

  test('an election in which Plenum counts a ranking as invalid', async () => {
    const { uuid, archive, result } = await withInexactRanking('RFC-3526-2048')
    assert.deepEqual(result[0].map(String).sort(), ['', '1,2'])
    assertAccepted({ uuid, archive: () => archive })
  })

  test('an election without ballots, but not one with a wrong result', async () => {
    const [sound, wrong] = [0, 1].map(() => openElection({ group, questions: [motion], weights: [1] }))
    await sound.count()
    assertAccepted(sound)
    await wrong.count({ told: '{"result":[[0,1,0]]}' })
    assert.notEqual(verifiedByTool(wrong.uuid, wrong.archive()).status, 0)
  })
})
