import type { QuestionTerms } from '../assembly/data.ts'
import type { MemberId } from '../rules/member.ts'
import { reject, type Rejection } from '../../hub/rejection.ts'
import type { Poll } from '../rules/poll.ts'
import { maxTellers, type Read } from './sealed.ts'
import { digestText } from './texts.ts'

/** An issued ballot paper. The blinded message and its signature are in base64url. */
export type Paper = {
  member: MemberId
  by: MemberId
  blinded: string
  signed: string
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

export const packSecret = ({ papers, urn, ...rest }: SecretVote): PackedSecret => ({
  ...rest,
  papers: Array.from(papers.values()),
  urn: Array.from(urn.values()),
})

export const unpackSecret = ({ papers, urn, ...rest }: PackedSecret): SecretVote => ({
  ...rest,
  papers: new Map(papers.map((paper) => [paper.member, paper])),
  urn: new Map(urn.map((ballot) => [ballot.hash, ballot])),
})

/** The maximum time for issuing papers. It is part of the poll's time until the urn opens. */
export const papersMinutes = 60
/** The only answer shown to pages that cannot vote secretly. */
export const whereToVote = 'Where do I vote?'
export const voteElsewhere = reject(
  'This is a secret ballot: open this meeting on the page of Plenum to vote',
)

/** Adds the address of the member's own page, if known, to a rejection that points there (see also `marksRefusal`). */
export const withPage = (rejection: Rejection, page: string | null): Rejection => {
  const [what, isElsewhere] = rejection.text.split(': open this meeting on the page of Plenum to vote')
  return page !== null && isElsewhere === '' ? { ...rejection, text: `${what}. Vote at ${page}` } : rejection
}

/** Returns the initial state of a secret vote. `minutes` includes the time for issuing papers. */
export const newSecret = (
  minutes: number,
  { seal }: Pick<QuestionTerms, 'seal'> = {},
): Omit<PackedSecret, keyof PublishedKeys> => ({
  ...(seal && { tellers: [] }),
  phase: 'papers',
  minutes: minutes - papersMinutes,
  papers: [],
  urn: [],
})

/** Whether a paper has all required signatures. */
export const isWhole = ({ countersigned = [] }: Paper): boolean =>
  countersigned.every(({ signed }) => signed !== null)

/** The number of papers awaiting each teller's countersignature, in teller order. */
export const unsignedIn = ({ tellers = [], papers }: SecretVote): number[] =>
  tellers.map(
    (_, place) =>
      Array.from(papers.values()).filter(({ countersigned }) => countersigned?.[place]?.signed === null)
        .length,
  )

/** Ballots may still be in flight at the deadline. */
export const lateMs = 5000

/** Returns when a poll actually closes. A secret vote allows for late ballots. */
export const closingOf = ({ endsAt, assembly }: Poll): number => endsAt + (assembly?.secret ? lateMs : 0)

/** The ending reason for a poll that has reached its deadline. */
export const endingAtDeadline = ({ assembly }: Poll): 'ended' | 'time' =>
  assembly?.secret?.isLastCall ? 'ended' : 'time'

/** Whether nobody can put a ballot into the urn any more. */
export const isFull = ({ phase, urn, papers }: SecretVote): boolean =>
  phase === 'urn' && urn.size === papers.size

/** With fewer voters, everybody could tell how each voted. */
export const minVoters = 5
/** Whether enough different people have papers to hide how each of them votes. */
export const hasEnoughVoters = ({ papers }: SecretVote): boolean =>
  new Set(Array.from(papers.values(), ({ by }) => by)).size >= minVoters
export const tooFew = reject(`A secret ballot needs at least ${minVoters} voters`)

export const tooManyTellers = reject(`An urn is sealed by at most ${maxTellers} tellers`)

/** The SHA-256 of the key that signs papers and of the one that stamps ballots, in hex. */
type KeyHashes = { papers: string; stamps: string }

/** The placeholder in a line for a key's hash, which is known only once the vote is stored. */
const keyPlace = '…'

const named = (hash: string | undefined): string => (hash === undefined ? keyPlace : digestText(hash))

/** Returns the lines that announce a vote's keys, so that everybody can compare them with the ones they got. */
export const keyLines = (number: number, hashes?: KeyHashes): string[] => [
  `Question ${number} is a secret ballot; its papers are signed by key ${named(hashes?.papers)}`,
  `Ballots of question ${number} are stamped by key ${named(hashes?.stamps)}`,
]

/** Counts the unreadable ballots. */
export const unreadIn = (secret: SecretVote | undefined): number =>
  Array.from(secret?.urn.values() ?? []).filter(({ choice }) => choice === 'unread').length

/** Inserts the keys' hashes into the lines that open the secret vote on question `number`. */
export const withKeys = <Line extends { text: string }>(
  lines: readonly Line[],
  number: number,
  hashes: KeyHashes,
): Line[] =>
  lines.map((line) => ({
    ...line,
    text: keyLines(number, hashes)[keyLines(number).indexOf(line.text)] ?? line.text,
  }))
