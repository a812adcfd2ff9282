// Puts and closes a question, for a meeting and for a long vote alike.

import { isRejection, type Rejection } from '../../hub/rejection.ts'
import type { Census, Election, Outcome, QuestionTerms, Rules } from '../assembly/data.ts'
import type { Roll } from '../model/assembly.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import type { Elector, QuestionDraft } from '../model/question.ts'
import { refuse } from '../model/rejections.ts'
import { isUncounted } from './declaration.ts'
import { censusOfClass, isBarredBy, isLeftOut, rollOfClass } from './franchise.ts'
import { castIn } from './ledger.ts'
import { namedIn, votersLines } from './lines.ts'
import { countsShares, majorityFor } from './needed.ts'
import { resultLines, rulesOf } from './result-lines.ts'
import { entitledBy, isEntitled, placeOf } from './roll.ts'
import { withMeasure } from './weights.ts'

export type Asking = Readonly<{
  rules: Rules
  roll: Roll
  draft: Omit<QuestionDraft, 'anyway'> & { answers: readonly string[] }
  /** The member in the chair, if there is one. */
  chair: MemberId | null
  /** The names of those who hold proxies. They can be barred even if they are not on the roll. */
  holders?: ReadonlyMap<MemberId, string>
  /** Set if voters have seen the draft already. A later change of the roll then cannot turn heads into shares. */
  isFixed?: boolean
}>

/** What follows from rules, roll, draft and chair alone. */
export type Basis = Readonly<{
  terms: Pick<QuestionTerms, 'kind' | 'roles' | 'majority' | 'barred' | 'election' | 'bloc'>
  /** This part of the census says who has no vote. */
  franchise: Pick<Census, 'class' | 'presiding'>
  /** The roll, narrowed to the class if only one votes. */
  roll: Roll
  /** Those who may vote, whether they take part or not. */
  entitled: MemberId[]
  /** Those who are barred, and a chair who has only a casting vote. */
  leftOut: MemberId[]
}>

/** A question with its whole terms and those who get a vote. `lines` say how it is held, and follow its rule. */
export type Held = Readonly<{ terms: QuestionTerms; electors: Elector[]; lines: SystemLine[] }>

/** A majority says itself what it counts. */
export const withoutMeasure = ({ by: _by, ...election }: Election): Election => election

/** A delegate stays among the barred while a substitute has the place, so that the minutes and a repeat name them. */
function barredIn(roll: Roll, named: readonly MemberId[], holders: Asking['holders']): MemberId[] {
  const voters = Array.from(roll)
    .filter((entry) => !entry[1].struck && isBarredBy(named, entry))
    .map(([member]) => member)
  const concerned = new Set([...voters, ...voters.map((member) => placeOf(roll, member))])
  return [...new Set([...named.filter((one) => concerned.has(one) || holders?.has(one)), ...voters])]
}

function basisOf({ rules, roll: all, draft: given, chair, holders, isFixed }: Asking): Basis | Rejection {
  const roll = given.class ? rollOfClass(all, given.class) : all
  const barred = barredIn(roll, given.barred, holders)
  const draft = isFixed ? given : withMeasure({ ...given, barred }, roll, rules)
  if (isRejection(draft)) return draft
  const majority = majorityFor(rules, draft)
  if (majority === undefined) return refuse('invalidMajority')
  const measure = draft.election?.by
  if (majority && measure && (measure === 'shares') !== countsShares(majority))
    return refuse('invalid', { field: 'election' })
  const election = draft.election && (majority ? withoutMeasure(draft.election) : draft.election)
  const presides =
    rules.castingVoteOnly && chair !== null && isEntitled(roll, chair) && !barred.includes(chair)
  const presiding = presides ? { presiding: { member: chair, name: roll.get(chair)?.name ?? '' } } : {}
  const members = Array.from(entitledBy(roll))
  const { kind, roles, bloc } = draft
  return {
    terms: { kind, roles, majority, barred, ...(election && { election }), ...(bloc && { bloc }) },
    franchise: { ...(draft.class && { class: censusOfClass(draft.class.name, roll) }), ...presiding },
    roll,
    entitled: members.filter((member) => !isLeftOut({ barred, census: presiding }, member)),
    leftOut: presides ? [...barred, chair] : barred,
  }
}

/**
 * Returns a question's terms, its electors and its opening lines, or why it cannot be put. `hold` adds what depends on
 * how it is held: presence and proxies in a meeting, the least turnout in a long vote.
 */
export function putQuestion<Whole extends Held>(
  asking: Asking,
  hold: (basis: Basis) => Whole | Rejection,
): Whole | Rejection {
  const basis = basisOf(asking)
  const held = isRejection(basis) ? basis : hold(basis)
  if (isRejection(held)) return held
  const { terms, electors, lines } = held
  const { number, barred, bloc } = terms
  const nameOf = (member: MemberId): string =>
    asking.roll.get(member)?.name ?? asking.holders?.get(member) ?? ''
  return {
    ...held,
    electors: [...electors, ...barred.map((member) => ({ member, holder: null, barred: true }))],
    lines: [
      ...rulesOf({ ...terms, electors: { size: electors.length } }, asking.draft.answers.length),
      ...lines,
      ...(bloc ? [systemLine('electsBloc', { number, people: bloc })] : []),
      ...barred.map((member) => systemLine('barred', { name: nameOf(member), number })),
    ],
  }
}

/** The votes for each answer. Pages add these lines up, so there are none if the outcome withholds any number. */
export const tallyLines = (
  answers: readonly string[],
  counts: readonly (number | null)[],
  outcome?: Outcome,
): SystemLine[] =>
  outcome?.election?.withheld || isUncounted(outcome)
    ? []
    : answers.map((answer, index) => systemLine('tally', { answer, votes: counts[index] ?? 0 }))

/** The lines that follow the tally of a counted question. With `nameOf` they also say who voted how. */
export function closingLines(
  question: Question,
  outcome: Outcome,
  nameOf: ((member: MemberId) => string) | null,
): SystemLine[] {
  const { number, answers, election, ledger } = question
  return [
    ...(nameOf ? votersLines(answers, namedIn(castIn(ledger), nameOf), election) : []),
    ...(outcome.blank ? [systemLine('blanks', { number, papers: outcome.blank })] : []),
    ...resultLines(question, answers, outcome),
  ]
}
