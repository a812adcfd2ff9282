import { cutPart } from '../results.ts'
import type { Answers, Base, Census, Majority, Outcome, QuestionRules, Rules } from './protocol.ts'
import type { AssemblyTexts } from './texts/texts.ts'

const cut = (votes: number, of: number, { percent }: AssemblyTexts): string => percent(cutPart(votes, of))

export const shareOf = (
  { need, atLeast, base }: Pick<Majority, 'need' | 'atLeast' | 'base'>,
  texts: AssemblyTexts,
  kind: QuestionRules['kind'] = 'motion',
): string => `${texts.share(need, atLeast)} ${texts.ofBase[named(kind, base)]}`

/** Nobody abstains in a choice. */
const named = (kind: QuestionRules['kind'], base: Base | null): Base | 'votes' =>
  base === null || (kind === 'choice' && (base === 'decided' || base === 'cast')) ? 'votes' : base

/** Returns the number of members who count towards the quorum. */
export const hereOf = (
  { present, represented }: Pick<Census, 'present' | 'represented'>,
  { quorum }: Pick<Rules, 'quorum'>,
): number => (quorum?.represented === false ? present : present + represented)

/** Only a majority of more than half of the votes cast can end in a tie. */
export const canTie = ({ need, atLeast, base }: Majority): boolean =>
  need[0] * 2 === need[1] && !atLeast && (base === 'decided' || base === 'cast')

/** Explains a question's decision rule to voters. */
export function ruleSentence(
  { kind, roles, majority, answers }: Pick<QuestionRules, 'kind' | 'roles' | 'majority'> & Answers,
  texts: AssemblyTexts,
): string {
  if (!majority) return texts.mostWins
  const share = shareOf(majority, texts, kind)
  const { minimum, tie } = majority
  const yes = answers[roles?.indexOf('yes') ?? -1]
  return [
    kind === 'choice' || yes === undefined ? texts.oneNeeds(share) : texts.needs(yes, share),
    ...(minimum ? [texts.besides(shareOf({ ...minimum, base: 'entitled' }, texts))] : []),
    ...(kind === 'motion' && canTie(majority) ? [texts.ties[tie]] : []),
  ]
    .filter((sentence) => sentence !== '')
    .join(' ')
}

/** Describes a question's outcome with its arithmetic. */
export function outcomeSentence(
  { kind, answers, majority }: Pick<QuestionRules, 'kind' | 'majority'> & Answers,
  outcome: Outcome,
  texts: AssemblyTexts,
): string {
  const { carried, tally, yes, no, of, base, needed, tiebreak, minimum } = outcome
  const verdict = verdictOf(kind, outcome, answers, texts)
  if (tiebreak) {
    const answer = answers[tiebreak.answer] ?? ''
    return `${verdict}. ${tiebreak.by === 'lot' ? texts.drawn(answer) : texts.decidedBy(tiebreak.name, answer)}`
  }
  if (of === 0) return `${verdict}: ${texts.nobodyVoted}.`
  const sum = texts.sum(yes, of, texts.base[named(kind, base)], cut(yes, of, texts))
  if (carried === null)
    return `${verdict}: ${yes === no ? texts.equal(yes) : sum}. ${texts.decides[majority?.tie ?? 'chair']}`
  const besides = minimum ? `, ${texts.andOfAll(minimum.needed)}` : ''
  const counted = base ? `${sum}; ${texts.wereNeeded(needed)}${besides}` : sum
  if (kind === 'motion' || carried) return `${verdict}: ${counted}.`
  const leaders = answers.filter((_, index) => tally[index] === yes)
  return `${verdict}. ${texts.leads(leaders, counted)}.`
}

/** Returns the outcome in a word or two. */
export function verdictOf(
  kind: QuestionRules['kind'],
  { carried, winner }: Outcome,
  answers: readonly string[],
  texts: AssemblyTexts,
): string {
  if (carried === null) return texts.tied
  if (kind === 'motion') return carried ? texts.carried : texts.notCarried
  return carried && winner !== null ? texts.wins(answers[winner] ?? '') : texts.noWinner
}

/** Explains the rules, one sentence each. */
export function explain(
  { quorum, call, mandates, majorities, latecomersVote, secretVotes }: Rules,
  texts: AssemblyTexts,
): string[] {
  const words = texts.explain
  const { ordinary } = majorities
  const { need, atLeast = true, persons } = quorum ?? {}
  const shares = [...(need ? [texts.share(need, atLeast)] : []), ...(persons ? [words.atLeast(persons)] : [])]
  const keepsQuorum = Object.values(majorities).some(({ quorumAtSecondCall }) => quorumAtSecondCall)
  return [
    ...(call === 2
      ? [words.secondCall, ...(keepsQuorum ? [words.butSomeQuorum] : [])]
      : quorum
        ? shares.map((share) => words.quorum(share, quorum.at === 'opening'))
        : [words.noQuorum]),
    ...(ordinary ? [words.ordinary(shareOf(ordinary, texts))] : []),
    mandates.allowed ? words.proxies(mandates.perHolder) : words.noProxies,
    latecomersVote ? words.latecomers : words.noLatecomers,
    ...(secretVotes ? [words.secretVotes] : []),
  ].map((sentence) => sentence.charAt(0).toUpperCase() + sentence.slice(1))
}

const dayMs = 86_400_000

/** Warns if a second call on `date` (YYYY-MM-DD) is earlier or later than the rules allow. */
export function secondCallWarning(
  { call, firstCallDate, secondCall }: Rules,
  date: string,
  texts: AssemblyTexts,
): string | null {
  if (call !== 2 || !secondCall || !firstCallDate) return null
  const days = (Date.parse(date) - Date.parse(firstCallDate)) / dayMs
  const [min, max] = secondCall.days
  return days < min || days > max ? texts.own.untimely(days, min, max) : null
}
