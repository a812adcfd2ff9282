import { inSteps } from '../../counting/in-steps.ts'
import type { Ties } from '../../counting/majority.ts'
import { printable } from '../../edge/text/printable.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { Outcome } from '../assembly/data.ts'
import { isChoice } from '../voting/method.ts'
import {
  breakTie,
  type Ballot,
  type Electorate,
  sharesEntitled,
  decide,
  couldCarry,
} from '../voting/outcome.ts'
import { checkBallots, countBallots, readChoices } from '../parts/ballot/published.ts'
import { hasRoots, rootsIn } from '../parts/ballot/root.ts'
import { canStandDown, drawFor, standDown } from '../voting/lots.ts'
import { lotsIn } from '../voting/ranks.ts'
import { shownOf, shownOutcome } from '../voting/withheld.ts'
import type { Read } from '../model/secret.ts'
import { checkDeclared } from './declarations.ts'
import type { MinutesCheck, MinutesFacts, MinutesPoll } from './facts.ts'
import { canonical } from './hashes.ts'
import { isAdvanceRight } from './recount-advance.ts'
import { namelessPapers, withOwnCount, votersOf } from './recount-hall.ts'
import { fromTotals } from './long.ts'
import { postFindings } from './postal.ts'
import { needsWeights } from '../voting/needed.ts'
import { typedWeight, millionths } from '../../counting/shares.ts'
import { sum } from '../../counting/decimal.ts'
import { lacksTurnout, verdictOf } from '../voting/verdict.ts'
import { isNameless } from '../voting/secrecy.ts'
import { checkSeats } from './seats.ts'
import { hasWordsOfItems } from './recount-joint.ts'

type Decision = Exclude<MinutesPoll['decision'], undefined>

const isSame = (one: unknown, other: unknown): boolean => canonical(one) === canonical(other)

/** Counts a poll again from its votes or ballots, decides it again, and says what was decided. */
export async function recount(poll: MinutesPoll, facts: MinutesFacts): Promise<MinutesCheck[]> {
  const { question, answers, tally, decision, ending } = poll
  const found = (ok: boolean | null, text: string): MinutesCheck => ({
    ...{ check: 'votes', ok },
    text: `${printable(question)}: ${text}`,
  })
  if (ending === null || ending === 'aborted')
    return (ending && tally) || decision?.outcome
      ? [found(false, 'it has a result, although it was not counted')]
      : [found(null, ending ? 'aborted, without a result' : 'still under way')]
  if (!hasWordsOfItems(poll, facts.items)) return [found(false, 'its words are not those of its items')]
  if (decision?.manner === 'declared' || decision?.outcome?.declared) return [found(...checkDeclared(poll))]
  const weighed = poll.totals ? countTotals(poll) : await countVotes(poll)
  if (typeof weighed === 'string') return [found(false, weighed)]
  if (!decision?.outcome || !weighed) return [found(true, 'counted')]
  const { outcome } = decision
  if (!isAdvanceRight(facts, poll))
    return [found(false, 'the votes in advance are not those of who has voted so')]
  const by = async (ties: Ties): Promise<Outcome[]> =>
    await inSteps(() => outcomesOf(poll, decision, outcome, { ...weighed, ties, facts }), pause)
  const stored = await by(poll.standing ? 'deciding' : 'level')
  const outcomes = stored.map(shownOutcome)
  const isRight = poll.standing
    ? isSame(outcomes, [...(poll.superseded ?? []), outcome])
    : isSame(outcomes.at(-1), outcome)
  if (!isRight) return [found(false, 'the result is not that of the votes and the rule')]
  const { annulled } = poll
  const elects = outcome.carried && decision.bloc?.map((name) => printable(name)).join(', ')
  const words = decision.wordings ? outcome.carried && decision.wordings[outcome.winner ?? -1] : decision.text
  const verdict =
    verdictText(answers, decision, outcome) +
    (outcome.attendance ? attendanceText(outcome.attendance) : '') +
    (elects ? `; elected: ${elects}` : '') +
    (words ? `; on the words: ${printable(words)}` : '')
  const counted = { ...decision, answers, outcome: stored.at(-1) ?? outcome }
  const seats = await inSteps(() => checkSeats(counted, poll.item, facts.long?.incidents ?? []), pause)
  const isOldTie = !poll.standing && outcomes[0]?.tied !== (await by('deciding'))[0]?.tied
  return [
    found(
      true,
      annulled
        ? `annulled by ${printable(annulled.by)} (${printable(annulled.reason)}); it was counted, and had been ${verdict}`
        : `counted, and ${verdict}`,
    ),
    ...postFindings(facts.long, poll),
    ...(seats ? [found(...seats)] : []),
    ...(isOldTie
      ? [found(null, 'held under the rule of plenum-minutes-1 on ties: equal votes are one')]
      : []),
  ]
}

