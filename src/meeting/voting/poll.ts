import type { PlainTerms, PackedPoll, Poll, Question, PollEnding, PollResult } from '../model/poll.ts'
import type { Roll } from '../model/assembly.ts'
import type { Millis } from '../../hub/telling.ts'
import {
  newLedger,
  enter,
  enterHall,
  enterCast,
  enterDrawn,
  castIn,
  hallVoteOf,
  enterPresent,
} from './ledger.ts'
import { weightOf } from './weights.ts'
import type { PackedQuestion } from '../model/question.ts'
import type { QuestionTerms, Choice, Outcome } from '../assembly/data.ts'
import { namelessOf } from './totals.ts'
import { type Ballot, decide } from './outcome.ts'
import { declaredOutcome } from './declaration.ts'
import type { Entry } from '../model/ledger.ts'
import { countChoices } from './method.ts'
import type { Rules } from '../assembly/rules.ts'
import { sum } from '../../counting/decimal.ts'
import { hasFewOnPaper } from './secrecy.ts'
import { shownOutcome } from './withheld.ts'
import { papersInAll, papersInHall, perPaperIn } from './several-papers.ts'
import { wordsIn } from './words.ts'

const plain: PlainTerms = {
  number: 0,
  kind: 'plain',
  mode: 'named',
  roles: null,
  majority: null,
  repeats: null,
  barred: [],
}

/** Builds a running poll. The roll has the weights of its votes. */
export function unpackPoll(
  { endsInMs, votes, assembly, ...asked }: PackedPoll,
  roll: Roll | null,
  now: Millis,
): Poll {
  const poll: Poll = {
    ...asked,
    endsAt: now + endsInMs,
    ledger: newLedger(assembly?.held),
    ...(assembly ? termsOf(assembly) : plain),
  }
  const { electors = [], present = [], casters, hall, secret } = assembly ?? {}
  for (const member of electors) enter(poll, member, weightOf(roll, member))
  for (const member of present) enterPresent(poll.ledger, member)
  if (assembly) poll.isPastDeadline = endsInMs <= 0
  if (assembly?.isTimeUp) poll.isTimeUp = true
  if (assembly) poll.expected = new Set()
  if (assembly?.signs) poll.signs = new Map(assembly.signs)
  if (assembly?.finding) poll.finding = assembly.finding
  if (assembly?.leftOut) poll.leftOut = assembly.leftOut
  if (hall) enterHall(poll, hall)
  const holders = new Map(casters)
  for (const [member, answer] of votes) enterCast(poll, { member, answer, by: holders.get(member) ?? member })
  if (!secret) return poll
  for (const paper of secret.papers) enterDrawn(poll.ledger, paper)
  const papers = new Map(secret.papers.map((paper) => [paper.member, paper]))
  poll.secret = { ...secret, papers, urn: new Map(secret.urn.map((ballot) => [ballot.hash, ballot])) }
  return poll
}

export function packPoll(poll: Poll, now: Millis): PackedPoll {
  const { id, question, answers, endsAt, ledger, secret, hall } = poll
  const cast = castIn(ledger)
  const packed: PackedPoll = {
    id,
    question,
    answers,
    votes: cast.map(({ member, answer }) => [member, answer]),
    endsInMs: endsAt - now,
    ...(poll.isWaitTold && { isWaitTold: true }),
  }
  if (poll.kind === 'plain') return packed
  const assembly: PackedQuestion = {
    ...termsOf(poll),
    electors: Array.from(ledger.entries.keys()),
    casters: cast.flatMap(({ member, by }) => (by === member ? [] : [[member, by]])),
    present: Array.from(ledger.entries).flatMap(([member, { wasPresent }]) => (wasPresent ? [member] : [])),
    ...(hall && { hall: hallVoteOf(poll) }),
    ...(poll.isTimeUp && { isTimeUp: true }),
    ...(poll.signs && { signs: Array.from(poll.signs) }),
    ...(poll.finding && { finding: poll.finding }),
    ...(poll.leftOut && { leftOut: poll.leftOut }),
    ...(ledger.held.size > 0 && { held: Array.from(ledger.held) }),
    ...(secret && {
      secret: { ...secret, papers: [...secret.papers.values()], urn: [...secret.urn.values()] },
    }),
  }
  return { ...packed, assembly }
}

