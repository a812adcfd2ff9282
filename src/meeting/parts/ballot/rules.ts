import { type Change, change, changeOf } from '../../model/change.ts'
import { listLines, systemLine } from '../../model/lines.ts'
import type { MemberId } from '../../model/member.ts'
import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Millis } from '../../../hub/telling.ts'
import type { QuestionTerms } from '../../assembly/data.ts'
import { voteRefusal } from '../../voting/right.ts'
import type { Poll } from '../../model/poll.ts'
import type { Checked, Countersigned, InUrn, Paper, Read, SecretVote, Teller } from '../../model/secret.ts'
import { hashOf } from '../../../edge/tokens/secret.ts'
import type { Attendee, Meeting } from '../../model/view.ts'
import type { BlindedPaper } from '../../model/writes.ts'
import { countersign, maySign } from './countersign.ts'
import { maxTellers, type SealKey } from './sealed.ts'
import { modulusOf } from './sign.ts'
import { closingOf, isFull, isWhole, papersOut, tooManyTellers, unsignedIn, urnRefusal } from './state.ts'
import { fromBase64url, digestText, tellerText } from './texts.ts'
import { refuse } from '../../model/rejections.ts'
import { unboundIn } from '../../voting/ledger.ts'
import { papersFor } from '../../voting/several-papers.ts'
import { hasMissedDeadline, setDeadline } from '../../voting/deadline.ts'

/** The urn opens automatically this long after the last paper was issued. */
const restMs = 10_000

/** A sealed urn waits this long for a teller's key. */
const keyMinutes = 30

/** The public halves of a teller's keys, as in `Teller`. */
type Seal = Pick<Teller, 'key' | 'signs'> & { poll: number }

/** A request for the paper of `member`. `countersign` holds the blinded version for each teller, in order. */
type AskedPaper = {
  poll: number
  member: MemberId
  blinded: string
  more?: readonly string[]
  countersign?: readonly string[]
}

/** The commands of a secret vote. */
export type BallotCommand =
  | { type: 'sealUrn'; seal: Seal | Rejection }
  | { type: 'drawPaper'; paper: AskedPaper | Rejection }
  | { type: 'countersign'; signed: { poll: number; papers: Countersigned[] } | Rejection }
  | { type: 'openUrn'; gone?: MemberId[] }

const noPoll = refuse('noPoll')
const badKey = refuse('invalid', { field: 'key' })
const urnIsOpen = refuse('urnOpen')

export function decideBallot(meeting: Meeting, by: Attendee, command: BallotCommand): Change | Rejection {
  const { poll } = meeting
  if (!poll?.secret) return noPoll
  const { secret } = poll
  if (command.type === 'openUrn') {
    if (secret.phase !== 'papers') return urnIsOpen
    if (secret.tellers?.length === 0) return refuse('notSealedYet')
    const { name } = secret.tellers?.[unsignedIn(secret).findIndex((count) => count > 0)] ?? {}
    if (name !== undefined) return refuse('papersUnsigned', { name })
    return urnRefusal(poll, secret, meeting.attendees) ?? openUrn(meeting, poll, secret)
  }
  if (command.type === 'sealUrn') {
    const { seal } = command
    if ('text' in seal) return seal
    return seal.poll === poll.id ? sealUrn(by, seal, poll, secret) : noPoll
  }
  if (command.type === 'countersign') {
    const { signed } = command
    if ('text' in signed) return signed
    return signed.poll === poll.id ? countersign(by.id, signed, secret) : noPoll
  }
  const { answers, made } = drawPapers(meeting, [{ by: by.id, paper: command.paper }])
  return answers[0] ?? made
}

type PaperAsked = { by: MemberId; paper: AskedPaper | Rejection }

/** A commit takes no further request once it has this many papers. Signing one takes 1 ms (12 ms on Deno) and delays other commands. */
export const maxPapers = 16

/**
 * Decides a run of paper requests. It stops before a repeated request. `answers` holds a rejection or null for
 * each request handled.
 */
export function drawPapers(
  meeting: Meeting,
  asked: readonly PaperAsked[],
): { answers: (Rejection | null)[]; made: Change } {
  const answers: (Rejection | null)[] = []
  const papers = new Map<MemberId, BlindedPaper>()
  const again: Paper[] = []
  for (const one of asked) {
    const drawn = drawPaper(meeting, one)
    if (!isRejection(drawn) && papers.has(drawn.member)) break
    answers.push(isRejection(drawn) ? drawn : null)
    if (isRejection(drawn)) continue
    if ('signed' in drawn) again.push(drawn)
    else papers.set(drawn.member, drawn)
  }
  const ballot = { poll: meeting.poll?.id ?? 0, papers: Array.from(papers.values()) }
  const write = { lines: [], ...(papers.size > 0 && { ballot }) }
  return { answers, made: changeOf(write, ...again.map((paper) => ({ type: 'paperDrawn', paper }) as const)) }
}

