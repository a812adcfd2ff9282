import type { Choice } from '../../../../meeting/assembly/data.ts'
import { type Checker, hexOf, isStamped, sha256 } from '../../../../meeting/ballot/check.ts'
import { sealChoice } from '../../../../meeting/ballot/sealed.ts'
import { type Ballot, codeOf, digestText, tellerText } from '../../../../meeting/ballot/texts.ts'
import { postAnonymously } from './anonymous.ts'
import { ballotsPrefix, votePrefix } from './types.ts'
import type { Ballots, Failure, KeptVote, Options, Paper, Seal } from './types.ts'
import {
  type Blinded,
  blind,
  makeBallotKey,
  type OneTimeKey,
  signBallot,
  type SignedPaper,
  unblind,
} from '../../../../meeting/ballot/blind.ts'

/** A ballot, and the keys that its choice is sealed for, if any. */
type Written = { ballot: Ballot; tellers?: readonly string[] | undefined }

/** One vote as stored in the browser. The key, and its link to the requested paper, are deleted after use. */
export type Kept =
  | { step: 'asked'; blinded: Blinded; key: OneTimeKey }
  | ({ step: 'ready'; key: OneTimeKey } & SignedPaper)
  | ({ step: 'sealed' } & Written)
  | ({ step: 'cast'; stamp: string; code: string } & Written)
  | ({ step: 'failed'; reason: Failure } & Partial<Written>)
  | { step: 'withProxy' }

/** Requests for papers are spread out to this rate. */
const papersPerSecond = 50
const maxDrawMs = 20_000
/** Ballots are sent after a random delay up to this, so that timing does not identify the voter. */
const maxCastMs = 30_000
const hurrySeconds = 60
const retryMs = 2000

/** Papers and ballots of one vote in this browser. */
export class OwnBallots implements Ballots {
  readonly #checker: Checker
  readonly #options: Options
  readonly #name: string
  #kept: Record<string, Kept | undefined>
  /** The members whose papers are being prepared and are not requested yet. */
  readonly #drawing = new Set<number>()
  readonly #timers = new Map<number, ReturnType<typeof setTimeout>>()
  /** The members whose ballots were already hurried. Every later tally would trigger that again. */
  readonly #hurried = new Set<number>()
  /** Nothing is cast with keys that may have been given only to this page; the paper stays valid. */
  #isSealWrong = false

