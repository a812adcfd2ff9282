import { setTimeout as wait } from 'node:timers/promises'
import type { Sql } from 'postgres'
import type { Retry } from '../../../db/contention.ts'
import { hashOf } from '../../../edge/tokens/secret.ts'
import type { Election } from '../../assembly/data.ts'
import type { Checked } from '../../model/secret.ts'
import type { CastJob } from '../../commands/jobs.ts'
import { type Checker, isPaper, isSigned, openChecker } from './check.ts'
import type { CastResult } from './rules.ts'
import { choiceIn, mayBeChoice } from './sealed.ts'
import { privateKeyOf, stampOf } from './sign.ts'
import { type Ballot, toBase64url, type Vote } from './texts.ts'

type Deps = {
  sql: Sql
  retry: Retry
  /** Passes ballots to a meeting's room, on whichever node owns it; null while meetings are not served here. */
  cast: ((meeting: number, job: CastJob) => void) | null
}

/** Ballots are batched, so that nobody can tell their order. */
const gatherMs = 2000
/** A client that gets no answer within this time sends its request again. */
const timeoutMs = 8000
/** Maximum number of votes whose keys are cached. */
const maxKnown = 100

/** The response to a ballot: its stamp, or the reason why it is not in the urn. */
export type Receipt =
  | { stamp: string }
  | 'pending'
  | 'unknown'
  | 'closed'
  | 'used'
  | 'foreign'
  | 'invalid'
  | 'unavailable'

type One = { ballot: Ballot; checked: Checked }
/** A batch of waiting ballots, and their receipts in the same order. */
type Gathered = { ballots: One[]; receipts: Promise<readonly Receipt[]> }
type Known = Promise<Checker | null>

/** Accepts ballots from any sender, checks them, and passes them to their meeting's room. */
export class BallotBox {
  readonly #deps: () => Deps
  readonly #known = new Map<number, Known>()
  readonly #gathered = new Map<number, Gathered>()

  constructor(deps: () => Deps) {
    this.#deps = deps
  }

  /** Unless the sender `waits`, a valid ballot is `pending`, and goes into the urn with its batch all the same. */
  async take(poll: number, ballot: Ballot, waits = true): Promise<Receipt> {
    const checker = await this.#checkerOf(poll)
    if (!checker) return 'unknown'
    const { vote } = checker
    if (!mayBeChoice(vote, ballot.choice)) return 'invalid'
    if (!(await isPaper(checker, ballot))) return 'foreign'
    if (!(await isSigned(checker, ballot))) return 'invalid'
    const receipt = this.#gather(checker, ballot)
    if (waits) return await receipt
    // The sender learns of a failure when they ask for the stamp.
    void receipt.catch(() => undefined)
    return 'pending'
  }

  async #checkerOf(poll: number): Known {
    const known = this.#known.get(poll)
    if (known) return await known
    const reading = this.#read(poll)
    const [oldest] = this.#known.keys()
    if (oldest !== undefined && this.#known.size >= maxKnown) this.#known.delete(oldest)
    this.#known.set(poll, reading)
    // A miss is not cached, because the vote may exist later.
    const forget = (): boolean => this.#known.delete(poll)
    void reading.then((found) => found ?? forget(), forget)
    return await reading
  }

