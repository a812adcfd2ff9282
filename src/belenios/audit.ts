import * as v from 'valibot'
import { type Archive, type Event, Hash, parsed } from './archive.ts'
import { type Ballot, readBallot } from './ballot.ts'
import { type Factors, readFactors, readResult, type Result } from './decryption.ts'
import type { Election } from './election.ts'
import { demand } from './fault.ts'
import type { Element } from './group.ts'
import { compact } from './hashes.ts'
import { Count } from './shapes.ts'
import { readShuffle } from './shuffle.ts'
import { readTally, type Tally } from './tally.ts'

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

/** Follows an election through the events after its setup, and checks each. */
export class Audit {
  readonly election: Election
  /** The credentials of all ballots, by tracking code. */
  readonly cast = new Map<string, string>()
  /** The last ballot of each credential. */
  readonly counted = new Map<string, Ballot & { code: string }>()
  /** By the trustee's number. */
  readonly decryptions = new Map<number, Factors>()
  tally: Tally | null = null
  shuffles = 0
  result: Result | null = null
  readonly #archive: Archive
  #last: Type = 'Setup'

  constructor(archive: Archive, election: Election) {
    this.#archive = archive
    this.election = election
  }

  /** @throws Fault */
  take({ type, payload }: Event): void {
    demand(follows[type].includes(this.#last), `it cannot follow ${this.#last}`)
    this.#last = type
    const [archive, election, tally] = [this.#archive, this.election, this.tally ?? []]
    switch (type) {
      case 'Ballot':
        return this.#ballot(archive.textOf(payload), compact(payload ?? ''))
      case 'EncryptedTally':
        this.tally = readTally(election, archive, payload, [...this.counted.values()])
        return
      case 'Shuffle':
        this.tally = readShuffle(election, this.#owned(payload).text, tally)
        this.shuffles++
        return
      case 'PartialDecryption': {
        const { owner, key, text } = this.#owned(payload)
        demand(!this.decryptions.has(owner), `trustee ${owner} has decrypted before`)
        this.decryptions.set(owner, readFactors(election, text, tally, key))
        return
      }
      case 'Result':
        this.result = readResult(election, archive.textOf(payload), tally, this.decryptions)
        return
      case 'Setup':
      case 'EndBallots':
      case 'EndShuffles':
        demand(payload === undefined, 'it has data, and should have none')
    }
  }

  #ballot(text: string, code: string): void {
    // A copy of an earlier ballot would undo its voter's change of mind.
    demand(!this.cast.has(code), 'the ballot was cast before')
    const ballot = readBallot(this.election, text)
    this.cast.set(code, ballot.credential)
    this.counted.set(ballot.credential, { ...ballot, code })
  }

  /** What a trustee has contributed. */
  #owned(hash: string | undefined): { owner: number; key: Element; text: string } {
    const { textOf } = this.#archive
    const { owner, payload } = parsed(
      v.object({ owner: Count, payload: Hash }),
      textOf(hash),
      "the trustee's entry",
    )
    const key = this.election.parts.flatMap(({ keys }) => keys)[owner - 1]
    demand(key, `there is no trustee ${owner}`)
    return { owner, key, text: textOf(payload) }
  }
}
