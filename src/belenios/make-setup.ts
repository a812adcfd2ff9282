import { newCredential, secretOf } from './credentials.ts'
import { groupNamed, type Question, rankedIn, type Setup, signedNote } from './election.ts'
import { demand } from './fault.ts'
import { type Element, type Group, product } from './group.ts'
import { maxUnits, unitOf } from './logarithms.ts'
import { provenKeyOf, randomBelow } from './prove.ts'
import { sharesSentence, type StatedShares } from './signed/weights.ts'
import { readTrustees } from './trustees.ts'
import { written } from './written.ts'

/** Private credentials (`secret`), each with its public one. */
export function makeCredentials(
  groupName: string,
  uuid: string,
  count: number,
): { secret: string; credential: string }[] {
  const group = groupNamed(groupName)
  return Array.from({ length: count }, newCredential).map((secret) => ({
    secret,
    credential: group.generator.secretPower(secretOf(group, uuid, secret)).toString(),
  }))
}

/** The key of a single trustee, such as the server. */
export function makeTrusteeKey(groupName: string): { secret: string; trustee: string } {
  const group = groupNamed(groupName)
  const secret = randomBelow(group.order)
  return { secret: String(secret), trustee: written(provenKeyOf(group, secret)) }
}

export type Plan = Readonly<{
  group: string
  uuid: string
  name: string
  description: string
  isSigned?: boolean
  shares?: StatedShares | null
  questions: readonly Question[]
  /** Of `makeTrusteeKey`. */
  trustee: string
  /** Of `makeThreshold`, or null if the single trustee alone holds the key. */
  threshold: string | null
  credentials: readonly Readonly<{ credential: string; weight: bigint }>[]
}>

function described(group: Group, one: Question, place: string): object {
  const { answers, question } = one
  demand(answers.length > 0, `${place} has no answers`)
  if (one.type === 'ranked') {
    const most = group.ranked?.capacity ?? 0
    demand(answers.length <= most, `${place} has more than ${most} answers to rank`)
    return { type: 'NonHomomorphic', value: { answers, question } }
  }
  const { blank, min, max } = one
  demand(
    Number.isInteger(min) && Number.isInteger(max) && min >= 0 && min <= max && min <= answers.length,
    `${place} cannot have from ${min} to ${max} marks`,
  )
  return { answers, ...(blank && { blank }), min, max: Math.min(max, answers.length), question }
}

/** Sorted, so that a credential's place does not say whose it is. */
export function credentialsText(plan: Omit<Plan, 'threshold'>): string {
  const { credentials } = plan
  const weights = credentials.map(({ weight }) => weight)
  const isWeighted = weights.some((weight) => weight !== 1n)
  demand(
    weights.every((weight) => weight >= 0n),
    'a weight is negative',
  )
  demand(!isWeighted || rankedIn(plan).length === 0, 'rankings cannot have weights')
  demand(
    weights.reduce((sum, weight) => sum + weight, 0n) / unitOf(weights) <= maxUnits,
    `the weights add up to more than ${maxUnits} times their common divisor`,
  )
  demand(
    new Set(credentials.map((one) => one.credential)).size === credentials.length,
    'a credential is listed twice',
  )
  return JSON.stringify(
    credentials.map(({ credential, weight }) => (isWeighted ? `${credential},${weight}` : credential)).sort(),
  )
}

export function electionText(plan: Omit<Plan, 'threshold'>, key: Element): string {
  const { uuid, name, group } = plan
  const shares = plan.shares ? sharesSentence(plan.shares) : ''
  const description = plan.description + (plan.isSigned ? shares + signedNote : '')
  const questions = plan.questions.map((one, at) => described(groupNamed(group), one, `question ${at + 1}`))
  return written({ version: 1, description, name, group, public_key: key, questions, uuid })
}

/** @throws Fault for an election that could not be held or counted */
export function makeSetup(plan: Plan): Setup {
  const { trustee, threshold } = plan
  const group = groupNamed(plan.group)
  const trustees = `[["Single",${trustee}]${threshold === null ? '' : `,["Pedersen",${threshold}]`}]`
  const keys = readTrustees(group, trustees).map(({ key }) => key)
  return { election: electionText(plan, product(group, keys)), trustees, credentials: credentialsText(plan) }
}
