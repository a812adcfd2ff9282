import { inSteps } from '../../counting/in-steps.ts'
import { weightsIn, withPaperSharesIn } from './recount-shares.ts'
import { asOne, type Weights } from '../voting/thresholds.ts'
import type { Ties } from '../../counting/majority.ts'
import { printable } from '../../edge/printable.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { Choice, Outcome } from '../assembly/data.ts'
import { isChoice } from '../voting/method.ts'
import { breakTie, outcomeOf, withUnread } from '../voting/outcome.ts'
import { checkBallots, countBallots, readChoices } from '../ballot/published.ts'
import { hasRoots, rootsIn } from '../ballot/root.ts'
import { drawFor } from '../voting/lots.ts'
import { lotsIn } from '../voting/ranks.ts'
import { markWithheld, shownOf, shownOutcome } from '../voting/withheld.ts'
import type { Read } from '../model/secret.ts'
import type { MinutesCheck, MinutesFacts, MinutesPoll } from './facts.ts'
import { canonical } from './hashes.ts'
import { namelessPapers, withHallIn, withOwnCount } from './recount-hall.ts'

type Decision = Exclude<MinutesPoll['decision'], undefined>

const isSame = (one: unknown, other: unknown): boolean => canonical(one) === canonical(other)

/** Counts a poll again from its votes or ballots, decides it again, and says what was decided. */
export async function recount(poll: MinutesPoll, facts: MinutesFacts): Promise<MinutesCheck[]> {
  const { question, answers, tally, votes, ballots, decision, ending } = poll
  const found = (ok: boolean | null, text: string): MinutesCheck => ({
    ...{ check: 'votes', ok },
    text: `${printable(question)}: ${text}`,
  })
  if (ending === null || ending === 'aborted')
    return (ending && tally) || decision?.outcome
      ? [found(false, 'it has a result, although it was not counted')]
      : [found(null, ending ? 'aborted, without a result' : 'still under way')]
  const isSecret = decision?.mode === 'secret'
  const own = isSecret ? ballots && (await readChoices(ballots)) : votes?.map(({ answer }) => answer)
  if (!own || (isSecret ? votes : ballots)) return [found(false, 'its votes or ballots are missing')]
  const asked = { answers, ...(decision?.election && { election: decision.election }) }
  if (!isSecret && !own.every((choice) => choice !== 'unread' && isChoice(asked, choice)))
    return [found(false, 'a vote is for no answer')]
  const whole = withOwnCount(poll, own)
  const nameless = whole && namelessPapers(whole)
  if (!whole || !nameless)
    return [found(false, 'the votes in the hall are not those of who could vote there')]
  const choices = [...own, ...nameless]
  const counted = countBallots(asked, choices).tally
  if (!isSame(shownOf(counted, decision?.outcome), tally) || choices.length !== poll.voters)
    return [found(false, 'the numbers are not those of the votes')]
  if (!decision) return [found(true, 'counted')]
  const { outcome } = decision
  if (!outcome) return [found(false, 'its result is missing')]
  if (!areElectors(poll, outcome))
    return [found(false, 'the votes are not those of who could vote, once each')]
  const weights = weightsIn(poll, choices.filter((choice) => choice !== 'unread').length)
  if (weights === null) return [found(false, 'its weights are damaged, or differ in a vote without names')]
  const by = async (ties: Ties): Promise<Outcome[]> =>
    await inSteps(() => outcomesOf(whole, decision, outcome, { choices, ties, facts, weights }), pause)
  const outcomes = await by(poll.standing ? 'deciding' : 'level')
  const isRight = poll.standing
    ? isSame(outcomes, [...(poll.superseded ?? []), outcome])
    : isSame(outcomes.at(-1), outcome)
  if (!isRight) return [found(false, 'the result is not that of the votes and the rule')]
  const isOldTie = !poll.standing && outcomes[0]?.tied !== (await by('deciding'))[0]?.tied
  return [
    found(true, `counted, and ${verdictOf(answers, outcome)}`),
    ...(isOldTie
      ? [found(null, 'held under the rule of plenum-minutes-1 on ties: equal votes are one')]
      : []),
  ]
}

function areElectors({ electors, votes, voters, present }: MinutesPoll, outcome: Outcome): boolean {
  if (present !== outcome.electors || voters > present) return false
  if (!electors) return true
  const names = new Map(electors.map(({ id, name }) => [id, name]))
  return (
    names.size === present &&
    (votes ?? []).every(({ id = 0, name }) => names.get(id) === name && names.delete(id))
  )
}

