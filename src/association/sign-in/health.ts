// Decides when an outage of the provider begins and ends. A visitor chooses the code that Plenum sends, so a failed
// sign-in is not believed without a second look.
import type { Sql } from 'postgres'
import type { Log } from '../events.ts'
import type { ProviderConfig } from '../provider-flags.ts'
import { CodeAllowance } from './allowance.ts'
import { describeFault, type ProviderFault, unusualFaults } from './faults.ts'
import {
  beginOutage,
  changeEvidence,
  endOutage,
  type Evidence,
  forgetOutage,
  readHealth,
  readOpenVotes,
  type StoredHealth,
  storeFlood,
  storeTurnedAway,
  storeUsualFaults,
} from './outage-store.ts'
import type { Failure } from './provider.ts'

type HealthDeps = Readonly<{
  sql: Sql
  log: Log
  clock: () => number
  provider: ProviderConfig
  returnUrl: string
}>

/** Fewer failed codes in a row may be chance, and no probe could end the outage that they would begin. */
const failuresInRow = 3

/** A flood must not take the locks of all open votes with each request. */
const recordEveryMs = 10_000

/** Whether strangers have used up the rate limit. Such an outage holds no count. */
const isProvoked = ({ type }: ProviderFault, stored: StoredHealth): boolean =>
  type === 'rateLimited' && (stored.isFlooded || stored.isProvoked)

/** Whether a working provider might answer a made-up code or token like this. */
const mayBeUsual = ({ endpoint, type, status = Infinity }: ProviderFault): boolean =>
  (endpoint === 'token' || endpoint === 'user') && type !== 'rateLimited' && status <= 500

export class ProviderHealth {
  readonly allowance: CodeAllowance
  readonly #deps: HealthDeps
  #failedCodes = 0
  #turnedAwayAt = -Infinity
  #askUserAgain: Failure['askAgain']
  /** It is asked once, because a provider may lock a client out after many wrong secrets. */
  #checksSecretFirst: Promise<boolean> | undefined

  constructor(deps: HealthDeps) {
    this.#deps = deps
    this.allowance = new CodeAllowance(deps.clock)
  }

  /** The provider has named a visitor, so all its endpoints work. */
  async noteIdentified(): Promise<void> {
    this.#failedCodes = 0
    await changeEvidence(this.#deps.sql, ['probe', 'signIn'], 'refuted')
  }

  async noteWasted(address: string): Promise<void> {
    this.allowance.note(address, 'wasted')
    if (this.allowance.isFlooded) await storeFlood(this.#deps.sql)
  }

  /** Members may share the network that has used up its allowance. */
  async noteTurnedAway(): Promise<void> {
    const { sql, clock } = this.#deps
    if (clock() - this.#turnedAwayAt < recordEveryMs) return
    this.#turnedAwayAt = clock()
    await storeTurnedAway(sql)
  }

  /** Begins an outage if the failure is the provider's, and otherwise counts it against the visitor. */
  async noteFailure({ kind, fault, askAgain }: Failure, address: string, code: string): Promise<void> {
    if (kind === 'declined') return
    if (!fault) {
      this.#failedCodes = 0
      return await this.noteWasted(address)
    }
    const stored = await readHealth(this.#deps.sql)
    if (!stored || stored.isDown) return
    const confirmed = await this.#confirm(fault, stored)
    if (confirmed) return await this.#begin(confirmed, 'probe')
    if (!(await this.#isBeyondProbe(fault, code))) return await this.noteWasted(address)
    await this.#begin(fault, 'signIn')
    this.#askUserAgain = askAgain
  }

  /**
   * Returns the cause of the outage, or null. A browser that finds the provider down never comes back to say so, so it
   * is probed while a vote is open.
   */
  async look(): Promise<string | null> {
    const { sql, provider, returnUrl } = this.#deps
    const before = await readHealth(sql)
    if (before?.evidence !== 'signIn') this.#askUserAgain = undefined
    if (!before || (!before.isDown && (await readOpenVotes(sql)).length === 0)) return null
    if (await this.#askUserAgain?.()) await this.noteIdentified()
    const { probeProvider } = await import('./probe.ts')
    await this.#noteProbe(await probeProvider(provider, returnUrl), before)
    return (await readHealth(sql))?.cause ?? null
  }

  /** `stored` is from before the probe, which says nothing about what has happened since it began. */
  async #noteProbe(faults: readonly ProviderFault[], stored: StoredHealth): Promise<void> {
    const { sql } = this.#deps
    const [fault] = unusualFaults(faults, stored.usual)
    if (faults.length === 0 && stored.usual?.length !== 0) await storeUsualFaults(sql, [])
    if (!fault) {
      if (stored.isDown && stored.evidence !== 'signIn') await endOutage(sql)
    } else if (stored.evidence === 'refuted' && stored.usual === null && faults.every(mayBeUsual)) {
      // No probe has ever passed, and yet people sign in.
      await storeUsualFaults(sql, faults.map(describeFault))
      await forgetOutage(sql)
    } else {
      const isOtherKind = stored.isProvoked !== isProvoked(fault, stored)
      const isStillUnseen = stored.evidence === 'signIn' && !stored.isProvoked
      if (stored.isDown && isOtherKind && !isStillUnseen) await endOutage(sql)
      if (stored.evidence === 'refuted') await changeEvidence(sql, ['refuted'], 'probe')
      await this.#begin(fault, 'probe')
    }
  }

  async #confirm(fault: ProviderFault, { usual }: StoredHealth): Promise<ProviderFault | undefined> {
    // These requests have nothing of the visitor's.
    if (fault.endpoint === 'discovery' || fault.endpoint === 'keys') return fault
    const { probeEndpoint } = await import('./probe.ts')
    const found = await probeEndpoint(this.#deps.provider, this.#deps.returnUrl, fault.endpoint)
    return unusualFaults(found ? [found] : [], usual)[0]
  }

  /** Whether a fault that a probe does not get is the provider's all the same. */
  async #isBeyondProbe({ endpoint, type, status = 500 }: ProviderFault, code: string): Promise<boolean> {
    const { provider, returnUrl } = this.#deps
    // The token is the provider's own. A rate limit there may be that of one account.
    if (endpoint === 'user') return type === 'failing'
    const { checksSecretFirst, isWellFormedCode } = await import('./probe.ts')
    if (type === 'clientRefused') {
      this.#checksSecretFirst ??= checksSecretFirst(provider, returnUrl)
      return !(await this.#checksSecretFirst)
    }
    const mayRefuseAccount = type === 'failing' && status >= 400 && status < 500
    if (mayRefuseAccount || !(await isWellFormedCode(provider, returnUrl, code))) return false
    return ++this.#failedCodes >= failuresInRow
  }

  async #begin(fault: ProviderFault, evidence: Evidence): Promise<void> {
    const { sql, log } = this.#deps
    const stored = await readHealth(sql)
    const cause = describeFault(fault)
    if (stored && (await beginOutage(sql, { cause, evidence, isProvoked: isProvoked(fault, stored) })))
      log({ level: 'warn', event: 'providerFailed', cause })
  }
}
