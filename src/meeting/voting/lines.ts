import { sharesCensusLine, thresholdLines } from './threshold-lines.ts'
import type {
  Annulment,
  Census,
  Choice,
  Election,
  Mandate,
  Outcome,
  Tiebreak,
  QuestionTerms,
} from '../assembly/data.ts'
import { markedIn } from './marks.ts'
import { isRanked, rankingText } from './ranks.ts'
import type { MemberId } from '../model/member.ts'
import { countedIn } from './census.ts'
import type { Threshold } from '../assembly/rules.ts'
import type { LineValues } from '../model/line-codes.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import type { Listed } from '../model/wording.ts'
import { verdictOf } from './verdict.ts'
import type { CastVote } from '../model/facts.ts'

export const tieLine = ({ name, by, answer }: Tiebreak, answers: readonly string[]): SystemLine =>
  systemLine('tieDecided', { by: name, how: by, answer: answers[answer] ?? '' })

/** The line that says why a question is annulled. */
export const annulmentLine = (number: number, { by, reason, replacedBy }: Annulment): SystemLine =>
  replacedBy
    ? systemLine('declarationReplaced', { number, later: replacedBy })
    : systemLine('annulledFor', { number, by, reason })

/** A percentage, truncated to one decimal: two thirds are not 66.7 %. */
export const percent = (part: number, of: number): number =>
  of === 0 ? 0 : Math.floor((part * 1000) / of) / 10

/** Returns the line that says how many count towards the quorum, and whether it is met. */
export function censusLine(census: Census): SystemLine {
  const byShares = sharesCensusLine(census)
  if (byShares) return byShares
  const { entitled, present, represented, advance, needed, quorate, call, presentAlone } = census
  const here = countedIn(census)
  const counted = { here, entitled, percent: percent(here, entitled), represented }
  const waiver = needed === 0 ? (call === 2 ? 'secondCall' : 'none') : quorate && here < needed && 'opening'
  const verdict = { needed, quorum: quorate ? 'met' : 'missed' } as const
  if (advance)
    return waiver
      ? systemLine('advanceCensusWaived', { ...counted, present, advance, waiver })
      : systemLine('advanceCensus', { ...counted, present, advance, ...verdict })
  const code = presentAlone ? 'presentCensus' : 'census'
  return waiver
    ? systemLine(`${code}Waived`, { ...counted, waiver })
    : systemLine(code, { ...counted, ...verdict })
}

const partOf = ({ need: [numerator, denominator], atLeast }: Threshold) =>
  ({ bound: atLeast ? 'atLeast' : 'above', numerator, denominator }) as const

export type Base = LineValues<'byMajority'>['base']

/** Returns the lines that announce a question's rule before voting starts. An election may have another `base`. */
export function ruleLines(
  { number, majority, electors }: Pick<QuestionTerms, 'number' | 'majority'> & { electors: { size: number } },
  base?: Base,
): SystemLine[] {
  const asked = { number, electors: electors.size }
  if (!majority) return [systemLine('byMostVotes', asked)]
  const { minimum, by, and } = majority
  return [
    by === 'shares'
      ? systemLine('byShares', { ...asked, ...partOf(majority), pool: majority.base })
      : systemLine('byMajority', { ...asked, ...partOf(majority), base: base ?? majority.base }),
    ...(and?.by === 'shares' ? [systemLine('alsoByShares', { number, ...partOf(and), pool: and.base })] : []),
    ...(and && and.by !== 'shares'
      ? [systemLine('alsoByHeads', { number, ...partOf(and), base: and.base })]
      : []),
    ...(minimum ? [systemLine('byMinimum', { number, ...partOf(minimum) })] : []),
  ]
}

export const turnoutLine = (number: number, { notVoted, electors }: Outcome): SystemLine =>
  systemLine('turnout', { number, silent: notVoted, electors })

