// A wrong decryption that came without second proofs shows only when no sum comes out. Further tellers then decrypt.

import type { ISql } from 'postgres'
import type { Contribution } from '../../../belenios/write.ts'
import { recordIncident } from '../../incidents/store.ts'
import { append } from './archive.ts'
import { type Election, type Link, setStage } from './read.ts'

export async function awaitAnotherTeller(tx: ISql, meeting: number): Promise<void> {
  await setStage(tx, meeting, 'decrypting')
  await recordIncident(tx, meeting, { type: 'wrongDecryption' })
}

/** Writes the archive's decryptions again, without the wrong ones: a verifier may combine any that it finds there. */
export async function keepDecryptions(
  tx: ISql,
  election: Election,
  { before, sound }: Readonly<{ before: Link; sound: readonly Contribution[] }>,
): Promise<void> {
  const { meeting, tellers } = election
  await tx`delete from plenum.election_event where meeting_id = ${meeting} and height > ${before.height}`
  let shortened: Election = { ...election, last: before }
  for (const content of sound) shortened = await append(tx, shortened, content)
  for (const { id: member, name, place, done } of tellers) {
    if (!done.includes('decryption') || sound.some(({ owner }) => owner === place + 1)) continue
    await tx`update plenum.election_teller set decryption = null where meeting_id = ${meeting} and place = ${place}`
    await recordIncident(tx, meeting, { type: 'decryptionDropped', member, name })
  }
}
