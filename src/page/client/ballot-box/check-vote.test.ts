// runner: slow
import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { publish } from '../../../../test/support/ballots.ts'
import { sha256 } from '../../../meeting/parts/ballot/check.ts'
import type { Published } from '../../../meeting/parts/ballot/published.ts'
import { proofOf } from '../../../meeting/parts/ballot/group-proof.ts'
import { type Root, treeOf } from '../../../meeting/parts/ballot/root.ts'
import { makeBallotKeys } from '../../../meeting/parts/ballot/sign.ts'
import { codeOf } from '../../../meeting/parts/ballot/texts.ts'
import { systemLine } from '../../../meeting/model/lines.ts'
import type { Log } from '../kit/talk/log.ts'
import type { Kept } from './ballots.ts'
import { type Asked, checkVote } from './check-vote.ts'

const list = publish(await makeBallotKeys(), Array<number>(201).fill(0))
const [{ stamp, ...ballot } = assert.fail(), ...others] = list.ballots
const code = codeOf(await sha256(ballot.pk))
const { named } = await treeOf(list)
const short = { ...list, ballots: others, tally: [200, 0, 0] }

type Given = Partial<Asked> & {
  served?: Published
  /** The roots in the page's log. */
  roots?: Root[]
  kept?: Record<number, Kept>
  /** The statuses of the first responses to requests for proofs. */
  statuses?: number[]
}

/** Checks the vote on a page that the lot has spared. Returns its findings, and what it has fetched. */
async function check(t: TestContext, given: Given = {}) {
  const { served = list, roots = [named], statuses = [], ...more } = given
  const { kept = { 1: { step: 'cast', ballot, stamp, code } } } = given
  const tree = await treeOf(served)
  const fetched: string[] = []
  t.mock.method(Math, 'random', () => 0)
  t.mock.method(crypto, 'getRandomValues', (to: Uint32Array) => to.fill(2 ** 32 - 1))
  t.mock.method(globalThis, 'fetch', async (address: string, { body = '' }: { body?: string }) => {
    fetched.push(address)
    if (address === 'list') return Response.json(served)
    if (address === 'root') return new Response('', { status: 404 })
    return Response.json(proofOf(tree, JSON.parse(body).group), { status: statuses.shift() ?? 200 })
  })
  const lines = roots.map((root) => ({ from: -1, text: systemLine('listRoot', { number: 1, ...root }).text }))
  const { found } = await checkVote({
    ...{ vote: { ...list, number: 1, member: 1 }, announced: null, sawEnd: false, isOfficer: false },
    vault: { read: (name, fallback) => (name === `ballot.${list.poll}` ? (kept as never) : fallback) },
    log: () => ({ chunks: [{ lines }] }) as unknown as Log,
    addresses: { list: 'list', root: 'root', urn: '' },
    ...more,
  })
  t.mock.restoreAll()
  assert.ok(typeof found !== 'string')
  return { ...found, fetched }
}

test('a page asks again for its proof while the server is busy, and counts all if it is refused', async (t) => {
  const busy = await check(t, { statuses: [429, 503] })
  assert.deepEqual(
    [busy.fetched, busy.isWhole, busy.counted],
    [['/proof', '/proof', '/proof'], false, [code]],
  )
  const refused = await check(t, { statuses: [404] })
  assert.deepEqual([refused.fetched, refused.isWhole, refused.isRight], [['/proof', 'list'], true, true])
})

test('a ballot that was removed after the root was named, or before, is missed by its voter', async (t) => {
  const after = await check(t, { served: short })
  const other = { ...list, ballots: publish(await makeBallotKeys(), [0]).ballots.concat(others) }
  const before = await check(t, { served: other, roots: [(await treeOf(other)).named] })
  for (const { fetched, isRight, counted, missing, proof } of [after, before]) {
    assert.deepEqual([fetched, isRight, counted, missing], [['/proof', 'list'], false, [], [code]])
    assert.equal(JSON.parse(proof ?? '')[0].stamp, stamp)
  }
})

test('a proof shows that a ballot never arrived, and whether there is a paper in a member’s name', async (t) => {
  const unsent = await check(t, { kept: { 1: { step: 'sealed', ballot: { ...ballot, choice: 1 } } } })
  assert.deepEqual([unsent.fetched, unsent.isUnsent, unsent.counted], [['/proof'], true, []])
  for (const member of [1, 999]) {
    const { fetched, isStray } = await check(t, { kept: {}, vote: { ...list, number: 1, member } })
    assert.deepEqual([fetched, isStray], [['/proof'], member === 1])
  }
})

test('a chair counts all, and notices a list that is right in itself but has another root', async (t) => {
  const { fetched, checks, isRight } = await check(t, { isOfficer: true, served: short, kept: {} })
  assert.deepEqual([fetched, checks.every(({ ok }) => ok), isRight], [['list'], true, false])
})

test('a page counts all if the vote is small, or the record names no root, or two', async (t) => {
  const small = await check(t, { served: short, roots: [(await treeOf(short)).named], kept: {} })
  assert.deepEqual([small.fetched, small.isRight], [['list'], true])
  const old = await check(t, { roots: [] })
  assert.deepEqual([old.fetched, old.isRight, old.counted], [['root', 'list'], true, [code]])
  const two = await check(t, { roots: [named, (await treeOf(short)).named] })
  assert.deepEqual([two.fetched, two.isRight], [['list'], false])
})
