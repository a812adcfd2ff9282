import { createPrivateKey, generateKeyPairSync, type KeyObject, X509Certificate } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import * as v from 'valibot'
import { tryJson } from '../edge/text/json.ts'
import { type Log, stackOf } from '../edge/log/log.ts'
import { type Certificate, CertificateError, readCertificate } from '../edge/network/tls.ts'
import { Authority, type RenewalWindow, thumbprintOf } from './authority.ts'
import { renewalId } from './der.ts'
import { nextAdvice, nextAttempt, renewalTime, restUntil } from './schedule.ts'
import type { Store } from './store.ts'
import { explainTrouble, Trouble } from './trouble.ts'

export type KeeperDeps = Readonly<{
  domain: string
  /** The authority's directory. */
  directory: string
  version: string
  store: Store
  log: Log
  /** Called with each certificate that is to be served. */
  certify: (certificate: Certificate) => void
}>

/** The last order that failed. It is stored, so that all nodes back off together, and `plenum check` can tell it. */
const Failure = v.object({
  /** The authority and the certificate that it is about. It is over when either changes. */
  about: v.string(),
  reason: v.string(),
  isLimit: v.boolean(),
  count: v.number(),
  at: v.number(),
  retryAt: v.number(),
})
export type Failure = v.InferOutput<typeof Failure>

/** An order whose certificate has not arrived. It is stored, because an authority issues only a few in a week. */
const Placed = v.object({ about: v.string(), url: v.string(), key: v.string(), at: v.number() })
/** After this time an order that cannot be collected is given up. */
const placedMs = 2 * 86_400_000

/** `text` is how it is stored. `draw` places its renewal within the authority's window. */
type Held = Readonly<{ certificate: Certificate; text: string; draw: number }>

const accountName = 'account.pem'
/** How soon a node finds the certificate that another has ordered, and how soon if it is waiting for one. */
const lookMs = 60_000
const waitingLookMs = 1000

/** Keeps a certificate for one name: orders it, stores it, and renews it. No failure of the authority gets past it. */
export class Keeper {
  readonly #deps: KeeperDeps
  readonly #stop = new AbortController()
  readonly #startedAt = Date.now()
  #held: Held | null = null
  #failure: Failure | null = null
  #window: RenewalWindow | null = null
  #adviceAt = 0
  #orderedAt = 0
  #restsUntil = 0
  /** The last stored text that was of no use, which is logged only once. */
  #damaged: string | null = null
  #asking: Promise<string | null> | null = null

  constructor(deps: KeeperDeps) {
    this.#deps = deps
  }

  get certificate(): Certificate | null {
    return this.#held?.certificate ?? null
  }

  /** Null unless the last order has failed. */
  get failure(): Failure | null {
    return this.#failure
  }

