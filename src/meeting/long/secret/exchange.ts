// What the tellers have sent each other through the server, and whose turn it is.

import type { ISql } from 'postgres'
import { askForMail } from '../../../secretariat/post.ts'
import type { MemberId } from '../../model/member.ts'
import { readElection, turnOf } from './read.ts'

/** Each list is in the order of the tellers, and has an empty text for one who has sent nothing. */
export type Exchange = Readonly<
  Record<'certificate' | 'polynomial' | 'key' | 'shuffle' | 'decryption', string[]>
>

export async function readExchange(sql: ISql, meeting: number): Promise<Exchange> {
  const rows = await sql<Record<keyof Exchange, string | null>[]>`
    select certificate, polynomial, output "key", shuffle, decryption
    from plenum.election e cross join generate_series(1, e.tellers) p(place)
      left join plenum.election_teller t using (meeting_id, place)
    where e.meeting_id = ${meeting} order by place`
  const all = (step: keyof Exchange): string[] => rows.map((row) => row[step] ?? '')
  return {
    ...{ certificate: all('certificate'), polynomial: all('polynomial'), key: all('key') },
    ...{ shuffle: all('shuffle'), decryption: all('decryption') },
  }
}

/** Polynomials are signed for all the certificates, so a new certificate voids them. */
export async function restartExchange(tx: ISql, meeting: number): Promise<void> {
  await tx`update plenum.election_teller set polynomial = null, output = null where meeting_id = ${meeting}`
  await tx`update plenum.election set stage = 'keys', attempt = attempt + 1 where meeting_id = ${meeting}`
}

/** Mails those whose turn it is, once for each turn, unless the vote is a draft. `present` is looking at their page. */
export async function callTellers(tx: ISql, meeting: number, present?: MemberId): Promise<void> {
  const election = await readElection(tx, meeting)
  const due = election?.tellers.filter((teller) => teller.id !== present && turnOf(election, teller)) ?? []
  const [first] = due
  if (!election || !first) return
  const drafts = await tx`select from plenum.long_vote where meeting_id = ${meeting} and phase = 'draft'`
  if (drafts.length > 0) return
  await askForMail(
    tx,
    meeting,
    due.map(({ id }) => id),
    {
      ...{ kind: 'teller', page: 'teller', step: election.stage === 'keys' ? 'key' : 'count' },
      turn: `${turnOf(election, first)} ${election.attempt}`,
    },
  )
}
