// The ballots that the server makes from postal papers. A teller who has signed a tally accepts no other after a restore,
// so the same papers always give the same ballots.

import { hkdf } from '@noble/hashes/hkdf.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { groupNamed } from './election.ts'
import { demand } from './fault.ts'
import { hexHash } from './hashes.ts'
import { type Choice, makeBallot } from './make-ballot.ts'
import type { Random } from './prove.ts'

/** All papers of a postal count, each with the private credential that signs it. `election` is the election's text. */
export type PostalPapers = Readonly<{
  group: string
  election: string
  papers: readonly Readonly<{ credential: string; choices: readonly Choice[] }>[]
}>

/** Change it whenever a ballot uses its random numbers differently: one number in two different proofs reveals the vote. */
const purpose = 'plenum-postal-1'

/** HKDF (RFC 5869), with a new output for each call. */
function derivedRandom(secret: string, context: string): Random {
  let calls = 0
  return (length) =>
    hkdf(sha256, utf8ToBytes(secret), utf8ToBytes(purpose), utf8ToBytes(`${context}|${calls++}`), length)
}

/**
 * Makes the ballot for the paper at `place`. Its randomness follows from the server's private key and from all papers, so the
 * ballots of two different counts do not show which papers they have in common.
 */
export async function makePostalBallot(
  { group, election, papers }: PostalPapers,
  place: number,
  serverKey: string,
): Promise<{ ballot: string; tracker: string }> {
  const paper = papers[place]
  demand(paper, `there is no paper ${place + 1}`)
  const entry = JSON.stringify([election, papers.map(({ credential, choices }) => [credential, choices])])
  const random = derivedRandom(serverKey, `${hexHash(entry)}|${place}`)
  return await makeBallot({ election, ...paper, random }, undefined, groupNamed(group))
}
