import { parseJson } from '../edge/text/json.ts'
import { secretOf } from './credentials.ts'
import { curve } from './curve.ts'
import { demand, paired } from './fault.ts'
import { type Group, pairText, sumOf } from './group.ts'
import { compact, hexHash, trackerOf } from './hashes.ts'
import { encrypted, type Keyed, proveKnowledge, proveOneOf, type Random, randomBelow } from './prove.ts'
import { paced, type Progress, stepwise, type Work } from './work.ts'
import { written } from './written.ts'

// A member's page loads this file, so it imports nothing of the verifier.

/** For a summed question 0 or 1 for each answer, or null for a blank vote. For a ranked one a number up to 255 for each; null is all 0. */
export type Choice = readonly number[] | null

type Summed = Readonly<{ answers: readonly string[]; blank?: boolean; min: number; max: number }>
type Ranked = Readonly<{ type: 'NonHomomorphic'; value: Readonly<{ answers: readonly string[] }> }>
type Described = Readonly<{
  uuid: string
  group: string
  public_key: string
  questions: readonly (Summed | Ranked)[]
}>

/** `name` is the election's fingerprint and the public credential, which each proof covers. */
export type Voter = Keyed & Readonly<{ name: string }>

/** The numbers that are encrypted for a choice. */
function numbersOf(
  group: Group,
  question: Summed | Ranked,
  choice: Choice,
  place: string,
): readonly number[] {
  const { answers } = 'type' in question ? question.value : question
  const numbers = choice ?? answers.map(() => 0)
  const most = 'type' in question ? 255 : 1
  demand(
    numbers.length === answers.length &&
      numbers.every((one) => Number.isInteger(one) && one >= 0 && one <= most),
    `${place} takes ${answers.length} whole numbers from 0 to ${most}`,
  )
  if ('type' in question) {
    demand(numbers.length <= (group.ranked?.capacity ?? 0), `${place} has too many answers to rank`)
    return numbers
  }
  const { blank, min, max } = question
  const marks = numbers.filter(Boolean).length
  demand(choice !== null || blank, `${place} cannot be left blank`)
  demand(choice === null || (marks >= min && marks <= max), `${place} takes from ${min} to ${max} marks`)
  return blank ? [Number(choice === null), ...numbers] : numbers
}

/** Encrypts any numbers. The proofs hold only if the question allows them. */
export function* answerOf(voter: Voter, question: Summed | Ranked, numbers: readonly number[]): Work<object> {
  if (!('type' in question)) return yield* marksOf(voter, question, numbers)
  const { group, key, name, random } = voter
  demand(group.ranked, 'the group has no rankings')
  const secret = randomBelow(group.order, random)
  const choices = encrypted(voter, group.ranked.embed(numbers), secret)
  yield
  return {
    choices,
    proof: proveKnowledge(group, `raweg|${name}|${key.toString()},${pairText(choices)}`, secret, random),
  }
}

function* marksOf(voter: Voter, { blank, min, max }: Summed, numbers: readonly number[]): Work<object> {
  const { group, name, random } = voter
  const marks = yield* stepwise(numbers, (plain) => {
    const opening = { plain, secret: randomBelow(group.order, random) }
    const choice = encrypted(voter, group.generator.secretPower(BigInt(plain)), opening.secret)
    const claims = [0, 1].map((number) => [opening, number] as const)
    return { opening, choice, proofs: proveOneOf(voter, `prove|${name}|${pairText(choice)}`, claims) }
  })
  const choices = marks.map(({ choice }) => choice)
  const each = { choices, individual_proofs: marks.map(({ proofs }) => proofs) }
  const first = blank ? marks.shift()?.opening : undefined
  const sum = marks.reduce(
    ({ plain, secret }, { opening }) => ({ plain: plain + opening.plain, secret: secret + opening.secret }),
    { plain: 0, secret: 0n },
  )
  const all = `${name}|${choices.map(pairText).join(',')}`
  const range = Array.from({ length: max - min + 1 }, (_, at) => [sum, min + at] as const)
  if (!first)
    return {
      ...each,
      overall_proof: proveOneOf(voter, `prove|${all}|${pairText(sumOf(group, choices))}`, range),
    }
  return {
    ...each,
    overall_proof: proveOneOf(voter, `bproof1|${all}`, [[first, 1], ...range]),
    blank_proof: proveOneOf(voter, `bproof0|${all}`, [
      [first, 0],
      [sum, 0],
    ]),
  }
}

export function signedBallot(group: Group, secret: bigint, unsigned: object, random?: Random): object {
  const hash = compact(hexHash(written(unsigned)))
  return { ...unsigned, signature: { hash, proof: proveKnowledge(group, `sig|${hash}`, secret, random) } }
}

/**
 * Encrypts and signs a choice for each question. `election` is the election's text, and `credential` the private one.
 *
 * @throws Fault if a question does not allow its choice
 */
export async function makeBallot(
  {
    election,
    credential,
    choices,
    random,
  }: Readonly<{ election: string; credential: string; choices: readonly Choice[]; random?: Random }>,
  progress?: Progress,
  group: Group = curve,
): Promise<{ ballot: string; tracker: string }> {
  const { uuid, questions, ...described } = parseJson(election) as Described
  const key = described.group === group.name ? group.read(described.public_key, true) : null
  demand(key && !key.equals(group.one), `the election has no key in the group ${group.name}`)
  const asked = paired(questions, choices, 'choices').map(
    ([question, choice], at) => [question, numbersOf(group, question, choice, `question ${at + 1}`)] as const,
  )
  const [fingerprint, secret] = [compact(hexHash(election)), secretOf(group, uuid, credential)]
  const own = group.generator.secretPower(secret).toString()
  const voter = { group, key, random, name: `${fingerprint}|${own}` }
  function* answerAll(): Work<object[]> {
    const answers = []
    for (const [question, numbers] of asked) answers.push(yield* answerOf(voter, question, numbers))
    return answers
  }
  const steps = asked.reduce((sum, [question, { length }]) => sum + ('type' in question ? 1 : length), 0)
  const answers = await paced(answerAll(), steps, progress)
  const unsigned = { election_uuid: uuid, election_hash: fingerprint, credential: own, answers }
  const ballot = written(signedBallot(group, secret, unsigned, random))
  return { ballot, tracker: trackerOf(ballot) }
}
