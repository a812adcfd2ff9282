// Votes that were cast before the meeting. They are held beside the ledger while their question runs, and enter it when
// it is counted. Until then nothing that anybody is told depends on their choices, except that those which lapse make no quorum.

import type { Rejection } from '../../hub/rejection.ts'
import type { Choice } from '../assembly/data.ts'
import type { Given, HeldVotes, Settled } from '../model/advance.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import { refuse } from '../model/rejections.ts'
import { peopleIn } from './census.ts'
import { isSecretBallot, type AdvanceTerms } from './data.ts'
import { enter, newLedger, withAdvance } from './ledger.ts'
import { namedIn, votersLines } from './lines.ts'
import { markedIn } from './marks.ts'
import { isChoice } from './method.ts'
import { isRanked, withoutGaps } from './ranks.ts'
import { type Attendance, electorsOf, rightTo } from './right.ts'
import { isReplaced } from './roll.ts'
import { weightOf } from './weights.ts'
import type { Draft } from '../preparation/advance/items.ts'
import {
  type Cause,
  type Change,
  asUnderstood,
  changeOf,
  isSameQuestion,
  placesOf,
  type RulesInAdvance,
  wordingOf,
} from './asked.ts'
import type { NewIncident } from '../incidents/kinds.ts'
import { putsOtherWords } from './words.ts'

/**
 * `chosen` are the terms as the chair gave them, before the rules filled in what was left out. `isOnClause`: it is put on a
 * sub-item. `isOnItsWords`: its purpose and its text show that it puts the item, however the question is worded.
 * `isAmended`: the whole motion has changed, though its own text may be the same, as when all its clauses are struck.
 */
export type Putting = Pick<
  Question,
  | 'number'
  | 'question'
  | 'answers'
  | 'kind'
  | 'roles'
  | 'election'
  | 'bloc'
  | 'repeats'
  | 'mode'
  | 'manner'
  | 'barred'
  | 'census'
  | 'purpose'
  | 'isMajorityChosen'
> & {
  chosen: Draft & { advanceKnown?: boolean }
  isOnClause?: boolean
  isOnItsWords?: boolean
  isAmended?: boolean
}

type OnItem = { id: number; title: string; text: string; draft: { question?: string } | null }

/** How earlier answers are read in a question. `read` gives null for one that lapses. */
type Fit = { change: Change | null; read: (choice: Choice) => Choice | null }

type Unfit = Cause | 'question' | 'secret' | 'uncounted' | 'lapsed' | 'noVote'

/** Returns why these answers cannot count in the question, or else how they are read. */
function fitOf(
  { asked, papers = [], isLapsed }: Given,
  putting: Putting,
  item: OnItem,
  rules: RulesInAdvance,
): Fit | Unfit {
  const { manner, repeats, election, question, chosen } = putting
  // Votes with names would show in a secret result, and an adoption has no count that could hold them.
  if (isSecretBallot(putting)) return 'secret'
  if (manner === 'assent' || manner === 'declared') return 'uncounted'
  const now = wordingOf({ ...item, papers, draft: chosen }, rules).asked
  // The terms allow another majority, if the chair states it or repeats the vote. An election that named no measure leaves that to the chair.
  if (asked.needs)
    now.needs =
      repeats === null && putting.isMajorityChosen === undefined
        ? { ...now.needs, by: asked.needs.by && now.needs.by }
        : asked.needs
  // Members who were asked no question of its own have answered the motion's words alone.
  if (putting.isOnItsWords && isSameQuestion(item.title, asked.question, null)) now.question = asked.question
  const change = changeOf(asked, now, putting.isAmended)
  // Only the item can be amended. Other words at the desk may ask anything, such as whether to postpone it.
  const isOwn =
    putting.isOnItsWords === true ||
    [asked.question, item.draft?.question?.trim() || null].some((own) =>
      isSameQuestion(item.title, own, question),
    )
  const isRunOff = election !== undefined && repeats !== null && change?.cause === 'answers'
  if (putting.bloc || putting.isOnClause || putsOtherWords(chosen, item.text) || !(isOwn || isRunOff))
    return 'question'
  if (change?.rule === 'lapse') return change.cause
  if (isLapsed) return 'lapsed'
  const places = placesOf(asked, now)
  const read = (choice: Choice): Choice | null => {
    if (typeof choice === 'number')
      return change?.rule === 'yesLapses' && asUnderstood(asked, now).roles?.[choice] === 'yes'
        ? null
        : (places[choice] ?? null)
    const left = now.answers.map((_, n) => choice[places.indexOf(n)] ?? 0)
    const marks = isRanked(election?.method) ? [...withoutGaps(left)] : left
    // A paper must not turn blank because its names have gone.
    return isChoice(putting, marks) && (markedIn(marks) > 0 || markedIn(choice) === 0) ? marks : null
  }
  return { change, read }
}

/**
 * The votes in advance on a question's item: `terms` is what everybody is told, `notice` what the chair must know first,
 * and `incidents` what their members are told. Those who are `leftOut` make no quorum for it. The `uncountable` have the attending
 * among them too, who may turn out to have gone.
 */
export type Holding = {
  held: HeldVotes
  leftOut: MemberId[]
  uncountable: MemberId[]
  terms: AdvanceTerms | null
  notice: Rejection | null
  incidents: NewIncident[]
}

