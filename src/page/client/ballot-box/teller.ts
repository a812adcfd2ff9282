import { sha256 } from '../../../meeting/parts/ballot/check.ts'
import { makeSigningKey, type SigningKey, signUnseen } from '../../../meeting/parts/ballot/blind.ts'
import { makeSealKey, maxSigned, type SealKey } from '../../../meeting/parts/ballot/sealed.ts'
import { toBase64url } from '../../../meeting/parts/ballot/texts.ts'
import { pause } from '../kit/request.ts'
import { postAnonymously } from './anonymous.ts'
import { type PaperToSign, signedPrefix, tellerKeys, type Vault } from './types.ts'

const retryMs = 2000

/** A teller's keys for a vote: one opens the urn, and an optional one countersigns papers. */
export type TellerKeys = SealKey & Partial<SigningKey> & { poll: number }

/** Returns this browser's keys for a sealed urn, or null. */
export function tellerKeysOf(vault: Vault, poll: number): TellerKeys | null {
  const kept = vault.read<TellerKeys | null>(tellerKeys, null)
  return kept?.poll === poll ? kept : null
}

/** Creates a teller's keys and stores them, so that they survive a reload. `signs`: whether papers are countersigned. */
export async function makeTellerKeys(vault: Vault, poll: number, signs: boolean): Promise<TellerKeys> {
  const made = { ...(await makeSealKey()), ...(signs && (await makeSigningKey())), poll }
  // Another window may have been faster: the record names one pair.
  const known = tellerKeysOf(vault, poll)
  if (known) return known
  vault.write(tellerKeys, made)
  return made
}

/** The server answers when it has read every ballot, and would begin that again for each repeated request. */
const openingMs = 120_000

/** Releases the private key to the address `urn`, so that everybody can count. */
export async function openUrn(urn: string, { key, opens }: SealKey): Promise<void> {
  while (!(await postAnonymously(`${urn}/key`, { key, opens }, { limitMs: openingMs })))
    await pause(retryMs * (0.5 + Math.random()))
}

/** Maps each member to their name and the hash of the paper signed for them. */
export type Signed = Readonly<Record<string, { name: string; hash: string }>>
/** Each vote has its own storage key. Otherwise a server could get papers signed twice by announcing another vote. */
const signedPapers = (poll: number): string => `${signedPrefix}${poll}`

/** Returns the members whose papers this browser countersigned in this vote, or null if there are none. */
export const signedFor = (vault: Pick<Vault, 'read'>, poll: number): Signed | null =>
  vault.read<Signed | null>(signedPapers(poll), null)

type CountersignerOptions = {
  vault: Vault
  keys: SigningKey & { poll: number }
  give: (signed: { poll: number; papers: { for: number; signed: string }[] }) => void
  changed: () => void
}

/** Countersigns the papers of a vote, one for each member who has a vote, whatever the server asks for. */
export class Countersigner {
  readonly #options: CountersignerOptions
  readonly #waiting: PaperToSign[] = []
  /** Signatures by blinded paper, to answer repeated requests. */
  readonly #signatures = new Map<string, string>()
  /** The member for whom the server requested a second paper, which was refused; otherwise null. */
  twice: string | null = null
  isBusy = false

  constructor(options: CountersignerOptions) {
    this.#options = options
  }

  /** The names of the members whose papers were signed. */
  get names(): string[] {
    const { vault, keys } = this.#options
    return Object.values(signedFor(vault, keys.poll) ?? {}).map(({ name }) => name)
  }

  take(papers: readonly PaperToSign[]): void {
    // Duplicates are not queued, so that repeated requests do not delay others.
    for (const paper of papers)
      if (this.#waiting.every(({ blinded }) => blinded !== paper.blinded)) this.#waiting.push(paper)
    if (!this.isBusy) void this.#work()
  }

  async #work(): Promise<void> {
    this.isBusy = true
    while (this.#waiting.length > 0) {
      const signed = []
      for (const paper of this.#waiting.splice(0, maxSigned)) {
        const one = await this.#sign(paper)
        if (one !== null) signed.push({ for: paper.for, signed: one })
      }
      // Signing time could leak the key, so the server sees only whole seconds.
      await new Promise((resolve) => setTimeout(resolve, 1000 - (performance.now() % 1000)))
      if (signed.length > 0) this.#options.give({ poll: this.#options.keys.poll, papers: signed })
    }
    this.isBusy = false
  }

  async #sign({ for: member, name, blinded }: PaperToSign): Promise<string | null> {
    const { vault, keys, changed } = this.#options
    const hash = toBase64url(await sha256(blinded))
    // Read each time: another window may have signed something.
    const papers = signedFor(vault, keys.poll) ?? {}
    const before = papers[member]
    if (before && before.hash !== hash) {
      this.twice = name
      changed()
      return null
    }
    // Store before signing, so that closing the page in between cannot lead to a second signed paper.
    if (!before) vault.write(signedPapers(keys.poll), { ...papers, [member]: { name, hash } })
    changed()
    const known = this.#signatures.get(blinded)
    if (known !== undefined) return known
    // Yield, so that the page shows the change before signing begins.
    await new Promise((resolve) => setTimeout(resolve))
    // A paper that cannot be signed must not block the others.
    const signature = await signUnseen(keys, blinded).catch(() => null)
    if (signature !== null) this.#signatures.set(blinded, signature)
    return signature
  }
}
