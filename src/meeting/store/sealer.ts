import type { Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { describeError } from '../../db/pool.ts'
import type { Log } from '../events.ts'
import type { Fact } from '../model/facts.ts'
import type { Meeting } from '../model/view.ts'
import { type Sealed, sealRecord } from './seals.ts'
import { signMinutes } from './minutes.ts'
import type { SealJob } from '../minutes/minutes.ts'
import type { Signer } from '../minutes/sign.ts'
import { finishing } from './finishing.ts'

/** The maximum interval between seals while the meeting is open. */
const everyMs = 5 * 60_000

/** The wait after a failure doubles from the first to the last of these. */
const retryMs = { first: 1000, last: 60_000 }

type Deps = Readonly<{
  /** The address of the minutes. It is public, so it contains nobody's key. */
  address: string
  /** Seals the record. With `isWhole`, older seals are also checked against it. */
  seal: (isWhole: boolean) => Promise<Sealed | null>
  /** Called once the record is final and sealed. Resolves to whether the minutes were refused. */
  finished: () => Promise<boolean>
  /** Runs the final seal and `finished`, so that a reader waits for them. */
  ending: (work: () => Promise<void>) => Promise<void>
  push: (job: SealJob) => void
  changed: (lines: readonly number[]) => void
  failed: (error: unknown) => void
}>

/** A request to the sealer. Each flag adds to the work of the one before it. */
type SealRequest = Readonly<{ isSaid: boolean; isWhole: boolean; isFinal: boolean }>

const requestOf = (fact: Fact): SealRequest | null => {
  const quiet = { isSaid: false, isWhole: false, isFinal: false }
  if (fact.type === 'stateChanged' && fact.state === 'finished')
    return { isSaid: true, isWhole: true, isFinal: true }
  if (fact.type === 'stateChanged' && fact.state === 'open') return quiet
  const isDecided = fact.type === 'pollEnded' && fact.outcome !== undefined
  const isChanged = fact.type === 'assembly' && ['tieBroken', 'annulled'].includes(fact.fact.type)
  return isDecided || isChanged ? { ...quiet, isSaid: true } : null
}

const both = (one: SealRequest | null, other: SealRequest): SealRequest => ({
  isSaid: other.isSaid || one?.isSaid === true,
  isWhole: other.isWhole || one?.isWhole === true,
  isFinal: other.isFinal || one?.isFinal === true,
})

/**
 * Seals an assembly's record in the background: at the opening, after each question, every few minutes, and at the end.
 * It reads stored lines, so it never delays new ones. Its first run, also after a restart, checks the whole record.
 */
export class Sealer {
  readonly #deps: Deps
  #request: SealRequest | null = null
  #isBusy = false
  #isBegun = false
  #timer: NodeJS.Timeout | null = null
  #isClosed = false
  #failures = 0
  /** The final seal that was announced, if its minutes are still to be written. */
  #toldEnd: number | null = null

  constructor(deps: Deps) {
    this.#deps = deps
  }

  /** Handles facts after they have been committed and broadcast. */
  follow(view: Meeting | null, facts: readonly Fact[]): void {
    if (!view?.assembly || view.state === 'pending' || view.state === 'closed') return
    if (!this.#isBegun) this.#ask({ isSaid: false, isWhole: true, isFinal: view.state === 'finished' })
    this.#isBegun = true
    for (const fact of facts) {
      const request = requestOf(fact)
      if (request) this.#ask(request)
    }
  }

  close(): void {
    this.#isClosed = true
    if (this.#timer && !this.#request?.isFinal) clearTimeout(this.#timer)
  }

  #ask(request: SealRequest): void {
    this.#request = both(this.#request, request)
    if (!this.#isBusy) void this.#work()
  }

  /** Never rejects. A request that has failed is kept, and tried again until it is done. */
  async #work(): Promise<void> {
    this.#isBusy = true
    if (this.#timer) clearTimeout(this.#timer)
    // The final seal is made even after the room closes: the chair may finish the meeting and leave at once.
    while (this.#request && (!this.#isClosed || this.#request.isFinal)) {
      const request = this.#request
      this.#request = null
      try {
        await (request.isFinal ? this.#deps.ending(() => this.#seal(request)) : this.#seal(request))
        this.#failures = 0
      } catch (error) {
        if (!this.#isClosed) this.#deps.failed(error)
        this.#request = both(this.#request, request)
        this.#failures++
        break
      }
    }
    this.#isBusy = false
    if (this.#isClosed && !this.#request?.isFinal) return
    const waitMs = this.#request ? Math.min(retryMs.first * 2 ** (this.#failures - 1), retryMs.last) : everyMs
    this.#timer = setTimeout(() => this.#ask({ isSaid: false, isWhole: false, isFinal: false }), waitMs)
    this.#timer.unref()
  }

  async #seal({ isSaid, isWhole, isFinal }: SealRequest): Promise<void> {
    const sealed = await this.#deps.seal(isWhole)
    if (!sealed) return
    const { seal, changed } = sealed
    if (changed.length > 0) this.#deps.changed(changed)
    const address = isFinal && isSaid ? this.#deps.address : null
    if (!this.#isClosed && (this.#toldEnd !== seal.id || changed.length > 0))
      this.#deps.push({ type: 'seal', line: seal.id, hash: seal.hash, isSaid, changed, address })
    this.#toldEnd = isFinal ? seal.id : null
    const isRefused = isFinal && (await this.#deps.finished())
    this.#toldEnd = null
    if (isRefused && isSaid && !this.#isClosed)
      this.#deps.push({
        type: 'seal',
        line: seal.id,
        hash: seal.hash,
        isSaid: false,
        changed: [],
        address: null,
        isRefused,
      })
  }
}

export type SealerOptions = Readonly<{
  meeting: number
  sql: Sql
  retryReading: Retry
  log: Log
  signer: Signer | null
  publicUrl: string | null
  push: (job: SealJob) => void
}>

/** Creates the sealer for a meeting that this process owns. */
export const openSealer = ({
  meeting,
  sql,
  retryReading,
  log,
  signer,
  publicUrl,
  push,
}: SealerOptions): Sealer =>
  new Sealer({
    address: `${publicUrl ?? '…'}/meeting/${meeting}/KEY/minutes`,
    push,
    seal: (isWhole) => sealRecord(sql, retryReading, meeting, isWhole),
    ending: (work) => finishing(meeting, work),
    async finished() {
      const wrong = await signMinutes({ sql, retry: retryReading, signer }, meeting)
      if (wrong) log({ level: 'error', event: 'minutesRefused', meeting, reason: wrong })
      return wrong !== null
    },
    changed(lines) {
      for (const line of lines) log({ level: 'error', event: 'recordChanged', meeting, line })
    },
    failed: (error) => log({ level: 'warn', event: 'notSealed', meeting, error: describeError(error) }),
  })
