// Finds what a change does to a vote that officers could already see: it is stopped, annulled, or entered again.

import type { Happening } from '../incidents/kinds.ts'
import type { FoundAct } from '../minutes/acts/data.ts'
import type { MemberId } from '../model/member.ts'
import { type Question, questionOf } from '../model/poll.ts'
import type { InAssembly } from '../model/view.ts'
import type { Write } from '../model/writes.ts'
import { enteredByName } from '../parts/hall/gone.ts'
import { anyResult, changeOfCount, resultKey } from '../voting/count-change.ts'
import type { HallVote } from '../voting/data.ts'
import { hallVoteOf } from '../voting/ledger.ts'
import { nameIn } from '../voting/names.ts'
import { needsWeights } from '../voting/needed.ts'
import { type Ballot, decide } from '../voting/outcome.ts'
import { ballotsIn, tally } from '../voting/poll.ts'
import { isRanked } from '../voting/ranks.ts'
import { namelessOf } from '../voting/totals.ts'

const hallAfter = ({ parts }: Write): HallVote | undefined =>
  parts?.hall?.findLast((write) => 'vote' in write)?.vote

/** The hall's entry that waits to be confirmed. */
function enteredBallots(question: Question): Ballot[] {
  const { ledger, hall } = question
  const count = hall?.confirmedBy === undefined ? (hall?.count ?? hall?.last?.count) : undefined
  const [first] = ledger.entries.values()
  const ballotOf = (choice: Ballot['choice'], weight = first?.weight ?? 0n): Ballot => ({
    choice,
    weight,
    source: 'hall',
  })
  return (
    count?.votes?.map(({ member, answer }) => ballotOf(answer, ledger.entries.get(member)?.weight)) ??
    namelessOf(question, count).map((choice) => ballotOf(choice))
  )
}

/** What these ballots point to, as if all who are still missing voted alike. */
function leaningOf(question: Question, ballots: readonly Ballot[]): string {
  const { need, atLeast = false, by, tie = 'fails' } = question.majority ?? {}
  const majority = need
    ? ({ need, atLeast, base: 'decided', tie: tie === 'lot' ? 'chair' : tie, ...(by && { by }) } as const)
    : null
  const electorate = { heads: ballots.length, shares: ballots.reduce((all, { weight }) => all + weight, 0n) }
  const outcome = decide({ ...question, majority }, ballots, electorate)
  const isUpToChair = question.kind === 'motion' && outcome.carried === null && tie === 'chair'
  return isUpToChair ? anyResult : resultKey(question, outcome)
}

function stopOf(question: Question): FoundAct {
  const { id: former, mode, manner, hall, election } = question
  // Officers saw only the hall's part of such a vote, and comparing that with a repeat would give it away.
  if (mode !== 'named' && !manner)
    return { kind: (hall?.count ?? hall?.last) ? 'stopped' : 'stoppedUnseen', former }
  const entered = enteredBallots(question)
  const ballots = [...ballotsIn(question), ...entered]
  if (ballots.length === 0) return { kind: 'stoppedUnseen', former }
  const isPlain = !needsWeights(question) && !isRanked(election?.method) && election?.method !== 'each'
  const wasShown = !manner && entered.length === 0 && isPlain
  return {
    kind: 'stopped',
    former,
    leaning: leaningOf(question, ballots),
    ...(wasShown && { tally: tally(question) }),
  }
}

function recountsOf(question: Question, write: Write): FoundAct[] {
  const [before, after] = [question.hall?.last, hallAfter(write)?.last]
  if (!before || !after) return []
  // Names can be entered a few at a time.
  const room = before.count.votes && after.count.votes ? Infinity : after.voters - before.voters
  const isSecret = question.mode === 'secret' && !question.manner
  const change = changeOfCount(question, before.count, after.count, { room, isSecret })
  const kind = hallAfter(write)?.isShared ? 'countChanged' : 'recounted'
  return change ? [{ kind, polls: [question.id], change }] : []
}

export function countActs({ poll }: InAssembly, write: Write): FoundAct[] {
  const annulled = write.assembly?.annul
  if (annulled) return [{ kind: 'annulled', former: annulled.poll }]
  const question = questionOf(poll)
  if (!question) return []
  return write.endPoll?.ending === 'aborted' ? [stopOf(question)] : recountsOf(question, write)
}

const isInHall = ({ voters, undone }: HallVote, member: MemberId): boolean =>
  member in voters && !undone?.includes(member)

/** A member is told if their vote was entered by name, and their check-in is undone or another officer changes the entry. */
export function changedHallVotes(meeting: InAssembly, write: Write, by: string): Happening[] {
  const poll = questionOf(meeting.poll)
  const after = hallAfter(write)
  if (!poll?.hall || !after) return []
  const { number, question } = poll
  const before = hallVoteOf(poll)
  const about = (member: MemberId) => ({ member, name: nameIn(meeting, member) ?? '', by, number, question })
  const undone = enteredByName(before).filter(
    (member) => isInHall(before, member) && !isInHall(after, member),
  )
  const answers = new Map(after.count?.votes?.map(({ member, answer }) => [member, String(answer)]))
  const changed = (after.isShared ? (before.count?.votes ?? []) : []).filter(
    ({ member, answer }) => isInHall(after, member) && answers.get(member) !== String(answer),
  )
  return [
    ...undone.map((member): Happening => ({ type: 'enteredVoteDropped', ...about(member) })),
    ...changed.map(({ member }): Happening =>
      answers.has(member)
        ? { type: 'enteredVoteChanged', ...about(member) }
        : { type: 'enteredVoteDropped', ...about(member), isOfRecount: true },
    ),
  ]
}
