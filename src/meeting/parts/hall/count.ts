import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { votersLines, namedIn } from '../../voting/lines.ts'
import { isChoice } from '../../voting/method.ts'
import { isRanked } from '../../voting/ranks.ts'
import { marksRefusal } from '../../voting/marks-refusal.ts'
import { both, type Change, change } from '../../model/change.ts'
import { listLines, type SystemLine, systemLine } from '../../model/lines.ts'
import type { MemberId } from '../../model/member.ts'
import { changeIn } from '../../model/part.ts'
import { type Poll, type Question, questionOf } from '../../model/poll.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { notPermitted, refuse } from '../../model/rejections.ts'
import type { Form } from './data.ts'
import type { Count, HallVote } from '../../voting/data.ts'
import { namelessCount } from '../../voting/nameless-count.ts'
import { papersIn } from '../../voting/totals.ts'
import type { HallCommand } from './types.ts'
import { nameIn } from '../../voting/names.ts'
import { takesTotals } from '../../voting/secrecy.ts'
import { hallVoteOf, withoutEntries } from '../../voting/ledger.ts'
import { mostInHall, papersInHall, papersRefusal } from '../../voting/several-papers.ts'
import { findingOf, recordFinding } from '../../voting/final-attendance.ts'
import { enteredByName, offeredInHall } from './gone.ts'

export const changeVote = (
  poll: number,
  vote: HallVote,
  lines: SystemLine[] = [],
  added: MemberId[] = [],
): Change => changeIn('hall', lines, { poll, vote }, { type: 'hallVoteChanged', vote, added })

/** The hall's part once its list of voters has grown: what was entered before cannot be confirmed any more. */
export const outdated = ({ entered, ...vote }: HallVote): HallVote =>
  entered ? { ...vote, outdated: entered.version } : vote

/** The hall's part with more votes, each with whoever casts it. */
export function withVoters(
  { assembly }: InAssembly,
  poll: Poll,
  added: readonly [member: MemberId, by: MemberId][],
): HallVote {
  const before = outdated(hallVoteOf(poll))
  const vote = { ...before, voters: { ...before.voters, ...Object.fromEntries(added) } }
  const keepsAdvance =
    assembly.rules.advance?.replacedBy === 'voting' && added.some(([member]) => poll.ledger.held.has(member))
  if (!keepsAdvance || !takesTotals(poll)) return vote
  const { count: _, ...uncounted } = vote
  return { ...uncounted, needsNames: true }
}

/** An open vote is entered by name, unless it takes totals. Any other is entered as totals, or paper by paper if these are ranked. */
export function formOf(question: Question): Form {
  const { mode, manner, election } = question
  if (mode !== 'secret' && !manner) return takesTotals(question) ? 'totals' : 'votes'
  return isRanked(election?.method) ? 'rankings' : 'totals'
}

/** Decides a command about the hall's part of the running vote. */
export function decideCount(
  meeting: InAssembly,
  by: Attendee,
  command: Exclude<HallCommand, { type: 'checkin' | 'byhand' }>,
): Change | Rejection {
  const question = questionOf(meeting.poll)
  if (!question) return refuse('noPoll')
  if (question.id !== command.poll) return refuse('otherPoll')
  if (question.hall?.confirmedBy !== undefined) return refuse('countConfirmed')
  const isAssent = question.manner === 'assent'
  if (command.type === 'papercount' || command.type === 'confirmcount') {
    if (isAssent || question.declared || question.ledger.inHall === 0) return refuse('nothingToCount')
    return command.type === 'papercount'
      ? enter(question, by, command)
      : confirm(meeting, question, by, command)
  }
  if (!isAssent) return refuse('notByAssent')
  if (command.type === 'adopt') return changeVote(question.id, { voters: {}, confirmedBy: by.name })
  if (!question.ledger.entries.has(by.id) && !holdsVote(meeting, question, by.id)) return refuse('mayNotVote')
  const lines = [
    systemLine('objected', { name: by.name, number: question.number }),
    systemLine('pollAborted'),
  ]
  return change(
    { lines, endPoll: { id: question.id, ending: 'aborted' } },
    { type: 'pollEnded', ending: 'aborted' },
  )
}

const holdsVote = ({ assembly }: InAssembly, { ledger, barred }: Question, member: MemberId): boolean =>
  !barred.includes(member) &&
  Array.from(assembly.valid.values()).some(
    ({ principal, holder }) => holder === member && ledger.entries.has(principal),
  )

/** A clerk who is also a member is one person, on whichever device. */
const personOf = ({ id, ownMember }: Attendee): MemberId => ownMember ?? id

