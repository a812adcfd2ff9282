// The opening of an election, and its credentials.

import type { ISql } from 'postgres'
import { inShares } from '../../../counting/shares.ts'
import { recordIncident } from '../../../secretariat/incidents.ts'
import type { Question } from '../questions.ts'
import type { Elector, Vote } from '../read.ts'
import { isBefore } from '../phases.ts'
import { refused } from '../refused.ts'
import type { Roll } from '../../model/assembly.ts'
import type { MemberId } from '../../model/member.ts'
import { inThread } from './threads.ts'
import { entitledBy } from '../../voting/roll.ts'
import { weightOf } from '../../voting/weights.ts'
import { append } from './archive.ts'
import { electionLimits } from './data.ts'
import { readExchange } from './exchange.ts'
import { askedIn, spareWeights, type Weighing, weighingOf } from './fitness.ts'
import { electionQuestions } from './questions.ts'
import { type Election, readElection } from './read.ts'

/** Those who get a credential. One ballot answers all questions, so only a chair without a vote can be left out. */
const votersOn = ({ chair }: Vote, roll: Roll): MemberId[] =>
  Array.from(entitledBy(roll)).filter((member) => member !== chair)

export const weightsOn = (vote: Vote, roll: Roll): bigint[] =>
  votersOn(vote, roll).map((member) => weightOf(roll, member))

export async function requireTellers(
  sql: ISql,
  meeting: number,
  tellers: readonly MemberId[],
  threshold: number,
): Promise<void> {
  const { least, most } = electionLimits.tellers
  const linked = await sql`
    select distinct member_id from membership_membermeetingkey
    where meeting_id = ${meeting} and member_id = any(${[...tellers]}::bigint[])`
  const { length } = tellers
  if (linked.length !== length || length < least || length > most || threshold < 1 || threshold >= length)
    throw refused('badTellers')
}

/** Throws what would keep a secret vote from opening, other than tellers who are still at work. */
export async function requireElection(
  sql: ISql,
  vote: Vote,
  questions: readonly Question[],
  roll: Roll,
): Promise<Election & { weighing: Weighing }> {
  const weighing = weighingOf(vote, questions, weightsOn(vote, roll))
  const election = await readElection(sql, vote.meeting)
  if (!election) throw refused('noKeyHolders')
  const { size, tellers, threshold } = election
  if (tellers.length < size) throw refused('badTellers')
  if (size > 0)
    await requireTellers(
      sql,
      vote.meeting,
      tellers.map(({ id }) => id),
      threshold,
    )
  return { ...election, weighing }
}

/** The database ends a transaction that is silent for long, so credentials are made and stored in batches. */
const batch = 200

type Holder = Readonly<{ member: MemberId | null; shares: bigint }>

async function storeCredentials(
  tx: ISql,
  { meeting, group }: Election,
  uuid: string,
  holders: readonly Holder[],
  { matters, perPaper }: Weighing,
): Promise<{ credential: string; weight: bigint }[]> {
  const listed = []
  for (let from = 0; from < holders.length; from += batch) {
    const some = holders.slice(from, from + batch)
    const made = await inThread('makeCredentials', group, uuid, some.length)
    const rows = made.map((one, at) => ({ ...one, ...(some[at] as Holder) }))
    const stored = rows.map((row) => ({ ...row, shares: matters ? inShares(row.shares) : null }))
    await tx`
      insert into plenum.election_credential (meeting_id, credential, secret, shares, member_id)
      select ${meeting}::bigint, credential, secret, shares, member
      from jsonb_to_recordset(${JSON.stringify(stored)}::text::jsonb)
        c(credential text, secret text, shares numeric, member bigint)`
    listed.push(
      ...rows.map(({ credential, shares }) => ({ credential, weight: perPaper ? shares / perPaper : 1n })),
    )
  }
  return listed
}

/** Makes the server's key and all credentials, and begins the archive. */
export async function openElection(
  tx: ISql,
  vote: Vote,
  settled: readonly Question[],
  roll: Roll,
): Promise<void> {
  // Tellers may have finished late. The organiser then sets a new end, as for any draft.
  if (!isBefore(vote.now, vote.until)) throw refused('endHasPassed')
  const { weighing, ...election } = await requireElection(tx, vote, settled, roll)
  const { meeting, group, size, threshold } = election
  const uuid = await inThread('newUuid')
  const holders = [
    ...votersOn(vote, roll).map((member) => ({ member, shares: weightOf(roll, member) })),
    ...spareWeights(weightsOn(vote, roll)).map((shares) => ({ member: null, shares })),
  ]
  const credentials = await storeCredentials(tx, election, uuid, holders, weighing)
  const { secret, trustee } = await inThread('makeTrusteeKey', group)
  const { certificate, polynomial, key } = await readExchange(tx, meeting)
  const questions = electionQuestions(settled.map(askedIn))
  const setup = await inThread('makeSetup', {
    ...{ group, uuid, name: vote.title, description: vote.association, questions, trustee, credentials },
    threshold:
      size > 0 ? await inThread('makeThreshold', { group, threshold }, certificate, polynomial, key) : null,
  })
  const { compact, hexHash } = await import('../../../belenios/hashes.ts')
  const seconds = Math.floor(Date.parse(vote.now) / 1000)
  await append(tx, { ...election, seconds }, { type: 'Setup', setup })
  await tx`
    update plenum.election set stage = 'voting', description = ${setup.election}, seconds = ${seconds},
      fingerprint = ${compact(hexHash(setup.election))}, server_key = ${secret},
      is_ranked = ${questions.some(({ type }) => type === 'ranked')},
      per_paper = ${weighing.perPaper === null ? null : inShares(weighing.perPaper)}::text::numeric
    where meeting_id = ${meeting}`
  await tx`update plenum.election_teller set polynomial = null where meeting_id = ${meeting}`
}

/** Gives a forgotten member one of the credentials that were made for this at the opening. */
export async function giveSpare(tx: ISql, meeting: number, { id, name, weight }: Elector): Promise<void> {
  const given = await tx`
    update plenum.election_credential set member_id = ${id}
    where meeting_id = ${meeting} and credential = (
      select min(credential) from plenum.election_credential
      where meeting_id = ${meeting} and member_id is null and (shares is null or shares = ${weight}::text::numeric))`
  if (given.count === 0) throw refused('noSpare')
  await recordIncident(tx, meeting, { type: 'spare', member: id, name })
}
