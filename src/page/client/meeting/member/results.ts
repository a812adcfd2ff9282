// Compares the results that a page has shown with what the record says of them.

import { begins, postedLine, type Test, wordsOf } from '../../../../meeting/minutes/words.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Result } from '../../live/protocol.ts'
import { declaredOutcome } from '../../../../meeting/voting/declaration.ts'
import { namesOn } from '../../../../meeting/voting/marks.ts'
import { finalCensus, lacksTurnout } from '../../../../meeting/voting/verdict.ts'
import { rivalsOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { carriesPlace } from '../../../../meeting/parts/agenda/joint-words.ts'

export const plain = (text: string): string => text.replace(/\p{Bidi_Control}/gu, '')

const aborted = 'The current poll has been aborted'
/** Every poll ends with one of these lines, and its result follows. No name or title can make a whole such line. */
const endings = new Set([aborted, 'Poll has completed', 'All attendees have voted, poll has completed.'])

/** Whether the numbers of a result fit each other, so that those in the record vouch for the rest. */
function isConsistent(result: Result): boolean {
  const { tally, outcome, roles, ending } = result
  if (tally === null || ending === 'aborted') return tally === null && ending === 'aborted' && !outcome
  if (!outcome) return !tally.includes(null)
  const { election, tiebreak, carried, tied, yes, no, abstain } = outcome
  if (String(outcome.tally) !== String(tally)) return false
  if (outcome.declared) {
    const declared = declaredOutcome(outcome.declared, result, outcome.electors)
    const gist = (one: typeof outcome): string =>
      JSON.stringify([one.carried, one.winner, one.election?.elected])
    return gist(outcome) === gist(declared)
  }
  if (election) return tally.every((votes, n) => votes === (election.counts[n]?.yes ?? null))
  const sumOf = (role: string): number =>
    tally.reduce<number>((sum, votes, n) => sum + (roles?.[n] === role ? (votes ?? 0) : 0), 0)
  const decided = tiebreak ? roles?.[tiebreak.answer] === 'yes' : null
  return (
    !tally.includes(null) &&
    (!tied || carried === decided) &&
    (!roles || String([yes, no, abstain]) === String(['yes', 'no', 'abstain'].map(sumOf)))
  )
}

/** The lines on each name of an election. A verifier has no need of them, since it counts the votes again. */
function namesOf(result: Result): Test[] {
  const { outcome } = result
  if (!outcome?.election || outcome.declared) return []
  const { elected, drawn, counts, ranked } = outcome.election
  if (ranked?.tie) return [begins('The count waits for a lot; ')]
  return namesOn(result).map((name, n) => {
    const count = counts[n]
    const verdict = `${elected.includes(n) && (ranked || !drawn.includes(n)) ? 'Elected' : 'Not elected'}: ${name}`
    if (ranked) return (line) => line === verdict || line === `${verdict}, by the ranks`
    // Whoever was elected by a withdrawal was not yet when the count was told.
    if (outcome.election?.stoodDown && count)
      return (line) =>
        ['Elected', 'Not elected'].some((word) =>
          line.startsWith(`${word}: ${name}, by ${count.yes} of ${count.of} `),
        )
    return begins(count ? `${verdict}, by ${count.yes} of ${count.of} ` : `${verdict}; `)
  })
}

/** Whether the system lines of a record tell this result. */
function isTold(shown: Result, texts: readonly string[]): boolean {
  const result = { ...shown, question: plain(shown.question), answers: shown.answers.map(plain) }
  const { number, roles = null, majority = null, outcome = null, ending } = result
  const decision = number !== undefined && { decision: { number, roles, majority, outcome } }
  const tests = [...wordsOf({ ...result, ...decision }).slice(1), ...namesOf(result)]
  const ends = texts.flatMap((text, n) => (endings.has(text) ? [n] : []))
  const isAt = (end: number, n: number): boolean => {
    const after = texts.slice(end, ends[n + 1])
    return (
      texts.slice(ends[n - 1], end).includes(postedLine(result)) &&
      (texts[end] === aborted) === (ending === 'aborted') &&
      (outcome !== null || !/^Question \d+: \d+ of \d+ did not vote$/m.test(after.join('\n'))) &&
      tests.every((test) => after.some(test))
    )
  }
  const later = [
    ...(result.annulled ? [`Question ${number} is annulled`] : []),
    ...(outcome?.carried ? (shown.bloc ?? []) : []).map(
      (name) => `Elected: ${plain(name)}, by the decision on question ${number}`,
    ),
  ]
  return isConsistent(result) && later.every((line) => texts.includes(line)) && ends.some(isAt)
}

/** Whether what the agenda says of an item follows from the results. Where the page has missed a vote, it cannot tell. */
function isOutcomeOf(
  { id, outcome }: Item,
  hasRivals: boolean,
  results: readonly Result[],
  texts: readonly string[],
): boolean {
  if (!outcome) return true
  const isElected = (name: string): boolean =>
    texts.some(
      (text) => text.startsWith(`Elected: ${name}, by `) || text.endsWith(` decided the tie by lot: ${name}`),
    )
  if (outcome.verdict === 'elected') return outcome.names.map(plain).every(isElected)
  const isAnnulled = ({ number }: Result): boolean => texts.includes(`Question ${number} is annulled`)
  const isOnItem = ({ purpose, item, items }: Result): boolean =>
    purpose ? purpose !== 'side' && (items ?? [item]).includes(id) : [item, ...(items ?? [])].includes(id)
  const own = results.filter((one) => isOnItem(one) && one.outcome && !isAnnulled(one))
  const hasQuorum = ({ census, outcome: counted }: Result): boolean =>
    finalCensus(census, counted)?.quorate !== false && !(counted && lacksTurnout(counted))
  // Of questions without a purpose, any may be the one that put the item.
  const isKnown = own.length > 0 && own.every(({ purpose }) => purpose)
  const stands = isKnown ? own.findLast(hasQuorum) : undefined
  const seen = new Set(results.map(({ number }) => number))
  const isMissed = (text: string): boolean => {
    const number = Number(
      /^Question (\d+)(?:: \d+ of \d+ did not vote| is adopted without objection| is declared without a count: .*)$/.exec(
        text,
      )?.[1],
    )
    return number > (stands?.number ?? 0) && !seen.has(number)
  }
  if (texts.some(isMissed)) return true
  if (own.length === 0) return outcome.verdict === 'annulled' || outcome.verdict === 'undecided'
  if (outcome.verdict === 'voted') return !isKnown || hasRivals
  return (stands ? [stands] : own).some((one) => followsFrom(outcome, id, one))
}

function followsFrom(outcome: Required<Item>['outcome'], id: number, last: Result): boolean {
  if (!last.outcome) return false
  const { carried, winner, election } = last.outcome
  // The page may have missed how a tie was decided, and whoever declines an election holds no seat.
  if (carried === null || election || last.bloc) return true
  if (lacksTurnout(last.outcome) && outcome.verdict === 'undecided') return true
  const place = last.items?.indexOf(id) ?? -1
  const isChosen =
    last.kind === 'choice' && place !== -1 ? carriesPlace({ carried, winner, kind: 'choice' }, place) : null
  if (isChosen !== null) return outcome.verdict === (isChosen ? 'carried' : 'rejected')
  if (last.outcome.declared?.result === 'disposed') return outcome.verdict === 'disposed'
  if (last.kind === 'motion') return outcome.verdict === (carried ? 'carried' : 'rejected')
  return winner === null ? outcome.verdict === 'undecided' : outcome.names.join() === last.answers[winner]
}

/** `texts` are the system lines of the record. */
export const areTold = (
  results: readonly Result[],
  agenda: readonly Item[],
  texts: readonly string[],
): boolean =>
  results.every((result) => isTold(result, texts)) &&
  agenda.every((item) => isOutcomeOf(item, rivalsOf(agenda, item).length > 0, results, texts))
