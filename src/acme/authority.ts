import { createPublicKey, type KeyObject } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { JWK } from 'jose'
import { calculateJwkThumbprint } from 'jose/jwk/thumbprint'
import { FlattenedSign } from 'jose/jws/flattened/sign'
import { importPKCS8 } from 'jose/key/import'
import * as v from 'valibot'
import { tryJson } from '../edge/text/json.ts'
import { type Call, call } from '../edge/http/outgoing.ts'
import { certificateRequest } from './der.ts'
import { Trouble, troubleOf } from './trouble.ts'

const answerWithinMs = 20_000
const maxAnswerBytes = 256 * 1024
/** How long an authority may take to check the name, and to issue. */
const settleWithinMs = 120_000
const maxPollMs = 5000
const maxNonces = 10

const Address = v.pipe(v.string(), v.url())
const Time = v.pipe(v.string(), v.transform(Date.parse), v.finite())
const Problem = v.object({ type: v.string(), detail: v.optional(v.string(), '') })
const Directory = v.object({
  newNonce: Address,
  newAccount: Address,
  newOrder: Address,
  renewalInfo: v.optional(Address),
  meta: v.optional(v.object({ termsOfService: v.fallback(v.optional(Address), undefined) })),
})
const Order = v.object({
  status: v.string(),
  authorizations: v.pipe(v.array(Address), v.maxLength(10)),
  finalize: Address,
  certificate: v.optional(Address),
  error: v.optional(Problem),
})
const Authorization = v.object({
  status: v.string(),
  challenges: v.array(v.object({ type: v.string(), url: Address, error: v.optional(Problem) })),
})
const RenewalInfo = v.object({ suggestedWindow: v.object({ start: Time, end: Time }) })

type Answer = Awaited<ReturnType<typeof call>>

/** When the authority wants a certificate renewed, in Unix milliseconds, and when to ask again (0: it does not say). */
export type RenewalWindow = Readonly<{ start: number; end: number; askAgainAt: number }>

function publicJwk(key: KeyObject): JWK {
  const { kty, crv, x, y } = createPublicKey(key).export({ format: 'jwk' })
  return { kty, crv, x, y } as JWK
}

/** What follows the token in the answer to every challenge of this account (RFC 8555, section 8.1). */
export const thumbprintOf = (account: KeyObject): Promise<string> =>
  calculateJwkThumbprint(publicJwk(account))

/** A certificate authority that speaks ACME (RFC 8555), for one order or question. Its methods throw `Trouble`. */
export class Authority {
  readonly #directory: v.InferOutput<typeof Directory>
  readonly #agent: string
  #nonce: string | null = null

  /** `agent` is the User-Agent, which authorities require. */
  static async open(url: string, agent: string): Promise<Authority> {
    return new Authority(read(Directory, await send(url, agent)), agent)
  }

  private constructor(directory: v.InferOutput<typeof Directory>, agent: string) {
    this.#directory = directory
    this.#agent = agent
  }

  /** The address of the terms to which an order agrees. */
  get terms(): string | null {
    return this.#directory.meta?.termsOfService ?? null
  }

  /** Null if the authority gives no such advice (RFC 9773). */
  async renewalWindow(id: string): Promise<RenewalWindow | null> {
    const { renewalInfo } = this.#directory
    if (renewalInfo === undefined) return null
    const answer = await send(`${renewalInfo.replace(/\/$/, '')}/${id}`, this.#agent)
    const { start, end } = read(RenewalInfo, answer).suggestedWindow
    return start < end ? { start, end, askAgainAt: retryTime(answer) } : null
  }

  /** Returns a function that asks in the account's name. For a key that it knows, the authority uses the existing account. */
  async #signIn(account: KeyObject): Promise<(url: string, payload: object | null) => Promise<Answer>> {
    const kid = locationOf(
      await this.#post(this.#directory.newAccount, { termsOfServiceAgreed: true }, account),
    )
    return (url, payload) => this.#post(url, payload, account, kid)
  }

  /**
   * Places an order, has the name checked, and returns the order's address. The HTTP-01 challenges of `account` must be
   * answered meanwhile. `replaces` names the certificate that is renewed, which exempts the order from the authority's limits.
   */
  async order(wish: { domain: string; account: KeyObject; replaces: string | null }): Promise<string> {
    const { domain, account, replaces } = wish
    const { newOrder, renewalInfo } = this.#directory
    const post = await this.#signIn(account)
    const identifiers = [{ type: 'dns', value: domain }]
    const placed =
      replaces === null || renewalInfo === undefined
        ? await post(newOrder, { identifiers })
        : await post(newOrder, { identifiers, replaces }).catch((error: unknown) => {
            // The certificate may be another account's, or an order that was broken off may have replaced it.
            if (error instanceof Trouble && error.kind === 'refused') return post(newOrder, { identifiers })
            throw error
          })
    const { authorizations } = read(Order, placed)
    for (const url of authorizations) {
      const { status, challenges } = read(Authorization, await post(url, null))
      if (status === 'valid') continue
      const challenge = challenges.find(({ type }) => type === 'http-01')
      if (!challenge) throw new Trouble('refused', 'it does not offer to check the name over HTTP')
      await post(challenge.url, {})
      const checked = await settled(Authorization, () => post(url, null))
      if (checked.status === 'valid') continue
      const problem = checked.challenges.find(({ error }) => error)?.error
      throw troubleOf(problem ?? { type: checked.status, detail: '' }, { isOfChallenge: true })
    }
    return locationOf(placed)
  }

