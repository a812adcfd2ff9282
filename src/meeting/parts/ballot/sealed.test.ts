// runner: slow
import assert from 'node:assert/strict'
import { createECDH } from 'node:crypto'
import { test } from 'node:test'
import type { Choice } from '../../assembly/data.ts'
import {
  isPair,
  makeSealKey,
  mayBeChoice,
  openAll,
  openChoice,
  sealChoice,
  type SealedVote,
} from './sealed.ts'
import { fromBase64url, toBase64url } from './texts.ts'

const [ann, ben, cleo] = await Promise.all([makeSealKey(), makeSealKey(), makeSealKey()])
const tellers = [ann.key, ben.key]
const motion: SealedVote = { meeting: 3, poll: 7, answers: ['Yes', 'No', 'Abstain'], tellers }
const election = { ...motion, election: { method: 'each', seats: 2 } } as const
const pk = cleo.key

test('any single teller can open a sealed choice, and nobody else can', async () => {
  const choices: [SealedVote, Choice | null][] = [
    [motion, 0],
    [motion, 2],
    [motion, null],
    [election, [1, 0, -1]],
    [election, [0, 0, 0]],
  ]
  for (const [vote, choice] of choices) {
    const ballot = { pk, choice: await sealChoice(vote, pk, choice) }
    for (const teller of [ann, ben]) assert.deepEqual(await openChoice(vote, teller, ballot), choice)
    assert.equal(await openChoice(vote, cleo, ballot), 'unread')
  }
})

test('a sealed choice always has the same length, and is never the same twice', async () => {
  const names = Array.from({ length: 30 }, (_, n) => `Member ${n}`)
  const long = { ...election, answers: names }
  const sealed = await Promise.all([
    sealChoice(motion, pk, 0),
    sealChoice(motion, pk, 0),
    sealChoice(motion, pk, null),
    sealChoice(
      long,
      pk,
      names.map(() => -1 as const),
    ),
  ])
  assert.deepEqual(new Set(sealed.map((one) => one.length)).size, 1)
  assert.equal(new Set(sealed).size, sealed.length)
  assert.ok(sealed.every((one) => mayBeChoice(motion, one)))
  assert.ok(!mayBeChoice({ ...motion, tellers: [ann.key] }, sealed[0] ?? ''))
  assert.deepEqual(
    await openChoice(long, ben, { pk, choice: sealed[3] ?? '' }),
    names.map(() => -1),
  )
})

test('a choice that is damaged, copied to another paper, or not an answer does not count', async () => {
  const choice = await sealChoice(motion, pk, 1)
  assert.equal(await openChoice(motion, ann, { pk: ben.key, choice }), 'unread')
  assert.equal(await openChoice({ ...motion, poll: 8 }, ann, { pk, choice }), 'unread')
  for (const wrong of [3, -1, 0.5, [1, 0, 0]] as Choice[])
    assert.equal(await openChoice(motion, ann, { pk, choice: await sealChoice(motion, pk, wrong) }), 'unread')
  for (const wrong of [0, null, [1, 1], [1, 0, 2]] as Choice[])
    assert.equal(
      await openChoice(election, ann, { pk, choice: await sealChoice(election, pk, wrong) }),
      'unread',
    )
  const bytes = fromBase64url(choice)
  for (let at = 0; at < bytes.length; at += 13) {
    const other = bytes.with(at, (bytes[at] ?? 0) ^ 1)
    // Unreadable for every teller, even if only the other teller's part is damaged.
    assert.deepEqual(await openAll(motion, ann, [{ pk, choice: toBase64url(other) }]), ['unread'])
  }
})

test('a voter who seals a different choice for each teller has no valid choice', async () => {
  const [yes, no] = await Promise.all([sealChoice(motion, pk, 0), sealChoice(motion, pk, 1)])
  const [one, other] = [fromBase64url(yes), fromBase64url(no)]
  const mixed = toBase64url(Uint8Array.from([...one.subarray(0, 65 + 144), ...other.subarray(65 + 144)]))
  for (const teller of [ann, ben])
    assert.equal(await openChoice(motion, teller, { pk, choice: mixed }), 'unread')
})

test('a private key matches only its own public key, and its mirror image does not match', async () => {
  assert.ok(await isPair(ann))
  assert.ok(!(await isPair({ ...ann, opens: ben.opens })))
  assert.ok(!(await isPair({ ...ann, opens: '' })))
  const order = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n
  const number = BigInt(`0x${Buffer.from(ann.opens, 'base64url').toString('hex')}`)
  const mirrored = Buffer.from((order - number).toString(16).padStart(64, '0'), 'hex')
  const ecdh = createECDH('prime256v1')
  ecdh.setPrivateKey(mirrored)
  // It has the same x, and so opens the same choices.
  assert.equal(
    ecdh.getPublicKey().toString('hex', 1, 33),
    Buffer.from(ann.key, 'base64url').toString('hex', 1, 33),
  )
  assert.ok(!(await isPair({ ...ann, opens: toBase64url(mirrored) })))
})

test('a choice sealed with a hybrid point does not count here either, because browsers cannot read it', async (t) => {
  const { subtle } = crypto
  const exportKey = subtle.exportKey.bind(subtle) as (...asked: unknown[]) => Promise<ArrayBuffer>
  t.mock.method(subtle, 'exportKey', async (format: string, key: unknown) => {
    const made = await exportKey(format, key)
    if (format !== 'raw') return made
    const point = new Uint8Array(made)
    point[0] = 6 + ((point[64] ?? 0) & 1)
    return point.buffer
  })
  const choice = await sealChoice(motion, pk, 0)
  t.mock.restoreAll()
  assert.equal(fromBase64url(choice)[0]! & 6, 6)
  assert.equal(await openChoice(motion, ann, { pk, choice }), 'unread')
})
