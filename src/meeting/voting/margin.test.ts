import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isLong, isQuick } from '../../../test/support/long-form.ts'
import { Random, seed } from '../../../test/support/random.ts'
import { sum } from '../../counting/decimal.ts'
import { inShares, oneShare } from '../../counting/shares.ts'
import type { Choice, Election, Majority, Outcome } from '../assembly/data.ts'
import type { LongTerms } from '../long/data.ts'
import { type Amount, effectOf, type Stakes, whatCouldDiffer } from './margin.ts'
import { isChoice } from './method.ts'
import { type Ballot, type Deciding, decide } from './outcome.ts'
import { leastTurnout } from './turnout.ts'
import { lacksTurnout } from './verdict.ts'

type Asked = Pick<Deciding, 'answers' | 'roles' | 'majority' | 'election'>
/** `turnout` is undefined in a meeting. */
type Case = Readonly<{ asked: Asked; turnout: LongTerms['turnout'] | undefined }>
/** A member is `idle` if they could vote and did not. */
type State = { paper: Choice | null } | 'idle' | 'absent' | 'unlisted'
type Voter = Readonly<{ weight: bigint; state: State; isTouched: boolean }>

const kinds = ['motion', 'choice', 'single', 'limited', 'approval', 'each'] as const

function randomMajority(random: Random, hasShares: boolean): Majority {
  const threshold = (by: 'heads' | 'shares') => ({
    by,
    base: random.pick(['decided', 'decided', 'cast', 'present', 'entitled'] as const),
    need: random.pick<[number, number]>([
      [1, 2],
      [1, 2],
      [2, 3],
      [1, 3],
      [3, 4],
      [1, 1],
    ]),
    atLeast: random.chance(0.4),
  })
  const first = threshold(hasShares && random.chance(0.7) ? 'shares' : 'heads')
  const isDouble = hasShares ? first.by === 'heads' || random.chance(0.4) : random.chance(0.15)
  return {
    ...first,
    ...(isDouble && { and: threshold(hasShares && first.by === 'heads' ? 'shares' : 'heads') }),
    ...(random.chance(0.15) && { minimum: { need: [1, 3], atLeast: true } }),
    ...(random.chance(0.15) && { leastCast: { persons: 2 + random.below(3) } }),
    tie: random.pick(['fails', 'chair', 'lot'] as const),
  }
}

function randomCase(random: Random, kind: (typeof kinds)[number], hasShares: boolean): Case {
  const majority = randomMajority(random, hasShares)
  const turnout = random.pick<Case['turnout'] | 'meeting'>([
    'meeting',
    'meeting',
    null,
    { need: [1, 2], by: hasShares ? 'shares' : 'heads' },
  ])
  const where = { turnout: turnout === 'meeting' ? undefined : turnout }
  if (kind === 'motion')
    return { ...where, asked: { answers: { length: 3 }, roles: ['yes', 'no', 'abstain'], majority } }
  const length =
    kind === 'each'
      ? 1 + random.below(2)
      : kind === 'choice'
        ? 2 + random.below(2)
        : 1 + random.below(kind === 'single' ? 4 : 3)
  const isPlurality = kind !== 'single' && random.chance(0.4)
  const asked = { answers: { length }, roles: null, majority: isPlurality ? null : majority }
  if (kind === 'choice') return { ...where, asked: hasShares ? { ...asked, majority } : asked }
  const election: Election = {
    method: kind,
    seats: kind === 'single' ? 1 : 1 + random.below(Math.min(length, 2)),
    ...(hasShares && isPlurality && { by: 'shares' }),
    ...(length > 1 && random.chance(0.2) && { reopen: true }),
    ...(length > 1 && random.chance(0.15) && { withdrawn: [0] }),
    ...(kind === 'single' && random.chance(0.3) && { dropsLast: true }),
  }
  return { ...where, asked: { ...asked, election } }
}

/** Each list that takes one from each of `options`. */
const combinations = <One>(options: readonly (readonly One[])[]): One[][] =>
  options.reduce<One[][]>((lists, some) => lists.flatMap((list) => some.map((one) => [...list, one])), [[]])

/** All that somebody who can vote may do. */
function statesIn(asked: Asked): State[] {
  const answers = Array.from(asked.answers as ArrayLike<unknown>, (_, answer) => answer)
  const papers = asked.election ? combinations(answers.map(() => [0, 1, -1])) : [null, ...answers]
  return [...papers.filter((paper) => isChoice(asked, paper)).map((paper) => ({ paper })), 'idle']
}

const amountOf = (voters: readonly Voter[]): Amount => ({
  heads: BigInt(voters.length),
  shares: sum(voters.map(({ weight }) => weight)),
})