/** Registers the key from a teller's page. They can replace it until the urn opens. */
function sealUrn(
  { id, name }: Attendee,
  { poll, ...keys }: Seal,
  { number, signers }: Pick<QuestionTerms, 'number' | 'signers'>,
  { phase, tellers }: SecretVote,
): Change | Rejection {
  if (!tellers) return refuse('notSealed')
  const known = tellers.find(({ key }) => key === keys.key)
  if (known) return known.member === id ? changeOf({ lines: [] }) : badKey
  if ((keys.signs === undefined) !== (signers === undefined)) return badKey
  if (phase !== 'papers') return urnIsOpen
  if (signers && !maySign(signers, tellers, id)) return badKey
  const others = tellers.filter(({ member }) => member !== id)
  if (others.length >= maxTellers) return tooManyTellers
  const teller = { member: id, name, ...keys }
  const hash = digestText(hashOf(tellerText(keys)))
  return changeOf(
    {
      lines: [systemLine('tellerKey', { number, key: hash, name })],
      ballot: { poll, teller },
    },
    { type: 'tellerJoined', teller },
  )
}

/** Issues the papers of a vote, once. A repeated request gets the same paper: the answer may have been lost. */
function drawPaper(meeting: Meeting, { by, paper }: PaperAsked): BlindedPaper | Paper | Rejection {
  const { poll } = meeting
  const secret = poll?.secret
  if (!secret) return noPoll
  if (isRejection(paper)) return paper
  if (paper.poll !== poll?.id) return noPoll
  const { member, blinded, more = [], countersign = [] } = paper
  const { tellers = [], key } = secret
  const { signers = [] } = poll
  const refused = voteRefusal(meeting, poll, by, member)
  const drawn = secret.papers.get(member)
  if (drawn?.blinded === blinded && drawn.by === by) return drawn
  if (refused) return refused
  if (drawn) return refuse('paperIssued')
  if (secret.phase !== 'papers') return refuse('papersGivenOut')
  if (tellers.length < signers.length) return refuse('keysAwaited')
  const keys = [key, ...tellers.flatMap(({ signs = [] }) => signs)]
  const asked = [blinded, ...countersign]
  if (asked.length !== keys.length || !asked.every((one, n) => isSignable(one, keys[n] ?? '')))
    return refuse('invalid', { field: 'paper' })
  const papers = papersFor(poll, poll.ledger.entries.get(member)?.weight ?? 0n)
  if (1 + more.length !== papers || !more.every((one) => isSignable(one, key)))
    return refuse('invalid', { field: 'paper' })
  return {
    ...{ member, by, blinded },
    ...(more.length > 0 && { more }),
    ...(signers.length > 0 && { countersigned: countersign.map((one) => ({ blinded: one, signed: null })) }),
  }
}

/**
 * Whether the value is between 0 and the modulus. Any other value would stop a teller's page, which would
 * then sign no more papers.
 */
function isSignable(blinded: string, key: string): boolean {
  const [number, modulus] = [fromBase64url(blinded), modulusOf(key)]
  const n = number.findIndex((byte, n) => byte !== modulus[n])
  return number.some(Boolean) && n >= 0 && (number[n] ?? 0) < (modulus[n] ?? 0)
}

/**
 * Opens the urn, and records the members without a paper: a member on the site's own page has no other way to
 * see that none was issued in their name.
 */
function openUrn({ assembly }: Meeting, question: Poll, { minutes }: SecretVote): Change {
  const { id: poll, number, ledger } = question
  const without = unboundIn(ledger).map((member) => assembly?.roll?.get(member)?.name ?? '')
  const lines = [
    systemLine('urnOpened', { number, papers: papersOut(question) }),
    ...listLines(without, (people) => systemLine('noPaper', { number, people })),
  ]
  return changeOf(
    { lines, ballot: { poll, urnMinutes: minutes } },
    { type: 'urnOpened', endsInMs: minutes * 60_000 },
  )
}

/** Opens the urn once everybody who may vote has had a paper for a while. */
export function urnDue(meeting: Meeting, now: Millis): Change | null {
  const { poll } = meeting
  const dueAt = urnDueAt(meeting)
  if (!poll?.secret || dueAt === null || dueAt > now) return null
  return openUrn(meeting, poll, poll.secret)
}