/** Returns the terms that were fixed when the question was put. */
export const termsOf = (question: QuestionTerms): QuestionTerms => {
  const { number, kind, mode, roles, majority, repeats, barred, census, item, election, seal, signers } =
    question
  return {
    ...{ number, kind, mode, roles, majority, repeats, barred, census },
    ...(question.minutes !== undefined && { minutes: question.minutes }),
    ...(item !== undefined && { item }),
    ...(election && { election }),
    ...(seal && { seal }),
    ...(signers && { signers }),
    ...(question.declared && { declared: question.declared }),
    ...(question.manner && { manner: question.manner }),
    ...(question.hallTotals !== undefined && { hallTotals: question.hallTotals }),
    ...(question.isMajorityChosen !== undefined && { isMajorityChosen: question.isMajorityChosen }),
    ...wordsIn(question),
    ...(question.bloc && { bloc: question.bloc }),
    ...(question.office && { office: question.office }),
  }
}

/** The hall's confirmed papers that name nobody. Those with names are in the ledger. */
export const namelessIn = (poll: Poll): (Choice | null)[] =>
  poll.hall?.confirmedBy === undefined ? [] : namelessOf(poll, poll.hall.count)

/** All that is cast so far, by whichever channel. Papers without a name all weigh the same. */
export function ballotsIn(poll: Poll): Ballot[] {
  const { ledger, secret } = poll
  const [first] = ledger.entries.values()
  const common = perPaperIn(poll) ?? first?.weight ?? 0n
  return [
    ...ledger.cast.map((member): Ballot => {
      const { choice, weight, channel } = ledger.entries.get(member) as Entry
      return { choice, weight, source: channel ?? 'online' }
    }),
    ...Array.from(secret?.urn.values() ?? [], ({ choice }): Ballot => ({
      choice,
      weight: common,
      source: 'box',
    })),
    ...namelessIn(poll).map((choice): Ballot => ({ choice, weight: common, source: 'hall' })),
  ]
}

/** The number of votes for each of the poll's answers. */
export const tally = (poll: Poll): number[] =>
  countChoices(
    poll,
    ballotsIn(poll)
      .map(({ choice }) => choice)
      .filter((choice) => choice !== 'unread'),
  ).yes

/** Counts and decides a question as it stands. */
export function outcomeOf(question: Question, rules?: Pick<Rules, 'elections'>): Outcome {
  const { ledger, hall } = question
  if (question.declared) return declaredOutcome(question.declared, question, ledger.entries.size)
  const shares = sum(Array.from(ledger.entries.values(), ({ weight }) => weight))
  const inHall = {
    voters: papersInHall(question),
    rankings: hall?.count?.rankings,
    isHidden: hasFewOnPaper(question),
  }
  const electorate = {
    heads: papersInAll(question),
    shares,
    hall: hall?.confirmedBy === undefined ? undefined : inHall,
  }
  return decide(question, ballotsIn(question), electorate, { rules })
}

/** `outcome` is given if the assembly's rules decided the poll. */
export function resultOf(poll: Poll, ending: PollEnding, outcome?: Outcome): PollResult {
  const { id, question, answers } = poll
  const counted = outcome?.advance || outcome?.declared ? outcome.tally : tally(poll)
  const result = { id, question, answers, tally: ending === 'aborted' ? null : counted, ending }
  return poll.kind === 'plain'
    ? result
    : {
        ...result,
        ...termsOf(poll),
        outcome: outcome ?? null,
        ...invalidIn(outcome, poll.hall?.count?.invalid),
      }
}

export const invalidIn = (
  outcome: Outcome | null | undefined,
  invalid?: number | null,
): Pick<PollResult, 'invalid'> => (invalid && outcome?.hall && !outcome.hall.isHidden ? { invalid } : {})

/** A result as it is sent to clients. */
export function shownResult(result: PollResult): PollResult {
  const outcome = result.outcome && shownOutcome(result.outcome)
  return outcome ? { ...result, ...(outcome.election && { tally: outcome.tally }), outcome } : result
}
