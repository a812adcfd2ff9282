import assert from 'node:assert/strict'
import { test } from 'node:test'
import { publish } from '../../../../../test/support/ballots.ts'
import { sha256 } from '../../../../meeting/ballot/check.ts'
import type { Published } from '../../../../meeting/ballot/published.ts'
import { makeBallotKeys } from '../../../../meeting/ballot/sign.ts'
import { codeOf, digestText } from '../../../../meeting/ballot/texts.ts'
import type { Kept } from './ballots.ts'
import { openBallots, WrongKey } from './open.ts'
import { recount } from './recount.ts'
import type { Ballots, Options } from './types.ts'

// A page sends its pending items when it is closed; nothing is pending here.
Object.assign(globalThis, { window: new EventTarget() })

const keys = await makeBallotKeys()
const keyHash = Buffer.from(await sha256(Uint8Array.from(keys.publicKey))).toString('hex')
const list = publish(keys, [0, 1, 1, null, 0])
const own = list.ballots.find(({ choice }) => choice === 1)
assert.ok(own)
const { stamp, ...ballot } = own
const code = codeOf(await sha256(own.pk))

const kept: Record<number, Kept> = { 1: { step: 'cast', ballot, stamp, code } }

/** Opens the page of a member whose ballot is in the urn. `announced` is the key that the record names. */
const open = (announced = digestText(keyHash), member = 1): Promise<Ballots> =>
  openBallots({
    vote: list,
    announced,
    urn: '',
    member,
    vault: {
      read: ((name, fallback) =>
        name === `ballot.${list.poll}` ? kept : fallback) as Options['vault']['read'],
      write: () => undefined,
    },
    ask: () => assert.fail('a paper was asked for'),
    changed: () => undefined,
  })

const published = (one: Published): string =>
  `data:application/json,${encodeURIComponent(JSON.stringify(one))}`

test('a page does not request a paper if it is given a different key than the record names', async () => {
  await assert.rejects(open(digestText('0'.repeat(64))), WrongKey)
  // Keys that share their first 64 bits can be generated.
  await assert.rejects(open(digestText(keyHash).slice(0, 19)), WrongKey)
})

test('a page finds its ballot among those that are counted', async () => {
  const { isRight, ballots, counted, proof } = await (await open()).recount(published(list), list.tally)
  assert.deepEqual(
    { isRight, ballots, counted, proof },
    { isRight: true, ballots: 5, counted: [code], proof: null },
  )
})

test('a page detects that its ballot is missing, and has proof that it was in the urn', async () => {
  const others = list.ballots.filter(({ pk }) => pk !== own.pk)
  const without = { ...list, ballots: others, tally: [2, 1, 0] }
  const { isRight, checks, missing, proof } = await (await open()).recount(published(without), without.tally)
  // The list is internally consistent.
  assert.ok(checks.every(({ ok }) => ok))
  assert.deepEqual([isRight, missing], [false, [code]])
  assert.deepEqual(JSON.parse(proof ?? ''), [{ poll: list.poll, key: list.key, ...ballot, stamp }])
})

test('a page detects that the totals announced to the meeting differ from the list', async () => {
  const isRight = async (...announced: (number | null)[]): Promise<boolean> =>
    (await (await open()).recount(published(list), announced)).isRight
  assert.deepEqual([await isRight(3, 1, 0), await isRight(), await isRight(2, null, 0)], [false, false, true])
})

test('a page does not accept the list of another vote as its own', async () => {
  const { isRight } = await (await open()).recount(published(publish(keys, [0, 1], 8)), [1, 1, 0])
  assert.equal(isRight, false)
})

test('a teller’s page detects that the list omits or renames somebody it has signed for', async () => {
  const isRight = async (member: number, name: string): Promise<boolean> =>
    (await recount(published(list), list, list.tally, [], { [member]: { name, hash: '' } })).isRight
  assert.deepEqual(
    [await isRight(1, 'Member 1'), await isRight(1, 'Member 2'), await isRight(99, 'Member 1')],
    [true, false, false],
  )
})

test('a page detects that its member is listed with a paper that it did not draw', async () => {
  const isStray = async (member: number): Promise<boolean> => {
    const page = await open(undefined, member)
    return page.hasStrayPaper(await page.recount(published(list), list.tally))
  }
  assert.deepEqual([await isStray(1), await isStray(2), await isStray(99)], [false, true, false])
})
