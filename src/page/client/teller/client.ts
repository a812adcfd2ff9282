import { Fault } from '../../../belenios/fault.ts'
import {
  type Remembered,
  rememberedFor,
  type Review,
  SigningTeller,
} from '../../../belenios/signed/teller.ts'
import { isCodeOf } from '../../../belenios/teller.ts'
import type {
  RefusalCause,
  SentStep,
  TellerData,
  TellerStep,
  TellerTurn,
} from '../../../meeting/long/secret/data.ts'
import { breathing } from '../kit/breathe.ts'
import { onWake } from '../kit/heartbeat.ts'
import { withKey } from '../kit/key.ts'
import { documentMs, pause, read, request } from '../kit/request.ts'
import { openVault } from '../kit/vault.ts'
import { stayAwake } from '../kit/wake-lock.ts'
import { makeStep, placeOf } from './steps.ts'

/** `fault`: what the server has sent is not sound. `refused`: it did not take the step. `failed`: the step could not be finished. */
export type Problem = Readonly<{
  kind: 'fault' | 'refused' | 'failed' | 'declined' | 'outdated'
  detail: string
  cause?: Fault['kind']
}>

/** What waits for the teller's signature. */
export type Asked = Readonly<{ review: Review; approve: () => void; decline: () => void }>

type Held = Readonly<{ code: string; signing: SigningTeller; isForCount: boolean; isSigned: boolean }>

class Declined extends Error {}

/** The server has moved on while the teller was reading. */
class Outdated extends Error {}

/** Whether this is the release's teller.html, opened as a file. */
export const isSaved = location.protocol === 'file:'

const postOf = (body: object): RequestInit => ({
  method: 'POST',
  // Plain text goes to another origin without a preflight request.
  headers: { 'content-type': isSaved ? 'text/plain' : 'application/json' },
  body: JSON.stringify(body),
})

const memory = openVault('teller')

const lookMs = 5000
/** The server checks a shuffle of thousands of rankings before it answers. */
const checkMs = 15 * 60_000
const resendMs = 3000

export const isOfCount = (step: TellerStep): step is 'tally' | 'shuffle' | 'decryption' =>
  step === 'tally' || step === 'shuffle' || step === 'decryption'

function problemOf(error: Error): Problem {
  const detail = error.message
  if (error instanceof Fault) return { kind: 'fault', detail, cause: error.kind }
  if (error instanceof Outdated) return { kind: 'outdated', detail }
  return { kind: error instanceof Declined ? 'declined' : 'failed', detail }
}

function refusalIn({ kind, cause }: Problem): RefusalCause | null {
  if (cause === 'second') return cause
  return kind === 'fault' || kind === 'declined' ? kind : null
}

const subjectOf = (data: TellerData | null): string => JSON.stringify([data?.turn, data?.tallyEvent])

/** A teller's side of an election: what the server said last, and the step that is under way. */
export class TellerClient {
  data: TellerData | null = null
  /** `dead`: the server does not know the link. `notTeller`: it is not a teller's. */
  trouble: 'away' | 'dead' | 'notTeller' | null = null
  /** `share` is how much is done, or null while the page waits for the server. */
  work: Readonly<{ step: TellerStep; share: number | null }> | null = null
  problem: Problem | null = null
  toSign: Asked | null = null
  readonly link: string
  readonly #changed: () => void
  /** The typed code, in memory alone. It serves the further steps of the key or of the count, whichever it was typed for. */
  #held: Held | null = null
  /** Requests are numbered, so that a slow answer does not replace a newer one. */
  #asked = 0
  /** The refusal that the server has yet to hear of, and the last one that it has heard of. */
  #toReport: RefusalCause | null = null
  #reported: RefusalCause | null = null
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(link: string, changed: () => void) {
    this.link = link
    this.#changed = changed
  }

  /** Whether the page does the next step by itself, if it stays open. */
  get goesOn(): boolean {
    return this.#held !== null
  }

  /** What was last signed on this device. */
  get signed(): Remembered {
    const { data } = this
    try {
      return data?.certificate ? rememberedFor(memory, placeOf(data), data.certificate) : {}
    } catch {
      return {}
    }
  }

