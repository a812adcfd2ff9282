// A teller's steps. Each is checked outside of a transaction, and stored only if nothing has changed meanwhile.

import type { ISql } from 'postgres'
import { Fault } from '../../../belenios/fault.ts'
import type { Retry } from '../../../db/contention.ts'
import { recordIncident } from '../../../secretariat/incidents.ts'
import type { Vote } from '../read.ts'
import { refused } from '../refused.ts'
import type { MemberId } from '../../model/member.ts'
import { inThread } from './threads.ts'
import { append, readArchive } from './archive.ts'
import type { SentStep, TellerData, TellerStep, TellerTurn } from './data.ts'
import { callTellers, type Exchange, readExchange, restartExchange } from './exchange.ts'
import {
  type Election,
  headOf,
  howManyDid,
  readElection,
  setStage,
  type StoredTeller,
  turnOf,
} from './read.ts'

/** A teller, and their election at one moment. */
export type Seat = Readonly<{ election: Election; teller: StoredTeller; exchange: Exchange }>

export async function readSeat(sql: ISql, meeting: number, member: MemberId): Promise<Seat> {
  const election = await readElection(sql, meeting)
  const teller = election?.tellers.find(({ id }) => id === member)
  if (!election || !teller) throw refused('notTeller')
  return { election, teller, exchange: await readExchange(sql, meeting) }
}

async function turnFor({ election, teller, exchange }: Seat): Promise<TellerTurn | null> {
  const step = turnOf(election, teller)
  const certs = exchange.certificate
  if (step === 'polynomial') return { step, certs }
  if (step === 'decryption') return { step, output: exchange.key[teller.place - 1] ?? '' }
  if (step !== 'key') return step && { step }
  const { inputFor } = await import('../../../belenios/make.ts')
  return { step, certs, input: inputFor(teller.place, exchange.polynomial) }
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
  }
}

const events = { shuffle: 'Shuffle', decryption: 'PartialDecryption' } as const
const columns = { certificate: 'certificate', polynomial: 'polynomial', key: 'output' } as const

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

export async function checkStep(
  sql: ISql,
  retry: Retry,
  seat: Seat,
  { step, text }: SentStep,
): Promise<void> {
  const { election, teller, exchange } = seat
  const { group, size, threshold } = election
  const place = { group, size, threshold, index: teller.place }
  try {
    if (step === 'certificate') await inThread('checkCertificate', place, text)
    else if (step === 'polynomial') await inThread('checkPolynomial', place, exchange.certificate, text)
    else if (step === 'key')
      await inThread('checkOutput', place, exchange.certificate, exchange.polynomial, text)
    else
      await inThread(
        'checkContribution',
        await readArchive(sql, retry, election),
        contentOf(teller, step, text),
      )
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    // Two tellers may shuffle the same list at once. The slower one has done nothing wrong.
    const isOutrun = step === 'shuffle' && howManyDid(election, step) > 0
    throw isOutrun ? refused('notYourTurn') : refused('badStep', { reason: error.message })
  }
}

/** Stores a step that has been checked against `checked`. */
export async function storeStep(
  tx: ISql,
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
    howManyDid(election, 'shuffle') !== howManyDid(checked, 'shuffle')
  )
    throw refused('notYourTurn')
  await tx`
    update plenum.election_teller set ${tx(isOfCount(step) ? step : columns[step])} = ${await traceOf(sent)}
    where meeting_id = ${meeting} and place = ${teller.place}`
  const done = howManyDid(election, step) + 1
  if (isOfCount(step)) {
    const after = await append(tx, election, contentOf(teller, step, text))
    // As many tellers as can decrypt have to shuffle. Whoever could undo all shuffles could thus read the ballots anyway.
    if (done >= election.threshold) {
      if (step === 'shuffle') await append(tx, after, { type: 'EndShuffles' })
      await setStage(tx, meeting, step === 'shuffle' ? 'decrypting' : 'finishing')
    }
  } else if (step === 'key' && done === election.size) await setStage(tx, meeting, 'ready')
  else if (step === 'certificate' && teller.done.includes(step)) {
    await restartExchange(tx, meeting)
    await recordIncident(tx, meeting, { type: 'newCode', member, name: teller.name })
  }
  await callTellers(tx, meeting, member)
}
