import { isSecretBallot } from '../voting/data.ts'
import type { Assembly } from '../model/assembly.ts'
import { sharesAsked, weightOf } from '../voting/weights.ts'
import { papersRefusal } from '../voting/several-papers.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import type { PollDraft } from '../model/poll.ts'
import type { Elector, Put, QuestionDraft } from '../model/question.ts'
import type { Attendee, Meeting } from '../model/view.ts'
import type { Census } from './data.ts'
import type { MemberId } from '../model/member.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { putRefusal, defaultItem, itemOf } from '../parts/agenda/items.ts'
import { putSecretly, signingLines } from '../parts/ballot/put.ts'
import { countedIn, personOf, personsAmong } from '../voting/census.ts'
import { noRules } from './commands.ts'
import { censusLine, heldVotes } from '../voting/lines.ts'
import { quorumFor } from '../voting/needed.ts'
import { nameIn } from '../voting/names.ts'
import { stampRefusal } from '../parts/agenda/desk-data.ts'
import { declarationRefusal, findReplaced } from '../parts/declared/put.ts'
import { subjectIn } from '../parts/declared/subjects.ts'
import { putLines } from '../parts/agenda/put-lines.ts'
import { isEntitled } from '../voting/roll.ts'
import type { Listed } from '../model/wording.ts'
import { refuse } from '../model/rejections.ts'
import { agreedLines } from '../parts/hall/few.ts'
import { fewOnPaper, mannerLines, hallRefusal, hallTotalsIn } from '../parts/hall/put.ts'
import { minVoters } from '../voting/secrecy.ts'
import { newLedger } from '../voting/ledger.ts'
import { electorsOf } from '../voting/right.ts'
import { classIn, type Counted, withoutAdvance } from '../voting/franchise.ts'
import { namesOn } from '../voting/marks.ts'
import { type Basis, type Held, putQuestion } from '../voting/question.ts'
import { wordsIn } from '../voting/words.ts'
import { fillPurpose } from '../parts/agenda/fill-purpose.ts'
import { putWithPurpose } from '../parts/agenda/put-purpose.ts'
import { withItemsMajority } from './items-majority.ts'
import { advanceOn } from './advance-on.ts'
import { presidingIn } from '../parts/office/presiding.ts'
import { putJointly } from '../parts/agenda/joint-vote.ts'

function quorumRefusal(census: Census): Rejection {
  const { entitled, needed, presentAlone } = census
  if (countedIn(census) >= needed) return refuse('noQuorumShares')
  return refuse(presentAlone ? 'noQuorumPresent' : 'noQuorum', { here: countedIn(census), entitled, needed })
}

/** Lists how many proxy votes each member holds in a question, because the site's page cannot cast them. */
function heldByOthers(electors: readonly Elector[], mandates: Assembly['valid']): Listed[] {
  const held = new Map<MemberId, { name: string; votes: number }>()
  for (const { member, holder } of electors) {
    if (holder === null) continue
    const votes = (held.get(holder)?.votes ?? 0) + 1
    held.set(holder, { name: mandates.get(member)?.holderName ?? '', votes })
  }
  return Array.from(held.values())
}

/** Whoever holds the office of chair, or else puts the question. */
function chairOf({ parts }: Assembly, by: MemberId): MemberId {
  const chairs = parts.office.flatMap(({ user, role }) => (role === 'chair' ? [user] : []))
  return chairs.includes(by) ? by : (chairs[0] ?? by)
}

type Draft = QuestionDraft & Omit<PollDraft, 'assembly'>

/** Puts a question that rules will decide to those who are there, or returns why it cannot be put. */
export function putToMeeting(
  meeting: Meeting,
  by: Attendee,
  given: QuestionDraft,
  asked: Omit<PollDraft, 'assembly'>,
): { question: Put; lines: SystemLine[] } | Rejection {
  if (!meeting.assembly) return noRules
  const { rules, roll, census, isFixed, recorded, valid } = meeting.assembly
  if (!roll || !isFixed || !census || recorded === null) return refuse('rollNotRead')
  const whole = { ...meeting.assembly, roll, census }
  const withPurpose = fillPurpose(meeting.assembly, given, asked.question)
  if (isRejection(withPurpose)) return withPurpose
  const withMajority = withItemsMajority(meeting.assembly, withPurpose)
  if (isRejection(withMajority)) return withMajority
  const draft = { ...withMajority, ...asked }
  const holders = new Map(Array.from(valid.values(), ({ holder }) => [holder, nameIn(meeting, holder) ?? '']))
  const putBy = by.isOrganiser ? (presidingIn(meeting)?.id ?? by.id) : by.id
  const put = putQuestion({ rules, roll, draft, chair: chairOf(whole, putBy), holders }, (basis) =>
    withAttendance({ meeting, by, assembly: draft.class ? classIn(whole, basis.roll) : whole }, draft, basis),
  )
  if (isRejection(put)) return put
  const { lines, ...question } = put
  const { number, barred, census: there } = question.terms
  return {
    question,
    lines: [
      censusLine(there),
      ...(there.quorate ? [] : [systemLine('withoutQuorum', { by: by.name })]),
      ...lines,
      ...listLines(
        heldVotes(Array.from(valid.values()).filter(({ holder }) => barred.includes(holder))),
        (people) => systemLine('proxiesBarred', { number, people }),
      ),
      ...listLines(heldByOthers(question.electors, valid), (people) => systemLine('votesHeld', { people })),
    ],
  }
}

