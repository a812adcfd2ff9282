import type { Assembly } from '../model/assembly.ts'
import { sharesAsked, weightOf, withMeasure } from '../voting/weights.ts'
import { papersRefusal } from '../voting/several-papers.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import type { PollDraft, Question } from '../model/poll.ts'
import type { Elector, Put, QuestionDraft } from '../model/question.ts'
import type { Attendee, Meeting } from '../model/view.ts'
import type { Census, Election, Outcome } from './data.ts'
import type { MemberId } from '../model/member.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { putRefusal, defaultItem, itemOf } from '../parts/agenda/items.ts'
import { putSecretly, signingLines } from '../parts/ballot/put.ts'
import { resultLines, rulesOf } from '../voting/result-lines.ts'
import { countedIn, personOf, personsAmong } from '../voting/census.ts'
import { noRules } from './commands.ts'
import { censusLine, heldVotes, votersLines, namedIn } from '../voting/lines.ts'
import { countsShares, majorityFor, quorumFor } from '../voting/needed.ts'
import { nameIn } from '../voting/names.ts'
import { isEntitled } from '../voting/roll.ts'
import type { Listed } from '../model/wording.ts'
import { refuse } from '../model/rejections.ts'
import { agreedLines } from '../parts/hall/few.ts'
import { fewOnPaper, mannerLines, hallRefusal } from '../parts/hall/put.ts'
import { minVoters } from '../voting/secrecy.ts'
import { outcomeOf } from '../voting/poll.ts'
import { newLedger, castIn } from '../voting/ledger.ts'
import { holdAdvance } from '../voting/advance.ts'
import { electorsOf } from '../voting/right.ts'
import { classIn, presidingIn } from '../voting/franchise.ts'
import { namesOn } from '../voting/marks.ts'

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

/** A majority says itself what it counts. */
const withoutMeasure = ({ by: _by, ...election }: Election): Election => election

