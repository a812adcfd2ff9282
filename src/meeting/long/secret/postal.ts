// The count of postal ballots. After the end officers tick off the slips, one of them enters the count, and another
// confirms it. Only then is the archive closed, so nothing is decrypted before.

import { isDeepStrictEqual } from 'node:util'
import type { ISql } from 'postgres'
import type { Officer } from '../../../access/caller.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { personIdOf } from '../../../secretariat/organiser-id.ts'
import { wasLinkSeenNeedlessly } from '../../../secretariat/seen-links.ts'
import { readHolds, recordIncident } from '../../incidents/store.ts'
import type { Act } from '../../minutes/acts/data.ts'
import type { MemberId } from '../../model/member.ts'
import { refuse } from '../../model/rejections.ts'
import { findOwnMember } from '../../store/clerks.ts'
import { recordAct } from '../../store/officers-acts.ts'
import { hasBallot } from '../../store/turnout.ts'
import { changeOfCount } from '../../voting/count-change.ts'
import { namelessCount } from '../../voting/nameless-count.ts'
import { papersIn } from '../../voting/totals.ts'
import { closingUnlessHeld, isWaitingForPost } from '../phases.ts'
import { type Vote, votersOf } from '../read.ts'
import { accepted, Refused, refused } from '../refused.ts'
import { isStanding } from '../standing-officers.ts'
import { takeStep } from '../steps.ts'
import type { DeskPost, PostalEntry } from './data.ts'
import {
  countEncrypted,
  goesIntoBox,
  maxEncryptedEnvelopes,
  type PapersToEncrypt,
  type PostalBallots,
  readPapersToEncrypt,
  storePostalBallots,
} from './postal-box.ts'
import { type Post, readPost } from './postal-store.ts'
import { readElection } from './read.ts'

export function requireWaitingForPost(vote: Vote): void {
  if (!isWaitingForPost(vote)) throw refused('noPostalCount')
}

/** A chair who has only a casting vote has no ballot. */
async function readPostalVoters(sql: ISql, vote: Vote): Promise<DeskPost['voters']> {
  const voters = await sql<DeskPost['voters']>`
    select v.member_id id, v.name, m.number, ${hasBallot(sql, sql`${vote.meeting}`, sql`v.member_id`)} "hasVotedOnline"
    from ${votersOf(sql, vote)} v left join plenum.member m on m.member_id = v.member_id order by v.name, v.member_id`
  return voters
    .filter(({ id }) => id !== vote.chair)
    .map((one) => ({ ...one, name: withoutDirections(one.name) }))
}

/** An organiser who is also in charge of the vote is one person, on whichever link. */
async function isOwnEntry(sql: ISql, { meeting }: Vote, { entry }: Post, officer: Officer): Promise<boolean> {
  if (!entry) return false
  if (entry.by === officer.name) return true
  const [chair, name] = officer.type === 'chair' ? [officer.id, entry.by] : [entry.chair, officer.name]
  const [organiser] = await sql<{ id: number }[]>`select id from plenum.organiser where name = ${name}`
  return organiser !== undefined && (await findOwnMember(sql, meeting, organiser.id)) === chair
}

/** As in the hall, an officer may confirm their own count unless the rules forbid it. A candidate may not. */
async function ownCountRefusal(sql: ISql, vote: Vote, officer: Officer): Promise<Refused | null> {
  if (vote.rules.countedByTwo) return new Refused(refuse('countedByTwo'), 403)
  return (await isStanding(sql, vote.meeting, officer)) ? refused('candidateAlone') : null
}

export async function showPost(sql: ISql, vote: Vote, officer: Officer): Promise<{ post?: DeskPost }> {
  if (!isWaitingForPost(vote) || !(await readElection(sql, vote.meeting))?.hasKey) return {}
  const post = await readPost(sql, vote.meeting)
  const { slips, toOpen, entry } = post
  const isOwn = await isOwnEntry(sql, vote, post, officer)
  const isReady = entry !== null && !entry.isOutdated
  const encrypted = entry ? countEncrypted(vote.meeting, entry.version) : undefined
  return {
    post: {
      voters: await readPostalVoters(sql, vote),
      slips: [...slips],
      envelopes: toOpen.length,
      entry: entry && {
        counts: entry.counts,
        by: entry.by,
        version: entry.version,
        isOutdated: entry.isOutdated,
      },
      isOwn,
      ...(entry?.isShared && { isShared: true }),
      mayConfirm: isReady && !(isOwn && (await ownCountRefusal(sql, vote, officer))),
      ...(isReady && goesIntoBox(entry) && { goesIntoBox: true }),
      ...(encrypted !== undefined && { encrypted }),
    },
  }
}

