import type { Choice } from '../assembly/data.ts'
import type { MemberId } from './member.ts'

/** A decrypted choice. `unread` means that the ballot holds nothing valid. */
export type Read = Choice | null | 'unread'

/** An issued ballot paper. The blinded message and its signature are in base64url. */
export type Paper = {
  member: MemberId
  by: MemberId
  blinded: string
  signed: string
  /** The member's further papers, if their vote has several. All are drawn at once. */
  more?: readonly { blinded: string; signed: string }[]
  /** The blinded paper for each teller, in order. `signed` is null until that teller has signed. */
  countersigned?: readonly { blinded: string; signed: string | null }[]
}

/**
 * A ballot in the urn, with hex hashes of its key and of the whole ballot. While it is sealed, its choice is
 * `unread`.
 */
export type InUrn = { hash: string; digest: string; choice: Read }

/** A member who can open a sealed urn, and their public key (encoded as `Ballot.pk`). */
export type Teller = {
  member: MemberId
  name: string
  key: string
  /** The teller's countersigning key, if the vote requires one, as SPKI in base64url. */
  signs?: string
}

/** The public keys of a secret vote: SPKI in base64url, and the hash of the first one in hex. */
export type PublishedKeys = { key: string; stampKey: string; keyHash: string }

/**
 * The extra state of a secret question. Papers are issued first, and then the urn opens. A sealed urn then stays closed
 * until a teller's key opens it.
 */
export type SecretVote = PublishedKeys & {
  phase: 'papers' | 'urn' | 'closed'
  /** How long the urn is open. */
  minutes: number
  /** The papers, keyed by the member whose vote they carry. */
  papers: Map<MemberId, Paper>
  /** The ballots, keyed by the hash of their key. */
  urn: Map<string, InUrn>
  /** Only a sealed urn has tellers. */
  tellers?: readonly Teller[]
  /** Whether a chair has cut the vote short, and has not extended it since. */
  isLastCall?: boolean
}

/** A `SecretVote` as plain data. */
export type PackedSecret = Omit<SecretVote, 'papers' | 'urn'> & { papers: Paper[]; urn: InUrn[] }

/** A teller's signature on one member's paper. */
export type Countersigned = { member: MemberId; signed: string }

/** A ballot with a verified paper and signature, in its stored form. */
export type Checked = InUrn & { body: string }