  constructor(checker: Checker, options: Options) {
    this.#checker = checker
    this.#options = options
    this.#name = `${ballotsPrefix}${options.vote.poll}`
    options.vault.write(`${votePrefix}${options.vote.poll}`, {
      ...options.vote,
      member: options.member,
    } satisfies KeptVote)
    const kept = (this.#kept = options.vault.read<Record<string, Kept>>(this.#name, {}))
    for (const [member, { step }] of Object.entries(kept)) {
      if (step === 'asked') this.#ask(Number(member))
      if (step === 'sealed') this.#send(Number(member))
    }
    // A delayed ballot would be lost with the page, so it is sent now. It then arrives just as the member's websocket
    // ends, which can reveal whose it is. That is why the page asks them to keep it open.
    window.addEventListener('pagehide', () => {
      for (const member of this.#timers.keys()) this.#send(member)
    })
  }

  paper(member: number): Paper {
    const kept = this.#kept[member]
    if (!kept || kept.step === 'withProxy') return { state: this.#drawing.has(member) ? 'asked' : 'none' }
    if (kept.step === 'cast') return { state: 'cast', code: kept.code }
    if (kept.step === 'ready' && this.#isSealWrong) return { state: 'failed', reason: 'unsealed' }
    return kept.step === 'failed' ? { state: 'failed', reason: kept.reason } : { state: kept.step }
  }

  draw(member: number): void {
    if (this.#drawing.has(member)) return
    if (this.#kept[member]) return this.#ask(member)
    this.#drawing.add(member)
    void this.#makePaper(member)
  }

  leaveToProxy(): void {
    const { member } = this.#options
    if ((this.#kept[member]?.step ?? 'asked') === 'asked') this.#keep(member, { step: 'withProxy' })
  }

  async #makePaper(member: number): Promise<void> {
    const { pk, key } = await makeBallotKey()
    const blinded = await blind(this.#checker, pk)
    // Store it before requesting the paper, because the server issues only one.
    this.#keep(member, { step: 'asked', blinded, key })
    const latest = Math.min(maxDrawMs, (this.#options.vote.electors / papersPerSecond) * 1000)
    setTimeout(() => {
      this.#drawing.delete(member)
      this.#ask(member)
    }, Math.random() * latest)
  }

  #ask(member: number): void {
    const kept = this.#kept[member]
    if (kept?.step !== 'asked') return
    const { blinded, countersign } = kept.blinded
    this.#options.ask({
      ...{ poll: this.#options.vote.poll, for: member, blinded },
      ...(countersign && { countersign: countersign.map(({ blinded }) => blinded) }),
    })
  }

  drawn({ for: member, ...signed }: Parameters<Ballots['drawn']>[0]): void {
    const kept = this.#kept[member]
    if (kept?.step !== 'asked') return
    const { blinded, key } = kept
    void unblind(this.#checker, blinded, signed).then((paper) => {
      if (this.#kept[member] !== kept) return
      this.#keep(member, paper ? { step: 'ready', key, ...paper } : { step: 'failed', reason: 'unsigned' })
    })
  }

  cast(member: number, choice: Choice | null, secondsLeft: number, seal?: Seal): void {
    const kept = this.#kept[member]
    if (kept?.step !== 'ready') return
    const { step: _, key, ...paper } = kept
    const tellers = seal?.tellers.map(({ key }) => key)
    const write = async (): Promise<Ballot | null> => {
      const { vote } = this.#checker
      if (seal && !(await isAnnounced(seal, vote.signers))) return null
      const written = tellers ? await sealChoice({ ...vote, tellers }, paper.pk, choice) : choice
      return await signBallot(this.#checker, { ...paper, choice: written }, key)
    }
    void write().then((ballot) => {
      if (this.#kept[member] !== kept) return
      if (!ballot) {
        this.#isSealWrong = true
        return this.#options.changed()
      }
      this.#keep(member, { step: 'sealed', ballot, tellers })
      const latest = secondsLeft > hurrySeconds ? maxCastMs : 0
      this.#later(member, Math.min(Math.random() * latest, (secondsLeft - hurrySeconds) * 1000))
    })
  }

  hurry(secondsLeft: number): void {
    if (secondsLeft > hurrySeconds) return
    for (const [member, timer] of Array.from(this.#timers)) {
      if (this.#hurried.has(member)) continue
      this.#hurried.add(member)
      clearTimeout(timer)
      this.#later(member, (Math.random() * secondsLeft * 1000) / 3)
    }
  }

  #later(member: number, milliseconds: number): void {
    this.#timers.set(
      member,
      setTimeout(() => this.#send(member), milliseconds),
    )
  }

  /** Sends a ballot until the urn answers. Sending it twice is harmless. */
  #send(member: number): void {
    clearTimeout(this.#timers.get(member))
    this.#timers.delete(member)
    const kept = this.#kept[member]
    if (kept?.step !== 'sealed') return
    const { ballot } = kept
    const again = (): void => this.#later(member, retryMs * (0.5 + Math.random()))
    postAnonymously(this.#options.urn, ballot)
      .then(async (answer) => {
        if (!answer) return again()
        if (answer.ok)
          return await this.#stamped(member, kept, ((await answer.json()) as { stamp: string }).stamp)
        this.#keep(member, { ...kept, step: 'failed', reason: answer.status === 409 ? 'closed' : 'refused' })
      })
      .catch(again)
  }

  async #stamped(member: number, { ballot, tellers }: Written, stamp: string): Promise<void> {
    const isWrong = (await isStamped(this.#checker, ballot, stamp)) === false
    const code = codeOf(await sha256(ballot.pk))
    this.#keep(
      member,
      isWrong ? { step: 'failed', reason: 'unstamped' } : { step: 'cast', ballot, tellers, stamp, code },
    )
  }

  /** Deletes all that is known of a vote. */
  forget(member: number): void {
    this.#keep(member, undefined)
  }

  #keep(member: number, kept: Kept | undefined): void {
    this.#kept = { ...this.#kept, [member]: kept }
    this.#options.vault.write(this.#name, this.#kept)
    this.#options.changed()
  }
}

/**
 * Whether the record names all of these keys, so that everybody has the same ones. If tellers countersign papers, the
 * record must name no other keys, and these must be the paper's `signers`.
 */
export async function isAnnounced(
  { tellers, announced }: Seal,
  signers?: readonly string[],
): Promise<boolean> {
  const hashes = await Promise.all(tellers.map(async (one) => hexOf(await sha256(tellerText(one)))))
  const named = hashes.map((hash) => digestText(hash))
  if (named.length === 0 || !named.every((hash) => announced.includes(hash))) return false
  if (!signers) return true
  return (
    announced.every((hash) => named.includes(hash)) && tellers.every(({ signs }, n) => signs === signers[n])
  )
}