/** Returns when the urn opens, or null while a paper is missing or no teller has a key. */
export function urnDueAt({ poll: question, attendees, awaited }: Meeting): Millis | null {
  const { secret, completeAt } = question ?? {}
  if (secret?.phase !== 'papers' || !question || awaited.voters.size > 0) return null
  if (secret.tellers?.length === 0 || !Array.from(secret.papers.values()).every(isWhole)) return null
  return urnRefusal(question, secret, attendees) ? null : (completeAt ?? 0) + restMs
}

/** The urn stays open this long after a chair ends a secret vote. */
const lastCallMs = 15_000

/**
 * Ends a secret vote after a short wait, because pages send ballots after a random delay. Returns null if it can end at
 * once.
 */
export function lastCall(poll: Poll, now: Millis): Change | null {
  const { number, secret, endsAt } = poll
  if (secret?.phase !== 'urn' || isFull(poll)) return null
  if (endsAt - now <= lastCallMs) return changeOf({ lines: [] })
  return setDeadline(poll, now, {
    endsInMs: lastCallMs,
    line: systemLine('lastCall', { number }),
    isLastCall: true,
  })
}

/**
 * Closes a sealed urn when voting ends; only then does a teller's page release its key. Returns null if there is
 * nothing to open, or the urn is already closed.
 */
export function lockUrn({ id, number, secret }: Poll): Change | null {
  if (!secret?.tellers || secret.phase !== 'urn' || secret.urn.size === 0) return null
  return changeOf(
    {
      lines: [systemLine('urnClosed', { number })],
      ballot: { poll: id, keyMinutes },
    },
    { type: 'urnClosed', endsInMs: keyMinutes * 60_000 },
  )
}

/** A teller's key and the choices decrypted with it, by ballot hash. */
export type Opened = SealKey & { choices: readonly (readonly [hash: string, choice: Read])[] }

/** Returns the vote with its decrypted ballots and the matching write, or null if the urn is not waiting for these. */
export function readUrn(
  { poll }: Meeting,
  asked: number,
  { key, opens, choices }: Opened,
): { poll: Poll; read: Change } | null {
  if (poll?.id !== asked) return null
  const { secret, number } = poll
  const teller = secret?.tellers?.find((one) => one.key === key)
  if (!teller || secret?.phase !== 'closed') return null
  const ballots = choices.flatMap(([hash, choice]): InUrn[] => {
    const known = secret.urn.get(hash)
    return known ? [{ ...known, choice }] : []
  })
  if (ballots.length !== secret.urn.size) return null
  const urn = new Map(ballots.map((ballot) => [ballot.hash, ballot]))
  return {
    poll: { ...poll, secret: { ...secret, urn } },
    read: changeOf(
      {
        lines: [systemLine('urnUnsealed', { number, name: teller.name })],
        ballot: { poll: asked, opened: { member: teller.member, opens } },
      },
      { type: 'ballotsCast', ballots },
    ),
  }
}

/** `again`: this ballot is already in the urn; `used`: another ballot on the same paper is. */
export type CastResult = 'cast' | 'again' | 'used' | 'closed'

/** Puts ballots into the urn in hash order. Nobody knows who cast them. */
export function castBallots(
  { poll }: Meeting,
  asked: number,
  ballots: readonly Checked[],
  now: Millis,
  isInTime = false,
): { results: CastResult[]; made: Change } {
  const secret = poll?.id === asked ? poll.secret : undefined
  const isOpen =
    poll !== null &&
    secret?.phase === 'urn' &&
    (isInTime || now < closingOf(poll) || hasMissedDeadline(poll, now))
  const room = poll && secret ? papersOut(poll) - secret.urn.size : 0
  const put = new Map<string, Checked>()
  const results = ballots.map((ballot): CastResult => {
    const known = secret?.urn.get(ballot.hash) ?? put.get(ballot.hash)
    if (known) return known.digest === ballot.digest ? 'again' : 'used'
    // Any ballots beyond the number of papers must be forged.
    if (!isOpen || put.size >= room) return 'closed'
    put.set(ballot.hash, ballot)
    return 'cast'
  })
  if (put.size === 0) return { results, made: change({ lines: [] }) }
  const sorted = Array.from(put.values()).sort((a, b) => (a.hash < b.hash ? -1 : 1))
  const known = sorted.map(({ hash, digest, choice }): InUrn => ({ hash, digest, choice }))
  return {
    results,
    made: changeOf(
      { lines: [], ballot: { poll: asked, put: sorted } },
      { type: 'ballotsCast', ballots: known },
    ),
  }
}
