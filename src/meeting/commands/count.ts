// Counts a question, and records what its result owes to people who gave no sign during it.

import type { Millis } from '../../hub/telling.ts'
import type { NewIncident } from '../incidents/kinds.ts'
import type { FoundAct } from '../minutes/acts/data.ts'
import { type Change, change } from '../model/change.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { PollEnding, Question } from '../model/poll.ts'
import type { InAssembly } from '../model/view.ts'
import type { Write } from '../model/writes.ts'
import { isWithoutPhone } from '../parts/hall/gone.ts'
import { presidingIn } from '../parts/office/presiding.ts'
import { settledLines } from '../voting/advance.ts'
import { isUncounted } from '../voting/declaration.ts'
import {
  type Absent,
  type Counted,
  countWithout,
  differenceOf,
  foundGone,
  ifGone,
  nobody,
  together,
} from '../voting/final-attendance.ts'
import { censusLine } from '../voting/lines.ts'
import { nameIn } from '../voting/names.ts'
import { closingLines } from '../voting/question.ts'
import { nonVoters, silentPeople, unseenAtBooth, votesInHall } from '../voting/signs.ts'
import { endingLines } from './poll.ts'
import { isTypedUp } from '../parts/details/typed-up.ts'

const nameOf = (meeting: InAssembly, member: MemberId): string =>
  nameIn(meeting, member) ?? `member ${member}`

function attendanceLines(meeting: InAssembly, { whole: { number }, outcome }: Counted): SystemLine[] {
  if (!outcome.attendance) return []
  const { gone, census } = outcome.attendance
  const names = gone.map((person) => nameOf(meeting, person))
  return [...listLines(names, (people) => systemLine('takenOut', { number, people })), censusLine(census)]
}

/** The box and the mails, for marks that have changed the verdict or the quorum. */
function decisiveMarks(
  meeting: InAssembly,
  { id, number, question, finding }: Question,
  gone: Absent,
): Required<Pick<Write, 'acts' | 'incidents'>> {
  const marks = finding?.gone.filter(({ member }) => gone.people.includes(member)) ?? []
  return {
    acts: marks.map(({ member, by, byId }) => ({ kind: 'takenOut', member, by, byId, polls: [id] })),
    incidents: marks.map(({ member, by, byId, votes }): NewIncident => {
      const principals = votes.filter((one) => one !== member && gone.votes.includes(one))
      return {
        type: 'takenOut',
        member,
        name: nameOf(meeting, member),
        by,
        number,
        question,
        ...(principals.length > 0 && {
          members: [member, ...principals],
          represented: principals.map((principal) => nameOf(meeting, principal)),
        }),
        ids: { byId },
      }
    }),
  }
}

/** Just after a secret count nothing may show who is connected. Then only a vote is a sign. */
function doubtfulPeople(meeting: InAssembly, question: Question, now: Millis): MemberId[] {
  if (now >= (meeting.hiddenUntil ?? -Infinity)) return silentPeople(meeting, question)
  const chair = presidingIn(meeting)?.id
  return nonVoters(meeting, question).filter((person) => person !== chair)
}

/** The chair who has been shown this person, and has not marked them. */
function confirmedBy(meeting: InAssembly, question: Question, person: MemberId): string | undefined {
  const { missing, hall } = question.finding?.askedBy ?? {}
  if (!votesInHall(question, person)) return missing
  return isWithoutPhone(meeting, person) ? hall : undefined
}

/** Says whether a chair has confirmed the presence of those on whom the verdict or the quorum depends without a sign. */
function presenceActs(meeting: InAssembly, question: Question, counted: Counted, now: Millis): FoundAct[] {
  function actsOn(people: MemberId[], act: FoundAct): FoundAct[] {
    const absent = ifGone(meeting, question, people)
    if (absent.people.length + absent.votes.length === 0) return []
    const without = countWithout(meeting, question, together(foundGone(question), absent))
    if (!differenceOf(counted, without)) return []
    const atPoll = { ...act, polls: [question.id] }
    const isByName = question.hall?.count?.votes !== undefined
    if (isByName || !people.some((person) => votesInHall(question, person)))
      return absent.people.map((member) => ({ ...atPoll, member }))
    // Totals do not show who it was that did not vote.
    return [{ ...atPoll, count: new Set([...absent.people, ...absent.votes]).size }]
  }
  const unseen = unseenAtBooth(meeting, question)
  const doubtful = [...doubtfulPeople(meeting, question, now), ...unseen]
  const chairs = doubtful.map((person) =>
    unseen.includes(person) ? undefined : confirmedBy(meeting, question, person),
  )
  const unconfirmed = actsOn(
    doubtful.filter((_, n) => chairs[n] === undefined),
    { kind: 'presenceUnconfirmed' },
  )
  const by = chairs.find((chair) => chair !== undefined)
  return unconfirmed.length > 0 || by === undefined
    ? unconfirmed
    : actsOn(doubtful, { kind: 'foundPresent', by })
}

export function countQuestion(
  meeting: InAssembly,
  question: Question,
  ending: PollEnding,
  now: Millis,
): Change {
  const gone = foundGone(question)
  const counted = countWithout(meeting, question, gone)
  const { whole, settled, outcome } = counted
  const name = (member: MemberId): string => nameOf(meeting, member)
  const isDecisive = outcome.attendance && differenceOf(counted, countWithout(meeting, question, nobody))
  const marks = decisiveMarks(meeting, question, isDecisive ? gone : nobody)
  const acts = [
    ...marks.acts,
    ...(isUncounted(outcome) || isTypedUp(meeting) ? [] : presenceActs(meeting, question, counted, now)),
  ]
  return change(
    {
      lines: [
        ...attendanceLines(meeting, counted),
        ...(settled ? settledLines(question, settled, name) : []),
        ...endingLines(whole, ending, outcome),
        ...closingLines(whole, outcome, whole.mode === 'hidden' ? name : null),
      ],
      endPoll: {
        id: question.id,
        ending,
        outcome,
        ...(question.secret && { isSecret: true }),
        ...(settled && { advance: settled }),
        ...(gone.votes.length > 0 && { takenOut: gone.votes }),
      },
      ...(acts.length > 0 && { acts }),
      ...(marks.incidents.length > 0 && { incidents: marks.incidents }),
    },
    { type: 'pollEnded', ending, outcome },
  )
}
