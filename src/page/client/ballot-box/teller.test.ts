// runner: slow
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { blind, makeBallotKey, unblind } from '../../../meeting/parts/ballot/blind.ts'
import { openChecker } from '../../../meeting/parts/ballot/check.ts'
import {
  isPaperKey,
  isSignedBlinded,
  makeBallotKeys,
  openSigner,
  signBlinded,
} from '../../../meeting/parts/ballot/sign.ts'
import { fromBase64url, toBase64url } from '../../../meeting/parts/ballot/texts.ts'
import { Countersigner, makeTellerKeys, tellerKeysOf } from './teller.ts'
import type { PaperToSign, Vault } from './types.ts'

/** An in-memory stand-in for browser storage. */
function openVault(): Vault {
  const kept = new Map<string, string>()
  return {
    read: (name, fallback) => {
      const text = kept.get(name)
      return text === undefined ? fallback : JSON.parse(text)
    },
    write: (name, value) => void kept.set(name, JSON.stringify(value)),
  }
}

test('a teller’s page countersigns one paper per vote, even after a reload', async () => {
  const vault = openVault()
  const { signs, signer } = await makeTellerKeys(vault, 7, true)
  assert.ok(signs && signer && isPaperKey(signs))
  assert.deepEqual(tellerKeysOf(vault, 7)?.signs, signs)
  assert.equal(tellerKeysOf(vault, 8), null)

  const server = await makeBallotKeys()
  const vote = { meeting: 3, poll: 7, question: 'Go on?', answers: ['Yes', 'No'], signers: [signs] }
  const own = { key: toBase64url(server.publicKey), stampKey: toBase64url(server.stampPublic) }
  const checker = await openChecker(vote, own)
  const { pk } = await makeBallotKey()
  const blinded = await blind(checker, pk)
  const [asked] = blinded.countersign ?? []
  assert.ok(asked)

  const open = () => {
    const given: { for: number; signed: string }[] = []
    const page = new Countersigner({
      ...{ vault, keys: { poll: 7, signs, signer }, changed: () => undefined },
      give: ({ papers }) => void given.push(...papers),
    })
    const take = async (...papers: PaperToSign[]) => {
      page.take(papers)
      while (page.isBusy) await new Promise((resolve) => setTimeout(resolve, 10))
      return given
    }
    return { page, take }
  }
  const paper = { for: 12, name: 'Ben', blinded: asked.blinded }
  const first = open()
  // A repeated request is answered too.
  const [one] = await first.take(paper, paper)
  assert.ok(one)
  assert.deepEqual(await first.take(paper), [one, one])
  assert.deepEqual([first.page.names, first.page.twice], [['Ben'], null])
  assert.ok(isSignedBlinded(signs, asked.blinded, one.signed))

  const signed = toBase64url(
    signBlinded(openSigner(server.privateKey), fromBase64url(blinded.blinded)) ?? assert.fail(),
  )
  assert.ok(await unblind(checker, blinded, { signed, countersigned: [one.signed] }))
  assert.equal(await unblind(checker, blinded, { signed }), null)
  assert.equal(await unblind(checker, blinded, { signed, countersigned: [signed] }), null)

  // The server may announce another vote, and then return to this one.
  const other = await makeTellerKeys(vault, 8, true)
  assert.ok(other.signs && other.signer)
  const keys = { poll: 8, signs: other.signs, signer: other.signer }
  const given: { for: number }[] = []
  const give = ({ papers }: { papers: { for: number }[] }) => void given.push(...papers)
  const later = new Countersigner({ vault, keys, give, changed: () => undefined })
  // The first paper cannot be reused: it may be larger than this key's modulus.
  const laterChecker = await openChecker({ ...vote, poll: 8, signers: [other.signs] }, own)
  const [laterAsked] = (await blind(laterChecker, pk)).countersign ?? []
  assert.ok(laterAsked)
  // A paper that cannot be signed does not block the others.
  later.take([
    { for: 11, name: 'Ann', blinded: 'A'.repeat(342) },
    { ...paper, blinded: laterAsked.blinded },
  ])
  while (later.isBusy) await new Promise((resolve) => setTimeout(resolve, 10))
  assert.deepEqual(later.names, ['Ann', 'Ben'])
  assert.deepEqual(
    given.map((one) => one.for),
    [12],
  )

  const second = open()
  assert.deepEqual(await second.take({ ...paper, blinded: blinded.blinded }), [])
  assert.deepEqual([second.page.names, second.page.twice], [['Ben'], 'Ben'])
})