function enter(question: Question, by: Attendee, given: Count): Change | Rejection {
  const count = checked(question, given)
  if (isRejection(count)) return count
  if (given.invalid) count.invalid = given.invalid
  const before = hallVoteOf(question)
  const { outdated = 0, omitted: _, ...hall } = before
  const named = new Set(count.votes?.map(({ member }) => member))
  const omitted = enteredByName(before).filter((member) => !named.has(member))
  const version = (hall.entered?.version ?? outdated) + 1
  const former = hall.last ?? hall.entered
  return changeVote(question.id, {
    ...hall,
    count,
    ...(omitted.length > 0 && { omitted }),
    ...(former && former.member !== personOf(by) && { isShared: true }),
    last: { count, member: personOf(by), voters: mostInHall(question) },
    entered: { member: personOf(by), name: by.name, version },
  })
}

/** Returns the count as it is stored, or why it cannot be right. */
function checked(question: Question, given: Count): Count | Rejection {
  const { votes, totals, rankings, invalid = 0 } = given
  // Programs have always entered an open vote by name.
  const form = votes && takesTotals(question) ? 'votes' : formOf(question)
  if (!given[form] || [votes, totals, rankings].filter(Boolean).length > 1)
    return refuse('invalid', { field: form })
  const [papers, voters] = [papersIn(given), mostInHall(question)]
  const isByHands = question.manner === 'hands' || takesTotals(question)
  const canBeSpoilt = !isByHands && (!votes || isRanked(question.election?.method))
  if (invalid > 0 && !canBeSpoilt) return refuse('invalid', { field: form })
  if (papers + invalid > voters) return refuse('tooManyPapers', { papers: papers + invalid, voters })
  const { answers, ledger } = question
  const notSecret = papersRefusal(question, Array.from(ledger.entries.values()))
  if (notSecret) return notSecret
  if (!votes) return namelessCount(question, given)
  for (const { answer: choice } of votes) {
    const refused = question.election && marksRefusal(question.election, answers.length, choice)
    if (refused) return refused
    if (!isChoice(question, choice)) return refuse('invalid', { field: 'vote' })
  }
  const members = new Set(votes.map(({ member }) => member))
  const areVoters = Array.from(members).every(
    (member) => ledger.entries.get(member)?.channel === 'hall' && !question.hall?.undone?.includes(member),
  )
  return members.size === papers && areVoters ? { votes } : refuse('notOnPaper')
}

function confirm(
  meeting: InAssembly,
  question: Question,
  by: Attendee,
  { version, gone }: Extract<HallCommand, { type: 'confirmcount' }>,
): Change | Rejection {
  if (gone && !by.admin) return notPermitted
  const { id, answers, number, mode, election } = question
  const { last: _, isShared: __, ...hall } = hallVoteOf(question)
  if (hall.outdated !== undefined) return refuse('moreOnPaper')
  if (!hall.count || !hall.entered) return refuse('nothingEntered')
  const { count, entered } = hall
  if (entered.version !== version) return refuse('countChanged')
  const isOwn = entered.member === personOf(by)
  if (isOwn && !by.admin) return refuse('ownCount')
  if (isOwn && meeting.assembly.rules.countedByTwo) return refuse('countedByTwo')
  const offered = offeredInHall(meeting, question)
  const finding = gone && findingOf(meeting, question, by, { about: 'hall', offered, gone })
  const lost = finding?.gone.flatMap(({ member, votes }) => (offered.includes(member) ? votes : [])) ?? []
  const left = { ...question, ledger: withoutEntries(question.ledger, lost) }
  const papers = papersIn(count) + (count.invalid ?? 0)
  if (lost.length > 0 && papers > mostInHall(left))
    return refuse('tooFewStayed', { papers, voters: mostInHall(left) })
  const { voters } = hallVoteOf(left)
  const confirmedBy = isOwn ? entered.name : by.name
  const nameOf = (member: MemberId): string => nameIn(meeting, member) ?? ''
  const cast = (count.votes ?? []).map((vote) => {
    const holder = voters[vote.member] ?? vote.member
    return { ...vote, ...(holder !== vote.member && { by: holder }) }
  })
  const sums = { number, papers: papersIn(count), voters: papersInHall(left) }
  const lines = [
    ...listLines(Object.keys(voters).map(Number).map(nameOf), (people) =>
      systemLine('onPaper', { number, people }),
    ),
    systemLine('hallCounted', { ...sums, name: entered.name, by: confirmedBy }),
    ...(mode === 'named' ? votersLines(answers, namedIn(cast, nameOf), election) : []),
  ]
  const counted = changeVote(id, { ...hall, voters, confirmedBy }, lines, lost)
  const confirmed = finding ? both(counted, recordFinding(id, finding)) : counted
  if (cast.length === 0) return confirmed
  return both(confirmed, change({ lines: [], votes: { poll: id, cast } }, { type: 'voted', votes: cast }))
}