  /** Whether this device has signed a tally of a vote that, by the server's word, has not closed. */
  get isReopened(): boolean {
    return ['keys', 'ready', 'voting'].includes(this.data?.stage ?? '') && this.signed.tally !== undefined
  }

  start(): void {
    onWake(() => void this.#look())
    void this.#look()
  }

  isOwn(code: string): boolean {
    const { data } = this
    return !!data?.certificate && isCodeOf(placeOf(data), code, data.certificate)
  }

  /** Does the step that is due, or with `turn` that one, and then those that follow. */
  async begin(code: string, turn = this.data?.turn): Promise<void> {
    if (!turn || !this.data || this.work) return
    const signing =
      (isOfCount(turn.step) && this.#held?.signing) || new SigningTeller(placeOf(this.data), code, memory)
    const held = (this.#held = {
      code,
      signing,
      isForCount: isOfCount(turn.step),
      isSigned: this.data.isSigned,
    })
    const letSleep = stayAwake()
    this.#asked++
    this.problem = null
    this.#toReport = this.#reported = null
    try {
      // Each other teller can be faster once, and the key takes four steps.
      for (let left = this.data.tellers.length + 4; turn; turn = this.#due()) {
        if (left-- === 0) throw new Error('the server asks for the same step again and again')
        this.#show(turn.step, null)
        await this.#send(await this.#make(this.data, turn, held))
        if (turn.step === 'decryption' || this.problem || this.trouble) this.#held = null
      }
    } catch (error) {
      this.#held = null
      this.problem = problemOf(error as Error)
      this.#toReport = this.isReopened ? 'reopened' : refusalIn(this.problem)
      await this.#report()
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
    // Nothing is done without signatures unless the teller has typed their code below the warning.
    if (this.#held?.isSigned && !this.data?.isSigned) this.#held = null
    return this.#held && turn
  }

  #show(step: TellerStep, share: number | null): void {
    this.work = { step, share }
    this.#changed()
  }

  #make(data: TellerData, turn: TellerTurn, held: Held): Promise<SentStep> {
    return makeStep(data, turn, {
      ...held,
      download: (file) => this.#download(file),
      progress: breathing((share) => this.#show(turn.step, share)),
      approve: (review) => this.#approve(review, data),
    })
  }

  /** A review may stand open for days, so the server is asked again before the device signs and remembers it. */
  async #approve(review: Review, reviewed: TellerData): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.toSign = { review, approve: () => resolve(), decline: () => reject(new Declined()) }
      this.#changed()
    }).finally(() => (this.toSign = null))
    for (; ; await pause(resendMs)) {
      this.#changed()
      await this.#ask('teller.json')
      if (this.trouble !== 'away') break
    }
    if (this.trouble || subjectOf(this.data) !== subjectOf(reviewed)) throw new Outdated()
  }

  /** Tells the server why the teller has stopped. If that fails, the next look tries again. */
  async #report(): Promise<void> {
    const cause = this.#toReport
    if (cause === null || cause === this.#reported) return
    const answer = await request(`${withKey(this.link)}/teller.refusal`, postOf({ cause })).catch(() => null)
    if (answer && answer.status < 500 && answer.status !== 429) this.#reported = cause
  }

  async #download(file: string): Promise<Uint8Array> {
    const answer = await read(`${this.link}/${file}`)
    if (!answer.ok) throw new Error(`${file}: ${answer.status}`)
    return new Uint8Array(await answer.arrayBuffer())
  }

  /** Sends until the server has answered: the same step again is no error, and its work is not lost. */
  async #send(sent: SentStep): Promise<void> {
    const post = postOf(sent)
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
    if (!this.data || this.#held || document.visibilityState !== 'hidden') {
      await this.#ask('teller.json')
      if (!this.trouble && this.isReopened) this.#toReport = 'reopened'
    }
    await this.#report()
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
    const answer = await request(`${withKey(this.link)}/${route}`, init, limitMs).catch(() => null)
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
