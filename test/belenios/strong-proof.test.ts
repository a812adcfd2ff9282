import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import { curve } from '../../src/belenios/curve.ts'
import type { Election } from '../../src/belenios/election.ts'
import { decryptionOf } from '../../src/belenios/make-decryption.ts'
import { checkStrongProofs, strongProofsOf } from '../../src/belenios/strong-proof.ts'
import { finish } from '../../src/belenios/work.ts'

const point = (exponent: bigint): string => curve.generator.power(exponent).toString()
const pair = (exponent: bigint) => ({ alpha: point(exponent), beta: point(exponent + 100n) })

const secret = 77n
const election = { group: curve, fingerprint: 'one' } as Election
const tally = [[pair(2n), pair(0n)], [], [pair(5n)]]
const decryption = await decryptionOf(election, tally, secret)
const proofs = finish(strongProofsOf(election, decryption, tally, secret))
const sound = { election, decryption, tally, key: point(secret), proofs }

function check(changes: Partial<typeof sound>): void {
  const given = { ...sound, ...changes }
  finish(checkStrongProofs(given.election, given.decryption, given.tally, given.key, given.proofs))
}

test('the hash of a second proof covers group, election, key, ciphertext, factor and commitments', () => {
  check({})
  const [{ challenge, response }] = JSON.parse(proofs) as [{ challenge: string; response: string }]
  const nonce = BigInt(response) + secret * BigInt(challenge)
  const [statement, committed] = [
    [1n, secret, 2n, 102n, 2n * secret],
    [nonce, 2n * nonce],
  ].map((list) => list.map(point).join(','))
  const hash = createHash('sha256')
    .update(`plenum-decrypt-1|Ed25519|one|${statement}|${committed}`)
    .digest('hex')
  assert.equal(BigInt(`0x${hash}`) % curve.order, BigInt(challenge))
})

test('second proofs hold for no other statement', () => {
  const other = decryption.replace(point(5n * secret), point(6n))
  for (const changes of [
    { election: { ...election, fingerprint: 'two' } },
    { key: point(78n) },
    { tally: [[pair(2n), pair(0n)], [], [{ ...pair(5n), beta: point(9n) }]] },
    { tally: [[pair(2n), pair(0n)], [], [{ ...pair(5n), alpha: point(9n) }]] },
    { decryption: other },
    { decryption: other, proofs: finish(strongProofsOf(election, other, tally, secret)) },
    {
      proofs: JSON.stringify(
        (JSON.parse(decryption) as { decryption_proofs: unknown[][] }).decryption_proofs.flat(),
      ),
    },
  ])
    assert.throws(() => check(changes), /the second proof of factor \d of a decryption is wrong/)
})

test('missing and malformed second proofs, and values outside the group, are refused', () => {
  const outside = '0'.repeat(64)
  assert.throws(() => check({ proofs: '[]' }), /0 second proofs instead of 3/)
  assert.throws(() => check({ proofs: '[{}]' }), /is malformed/)
  assert.throws(() => check({ key: outside }), /key is outside the group/)
  assert.throws(
    () => check({ decryption: decryption.replace(point(5n * secret), outside) }),
    /outside the group/,
  )
})
