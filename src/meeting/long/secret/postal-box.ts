// Encrypts postal papers into the ballot box, so that only their sum with the online ballots is ever decrypted.

import type { ISql } from 'postgres'
import type { MemberId } from '../../model/member.ts'
import { namelessOf, papersIn } from '../../voting/totals.ts'
import type { Vote } from '../read.ts'
import { refused } from '../refused.ts'
import { append } from './archive.ts'
import type { PostalPapers } from '../../../belenios/make-postal.ts'
import { minVoters } from '../../voting/data.ts'
import type { PostalEntry } from './data.ts'
import { askedIn } from './fitness.ts'
import { plaintextOf } from './questions.ts'
import { readElection } from './read.ts'
import type { Post } from './postal-store.ts'
import { inThread } from './threads.ts'

/** What the paper at `place` says. The places after a question's valid papers are blank. */
function choicesAt({ questions }: Vote, counts: readonly PostalEntry[], place: number): (number[] | null)[] {
  const asked = questions.map(askedIn)
  const answers = asked.flatMap((question, n) => {
    const choice = namelessOf(question, counts[n])[place] ?? null
    return choice === null ? [] : [{ item: question.item, choice }]
  })
  return plaintextOf(asked, answers)
}

/** Among more envelopes than this, all are unlikely to agree. */
export const maxEncryptedEnvelopes = 50

/** It never goes by whether the papers agree: hiding only such totals would announce them. */
export const goesIntoBox = ({ envelopes, encryptsUpTo, counts }: NonNullable<Post['entry']>): boolean =>
  envelopes > 0 && (envelopes <= encryptsUpTo || counts.some((count) => papersIn(count) < minVoters))

/** All that the ballots of an entry are made from. `signers` are the public credentials of `entry.papers`. */
export type PapersToEncrypt = Readonly<{
  meeting: number
  version: number
  signers: readonly string[]
  entry: PostalPapers
  key: string
}>

export type PostalBallots = readonly Readonly<{ credential: string; ballot: string; tracker: string }>[]

export async function readPapersToEncrypt(
  sql: ISql,
  vote: Vote,
  voters: readonly MemberId[],
  { version, counts }: NonNullable<Post['entry']>,
): Promise<PapersToEncrypt> {
  const { meeting } = vote
  const [own] = await sql<{ group: string; text: string; key: string }[]>`
    select group_name "group", description "text", server_key "key" from plenum.election
    where meeting_id = ${meeting} and server_key is not null`
  if (!own) throw refused('keyLost')
  // Credentials are random, so their order does not say whose paper is which.
  const signers = await sql<{ credential: string; secret: string }[]>`
    select credential, secret from plenum.election_credential
    where meeting_id = ${meeting} and member_id = any(${[...voters]}::bigint[]) order by credential collate "C"`
  if (signers.length !== voters.length) throw new Error('a postal voter has no credential')
  const papers = signers.map(({ secret }, place) => ({
    credential: secret,
    choices: choicesAt(vote, counts, place),
  }))
  return {
    meeting,
    version,
    signers: signers.map(({ credential }) => credential),
    entry: { group: own.group, election: own.text, papers },
    key: own.key,
  }
}

/** The entries that this process is encrypting, by `jobName`. */
const jobs = new Map<string, Readonly<{ made: PostalBallots; finished: Promise<PostalBallots> }>>()
const jobName = (meeting: number, version: number): string => `${meeting} ${version}`

/** How many of an entry's ballots are made; undefined unless this process is at it. */
export const countEncrypted = (meeting: number, version: number): number | undefined =>
  jobs.get(jobName(meeting, version))?.made.length

/** It takes seconds, so call it outside a transaction. A repeated request joins the work of the first. */
export function encryptPapers({
  meeting,
  version,
  signers,
  entry,
  key,
}: PapersToEncrypt): Promise<PostalBallots> {
  const name = jobName(meeting, version)
  const running = jobs.get(name)
  if (running) return running.finished
  const made: PostalBallots[number][] = []
  async function makeAll(): Promise<PostalBallots> {
    for (const [place, credential] of signers.entries())
      made.push({ credential, ...(await inThread('makePostalBallot', entry, place, key)) })
    return made
  }
  const finished = makeAll().finally(() => jobs.delete(name))
  jobs.set(name, { made, finished })
  return finished
}

/**
 * Adds the ballots to the archive, and deletes the totals. Their credentials get a tracking code for the list of all codes, but
 * no `ballots`: these members have not voted online.
 */
export async function storePostalBallots(
  tx: ISql,
  meeting: number,
  ballots: PostalBallots,
  counts: readonly PostalEntry[],
): Promise<void> {
  let election = await readElection(tx, meeting)
  if (!election) throw refused('keyLost')
  for (const { credential, ballot, tracker } of ballots) {
    election = await append(tx, election, { type: 'Ballot', text: ballot }, tracker)
    await tx`update plenum.election_credential set code = ${tracker} where meeting_id = ${meeting} and credential = ${credential}`
  }
  const kept = counts.map(({ item, invalid, ...count }): PostalEntry => ({
    item,
    encrypted: papersIn(count),
    ...(invalid && { invalid }),
  }))
  await tx`update plenum.postal_count set counts = ${JSON.stringify(kept)}::text::jsonb where meeting_id = ${meeting}`
}
