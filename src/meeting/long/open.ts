import type { TransactionSql } from 'postgres'
import { sum } from '../../counting/decimal.ts'
import { inShares } from '../../counting/shares.ts'
import { askForMail } from '../../secretariat/post.ts'
import type { Census } from '../assembly/data.ts'
import { callTellers } from './secret/exchange.ts'
import { readElection } from './secret/read.ts'
import { openElection, requireElection } from './secret/setup.ts'
import type { Roll } from '../model/assembly.ts'
import { systemLine } from '../model/lines.ts'
import { refuse } from '../model/rejections.ts'
import { writeAssembly } from '../store/assembly.ts'
import { sealRecord } from '../store/seals.ts'
import { namesOn } from '../voting/marks.ts'
import { countsShares, majorityFor, usesShares } from '../voting/needed.ts'
import { entitledBy, rollOf } from '../voting/roll.ts'
import { weightOf, withMeasure } from '../voting/weights.ts'
import { interrupt } from './interruption.ts'
import { writeChange, writeLinkLog } from './lines.ts'
import { mailNominees } from './mails.ts'
import { closeNominations, drawOrder } from './nominations.ts'
import { requireUnopened } from './plan.ts'
import { isBarred, type Question, withMajority } from './questions.ts'
import { isBefore, type Vote } from './read.ts'
import { accepted, refused } from './refused.ts'

/** The question with all that the rules and the weights add to it. Throws if it cannot be put to this roll. */
function settled(question: Question, { terms: ofVote, rules }: Vote, roll: Roll): Question {
  const about = { item: question.item }
  const asked = accepted(withMajority(question.terms, ofVote, rules), about)
  const named = {
    ...question.terms,
    anyway: false,
    ...(asked.kind === 'motion' && { majority: asked.majority }),
  }
  const { election: measured } = accepted(withMeasure(named, roll, rules), about)
  const terms = { ...question.terms, ...(measured && { election: measured }), majority: named.majority }
  const majority = majorityFor(rules, terms) ?? null
  if (majority && measured?.by && (measured.by === 'shares') !== countsShares(majority))
    accepted(refuse('invalid', { field: 'election' }), about)
  if (Array.from(entitledBy(roll)).every((member) => isBarred(question, member)))
    accepted(refuse('noElectors'), about)
  // A majority says itself what it counts.
  const { by: _by, ...election } = measured ?? { method: 'single', seats: 1 }
  return { ...question, terms: { ...terms, majority, ...(majority && measured && { election }) } }
}

const readRoll = async (tx: TransactionSql, meeting: number, as: 'forecast' | 'fixed'): Promise<Roll> =>
  rollOf((await writeAssembly(tx, meeting, { readRoll: as })) ?? [])

/** The voting list and the questions as they would be if the vote opened now. */
export async function forecast(
  tx: TransactionSql,
  vote: Vote,
): Promise<{ roll: Roll; questions: Question[] }> {
  const roll = await readRoll(tx, vote.meeting, 'forecast')
  return { roll, questions: vote.questions.map((question) => settled(question, vote, roll)) }
}

/** Throws what would keep the vote from opening. It stores nothing. */
export async function requireReady(tx: TransactionSql, vote: Vote): Promise<void> {
  if (vote.questions.length === 0) throw refused('noQuestions')
  if (!isBefore(vote.now, vote.until) || !isBefore(vote.opens, vote.until)) throw refused('endHasPassed')
  const { roll, questions } = await forecast(tx, vote)
  if (vote.terms.names === 'secret') await requireElection(tx, vote, questions, roll)
}

/** The names on the ballot, in their final order. */
function onBallot(question: Question, { rules }: Vote): Question | null {
  if (question.isClosed === false) return closeNominations(question)
  const { terms } = question
  if (!terms.election || rules.elections?.order !== 'drawn') return question
  const names = namesOn(terms)
  const answers = [...drawOrder(names), ...terms.answers.slice(names.length)]
  return { ...question, terms: { ...terms, answers } }
}

/** Nobody is present at a long vote, and it needs no quorum: its terms have a least turnout instead. */
export function censusIn(roll: Roll, withShares: boolean): Census {
  const members = Array.from(entitledBy(roll))
  const entitled = inShares(sum(members.map((member) => weightOf(roll, member))))
  return {
    ...{ entitled: members.length, present: 0, represented: 0, needed: 0, quorate: true, call: 1 },
    ...(withShares && { shares: { entitled, present: '0', represented: '0' } }),
  }
}

/** Fixes the voting list, the rules and the questions, and begins the record. An election without names is withdrawn. */
export async function openVote(tx: TransactionSql, vote: Vote): Promise<void> {
  requireUnopened(vote)
  const { meeting } = vote
  // An organiser who is changing who is invited holds this row.
  await tx`select from membership_meeting where id = ${meeting} for no key update`
  // The clock opens it when the tellers have exchanged their keys.
  if ((await readElection(tx, meeting))?.stage === 'keys') return
  const roll = await readRoll(tx, meeting, 'fixed')
  const questions = vote.questions.flatMap((one) => onBallot(settled(one, vote, roll), vote) ?? [])
  if (questions.length === 0) throw refused(vote.questions.length > 0 ? 'nobodyStands' : 'noQuestions')
  if (vote.terms.names === 'secret') await openElection(tx, vote, questions, roll)
  await tx`
    update plenum.item i set draft = q.terms, candidates = q.candidates, nominations_closed = q."isClosed"
    from jsonb_to_recordset(${JSON.stringify(questions)}::text::jsonb)
      q(item integer, terms jsonb, candidates jsonb, "isClosed" boolean)
    where i.meeting_id = ${meeting} and i.id = q.item`
  await tx`
    update plenum.item set state = 'withdrawn', nominations_closed = true
    where meeting_id = ${meeting} and nominations_closed is false`
  await tx`
    update plenum.long_vote set phase = 'open', opened_at = now(), terms = ${JSON.stringify(vote.terms)}::text::jsonb
    where meeting_id = ${meeting}`
  const opening = censusIn(roll, usesShares(vote.rules))
  await writeChange(tx, meeting, {
    lines: [systemLine('opened'), systemLine('roll', { entitled: opening.entitled })],
    state: { from: 'pending', to: 'open' },
    assembly: { quorate: true, opening },
  })
  await writeLinkLog(tx, meeting)
  // Without a seal, the draft of its minutes would not pass the check.
  await sealRecord(tx, (work) => work(), meeting, false)
  if (!isBefore(vote.now, vote.until)) await interrupt(tx, vote, vote.opens)
  else await askForMail(tx, meeting, 'voters', { kind: 'opening' })
}

/** Hands a draft to the clock, or opens it if its time has come. */
export async function releaseVote(tx: TransactionSql, vote: Vote): Promise<void> {
  if (vote.phase !== 'draft' && vote.phase !== 'waiting') return
  await requireReady(tx, vote)
  await tx`update plenum.long_vote set phase = 'waiting' where meeting_id = ${vote.meeting}`
  await callTellers(tx, vote.meeting)
  await mailNominees(tx, vote.meeting)
  if (!isBefore(vote.now, vote.opens)) await openVote(tx, vote)
}