const actorOf = (officer: Officer): Pick<Act, 'by' | 'byId'> => ({
  by: officer.name,
  byId: personIdOf(officer) ?? 0,
})

type SentSlips = Readonly<{ add: MemberId[]; remove: MemberId[]; reason?: string | undefined }>

/** Ticks slips off, or takes ticks back. Once a count is entered the envelopes are open, so a change is an incident. */
export async function changeSlips(tx: ISql, vote: Vote, sent: SentSlips, by: Officer): Promise<void> {
  const { meeting } = vote
  const { add, remove, reason } = sent
  requireWaitingForPost(vote)
  const voters = new Set((await readPostalVoters(tx, vote)).map(({ id }) => id))
  const stranger = [...add, ...remove].find((member) => !voters.has(member))
  if (stranger !== undefined) throw refused('noVote', { member: stranger })
  const { entry, toOpen } = await readPost(tx, meeting)
  const { count: removed } = await tx`
    delete from plenum.postal_slip where meeting_id = ${meeting} and member_id = any(${remove}::bigint[])`
  const { count: added } = await tx`
    insert into plenum.postal_slip (meeting_id, member_id) select ${meeting}::bigint, unnest(${add}::bigint[])
    on conflict do nothing`
  if (!entry && removed > 0 && (await readPost(tx, meeting)).toOpen.length < toOpen.length)
    await recordAct(tx, meeting, { kind: 'ticksTakenBack', ...actorOf(by), ticked: toOpen.length })
  if (!entry || added + removed === 0) return
  if (reason === undefined) throw new Refused(refuse('noReason'))
  await recordIncident(tx, meeting, {
    type: 'slipsChanged',
    added,
    removed,
    reason,
    by: by.name,
    ids: { ticked: entry.envelopes },
  })
}

/** One count for each question, in their order and as they are stored. Throws why they cannot be right. */
function checkedCounts(vote: Vote, sent: readonly PostalEntry[], envelopes: number): PostalEntry[] {
  const unknown = sent.find(({ item }) => vote.questions.every((one) => one.item !== item))
  if (unknown) throw refused('unknownQuestion', { item: unknown.item })
  return vote.questions.map(({ item, terms }, place) => {
    const given = sent.find((one) => one.item === item)
    if (!given) throw new Refused(refuse('invalid', { field: 'totals' }), 422, { item, place })
    const papers = papersIn(given) + (given.invalid ?? 0)
    if (papers > envelopes) throw refused('moreThanEnvelopes', { item, place, papers, envelopes })
    return { item, ...accepted(namelessCount(terms, given), { item, place }) }
  })
}

async function recordRecounts(
  tx: ISql,
  vote: Vote,
  post: Post,
  counts: PostalEntry[],
  act: Act,
): Promise<void> {
  const { entry, toOpen } = post
  if (!entry) return
  const setting = { room: toOpen.length - entry.envelopes, isSecret: true }
  for (const [place, { item, terms }] of vote.questions.entries()) {
    const change = changeOfCount(terms, entry.counts[place] ?? {}, counts[place] ?? {}, setting)
    if (change) await recordAct(tx, vote.meeting, { ...act, items: [item], change })
  }
}

type SentCount = Readonly<{ counts: PostalEntry[]; replaces?: number | null | undefined }>

