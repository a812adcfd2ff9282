import type { Ledger, Entry, Channel } from '../model/ledger.ts'
import type { HeldVotes } from '../model/advance.ts'
import type { Poll } from '../model/poll.ts'
import type { MemberId } from '../model/member.ts'
import type { Paper } from '../model/secret.ts'
import type { CastVote } from '../model/facts.ts'
import { oneShare } from '../../counting/shares.ts'
import type { HallVote } from './data.ts'
import type { Choice } from '../assembly/data.ts'

export const newLedger = (held: HeldVotes = []): Ledger => ({
  entries: new Map(),
  cast: [],
  bound: new Map(),
  inHall: 0,
  held: new Map(held),
})

/** Gives a member a vote, unless they have one. */
export function enter(
  { ledger, manner }: Pick<Poll, 'ledger' | 'manner'>,
  member: MemberId,
  weight: bigint,
): Entry {
  const known = ledger.entries.get(member)
  if (known) return known
  const entry: Entry = {
    weight,
    state: 'open',
    channel: manner ? 'hall' : null,
    by: null,
    choice: null,
    wasPresent: false,
  }
  ledger.entries.set(member, entry)
  if (manner) ledger.inHall++
  return entry
}

/** Fixes who casts a vote, and how. It stays so, whatever happens to a proxy or a check-in, unless that was a mistake. */
export function bind(ledger: Ledger, member: MemberId, by: MemberId, channel: Channel): Entry | undefined {
  const entry = ledger.entries.get(member)
  if (!entry || entry.channel !== null) return entry
  entry.channel = channel
  entry.by = by
  if (channel === 'hall') ledger.inHall++
  if (!ledger.bound.get(by)?.push(member)) ledger.bound.set(by, [member])
  return entry
}

export function enterPresent({ entries }: Ledger, member: MemberId): void {
  const entry = entries.get(member)
  if (entry) entry.wasPresent = true
}

export function enterDrawn(ledger: Ledger, { member, by }: Pick<Paper, 'member' | 'by'>): void {
  const entry = bind(ledger, member, by, 'box')
  if (entry) entry.state = 'drawn'
}

/** Enters a vote that is cast by name, or changed. In a plain poll that is how a member gets into the ledger. */
export function enterCast(poll: Poll, { member, answer, by = member }: CastVote): void {
  const entry = enter(poll, member, oneShare)
  bind(poll.ledger, member, by, 'online')
  if (entry.state !== 'cast') poll.ledger.cast.push(member)
  entry.state = 'cast'
  entry.choice = answer
}

/** A copy of the ledger, to be counted, in which these votes in advance are cast. None of the members has cast another. */
export function withAdvance(ledger: Ledger, votes: readonly (CastVote & { weight: bigint })[]): Ledger {
  const entries = new Map(ledger.entries)
  for (const { member, answer: choice, weight } of votes)
    entries.set(member, { weight, state: 'cast', channel: 'advance', by: member, choice, wasPresent: false })
  return { ...ledger, entries, cast: [...ledger.cast, ...votes.map(({ member }) => member)] }
}

/** A copy of the ledger, to be counted, without these votes. None of them is cast. */
export function withoutEntries(ledger: Ledger, members: readonly MemberId[]): Ledger {
  if (members.length === 0) return ledger
  const entries = new Map(ledger.entries)
  let { inHall } = ledger
  for (const member of members) {
    if (entries.get(member)?.channel === 'hall') inHall--
    entries.delete(member)
  }
  return { ...ledger, entries, inHall }
}

/** Frees the votes that are on the tellers' list no longer. */
function releaseFromHall(ledger: Ledger, voters: HallVote['voters']): void {
  for (const [member, entry] of ledger.entries) {
    if (entry.channel !== 'hall' || entry.by === null || member in voters) continue
    const others = boundTo(ledger, entry.by).filter((one) => one !== member)
    if (others.length > 0) ledger.bound.set(entry.by, others)
    else ledger.bound.delete(entry.by)
    entry.channel = null
    entry.by = null
    ledger.inHall--
  }
}

/** Enters the hall's part of a question in its stored form. */
export function enterHall(poll: Poll, { voters, ...count }: HallVote): void {
  releaseFromHall(poll.ledger, voters)
  for (const [member, by] of Object.entries(voters)) bind(poll.ledger, Number(member), by, 'hall')
  poll.hall = count
  const { entries, held } = poll.ledger
  // The minutes take every elector whose vote in advance is not counted for one in the hall.
  if (count.undone && poll.manner)
    poll.ledger.inHall = entries.size - count.undone.filter((one) => held.get(one) !== null).length
}

/** The hall's part of a question in its stored form. */
export function hallVoteOf({ ledger, hall }: Pick<Poll, 'ledger' | 'hall'>): HallVote {
  const voters: Record<MemberId, MemberId> = {}
  if (ledger.inHall > 0)
    for (const [member, { channel, by }] of ledger.entries)
      if (channel === 'hall' && by !== null) voters[member] = by
  return { voters, ...hall }
}

/** The votes that are cast by name, in that order. */
export function castIn({ cast, entries }: Ledger): (CastVote & { by: MemberId })[] {
  return cast.map((member) => {
    const { choice, by } = entries.get(member) as Entry
    return { member, answer: choice as Choice, by: by ?? member }
  })
}

export const boundTo = ({ bound }: Ledger, person: MemberId): readonly MemberId[] => bound.get(person) ?? []

/** The other members whose votes are bound to a holder. They count against the limit of proxies. */
export const votesUsedBy = ({ ledger }: Poll, holder: MemberId): MemberId[] =>
  boundTo(ledger, holder).filter((member) => member !== holder)

/** The electors whose votes are neither cast, nor drawn, nor in the hall. */
export const unboundIn = ({ entries }: Ledger): MemberId[] =>
  Array.from(entries.keys()).filter((member) => entries.get(member)?.channel === null)