function count({ asked, turnout }: Case, voters: readonly Voter[]): { terms: Deciding; outcome: Outcome } {
  const listed = voters.filter(({ state }) => state !== 'unlisted')
  const electors = amountOf(listed.filter(({ state }) => state !== 'absent' || turnout !== undefined))
  const shares = { entitled: inShares(amountOf(listed).shares), present: '0', represented: '0' }
  const census = {
    entitled: listed.length,
    present: 0,
    represented: 0,
    needed: 0,
    quorate: true,
    call: 1,
    shares,
  } as const
  const bare = { ...asked, mode: 'named', barred: [], census } as const
  const terms = { ...bare, census: { ...census, ...(turnout !== undefined && leastTurnout(turnout, bare)) } }
  const ballots = voters.flatMap(({ state, weight }): Ballot[] =>
    typeof state === 'string' ? [] : [{ choice: state.paper, weight, source: 'online' }],
  )
  return {
    terms,
    outcome: decide(terms, ballots, { heads: Number(electors.heads), shares: electors.shares }),
  }
}

const allOf = (outcome: Outcome): string => `${effectOf(outcome)} ${lacksTurnout(outcome)}`

/** Tries all that the touched members could have done, and their being absent or off the list. */
function bruteForce(one: Case, voters: readonly Voter[]): boolean {
  const actual = allOf(count(one, voters).outcome)
  const states: State[] = [...statesIn(one.asked), 'absent', 'unlisted']
  const others = combinations(
    voters.map((voter) => (voter.isTouched ? states.map((state) => ({ ...voter, state })) : [voter])),
  )
  return others.some((other) => allOf(count(one, other).outcome) !== actual)
}

function ruleOn(one: Case, voters: readonly Voter[]): boolean {
  const touched = (isThere: (state: State) => boolean): Amount =>
    amountOf(voters.filter(({ isTouched, state }) => isTouched && isThere(state)))
  const stakes: Stakes = {
    counted: touched((state) => state !== 'absent' && state !== 'unlisted'),
    absent: touched((state) => state === 'absent'),
    unlisted: touched((state) => state === 'unlisted'),
  }
  return whatCouldDiffer({ ...count(one, voters), turnout: one.turnout }, stakes) !== null
}

/** Most vote alike, or few votes would have a margin. */
function randomVoters(random: Random, { asked }: Case, hasShares: boolean, size: number): Voter[] {
  const states = statesIn(asked)
  const liked = [random.pick(states), random.pick(states)]
  const touched = 1 + random.below(2)
  return Array.from({ length: size }, (_, n): Voter => {
    const isAway = random.chance(n < touched ? 0.4 : 0.1)
    const vote = random.chance(0.7) ? liked[Number(random.chance(0.25))]! : random.pick(states)
    return {
      weight: oneShare * BigInt(hasShares ? 1 + random.below(5) : 1),
      state: isAway ? random.pick(['absent', 'unlisted'] as const) : vote,
      isTouched: n < touched,
    }
  })
}

const shown = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) => (typeof part === 'bigint' ? Number(part / oneShare) : part))

const rounds = isLong ? 3000 : casesOf(120)

for (const kind of kinds)
  test(`${kind}: the rule misses nothing that brute force finds, in heads and in shares`, () => {
    const random = new Random(seed)
    const found = new Set<boolean>()
    for (let round = 0; round < rounds; round++) {
      const hasShares = round % 2 === 1
      const one = randomCase(random, kind, hasShares)
      const voters = randomVoters(random, one, hasShares, 3 + random.below(12))
      const warns = ruleOn(one, voters)
      found.add(warns)
      if (!warns) assert.equal(bruteForce(one, voters), false, shown([one, voters]))
    }
    if (!isQuick) assert.equal(found.size, 2)
  })

/** All ways in which those who could vote can have come to the same totals, whoever of them is touched. */
function twinsOf(one: Case, voters: readonly Voter[]): Voter[][] {
  const states = statesIn(one.asked)
  const totals = JSON.stringify(count(one, voters).outcome)
  const canVote = ({ state }: Voter): boolean => state !== 'absent' && state !== 'unlisted'
  const able = voters.filter(canVote)
  // The order of those who are touched does not matter, and neither does that of the others.
  const piles = (some: readonly Voter[], from = 0): Voter[][] => {
    const [first, ...rest] = some
    if (!first) return [[]]
    return states
      .slice(from)
      .flatMap((state, n) => piles(rest, from + n).map((pile) => [{ ...first, state }, ...pile]))
  }
  return combinations(
    [true, false].map((isTouched) => piles(able.filter((voter) => voter.isTouched === isTouched))),
  )
    .map((both) => [...both.flat(), ...voters.filter((voter) => !canVote(voter))])
    .filter((twin) => JSON.stringify(count(one, twin).outcome) === totals)
}

for (const kind of kinds)
  test(`${kind}: votes with the same totals get the same answer, which is exact for heads`, () => {
    const random = new Random(seed)
    for (let round = 0; round < rounds / 10; round++) {
      const one = randomCase(random, kind, false)
      const voters = randomVoters(
        random,
        one,
        false,
        3 + random.below(statesIn(one.asked).length > 6 ? 3 : 5),
      )
      const twins = twinsOf(one, voters)
      const mayWarnEarly = kind === 'single' && one.asked.election?.reopen && ruleOn(one, voters)
      const could = mayWarnEarly || twins.some((twin) => bruteForce(one, twin))
      for (const twin of twins) assert.equal(ruleOn(one, twin), could, shown([one, twin]))
    }
  })
