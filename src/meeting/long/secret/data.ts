// A secret long vote, which is one election in Belenios' format (docs/clients/secret-long-votes.md). Pages import this
// file, so it must import nothing server-only.

import type { Signatures } from '../../../belenios/signed/statements.ts'
import type { Proposal } from '../../../belenios/signed/teller.ts'
import type { MemberId } from '../../model/member.ts'
import type { PostalCount } from '../../voting/data.ts'

/** Who holds the key. The server's part is always needed; of the tellers, any `threshold`. */
export type KeyPlan = { holders: 'server' } | { holders: 'tellers'; tellers: MemberId[]; threshold: number }

export const usualTellers = { count: 3, threshold: 2 } as const

/** Any two majorities of the tellers share one, who signs only one tally. A lower threshold lacks that guard. */
export const majorityAmong = (tellers: number): number => Math.floor(tellers / 2) + 1

/** What the organiser's page proposes for `LongTerms.leastBallots`. */
export const usualLeastBallots = 5

export const sparesFor = (voters: number): number => Math.max(5, Math.ceil(voters / 20))

/** Whether signed credentials still serve a voting list that has changed. Twice the usual spares may be left. */
export const serves = (credentials: number, voters: number): boolean =>
  voters <= credentials && credentials - voters <= 2 * sparesFor(voters)

export const electionLimits = {
  /** The threshold is below the number of tellers, so that one lost code costs nothing. */
  tellers: { least: 2, most: 9 },
  /** With fewer ballots, a sum of unequal weights gives the votes away. */
  leastWeighed: 30,
  /** The sum of the weights, after each is divided by their common divisor. A sum is decoded by searching. */
  weights: 1_000_000_000,
  /** A ranking has to fit into one point of the curve. */
  rankedNames: 30,
  /** The encrypted marks of one ballot, over all its questions. */
  marks: 300,
  /** Voters times ranked questions, where there are tellers. A shuffle of more does not fit into `countBytes`. */
  rankings: 63_000,
  /** Voters times marks. The archive of more is above the 4 GiB that the count can hold in one buffer. */
  allMarks: 8_000_000,
  /** The bodies of a ballot, of a teller's step before the opening, and of one in the count. */
  ballotBytes: 1024 * 1024,
  keyBytes: 256 * 1024,
  countBytes: 32 * 1024 * 1024,
  /** The ballots that one member may send. Each stays in the archive, and everybody who verifies it checks them all. */
  ballotsEach: 20,
  /** The ballots that wait for their check on one node. The time of a check grows with its ballot's size. */
  waitingBytes: 8 * 1024 * 1024,
} as const

/**
 * `keys`: the tellers exchange keys and sign, and the vote cannot open. `ready`: it can. `tallying` and `finishing`: the server is
 * at work. `shuffling` and `decrypting`: it waits for tellers. `abandoned`: it was given up, and nothing was decrypted.
 */
export type Stage =
  | 'keys'
  | 'ready'
  | 'voting'
  | 'tallying'
  | 'shuffling'
  | 'decrypting'
  | 'finishing'
  | 'done'
  | 'abandoned'

/**
 * The first four come before the opening, and each needs all tellers. The others need any `threshold` of them. `setup` and
 * `tally` are signatures, which only a signed election has.
 */
export const tellerSteps = [
  'certificate',
  'polynomial',
  'key',
  'setup',
  'tally',
  'shuffle',
  'decryption',
] as const
export type TellerStep = (typeof tellerSteps)[number]

/** `turn` is what they can do now; null while they wait, or have nothing left to do. */
export type Teller = { id: MemberId; name: string; done: TellerStep[]; turn: TellerStep | null }

/** What all see of the election. Without tellers the server alone holds the key, and `threshold` is 0. */
export type ElectionHead = {
  stage: Stage
  threshold: number
  tellers: Teller[]
  /** Whether there are tellers, and none has sent a certificate without `signs`. */
  isSigned: boolean
  /** The code of the set-up, once the tellers can sign it. A page that shows it works it out itself. */
  setupCode: string | null
  /** Whether there is a file `election.proofs.json`. */
  hasProofs: boolean
  /** When the tellers whose turn it is should have taken it (ISO 8601). */
  due: string | null
  /** The hash of the election's description, in Base64. Null until the opening. */
  fingerprint: string | null
  /** The hash of the archive's last event. Null until the opening. */
  lastHash: string | null
  /** Set if a restore has lost the server's key, so that the vote cannot be counted. */
  isKeyLost?: true
}

