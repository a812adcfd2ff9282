// The types of the module that is loaded when a secret vote begins: keys, paper, urn and list, without markup.

import type {
  Choice,
  CountersignData,
  Election,
  PaperData,
  RankedCount,
} from '../../../meeting/assembly/data.ts'

/** The storage name for a teller's keys to a sealed urn. The browser keeps them until the vote is over. */
export const tellerKeys = 'seal'
/** Papers and ballots are kept under this name, followed by the id of their poll. */
export const ballotsPrefix = 'ballot.'
/** A `KeptVote` is kept under this name, followed by the id of its poll, until the page has recounted it. */
export const votePrefix = 'vote.'

/** What a teller has countersigned is kept under this name, followed by the id of the poll. */
export const signedPrefix = 'signed.'

/** Whether a stored value belongs to a secret vote. It cannot be had again, so it has to outlive a replaced link. */
export const isOfSecretVote = (name: string): boolean =>
  name === tellerKeys || [ballotsPrefix, votePrefix, signedPrefix].some((prefix) => name.startsWith(prefix))

/** A secret vote as this browser saw it, and the member whose page it was. */
export type KeptVote = SecretVote & { member: number }

/** The ids of the secret votes that this browser has yet to recount. */
export const keptVotes = (vault: { names: () => string[] }): number[] =>
  vault
    .names()
    .flatMap((name) => (name.startsWith(votePrefix) ? [Number(name.slice(votePrefix.length))] : []))

/** A secret vote's fields from the `poll` frame, plus the meeting id. */
export interface SecretVote {
  meeting: number
  poll: number
  /** The question's number, by which the record names it. */
  number?: number
  question: string
  answers: readonly string[]
  /** SPKI in base64url: the key that signs papers, and the one that stamps ballots. */
  key: string
  stampKey: string
  electors: number
  election?: Election
  /** The keys of the tellers who must countersign each paper, if the vote requires that. */
  signers?: readonly string[]
}

/**
 * The state of the user's own vote or one held as proxy. `asked`: the paper is requested; `ready`: the user can choose;
 * `sealed`: the final choice is on its way to the urn; `cast`: it is in the urn and has a code; `failed`: it will not
 * arrive.
 */
export type Paper =
  | { state: 'none' | 'asked' | 'ready' | 'sealed' }
  | { state: 'cast'; code: string }
  | { state: 'failed'; reason: Failure }

/**
 * `closed`: the ballot arrived too late; `refused`: the server rejected it; `unsigned`: a signature on the paper is
 * invalid; `unstamped`: the ballot's stamp is invalid; `unsealed`: the record does not name the sealing keys; `used`: another tab
 * has cast the paper.
 */
export type Failure = 'closed' | 'used' | 'refused' | 'unsigned' | 'unstamped' | 'unsealed'

/** The public keys of the tellers; `announced`: the first digits of their hashes, as they appear in the record. */
export interface Seal {
  tellers: readonly { key: string; signs?: string }[]
  announced: readonly string[]
}

/** A paper that a teller should countersign. */
export type PaperToSign = CountersignData['papers'][number]

/** Keeps a value for this meeting and browser. */
export interface Vault {
  read: <Value>(name: string, fallback: Value) => Value
  write: (name: string, value: unknown) => void
  /** Calls back when another tab writes the value. */
  watch?: (name: string, changed: () => void) => unknown
}

/** The result of checking the published list. */
export interface Recount {
  /** Whether the list is valid, as far as it was checked, and contains all of the user's ballots. */
  isRight: boolean
  /** Whether all ballots were checked and counted, and not only this browser's looked for. */
  isWhole: boolean
  /** The checks performed, described in English. */
  checks: readonly { ok: boolean | null; text: string }[]
  ballots: number
  /** The codes of the user's ballots that were counted, and of those missing despite a stamp. */
  counted: readonly string[]
  missing: readonly string[]
  /** If a ballot is missing, this is the proof, as the text of a file to save. */
  proof: string | null
  /** Whether the user chose on a paper whose ballot never reached the urn. */
  isUnsent: boolean
  /** Whether the list has a paper for this page's member which neither the page nor a proxy got: it may be forged. */
  isStray: boolean
  /** Whether the list's ballots, with the lots of this count, give this count. */
  gives: (count: RankedCount, onPaper?: number[][]) => boolean
}

/** `unread`: the list cannot be fetched; `unlisted`: there is none, for a vote whose result the page was not told. */
export type Finding = Recount | 'unread' | 'unlisted'

export interface Options {
  vote: SecretVote
  /** The key as announced in the record. With any other key no paper is drawn: it could identify the voter. */
  announced: string
  /** Set if the urn is sealed. */
  seal?: Seal | undefined
  vault: Vault
  /** The member who has the page open. */
  member: number
  /** The address for ballots: `…/ballot/POLL`. */
  urn: string
  /** Sends the `paper` command to the server; its answer goes to `drawn`. */
  ask: (paper: {
    poll: number
    for: number
    blinded: string
    more?: readonly string[]
    countersign?: readonly string[]
  }) => void
  /** Called on any change. */
  changed: () => void
}

/**
 * The announced tally of the ballots, or null if this page was not told. A count that the rules withhold is null, and one
 * that was announced only together with votes on paper is a range.
 */
export type Announced = readonly (number | { least: number; most: number } | null)[] | null

export interface Ballots {
  /** The paper for this member's vote. Of several, the one that is furthest behind; once all are cast, with all codes. */
  paper(member: number): Paper
  /** Requests a paper after a random delay, unless there is one already. A request that was refused is repeated. */
  draw(member: number, papers?: number): void
  /** Notes that the member's proxy has drawn the paper. */
  leaveToProxy(): void
  /** Handles the answer to `ask`: the data of the `paper` frame. */
  drawn(answer: Omit<PaperData, 'poll'>): void
  /**
   * Casts a final choice; null is a blank ballot. It is sent after some seconds, so that timing does not identify the
   * voter, or at once if the page is hidden or the vote ends within a minute.
   */
  cast(member: number, choice: Choice | null, secondsLeft: number, seal?: Seal): void
  /** Sends delayed ballots now if the vote is about to end. */
  hurry(secondsLeft: number): void
}