const otherNumbers = 'the numbers are not those of the votes'

/** The ballots of a poll, or what is wrong with them. A plain poll has nothing to decide, and gets null. */
async function countVotes(poll: MinutesPoll): Promise<Weighed | string | null> {
  const { answers, tally, votes, ballots, decision } = poll
  const isSecret = decision?.mode === 'secret'
  const own = isSecret ? ballots && (await readChoices(ballots)) : votes?.map(({ answer }) => answer)
  if (!own || (isSecret ? votes : ballots)) return 'its votes or ballots are missing'
  const asked = { answers, ...(decision?.election && { election: decision.election }) }
  if (!isSecret && !own.every((choice) => choice !== 'unread' && isChoice(asked, choice)))
    return 'a vote is for no answer'
  const whole = withOwnCount(poll, own)
  const nameless = whole && namelessPapers(whole)
  if (!whole || !nameless) return 'the votes in the hall are not those of who could vote there'
  const choices = [...own, ...nameless]
  const counted = countBallots(asked, choices).tally
  if (!isSame(shownOf(counted, decision?.outcome), tally) || choices.length !== poll.voters)
    return otherNumbers
  if (!decision) return null
  if (!decision.outcome) return 'its result is missing'
  if (!areElectors(poll, decision.outcome)) return 'the votes are not those of who could vote, once each'
  return weigh(whole, decision, own, nameless) ?? 'its weights are damaged, or differ in a vote without names'
}

function countTotals(poll: MinutesPoll): Weighed | string {
  const { tally, votes, ballots, hall, decision } = poll
  if (!decision?.outcome) return 'its result is missing'
  if (!isSame(tally, decision.outcome.tally)) return otherNumbers
  return (
    (!votes && !ballots && !hall && fromTotals(poll)) ||
    'valid votes of those who could vote cannot give its totals'
  )
}

function areElectors({ electors, votes, voters, present }: MinutesPoll, outcome: Outcome): boolean {
  if (voters > outcome.electors) return false
  if (!electors) return true
  const names = new Map(electors.map(({ id, name }) => [id, name]))
  return (
    names.size === present &&
    (votes ?? []).every(({ id = 0, name }) => names.get(id) === name && names.delete(id))
  )
}

type Weighed = Readonly<{ ballots: Ballot[]; electorate: Electorate }>

/** Gives each choice its weight and source. Null if the weights cannot be right: votes without names need equal ones. */
function weigh(
  poll: MinutesPoll,
  decision: Decision,
  own: readonly Read[],
  nameless: readonly Read[],
): Weighed | null {
  const { electors = [], votes, hall, present } = poll
  const { census } = decision
  const weighed = needsWeights(decision) ? electors : []
  if (!weighed.every(({ weight = '' }) => typedWeight(weight) === weight)) return null
  const weights = new Map(weighed.map(({ id, weight = '' }) => [id, millionths(weight)]))
  const papers = papersOf(poll, weights)
  if (!papers) return null
  const [common = 0n, other] = papers.each === null ? new Set(weights.values()) : [papers.each]
  const [onPaper, inAdvance] = [new Set(hall?.voters), new Set(poll.advance?.voters)]
  const named = votes?.map(({ id = 0, answer }): Ballot => ({
    choice: answer,
    weight: weights.get(id) ?? 0n,
    source: inAdvance.has(id) ? 'advance' : onPaper.has(id) ? 'hall' : 'online',
  }))
  const unnamed = [
    ...(named ? [] : own).map((choice): Ballot => ({ choice, weight: common, source: 'box' })),
    ...nameless.map((choice): Ballot => ({ choice, weight: common, source: 'hall' })),
  ]
  const shares = sum([...weights.values()])
  if ((unnamed.length > 0 && other !== undefined) || shares > sharesEntitled(census)) return null
  return {
    ballots: [...(named ?? []), ...unnamed],
    electorate: {
      heads: papers.each === null ? (present ?? 0) : papers.all,
      shares,
      hall: hall && {
        voters: votersOf(poll),
        rankings: hall.rankings,
        isHidden: hall.together !== undefined,
      },
    },
  }
}