/** `VoteData.secret`. `election` and `credential` are set while this member can vote. */
export type MemberElection = ElectionHead & {
  /** The election's description, as it stands in the archive. */
  election: string | null
  /** Their private credential. */
  credential: string | null
  /** Their last ballot: its tracking code, and when it was stored (ISO 8601). The server forgets it when the election ends. */
  cast: { code: string; at: string } | null
  /** Whether there is a ballot for them. This stays. */
  hasVoted: boolean
  /** Set once the postal count is confirmed, if a slip with their name was ticked off. */
  envelope?: Envelope
}

/** What has become of a member's postal ballot. It is `setAside` if they have also voted online. */
export type Envelope = 'opened' | 'setAside'

/** The slips whose envelopes are opened: a ballot that was cast online goes before one by post. */
export const slipsToOpen = <Slip extends { hasVotedOnline: boolean }>(slips: readonly Slip[]): Slip[] =>
  slips.filter(({ hasVotedOnline }) => !hasVotedOnline)

/** The postal ballots on one question. */
export type PostalEntry = PostalCount & { item: number }

/** `DeskData.post`, while the vote waits for the count of its postal ballots. */
export type DeskPost = {
  /** Who can have sent a slip. */
  voters: { id: MemberId; name: string; number: string | null; hasVotedOnline: boolean }[]
  /** Those whose slips are ticked off. */
  slips: MemberId[]
  /** How many of their envelopes are to be opened. */
  envelopes: number
  /** The last entry; null before the first. It `isOutdated` if it was made for other envelopes. */
  entry: { counts: PostalEntry[]; by: string; version: number; isOutdated: boolean } | null
  /** Whether the caller has made that entry, and whether they may confirm it. */
  isOwn: boolean
  /** Set if more than one person has made an entry. */
  isShared?: true
  mayConfirm: boolean
  /** Set if confirming the entry encrypts its papers into the box, and deletes its totals. */
  goesIntoBox?: true
  /** While a confirmation encrypts them: how many envelopes are done. */
  encrypted?: number
}

/** `DeskData.secret`. `isWeighed`: the weights differ, so the organiser is warned that sums may give votes away. */
export type DeskElection = ElectionHead & { isWeighed: boolean; sparesLeft: number | null }

/** The body of `POST vote.ballot`: the ballot's JSON, as the text whose hash is its tracking code. */
export type SentBallot = {
  ballot: string
  /** The tracking code of the stored ballot that the sender knows, or null if they know of none. No other is replaced. */
  replaces?: string | null | undefined
  changedAt?: string | null | undefined
}

/** The answer of `GET vote.codes`: the tracking codes of the ballots that count, sorted. */
export type TrackingCodes = { codes: string[] }

/** The answer of `GET vote.signatures`. `event` is the hash of the archive's tally, once there is one. */
export type SignedElection = {
  election: string
  trustees: string
  signatures: Signatures
  event: string | null
}

/** What a teller's page needs for a step. Texts are the JSON of the specification's `cert`, `vinput` and `voutput`. */
export type TellerTurn =
  | { step: 'certificate' }
  | { step: 'polynomial'; certs: string[] }
  | { step: 'key'; certs: string[]; input: string }
  | ({ step: 'setup' } & Proposal)
  | { step: 'tally' }
  | { step: 'shuffle' }
  /** `output` is what they sent in the step `key`. It holds their share, which only their code opens. */
  | { step: 'decryption'; output: string }

/** The answer of `GET teller.json` and of `POST teller.step`. */
export type TellerData = ElectionHead & {
  meeting: number
  title: string
  association: string
  opens: string
  until: string
  group: string
  /** This teller's place among `tellers`, from 1. In the archive the server is trustee 1, and they are `index + 1`. */
  index: number
  /** Their `cert`, against which a typed code can be checked at any time. */
  certificate: string | null
  turn: TellerTurn | null
  /** Whether a backup has been restored, so that the server may have forgotten a count. */
  isRestored: boolean
  /** How many of the archive's ballots the server has made from postal papers. */
  postalBallots: number
  /** The hash of the archive's tally, once there is one. */
  tallyEvent: string | null
}

