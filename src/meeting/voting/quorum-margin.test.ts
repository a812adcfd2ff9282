import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random, seed } from '../../../test/support/random.ts'
import { boundOf, inShares, oneShare } from '../../counting/shares.ts'
import type { Census, Majority, Rules } from '../assembly/data.ts'
import { censusOf, countedIn } from './census.ts'
import type { Amount } from './margin.ts'
import { moreThanHalf, quorumFor } from './needed.ts'
import { couldQuorumDiffer } from './quorum-margin.ts'

const places = ['attending', 'absent', 'unlisted'] as const
type Person = Readonly<{ weight: bigint; place: (typeof places)[number] }>

const amountOf = (people: readonly Person[], ...where: Person['place'][]): Amount => {
  const some = people.filter(({ place }) => where.includes(place))
  return { heads: BigInt(some.length), shares: some.reduce((all, { weight }) => all + weight, 0n) }
}

function censusAmong(rules: Rules, majority: Majority, people: readonly Person[]): Census {
  const [listed, here] = [amountOf(people, 'attending', 'absent'), amountOf(people, 'attending')]
  const { by, need = [0, 1], atLeast = true } = rules.quorum ?? {}
  const shares = {
    ...{ entitled: inShares(listed.shares), present: inShares(here.shares), represented: '0' },
    ...(by === 'shares' && { quorum: boundOf(listed.shares, need, atLeast) }),
  }
  const sums = { entitled: Number(listed.heads), present: Number(here.heads), represented: 0, shares }
  const census = censusOf(rules, sums, false)
  return { ...census, ...quorumFor(majority, census, countedIn(census)) }
}

test('the rule agrees with brute force on whether two members could have changed the quorum', () => {
  const random = new Random(seed)
  for (let round = 0; round < 500; round++) {
    const need = random.pick<[number, number]>([
      [1, 2],
      [1, 3],
      [2, 3],
    ])
    const quorum = {
      need,
      atLeast: random.chance(0.5),
      by: random.pick(['heads', 'shares']),
      persons: random.below(4),
    }
    const rules = { call: 1, quorum: { ...quorum, at: 'vote', represented: true } } as Rules
    const majority: Majority = {
      ...moreThanHalf,
      ...random.pick<Partial<Majority>>([{}, { quorum: [3, 4] }, { sharesQuorum: [3, 4] }]),
    }
    const people = Array.from({ length: 4 + random.below(8) }, (_, n): Person => ({
      weight: oneShare * BigInt(1 + random.below(4)),
      place: n > 1 && random.chance(0.5) ? 'attending' : random.pick(places),
    }))
    const [first, second, ...others] = people as [Person, Person, ...Person[]]
    const census = censusAmong(rules, majority, people)
    const could = places.some((one) =>
      places.some((other) => {
        const changed = [{ ...first, place: one }, { ...second, place: other }, ...others]
        return censusAmong(rules, majority, changed).quorate !== census.quorate
      }),
    )
    const [attending, absent, unlisted] = places.map((place) => amountOf([first, second], place)) as [
      Amount,
      Amount,
      Amount,
    ]
    const found = couldQuorumDiffer(
      { rules, majority, census, opening: null },
      { attending, absent, unlisted },
    )
    assert.equal(found, could, `round ${round}`)
  }
})

test('a quorum that holds since the opening is in doubt only if it was so then', () => {
  const rules = { call: 1, quorum: { persons: 5, at: 'opening', represented: true } } as Rules
  const censusWith = (present: number): Census =>
    censusOf(rules, { entitled: 20, present, represented: 0 }, true)
  const none = { heads: 0n, shares: 0n }
  const stakes = { attending: { heads: 2n, shares: 0n }, absent: none, unlisted: none }
  const isInDoubt = (atOpening: number): boolean =>
    couldQuorumDiffer(
      { rules, majority: null, census: censusWith(4), opening: censusWith(atOpening) },
      stakes,
    )
  assert.deepEqual([6, 7].map(isInDoubt), [true, false])
})
