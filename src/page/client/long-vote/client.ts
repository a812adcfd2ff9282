import type { VoteData } from '../../../meeting/long/data.ts'
import type { Values } from '../../../texts/texts.ts'
import { steadyNow } from '../kit/clock.ts'
import { onWake } from '../kit/heartbeat.ts'
import { documentMs, request } from '../kit/request.ts'
import { retryDelay } from '../live/protocol.ts'
import { nextLookMs } from './pace.ts'

export type Refusal = { code: string; text?: string; values?: Values }

/** What the server's data says of a change. `overtaken`: another was stored since, which it must not replace. */
export type Fate = 'stored' | 'missing' | 'overtaken'

export type Change = {
  /** Below the member's link. */
  route: string
  body: object
  fateIn: (data: VoteData) => Fate
}

/** The page's side of a vote: what the server said last, its clock, and changes that are sent until it has answered. */
export class VoteClient {
  data: VoteData | null = null
  /** `dead`: the server does not know the link. */
  trouble: 'away' | 'dead' | null = null
  /** The last vote that was given to be encrypted and sent. It resolves with whether that is stored. */
  casting: Promise<boolean> | undefined
  readonly #link: string
  readonly #changed: () => void
  /** How far the server's clock is ahead of the monotonic one. */
  #ahead = 0
  #failures = 0
  /** Requests are numbered, so that a slow answer does not replace a newer one. */
  #asked = 0
  #taken = 0
  #timer: ReturnType<typeof setTimeout> | undefined
  /** Those who wait for the server to answer again. */
  #waiting: (() => void)[] = []

  constructor(link: string, changed: () => void) {
    this.#link = link
    this.#changed = changed
  }

  start(): void {
    onWake(() => this.#look())
    void this.refresh()
  }

  /** The server's time, in Unix milliseconds. */
  now(): number {
    return steadyNow() + this.#ahead
  }

  async refresh(): Promise<void> {
    await this.#ask('vote.json')
  }

  /**
   * Resolves with null once the server's data has the change, or with the reason why it will not. An answer can be lost
   * although the change is stored, so the page reads what is stored before it sends again. `onStuck` is called when an
   * attempt got no answer.
   */
  async send({ route, body, fateIn }: Change, onStuck: () => void): Promise<Refusal | null> {
    for (let attempt = 0; ; attempt++) {
      const answer = await this.#ask(route, body, attempt)
      if (answer === 'none') {
        onStuck()
        // Reading may work where storing fails, and must not make the attempts follow each other faster.
        this.#plan(retryDelay(attempt, Math.random))
        await new Promise<void>((resolve) => this.#waiting.push(resolve))
      } else if (answer !== 'taken' && this.trouble !== 'dead') await this.refresh()
      if (this.trouble === 'dead') return { code: 'dead' }
      const fate = this.data && fateIn(this.data)
      if (fate === 'stored') return null
      if (typeof answer === 'object') return answer
      if (fate === 'overtaken' || answer === 'taken') return { code: fate ?? '' }
    }
  }

  /** A page that nobody sees asks only while it has something to send. */
  #look(): void {
    if (this.trouble === 'dead') return
    if (document.visibilityState !== 'hidden' || this.#waiting.length > 0) void this.refresh()
  }

  #plan(waitMs: number): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => this.#look(), waitMs)
  }

  async #ask(route: string, body?: object, failures = this.#failures): Promise<'taken' | 'none' | Refusal> {
    const number = ++this.#asked
    const post = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    }
    try {
      // A slow network gets more patience with each failure: nothing arrives while a long ballot is sent.
      const limitMs = failures === 0 ? undefined : Math.min(failures, 4) * documentMs
      const answer = await request(`${this.#link}/${route}`, body && post, limitMs)
      if (answer.status === 404) {
        this.#settle('dead')
        return { code: 'dead' }
      }
      if (answer.ok) {
        // A reading that began while the change was under way may not have it.
        this.#take((await answer.json()) as VoteData, body ? ++this.#asked : number)
        return 'taken'
      }
      if (body && answer.status < 500 && answer.status !== 408 && answer.status !== 429)
        return (await answer.json().catch(() => ({ code: '', text: String(answer.status) }))) as Refusal
    } catch {
      // The network is down, or something else than the server has answered.
    }
    if (body) this.#taken = ++this.#asked
    else if (number < this.#taken) return 'none'
    this.#plan(retryDelay(this.#failures++, Math.random))
    this.trouble = 'away'
    this.#changed()
    return 'none'
  }

  #take(data: VoteData, number: number): void {
    if (number < this.#taken) return
    const waitMs = nextLookMs(data, Math.random())
    this.#taken = number
    this.#failures = 0
    this.#ahead = Date.parse(data.now) - steadyNow()
    this.data = data
    this.#plan(waitMs)
    this.#settle(null)
  }

  #settle(trouble: 'dead' | null): void {
    this.trouble = trouble
    for (const resolve of this.#waiting.splice(0)) resolve()
    this.#changed()
  }
}
