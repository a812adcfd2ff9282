import type { Poll } from '../model/poll.ts'
import type { Question } from '../model/question.ts'
import type { Census, Choice, Election, Mandate, Outcome, Tiebreak } from './data.ts'
import { markedIn } from '../election/marks.ts'
import { isRanked, rankingText } from '../election/ranks.ts'
import type { MemberId } from '../model/member.ts'
import { countedIn } from './census.ts'
import type { Majority, Threshold } from './rules.ts'

/** The wording of each base of a majority. Pages in other languages recognize these exact words. */
export const bases: Readonly<Record<Majority['base'], string>> = {
  decided: 'the yes and no votes',
  cast: 'all votes with abstentions',
  present: 'those present or represented',
  entitled: 'all entitled members',
}

const maxLine = 10_000

export const tieLine = ({ name, by, answer }: Tiebreak, answers: readonly string[]): string =>
  `${name} decided the tie ${by === 'lot' ? 'by lot' : 'as the chair'}: ${answers[answer] ?? ''}`

/** Formats a percentage, truncated to one decimal: two thirds are not 66.7 %. */
export function percent(part: number, of: number): string {
  const thousandths = of === 0 ? 0 : Math.floor((part * 1000) / of)
  return `${Math.floor(thousandths / 10)}.${thousandths % 10} %`
}

/** Returns the line that says how many count towards the quorum, and whether it is met. */
export function censusLine(census: Census): string {
  const { entitled, represented, needed, quorate, call, presentAlone } = census
  const here = countedIn(census)
  const part = `${here} of ${entitled} (${percent(here, entitled)})`
  const counted = presentAlone
    ? `Present: ${part}; represented, and not counted: ${represented}`
    : `Present or represented: ${part}, ${represented} of them represented`
  if (needed === 0) return `${counted}; ${call === 2 ? 'second call: ' : ''}no quorum is needed`
  if (quorate && here < needed) return `${counted}; the quorum of the opening holds`
  return `${counted}; at least ${needed} are needed: there is ${quorate ? 'a' : 'no'} quorum`
}

export const rollLine = (entitled: number): string => `Members on the roll: ${entitled}`

export const partText = ({ need, atLeast }: Threshold): string =>
  `${atLeast ? 'at least' : 'more than'} ${need.join('/')}`

/** Returns the lines that announce a question's rule before voting starts. */
export function ruleLines({
  number,
  majority,
  electors,
}: Pick<Question, 'number' | 'majority'> & { electors: { size: number } }): string[] {
  const voters = `may vote: ${electors.size}`
  if (!majority) return [`Question ${number} is decided by the most votes; ${voters}`]
  const { minimum } = majority
  return [
    `Question ${number} needs ${partText(majority)} of ${bases[majority.base]}; ${voters}`,
    ...(minimum
      ? [`Question ${number} also needs the yes of ${partText(minimum)} of ${bases.entitled}`]
      : []),
  ]
}

/** Returns the lines that state a question's outcome and its arithmetic. */
export function outcomeLines(
  { number, majority, roles }: Pick<Question, 'number' | 'majority' | 'roles'>,
  answers: readonly string[],
  outcome: Outcome,
): string[] {
  const { carried, tied, yes, no, abstain, notVoted, electors, of, needed, winner, minimum } = outcome
  const turnout = `Question ${number}: ${notVoted} of ${electors} did not vote`
  if (!majority) {
    const won =
      winner === null ? 'No answer has the most votes' : `Chosen: ${answers[winner]}, with the most votes`
    return [turnout, won]
  }
  const share = `${yes} of ${of} (${percent(yes, of)}), ${needed} needed of ${bases[majority.base]}`
  const sums = minimum
    ? [turnout, `Of all entitled members ${yes} were for it, ${minimum.needed} needed`]
    : [turnout]
  if (winner !== null) return [...sums, `Chosen: ${answers[winner]}, by ${share}`]
  if (!roles) return [...sums, `No answer has the majority: ${share}`]
  if (tied) {
    const split = yes === no ? `${yes} yes, ${no} no` : `${yes} yes of ${of} votes with abstentions`
    return [...sums, `Tied: ${split}; ${majority.tie === 'lot' ? 'the lot' : 'the chair'} decides`]
  }
  return [...sums, `${carried ? 'Carried' : 'Not carried'}: ${share}; abstentions: ${abstain}`]
}

/** Lists `items` after `begin`, split into lines no longer than a member's message. */
export function listLines(begin: string, items: readonly string[]): string[] {
  const lines: string[] = []
  let line = ''
  for (const item of items) {
    if (line !== '' && begin.length + line.length + 2 + item.length > maxLine) {
      lines.push(begin + line)
      line = ''
    }
    line += line === '' ? item : `, ${item}`
  }
  return line === '' ? lines : [...lines, begin + line]
}

/** Lists each mandate's holder and principal, for `listLines`. */
export const heldVotes = (mandates: Iterable<Pick<Mandate, 'holderName' | 'principalName'>>): string[] =>
  Array.from(mandates, ({ holderName, principalName }) => `${holderName} (for ${principalName})`)

/** The lines that list each voter's answer or marks; `by`: the holder who cast the vote for them. */
export function votersLines(
  answers: readonly string[],
  votes: readonly { name: string; answer: Choice; by: string | null }[],
  election?: Election,
): string[] {
  const voterOf = ({ name, by }: (typeof votes)[number]): string =>
    by === null ? name : `${by} (for ${name})`
  const list = (begin: string, isOne: (choice: Choice) => boolean): string[] =>
    listLines(`${begin}: `, votes.filter(({ answer }) => isOne(answer)).map(voterOf))
  const blank = list('Blank papers', (choice) => typeof choice !== 'number' && markedIn(choice) === 0)
  if (isRanked(election?.method)) {
    const rankings = new Map<string, string[]>()
    for (const vote of votes) {
      const text = typeof vote.answer === 'number' ? '' : rankingText(answers, vote.answer)
      if (text !== '' && !rankings.get(text)?.push(voterOf(vote))) rankings.set(text, [voterOf(vote)])
    }
    return [...[...rankings].flatMap(([text, voters]) => listLines(`Ranking ${text}: `, voters)), ...blank]
  }
  const has = (choice: Choice, index: number, mark: 1 | -1): boolean =>
    typeof choice === 'number' ? choice === index && mark === 1 : choice[index] === mark
  return [
    ...answers.flatMap((answer, index) => [
      ...list(`Votes for ${answer}`, (choice) => has(choice, index, 1)),
      ...list(`Votes against ${answer}`, (choice) => has(choice, index, -1)),
    ]),
    ...blank,
  ]
}

/** The same lines as `votersLines`, for a hidden vote that has ended. */
export function disclosureLines(
  { answers, votes }: Pick<Poll, 'answers' | 'votes'>,
  { casters, election }: Question,
  nameOf: (member: MemberId) => string,
): string[] {
  const named = Array.from(votes, ([member, answer]) => {
    const caster = casters.get(member)
    return { name: nameOf(member), answer, by: caster === undefined ? null : nameOf(caster) }
  })
  return votersLines(answers, named, election)
}
