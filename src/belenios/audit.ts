import * as v from 'valibot'
import { type Archive, type Event, Hash, parsed } from './archive.ts'
import type { Check } from './checks.ts'
import { readResult, type Result, sharesOf } from './decryption.ts'
import { type Election, rankedIn, readElection, readWeights } from './election.ts'
import { demand, paired } from './fault.ts'
import { product } from './group.ts'
import { compact, hexHash } from './hashes.ts'
import { Count, Pair, Weight } from './shapes.ts'
import { type Ballot, type Tally, weightOf } from './tally.ts'
import { type KeyPart, readTrustees } from './trustees.ts'

type Type = Event['type']

/** The events that may come just before each. */
const follows: Readonly<Record<Type, readonly Type[]>> = {
  Setup: [],
  Ballot: ['Setup', 'Ballot'],
  EndBallots: ['Setup', 'Ballot'],
  EncryptedTally: ['EndBallots'],
  Shuffle: ['EncryptedTally', 'Shuffle'],
  EndShuffles: ['EncryptedTally', 'Shuffle'],
  PartialDecryption: ['EncryptedTally', 'Shuffle', 'EndShuffles', 'PartialDecryption'],
  Result: ['PartialDecryption'],
}

const Lists = v.array(v.array(Pair))

/** So many credentials make one check. */
const credentialsAtOnce = 100

/**
 * Follows an election through its events, and checks what costs little. What costs much it returns as checks: a verifier runs them, and
 * the server, which has run each before it wrote the event, does not.
 */
export class Audit {
  readonly events: readonly Event[]
  readonly election: Election
  readonly parts: readonly KeyPart[]
  readonly credentialsHash: string
  /** By public credential. */
  readonly weights: ReadonlyMap<string, bigint>
  /** The credentials of all ballots, by tracking code. */
  readonly cast = new Map<string, string>()
  /** The last ballot of each credential. */
  readonly counted = new Map<string, Ballot & { code: string }>()
  /** By the trustee's number. */
  readonly decryptions = new Map<number, string>()
  /** The hashes of the shuffles, by the trustee who is named for each. The format has no signature for that. */
  readonly shufflers = new Map<number, string>()
  tally: Tally | null = null
  shuffles = 0
  /** As the archive states it, until `verified` replaces it with the result that counts. */
  result: Result | null = null
  /** The type of the last event that was taken. */
  last: Type | null = null
  readonly #textOf: Archive['textOf']

  /** Reads what the first event names. That event is yet to be taken, like the others. */
  constructor({ events, textOf }: Archive) {
    demand(events[0]?.type === 'Setup', 'the archive does not begin with the setup of an election')
    const Setup = v.object({ election: Hash, trustees: Hash, credentials: Hash })
    const setup = parsed(Setup, textOf(events[0].payload), 'the setup')
    this.events = events
    this.#textOf = textOf
    this.election = readElection(textOf(setup.election))
    const { group, key } = this.election
    this.parts = readTrustees(group, textOf(setup.trustees))
    const keys = this.parts.map((part) => part.key)
    demand(key.equals(product(group, keys)), "the election's key is not that of its trustees")
    this.credentialsHash = setup.credentials
    this.weights = readWeights(textOf(setup.credentials))
  }

  /** @throws Fault */
  take({ type, payload }: Event): Check[] {
    demand(this.last === null || follows[type].includes(this.last), `it cannot follow ${this.last}`)
    this.last = type
    const tally = this.tally ?? []
    switch (type) {
      case 'Setup': {
        const all = [...this.weights.keys()]
        return Array.from({ length: Math.ceil(all.length / credentialsAtOnce) }, (_, at) => ({
          type: 'credentials',
          credentials: all.slice(at * credentialsAtOnce, (at + 1) * credentialsAtOnce),
        }))
      }
      case 'Ballot':
        return [this.#ballot(this.#textOf(payload), compact(payload ?? ''))]
      case 'EncryptedTally':
        return [this.#tally(this.#textOf(payload))]
      case 'Shuffle': {
        const { owner, text } = this.#owned(payload)
        const { ciphertexts } = parsed(v.object({ ciphertexts: Lists }), text, 'the shuffle')
        const shuffled = new Map(paired(rankedIn(this.election), ciphertexts, 'questions'))
        this.tally = tally.map((list, at) => shuffled.get(at) ?? list)
        this.shuffles++
        this.shufflers.set(owner, hexHash(text))
        return [{ type: 'shuffle', text, tally }]
      }
      case 'PartialDecryption': {
        const { owner, key, text } = this.#owned(payload)
        demand(!this.decryptions.has(owner), `trustee ${owner} has decrypted before`)
        this.decryptions.set(owner, text)
        return [{ type: 'decryption', text, tally, key }]
      }
      case 'Result': {
        this.result = readResult(this.election, this.#textOf(payload))
        const shares = sharesOf(this.election.group, this.parts, this.decryptions)
        return [{ type: 'result', result: this.result, tally, shares }]
      }
      case 'EndBallots':
      case 'EndShuffles':
        demand(payload === undefined, 'it has data, and should have none')
        return []
    }
  }

  #ballot(text: string, code: string): Check {
    // A copy of an earlier ballot would undo its voter's change of mind.
    demand(!this.cast.has(code), 'the ballot was cast before')
    const { credential } = parsed(v.object({ credential: v.string() }), text, 'the ballot')
    const weight = this.weights.get(credential)
    demand(weight !== undefined, "the ballot's credential is not on the list")
    const [ranked] = rankedIn(this.election)
    if (ranked !== undefined)
      demand(weight === 1n, `question ${ranked + 1} is ranked, and the ballot has the weight ${weight}`)
    this.cast.set(code, credential)
    this.counted.set(credential, { text, weight, code })
    return { type: 'ballot', text }
  }

  #tally(text: string): Check {
    const Sized = v.object({ num_tallied: Count, total_weight: Weight, encrypted_tally: Hash })
    const sized = parsed(Sized, text, 'the size of the tally')
    const ballots = [...this.counted.values()]
    const weight = weightOf(ballots)
    demand(
      sized.num_tallied === ballots.length,
      `it counts ${sized.num_tallied} ballots, but ${ballots.length} count`,
    )
    demand(
      sized.total_weight === weight,
      `it has the weight ${sized.total_weight}, but the ballots have ${weight}`,
    )
    this.tally = parsed(Lists, this.#textOf(sized.encrypted_tally), 'the tally')
    return { type: 'tally', tally: this.tally, ballots }
  }

  /** What a trustee has contributed. */
  #owned(hash: string | undefined): { owner: number; key: string; text: string } {
    const { owner, payload } = parsed(
      v.object({ owner: Count, payload: Hash }),
      this.#textOf(hash),
      "the trustee's entry",
    )
    const key = this.parts.flatMap(({ keys }) => keys)[owner - 1]
    demand(key, `there is no trustee ${owner}`)
    return { owner, key: key.toString(), text: this.#textOf(payload) }
  }
}
