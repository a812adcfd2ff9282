import { createHmac } from 'node:crypto'
import pLimit, { type LimitFunction } from 'p-limit'
import { JsonExcess, parseJson } from '../edge/text/json.ts'
import { call, CallFailed } from '../edge/http/outgoing.ts'
import { refusalEveryMs, LogThrottle } from '../edge/log/log-throttle.ts'
import type { Log } from './events.ts'

/**
 * The signature header: `t=SECONDS,v1=HMAC`, with the hex HMAC-SHA256 of the time, a dot and the signed text.
 */
export const signatureHeader = 'x-plenum-signature'

export function signatureOf(secret: string, seconds: number, signed: string): string {
  return `t=${seconds},v1=${createHmac('sha256', secret).update(`${seconds}.${signed}`).digest('hex')}`
}

export type HooksDeps = Readonly<{
  secret: string
  clock: () => number
  log: Log
}>

/** Limit of concurrent calls per hook: after a restart, everybody reconnects at once. */
const maxAtOnce = 100

/** Calls the application. */
export class Hooks {
  readonly #deps: HooksDeps
  readonly #failures = new Map<string, LogThrottle>()
  readonly #limits = new Map<string, LimitFunction>()

  constructor(deps: HooksDeps) {
    this.#deps = deps
  }

  /** Posts signed JSON and returns the response text. Throws `CallFailed` unless the status is 2xx. */
  async tell(hook: string, url: string, body: string, withinMs: number): Promise<string> {
    const { status, text } = await this.call(hook, url, { method: 'POST', signed: body, body, withinMs })
    if (status < 200 || status > 299) throw this.#failed(hook, new CallFailed(`the answer was ${status}`))
    return text
  }

  /** Like `tell`, but also returns the parsed answer, which is null for an empty one. */
  async ask(
    hook: string,
    url: string,
    body: string,
    withinMs: number,
  ): Promise<{ text: string; value: unknown }> {
    const text = (await this.tell(hook, url, body, withinMs)) || 'null'
    try {
      return { text, value: parseJson(text) }
    } catch (error) {
      throw this.#failed(
        hook,
        new CallFailed(`the answer ${error instanceof JsonExcess ? error.message : 'is no JSON'}`),
      )
    }
  }

  /**
   * Makes a call with a signature of `signed`, and accepts any status. `withinMs` includes time spent queued. Logs a
   * failure and throws `CallFailed`.
   */
  async call(
    hook: string,
    url: string,
    {
      method,
      signed,
      body,
      headers = {},
      withinMs,
    }: Readonly<{
      method: string
      signed: string
      body: string | null
      headers?: Readonly<Record<string, string>>
      withinMs: number
    }>,
  ): Promise<{ status: number; text: string }> {
    const { clock, secret } = this.#deps
    const deadline = clock() + withinMs
    const limit = this.#limits.get(hook) ?? pLimit(maxAtOnce)
    this.#limits.set(hook, limit)
    try {
      return await limit(async () => {
        const leftMs = Math.ceil(deadline - clock())
        if (leftMs <= 0) throw new CallFailed('too many calls are under way', true)
        const signature = signatureOf(secret, Math.floor(Date.now() / 1000), signed)
        return await call(url, {
          method,
          headers: {
            ...headers,
            [signatureHeader]: signature,
            ...(body !== null && { 'content-type': 'application/json' }),
          },
          ...(body !== null && { body }),
          withinMs: leftMs,
          maxBytes: 1024 * 1024,
        })
      })
    } catch (error) {
      throw this.#failed(hook, error)
    }
  }

  #failed(hook: string, error: unknown): unknown {
    const { clock, log } = this.#deps
    const throttle = this.#failures.get(hook) ?? new LogThrottle(refusalEveryMs, clock)
    this.#failures.set(hook, throttle)
    const count = throttle.record()
    const text = error instanceof Error ? error.message : 'no answer'
    if (count !== null) log({ level: 'warn', event: 'presenceHookFailed', hook, count, error: text })
    return error
  }
}
