// The set-up of an election, its credentials, and its opening.

import type { ISql } from 'postgres'
import type { Plan } from '../../../belenios/make-setup.ts'
import type { StatedShares } from '../../../belenios/signed/weights.ts'
import { sum } from '../../../counting/decimal.ts'
import { inShares, millionths } from '../../../counting/shares.ts'
import { readIncidents, recordIncident } from '../../incidents/store.ts'
import { listPapers } from '../../../secretariat/papers.ts'
import { type Question, shownQuestion } from '../questions.ts'
import type { Elector, Vote } from '../read.ts'
import { isBefore } from '../phases.ts'
import { refused } from '../refused.ts'
import { beginSecretPeriod } from '../secret-period.ts'
import { hashOfJson } from '../../minutes/hashes.ts'
import type { Roll } from '../../model/assembly.ts'
import type { MemberId } from '../../model/member.ts'
import { inThread } from './threads.ts'
import { entitledBy } from '../../voting/roll.ts'
import { weightOf } from '../../voting/weights.ts'
import { append } from './archive.ts'
import { electionLimits } from './data.ts'
import { readExchange, withdrawSetup } from './exchange.ts'
import { serves } from './data.ts'
import { askedIn, spareWeights, type Weighing, weighingOf } from './fitness.ts'
import { electionQuestions, signedPapers, wordingOf } from './questions.ts'
import { readStatedShares } from './proofs.ts'
import { type Election, readElection } from './read.ts'

/** Those who get a credential. One ballot answers all questions, so only a chair without a vote can be left out. */
export const votersOn = ({ chair }: Vote, roll: Roll): MemberId[] =>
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

/** A vote with its questions as they stand on the ballot, and its voting list. */
type Prospect = Readonly<{
  vote: Vote
  settled: readonly Question[]
  roll: Roll
  election: Election & { weighing: Weighing }
}>

/** Makes the server's key, and credentials that are nobody's yet. */
async function makeKeys(
  tx: ISql,
  { vote, roll, election: { meeting, group, weighing } }: Prospect,
): Promise<void> {
  const uuid = await inThread('newUuid')
  const weights = [...weightsOn(vote, roll), ...spareWeights(weightsOn(vote, roll))]
  for (let from = 0; from < weights.length; from += batch) {
    const some = weights.slice(from, from + batch)
    const made = await inThread('makeCredentials', group, uuid, some.length)
    const rows = some.map((shares, at) => ({
      ...made[at],
      shares: weighing.matters ? inShares(shares) : null,
    }))
    await tx`
      insert into plenum.election_credential (meeting_id, credential, secret, shares)
      select ${meeting}::bigint, credential, secret, shares
      from jsonb_to_recordset(${JSON.stringify(rows)}::text::jsonb) c(credential text, secret text, shares numeric)`
  }
  const { secret, trustee } = await inThread('makeTrusteeKey', group)
  await beginSecretPeriod(tx, meeting)
  await tx`update plenum.election set uuid = ${uuid}, server_key = ${secret}, trustee = ${trustee} where meeting_id = ${meeting}`
}

/** Reads what `makeKeys` has made. The credentials are in random order. */
async function readPlan(tx: ISql, { vote, settled, election }: Prospect): Promise<Omit<Plan, 'threshold'>> {
  const {
    meeting,
    group,
    weighing: { perPaper },
  } = election
  const [own] = await tx<
    [Pick<Plan, 'uuid' | 'trustee'>]
  >`select uuid, trustee from plenum.election where meeting_id = ${meeting}`
  const rows = await tx<{ credential: string; shares: string }[]>`
    select credential, trim_scale(shares)::text shares from plenum.election_credential
    where meeting_id = ${meeting} order by gen_random_uuid()`
  return {
    ...own,
    group,
    name: vote.title,
    description: vote.association,
    isSigned: election.isSigned,
    shares: (await readStatedShares(tx, meeting))?.shares ?? null,
    questions: electionQuestions(settled.map(askedIn)),
    credentials: rows.map(({ credential, shares }) => ({
      credential,
      weight: perPaper ? millionths(shares) / perPaper : 1n,
    })),
  }
}

/** A credential for each voter. Null if one is missing, or if more than twice the usual number of spares would be left. */
function deal(
  { vote, roll, election }: Prospect,
  { credentials }: Pick<Plan, 'credentials'>,
): string[] | null {
  const [weights, { perPaper }] = [weightsOn(vote, roll), election.weighing]
  const piles = new Map<bigint, string[]>(credentials.map(({ weight }) => [weight, []]))
  for (const { credential, weight } of credentials) piles.get(weight)?.push(credential)
  const dealt = weights.flatMap((shares) => piles.get(perPaper ? shares / perPaper : 1n)?.pop() ?? [])
  return dealt.length === weights.length && serves(credentials.length, dealt.length) ? dealt : null
}

/** What the set-up has to say of the voters' shares; null if no question counts them. */
async function sharesToState({ vote, roll, election }: Prospect): Promise<StatedShares | null> {
  const { matters, perPaper } = election.weighing
  if (!matters) return null
  const { rangeOf } = await import('../../../belenios/signed/weights.ts')
  const shares = weightsOn(vote, roll)
  const weights = shares.map((one) => (perPaper ? one / perPaper : 1n))
  return { ...rangeOf(weights), total: sum(weights), unit: inShares(perPaper ?? shares[0] ?? 0n) }
}

