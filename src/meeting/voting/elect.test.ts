import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random } from '../../../test/support/random.ts'
import type { Ties } from '../../counting/majority.ts'
import { draw } from '../../counting/marks.ts'
import { countChoices, faultIn, methodOf } from './method.ts'
import type { Election, Marks } from '../assembly/data.ts'
import type { Majority } from '../assembly/rules.ts'
import { choiceText, maxMarks } from './marks.ts'
import { methods } from './methods.ts'
import { marksRefusal } from './marks-refusal.ts'

const half: Majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
const basis = { electors: 20, entitled: 30 }

const countMarks = (names: number, cast: Marks[]) => ({
  ...countChoices({ answers: { length: names } }, cast),
  papers: cast.length,
})
const areMarks = (election: Election, length: number, marks: Marks) =>
  faultIn({ answers: { length }, election }, marks) !== 'form'

function elect(
  election: Election,
  majority: Majority | null,
  sums: ReturnType<typeof countMarks>,
  of: typeof basis,
  ties: Ties = 'deciding',
) {
  const terms = { answers: sums.yes.length, seats: election.seats, majority, ties }
  const amounts = Object.entries({ ...sums, ...of })
  const heads = Object.fromEntries(
    amounts.map(([name, one]) => [name, Array.isArray(one) ? one.map(BigInt) : BigInt(one)]),
  )
  const decided = methodOf({ answers: sums.yes, election }).decide(terms, { heads, shares: heads } as never)
  return { ...(decided.election ?? assert.fail()), tied: decided.tied }
}

/** Papers with these names marked; a minus means no. */
const papers = (names: number, ...marked: string[]): Marks[] =>
  marked.map((text) => {
    const marks: Marks = Array.from({ length: names }, () => 0)
    for (const [, no, name] of text.matchAll(/(-?)(\d)/g)) marks[Number(name)] = no ? -1 : 1
    return marks
  })

const elected = (election: Election, majority: Majority | null, names: number, ...marked: string[]) => {
  const { elected, runOff, tied } = elect(
    election,
    majority,
    countMarks(names, papers(names, ...marked)),
    basis,
  )
  return { elected, runOff, tied }
}

/** Returns all subsets of the names. */
const subsets = (names: number): number[][] =>
  Array.from({ length: 2 ** names }, (_, set) =>
    Array.from({ length: names }, (_, name) => name).filter((name) => (set >> name) & 1),
  )

/**
 * A literal model of the rule: the elected are the largest group that fits the seats, in which everybody has enough
 * votes, and more than anybody with enough votes outside it.
 */
function modelOf(
  { method, seats }: Election,
  majority: Majority | null,
  cast: readonly Marks[],
  names: number,
): number[] {
  const votes = (name: number, mark: number): number => cast.filter((marks) => marks[name] === mark).length
  const marked = cast.filter((marks) => marks.some((mark) => mark !== 0)).length
  const isEnough = (name: number): boolean => {
    const yes = votes(name, 1)
    if (!majority) return yes > 0
    const decided = method === 'each' ? yes + votes(name, -1) : marked
    const of = { decided, cast: cast.length, present: basis.electors, entitled: basis.entitled }[
      majority.base
    ]
    const [part, whole] = [yes * majority.need[1], of * majority.need[0]]
    return of > 0 && (majority.atLeast ? part >= whole : part > whole)
  }
  const groups = subsets(names).filter(
    (group) =>
      group.length <= seats &&
      group.every(
        (one) =>
          isEnough(one) &&
          Array.from({ length: names }, (_, other) => other).every(
            (other) => group.includes(other) || !isEnough(other) || votes(one, 1) > votes(other, 1),
          ),
      ),
  )
  return groups.sort((a, b) => b.length - a.length)[0] ?? []
}

test('1,000 elections fill the seats as a literal reading of the rule does', () => {
  const random = new Random(16)
  let ties = 0
  for (let n = 0; n < 1000; n++) {
    const names = 1 + random.below(6)
    const election = { method: methods[n % 4] ?? 'each', seats: n % 4 === 0 ? 1 : 1 + random.below(names) }
    const base = random.pick(['decided', 'cast', 'present', 'entitled'] as const)
    const need = random.pick([
      [1, 2],
      [1, 3],
      [1, 4],
    ] as const)
    const majority =
      election.method === 'each' || random.chance(0.5)
        ? { base, need: [...need] as [number, number], atLeast: random.chance(0.5), tie: 'chair' as const }
        : null
    const cast = Array.from({ length: random.below(14) }, () => {
      const marks: Marks = Array.from({ length: names }, () => 0)
      for (let mark = random.below(maxMarks(election, names) + 1); mark > 0; mark--)
        marks[random.below(names)] = election.method === 'each' && random.chance(0.3) ? -1 : 1
      assert.ok(areMarks(election, names, marks))
      return marks
    })
    const found = elect(election, majority, countMarks(names, cast), basis)
    const about = JSON.stringify({ election, majority, cast, found })
    assert.deepEqual(
      found.elected.toSorted((a, b) => a - b),
      modelOf(election, majority, cast, names),
      about,
    )
    assert.ok(!found.tied || found.runOff.length > election.seats - found.elected.length, about)
    assert.ok(
      found.runOff.every((name) => !found.elected.includes(name)),
      about,
    )
    if (!found.tied) continue
    ties++
    // Whoever is in the lot has the majority, or would have it with one more vote.
    for (const name of found.runOff) {
      const further = countMarks(names, [...cast, ...papers(names, String(name))])
      assert.ok(elect(election, majority, further, basis).elected.includes(name), about)
    }
    // The remaining seats are filled by lot, one at a time.
    let result: ReturnType<typeof draw> = found
    while (result.tied) result = draw(election, result, random.pick(result.runOff))
    assert.deepEqual([new Set(result.elected).size, result.runOff], [election.seats, []], about)
  }
  assert.ok(ties > 100, String(ties))
})

