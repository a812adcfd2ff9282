import { randomUUID } from 'node:crypto'
import type { TransactionSql } from 'postgres'
import { lockRoll } from '../../secretariat/keys/roll-lock.ts'
import { storeEvent } from '../../secretariat/webhook-events.ts'
import { keepSent } from '../store/sent/snapshot.ts'
import { openRunOff } from './run-offs.ts'
import { readIncidents } from '../incidents/store.ts'
import type { Period } from '../incidents/outages.ts'
import { callTellers } from './secret/calls.ts'
import { withdrawSetup } from './secret/exchange.ts'
import { requireCountable } from './secret/fitness.ts'
import { howManyDid, readElection } from './secret/read.ts'
import { openElection, proposeSetup, requireElection, weightsOn } from './secret/setup.ts'
import { recordStandingTellers } from './secret/standing-tellers.ts'
import type { Roll } from '../model/assembly.ts'
import { systemLine } from '../model/lines.ts'
import { writeAssembly } from '../store/assembly.ts'
import { sealRecord } from '../store/seals.ts'
import { namesOn } from '../voting/marks.ts'
import { usesShares } from '../voting/needed.ts'
import { rollOf } from '../voting/roll.ts'
import { writeChange, writeLinkLog } from './lines.ts'
import { mailNominees } from './mails.ts'
import { closeNominations, drawOrder, rereadCandidates } from './nominations.ts'
import { isBefore, opening, release } from './phases.ts'
import type { Question } from './questions.ts'
import { instantOf, readVote, type Vote } from './read.ts'
import { refused } from './refused.ts'
import { fixChair } from './chair.ts'
import { censusIn, hasTellingShares, settled } from './put.ts'
import { takeStep } from './steps.ts'
import { resolveGroups } from './eligibility.ts'
import { phaseHas } from '../voting/phase-kinds.ts'
import { watchEditedRivals, watchLateCandidates } from './standing-officers.ts'
import { threaded } from '../../db/threads/threaded.ts'

const readRoll = async (tx: TransactionSql, meeting: number, as: 'forecast' | 'fixed'): Promise<Roll> =>
  rollOf((await writeAssembly(tx, meeting, { readRoll: as })) ?? [])

/** The voting list and the questions as they would be if the vote opened now. */
export async function forecast(
  tx: TransactionSql,
  vote: Vote,
): Promise<{ roll: Roll; questions: Question[] }> {
  const roll = await readRoll(tx, vote.meeting, 'forecast')
  return { roll, questions: vote.questions.map((question) => settled(vote, question, roll)) }
}

/** Throws what would keep the vote from opening. It stores nothing. */
export const requireReady = threaded(
  'requireReady',
  async (tx: TransactionSql, vote: Vote): Promise<void> => {
    if (vote.questions.length === 0) throw refused('noQuestions')
    if (!isBefore(vote.now, vote.until) || !isBefore(vote.opens, vote.until)) throw refused('endHasPassed')
    const { roll, questions } = await forecast(tx, vote)
    if (vote.terms.names === 'secret') {
      const { size } = await requireElection(tx, vote, questions, roll)
      if (vote.phase === 'draft') requireCountable(questions, weightsOn(vote, roll).length, size > 0)
    }
    // A vote that members already expect opens all the same, and its ballot warns them.
    const mustHide =
      phaseHas(vote.phase, 'isHidden') && vote.terms.names === 'totals' && !vote.terms.sharesMayTell
    if (mustHide && questions.some((one) => hasTellingShares(vote, one, roll))) throw refused('tellingShares')
  },
)

/** The names on the ballot, in their final order. */
function onBallot(question: Question, { rules }: Vote, lot: string): Question | null {
  if (question.isClosed === false) return closeNominations(question, lot)
  const { terms } = question
  if (!terms.election || rules.elections?.order !== 'drawn') return question
  const names = namesOn(terms)
  const answers = [...drawOrder(names, lot, String), ...terms.answers.slice(names.length)]
  return { ...question, terms: { ...terms, answers } }
}

/** The voting list, and the questions as members get them. A forecast stores nothing. */
async function readBallot(
  tx: TransactionSql,
  vote: Vote,
  as: 'forecast' | 'fixed',
  lot: string,
): Promise<{ roll: Roll; questions: Question[] }> {
  const roll = await readRoll(tx, vote.meeting, as)
  const questions = (await rereadCandidates(tx, vote, roll, as)).flatMap(
    (one) => onBallot(settled(vote, one, roll), vote, `${lot} ${one.item}`) ?? [],
  )
  if (questions.length === 0) throw refused(vote.questions.length > 0 ? 'nobodyStands' : 'noQuestions')
  return { roll, questions }
}

