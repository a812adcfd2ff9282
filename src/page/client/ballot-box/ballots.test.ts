import assert from 'node:assert/strict'
import { test } from 'node:test'
import { publish } from '../../../../test/support/ballots.ts'
import { until } from '../../../../test/support/until.ts'
import { sha256 } from '../../../meeting/parts/ballot/check.ts'
import type { Published } from '../../../meeting/parts/ballot/published.ts'
import { makeBallotKeys } from '../../../meeting/parts/ballot/sign.ts'
import { codeOf, digestText } from '../../../meeting/parts/ballot/texts.ts'
import type { Kept } from './ballots.ts'
import { isNamedKey, openBallots, WrongKey } from './open.ts'
import { recountKept } from './recount.ts'
import type { Announced, Ballots, Options } from './types.ts'

// A page sends its pending items when it is closed; nothing is pending here.
Object.assign(globalThis, { window: new EventTarget(), document: new EventTarget() })

const keys = await makeBallotKeys()
const keyHash = Buffer.from(await sha256(Uint8Array.from(keys.publicKey))).toString('hex')
const list = publish(keys, [0, 1, 1, null, 0])
const own = list.ballots.find(({ choice }) => choice === 1)
assert.ok(own)
const { stamp, ...ballot } = own
const code = codeOf(await sha256(own.pk))

const kept: Record<number, Kept> = { 1: { step: 'cast', ballot, stamp, code } }

const vaultOf = (values: Record<string, unknown>): Options['vault'] => ({
  read: ((name, fallback) => values[name] ?? fallback) as Options['vault']['read'],
  write: (name, value) => void (values[name] = value),
})

/** Opens the page of a member who keeps nothing yet. `announced` is the key that the record names. */
const open = (announced = digestText(keyHash), more: Partial<Options> = {}): Promise<Ballots> =>
  openBallots({
    ...{ vote: list, announced, urn: '', member: 1, vault: vaultOf({}) },
    ask: () => assert.fail('a paper was asked for'),
    changed: () => undefined,
    ...more,
  })

/** Recounts `published` on the page of a member whose browser keeps `ballots`, and has signed `signed` as a teller. */
async function recount(
  published: Published,
  announced: Announced = published.tally,
  { member = 1, ballots = kept, signed = {} } = {},
) {
  const address = `data:application/json,${encodeURIComponent(JSON.stringify(published))}`
  const vault = vaultOf({ [`ballot.${list.poll}`]: ballots, [`signed.${list.poll}`]: signed })
  return (await recountKept(address, { ...list, member }, announced, vault)) ?? assert.fail()
}

const without = { ...list, ballots: list.ballots.filter(({ pk }) => pk !== own.pk), tally: [2, 1, 0] }

test('a page does not request a paper if it is given a different key than the record names', async () => {
  await assert.rejects(open(digestText('0'.repeat(64))), WrongKey)
  // Keys that share their first 64 bits can be generated.
  await assert.rejects(open(digestText(keyHash).slice(0, 19)), WrongKey)
  const named = digestText(keyHash)
  assert.deepEqual([await isNamedKey(list.key, named), await isNamedKey(list.stampKey, named)], [true, false])
})

test('a page asks again for the same paper when a vote comes back to it', async () => {
  const asked: string[] = []
  const page = await open(undefined, { ask: ({ blinded }) => void asked.push(blinded) })
  page.draw(2)
  page.draw(2)
  await until('the paper is asked for', () => asked.length > 0)
  page.draw(2)
  assert.deepEqual(asked, [asked[0], asked[0]])
})

test('a tab that slept while it made a paper keeps the one that another tab has drawn', async () => {
  const stored = {}
  const page = await open(undefined, { vault: vaultOf(stored), ask: () => undefined })
  page.draw(1)
  stored[`ballot.${list.poll}`] = kept
  await until('the tab has made its paper', () => page.paper(1).state === 'cast')
  assert.deepEqual(stored[`ballot.${list.poll}`], kept)
})

test('a page finds its ballot among those that are counted', async () => {
  const { isRight, ballots, counted, proof } = await recount(list)
  assert.deepEqual(
    { isRight, ballots, counted, proof },
    { isRight: true, ballots: 5, counted: [code], proof: null },
  )
})

test('a page detects that its ballot is missing, and has proof that it was in the urn', async () => {
  const { isRight, checks, missing, proof } = await recount(without)
  // The list is internally consistent.
  assert.ok(checks.every(({ ok }) => ok))
  assert.deepEqual([isRight, missing], [false, [code]])
  const { meeting, poll, key, stampKey } = list
  assert.deepEqual(JSON.parse(proof ?? ''), [{ meeting, poll, key, stampKey, ...ballot, stamp }])
})

test('a page that was closed before the urn answered says whether its ballot arrived', async () => {
  const ballots: typeof kept = { 1: { step: 'sealed', ballot } }
  const [there, lost] = [await recount(list, null, { ballots }), await recount(without, null, { ballots })]
  assert.deepEqual([there.counted, there.isUnsent, there.isRight], [[code], false, true])
  assert.deepEqual([lost.counted, lost.isUnsent, lost.proof], [[], true, null])
})

test('a page detects that the totals announced to the meeting differ from the list', async () => {
  const isRight = async (...announced: (number | null)[]): Promise<boolean> =>
    (await recount(list, announced)).isRight
  assert.deepEqual([await isRight(3, 1, 0), await isRight(), await isRight(2, null, 0)], [false, false, true])
})

test('a page does not accept the list of another vote as its own, nor one stamped with another key', async () => {
  assert.equal((await recount(publish(keys, [0, 1], 8))).isRight, false)
  const { stampPrivate, stampPublic } = await makeBallotKeys()
  const restamped = await recount(publish({ ...keys, stampPrivate, stampPublic }, [0, 1]), null, {
    ballots: {},
  })
  assert.deepEqual([restamped.checks.every(({ ok }) => ok), restamped.isRight], [true, false])
})

test('a teller’s page detects that the list omits or renames somebody it has signed for', async () => {
  const isRight = async (member: number, name: string): Promise<boolean> =>
    (await recount(list, list.tally, { signed: { [member]: { name, hash: '' } } })).isRight
  assert.deepEqual(
    [await isRight(1, 'Member 1'), await isRight(1, 'Member 2'), await isRight(99, 'Member 1')],
    [true, false, false],
  )
})

test('a page detects that its member is listed with a paper that neither it nor a proxy drew', async () => {
  const ballots: typeof kept = { ...kept, 3: { step: 'withProxy' } }
  const isStray = async (member: number): Promise<boolean> =>
    (await recount(list, null, { member, ballots })).isStray
  assert.deepEqual(await Promise.all([1, 2, 3, 99].map(isStray)), [false, true, false, false])
})