/** Takes the votes of those who would have a vote in this question if they were there. Null if there are none. */
export function holdAdvance(view: Attendance, item: OnItem | undefined, putting: Putting): Holding | null {
  const { assembly } = view
  const { advance, majorities = {} } = assembly?.rules ?? {}
  const given = assembly?.advance.given.filter((one) => one.item === item?.id) ?? []
  if (!assembly?.roll || !advance || !item || given.length === 0) return null
  const voters = given.flatMap(({ votes }) => votes.map(([member]) => member))
  const ifThere = {
    ...peopleIn(view, putting),
    attendees: new Map(voters.map((member) => [member, { proxyName: null }])),
  }
  const trial = { ...putting, ledger: newLedger(voters.map((member) => [member, null])) }
  const mayVote = new Set(voters.filter((member) => rightTo(view, trial, member, ifThere).state === 'due'))
  for (const { member } of electorsOf(view, voters, trial)) enter(trial, member, 0n)
  // A check-in may be a slip that is undone before the count, so the vote that it cancels is held too.
  const mayCount = (member: MemberId): boolean => {
    const { voter, isInAdvance } = rightTo(view, trial, member)
    return mayVote.has(member) && (isInAdvance ?? (voter !== null && assembly.parts.hall.has(voter)))
  }
  const { number, question } = putting
  const incidents: NewIncident[] = []
  const leaveOut = (members: MemberId[], title: string, cause: Unfit): void => {
    if (members.length > 0)
      incidents.push({ type: 'advanceLeftOut', members, title, number, question, cause })
  }
  const held: HeldVotes = []
  const leftOut: MemberId[] = []
  const uncountable: MemberId[] = []
  let changed = 0
  let code: 'advanceSecret' | 'advanceUncounted' | 'advanceOther' = 'advanceOther'
  for (const group of given) {
    const { title, election } = group.asked
    const votes = group.votes.filter(
      ([member]) => mayVote.has(member) && rightTo(view, trial, member).isInAdvance,
    )
    const members = votes.map(([member]) => member)
    const fit = fitOf(group, putting, item, { advance, majorities })
    if (typeof fit === 'string') {
      if (fit === 'secret') code = 'advanceSecret'
      if (fit === 'uncounted') code = 'advanceUncounted'
      leftOut.push(...members)
      uncountable.push(...group.votes.map(([member]) => member).filter((member) => mayVote.has(member)))
      leaveOut(members, title, fit)
      continue
    }
    for (const [member, choice] of group.votes) if (mayCount(member)) held.push([member, fit.read(choice)])
    if (!fit.change || votes.length === 0) continue
    changed += votes.length
    const { cause, rule } = fit.change
    incidents.push({
      type: 'advanceChanged',
      members,
      votes: votes.length,
      titles: [title],
      ids: { items: [item.id] },
      cause,
      rule: election ? 'names' : rule,
    })
  }
  const voteless = voters.filter((member) => !mayVote.has(member))
  leaveOut(voteless, item.title, 'noVote')
  const { roll } = assembly
  // The chair has confirmed the loss of a delegate's votes when a substitute took their place.
  const barred = voteless.filter(
    (member) => roll.has(member) && member !== putting.census.presiding?.member && !isReplaced(roll, member),
  ).length
  const notice =
    leftOut.length + barred > 0
      ? refuse(leftOut.length > 0 ? code : 'advanceBarred', { votes: leftOut.length + barred })
      : changed > 0
        ? refuse('advanceChanged', { votes: changed })
        : null
  const terms =
    held.length + leftOut.length > 0 ? { held: held.length, changed, leftOut: leftOut.length } : null
  return { held, leftOut, uncountable, terms, notice, incidents }
}

/**
 * Returns a test of whether attending has cancelled a member's vote in advance. A question does not hold the votes that
 * were cancelled at its start, so this goes by all that were cast on its item.
 */
export function cancelledByAttending(view: Attendance, question: Question): (member: MemberId) => boolean {
  let asIfHeld: Question | undefined
  const holdingAll = (): Question => {
    const given = question.purpose === 'side' ? [] : (view.assembly?.advance.given ?? [])
    const held = new Map(given.flatMap(({ item, votes }) => (item === question.item ? votes : [])))
    return { ...question, ledger: { ...question.ledger, held } }
  }
  return (member) => {
    asIfHeld ??= holdingAll()
    return asIfHeld.ledger.held.has(member) && !rightTo(view, asIfHeld, member).isInAdvance
  }
}

/** The question as it is counted, with the votes in advance that stand, and what has become of all that it held. */
export function settleAdvance(
  view: Attendance,
  question: Question,
): { whole: Question; settled: Settled | null } {
  if (question.ledger.held.size === 0) return { whole: question, settled: null }
  const settled: Settled = { votes: [], lapsed: [], replaced: [] }
  for (const [member, answer] of question.ledger.held)
    if (!rightTo(view, question, member).isInAdvance) settled.replaced.push(member)
    else if (answer === null) settled.lapsed.push(member)
    else settled.votes.push({ member, answer })
  const roll = view.assembly?.roll ?? null
  const weighed = settled.votes.map((vote) => ({ ...vote, weight: weightOf(roll, vote.member) }))
  return { whole: { ...question, ledger: withAdvance(question.ledger, weighed) }, settled }
}

/** The lines that tell this. A hidden vote lists all its voters anyway. */
export function settledLines(
  { number, mode, answers, election }: Question,
  { votes, lapsed, replaced }: Settled,
  nameOf: (member: MemberId) => string,
): SystemLine[] {
  const list = (
    code: 'advanceCounted' | 'advanceLapsed' | 'advanceReplaced',
    members: MemberId[],
  ): SystemLine[] => listLines(members.map(nameOf), (people) => systemLine(code, { number, people }))
  return [
    ...list(
      'advanceCounted',
      votes.map(({ member }) => member),
    ),
    ...list('advanceLapsed', lapsed),
    ...list('advanceReplaced', replaced),
    ...(mode === 'named' ? votersLines(answers, namedIn(votes, nameOf), election) : []),
  ]
}
