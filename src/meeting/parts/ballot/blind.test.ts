// runner: slow
import assert from 'node:assert/strict'
import { createPrivateKey } from 'node:crypto'
import { test } from 'node:test'
import { RSABSSA } from '@cloudflare/blindrsa-ts'
import { casesOf, isLong } from '../../../../test/support/long-form.ts'
import { vector } from '../../../../test/support/rfc9474.ts'
import { isPaper, isSigned, openChecker } from './check.ts'
import { isPaperKey, makeBallotKeys, openSigner, signBlinded } from './sign.ts'
import { fromBase64url, toBase64url } from './texts.ts'
import { blind, makeBallotKey, signBallot, unblind } from './blind.ts'

const bytes = (hex: string): Uint8Array<ArrayBuffer> => Uint8Array.from(Buffer.from(hex, 'hex'))
const numberOf = (hex: string): bigint => BigInt(`0x${hex}`)

function inverseOf(number: bigint, modulus: bigint): bigint {
  let [a, b, x, y] = [number, modulus, 1n, 0n]
  while (b > 0n) [a, b, x, y] = [b, a % b, y, x - (a / b) * y]
  return ((x % modulus) + modulus) % modulus
}

/** Encodes a number as in JWK. */
const field = (number: bigint): string => {
  const hex = number.toString(16)
  return Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, 'hex').toString('base64url')
}

test('the RFC 9474 test vector: blinded by the library, signed by OpenSSL, finalized by the library', async (t) => {
  const [p, q] = [numberOf(vector.p), numberOf(vector.q)]
  const [n, e] = [p * q, 65_537n]
  const d = inverseOf(e, (p - 1n) * (q - 1n))
  const publicJwk = { kty: 'RSA', n: field(n), e: field(e) }
  const privateJwk = {
    ...publicJwk,
    ...{ d: field(d), p: field(p), q: field(q) },
    ...{ dp: field(d % (p - 1n)), dq: field(d % (q - 1n)), qi: field(inverseOf(q, p)) },
  }
  const key = await crypto.subtle.importKey('jwk', publicJwk, { name: 'RSA-PSS', hash: 'SHA-384' }, true, [
    'verify',
  ])
  const suite = RSABSSA.SHA384.PSS.Randomized()
  const blinder = inverseOf(numberOf(vector.inverse), n).toString(16).padStart(1024, '0')
  const chance = [bytes(vector.salt), bytes(blinder)]
  const drawn = t.mock.method(crypto, 'getRandomValues', () => chance.shift())
  const { blindedMsg, inv } = await suite.blind(key, bytes(vector.preparedMessage))
  // Deno leaves restoring the mock to the test.
  drawn.mock.restore()
  assert.equal(Buffer.from(blindedMsg).toString('hex'), vector.blindedMessage)
  const signer = openSigner(
    createPrivateKey({ key: privateJwk, format: 'jwk' }).export({ type: 'pkcs8', format: 'der' }),
  )
  const signed = signBlinded(signer, blindedMsg)
  assert.equal(signed?.toString('hex'), vector.blindSignature)
  // This throws if the result is not a signature of the message.
  await suite.finalize(key, bytes(vector.preparedMessage), signed, inv)
})

test('a paper is signed blindly, carries one choice, and is valid for this vote only', async () => {
  const keys = await makeBallotKeys()
  const vote = { meeting: 3, poll: 7, question: 'Go on?', answers: ['Yes', 'No'] }
  const own = { key: toBase64url(keys.publicKey), stampKey: toBase64url(keys.stampPublic) }
  const checker = await openChecker(vote, own)
  const signer = openSigner(keys.privateKey)
  const { pk, key } = await makeBallotKey()
  const blinded = await blind(checker, pk)
  const signed = signBlinded(signer, fromBase64url(blinded.blinded))
  assert.ok(signed)
  const paper = await unblind(checker, blinded, { signed: toBase64url(signed) })
  assert.ok(paper)
  const ballot = await signBallot(checker, { ...paper, choice: 1 }, key)
  assert.deepEqual([await isPaper(checker, ballot), await isSigned(checker, ballot)], [true, true])
  assert.equal(await isSigned(checker, { ...ballot, choice: 0 }), false)
  const other = await openChecker({ ...vote, poll: 8 }, own)
  assert.equal(await isPaper(other, ballot), false)
  const renamed = await openChecker({ ...vote, answers: ['No', 'Yes'] }, own)
  assert.equal(await isSigned(renamed, ballot), false)
  assert.equal(await unblind(checker, blinded, { signed: toBase64url(signed.fill(1, 200)) }), null)
  assert.equal(signBlinded(signer, new Uint8Array(256).fill(255)), null, 'above the modulus')
})

const papers = isLong ? 500 : 5

test(`${papers} papers are signed blindly with one key, and all are valid`, async () => {
  const keys = await makeBallotKeys()
  const vote = { meeting: 3, poll: 7, question: 'Go on?', answers: ['Yes', 'No'] }
  const checker = await openChecker(vote, {
    key: toBase64url(keys.publicKey),
    stampKey: toBase64url(keys.stampPublic),
  })
  const signer = openSigner(keys.privateKey)
  for (let n = 0; n < papers; n++) {
    const { pk } = await makeBallotKey()
    const blinded = await blind(checker, pk)
    const signed = signBlinded(signer, fromBase64url(blinded.blinded))
    assert.ok(signed && (await unblind(checker, blinded, { signed: toBase64url(signed) })), `paper ${n + 1}`)
  }
})

test('a teller cannot craft a key that keeps others from getting a paper', async () => {
  const { publicKey, stampPublic } = await makeBallotKeys()
  const keyOf = (modulus: bigint): string => {
    const digits = Buffer.from(modulus.toString(16), 'hex')
    return toBase64url(Buffer.concat([publicKey.subarray(0, 33), digits, publicKey.subarray(289)]))
  }
  const modulus = numberOf(publicKey.toString('hex', 33, 289))
  assert.deepEqual([modulus, modulus - 1n].map(keyOf).map(isPaperKey), [true, false])

  // One number in nine has one of the smallest factors that are not checked for.
  const small = Array.from({ length: 500 }, (_, n) => BigInt(n + 2))
  const hasSmallFactor = (one: bigint): boolean => small.some((factor) => one % factor === 0n)
  let smooth = 1n
  for (let factor = 1009n; smooth < 1n << 2030n; factor += 2n) if (!hasSmallFactor(factor)) smooth *= factor
  let last = (1n << 2048n) / smooth
  while (hasSmallFactor(last)) last--
  smooth *= last
  const vote = { meeting: 3, poll: 7, question: 'Go on?', answers: ['Yes', 'No'], signers: [keyOf(smooth)] }
  const own = { key: toBase64url(publicKey), stampKey: toBase64url(stampPublic) }
  const checker = await openChecker(vote, own)
  for (let n = 0; n < casesOf(10); n++) assert.ok(await blind(checker, (await makeBallotKey()).pk))
})