/** The shares on each paper if members have several, and the papers of all. Null if somebody got another number than is theirs. */
function papersOf(
  { decision, ballots }: MinutesPoll,
  weights: ReadonlyMap<number, bigint>,
): { each: bigint | null; all: number } | null {
  const perPaper = decision?.census.shares?.perPaper
  if (ballots && ballots.perPaper !== perPaper) return null
  if (perPaper === undefined) return { each: null, all: weights.size }
  if (typedWeight(perPaper) !== perPaper || perPaper === '0' || !decision || !isNameless(decision))
    return null
  const each = millionths(perPaper)
  const drawn = new Map<number, bigint>()
  for (const { id } of ballots?.papers ?? []) drawn.set(id, (drawn.get(id) ?? 0n) + each)
  const areWhole = Array.from(weights).every(
    ([id, weight]) => weight % each === 0n && (drawn.get(id) ?? weight) === weight,
  )
  return areWhole ? { each, all: Number(sum([...weights.values()]) / each) } : null
}

/** Lets the page Check do other work during a long count. */
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 0))

/** The outcome at the end of the vote, and after each casting vote or lot that the rules allow. */
function outcomesOf(
  poll: MinutesPoll,
  decision: Decision,
  { tiebreak, election: elected, attendance }: Outcome,
  { ballots, electorate, ties, facts }: Weighed & { ties: Ties; facts: MinutesFacts },
): Outcome[] {
  const { election, majority, roles } = decision
  const terms = { ...decision, answers: poll.answers }
  // `isQuorumRight` holds the final attendance against the record and the electors.
  const first = {
    ...decide(terms, ballots, electorate, { rules: facts.rules, ties }),
    ...(attendance && { attendance }),
  }
  if (first.assent) return roles && couldCarry(terms, electorate) ? [first] : []
  if (!election) {
    const isAllowed =
      tiebreak?.by === majority?.tie && ['yes', 'no'].includes(roles?.[tiebreak?.answer ?? -1] ?? '')
    const broken = tiebreak && first.tied && isAllowed ? [breakTie(first, decision, tiebreak)] : []
    return [first, ...broken]
  }
  let last = first
  const outcomes = [last]
  const lots = [...(elected?.ranked ? lotsIn(elected.ranked) : (elected?.drawn ?? []))]
  const gone = [...(elected?.stoodDown ?? [])]
  while (lots.length + gone.length > 0) {
    // Only the stored stages tell in which order lots and withdrawals came.
    const next = poll.superseded?.[outcomes.length]?.election ?? elected
    const isWithdrawal =
      gone.length > 0 && (lots.length === 0 || next?.drawn.length === last.election?.drawn.length)
    const name = (isWithdrawal ? gone : lots).shift() ?? -1
    if (isWithdrawal ? !canStandDown(last, name) : !last.tied || !last.election?.runOff.includes(name)) break
    last = (isWithdrawal ? standDown : drawFor)(last, election, name)
    outcomes.push(last)
  }
  return outcomes
}

const attendanceText = ({ gone, census }: Required<Outcome>['attendance']): string =>
  `; without ${gone.length} who had gone${census.quorate ? '' : ', and without a quorum'}`

/** What the count alone has come to. */
function verdictText(answers: readonly string[], decision: Decision, outcome: Outcome): string {
  const { election, tiebreak, yes, of } = outcome
  const named = (answer: number): string => printable(answers[answer] ?? '')
  const verdict = verdictOf({ kind: decision.kind }, outcome)
  const tooFew = lacksTurnout(outcome) ? '; too few votes were cast' : ''
  if (verdict.type === 'assented') return 'adopted without objection'
  if (verdict.type === 'chosen') return `chosen by its rule: ${named(verdict.answer)}`
  if (verdict.type === 'elected') {
    const names = verdict.names.map(
      (one) => `${named(one)}${election?.drawn.includes(one) ? ' (by lot)' : ''}`,
    )
    const reopened = election?.reopened ? '; the nominations are re-opened' : tooFew
    if (names.length === 0) return `nobody is elected${reopened}`
    const isFull = names.length === decision.election?.seats
    const gone = election?.stoodDown
      ? `; withdrew after a tie: ${election.stoodDown.map(named).join(', ')}`
      : ''
    return `elected by its rule: ${names.join(', ')}${gone}${isFull ? '' : '; not every seat is filled'}${reopened}`
  }
  const result = verdict.type === 'tied' || verdict.type === 'carried' ? verdict.type : 'not carried'
  const tie = tiebreak ? `, the tie decided by ${tiebreak.by === 'lot' ? 'lot' : 'the chair'}` : ''
  const each = outcome.thresholds?.map(
    (one) => `${one.yes} of ${one.of} ${one.by} (${one.met ? 'met' : 'not met'})`,
  )
  return `${result} by its rule: ${each?.join(', ') ?? `${yes} of ${of}`}${tie}${tooFew}`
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
