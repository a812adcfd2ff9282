// Votes that were cast before the meeting. They are held beside the ledger while their question runs, and enter it when
// it is counted. Until then nothing that anybody is told depends on their choices: not even which of them lapse.

import type { Rejection } from '../../hub/rejection.ts'
import type { Choice } from '../assembly/data.ts'
import type { AdvanceRules } from '../assembly/rules.ts'
import type { AskedBefore, HeldVotes, Settled } from '../model/advance.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import { refuse } from '../model/rejections.ts'
import { peopleIn } from './census.ts'
import type { AdvanceTerms } from './data.ts'
import { enter, newLedger, withAdvance } from './ledger.ts'
import { namedIn, votersLines } from './lines.ts'
import { markedIn } from './marks.ts'
import { isChoice } from './method.ts'
import { isRanked, withoutGaps } from './ranks.ts'
import { type Attendance, electorsOf, rightTo } from './right.ts'
import { weightOf } from './weights.ts'

/** What is asked now. */
export type Asking = Pick<
  Question,
  'question' | 'answers' | 'kind' | 'roles' | 'election' | 'bloc' | 'repeats'
>

/** How earlier answers are read in a question. `read` gives null for one that lapses. */
export type Fit = { isChanged: boolean; read: (choice: Choice) => Choice | null }

type OnItem = Readonly<{
  title: string
  text: string
  counts?: readonly { poll: number; isAnnulled: boolean }[]
}>

/** Null if the question is another than that which was answered, or the rules let all answers lapse with its change. */
export function fitOf(asked: AskedBefore, now: Asking, item: OnItem, rules: AdvanceRules): Fit | null {
  if (asked.title !== item.title || asked.kind !== now.kind || now.bloc) return null
  const [first] = (item.counts ?? []).filter(({ isAnnulled }) => !isAnnulled)
  const isMain = !first || now.repeats === first.poll
  if (asked.election) return isMain || now.repeats !== null ? fitOfNames(asked, now, rules) : null
  // Each desk words the usual question in its own language, around the title.
  const isSame =
    asked.question === null ? isMain && now.question.includes(asked.title) : asked.question === now.question
  if (!isSame && !isMain) return null
  const places = asked.answers.map((_, answer) => placeOf(asked, now, answer))
  if (places.includes(-1) || (!now.roles && now.answers.length !== places.length)) return null
  const isChanged = !isSame || asked.text !== item.text
  const fate = isChanged ? rules.amended : 'stand'
  // A choice has no yes, and each of its answers is for something.
  if (fate === 'lapse' || (fate === 'yesLapses' && !asked.roles)) return null
  const lapses = (answer: number): boolean => fate === 'yesLapses' && asked.roles?.[answer] === 'yes'
  return {
    isChanged,
    read: (choice) => (typeof choice !== 'number' || lapses(choice) ? null : (places[choice] ?? null)),
  }
}

/** Where an answer stands now, or -1. Those of a motion are known by their roles, whatever their language. */
function placeOf(asked: AskedBefore, { answers, roles }: Asking, answer: number): number {
  const role = asked.roles?.[answer]
  const same = answers.indexOf(asked.answers[answer] ?? '')
  return role && roles?.[same] !== role ? (roles?.indexOf(role) ?? -1) : same
}

function fitOfNames(asked: AskedBefore, now: Asking, rules: AdvanceRules): Fit | null {
  const [before, { election, answers }] = [asked.election, now]
  if (!before || before.method !== election?.method) return null
  const places = answers.map((name, n) =>
    election.reopen && n === answers.length - 1
      ? before.reopen
        ? asked.answers.length - 1
        : -1
      : asked.answers.indexOf(name),
  )
  const isChanged =
    places.includes(-1) || places.length !== asked.answers.length || before.seats !== election.seats
  if (places.every((place) => place === -1) || (isChanged && rules.otherNames === 'lapse')) return null
  const read = (choice: Choice): Choice | null => {
    if (typeof choice === 'number') return null
    const left = places.map((place) => choice[place] ?? 0)
    const marks = isRanked(election.method) ? [...withoutGaps(left)] : left
    // A paper must not turn blank because its names have gone.
    return isChoice(now, marks) && (markedIn(marks) > 0 || markedIn(choice) === 0) ? marks : null
  }
  return { isChanged, read }
}

type Putting = Asking & Pick<Question, 'mode' | 'manner' | 'barred' | 'census'>

/** The votes in advance on a question's item: `terms` is what everybody is told, `notice` what the chair must know first. */
export type Holding = { held: HeldVotes; terms: AdvanceTerms; notice: Rejection | null }

/** Takes the votes of those who would have a vote in this question if they were there. Null if there are none. */
export function holdAdvance(
  view: Attendance,
  item: (OnItem & { id: number }) | undefined,
  putting: Putting,
): Holding | null {
  const { assembly } = view
  const rules = assembly?.rules.advance
  const given = assembly?.advance.given.filter((one) => one.item === item?.id) ?? []
  if (!assembly || !rules || !item || given.length === 0) return null
  const voters = given.flatMap(({ votes }) => votes.map(([member]) => member))
  const ifThere = {
    ...peopleIn(view, putting),
    attendees: new Map(voters.map((member) => [member, { proxyName: null }])),
  }
  const trial = { ...putting, ledger: newLedger(voters.map((member) => [member, null])) }
  const mayVote = new Set(voters.filter((member) => rightTo(view, trial, member, ifThere).state === 'due'))
  for (const { member } of electorsOf(view, voters, trial)) enter(trial, member, 0n)
  const unfit = unfitFor(putting)
  const held: HeldVotes = []
  let [changed, leftOut] = [0, 0]
  for (const { asked, votes } of given) {
    const fit = unfit ? null : fitOf(asked, putting, item, rules)
    for (const [member, choice] of votes) {
      if (!mayVote.has(member) || !rightTo(view, trial, member).isInAdvance) continue
      if (fit) held.push([member, fit.read(choice)])
      else leftOut++
      if (fit?.isChanged) changed++
    }
  }
  if (held.length + leftOut === 0) return null
  const notice =
    leftOut > 0
      ? refuse(unfit ?? 'advanceOther', { votes: leftOut })
      : changed > 0
        ? refuse('advanceChanged', { votes: changed })
        : null
  return { held, terms: { held: held.length, changed, leftOut }, notice }
}

/** Votes with names would show in a secret result, and an adoption has no count that could hold them. */
function unfitFor({ mode, manner }: Putting): 'advanceSecret' | 'advanceUncounted' | null {
  if (mode === 'secret' || manner === 'paper') return 'advanceSecret'
  return manner === 'assent' ? 'advanceUncounted' : null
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
