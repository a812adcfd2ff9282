import type { Choice } from '../../../meeting/assembly/data.ts'
import { type Checker, hexOf, isStamped, sha256 } from '../../../meeting/parts/ballot/check.ts'
import { sealChoice } from '../../../meeting/parts/ballot/sealed.ts'
import { type Ballot, codeOf, digestText, tellerText } from '../../../meeting/parts/ballot/texts.ts'
import { BallotSender } from './sender.ts'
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
} from '../../../meeting/parts/ballot/blind.ts'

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

/** The name under which a paper is kept: the member's id, with `+1` and so on for their further papers. */
const slotOf = (member: number, n: number): string => (n > 0 ? `${member}+${n}` : `${member}`)

/** Papers and ballots of one vote in this browser. */
export class OwnBallots implements Ballots {
  readonly #checker: Checker
  readonly #options: Options
  readonly #name: string
  #kept: Record<string, Kept | undefined> = {}
  /** The members whose papers are being prepared and are not requested yet. */
  readonly #drawing = new Set<number>()
  readonly #sender: BallotSender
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
    this.#sender = new BallotSender({
      urn: options.urn,
      unanswered: (slot) => this.#sealedIn(slot)?.ballot,
      answered: (slot, answer) => this.#answered(slot, answer),
    })
    const sendSealed = (): void => {
      for (const [slot, kept] of Object.entries(this.#reread()))
        if (kept?.step === 'sealed') this.#sender.add(slot)
    }
    sendSealed()
    for (const [slot, kept] of Object.entries(this.#kept))
      if (kept?.step === 'asked' && !slot.includes('+')) this.#ask(Number(slot))
    options.vault.watch?.(this.#name, () => {
      this.#reread()
      options.changed()
    })
    // A frozen tab hears of no changes, and the ballots that were under way may have been lost.
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'hidden') return
      sendSealed()
      options.changed()
    })
  }

  /** Takes in what other tabs have done with the papers. */
  #reread(): Record<string, Kept | undefined> {
    this.#kept = { ...this.#kept, ...this.#options.vault.read<Record<string, Kept>>(this.#name, {}) }
    return this.#kept
  }

  #sealedIn(slot: string): Written | undefined {
    const kept = this.#kept[slot]
    return kept?.step === 'sealed' ? kept : undefined
  }

  #papersOf(member: number): [slot: string, Kept][] {
    const papers: [string, Kept][] = []
    for (let kept; (kept = this.#kept[slotOf(member, papers.length)]);)
      papers.push([slotOf(member, papers.length), kept])
    return papers
  }

  paper(member: number): Paper {
    const all = this.#papersOf(member).map(([, kept]) => kept)
    const kept =
      all.find(({ step }) => step === 'ready' || step === 'sealed') ??
      all.find(({ step }) => step !== 'cast') ??
      all[0]
    if (!kept || kept.step === 'withProxy') return { state: this.#drawing.has(member) ? 'asked' : 'none' }
    if (kept.step === 'cast')
      return { state: 'cast', code: all.flatMap((one) => ('code' in one ? one.code : [])).join(' ') }
    if (kept.step === 'ready' && this.#isSealWrong) return { state: 'failed', reason: 'unsealed' }
    return kept.step === 'failed' ? { state: 'failed', reason: kept.reason } : { state: kept.step }
  }

  draw(member: number, papers = 1): void {
    if (this.#drawing.has(member)) return
    if (this.#reread()[member]) return this.#ask(member)
    this.#drawing.add(member)
    void this.#makePapers(member, papers)
  }

  leaveToProxy(): void {
    const { member } = this.#options
    if ((this.#kept[member]?.step ?? 'asked') === 'asked') this.#keep({ [member]: { step: 'withProxy' } })
  }

  async #makePapers(member: number, papers: number): Promise<void> {
    const made: Record<string, Kept> = {}
    for (let n = 0; n < papers; n++) {
      const { pk, key } = await makeBallotKey()
      made[slotOf(member, n)] = { step: 'asked', blinded: await blind(this.#checker, pk), key }
    }
    // Store them before requesting them, because the server issues them only once. Another tab may have been first.
    this.#keep(this.#reread()[member] ? {} : made)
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
    const [, ...more] = this.#papersOf(member).flatMap(([, one]) =>
      'blinded' in one ? one.blinded.blinded : [],
    )
    this.#options.ask({
      ...{ poll: this.#options.vote.poll, for: member, blinded },
      ...(more.length > 0 && { more }),
      ...(countersign && { countersign: countersign.map(({ blinded }) => blinded) }),
    })
  }

  drawn({ for: member, more = [], ...first }: Parameters<Ballots['drawn']>[0]): void {
    if (this.#kept[member]?.step !== 'asked') return
    const unblinded = this.#papersOf(member).map(async ([slot, kept], n): Promise<[string, Kept]> => {
      if (kept.step !== 'asked') return [slot, kept]
      const paper = await unblind(this.#checker, kept.blinded, n > 0 ? { signed: more[n - 1] ?? '' } : first)
      return [
        slot,
        paper ? { step: 'ready', key: kept.key, ...paper } : { step: 'failed', reason: 'unsigned' },
      ]
    })
    void Promise.all(unblinded).then((papers) => {
      if (this.#reread()[member]?.step === 'asked') this.#keep(Object.fromEntries(papers))
    })
  }

  cast(member: number, choice: Choice | null, secondsLeft: number, seal?: Seal): void {
    for (const [slot] of this.#papersOf(member)) this.#castOn(slot, choice, secondsLeft, seal)
  }

  #castOn(slot: string, choice: Choice | null, secondsLeft: number, seal?: Seal): void {
    const kept = this.#kept[slot]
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
      if (this.#reread()[slot]?.step !== 'ready') return this.#options.changed()
      if (!ballot) {
        this.#isSealWrong = true
        return this.#options.changed()
      }
      this.#keep({ [slot]: { step: 'sealed', ballot, tellers } })
      this.#sender.add(slot, secondsLeft)
    })
  }

  hurry(secondsLeft: number): void {
    this.#sender.hurry(secondsLeft)
  }

  async #answered(slot: string, answer: Response): Promise<void> {
    const stamped = answer.ok && ((await answer.json()) as { stamp: string })
    this.#reread()
    const written = this.#sealedIn(slot)
    if (!written) return this.#options.changed()
    if (stamped) return await this.#stamped(slot, written, stamped.stamp)
    // The paper's first ballot counts, so the recount must not look for this one.
    if (answer.headers.get('plenum-refusal') === 'used')
      return this.#keep({ [slot]: { step: 'failed', reason: 'used' } })
    const reason = answer.status === 409 ? 'closed' : 'refused'
    this.#keep({ [slot]: { ...written, step: 'failed', reason } })
  }

  async #stamped(slot: string, { ballot, tellers }: Written, stamp: string): Promise<void> {
    const isWrong = (await isStamped(this.#checker, ballot, stamp)) === false
    const code = codeOf(await sha256(ballot.pk))
    this.#keep({
      [slot]: isWrong
        ? { step: 'failed', reason: 'unstamped' }
        : { step: 'cast', ballot, tellers, stamp, code },
    })
  }

  /** Deletes all that is known of a vote. */
  forget(member: number): void {
    this.#keep(Object.fromEntries(this.#papersOf(member).map(([slot]) => [slot, undefined])))
  }

  #keep(papers: Record<string, Kept | undefined>): void {
    this.#kept = { ...this.#reread(), ...papers }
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
