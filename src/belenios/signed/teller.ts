import type { Audit } from '../audit.ts'
import type { Channel } from '../channel.ts'
import { readElection } from '../election.ts'
import { holderOf, keyFrom } from '../exchange.ts'
import { demand } from '../fault.ts'
import { hexHash } from '../hashes.ts'
import { toDecrypt, toShuffle } from '../make-count.ts'
import { decryptionOf } from '../make-decryption.ts'
import { shuffleOf } from '../make-shuffle.ts'
import { strongProofsOf } from '../strong-proof.ts'
import { among, channelOf, checking, ownKeyIn, shareFrom, shareIn, within } from '../teller.ts'
import type { Place } from '../trustees.ts'
import { verified } from '../verified.ts'
import { paced, type Progress } from '../work.ts'
import { written } from '../written.ts'
import { agreedIn, codesIn, demandOpenable, readProofFile, tallyEventIn } from './file.ts'
import {
  type Agreed,
  demandStated,
  readStatement,
  setupCodeOf,
  setupMessage,
  shuffleMessage,
  type Signatures,
  tallyMessage,
} from './statements.ts'
import { demandSignableWeights } from './weights.ts'

/** What a teller has signed: the code of the last set-up, and the event of the one tally. */
export type Remembered = Readonly<{ setup?: string; tally?: string }>

/** A store on the teller's device. Its names are signing keys, which the server cannot change as it can a link. */
export type Memory = Readonly<{
  read: (name: string, fallback: Remembered) => Remembered
  write: (name: string, value: Remembered) => void
}>

export const rememberedFor = (memory: Memory, place: Place, cert: string): Remembered =>
  memory.read(holderOf(place, cert).keys.verification.toString(), {})

/** What the teller reads before they sign. */
export type Review = Agreed &
  Readonly<{
    code: string
    /** The set-up that this device signed last. The teller may have signed another elsewhere. */
    known: string | null
    /** Whether this device has signed this very tally before. */
    isRepeat: boolean
    /** The weights of the ballots in a tally, by tracking code. */
    ballots: ReadonlyMap<string, bigint>
    sign: () => string
  }>

export type Proposal = Readonly<{
  certs: string[]
  input: string
  statement: string
  election: string
  trustee: string
}>

/** `proofs` is the text of the file beside the archive. */
export type Files = Readonly<{ archive: Uint8Array; proofs: string }>

type Made = Readonly<{ text: string; proof: string }>
type Count = Readonly<{
  audit: Audit
  agreed: Agreed
  signatures: Signatures
  event: string
  signed: Remembered
}>

/** A teller's turns after the key in an election that is signed. They trust nothing from the server, and throw Fault. */
export class SigningTeller {
  readonly #place: Place
  readonly #code: string
  readonly #channel: Channel
  readonly #memory: Memory
  /** The events that have been verified, so that several steps in one visit check the ballots once. */
  readonly #checked = new Set<string>()

  constructor(place: Place, code: string, memory: Memory) {
    this.#place = place
    this.#code = code
    this.#channel = channelOf(place, code)
    this.#memory = memory
  }

  async reviewSetup({ certs, input, statement, election: text, trustee }: Proposal): Promise<Review> {
    const { all } = among(this.#place, this.#code, certs)
    const { signs } = await shareFrom(this.#place, this.#code, certs, input)
    const election = readElection(text)
    demand(signs, 'the key was made for an election without signatures', 'key')
    demand(
      election.group.name === this.#place.group &&
        election.key.equals(keyFrom(election.group, trustee, all, input)),
      "the election's key is not that of the server and the tellers",
      'key',
    )
    const agreed = {
      election,
      signers: all.map(({ keys }) => keys.verification),
      statement: readStatement(statement),
    }
    demandStated(agreed, this.#place.threshold)
    demandSignableWeights(agreed)
    return this.#review(agreed, { setup: setupCodeOf(statement) }, setupMessage(statement), new Map())
  }

  async reviewTally(files: Files, progress?: Progress): Promise<Review> {
    const { audit, agreed, signatures, event, signed } = await this.#verify(files, progress)
    const ballots = new Map(Array.from(audit.counted.values(), ({ code, weight }) => [code, weight]))
    return this.#review(agreed, signed, tallyMessage(signatures.statement, event, codesIn(audit)), ballots)
  }

  async shuffle(files: Files, progress?: Progress): Promise<Made> {
    const { audit, event } = await this.#verify(files, within(progress, 0, checking))
    const text = await shuffleOf(audit.election, toShuffle(audit), within(progress, checking, 1))
    return { text, proof: this.#sign(shuffleMessage(event, hexHash(text))) }
  }

  async decrypt(files: Files, output: string, progress?: Progress): Promise<Made> {
    const share = await shareIn(this.#place, this.#code, output, true)
    const { audit, agreed, signatures, signed } = await this.#verify(files, within(progress, 0, checking))
    const [{ election }, tally, half] = [audit, toDecrypt(audit), (1 + checking) / 2]
    const own = ownKeyIn(audit, this.#place, this.#channel)
    demand(
      own.equals(election.group.generator.secretPower(share)),
      "the teller's share is not that of this election",
      'key',
    )
    const places = demandOpenable(audit, agreed, signatures)
    demand(places.includes(this.#place.index), 'the teller has not signed this tally', 'tally')
    this.#remember(signed)
    const text = await decryptionOf(election, tally, share, within(progress, checking, half))
    const proofs = strongProofsOf(election, text, tally, share)
    return { text, proof: await paced(proofs, 2 * tally.flat().length, within(progress, half, 1)) }
  }

  async #verify({ archive, proofs }: Files, progress?: Progress): Promise<Count> {
    const { signatures } = readProofFile(proofs)
    demand(signatures, "the tellers' signatures are missing", 'unsigned')
    const audit = await verified(archive, progress, undefined, this.#checked)
    for (const { hash } of audit.events) this.#checked.add(hash)
    ownKeyIn(audit, this.#place, this.#channel)
    const agreed = agreedIn(audit, signatures)
    const signed = { setup: setupCodeOf(signatures.statement), tally: tallyEventIn(audit, agreed) }
    this.#recall(signed)
    return { audit, agreed, signatures, event: signed.tally, signed }
  }

  #review(agreed: Agreed, signed: Remembered, message: string, ballots: Review['ballots']): Review {
    const sign = (): string => {
      this.#remember(signed)
      return this.#sign(message)
    }
    const { setup: known = null, tally } = this.#recall(signed)
    return { ...agreed, code: signed.setup ?? '', known, isRepeat: tally !== undefined, ballots, sign }
  }

  /** The difference of two tallies shows votes. So after one, this key signs neither another nor a new set-up. */
  #recall(next: Remembered): Remembered {
    const before = this.#memory.read(this.#channel.keys.verification.toString(), {})
    demand(
      !before.tally || before.tally === next.tally,
      `the teller has signed the tally ${before.tally}`,
      'second',
    )
    return before
  }

  #remember(next: Remembered): void {
    // Another tab may have signed meanwhile.
    this.#recall(next)
    this.#memory.write(this.#channel.keys.verification.toString(), next)
  }

  #sign(message: string): string {
    return written(this.#channel.sign(message).signature)
  }
}
