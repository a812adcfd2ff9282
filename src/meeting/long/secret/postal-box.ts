// Encrypts a few postal papers into the ballot box, so that only their sum with the online ballots is ever decrypted.

import type { ISql } from 'postgres'
import type { MemberId } from '../../model/member.ts'
import { namelessOf, papersIn } from '../../voting/totals.ts'
import type { Vote } from '../read.ts'
import { refused } from '../refused.ts'
import { append } from './archive.ts'
import type { PostalEntry } from './data.ts'
import { askedIn } from './fitness.ts'
import { plaintextOf } from './questions.ts'
import { readElection } from './read.ts'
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

/**
 * Adds a ballot for each of `voters`, and deletes the totals. Their credentials get a tracking code for the list of all codes, but
 * no `ballots`: these members have not voted online.
 */
export async function encryptPost(
  tx: ISql,
  vote: Vote,
  voters: readonly MemberId[],
  counts: readonly PostalEntry[],
): Promise<void> {
  const { meeting } = vote
  let election = await readElection(tx, meeting)
  const [own] = await tx<{ text: string; key: string }[]>`
    select description "text", server_key "key" from plenum.election where meeting_id = ${meeting} and server_key is not null`
  if (!election || !own) throw refused('keyLost')
  // Credentials are random, so their order does not say whose paper is which.
  const signers = await tx<{ credential: string; secret: string }[]>`
    select credential, secret from plenum.election_credential
    where meeting_id = ${meeting} and member_id = any(${[...voters]}::bigint[]) order by credential collate "C"`
  if (signers.length !== voters.length) throw new Error('a postal voter has no credential')
  const papers = signers.map(({ secret }, place) => ({
    credential: secret,
    choices: choicesAt(vote, counts, place),
  }))
  const entry = { group: election.group, election: own.text, papers }
  for (const [place, { credential }] of signers.entries()) {
    const { ballot, tracker } = await inThread('makePostalBallot', entry, place, own.key)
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
