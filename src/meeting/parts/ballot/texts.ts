// The texts that are signed in a secret ballot (docs/clients/verifying-ballots.md). This file runs on the server and in browsers.

import type { Choice, Election } from '../../assembly/data.ts'

/** A secret vote as every voter sees it. `keyHash` is the SHA-256 of the paper-signing key, in hex. */
export type Vote = Readonly<{
  meeting: number
  poll: number
  question: string
  answers: readonly string[]
  /** Set for an election, whose answers are persons. */
  election?: Election
  /** The public keys that can open a sealed urn, encoded as `Ballot.pk`, in order of the tellers' ids. */
  tellers?: readonly string[]
  /** The same tellers' public keys for countersigning, as SPKI in base64url, if papers are countersigned. */
  signers?: readonly string[]
  keyHash: string
}>

/**
 * A ballot. All fields but `choice` are unpadded base64url. `choice` is an answer's index, an election's marks, or null
 * for a blank ballot; in a sealed urn it is ciphertext that tellers can decrypt.
 */
export type Ballot = Readonly<{
  /** The public half of a key that signs only this ballot: an uncompressed P-256 point. */
  pk: string
  /** Random bytes prepended to the paper's text (RFC 9474, 4.1). */
  prefix: string
  /** The server's blind signature of the prefixed text. */
  paper: string
  /** The tellers' signatures of the same text, in order, if the vote has `signers`. */
  countersigned?: readonly string[]
  choice: Choice | null | string
  /** The signature of the choice, made with the key `pk`. */
  signature: string
}>

/** A choice in the form that is signed and sealed. */
export const choiceOnPaper = (choice: Ballot['choice']): string => String(choice ?? 'blank')

/**
 * The text whose signature makes `pk` a ballot paper. It names the countersigners, so that nobody can omit them later.
 */
export const paperText = ({ meeting, poll, keyHash, signers = [] }: Vote, pk: string): string =>
  ['plenum-paper-1', meeting, poll, keyHash, ...signers, pk].join('\n')

/** The text whose hash identifies a teller's keys in the record. It includes the countersigning key, if any. */
export const tellerText = ({ key, signs }: { key: string; signs?: string | undefined }): string =>
  signs === undefined ? key : `${key}\n${signs}`

/**
 * The wording is signed too, so that nobody can later claim that the question was different, or that an
 * answer meant something else.
 */
export function ballotText(
  { meeting, poll, question, answers, election }: Vote,
  { pk, choice }: Pick<Ballot, 'pk' | 'choice'>,
): string {
  const paper = election
    ? ['plenum-election-1', meeting, poll, pk, choiceOnPaper(choice), methodText(election), election.seats]
    : ['plenum-ballot-1', meeting, poll, pk, choiceOnPaper(choice)]
  return [...paper, question, ...answers].join('\n')
}

const methodText = ({ method, unranked }: Election): string => (unranked ? `${method} ${unranked}` : method)

/** The text that the server signs to confirm that a ballot is in the urn. */
export const stampText = ({ meeting, poll }: Pick<Vote, 'meeting' | 'poll'>, ballot: Ballot): string => {
  const { pk, prefix, paper, choice, signature, countersigned = [] } = ballot
  return [
    ...['plenum-stamp-1', meeting, poll, pk, prefix, paper, choiceOnPaper(choice), signature],
    ...countersigned,
  ].join('\n')
}

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** Returns the code by which a member finds their ballot: the first 40 bits of its key's hash, in base32 (RFC 4648). */
export function codeOf(hash: Uint8Array): string {
  const bits = Array.from(hash.subarray(0, 5), (byte) => byte.toString(2).padStart(8, '0')).join('')
  const code = bits.replace(/.{5}/g, (five) => letters.charAt(Number.parseInt(five, 2)))
  return `${code.slice(0, 4)}-${code.slice(4)}`
}

/** Formats the start of a hex hash for people. The default of 64 bits suits a key that lasts for years. */
export const shortHash = (hash: string, letters = 16): string =>
  (hash.slice(0, letters).match(/.{4}/g) ?? []).join('-')

/**
 * Hex digits shown of a record's digest and of a vote's keys: 128 bits. With 64, the maker of the keys could find a
 * collision within hours, give one voter the other key, and recognize their ballot by it.
 */
export const digestLetters = 32

/** Formats a digest for people to read and type. */
export const digestText = (hash: string): string => shortHash(hash, digestLetters)

/** Encodes as unpadded base64url, the format of all ballot data between pages and server. */
export const toBase64url = (bytes: Uint8Array): string =>
  btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replace(/=+$/, '')

/** Throws on invalid input. */
export function fromBase64url(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'))
  return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at))
}
