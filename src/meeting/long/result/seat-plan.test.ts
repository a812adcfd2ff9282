import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf } from '../../../../test/support/long-form.ts'
import { Random, seed } from '../../../../test/support/random.ts'
import { checkSeats } from '../../minutes/seats.ts'
import { allMethods } from '../../voting/methods.ts'
import { moreThanHalf } from '../../voting/needed.ts'
import { decide } from '../../voting/outcome.ts'
import { isRanked } from '../../voting/ranks.ts'
import { passingsOn, runOffIn } from '../../voting/seats.ts'
import { type Exclusion, planSeats } from './seat-plan.ts'
import { holdersIn, lotOf, type Seats } from './seats.ts'

const answers = ['Ann', 'Ben', 'Cy', 'Dan', 'Eve', 'Fay']
const heads = 9
const item = 1

function randomCount(random: Random, method: (typeof allMethods)[number]): Seats {
  const seats = method === 'single' ? 1 : 1 + random.below(3)
  const terms = {
    answers,
    election: { method, seats },
    roles: null,
    mode: 'hidden',
    majority: method === 'single' || method === 'each' ? moreThanHalf : null,
    census: { entitled: heads, present: 0, represented: 0, needed: 0, quorate: true, call: 1 },
    barred: [],
  } as const
  const ballots = Array.from({ length: heads }, () => {
    const ranks = random.shuffled([1, 2, 3, 4, 5, 6])
    const choice = isRanked(method) ? ranks : ranks.map((rank) => Number(rank <= seats))
    return { choice, weight: 1_000_000n, source: 'online' } as const
  })
  const outcome = decide(terms, ballots, { heads, shares: 9_000_000n }, {})
  return {
    ...terms,
    outcome,
    question: 'Board',
    lot: 'fixed',
    byLot: random.chance(0.5),
    passings: [],
    changes: [],
  }
}

/** Settles the seats for each of these sets in turn. */
function resultAfter(seats: Seats, history: Exclusion[][], announcedFrom = Infinity) {
  const rounds = { runOff: null, kept: [], out: [] }
  for (const [step, exclusions] of history.entries()) {
    const added = planSeats({
      item,
      seats,
      exclusions,
      rounds,
      hasRunOff: false,
      isAnnounced: step >= announcedFrom,
      lot: lotOf(seats, item),
    })
    const changes = [...seats.changes, ...added]
    seats = { ...seats, changes, passings: passingsOn(item, changes) }
  }
  assert.notEqual(checkSeats(seats, item, seats.changes)?.[0], false)
  return { holders: holdersIn(seats).toSorted(), runOff: runOffIn(seats)?.answers ?? [] }
}

const permutationsOf = <One>(all: One[]): One[][] =>
  all.length === 0
    ? [[]]
    : all.flatMap((one, n) => permutationsOf(all.toSpliced(n, 1)).map((rest) => [one, ...rest]))

for (const method of allMethods)
  test(`${method}: until they are announced, the seats depend on who is out, and not on the order or on who was out before`, () => {
    const random = new Random(seed)
    for (let round = 0; round < casesOf(30); round++) {
      const count = randomCount(random, method)
      const all = random.shuffled(answers).map((name): Exclusion => ({
        name,
        cause: random.pick(['declined', 'otherOffice']),
        by: 'Olga',
        reason: '',
      }))
      const out = all.slice(0, 3)
      const isOut = (name: string): boolean => out.some((one) => one.name === name)
      const expected = resultAfter(count, [out])
      assert.deepEqual([...expected.holders, ...expected.runOff].filter(isOut), [])
      assert.ok(expected.holders.length <= count.election!.seats)
      for (const winner of holdersIn(count)) assert.ok(isOut(winner) || expected.holders.includes(winner))
      for (const order of permutationsOf(out)) {
        const history = [all.slice(2, 4), ...order.map((_, n) => order.slice(0, n + 1))]
        assert.deepEqual(resultAfter(count, history), expected, `round ${round}`)
      }
    }
  })

for (const method of allMethods)
  test(`${method}: whoever has an announced seat keeps it when others drop out`, () => {
    const random = new Random(seed)
    for (let round = 0; round < casesOf(100); round++) {
      const count = randomCount(random, method)
      const announcedFrom = random.below(3)
      const history: Exclusion[][] = []
      for (let holders = holdersIn(count); holders.length > 0;) {
        const name = random.pick(holders)
        const cause = random.pick(['declined', 'otherOffice'] as const)
        history.push([...(history.at(-1) ?? []), { name, cause, by: 'Olga', reason: '' }])
        const after = resultAfter(count, history, announcedFrom).holders
        const losers = holders.filter((one) => !after.includes(one))
        if (history.length > announcedFrom) assert.deepEqual(losers, [name], `round ${round}`)
        holders = after
      }
    }
  })
