// runner: slow
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { publish, publishSealed } from '../../../../test/support/ballots.ts'
import { systemLine } from '../../model/lines.ts'
import { buildListTree } from '../../store/ballot-lists.ts'
import { checkBallots, type Published } from './published.ts'
import { hasRoots, isListed, type ListTree, type Proof, rootsIn, type Sought, treeOf } from './root.ts'
import { proofOf } from './group-proof.ts'
import { makeBallotKeys } from './sign.ts'

type Second = { rootOf: (list: Published) => string; checkList: (text: string) => { status: number } }
const second = new URL('../../../../release/verify-ballots.mjs', import.meta.url).href
const { rootOf, checkList } = (await import(second)) as Second

const keys = await makeBallotKeys()
const small = publish(keys, [0, 1, 1, null, 0])
const [model = assert.fail()] = small.ballots

/** A root does not depend on signatures being valid, so these ballots differ only in their keys. */
const listOf = (size: number): Published => ({
  ...small,
  ballots: Array.from({ length: size }, (_, n) => ({ ...model, pk: `${n}` })),
  papers: Array.from({ length: size + 1 }, (_, id) => ({ id, name: '' })),
})
const ballot = (n: number): Sought => ({ ballot: { ...model, pk: `${n}` }, tellers: [] })

const look = (tree: ListTree, sought: Sought, change = (proof: Proof): unknown => proof) =>
  isListed(small, tree.named, sought, async (group) => change(proofOf(tree, group) ?? assert.fail()))

test('a proof shows whether a ballot or a paper is in the list, and the script finds the same root', async () => {
  for (const size of [0, 1, 2, 63, 64, 126, 127, 128, 129, 191, 192, 330]) {
    const list = listOf(size)
    const tree = await buildListTree(list)
    assert.deepEqual(tree.named, { root: rootOf(list), ballots: size, papers: size + 1 })
    for (let n = Math.max(0, size - 10); n < size + 3; n++)
      assert.deepEqual([await look(tree, ballot(n)), await look(tree, { member: n })], [n < size, n <= size])
  }
})

test('at 10,000 ballots every proof is below 5 KB, and stands for at least 32 entries', async () => {
  const tree = await buildListTree(listOf(10_000))
  const proofs = tree.groups.map((_, group) => proofOf(tree, group) ?? assert.fail())
  assert.ok(Math.max(...proofs.map((proof) => JSON.stringify(proof).length)) < 5000)
  assert.ok(Math.min(...proofs.map(({ entries }) => entries.length)) >= 32)
  assert.equal(await look(tree, ballot(9999)), true)
  assert.equal(proofOf(tree, proofs.length), null)
})

test('a proof that was changed in any way shows nothing', async () => {
  const tree = await buildListTree(listOf(200))
  const changes: ((proof: Proof) => unknown)[] = [
    () => null,
    () => 'counted',
    ({ entries }) => ({ entries }),
    ({ entries, path }) => ({ entries: entries.slice(1), path }),
    ({ entries, path }) => ({ entries, path: path.toReversed() }),
    ({ entries, path }) => ({ entries, path: path.slice(1) }),
    // The same bytes, cut in other places, would hide every entry.
    ({ entries, path }) => ({
      entries: [Buffer.concat(entries.map((one) => Buffer.from(one, 'base64url'))).toString('base64url')],
      path,
    }),
    () => proofOf(tree, tree.groups.length - 1),
  ]
  for (const change of changes) assert.equal(await look(tree, ballot(7), change), null, String(change))
  assert.equal(await look({ ...tree, named: { ...tree.named, ballots: 201 } }, ballot(7)), null)
})

test('a sealed ballot is listed only with the keys that it was sealed for', async () => {
  const list = await publishSealed(keys, [0, 1])
  const tree = await treeOf(list)
  assert.equal(tree.named.root, rootOf(list))
  const [own = assert.fail()] = list.ballots
  const tellers = list.tellers?.map(({ key }) => key) ?? []
  assert.equal(await look(tree, { ballot: own, tellers }), true)
  assert.equal(await look(tree, { ballot: own, tellers: tellers.toReversed() }), false)
})

test('only a whole line of that question names its root, and a list must have each that is named', async () => {
  const { named } = await treeOf(small)
  const { text } = systemLine('listRoot', { number: 1, ...named })
  assert.deepEqual(rootsIn([text, `${text} voted Yes`, `Member ${text}`], 1), [named])
  assert.deepEqual(rootsIn([text], 11), [])
  assert.equal(await hasRoots(small, [named]), true)
  assert.equal(await hasRoots(small, [named, (await treeOf(listOf(5))).named]), false)
})

test('both verifiers refuse a list that is right in itself, but has another root than it names', async () => {
  const { root } = (await treeOf(small)).named
  const verdicts = async (list: Published) => {
    const text = JSON.stringify({ ...list, root })
    const wrong = (await checkBallots(text))?.checks.filter(({ ok }) => !ok)
    return [wrong?.map(({ check }) => check), checkList(text).status]
  }
  assert.deepEqual(await verdicts(small), [[], 0])
  const ballots = small.ballots.filter(({ choice }) => choice !== null)
  assert.deepEqual(await verdicts({ ...small, ballots, blank: 0 }), [['root'], 1])
  assert.deepEqual(await verdicts({ ...small, papers: small.papers.with(0, { id: 77, name: '' }) }), [
    ['root'],
    1,
  ])
})
