import type { Sql } from 'postgres'
import type { Retry } from '../../../db/contention.ts'
import type { Election } from '../../assembly/data.ts'
import type { OpenJob } from '../../commands/jobs.ts'
import type { CastResult } from './rules.ts'
import { isPair, openAll, type SealKey } from './sealed.ts'
import type { Ballot } from './texts.ts'

type Deps = {
  sql: Sql
  retry: Retry
  /** Passes the urn's contents to its meeting's room; null while meetings are not served here. */
  cast: ((meeting: number, job: OpenJob) => void) | null
}

/** A client that gets no answer within this time sends its request again. */
const timeoutMs = 8000

/**
 * `early`: the vote is still running; `closed`: it is over; `foreign`: the key does not belong to the urn.
 */
export type Opening = 'opened' | 'unknown' | 'early' | 'closed' | 'foreign' | 'unavailable'

type StoredUrn = {
  meeting: number
  answers: string[]
  election: Election | null
  isClosed: boolean
  isOver: boolean
  tellers: string[]
}

/** Opens a vote's sealed urn with the private key that a teller's page releases once the urn is closed. */
export async function openUrn({ sql, retry, cast }: Deps, poll: number, pair: SealKey): Promise<Opening> {
  const [urn] = await retry(
    () => sql<StoredUrn[]>`
      select o.meeting_id meeting, o.answers, o.election, o.urn_closed_at is not null "isClosed",
        o.ended_at is not null "isOver",
        array(select t.public_key from plenum.teller_key t where t.poll_id = o.id order by t.member_id) tellers
      from plenum.poll o where o.id = ${poll} and o.seal is not null`,
  )
  if (!urn) return 'unknown'
  if (urn.isOver) return 'closed'
  if (!urn.isClosed) return 'early'
  if (!urn.tellers.includes(pair.key) || !(await isPair(pair))) return 'foreign'
  const { meeting, answers, election, tellers } = urn
  const vote = { meeting, poll, answers, tellers, ...(election && { election }) }
  // Ballots are read only now, so that a request without a valid key stays cheap.
  const stored = await retry(
    () => sql<{ hash: string; body: string }[]>`
      select encode(hash, 'hex') hash, convert_from(body, 'UTF8') body from plenum.urn where poll_id = ${poll}`,
  )
  const ballots = stored.map(({ hash, body }) => ({ hash, ...(JSON.parse(body) as Ballot) }))
  const read = await openAll(vote, pair, ballots)
  const choices = read.map((choice, n) => [ballots[n]?.hash ?? '', choice] as const)
  const results = await new Promise<readonly CastResult[]>((settled) => {
    setTimeout(() => settled([]), timeoutMs)
    if (!cast) return settled([])
    cast(meeting, { type: 'openUrn', poll, opened: { ...pair, choices }, settled })
  })
  const [result] = results
  if (result === undefined) return 'unavailable'
  return result === 'cast' ? 'opened' : 'closed'
}