/** Whether a verifier would accept the present shares under the stored set-up. One that states none serves only if all have signed it. */
async function areSharesCovered(tx: ISql, prospect: Prospect): Promise<boolean> {
  const { vote, roll, election } = prospect
  const now = await sharesToState(prospect)
  if (!now) return true
  const stated = await readStatedShares(tx, election.meeting)
  if (!stated) return election.stage === 'ready'
  const { canBecome } = await import('../../../belenios/signed/weights.ts')
  return canBecome(stated.shares, [votersOn(vote, roll).length - stated.voters], now.total)
}

const ballotIn = ({ vote, settled }: Prospect): ReturnType<typeof wordingOf> =>
  wordingOf(
    vote,
    settled.map((one) => shownQuestion(one, vote.terms, vote.rules)),
  )

/** A hash of all whose change needs new signatures. After a restore the tellers may have signed a later set-up. */
async function basisOf(tx: ISql, prospect: Prospect): Promise<string> {
  const {
    vote,
    roll,
    election: { meeting, tellers, weighing },
  } = prospect
  const unit = weighing.matters ? `${weighing.perPaper ?? `all ${weightsOn(vote, roll)[0]}`}` : null
  const restores = (await readIncidents(tx, meeting, 'restored')).length
  return hashOfJson([
    vote.title,
    vote.association,
    ballotIn(prospect),
    signedPapers(await listPapers(tx, meeting)),
    tellers.map(({ name }) => name),
    unit,
    restores,
  ])
}

/**
 * Gives the tellers a set-up to sign, unless theirs still fits. That is done ahead of the opening, so that the vote can open on
 * time. Members who join meanwhile get spare credentials.
 */
export async function proposeSetup(
  tx: ISql,
  vote: Vote,
  settled: readonly Question[],
  roll: Roll,
): Promise<void> {
  const election = await requireElection(tx, vote, settled, roll)
  const [prospect, { meeting, threshold, tellers, hasKey }] = [{ vote, settled, roll, election }, election]
  const basis = await basisOf(tx, prospect)
  const isCurrent = hasKey && election.basis === basis && (await areSharesCovered(tx, prospect))
  if (isCurrent && deal(prospect, await readPlan(tx, prospect))) return
  await withdrawSetup(tx, meeting)
  await makeKeys(tx, prospect)
  const { certificate: certs, polynomial: polynomials } = await readExchange(tx, meeting)
  const made = await inThread(
    'makeStatement',
    { ...(await readPlan(tx, prospect)), shares: await sharesToState(prospect) },
    { threshold, names: tellers.map(({ name }) => name), certs, polynomials },
    {
      voters: votersOn(vote, roll).length,
      ballot: ballotIn(prospect),
      papers: signedPapers(await listPapers(tx, meeting)),
    },
  )
  await tx`
    update plenum.election set description = ${made.election}, statement = ${made.statement}, setup_code = ${made.code},
      basis = ${basis}
    where meeting_id = ${meeting}`
}

/** Gives each voter a credential, and begins the archive. */
export async function openElection(
  tx: ISql,
  vote: Vote,
  settled: readonly Question[],
  roll: Roll,
): Promise<void> {
  // Tellers may have finished late. The organiser then sets a new end, as for any draft.
  if (!isBefore(vote.now, vote.until)) throw refused('endHasPassed')
  const election = await requireElection(tx, vote, settled, roll)
  const { meeting, group, size, threshold, isSigned, weighing } = election
  const prospect = { vote, settled, roll, election }
  if (!isSigned) await makeKeys(tx, prospect)
  const plan = await readPlan(tx, prospect)
  const dealt = deal(prospect, plan)
  const isCurrent =
    !isSigned || (election.basis === (await basisOf(tx, prospect)) && (await areSharesCovered(tx, prospect)))
  // The clock tries again, and then asks the tellers.
  if (!dealt || !isCurrent) throw new Error('the voting list has changed during the opening')
  // Unlike an update with a join, this finds each row by its key whatever the statistics say.
  await tx`
    insert into plenum.election_credential (meeting_id, credential, member_id)
    select ${meeting}::bigint, * from unnest(${dealt}::text[], ${votersOn(vote, roll)}::bigint[])
    on conflict (meeting_id, credential) do update set member_id = excluded.member_id`
  const { certificate, polynomial, key } = await readExchange(tx, meeting)
  const setup = await inThread('makeSetup', {
    ...plan,
    threshold:
      size > 0 ? await inThread('makeThreshold', { group, threshold }, certificate, polynomial, key) : null,
  })
  const { compact, hexHash } = await import('../../../belenios/hashes.ts')
  const seconds = Math.floor(Date.parse(vote.now) / 1000)
  await append(tx, { ...election, seconds }, { type: 'Setup', setup })
  await tx`
    update plenum.election set stage = 'voting', description = ${setup.election}, seconds = ${seconds},
      fingerprint = ${compact(hexHash(setup.election))}, trustees = ${setup.trustees}, has_proofs = ${isSigned || size === 0},
      is_ranked = ${plan.questions.some(({ type }) => type === 'ranked')},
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