  /** The answer to an HTTP-01 challenge; null without an account. It needs only the account, so any node can give it. */
  async answer(token: string): Promise<string | null> {
    // Anybody may ask, so concurrent requests share one read.
    this.#asking ??= this.#readAccount()
      .then((account) => account && thumbprintOf(account))
      .catch(() => null)
      .finally(() => (this.#asking = null))
    const thumbprint = await this.#asking
    return thumbprint && `${token}.${thumbprint}`
  }

  /** Takes over what is stored, without the authority. Throws `Trouble`. */
  async load(): Promise<void> {
    const { store, domain, log } = this.#deps
    const text = await store.read(`${domain}.pem`)
    if (text && text !== this.#held?.text && text !== this.#damaged)
      try {
        this.#hold(this.#parse(text), text)
      } catch (error) {
        if (!(error instanceof CertificateError)) throw error
        this.#damaged = text
        log({ level: 'warn', event: 'certificateDamaged', name: `${domain}.pem` })
      }
    if (this.#held && text !== this.#held.text) await store.write(`${domain}.pem`, this.#held.text)
    const stored = v.safeParse(Failure, tryJson((await store.read(`${domain}.json`)) ?? ''))
    // A failure to store may have left this process with later news.
    if (stored.success && stored.output.about === this.#about && stored.output.at > (this.#failure?.at ?? 0))
      this.#failure = stored.output
  }

  /** Keeps the certificate until `stop`. It never rejects. */
  async run(): Promise<void> {
    const { signal } = this.#stop
    while (!signal.aborted) {
      const isSettled = await this.turn()
      const untilDueMs = Math.min(this.#dueAt(), this.#held ? this.#adviceAt : Infinity) - Date.now()
      const pauseMs = isSettled ? Math.min(Math.max(untilDueMs, waitingLookMs), lookMs) : waitingLookMs
      await wait(pauseMs, null, { signal }).catch(() => null)
    }
  }

  stop(): void {
    this.#stop.abort()
  }

  /** Orders a certificate if one is due. Resolves to false if another node is doing that. It never rejects. */
  async turn(): Promise<boolean> {
    const isDue = (): boolean => Date.now() >= this.#dueAt()
    try {
      await this.load()
      await this.#seekAdvice()
      if (!isDue()) return true
      return await this.#deps.store.alone(async () => {
        await this.load()
        if (isDue()) await this.#order().catch((error: unknown) => this.#failed(error))
      })
    } catch (error) {
      if (isDue()) await this.#failed(error)
      return true
    }
  }

  #dueAt(): number {
    const [held, failure] = [this.#held, this.#failure]
    const isOurs = held?.text.startsWith(this.#heading)
    const renewAt = held && isOurs ? renewalTime(held.certificate, this.#window, held.draw) : 0
    // Whoever restarts has probably mended something, and wants to see whether it has helped.
    const waits = failure && (failure.isLimit || failure.at >= this.#startedAt)
    return Math.max(renewAt, waits ? failure.retryAt : 0, this.#restsUntil)
  }

  /** Stored above the PEM, so that a trial authority's certificate is replaced when -acme changes. */
  get #heading(): string {
    return `From ${this.#deps.directory}\n`
  }

  get #about(): string {
    return `${this.#deps.directory} ${this.certificate?.validTo.toISOString() ?? 'none'}`
  }

  #open(): Promise<Authority> {
    return Authority.open(this.#deps.directory, `Plenum/${this.#deps.version}`)
  }

  async #renewalId(): Promise<string | null> {
    const held = this.#held
    return held?.text.startsWith(this.#heading) ? await renewalId(held.certificate.cert) : null
  }

  async #seekAdvice(): Promise<void> {
    if (!this.#held || Date.now() < this.#adviceAt) return
    const id = await this.#renewalId()
    // Without an answer the last advice holds, or else the lifetime.
    const window =
      id === null
        ? null
        : await this.#open()
            .then((one) => one.renewalWindow(id))
            .catch(() => null)
    this.#window = window ?? this.#window
    this.#adviceAt = nextAdvice(window, Date.now())
  }

  /** Returns the stored order if it is still of use, and else places and stores a new one. */
  async #place(authority: Authority, account: KeyObject): Promise<v.InferOutput<typeof Placed>> {
    const { domain, directory, store, log } = this.#deps
    const known = tryJson((await store.read(`${domain}.order`)) ?? '')
    const isCurrent = v.is(Placed, known) && known.about === this.#about && Date.now() - known.at < placedMs
    if (isCurrent && (await authority.isAlive(known.url, account))) return known
    const terms = authority.terms === null ? {} : { terms: new URL(authority.terms).href }
    log({ level: 'info', event: 'certificateOrdered', domain, authority: new URL(directory).host, ...terms })
    const url = await authority.order({ domain, account, replaces: await this.#renewalId() })
    const placed = { about: this.#about, url, key: pemOf(newKey()), at: Date.now() }
    await store.write(`${domain}.order`, JSON.stringify(placed))
    return placed
  }

  async #order(): Promise<void> {
    const { domain, store } = this.#deps
    // The account is stored first: that shows that storing works before a certificate is spent.
    const account = (await this.#readAccount()) ?? newKey()
    await store.write(accountName, pemOf(account))
    const authority = await this.#open()
    const { url, key } = await this.#place(authority, account)
    const chain = await authority.collect(url, { domain, account, key: createPrivateKey(key) })
    const text = `${this.#heading}${key}${chain}`
    const certificate = this.#parse(text)
    this.#restsUntil = restUntil(certificate, this.#orderedAt, Date.now())
    this.#orderedAt = Date.now()
    await store.write(`${domain}.pem`, text)
    await store.write(`${domain}.order`, '')
    this.#hold(certificate, text)
  }

  async #failed(error: unknown): Promise<void> {
    const { domain, store, log } = this.#deps
    if (this.#stop.signal.aborted) return
    if (!(error instanceof Trouble || error instanceof CertificateError))
      log({ level: 'error', event: 'unexpected', where: 'certificate', error: stackOf(error) })
    const trouble =
      error instanceof Trouble ? error : new Trouble('refused', 'no usable certificate came of the order')
    const [at, count] = [Date.now(), (this.#failure?.count ?? 0) + 1]
    const [reason, retryAt] = [explainTrouble(trouble, domain), nextAttempt(trouble, count, at)]
    this.#failure = { about: this.#about, reason, isLimit: trouble.kind === 'limit', count, at, retryAt }
    await store.write(`${domain}.json`, JSON.stringify(this.#failure)).catch(() => undefined)
    log({ level: 'warn', event: 'certificateFailed', reason, retry: new Date(retryAt).toISOString() })
  }

  /** Throws `CertificateError`. */
  #parse(text: string): Certificate {
    const [key = ''] = /-----BEGIN PRIVATE KEY-----.*?-----END PRIVATE KEY-----\n/s.exec(text) ?? []
    const parts: Readonly<Record<string, string>> = {
      key,
      cert: text.slice(text.indexOf('-----BEGIN CERTIFICATE')),
    }
    const certificate = readCertificate({ cert: 'cert', key: 'key' }, (part) => parts[part] ?? null, String)
    if (!new X509Certificate(certificate.cert).checkHost(this.#deps.domain))
      throw new CertificateError('the certificate is for another name')
    return certificate
  }

  #hold(certificate: Certificate, text: string): void {
    const { domain, certify, log } = this.#deps
    certify(certificate)
    this.#held = { certificate, text, draw: Math.random() }
    this.#window = this.#failure = null
    this.#adviceAt = 0
    log({ level: 'info', event: 'certified', domain, until: certificate.validTo.toISOString() })
  }

  /** A damaged key counts as none: an account holds nothing that a new one cannot get. */
  async #readAccount(): Promise<KeyObject | null> {
    const text = await this.#deps.store.read(accountName)
    try {
      const key = createPrivateKey(text ?? '')
      return key.asymmetricKeyType === 'ec' ? key : null
    } catch {
      return null
    }
  }
}

const newKey = (): KeyObject => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey

const pemOf = (key: KeyObject): string => key.export({ type: 'pkcs8', format: 'pem' })
