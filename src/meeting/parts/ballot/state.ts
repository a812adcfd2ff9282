import { type People, personOf, personsAmong } from '../../voting/census.ts'
import type { QuestionTerms } from '../../assembly/data.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import type { Poll } from '../../model/poll.ts'
import type { PackedSecret, Paper, PublishedKeys, SecretVote } from '../../model/secret.ts'
import { maxTellers } from './sealed.ts'
import { digestText } from './texts.ts'
import { type LineDraft, type SystemLine, systemLine } from '../../model/lines.ts'
import { refuse } from '../../model/rejections.ts'
import { minVoters } from '../../voting/secrecy.ts'
import { papersRefusal, perPaperIn } from '../../voting/several-papers.ts'
import type { MemberId } from '../../model/member.ts'

/** The maximum time for issuing papers. It is part of the poll's time until the urn opens. */
export const papersMinutes = 60
/** The only answer shown to pages that cannot vote secretly. */
export const whereToVote = 'Where do I vote?'
export const voteElsewhere = refuse('secretElsewhere')

const withAddress = {
  secretElsewhere: 'secretAt',
  electionElsewhere: 'electionAt',
  endElsewhere: 'endAt',
} as const

/** Adds the address of the member's own page, if known, to a rejection that points there (see also `marksRefusal`). */
export function withPage(rejection: Rejection, page: string | null): Rejection {
  const { code, reason } = rejection
  if (
    page === null ||
    (code !== 'secretElsewhere' && code !== 'electionElsewhere' && code !== 'endElsewhere')
  )
    return rejection
  // The address has the member's key in it, which must not become a label.
  return { ...refuse(withAddress[code], { page }), reason }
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
export const closingOf = ({ endsAt, secret }: Poll): number => endsAt + (secret ? lateMs : 0)

/** The ending reason for a poll that has reached its deadline. */
export const endingAtDeadline = ({ secret }: Poll): 'ended' | 'time' =>
  secret?.isLastCall ? 'ended' : 'time'

/** How many papers are given out. */
export function papersOut(poll: Poll): number {
  const { papers = new Map<MemberId, Paper>() } = poll.secret ?? {}
  if (perPaperIn(poll) === null) return papers.size
  return Array.from(papers.values()).reduce((all, { more = [] }) => all + 1 + more.length, 0)
}

/** Whether nobody can put a ballot into the urn any more. */
export const isFull = (poll: Poll): boolean =>
  poll.secret?.phase === 'urn' && poll.secret.urn.size === papersOut(poll)

/** Whether enough different people have papers to hide how each of them votes. */
const hasEnoughVoters = ({ papers }: SecretVote, attendees: People['attendees']): boolean =>
  personsAmong(
    attendees,
    Array.from(papers.values(), ({ by }) => by),
  ) >= minVoters

/** Why those who have papers could not hide how they vote, or null. */
export function urnRefusal(poll: Poll, secret: SecretVote, attendees: People['attendees']): Rejection | null {
  if (!hasEnoughVoters(secret, attendees)) return tooFew
  const drawn = Array.from(secret.papers.values(), ({ member, by }) => ({
    weight: poll.ledger.entries.get(member)?.weight ?? 0n,
    by: personOf(attendees, by),
  }))
  return papersRefusal(poll, drawn)
}

export const tooFew = refuse('tooFewVoters', { min: minVoters })

export const tooManyTellers = refuse('tooManyTellers', { max: maxTellers })

/** The SHA-256 of the key that signs papers and of the one that stamps ballots, in hex. */
type KeyHashes = { papers: string; stamps: string }

/**
 * Returns the lines that announce a vote's keys, so that everybody can compare them with the ones they got. The keys are
 * known only once the vote is stored: see `withKeys`.
 */
export const keyLines = (number: number): SystemLine[] => [
  systemLine('papersKey', { number, key: '' }),
  systemLine('stampsKey', { number, key: '' }),
]

/** Inserts the keys' hashes into the lines that open a secret vote. */
export const withKeys = (lines: readonly LineDraft[], { papers, stamps }: KeyHashes): LineDraft[] =>
  lines.map((line) =>
    line.code === 'papersKey' || line.code === 'stampsKey'
      ? systemLine(line.code, {
          ...line.values,
          key: digestText(line.code === 'papersKey' ? papers : stamps),
        })
      : line,
  )
