import { Fault } from '../../../belenios/fault.ts'
import * as teller from '../../../belenios/teller.ts'
import type { Place } from '../../../belenios/trustees.ts'
import type { SentStep, TellerData, TellerStep, TellerTurn } from '../../../meeting/long/secret/data.ts'
import { breathing } from '../kit/breathe.ts'
import { onWake } from '../kit/heartbeat.ts'
import { documentMs, pause, read, request } from '../kit/request.ts'
import { stayAwake } from '../kit/wake-lock.ts'

/** `fault`: what the server has sent is not sound. `refused`: it did not take the step. `failed`: the step could not be finished. */
export type Problem = Readonly<{ kind: 'fault' | 'refused' | 'failed'; detail: string }>

const lookMs = 5000
/** The server checks a shuffle of thousands of rankings before it answers. */
const checkMs = 15 * 60_000
const resendMs = 3000

export const isOfCount = (step: TellerStep): step is 'shuffle' | 'decryption' =>
  step === 'shuffle' || step === 'decryption'

const placeOf = ({ group, tellers, threshold, index }: TellerData): Place => ({
  group,
  size: tellers.length,
  threshold,
  index,
})

/** A teller's side of an election: what the server said last, and the step that is under way. */
export class TellerClient {
  data: TellerData | null = null
  /** `dead`: the server does not know the link. `notTeller`: it is not a teller's. */
  trouble: 'away' | 'dead' | 'notTeller' | null = null
  /** `share` is how much is done, or null while the page waits for the server. */
  work: Readonly<{ step: TellerStep; share: number | null }> | null = null
  problem: Problem | null = null
  readonly link: string
  readonly #changed: () => void
  /** The typed code, in memory alone. It serves the further steps of the key or of the count, whichever it was typed for. */
  #held: Readonly<{ code: string; isForCount: boolean }> | null = null
  /** Requests are numbered, so that a slow answer does not replace a newer one. */
  #asked = 0
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(link: string, changed: () => void) {
    this.link = link
    this.#changed = changed
  }

  /** Whether the page does the next step by itself, if it stays open. */
  get goesOn(): boolean {
    return this.#held !== null
  }

  start(): void {
    onWake(() => void this.#look())
    void this.#look()
  }

  isOwn(code: string): boolean {
    const { data } = this
    return !!data?.certificate && teller.isCodeOf(placeOf(data), code, data.certificate)
  }

  /** Does the step that is due, or with `turn` that one, and then those that follow. */
  async begin(code: string, turn = this.data?.turn): Promise<void> {
    if (!turn || !this.data || this.work) return
    const held = (this.#held = { code, isForCount: isOfCount(turn.step) })
    const letSleep = stayAwake()
    this.#asked++
    this.problem = null
    try {
      // Each other teller can be faster once, and the key takes three steps.
      for (let left = this.data.tellers.length + 3; turn; turn = this.#due()) {
        if (left-- === 0) throw new Error('the server asks for the same step again and again')
        this.#show(turn.step, null)
        await this.#send({ step: turn.step, text: await this.#make(this.data, turn, held.code) })
        if (turn.step === 'decryption' || this.problem || this.trouble) this.#held = null
      }
    } catch (error) {
      this.#held = null
      this.problem = { kind: error instanceof Fault ? 'fault' : 'failed', detail: (error as Error).message }
    }
    letSleep()
    this.work = null
    this.#settle()
  }

  /** The turn that the held code is for. The code is forgotten once there can be none. */
  #due(): TellerTurn | null {
    const { stage = 'keys', turn = null } = this.data ?? {}
    const stages = this.#held?.isForCount ? ['shuffling', 'decrypting'] : ['keys']
    // A certificate needs a code that was typed back for it.
    if (!stages.includes(stage) || turn?.step === 'certificate') this.#held = null
    return this.#held && turn
  }

  #show(step: TellerStep, share: number | null): void {
    this.work = { step, share }
    this.#changed()
  }

  async #make(data: TellerData, turn: TellerTurn, code: string): Promise<string> {
    const place = placeOf(data)
    const progress = breathing((share) => this.#show(turn.step, share))
    switch (turn.step) {
      case 'certificate':
        return teller.makeCertificate(place, code)
      case 'polynomial':
        return await teller.makePolynomial(place, code, turn.certs)
      case 'key':
        return await teller.makeOutput(place, code, turn.certs, turn.input)
      case 'shuffle':
        return await teller.shuffleAsTeller(place, code, await this.#archive(), progress)
      case 'decryption':
        return await teller.decryptAsTeller(place, code, await this.#archive(), turn.output, progress)
    }
  }

  async #archive(): Promise<Uint8Array> {
    const answer = await read(`${this.link}/election.bel`)
    if (!answer.ok) throw new Error(`election.bel: ${answer.status}`)
    return new Uint8Array(await answer.arrayBuffer())
  }

  /** Sends until the server has answered: the same step again is no error, and its work is not lost. */
  async #send(sent: SentStep): Promise<void> {
    const post = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(sent),
    }
    const basis = JSON.stringify(this.data?.turn)
    for (;;) {
      this.#show(sent.step, null)
      const refusal = await this.#ask('teller.step', post, isOfCount(sent.step) ? checkMs : documentMs)
      if (refusal) await this.#ask('teller.json')
      // A step is outdated, and not wrong, if another teller has changed what it was made from.
      const isOutdated = refusal?.code === 'notYourTurn' || JSON.stringify(this.data?.turn) !== basis
      if (refusal && !isOutdated && !this.trouble) this.problem = { kind: 'refused', detail: refusal.text }
      if (this.trouble !== 'away') return
      this.#changed()
      await pause(resendMs)
    }
  }

  async #look(): Promise<void> {
    if (this.work) return
    // A page that nobody sees asks only while it can act on the answer.
    if (!this.data || this.#held || document.visibilityState !== 'hidden') await this.#ask('teller.json')
    if (this.work) return
    const turn = this.#due()
    if (turn && this.#held) await this.begin(this.#held.code, turn)
    else this.#settle()
  }

  #settle(): void {
    clearTimeout(this.#timer)
    const isOver = this.trouble === 'dead' || this.data?.stage === 'done' || this.data?.stage === 'abandoned'
    if (!isOver) this.#timer = setTimeout(() => void this.#look(), lookMs)
    this.#changed()
  }

  /** Takes the server's answer, and returns it if it is the refusal of a step. */
  async #ask(
    route: string,
    init?: RequestInit,
    limitMs?: number,
  ): Promise<{ code: string; text: string } | null> {
    const number = ++this.#asked
    const answer = await request(`${this.link}/${route}`, init, limitMs).catch(() => null)
    const json: unknown = await answer?.json().catch(() => null)
    if (number !== this.#asked) return null
    const status = answer?.status ?? 0
    const refusal = { code: '', text: String(status), ...(json as object | null) }
    this.trouble = null
    if (answer?.ok && json) this.data = json as TellerData
    else if (status === 404) this.trouble = 'dead'
    else if (refusal.code === 'notTeller') this.trouble = 'notTeller'
    else if (init && status >= 400 && status < 500 && status !== 408 && status !== 429) return refusal
    else this.trouble = 'away'
    return null
  }
}
