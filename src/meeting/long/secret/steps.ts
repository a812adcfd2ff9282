// A teller's steps. Each is checked outside of a transaction, and stored only if nothing has changed meanwhile.

import type { ISql, TransactionSql } from 'postgres'
import { Fault } from '../../../belenios/fault.ts'
import type { Retry } from '../../../db/contention.ts'
import { readIncidents, recordIncident } from '../../incidents/store.ts'
import { encryptedEnvelopes } from '../../minutes/postal.ts'
import type { Vote } from '../read.ts'
import { refused } from '../refused.ts'
import type { MemberId } from '../../model/member.ts'
import { inThread } from './threads.ts'
import { append, readArchive } from './archive.ts'
import type { RefusalCause, SentStep, TellerData, TellerStep, TellerTurn } from './data.ts'
import { type Exchange, readExchange, restartExchange } from './exchange.ts'
import {
  type Election,
  headOf,
  howManyDid,
  readElection,
  setStage,
  type StoredTeller,
  turnOf,
} from './read.ts'
import { readCodes } from './show.ts'
import { watchTellers } from './watch.ts'

/** A teller, and their election at one moment. */
export type Seat = Readonly<{
  election: Election
  teller: StoredTeller
  exchange: Exchange
  signed: ToSign
  isRestored: boolean
  postalBallots: number
}>

/** Each is set by the time that a step needs it. */
type ToSign = Readonly<{ statement: string; election: string; trustee: string; event: string }>

export async function readSeat(sql: ISql, meeting: number, member: MemberId): Promise<Seat> {
  const election = await readElection(sql, meeting)
  const teller = election?.tellers.find(({ id }) => id === member)
  if (!election || !teller) throw refused('notTeller')
  const [signed] = await sql<[ToSign]>`
    select statement, description election, trustee, tally_event "event" from plenum.election where meeting_id = ${meeting}`
  const incidents = await readIncidents(sql, meeting)
  return {
    election,
    teller,
    exchange: await readExchange(sql, meeting),
    signed,
    isRestored: incidents.some(({ type }) => type === 'restored' || type === 'restoredDraft'),
    postalBallots: encryptedEnvelopes({ incidents }),
  }
}

async function turnFor({ election, teller, exchange, signed }: Seat): Promise<TellerTurn | null> {
  const step = turnOf(election, teller)
  const certs = exchange.certificate
  if (step === 'polynomial') return { step, certs }
  if (step === 'decryption') return { step, output: exchange.key[teller.place - 1] ?? '' }
  if (step !== 'key' && step !== 'setup') return step && { step }
  const { inputFor } = await import('../../../belenios/make.ts')
  const input = inputFor(teller.place, exchange.polynomial)
  const { event: _event, ...proposal } = signed
  return step === 'key' ? { step, certs, input } : { step, certs, input, ...proposal }
}

export async function showTeller(
  { meeting, title, association, opens, until }: Vote,
  seat: Seat,
): Promise<TellerData> {
  const { election, teller, exchange } = seat
  return {
    ...headOf(election),
    ...{ meeting, title, association, opens, until, group: election.group, index: teller.place },
    certificate: exchange.certificate[teller.place - 1] || null,
    turn: await turnFor(seat),
    isRestored: seat.isRestored,
    postalBallots: seat.postalBallots,
    tallyEvent: seat.signed.event,
  }
}

const events = { shuffle: 'Shuffle', decryption: 'PartialDecryption' } as const

const isOfCount = (step: TellerStep): step is keyof typeof events => step in events

/** What stands in the teller's row for a step. */
async function traceOf({ step, text }: SentStep): Promise<string> {
  return isOfCount(step) ? (await import('../../../belenios/hashes.ts')).hexHash(text) : text
}

/** Throws unless the step is due. Returns false if it is the one that is stored. */
export async function admitStep({ election, teller, exchange }: Seat, sent: SentStep): Promise<boolean> {
  if (exchange[sent.step][teller.place - 1] === (await traceOf(sent))) return false
  const isNewCode = sent.step === 'certificate' && election.last === null
  if (!isNewCode && turnOf(election, teller) !== sent.step) throw refused('notYourTurn')
  return true
}

/** The server is the archive's first trustee. */
const contentOf = ({ place }: StoredTeller, step: keyof typeof events, text: string) =>
  ({ type: events[step], owner: place + 1, text }) as const