export async function enterPostalCount(tx: ISql, vote: Vote, sent: SentCount, by: Officer): Promise<void> {
  const { meeting } = vote
  requireWaitingForPost(vote)
  const post = await readPost(tx, meeting)
  const { toOpen, entry } = post
  const counts = checkedCounts(vote, sent.counts, toOpen.length)
  // The same request again.
  if (entry && !entry.isOutdated && entry.by === by.name && isDeepStrictEqual(entry.counts, counts)) return
  if (sent.replaces !== undefined && sent.replaces !== (entry?.version ?? null))
    throw new Refused(refuse('countChanged'), 409)
  const isShared = entry !== null && (entry.isShared || !(await isOwnEntry(tx, vote, post, by)))
  await recordRecounts(tx, vote, post, counts, {
    kind: isShared ? 'countChanged' : 'recounted',
    ...actorOf(by),
  })
  await tx`update plenum.postal_slip set is_opened = member_id = any(${[...toOpen]}::bigint[]) where meeting_id = ${meeting}`
  await tx`
    insert into plenum.postal_count as known (meeting_id, version, envelopes, counts, entered_by, entered_by_chair, encrypts_up_to)
    values (${meeting}, 1, ${toOpen.length}, ${JSON.stringify(counts)}::text::jsonb, ${by.name}, ${by.type === 'chair' ? by.id : null},
      ${maxEncryptedEnvelopes})
    on conflict (meeting_id) do update set version = known.version + 1, envelopes = excluded.envelopes, counts = excluded.counts,
      entered_by = excluded.entered_by, entered_by_chair = excluded.entered_by_chair, is_shared = ${isShared},
      encrypts_up_to = excluded.encrypts_up_to`
  await recordIncident(tx, meeting, { type: 'postEntered', version: (entry?.version ?? 0) + 1, by: by.name })
}

/** An organiser who has seen the link of the person in charge could be both of the two. */
async function isOnSeenLink(sql: ISql, vote: Vote, { entry }: Post, by: Officer): Promise<boolean> {
  for (const chair of [entry?.chair, by.type === 'chair' ? by.id : null])
    if (chair && (await wasLinkSeenNeedlessly(sql, vote.meeting, chair, vote.now))) return true
  return false
}

type Confirmation = Readonly<{ version: number; witness?: string | undefined; ballots: PostalBallots | null }>

type Confirmable = Readonly<{ post: Post; entry: NonNullable<Post['entry']>; isOwn: boolean }>

/** Throws unless this officer may confirm this version now. Returns null if it is confirmed already. */
async function admitConfirmation(
  sql: ISql,
  vote: Vote,
  version: number,
  by: Officer,
): Promise<Confirmable | null> {
  const post = await readPost(sql, vote.meeting)
  const { entry } = post
  if (entry?.isConfirmed && entry.version === version) return null
  requireWaitingForPost(vote)
  if (!(await readElection(sql, vote.meeting))?.hasKey) throw refused('keyLost')
  if (!entry) throw new Refused(refuse('nothingEntered'), 409)
  if (entry.version !== version) throw new Refused(refuse('countChanged'), 409)
  if (entry.isOutdated) throw refused('otherEnvelopes')
  const isOwn = await isOwnEntry(sql, vote, post, by)
  const refusal = isOwn && (await ownCountRefusal(sql, vote, by))
  if (refusal) throw refusal
  return { post, entry, isOwn }
}

/** What has to be encrypted before `confirmPostalCount`; null if nothing. The caller holds the vote's lock. */
export async function findPapersToEncrypt(
  tx: ISql,
  vote: Vote,
  version: number,
  by: Officer,
): Promise<PapersToEncrypt | null> {
  const admitted = await admitConfirmation(tx, vote, version, by)
  if (!admitted || !goesIntoBox(admitted.entry)) return null
  return await readPapersToEncrypt(tx, vote, admitted.post.opened, admitted.entry)
}

/** Makes the entry final, and closes the vote unless an incident holds it. `ballots` were made from the same version. */
export async function confirmPostalCount(
  tx: ISql,
  vote: Vote,
  { version, witness, ballots }: Confirmation,
  by: Officer,
): Promise<void> {
  const { meeting } = vote
  const admitted = await admitConfirmation(tx, vote, version, by)
  if (!admitted) return
  const { post, entry, isOwn } = admitted
  const { setAside } = post
  if (ballots) await storePostalBallots(tx, meeting, ballots, entry.counts)
  await tx`update plenum.postal_count set is_confirmed = true where meeting_id = ${meeting}`
  await recordIncident(tx, meeting, {
    type: 'postCounted',
    envelopes: entry.envelopes,
    setAside,
    ...(ballots && { isEncrypted: true }),
    enteredBy: entry.by,
    ...(witness && { witness }),
    by: isOwn ? entry.by : by.name,
    ...((await isOnSeenLink(tx, vote, post, by)) && { isLinkSeen: true }),
  })
  await takeStep(tx, vote, closingUnlessHeld(await readHolds(tx, meeting, vote)))
}