/** Sees to it that the set-up which tellers sign is that of the vote as it would open now. */
export const refreshSetup = threaded(
  'refreshSetup',
  async (tx: TransactionSql, vote: Vote): Promise<void> => {
    const { meeting, now } = vote
    const election = await readElection(tx, meeting)
    if (!election?.isSigned || howManyDid(election, 'polynomial') < election.tellers.length) return
    if (isBefore(now, vote.acceptUntil ?? now)) return await withdrawSetup(tx, meeting)
    const { roll, questions } = await readBallot(tx, vote, 'forecast', election.lot)
    await proposeSetup(tx, vote, questions, roll)
  },
)

/** The period as it stood when the vote should have opened. A vote cannot be late before it has its questions. */
async function promisedPeriod(tx: TransactionSql, vote: Vote): Promise<Period> {
  const { meeting, opens, until } = vote
  const overdue = (await readIncidents(tx, meeting, 'overdue')).find(({ from }) => from === opens)
  // Replacing a late teller plans a secret vote anew.
  if (vote.terms.names === 'secret') return { opens, until: overdue?.until ?? until }
  const [{ planned }] = await tx<[{ planned: string }]>`
    select ${instantOf(tx, tx`planned_at`)} planned from plenum.long_vote where meeting_id = ${meeting}`
  return { opens: isBefore(opens, planned) ? planned : opens, until }
}

/** Fixes the voting list, the rules and the questions, and begins the record. An election without names is withdrawn. */
export const openVote = threaded('openVote', async (tx: TransactionSql, due: Vote): Promise<void> => {
  const { meeting, phase } = due
  await lockRoll(tx)
  // An organiser who is changing who is invited holds this row.
  await tx`select from membership_meeting where id = ${meeting} for no key update`
  await resolveGroups(tx, meeting)
  const vote = await readVote(tx, meeting)
  // They may have moved the opening meanwhile, or put somebody else in charge.
  if (vote?.opens !== due.opens) return
  const restores = await readIncidents(tx, meeting, 'restored')
  const wasRestored = restores.some(({ until }) => isBefore(vote.opens, until))
  const step = opening({ ...vote, phase }, await promisedPeriod(tx, vote), wasRestored)
  await refreshSetup(tx, vote)
  const election = await readElection(tx, meeting)
  // The clock opens it when the tellers have exchanged their keys and signed.
  if (election?.stage === 'keys') return await callTellers(tx, meeting)
  const { roll, questions } = await readBallot(tx, vote, 'fixed', election?.lot ?? randomUUID())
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
    update plenum.long_vote set opened_at = now(), terms = ${JSON.stringify(vote.terms)}::text::jsonb
    where meeting_id = ${meeting}`
  await openRunOff(tx, meeting)
  await recordStandingTellers(tx, meeting)
  await watchEditedRivals(tx, vote)
  await watchLateCandidates(tx, meeting)
  await fixChair(tx, vote)
  const census = censusIn(roll, usesShares(vote.rules))
  await writeChange(tx, meeting, {
    lines: [systemLine('opened'), systemLine('roll', { entitled: census.entitled })],
    state: { from: 'pending', to: 'open' },
    assembly: { quorate: true, opening: census },
  })
  await writeLinkLog(tx, meeting)
  // Without a seal, the draft of its minutes would not pass the check.
  await sealRecord(tx, (work) => work(), meeting, false)
  await takeStep(tx, vote, step)
})

/** Hands a draft to the clock, or opens it if its time has come. */
export const releaseVote = threaded('releaseVote', async (tx: TransactionSql, vote: Vote): Promise<void> => {
  const step = release(vote)
  if (!step) return
  await lockRoll(tx)
  await resolveGroups(tx, vote.meeting)
  await requireReady(tx, vote)
  await takeStep(tx, vote, step)
  await refreshSetup(tx, vote)
  await callTellers(tx, vote.meeting)
  await mailNominees(tx, vote)
  const takesNominations = isBefore(vote.now, vote.nominationsUntil ?? vote.now)
  if (!isBefore(vote.now, vote.opens)) await openVote(tx, vote)
  else await storeEvent(tx, vote.meeting, takesNominations ? 'nominations.opened' : 'vote.scheduled')
  await keepSent(tx, vote.meeting)
})