test('a single winner needs more than half of the papers that name somebody; otherwise the top two have a run-off', () => {
  const single = { method: 'single', seats: 1 } as const
  assert.deepEqual(elected(single, half, 3, '0', '0', '0', '1', '2', ''), {
    elected: [0],
    runOff: [],
    tied: false,
  })
  assert.deepEqual(elected(single, half, 3, '0', '0', '1', '2', '2'), {
    elected: [],
    runOff: [0, 2],
    tied: false,
  })
  // Everybody tied for second place is in the run-off.
  assert.deepEqual(elected(single, half, 3, '0', '0', '1', '2'), {
    elected: [],
    runOff: [0, 1, 2],
    tied: false,
  })
  // Half each: a lot may decide, or they vote once more.
  assert.deepEqual(elected(single, half, 2, '0', '0', '1', '1', ''), {
    elected: [],
    runOff: [0, 1],
    tied: true,
  })
  assert.deepEqual(elected(single, half, 2, '', ''), { elected: [], runOff: [], tied: false })
})

test('no lot is drawn between candidates who are short of the majority', () => {
  const single = { method: 'single', seats: 1 } as const
  const twoThirds: Majority = { ...half, need: [2, 3], atLeast: true }
  const short: [Majority, number, string[]][] = [
    [half, 3, ['0', '0', '1', '1', '2', '2']],
    [twoThirds, 2, ['0', '0', '0', '1', '1', '1']],
    [twoThirds, 2, ['0', '1']],
    [{ ...half, base: 'cast' }, 2, ['0', '1', '', '']],
    [{ ...half, base: 'present' }, 2, ['0', '1']],
    [{ ...half, minimum: { need: [1, 4], atLeast: true } }, 2, ['0', '1']],
  ]
  for (const [majority, names, marked] of short) {
    const runOff = Array.from({ length: names }, (_, name) => name)
    assert.deepEqual(elected(single, majority, names, ...marked), { elected: [], runOff, tied: false })
    // Earlier minutes have such lots.
    assert.ok(elect(single, majority, countMarks(names, papers(names, ...marked)), basis, 'level').tied)
  }
})

test('none of the candidates tied across the last seat is elected', () => {
  const limited = { method: 'limited', seats: 3 } as const
  assert.deepEqual(elected(limited, null, 5, '0 1 2', '0 1 3', '0 4'), {
    elected: [0, 1],
    runOff: [2, 3, 4],
    tied: true,
  })
  assert.deepEqual(elected(limited, null, 5, '0 1 2', '0 1 2', '0 3 4'), {
    elected: [0, 1, 2],
    runOff: [],
    tied: false,
  })
  // A minimum share leaves a seat empty.
  assert.deepEqual(elected(limited, half, 5, '0 1 2', '0 1 3', '0 4'), {
    elected: [0, 1],
    runOff: [],
    tied: false,
  })
})

test('each name is voted on separately, and needs more yes than no votes before it is ranked', () => {
  const each = { method: 'each', seats: 1 } as const
  assert.deepEqual(elected(each, half, 3, '0 -1 2', '0 -1 -2', '-0 1', '-0'), {
    elected: [],
    runOff: [],
    tied: false,
  })
  assert.deepEqual(elected(each, half, 3, '0 1', '0 1', '-0 1', '1'), {
    elected: [1],
    runOff: [],
    tied: false,
  })
})

test('a paper has a mark for each name, of a kind that its method allows', () => {
  const [limited, each] = [{ method: 'limited', seats: 2 } as const, { method: 'each', seats: 2 } as const]
  assert.ok(areMarks(limited, 3, [1, 0, 1]) && areMarks(each, 3, [1, -1, 0]))
  for (const marks of [
    [1, 0],
    [1, 0, 0, 0],
    [1, -1, 0],
    [2, 0, 0],
    [0.5, 0, 0],
  ])
    assert.ok(!areMarks(limited, 3, marks), String(marks))
  assert.deepEqual([maxMarks(limited, 3), maxMarks(limited, 1), maxMarks(each, 3)], [2, 1, 3])
  const names = ['Ada', 'Ben', 'Cy']
  assert.equal(choiceText(names, [1, 0, 1], limited), 'Ada, Cy')
  assert.equal(choiceText(names, [1, -1, 0], each), 'Ada (yes), Ben (no)')
  assert.equal(choiceText(names, [0, 0, 0], limited), 'blank')
})

test('a vote in an election has a valid mark for each name, and no more marks than seats', () => {
  const refusals: [Marks | number | null, string | undefined][] = [
    [[1, 0, 1], undefined],
    [[1, 1, 1], 'Too many names are marked, at most 2'],
    [[1, 0], 'Invalid vote'],
    [[-1, 0, 0], 'Invalid vote'],
    [null, 'Invalid vote'],
    [0, 'This is an election: open this meeting on the page of Plenum to vote'],
  ]
  for (const [choice, text] of refusals)
    assert.equal(marksRefusal({ method: 'limited', seats: 2 }, 3, choice)?.text, text)
})
