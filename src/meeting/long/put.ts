// Puts the questions of a long vote to its voting list. Pure functions.

import type { ISql, PendingQuery, Row } from 'postgres'
import { sum } from '../../counting/decimal.ts'
import { inShares } from '../../counting/shares.ts'
import type { Census, Choice } from '../assembly/data.ts'
import type { Roll } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import type { Question as Poll } from '../model/poll.ts'
import { refuse } from '../model/rejections.ts'
import { isLeftOut } from '../voting/franchise.ts'
import { enter, enterCast, newLedger } from '../voting/ledger.ts'
import { isWeighed, majorityFor, ofAll, usesShares } from '../voting/needed.ts'
import { type Basis, type Held, putQuestion } from '../voting/question.ts'
import { entitledBy } from '../voting/roll.ts'
import { leastTurnout } from '../voting/turnout.ts'
import { sharesBarred, weightOf } from '../voting/weights.ts'
import { draftIn, type Question } from './questions.ts'
import type { Vote } from './read.ts'
import { accepted } from './refused.ts'

/** Nobody is present at a long vote, and it needs no quorum: its terms have a least turnout instead. */
export function censusIn(roll: Roll, withShares: boolean): Census {
  const members = Array.from(entitledBy(roll))
  const entitled = inShares(sum(members.map((member) => weightOf(roll, member))))
  return {
    ...{ entitled: members.length, present: 0, represented: 0, needed: 0, quorate: true, call: 1 },
    ...(withShares && { shares: { entitled, present: '0', represented: '0' } }),
  }
}

/** `perPaper` is set for a secret vote with unequal weights: the shares of one unit of weight, in millionths. */
export type Putting = Pick<Vote, 'rules' | 'terms' | 'questions' | 'chair' | 'isFixed'> & {
  perPaper?: bigint | null
}

/** All who are entitled are electors, and a least turnout takes the place of the quorum. */
function withTurnout(vote: Putting, question: Question, basis: Basis): Held {
  const { turnout, names } = vote.terms
  const { roll, franchise, leftOut, entitled } = basis
  const terms = { ...basis.terms, majority: ofAll(basis.terms.majority) }
  const needsShares =
    isWeighed(terms) ||
    terms.majority?.sharesQuorum !== undefined ||
    (turnout !== null && 'by' in turnout && turnout.by === 'shares')
  const census = { ...censusIn(roll, needsShares || usesShares(vote.rules)), ...franchise }
  census.shares &&= {
    ...census.shares,
    ...(needsShares && sharesBarred(roll, leftOut)),
    ...(vote.perPaper ? { perPaper: inShares(vote.perPaper) } : {}),
  }
  return {
    terms: {
      ...terms,
      number: vote.questions.indexOf(question) + 1,
      item: question.item,
      mode: names === 'secret' ? 'secret' : 'hidden',
      repeats: null,
      census: { ...census, ...leastTurnout(turnout, { ...terms, census }) },
    },
    electors: entitled.map((member) => ({ member, holder: null, barred: false })),
    lines: [],
  }
}

/** Throws if the question cannot be put to this roll. */
export function putInWriting(vote: Putting, question: Question, roll: Roll): Held & { basis: Basis } {
  const { rules, chair, isFixed } = vote
  const put = putQuestion(
    { rules, roll, chair, isFixed, draft: draftIn(question.terms, vote.terms) },
    (basis) => ({
      ...withTurnout(vote, question, basis),
      basis,
    }),
  )
  return accepted(put, { item: question.item })
}

/** The question as it is stored at the opening: with its majority in full, and saying whether it counts shares. */
export function settled(vote: Putting, question: Question, roll: Roll): Question {
  const { terms, entitled } = putInWriting(vote, question, roll).basis
  if (entitled.length === 0) accepted(refuse('noElectors'), { item: question.item })
  const { majority, election } = terms
  return { ...question, terms: { ...question.terms, majority, ...(election && { election }) } }
}

/** Whether the question counts shares that differ, so that their totals can show who voted how. */
export function hasTellingShares(vote: Putting, question: Question, roll: Roll): boolean {
  const { terms, entitled } = putInWriting(vote, question, roll).basis
  return isWeighed(terms) && new Set(entitled.map((member) => weightOf(roll, member))).size > 1
}

/**
 * Whether a member on the voting list may answer a question. Nobody can be asked after the end, so a chair who has only
 * a casting vote gives it beforehand. That needs minutes that show names, as a decided tie shows the answer.
 */
export function mayAnswer(
  { rules, terms: ofVote, chair }: Putting,
  { terms }: Question,
  member: MemberId,
): boolean {
  if (isLeftOut({ barred: terms.barred, census: { class: terms.class } }, member)) return false
  if (member !== chair) return true
  return (
    ofVote.names === 'shown' &&
    terms.kind === 'motion' &&
    majorityFor(rules, draftIn(terms, ofVote))?.tie === 'chair'
  )
}

/** SQL for whether opened vote `v` has a question `q` that a voter may answer. It repeats `mayAnswer` for mails to many, and twins.test.ts holds the two equal. */
export const hasQuestion = (
  sql: ISql,
  member: PendingQuery<Row[]>,
  among = sql`true`,
): PendingQuery<Row[]> => sql`exists (
  select from plenum.item q where q.meeting_id = v.meeting_id and q.state <> 'withdrawn' and ${among}
    and (q.draft -> 'barred' @> to_jsonb(${member})) is not true and (q.draft #> '{class,members}' @> to_jsonb(${member})) is not false
    and (${member} is distinct from v.chair_id
      or (v.terms ->> 'names' = 'shown' and q.draft ->> 'kind' = 'motion' and q.draft #>> '{majority,tie}' = 'chair')))`

/** `casting` is the answer of a chair who may give only a casting vote, or null while it is missing. It is not in the ledger. */
export type Answered = Poll & { opening: Held; casting?: Choice | null }

/** The question with its answers in the ledger that a meeting would have. Its id is 0, as it is no poll yet. */
export function withAnswers(
  vote: Putting,
  question: Question,
  roll: Roll,
  answers: ReadonlyMap<MemberId, Choice>,
): Answered {
  const { basis, ...opening } = putInWriting(vote, question, roll)
  const { presiding } = basis.franchise
  const poll: Answered = {
    ...opening.terms,
    id: 0,
    question: question.terms.question,
    answers: question.terms.answers,
    endsAt: 0,
    ledger: newLedger(),
    opening,
    ...(presiding &&
      mayAnswer(vote, question, presiding.member) && { casting: answers.get(presiding.member) ?? null }),
  }
  for (const member of basis.entitled) enter(poll, member, weightOf(roll, member))
  for (const [member, answer] of answers)
    if (poll.ledger.entries.has(member)) enterCast(poll, { member, answer })
  return poll
}