  async #read(poll: number): Known {
    const { sql, retry } = this.#deps()
    const [row] = await retry(
      () => sql<
        (Omit<Vote, 'poll' | 'keyHash' | 'election' | 'tellers' | 'signers'> & {
          election: Election | null
          tellers: string[] | null
          signers: string[] | null
          key: Buffer
          stamp: Buffer
        })[]
      >`
        select o.meeting_id meeting, o.question, o.answers, o.election, k.public_key key, k.stamp_public stamp,
          case when o.seal is not null then array(
            select t.public_key from plenum.teller_key t where t.poll_id = o.id order by t.member_id) end tellers,
          case when o.signers is not null then array(
            select t.signing_key from plenum.teller_key t where t.poll_id = o.id order by t.member_id) end signers
        from plenum.poll o join plenum.ballot_key k on k.poll_id = o.id
        -- Who can open a sealed urn is known once it is open.
        where o.id = ${poll} and (o.seal is null or o.urn_opened_at is not null)`,
    )
    if (!row) return null
    const { meeting, question, answers, election, tellers, signers, key, stamp } = row
    const vote = {
      ...{ meeting, poll, question, answers },
      ...(election && { election }),
      ...(tellers && { tellers }),
      ...(signers && { signers }),
    }
    return await openChecker(vote, { key: toBase64url(key), stampKey: toBase64url(stamp) })
  }

  async #gather(checker: Checker, ballot: Ballot): Promise<Receipt> {
    const { vote } = checker
    let gathered = this.#gathered.get(vote.poll)
    if (!gathered) {
      const ballots: One[] = []
      const receipts = wait(gatherMs).then(async () => {
        this.#gathered.delete(vote.poll)
        return await this.#cast(vote, ballots)
      })
      gathered = { ballots, receipts }
      this.#gathered.set(vote.poll, gathered)
    }
    const { pk, prefix, paper, countersigned, choice, signature } = ballot
    const body = JSON.stringify({ pk, prefix, paper, countersigned, choice, signature })
    const checked = { hash: hashOf(pk), digest: hashOf(body), choice: choiceIn(ballot), body }
    const place = gathered.ballots.push({ ballot, checked }) - 1
    return (await gathered.receipts)[place] ?? 'unavailable'
  }

  /** Casts the ballots and returns a receipt for each. */
  async #cast(vote: Vote, ballots: readonly One[]): Promise<Receipt[]> {
    const results = await this.#hand(
      vote,
      ballots.map(({ checked }) => checked),
    )
    const stamps = await this.#stamps(
      vote,
      ballots.filter((_, n) => (results[n] ?? 'used') !== 'used'),
    )
    return ballots.map(({ checked }, n) => {
      const [result, stamp] = [results[n], stamps.get(checked.digest)]
      if (stamp !== undefined) return { stamp }
      return result === 'used' || result === 'closed' ? result : 'unavailable'
    })
  }

  /** Passes the ballots to the room. Returns no results if the room does not answer. */
  #hand({ meeting, poll }: Vote, ballots: readonly Checked[]): Promise<readonly CastResult[]> {
    return new Promise((resolve) => {
      const { cast } = this.#deps()
      if (!cast) return resolve([])
      const timeout = setTimeout(() => resolve([]), timeoutMs)
      const settled = (results: readonly CastResult[]): void => {
        clearTimeout(timeout)
        resolve(results)
      }
      cast(meeting, { type: 'cast', poll, ballots, settled })
    })
  }

  /**
   * Returns the stamps of the stored ballots, keyed by digest. After the vote, the ballots are in the
   * published list.
   */
  async #stamps(vote: Vote, ballots: readonly One[]): Promise<Map<string, string>> {
    if (ballots.length === 0) return new Map()
    const asked = ballots.map(({ checked }) => checked)
    const { sql, retry } = this.#deps()
    const rows = await retry(
      () => sql<{ digest: string; key: Buffer | null; stamp: Buffer | null }[]>`
        select asked.digest, k.stamp_private key, b.stamp
        from unnest(${asked.map(({ digest }) => digest)}::text[], ${asked.map(({ hash }) => hash)}::text[],
            ${asked.map(({ body }) => body)}::text[]) asked(digest, hash, body)
          join plenum.ballot_key k on k.poll_id = ${vote.poll}
          left join plenum.urn u on u.poll_id = k.poll_id and u.hash = decode(asked.hash, 'hex')
          left join plenum.ballot b on b.poll_id = k.poll_id and b.hash = decode(asked.hash, 'hex')
        where coalesce(u.body, b.body) = convert_to(asked.body, 'UTF8')`,
    )
    const stored = new Map(rows.map((row) => [row.digest, row]))
    // Every row has the same key, and parsing it takes ten times as long as making a stamp.
    const key = rows[0]?.key && privateKeyOf(rows[0].key)
    return new Map(
      ballots.flatMap(({ ballot, checked: { digest } }) => {
        const row = stored.get(digest)
        const stamp = row?.stamp ?? (row && key && stampOf(vote, ballot, key))
        return stamp ? [[digest, toBase64url(stamp)] as const] : []
      }),
    )
  }
}