/** Puts a question that rules will decide, or returns why it cannot be put. */
export function putQuestion(
  meeting: Meeting,
  by: Attendee,
  given: QuestionDraft,
  { question: wording, minutes, answers }: Omit<PollDraft, 'assembly'>,
): { question: Put; lines: SystemLine[] } | Rejection {
  if (!meeting.assembly) return noRules
  const { roll: all, census: counted, isFixed, recorded } = meeting.assembly
  if (!all || !isFixed || !counted || recorded === null) return refuse('rollNotRead')
  const whole = { ...meeting.assembly, roll: all, census: counted }
  const assembly = given.class ? classIn(whole, given.class) : whole
  const { rules, roll, census, questions, valid } = assembly
  const draft = withMeasure(given, roll, rules)
  if (isRejection(draft)) return draft
  const { kind, roles, repeats, anyway, manner, bloc, office } = draft
  const mode = manner ? 'hidden' : draft.mode
  const { item = defaultItem(assembly.parts.agenda) } = draft
  const notNow =
    item === null
      ? null
      : putRefusal(assembly.parts.agenda, item, draft.election ? namesOn({ ...draft, answers }) : bloc)
  if (notNow) return notNow
  // The role comes with the acceptance, which is recorded on an item.
  if (office && item === null) return refuse('invalid', { field: 'office' })
  if ((mode === 'secret' || manner === 'paper') && !rules.secretVotes) return refuse('noSecretVotes')
  const majority = majorityFor(rules, draft)
  if (majority === undefined) return refuse('invalidMajority')
  const measure = draft.election?.by
  if (majority && measure && (measure === 'shares') !== countsShares(majority))
    return refuse('invalid', { field: 'election' })
  const election = draft.election && (majority ? withoutMeasure(draft.election) : draft.election)
  const repeated = repeats === null ? null : questions.get(repeats)
  if (repeated === undefined) return refuse('invalid', { field: 'repeats' })
  const holders = new Set(Array.from(valid.values(), ({ holder }) => holder))
  const excluded = new Set(draft.barred.filter((member) => isEntitled(roll, member) || holders.has(member)))
  const barredGuests = Array.from(excluded).filter((member) => !isEntitled(roll, member)).length
  const barred = Array.from(excluded)
  const { presiding } = presidingIn(assembly, by.id, barred)
  const shares = sharesAsked(roll, assembly, {
    ...draft,
    majority,
    barred: presiding ? [...barred, presiding.member] : barred,
  })
  if (isRejection(shares)) return shares
  const there = { ...census, ...shares, ...(presiding && { presiding }) }
  const asked = { ...there, ...quorumFor(majority, there, countedIn(census)) }
  if (!asked.quorate && !anyway) return quorumRefusal(asked)
  const putting = {
    question: wording,
    answers,
    kind,
    mode,
    roles,
    repeats,
    barred,
    census: asked,
    ...(election && { election }),
    ...(manner && { manner }),
    ...(bloc && { bloc }),
  }
  const advance = holdAdvance(meeting, itemOf(assembly.parts.agenda, item), putting)
  const held = advance?.held ?? []
  const electors = electorsOf(meeting, roll.keys(), { ...putting, ledger: newLedger(held) })
  if (electors.length + held.length === 0) return refuse('noElectors')
  const people = new Set(electors.map(({ member, holder }) => holder ?? member))
  const ofSecret = putSecretly(meeting, draft, { people: personsAmong(meeting.attendees, people), minutes })
  if (isRejection(ofSecret)) return ofSecret
  if (ofSecret.signers && asked.shares?.perPaper) return refuse('papersNotCountersigned')
  const number = questions.size + 1
  const terms = {
    ...{
      number,
      kind,
      mode,
      roles,
      majority,
      repeats,
      barred,
      minutes,
      census: {
        ...asked,
        ...(barredGuests > 0 && { barredGuests }),
        ...(advance && { advanceVotes: advance.terms }),
      },
    },
    ...(item !== null && { item }),
    ...(election && { election }),
    ...ofSecret,
    ...(manner && { manner }),
    ...(bloc && { bloc }),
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
  if (advance?.notice && !draft.advanceKnown) return advance.notice
  const lines = [
    censusLine(asked),
    ...(asked.quorate ? [] : [systemLine('withoutQuorum', { by: by.name })]),
    ...rulesOf(question, answers.length),
    ...(mode === 'secret' ? signingLines(terms) : []),
    ...mannerLines(terms),
    ...(bloc ? [systemLine('electsBloc', { number, people: bloc })] : []),
    ...agreedLines(meeting, by, number, agreed),
    ...(repeated === null ? [] : [systemLine('repeats', { number, earlier: repeated })]),
    ...barred.map((member) => systemLine('barred', { name: nameIn(meeting, member) ?? '', number })),
    ...listLines(
      heldVotes(Array.from(valid.values()).filter(({ holder }) => excluded.has(holder))),
      (people) => systemLine('proxiesBarred', { number, people }),
    ),
    ...listLines(heldByOthers(electors, valid), (people) => systemLine('votesHeld', { people })),
  ]
  return {
    question: {
      terms,
      electors: [...electors, ...barred.map((member) => ({ member, holder: null, barred: true }))],
      ...(agreed.length > 0 && !manner && { hall: { voters: {}, agreed } }),
      ...(held.length > 0 && { held }),
    },
    lines,
  }
}

/** Returns a finished question's outcome, and the lines that follow an ordinary poll's. */
export function endQuestion(question: Question, meeting: Meeting): { outcome: Outcome; lines: SystemLine[] } {
  const { number, mode, answers, election, ledger } = question
  const outcome = outcomeOf(question, meeting.assembly?.rules)
  const nameOf = (member: MemberId): string => nameIn(meeting, member) ?? `member ${member}`
  const disclosed = mode === 'hidden' ? votersLines(answers, namedIn(castIn(ledger), nameOf), election) : []
  const blanks = outcome.blank ? [systemLine('blanks', { number, papers: outcome.blank })] : []
  return { outcome, lines: [...disclosed, ...blanks, ...resultLines(question, answers, outcome)] }
}