/**
 * Why a teller stops, as `POST teller.refusal` says it. `declined`: they found something wrong. `fault`: their page did. `second`:
 * they have signed another tally. `reopened`: they have signed a tally, and yet the vote is not closed.
 */
export const refusalCauses = ['declined', 'fault', 'second', 'reopened'] as const
export type RefusalCause = (typeof refusalCauses)[number]

/**
 * The body of `POST teller.step`. `text` is the JSON of a `cert`, `polynomial`, `voutput`, `shuffle` or
 * `partial_decryption`, or of a signature. Until the opening a teller who has lost their code may send a new certificate: all then repeat the
 * two other steps.
 */
export type SentStep = {
  step: TellerStep
  text: string
  /** With a certificate: this teller can take the steps of a signed election. */
  signs?: boolean
  /** In a signed election: the signature of a shuffle, or the second proofs of a decryption. */
  proof?: string
}

/** Refusals, in the form of `voteFaults`. */
export const electionFaults = {
  noElection: [409, 'This vote is not secret'],
  bodyTooLarge: [413, 'The request is too large'],
  badBallot: [422, 'The ballot is not valid for this member in this vote'],
  ballotReplayed: [409, 'That ballot was cast before, and has been replaced'],
  tooManyBallots: [409, 'This vote has been changed too often, and the last ballot stays'],
  electionBusy: [503, 'Many ballots are being checked, please try again'],
  notTeller: [403, 'This needs the link of a teller'],
  notYourTurn: [409, 'That step is not due, or another teller was faster'],
  badStep: [422, 'What the teller has sent is not valid'],
  noKeyHolders: [422, 'A secret vote needs tellers, or the choice that the server alone holds the key'],
  badTellers: [422, 'It takes 2 to 9 different members with a link as tellers, of whom not all are needed'],
  keysNotReady: [409, 'The tellers have not finished making the key'],
  keyLost: [409, 'The key of this vote was lost in a restore, so it cannot be counted'],
  noSpare: [409, 'No spare credential is left for a vote of that weight'],
  notWaitingForTellers: [409, 'The count is not waiting for tellers'],
  noPostalCount: [409, 'This vote does not wait for the count of postal ballots'],
  postUncounted: [409, 'The postal ballots have to be entered and confirmed first'],
  postOpened: [409, 'The count of the postal ballots has begun, so the vote cannot be extended'],
  moreThanEnvelopes: [422, 'These are more ballot papers than envelopes to open'],
  otherEnvelopes: [409, 'The envelopes have changed since the count was entered: enter it again'],
  candidateAlone: [403, 'A candidate cannot both enter and confirm the postal count'],
  secretEndsEarly: [422, 'A secret vote cannot end as soon as it is decided, as nobody knows the totals'],
  secretShowsTotals: [422, 'A secret vote has no totals before its end'],
  secretBarred: [422, 'In a secret vote all on the voting list vote on every question'],
  secretFewWeighed: [422, 'With unequal weights and fewer than 30 voters, the totals would give votes away'],
  secretLeastWeighed: [422, 'With unequal weights the least number of ballots must be 30 or more'],
  secretFewVoters: [422, 'Fewer members may vote than the least number of ballots'],
  tooFewBallots: [409, 'Too few ballots were cast to keep them secret: extend the vote, or call it off'],
  secretHeadsAndShares: [422, 'A secret vote counts either heads or unequal shares, in all its questions'],
  secretPostWeighed: [422, 'With unequal weights a postal ballot would show whose it is'],
  secretWeighedRanks: [422, 'Rankings with unequal weights cannot be secret'],
  secretWeightsTooFine: [422, 'The weights have too many digits for a secret vote'],
  secretTooManyRanked: [422, 'A secret ranking has room for 30 names'],
  secretTooManyRankings: [422, 'Tellers can shuffle 63,000 rankings: one for each voter and ranked question'],
  secretTooLarge: [422, 'A secret vote can count 8,000,000 answers: those on the ballot, for each voter'],
  secretTooLong: [422, 'A secret vote has room for 300 answers in all'],
} as const

export type ElectionFault = keyof typeof electionFaults