/** What the teller's signature of a step must be about. */
async function messageOf(sql: ISql, { election, signed }: Seat, sent: SentStep): Promise<string> {
  const { setupMessage, shuffleMessage, tallyMessage } =
    await import('../../../belenios/signed/statements.ts')
  if (sent.step === 'setup') return setupMessage(signed.statement)
  if (sent.step === 'shuffle') return shuffleMessage(signed.event, await traceOf(sent))
  return tallyMessage(signed.statement, signed.event, (await readCodes(sql, election.meeting)).codes)
}

export async function checkStep(sql: ISql, retry: Retry, seat: Seat, sent: SentStep): Promise<void> {
  const { step, text, proof } = sent
  const { election, teller, exchange } = seat
  const { group, size, threshold } = election
  const place = { group, size, threshold, index: teller.place }
  const checkSignature = async (signature?: string): Promise<void> => {
    const message = await retry(() => messageOf(sql, seat, sent))
    await inThread('checkSignature', place, exchange.certificate[teller.place - 1] ?? '', message, signature)
  }
  let isOutrun = false
  try {
    if (step === 'certificate') await inThread('checkCertificate', place, text)
    else if (step === 'polynomial') await inThread('checkPolynomial', place, exchange.certificate, text)
    else if (step === 'key')
      await inThread('checkOutput', place, exchange.certificate, exchange.polynomial, text)
    else if (!isOfCount(step)) await checkSignature(text)
    else {
      if (election.isSigned && step === 'shuffle') await checkSignature(proof)
      const [archive, content] = [await readArchive(sql, retry, election), contentOf(teller, step, text)]
      // Two tellers may shuffle the same list at once. The slower one has done nothing wrong.
      isOutrun = step === 'shuffle' && howManyDid(election, step) > 0
      await inThread('checkContribution', archive, content)
      if (election.isSigned && step === 'decryption')
        await inThread('checkSecondProofs', archive, content, proof)
    }
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    throw isOutrun ? refused('notYourTurn') : refused('badStep', { reason: error.message })
  }
}

/** Stores a step that has been checked against `checked`. */
export async function storeStep(
  tx: TransactionSql,
  checked: Election,
  member: MemberId,
  sent: SentStep,
): Promise<void> {
  const { meeting } = checked
  const { step, text } = sent
  const seat = await readSeat(tx, meeting, member)
  if (!(await admitStep(seat, sent))) return
  const { election, teller } = seat
  if (
    election.attempt !== checked.attempt ||
    (step === 'setup' && election.setupCode !== checked.setupCode) ||
    (isOfCount(step) && howManyDid(election, 'shuffle') !== howManyDid(checked, 'shuffle'))
  )
    throw refused('notYourTurn')
  const columns = {
    refusal: null,
    [step === 'key' ? 'output' : step]: await traceOf(sent),
    ...(step === 'certificate' && { signs: sent.signs ?? false }),
    ...(isOfCount(step) && election.isSigned && { [`${step}_proof`]: sent.proof ?? null }),
  }
  await tx`update plenum.election_teller set ${tx(columns)} where meeting_id = ${meeting} and place = ${teller.place}`
  const done = howManyDid(election, step) + 1
  if (isOfCount(step)) {
    const after = await append(tx, election, contentOf(teller, step, text))
    // As many tellers as can decrypt have to shuffle. Whoever could undo all shuffles could thus read the ballots anyway.
    if (done >= election.threshold) {
      if (step === 'shuffle') await append(tx, after, { type: 'EndShuffles' })
      await setStage(tx, meeting, step === 'shuffle' ? 'decrypting' : 'finishing')
    }
  } else if (step === (election.isSigned ? 'setup' : 'key') && done === election.size)
    await setStage(tx, meeting, 'ready')
  else if (step === 'certificate' && teller.done.includes(step)) {
    await restartExchange(tx, meeting)
    await recordIncident(tx, meeting, { type: 'newCode', member, name: teller.name })
  }
  await watchTellers(tx, meeting, member)
}

/** Records that a teller has stopped, until their next step. Each cause is one incident for each teller, however often it is sent. */
export async function storeRefusal(
  tx: ISql,
  meeting: number,
  member: MemberId,
  cause: RefusalCause,
): Promise<void> {
  const { election, teller } = await readSeat(tx, meeting, member)
  if (election.stage === 'done' || election.stage === 'abandoned') throw refused('notYourTurn')
  await tx`update plenum.election_teller set refusal = ${cause} where meeting_id = ${meeting} and place = ${teller.place}`
  const earlier = await readIncidents(tx, meeting, 'tellerRefused')
  if (earlier.some((one) => one.member === member && one.cause === cause)) return
  await recordIncident(tx, meeting, { type: 'tellerRefused', member, name: teller.name, cause })
}