/** Returns the lines that state a question's outcome and its arithmetic. */
export function outcomeLines(
  question: Pick<QuestionTerms, 'number' | 'kind' | 'majority'>,
  answers: readonly string[],
  outcome: Outcome,
): SystemLine[] {
  const { number, majority } = question
  const { yes, no, abstain, of, needed, minimum } = outcome
  const turnout = turnoutLine(number, outcome)
  if (outcome.thresholds) return [turnout, ...thresholdLines(question, answers, outcome)]
  const verdict = verdictOf({ kind: question.kind }, outcome)
  const won = verdict.type === 'chosen' && { answer: answers[verdict.answer] ?? '' }
  if (!majority) return [turnout, won ? systemLine('chosenByMost', won) : systemLine('noneHasMost')]
  const share = { yes, of, percent: percent(yes, of), needed, base: majority.base }
  const sums = minimum ? [turnout, systemLine('minimum', { yes, needed: minimum.needed })] : [turnout]
  if (won) return [...sums, systemLine('chosen', { ...won, ...share })]
  if (verdict.type === 'none') return [...sums, systemLine('noneHasMajority', share)]
  if (verdict.type !== 'tied')
    return [...sums, systemLine(verdict.type === 'carried' ? 'carried' : 'notCarried', { ...share, abstain })]
  const decider = majority.tie === 'lot' ? 'lot' : 'chair'
  return [
    ...sums,
    yes === no
      ? systemLine('tied', { yes, no, decider })
      : systemLine('tiedWithAbstentions', { yes, of, decider }),
  ]
}

type Parties = Pick<Mandate, 'holderName' | 'principalName'>

export const partiesOf = ({ principalName, holderName }: Parties): LineValues<'proxyGiven'> => ({
  principal: principalName,
  holder: holderName,
})

/** Lists each mandate's holder and principal, for `listLines`. */
export const heldVotes = (mandates: Iterable<Parties>): Listed[] =>
  Array.from(mandates, ({ holderName, principalName }) => ({ name: holderName, for: principalName }))

/** The lines that list each voter's answer or marks; `by`: the holder who cast the vote for them. */
export function votersLines(
  answers: readonly string[],
  votes: readonly { name: string; answer: Choice; by: string | null }[],
  election?: Election,
): SystemLine[] {
  const voterOf = ({ name, by }: (typeof votes)[number]): Listed =>
    by === null ? name : { name: by, for: name }
  const who = (isOne: (choice: Choice) => boolean): Listed[] =>
    votes.filter(({ answer }) => isOne(answer)).map(voterOf)
  const list = (
    code: 'ranking' | 'votesFor' | 'votesAgainst',
    answer: string,
    voters: Listed[],
  ): SystemLine[] => listLines(voters, (people) => systemLine(code, { answer, people }))
  const blank = listLines(
    who((choice) => typeof choice !== 'number' && markedIn(choice) === 0),
    (people) => systemLine('votesBlank', { people }),
  )
  if (isRanked(election?.method)) {
    const rankings = new Map<string, Listed[]>()
    for (const vote of votes) {
      const text = typeof vote.answer === 'number' ? '' : rankingText(answers, vote.answer)
      if (text !== '' && !rankings.get(text)?.push(voterOf(vote))) rankings.set(text, [voterOf(vote)])
    }
    return [...[...rankings].flatMap(([text, voters]) => list('ranking', text, voters)), ...blank]
  }
  const marking = (index: number, mark: 1 | -1): Listed[] =>
    who((choice) => (typeof choice === 'number' ? choice === index && mark === 1 : choice[index] === mark))
  return [
    ...answers.flatMap((answer, index) => [
      ...list('votesFor', answer, marking(index, 1)),
      ...list('votesAgainst', answer, marking(index, -1)),
    ]),
    ...blank,
  ]
}

/** Votes with the names of their members and holders, for `votersLines`. */
export const namedIn = (
  cast: readonly CastVote[],
  nameOf: (member: MemberId) => string,
): Parameters<typeof votersLines>[1] =>
  cast.map(({ member, answer, by = member }) => ({
    name: nameOf(member),
    answer,
    by: by === member ? null : nameOf(by),
  }))
