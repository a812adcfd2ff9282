// The one rule for what a meeting has decided. It goes by ids and by the order of the votes, and compares no texts.

import type { Purpose } from '../../../voting/words.ts'
import type { Standings, VoteStanding, WholeFate } from './data.ts'
import { type RelatedItem, rivalsOf, wholeOf } from './relations.ts'

/** A vote that has ended, and what it was on. */
export type KnownVote = Readonly<{
  poll: number
  purpose: Purpose | 'election'
  items: readonly number[]
  /** The motion whose vote it waits for. */
  motion: number | null
  repeats: number | null
  end: 'completed' | 'annulled' | 'stopped'
  hasQuorum: boolean
  isDeclared: boolean
  /** Whether it has carried each of its items, or else its own words. Null is a tie, or no result. */
  results: readonly (boolean | null)[]
  /** Whether its words take the place of its clauses. */
  includesClauses: boolean
}>

/** `byItem` has the vote that stands for each item that has one. */
export type WhatStands = Standings & { byItem: ReadonlyMap<number, VoteStanding> }

/** An item's id, or the negative id of the poll that first asked a side question. */
type Matter = number

/** A vote, as far as it concerns one matter. */
type Finding = Readonly<{ matter: Matter; vote: KnownVote; result: boolean | null }>

const isElection = ({ purpose }: KnownVote): boolean => purpose === 'election'

/** The later of two votes prevails, unless only the earlier had a quorum. */
function prevails(vote: KnownVote, other: KnownVote): boolean {
  return vote.hasQuorum === other.hasQuorum ? vote.poll > other.poll : vote.hasQuorum
}

/** A vote on no item is about the same as the vote that it repeats. Elections fill seats, and so replace no other vote here. */
function findingsOf(votes: readonly KnownVote[]): Finding[] {
  const mattersByPoll = new Map<number | null, readonly Matter[]>()
  return votes
    .filter((vote) => !isElection(vote))
    .flatMap((vote) => {
      const { poll, items, repeats, results, end } = vote
      const matters = items.length > 0 ? items : (mattersByPoll.get(repeats) ?? [-poll])
      mattersByPoll.set(poll, matters)
      if (end !== 'completed') return []
      return matters.map((matter, n) => ({ matter, vote, result: results[items.length > 0 ? n : 0] ?? null }))
    })
}

/** The finding that stands for each matter. For a motion that has lost its place to a rival, that is the rival's. */
function prevailingIn(items: readonly RelatedItem[], findings: readonly Finding[]): Map<Matter, Finding> {
  const own = new Map<Matter, Finding>()
  for (const finding of findings) {
    const known = own.get(finding.matter)
    if (!known || prevails(finding.vote, known.vote)) own.set(finding.matter, finding)
  }
  const prevailing = new Map(own)
  for (const item of items) {
    let best = own.get(item.id)
    if (!best?.result) continue
    for (const { id } of rivalsOf(items, item)) {
      const rival = own.get(id)
      if (rival?.result && prevails(rival.vote, best.vote)) best = rival
    }
    prevailing.set(item.id, best)
  }
  return prevailing
}

type Meeting = Readonly<{
  items: readonly RelatedItem[]
  completed: readonly KnownVote[]
  findings: readonly Finding[]
  prevailing: ReadonlyMap<Matter, Finding>
}>

/** The motion that this item waits for, by its vote or else by the agenda. */
function motionAbove({ items, prevailing }: Meeting, id: number): number | null {
  const item = items.find((one) => one.id === id)
  const finding = prevailing.get(id)
  return finding ? finding.vote.motion : ((item && wholeOf(items, item)?.id) ?? null)
}

/** Undefined if the motion was carried in words that leave its clauses to stand by their own. */
function fateOf(meeting: Meeting, motion: number): WholeFate | undefined {
  const finding = meeting.prevailing.get(motion)
  if (finding && (finding.result === false || finding.matter !== motion)) return 'failed'
  const above = motionAbove(meeting, motion)
  if (above !== null) return fateOf(meeting, above)
  if (!finding?.result) return 'undecided'
  return finding.vote.includesClauses ? 'included' : undefined
}

/** Whether this is a count that leaves a declared election standing, since only that had a quorum. */
const yieldsTo = (count: KnownVote, declared: KnownVote): boolean =>
  count.repeats === declared.poll && isElection(declared) && declared.isDeclared && !prevails(count, declared)

/** A vote is replaced once all that it has carried, or else all that it has put, is decided by another. */
function replacementsOf(
  { completed, findings, prevailing }: Meeting,
  vote: KnownVote,
): Pick<VoteStanding, 'replacedBy' | 'replacedItems'> {
  const declaration = completed.find((earlier) => yieldsTo(vote, earlier))
  if (declaration) return { replacedBy: declaration.poll }
  const own = findings.filter((finding) => finding.vote === vote)
  const replaced = own.flatMap(({ matter }) => {
    const other = prevailing.get(matter)?.vote ?? vote
    return other === vote ? [] : [{ matter, other }]
  })
  const carried = own.filter(({ result }) => result)
  const deciding = carried.length > 0 ? carried : own
  const polls = deciding.map(({ matter }) => replaced.find((one) => one.matter === matter)?.other.poll ?? 0)
  // A run-off leaves some of the rivals out, and still follows the whole first round.
  const nextRound = completed.findLast(
    (later) =>
      later.repeats === vote.poll &&
      !yieldsTo(later, vote) &&
      (isElection(vote) || isElection(later) || (carried.length === 0 && prevails(later, vote))),
  )
  const replacedBy = polls.length > 0 && !polls.includes(0) ? Math.max(...polls) : nextRound?.poll
  const replacedItems = replaced
    .filter(({ matter, other }) => matter > 0 && (vote.items.length > 1 || other.items.length > 1))
    .map(({ matter, other }) => ({ item: matter, by: other.poll }))
  return {
    ...(replacedBy !== undefined && { replacedBy }),
    ...(replacedItems.length > 0 && { replacedItems }),
  }
}

function undecidedIn(meeting: Meeting, votes: readonly KnownVote[]): number[] {
  const begun = new Set(votes.flatMap(({ end, items }) => (end === 'stopped' ? items : [])))
  for (const { motion } of meeting.completed) {
    let whole = motion
    for (let above = motion; above !== null; above = motionAbove(meeting, above)) whole = above
    if (whole !== null) begun.add(whole)
  }
  return meeting.items.flatMap(({ id }) => (begun.has(id) && !meeting.prevailing.has(id) ? id : []))
}

/** `votes` are in the order in which they were put. */
export function whatStands(items: readonly RelatedItem[], votes: readonly KnownVote[]): WhatStands {
  const findings = findingsOf(votes)
  const completed = votes.filter(({ end }) => end === 'completed')
  const meeting = { items, completed, findings, prevailing: prevailingIn(items, findings) }
  const standings = new Map(
    completed.map((vote): [KnownVote, VoteStanding] => {
      const { poll, purpose, motion } = vote
      const whole = motion === null ? undefined : fateOf(meeting, motion)
      return [
        vote,
        { poll, purpose, items: [...vote.items], ...replacementsOf(meeting, vote), ...(whole && { whole }) },
      ]
    }),
  )
  const byItem = new Map<number, VoteStanding>()
  for (const [id, { matter, vote }] of meeting.prevailing) {
    const standing = standings.get(vote)
    if (matter === id && standing?.items.includes(id)) byItem.set(id, standing)
  }
  return { votes: [...standings.values()], undecided: undecidedIn(meeting, votes), byItem }
}