/** Lets the server, or the page Check, do other work during a long count. */
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 0))

/** The outcome at the end of the vote, and after each casting vote or lot that the rules allow. */
function outcomesOf(
  poll: MinutesPoll,
  decision: Decision,
  { electors: size, tiebreak, election: elected }: Outcome,
  {
    choices,
    ties,
    facts,
    weights,
  }: { choices: readonly Read[]; ties: Ties; facts: MinutesFacts; weights: Weights | undefined },
): Outcome[] {
  const { election, majority, roles } = decision
  const terms = { ...decision, answers: poll.answers, electors: { size } }
  const read: (Choice | null)[] = choices.filter((choice) => choice !== 'unread')
  const counted = withUnread(outcomeOf(terms, read, ties, weights), choices.length - read.length)
  const first = withPaperSharesIn(poll, withHallIn(poll, counted))
  if (first.assent) {
    const allYes = Array.from({ length: size }, () => roles?.indexOf('yes') ?? 0)
    return roles && outcomeOf(terms, allYes, ties, asOne(weights)).carried ? [first] : []
  }
  if (!election) {
    const isAllowed =
      tiebreak?.by === majority?.tie && ['yes', 'no'].includes(roles?.[tiebreak?.answer ?? -1] ?? '')
    const broken = tiebreak && first.tied && isAllowed ? [breakTie(first, decision, tiebreak)] : []
    return [first, ...broken].map(shownOutcome)
  }
  let last = markWithheld(first, facts.rules)
  const outcomes = [last]
  for (const name of elected?.ranked ? lotsIn(elected.ranked) : (elected?.drawn ?? []))
    if (last.tied && last.election?.runOff.includes(name))
      outcomes.push((last = drawFor(last, election, name)))
  return outcomes.map(shownOutcome)
}

function verdictOf(answers: readonly string[], outcome: Outcome): string {
  const { carried, election, winner, tiebreak, yes, of } = outcome
  const named = (answer: number): string => printable(answers[answer] ?? '')
  if (outcome.assent) return 'adopted without objection'
  if (election) {
    const names = election.elected.map(
      (one) => `${named(one)}${election.drawn.includes(one) ? ' (by lot)' : ''}`,
    )
    if (names.length === 0) return 'nobody is elected'
    return `elected by its rule: ${names.join(', ')}${carried ? '' : '; not every seat is filled'}`
  }
  if (winner !== null) return `chosen by its rule: ${named(winner)}`
  const result = carried === null ? 'tied' : carried ? 'carried' : 'not carried'
  const tie = tiebreak ? `, the tie decided by ${tiebreak.by === 'lot' ? 'lot' : 'the chair'}` : ''
  const each = outcome.thresholds?.map(
    (one) => `${one.yes} of ${one.of} ${one.by} (${one.met ? 'met' : 'not met'})`,
  )
  return `${result} by its rule: ${each?.join(', ') ?? `${yes} of ${of}`}${tie}`
}

/**
 * Checks the ballots as "plenum verify" does with their own list, that they were cast on this question, and that they
 * have the root that the record names, if any. `said` are the record's system lines.
 */
export async function checkSecret(
  poll: MinutesPoll,
  { meeting }: MinutesFacts,
  said: readonly string[],
): Promise<MinutesCheck> {
  const { id, question, answers, ballots, decision, present, electors } = poll
  const check = 'ballots'
  const checked = await checkBallots(JSON.stringify(ballots))
  const wrong = checked?.checks.filter(({ ok }) => ok === false).map(({ text }) => text) ?? ['there are none']
  const words = [ballots?.question ?? '', ...(ballots?.answers ?? [])].map(withoutDirections)
  const mayVote = new Set(electors?.map((one) => one.id))
  const isThis =
    isSame(
      [ballots?.meeting, ballots?.poll, words, ballots?.election ?? null, ballots?.electors],
      [meeting.id, id, [question, ...answers], decision?.election ?? null, present],
    ) &&
    (!electors || ballots?.papers.every((paper) => mayVote.has(paper.id)))
  if (!isThis) wrong.push('they are not those of this question and its voters')
  if (checked?.list && !(await hasRoots(checked.list, rootsIn(said, Number(decision?.number)))))
    wrong.push('they have not the root that the record names')
  return wrong.length === 0
    ? { check, ok: true, text: `${printable(question)}: each ballot is right` }
    : { check, ok: false, text: `${printable(question)}: ballots ${['are wrong', ...wrong].join('; ')}` }
}