/** Adds what only a meeting has: its agenda, the quorum, proxies, votes in advance, the ballot box and the hall. */
function withAttendance(
  { meeting, by, assembly }: Readonly<{ meeting: Meeting; by: Attendee; assembly: Counted }>,
  draft: Draft,
  basis: Basis,
): (Put & Held) | Rejection {
  const { rules, roll, questions } = assembly
  const { majority, barred } = basis.terms
  const { question: wording, answers, minutes, declared, anyway, manner, bloc, office } = draft
  const mode = manner ? 'hidden' : draft.mode
  const { agenda } = assembly.parts
  const { item = defaultItem(agenda), purpose } = draft
  const onItem = itemOf(agenda, item)
  // A side question can come up while an amendment waits.
  const isAside = item === null || (purpose === 'side' && onItem !== undefined)
  const notNow = isAside ? null : putRefusal(agenda, item, draft.election ? namesOn(draft) : bloc)
  if (notNow) return notNow
  const named = putWithPurpose(assembly, draft)
  if (isRejection(named)) return named
  const joint = putJointly(assembly, item, draft)
  if (isRejection(joint)) return joint
  const words = { ...named, ...joint }
  // The role comes with the acceptance, which is recorded on an item.
  if (office && item === null) return refuse('invalid', { field: 'office' })
  if (isSecretBallot(draft) && !rules.secretVotes) return refuse('noSecretVotes')
  const barredGuests = barred.filter((member) => !isEntitled(roll, member)).length
  const number = questions.size + 1
  const subject = subjectIn({ ...draft, ...words, item })
  const notDeclared = declarationRefusal(assembly, subject)
  if (notDeclared) return notDeclared
  const outdated = stampRefusal(assembly, onItem, draft.itemStamp)
  if (outdated) return outdated
  const repeats = findReplaced(assembly, subject)?.poll ?? draft.repeats
  const repeated = repeats === null ? null : questions.get(repeats)
  if (repeated === undefined) return refuse('invalid', { field: 'repeats' })
  const common = {
    ...basis.terms,
    ...wordsIn({ ...draft, ...words }),
    mode,
    repeats,
    ...(manner && { manner }),
    ...(draft.isMajorityChosen !== undefined && { isMajorityChosen: draft.isMajorityChosen }),
  }
  const putting = {
    ...common,
    question: wording,
    answers,
    census: { ...assembly.census, ...basis.franchise },
  }
  const advance = advanceOn(meeting, assembly, onItem, { ...putting, number, chosen: { ...draft, ...words } })
  const unknown = !draft.advanceKnown && advance?.notice
  const held = advance?.held ?? []
  const censusWithout = (members: readonly MemberId[]): Census | Rejection => {
    const counted = withoutAdvance(assembly, [...(advance?.leftOut ?? []), ...members])
    const shares = sharesAsked(roll, counted, { ...draft, ...basis.terms, barred: basis.leftOut })
    if (isRejection(shares)) return shares
    const there = { ...counted.census, ...shares, ...basis.franchise }
    return { ...there, ...quorumFor(majority, there, countedIn(counted.census)) }
  }
  // Answers that lapse make no quorum. Their number tells how members voted, so it shows only if the quorum is missed.
  const lapsed = held.flatMap(([member, answer]) => (answer === null ? member : []))
  const strict = censusWithout(lapsed)
  const asked = lapsed.length > 0 && !isRejection(strict) && strict.quorate ? censusWithout([]) : strict
  if (isRejection(asked)) return asked
  if (!asked.quorate && !anyway) return unknown || quorumRefusal(asked)
  const electors = electorsOf(meeting, basis.entitled, { ...putting, ledger: newLedger(held) })
  if (electors.length + held.length === 0) return refuse('noElectors')
  const people = new Set(electors.map(({ member, holder }) => holder ?? member))
  const ofSecret = putSecretly(meeting, draft, { people: personsAmong(meeting.attendees, people), minutes })
  if (isRejection(ofSecret)) return ofSecret
  if (ofSecret.signers && asked.shares?.perPaper) return refuse('papersNotCountersigned')
  const terms = {
    ...common,
    number,
    minutes,
    census: {
      ...asked,
      ...(barredGuests > 0 && { barredGuests }),
      ...(advance?.terms && { advanceVotes: advance.terms }),
    },
    ...(item !== null && { item }),
    ...ofSecret,
    ...hallTotalsIn(roll, { ...draft, ...basis.terms, barred: basis.leftOut }),
    ...(declared && { declared }),
    ...(office && { office }),
  }
  const question = { ...terms, answers, electors: new Set(electors.map(({ member }) => member)) }
  const notInHall = hallRefusal({ ...meeting, assembly }, question, people)
  if (notInHall) return notInHall
  const notSecret = papersRefusal(
    question,
    electors.map(({ member, holder }) => ({
      weight: weightOf(roll, member),
      by: personOf(meeting.attendees, holder ?? member),
    })),
  )
  if (notSecret) return notSecret
  const agreed = fewOnPaper({ ...meeting, assembly }, terms, people)
  if (agreed.length > 0 && !draft.fewAgree) return refuse('fewOnPaper', { min: minVoters })
  if (unknown) return unknown
  return {
    terms,
    electors,
    ...(agreed.length > 0 && !manner && { hall: { voters: {}, agreed } }),
    ...(held.length > 0 && { held }),
    ...(advance && advance.uncountable.length > 0 && { leftOut: advance.uncountable }),
    ...(advance && { incidents: advance.incidents }),
    lines: [
      ...(mode === 'secret' ? signingLines(terms) : []),
      ...mannerLines(terms),
      ...putLines(assembly.parts.agenda, number, { ...draft, ...words }),
      ...agreedLines(meeting, by, number, agreed),
      ...(repeated === null ? [] : [systemLine('repeats', { number, earlier: repeated })]),
    ],
  }
}
