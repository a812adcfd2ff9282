// Checks the voting list and the wording in minutes against an archive (docs/clients/result-inputs.md).

import type { Statement } from '../../../belenios/signed/statements.ts'
import { areAllOne, canBecome, canWeigh, rangeOf } from '../../../belenios/signed/weights.ts'
import type { Counted } from '../../../belenios/verify.ts'
import { inShares, millionths } from '../../../counting/shares.ts'
import { withoutDirections } from '../../../hub/text.ts'
import type { Census } from '../../assembly/data.ts'
import type { Finding } from '../../minutes/check-file.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { isWeighed } from '../../voting/needed.ts'
import { sharesEntitled } from '../../voting/outcome.ts'

/** A chair who has only a casting vote is on the voting list, and has no credential. */
export const votersIn = ({ entitled, polls }: MinutesFacts): number =>
  entitled - (polls[0]?.decision?.census.presiding ? 1 : 0)

/** The shares of one unit of weight. Without `perPaper` all who have shares that count have the same. */
export function unitOf(census: Census): bigint {
  const { perPaper } = census.shares ?? {}
  return perPaper === undefined
    ? sharesEntitled(census) / BigInt(Math.max(1, census.entitled - (census.presiding ? 1 : 0)))
    : millionths(perPaper)
}

/** How the number of voters has changed since the signing: until the opening, and then for each member. */
function changesSince({ voters }: Statement, facts: MinutesFacts): number[] {
  const byMember = new Map<number | string, number>()
  for (const { name, id = name, isEntitled } of facts.rollChanges)
    byMember.set(id, (byMember.get(id) ?? 0) + (isEntitled ? 1 : -1))
  const later = [...byMember.values()]
  return [later.reduce((rest, change) => rest - change, votersIn(facts) - voters), ...later]
}

function areSharesRight(
  facts: MinutesFacts,
  census: Census,
  counted: Counted,
  setup: Statement | null,
): boolean {
  const { weights, shares: stated } = counted
  const unit = unitOf(census)
  const voters = votersIn(facts)
  const total = unit === 0n ? BigInt(voters) : sharesEntitled(census) / unit
  if (total * unit !== sharesEntitled(census) || !canWeigh(weights, voters, total)) return false
  if (!stated) return true
  return millionths(stated.unit) === unit && (!setup || canBecome(stated, changesSince(setup, facts), total))
}

/** Returns what is wrong with the voters and their weights, or null. */
export function faultOfVoters(facts: MinutesFacts, counted: Counted, setup: Statement | null): string | null {
  const decisions = facts.polls.flatMap(({ decision }) => decision ?? [])
  const hasWeights = !areAllOne(rangeOf(counted.weights))
  const chair = decisions[0]?.census.presiding?.member
  for (const decision of decisions) {
    const { census, barred } = decision
    if (barred.length > 0 || census.class || census.barredGuests || census.presiding?.member !== chair)
      return 'The minutes leave voters out of a question, which a secret vote cannot do'
    if (hasWeights !== (census.shares?.perPaper !== undefined) || (hasWeights && !isWeighed(decision)))
      return "The archive's credentials are not weighted as the minutes say"
    if (isWeighed(decision) && !areSharesRight(facts, census, counted, setup))
      return "The minutes' shares, or their unit, are not those of the archive"
  }
  return null
}

const isSameText = (one = '', other = ''): boolean => withoutDirections(one) === withoutDirections(other)

/** Whether the title, and each question's heading and text, are printed as the tellers read them. */
export function hasSignedWords(
  { meeting, polls, items }: MinutesFacts,
  { name }: Counted,
  setup: Statement,
): boolean {
  const areSigned = polls.map(({ item, standing, decision }, at) => {
    if (decision?.text !== undefined || decision?.wordings) return false
    const { question, text } = setup.ballot.questions[at] ?? {}
    const printed = items.find(({ id }) => id === item)
    const texts = [printed?.text, printed?.moved ?? text, standing?.text ?? text]
    return isSameText(printed?.title, question) && texts.every((one) => isSameText(one, text))
  })
  return isSameText(meeting.name, name) && areSigned.every(Boolean)
}

/** Says where the base of a majority or of a turnout is not what the tellers signed. */
export function unsignedBase(facts: MinutesFacts, { shares }: Counted, setup: Statement): Finding[] {
  const decisions = facts.polls.flatMap(({ decision }) => decision ?? [])
  const weighed = decisions.filter(isWeighed)
  const doubts: string[] = []
  if (votersIn(facts) !== setup.voters)
    doubts.push(`the change from ${setup.voters} voters to ${votersIn(facts)}`)
  for (const { census } of weighed) {
    const now = inShares(sharesEntitled(census))
    const signed = shares && inShares(shares.total * millionths(shares.unit))
    if (signed === null)
      doubts.push(`that the voters hold ${now} shares, in units of ${inShares(unitOf(census))}`)
    else if (signed !== now) doubts.push(`the change from ${signed} shares to ${now}`)
  }
  if (decisions.some((one) => !isWeighed(one) && one.census.turnout?.shares !== undefined))
    doubts.push('the turnout in shares of a question that counts heads')
  return Array.from(new Set(doubts), (doubt) => ({
    check: 'base',
    ok: null,
    text: `Not signed by the tellers: ${doubt}`,
  }))
}