  /** Whether an earlier order can still be collected. */
  async isAlive(order: string, account: KeyObject): Promise<boolean> {
    const post = await this.#signIn(account)
    try {
      return read(Order, await post(order, null)).status !== 'invalid'
    } catch (error) {
      if (error instanceof Trouble && error.kind === 'refused') return false
      throw error
    }
  }

  /** Has the order's certificate issued for `key`, unless that is done already, and returns its chain in PEM. */
  async collect(
    order: string,
    wish: { domain: string; account: KeyObject; key: KeyObject },
  ): Promise<string> {
    const { domain, account, key } = wish
    const post = await this.#signIn(account)
    const look = (): Promise<Answer> => post(order, null)
    const before = await settled(Order, look)
    if (before.status === 'ready') await post(before.finalize, { csr: await certificateRequest(domain, key) })
    const { status, certificate, error } = await settled(Order, look)
    if (certificate === undefined) throw troubleOf(error ?? { type: status, detail: '' }, {})
    return (await post(certificate, null)).text
  }

  /** Sends a signed request; without a payload it only reads. Without `kid` it carries the account's public key. */
  async #post(url: string, payload: object | null, account: KeyObject, kid?: string): Promise<Answer> {
    const key = await importPKCS8(account.export({ type: 'pkcs8', format: 'pem' }), 'ES256')
    const signer = kid === undefined ? { jwk: publicJwk(account) } : { kid }
    for (let tries = 1; ; tries++) {
      const nonce =
        this.#nonce ??
        nonceOf(accepted(await send(this.#directory.newNonce, this.#agent, { method: 'HEAD' })))
      const signed = await new FlattenedSign(Buffer.from(payload === null ? '' : JSON.stringify(payload)))
        .setProtectedHeader({ alg: 'ES256', nonce, url, ...signer })
        .sign(key)
      const answer = await send(url, this.#agent, { method: 'POST', body: JSON.stringify(signed) })
      this.#nonce = nonceOf(answer)
      if (tries === maxNonces || !problemIn(answer)?.type.endsWith(':badNonce')) return accepted(answer)
    }
  }
}

async function send(
  url: string,
  agent: string,
  request: Pick<Call, 'method' | 'body'> = {},
): Promise<Answer> {
  const headers = { 'user-agent': agent, ...(request.body && { 'content-type': 'application/jose+json' }) }
  return await call(url, { ...request, headers, withinMs: answerWithinMs, maxBytes: maxAnswerBytes }).catch(
    (error: Error) => {
      throw new Trouble('away', error.message)
    },
  )
}

function problemIn({ status, text }: Answer): v.InferOutput<typeof Problem> | null {
  const parsed = v.safeParse(Problem, status < 300 ? null : tryJson(text))
  return parsed.success ? parsed.output : null
}

function accepted(answer: Answer): Answer {
  if (answer.status < 300) return answer
  const type = answer.status === 429 ? 'rateLimited' : 'serverInternal'
  const problem = problemIn(answer) ?? { type, detail: `it answered with status ${answer.status}` }
  throw troubleOf(problem, { notBefore: retryTime(answer) })
}

function read<Schema extends v.GenericSchema>(schema: Schema, answer: Answer): v.InferOutput<Schema> {
  const parsed = v.safeParse(schema, tryJson(accepted(answer).text))
  if (!parsed.success) throw new Trouble('away', 'its answer is not one of ACME')
  return parsed.output
}

/** Asks until the authority has finished its work on something. */
async function settled<Schema extends typeof Order | typeof Authorization>(
  schema: Schema,
  ask: () => Promise<Answer>,
): Promise<v.InferOutput<Schema>> {
  for (let waitedMs = 0, pauseMs = 200; waitedMs < settleWithinMs; pauseMs *= 2) {
    const answer = await ask()
    const found = read(schema, answer)
    if (found.status !== 'pending' && found.status !== 'processing') return found
    pauseMs = Math.min(Math.max(pauseMs, retryTime(answer) - Date.now()), maxPollMs)
    await wait(pauseMs)
    waitedMs += pauseMs
  }
  throw new Trouble('away', 'it has not finished in two minutes')
}

const nonceOf = ({ headers }: Answer): string | null => headers.get('replay-nonce')

function locationOf({ headers }: Answer): string {
  const location = headers.get('location')
  if (location === null) throw new Trouble('away', 'its answer is not one of ACME')
  return location
}

/** The time of `Retry-After`, which has seconds or a date; 0 without one. */
function retryTime({ headers }: Answer): number {
  const text = headers.get('retry-after') ?? ''
  return /^\d{1,9}$/.test(text) ? Date.now() + Number(text) * 1000 : Date.parse(text) || 0
}
