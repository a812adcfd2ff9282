// A question is counted without those whom a chair has found gone. This says what its attendance then is, and whether
// anything depends on people who gave no sign.

import type { Census, Outcome } from '../assembly/data.ts'
import type { Settled } from '../model/advance.ts'
import { type Change, changeOf } from '../model/change.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import type { Finding } from '../model/question.ts'
import type { Attendee, InAssembly } from '../model/view.ts'
import { settleAdvance } from './advance.ts'
import { censusOf, countedIn } from './census.ts'
import type { Stake } from './data.ts'
import { isLeftOut, rulesOfClass } from './franchise.ts'
import { boundTo, withoutEntries } from './ledger.ts'
import { effectOf } from './margin.ts'
import { quorumFor } from './needed.ts'
import { outcomeOf } from './poll.ts'
import { entitledBy } from './roll.ts'
import { mostInHall, papersFor } from './several-papers.ts'
import { silentPeople, votesRestingOn } from './signs.ts'
import { attendsAs, noStandings } from './standings.ts'
import { papersIn } from './totals.ts'
import { finalCensus } from './verdict.ts'
import { sharesIn, weightOf } from './weights.ts'

/** People who take no part in a question, and the members whose votes go with them. */
export type Absent = Readonly<{ people: readonly MemberId[]; votes: readonly MemberId[] }>

export const nobody: Absent = { people: [], votes: [] }

export const together = (one: Absent, other: Absent): Absent => ({
  people: [...one.people, ...other.people],
  votes: [...one.votes, ...other.votes],
})

/** The question's finding, once a chair has said who of the `offered` people is `gone`. */
export function findingOf(
  meeting: InAssembly,
  question: Question,
  by: Attendee,
  answer: Readonly<{ about: keyof Finding['askedBy']; offered: MemberId[]; gone: readonly MemberId[] }>,
): Finding {
  const people = new Set(answer.offered).intersection(new Set(answer.gone))
  const votes = Map.groupBy(votesRestingOn(meeting, question, people), ([, person]) => person)
  const gone = Array.from(people, (member) => ({
    member,
    by: by.name,
    byId: by.id,
    votes: votes.get(member)?.map(([vote]) => vote) ?? [],
  }))
  return {
    askedBy: { ...question.finding?.askedBy, [answer.about]: by.name },
    gone: [...(question.finding?.gone ?? []), ...gone],
  }
}

export const recordFinding = (poll: number, finding: Finding): Change =>
  changeOf({ lines: [], assembly: { finding: { poll, finding } } }, { type: 'attendanceFound', finding })

/** Those whom a chair has found gone. Whoever has come back and voted since stays, as does a vote that another has cast. */
export function foundGone({ finding, ledger, manner }: Question): Absent {
  const gone = finding?.gone.filter(({ member }) => boundTo(ledger, member).length === 0) ?? []
  const isUnused = (member: MemberId): boolean =>
    manner !== undefined || ledger.entries.get(member)?.channel === null
  return {
    people: gone.map(({ member }) => member),
    votes: gone.flatMap(({ votes }) => votes).filter(isUnused),
  }
}

/**
 * These people, as far as they can have been absent. Totals from the hall name nobody, so only as many of its votes go as
 * were not counted: those that do most for a quorum.
 */
export function ifGone(meeting: InAssembly, question: Question, people: readonly MemberId[]): Absent {
  const gone = foundGone(question)
  const { ledger, hall } = question
  const resting = votesRestingOn(meeting, question, new Set(people))
  for (const member of [...gone.votes, ...(hall?.count?.votes ?? []).map((vote) => vote.member)])
    resting.delete(member)
  const weight = (member: MemberId): bigint => weightOf(meeting.assembly.roll, member)
  const isProxy = (member: MemberId): number => Number(resting.get(member) !== member)
  const left = { ...question, ledger: withoutEntries(ledger, gone.votes) }
  let uncounted = mostInHall(left) - papersIn(hall?.count) - (hall?.count?.invalid ?? 0)
  const inHall = Array.from(resting.keys())
    .filter((member) => ledger.entries.get(member)?.channel === 'hall')
    .sort((one, other) => isProxy(one) - isProxy(other) || Number(weight(other) - weight(one)))
  const mustHaveVoted = new Set<MemberId>()
  for (const member of inHall) {
    const papers = papersFor(question, weight(member))
    if (papers <= uncounted) uncounted -= papers
    else mustHaveVoted.add(member)
  }
  return {
    people: people.filter((person) => !mustHaveVoted.has(person)),
    votes: Array.from(resting.keys()).filter((member) => !mustHaveVoted.has(member)),
  }
}

