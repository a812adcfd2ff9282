// What the tellers have sent each other through the server.

import type { ISql } from 'postgres'
import { recordIncident } from '../../incidents/store.ts'
import type { TellerStep } from './data.ts'
import { howManyDid, readElection } from './read.ts'

/** Each list is in the order of the tellers, and has an empty text for one who has sent nothing. */
export type Exchange = Readonly<Record<TellerStep, string[]>>

export async function readExchange(sql: ISql, meeting: number): Promise<Exchange> {
  const rows = await sql<Record<keyof Exchange, string | null>[]>`
    select certificate, polynomial, output "key", setup, tally, shuffle, decryption
    from plenum.election e cross join generate_series(1, e.tellers) p(place)
      left join plenum.election_teller t using (meeting_id, place)
    where e.meeting_id = ${meeting} order by place`
  const all = (step: keyof Exchange): string[] => rows.map((row) => row[step] ?? '')
  return {
    ...{ certificate: all('certificate'), polynomial: all('polynomial'), key: all('key') },
    setup: all('setup'),
    tally: all('tally'),
    ...{ shuffle: all('shuffle'), decryption: all('decryption') },
  }
}

/** Polynomials are signed for all the certificates, so a new certificate voids them. */
export async function restartExchange(tx: ISql, meeting: number): Promise<void> {
  await withdrawSetup(tx, meeting)
  await tx`update plenum.election_teller set polynomial = null, output = null where meeting_id = ${meeting}`
  await tx`update plenum.election set stage = 'keys', attempt = attempt + 1 where meeting_id = ${meeting}`
}

/** Takes back a set-up before the opening. Tellers may have told members its code, so that is an incident once one has signed. */
export async function withdrawSetup(tx: ISql, meeting: number): Promise<void> {
  const election = await readElection(tx, meeting)
  if (!election?.setupCode) return
  if (howManyDid(election, 'setup') > 0)
    await recordIncident(tx, meeting, { type: 'newSetup', code: election.setupCode })
  await tx`update plenum.election_teller set setup = null, refusal = null where meeting_id = ${meeting}`
  await tx`delete from plenum.election_credential where meeting_id = ${meeting}`
  await tx`
    update plenum.election set stage = 'keys', statement = null, setup_code = null, basis = null, server_key = null
    where meeting_id = ${meeting}`
}