/** The attendance of all who have had a vote in a question or were barred from it. The `lapsed` make no quorum by a vote in advance. */
function censusWithout(
  { assembly, attendees }: InAssembly,
  question: Question,
  absent: Absent,
  lapsed: readonly MemberId[],
): Census {
  const { ledger, signs, barred, majority, census } = question
  const [gone, lostVotes] = [new Set(absent.people), new Set(absent.votes)]
  const withoutAdvance = new Set([...lapsed, ...(question.leftOut ?? [])])
  const inClass = census.class && new Set(census.class.members)
  const roll = new Map(Array.from(assembly.roll ?? []).filter(([member]) => inClass?.has(member) !== false))
  const rules = inClass ? rulesOfClass(assembly.rules, roll.size) : assembly.rules
  const wasThere = (person: MemberId): boolean => signs?.has(person) === true && !gone.has(person)
  const standings = noStandings()
  for (const member of entitledBy(roll)) {
    const holder = assembly.valid.get(member)?.holder ?? member
    // A latecomer who got no vote does not count.
    const belongs =
      ledger.entries.has(member) ||
      ledger.held.has(member) ||
      isLeftOut(question, member) ||
      barred.includes(holder)
    const isElector = ledger.entries.has(member) && !lostVotes.has(member)
    const isBySiteProxy = !assembly.parts.hall.has(member) && Boolean(attendees.get(member)?.proxyName)
    const how = attendsAs(rules, {
      isInPerson: belongs && wasThere(member) && !isBySiteProxy,
      isRepresented:
        isElector || (belongs && !lostVotes.has(member) && (wasThere(member) || wasThere(holder))),
      hasVotedInAdvance: assembly.advance.voters.has(member) && !withoutAdvance.has(member),
    })
    if (how) standings[how].add(member)
  }
  const sums = {
    entitled: census.entitled,
    ...(census.members !== undefined && { members: census.members }),
    present: standings.present.size,
    represented: standings.represented.size,
    ...(standings.advance.size > 0 && { advance: standings.advance.size }),
    ...(census.shares && { shares: sharesIn(roll, { ...assembly, rules, standings }) }),
  }
  const counted = censusOf(rules, sums, rules.quorum?.at === 'opening' && assembly.recorded === true)
  return { ...counted, ...quorumFor(majority, counted, countedIn(counted)) }
}

export type Counted = Readonly<{ whole: Question; settled: Settled | null; outcome: Outcome }>

/** Counts a question as it stands. A vote in advance counts again if only an absent person's attendance had cancelled it. */
export function countWithout(meeting: InAssembly, question: Question, absent: Absent): Counted {
  const ledger = withoutEntries(question.ledger, absent.votes)
  const { whole, settled } = settleAdvance(meeting, { ...question, ledger })
  const outcome = outcomeOf(whole, meeting.assembly.rules)
  if (absent.people.length + absent.votes.length === 0) return { whole, settled, outcome }
  const census = censusWithout(meeting, question, absent, settled?.lapsed ?? [])
  return { whole, settled, outcome: { ...outcome, attendance: { census, gone: [...absent.people] } } }
}

const hasQuorum = ({ whole, outcome }: Counted): boolean => finalCensus(whole.census, outcome).quorate

/** What differs between two counts of one question; null if nothing does. */
export function differenceOf(one: Counted, other: Counted): Stake | null {
  if (hasQuorum(one) !== hasQuorum(other)) return 'quorum'
  return effectOf(one.outcome) === effectOf(other.outcome) ? null : 'result'
}

/** What can depend on those who gave no sign. It reads no vote and no answer in advance, so a chair may be told it at any time. */
export function stakeIn(meeting: InAssembly, question: Question): Stake | null {
  const { census, majority, ledger } = question
  const silent = ifGone(meeting, question, silentPeople(meeting, question))
  if (silent.people.length + silent.votes.length === 0) return null
  const absent = together(foundGone(question), silent)
  const mayLapse = census.advanceVotes?.changed ? Array.from(ledger.held.keys()) : []
  if (census.quorate && !censusWithout(meeting, question, absent, mayLapse).quorate) return 'quorum'
  const isOfPresent = majority?.base === 'present' || majority?.and?.base === 'present'
  return silent.votes.some((member) => isOfPresent || ledger.held.has(member)) ? 'result' : null
}
