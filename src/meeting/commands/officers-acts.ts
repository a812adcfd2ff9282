// Finds what a command's change does to other members' votes, so that the same commit records it.

import { inShares, millionths } from '../../counting/shares.ts'
import type { Happening, Represented } from '../incidents/kinds.ts'
import type { Change } from '../model/change.ts'
import type { MemberId } from '../model/member.ts'
import { questionOf } from '../model/poll.ts'
import { type CommandName, type Touch, touchesOf } from '../model/touches.ts'
import { type Attendee, type InAssembly, isInAssembly, type Meeting } from '../model/view.ts'
import type { Write } from '../model/writes.ts'
import { paperName } from '../parts/agenda/candidates.ts'
import { itemOf } from '../parts/agenda/items.ts'
import type { Item } from '../parts/agenda/types.ts'
import { enteredByName } from '../parts/hall/count.ts'
import type { HallVote } from '../voting/data.ts'
import { hallVoteOf } from '../voting/ledger.ts'
import { nameIn } from '../voting/names.ts'
import { isVoteless } from '../voting/roll.ts'
import { weightOf } from '../voting/weights.ts'
import type { Command, V1Command } from './commands.ts'

/** `meeting` is as it was before the write. */
type Finder = (meeting: InAssembly, write: Write, by: string) => Happening[]

const memberIn = (meeting: InAssembly, member: MemberId): { member: MemberId; name: string } => ({
  member,
  name: nameIn(meeting, member) ?? '',
})

/** Whoever shuts out the holder of proxies takes those votes too. */
function representedBy(meeting: InAssembly, holder: MemberId): Represented {
  const { mandates, valid } = meeting.assembly
  const principals = mandates.heldBy(holder).filter((principal) => valid.has(principal))
  if (principals.length === 0) return {}
  return {
    members: [holder, ...principals],
    represented: principals.map((principal) => memberIn(meeting, principal).name),
  }
}

const removals: Finder = (meeting, { depart = [], ban }, by) =>
  depart.flatMap((member): Happening[] => {
    const { roll } = meeting.assembly
    const held = representedBy(meeting, member)
    const isVoter = roll === null || (roll.has(member) && !isVoteless(roll, member))
    if (!isVoter && !held.members) return []
    return [{ type: 'removed', ...memberIn(meeting, member), by, isFinal: ban?.member === member, ...held }]
  })

const canStillCount = ({ voters, undone, omitted, confirmedBy }: HallVote, member: MemberId): boolean =>
  member in voters && !undone?.includes(member) && !(confirmedBy !== undefined && omitted?.includes(member))

/** A vote that officers could see goes when its check-in is undone, or a count without it is confirmed. */
const droppedVotes: Finder = (meeting, { parts }, by) => {
  const question = questionOf(meeting.poll)
  const after = parts?.hall?.findLast((write) => 'vote' in write)?.vote
  if (!question?.hall || !after) return []
  const { number } = question
  const before = hallVoteOf(question)
  return enteredByName(before)
    .filter((member) => canStillCount(before, member) && !canStillCount(after, member))
    .map((member) => ({ type: 'enteredVoteDropped', ...memberIn(meeting, member), by, number }))
}

/** A proxy against the rules has its own incident. */
const proxies: Finder = (meeting, { assembly: write }, by) =>
  (write?.mandates ?? []).flatMap(({ principal, holder, exception }): Happening[] => {
    const { mandates, resting } = meeting.assembly
    const before = mandates.get(principal) ?? resting.get(principal)
    if (exception) return []
    return [
      {
        type: 'proxyRecorded',
        member: principal,
        name: before?.principalName ?? memberIn(meeting, principal).name,
        by,
        holder: holder === null ? (before?.holderName ?? '') : memberIn(meeting, holder).name,
        how: holder === null ? 'ended' : before ? 'moved' : 'entered',
        ...(meeting.state === 'pending' && { isBeforeOpening: true }),
      },
    ]
  })

const rights: Finder = (meeting, { assembly: write }, by) => {
  if (!write?.roll) return []
  const { member, name, entitled: isEntitled, reason } = write.roll
  const losesProxies = !isEntitled && !meeting.assembly.rules.mandates.guests
  return [
    {
      type: 'rightChanged',
      ...{ member, name, by, isEntitled, reason },
      ...(losesProxies && representedBy(meeting, member)),
    },
  ]
}

const shares: Finder = (meeting, { assembly: write }, by) =>
  (write?.weights?.given ?? []).flatMap(({ user, weight }): Happening[] => {
    const [before, after] = [inShares(weightOf(meeting.assembly.roll, user)), inShares(millionths(weight))]
    return before === after ? [] : [{ type: 'weightChanged', ...memberIn(meeting, user), by, before, after }]
  })

/** A name that was only typed stands for the one member who has it. */
function memberNamed({ assembly }: InAssembly, { candidates }: Item, name: string): MemberId | null {
  const known = candidates.find((one) => one.name === name)?.user ?? null
  if (known !== null) return known
  const [first, second] = Array.from(assembly.roll ?? []).filter(([, one]) => paperName(one.name) === name)
  return first && !second ? first[0] : null
}

/** The names that a write takes out of the last count's tie. They need not be candidates of its item. */
function leavingTie({ result }: InAssembly, { assembly: write }: Write, item: Item): string[] {
  if (result?.item !== item.id) return []
  const earlier = result.outcome?.election?.stoodDown ?? []
  const all = write?.outcome?.outcome.election?.stoodDown ?? []
  return all.slice(earlier.length).flatMap((index) => result.answers[index] ?? [])
}

const candidacies: Finder = (meeting, write, by) =>
  meeting.assembly.parts.agenda.flatMap((item) => {
    const versions = write.parts?.agenda?.flatMap(({ items }) => itemOf(items, item.id) ?? [])
    const { candidates: now } = versions?.at(-1) ?? item
    const gone = item.candidates.filter(({ name, stands }) => stands && !now.some((one) => one.name === name))
    const withdrawn = new Set([...gone.map(({ name }) => name), ...leavingTie(meeting, write, item)])
    const declining = ({ candidates }: Pick<Item, 'candidates'>): string[] =>
      candidates.flatMap(({ name, accepts }) => (accepts === false ? name : []))
    const declined = declining({ candidates: now }).filter((name) => !declining(item).includes(name))
    return [...withdrawn, ...declined].map((name): Happening => ({
      type: 'candidacyEnded',
      ...{ item: item.id, question: item.title, member: memberNamed(meeting, item, name), name, by },
      how: withdrawn.has(name) ? 'withdrawn' : 'declined',
    }))
  })

/** Only the store knows the agenda of the opening, so it finds how a question differs. */
const finders: Readonly<Record<Touch, Finder>> = {
  attendance: (meeting, write, by) => [...removals(meeting, write, by), ...droppedVotes(meeting, write, by)],
  proxy: proxies,
  right: rights,
  shares,
  candidacy: candidacies,
  question: () => [],
}

function nameOf(command: Command | V1Command): CommandName {
  if (command.type === 'part') return command.wire
  return command.type === 'assembly' || command.type === 'ballot' ? command.command.type : command.type
}

/** An officer may give up their own vote or candidacy like any member, but not raise their own weight unseen. */
function isOwnAct(incident: Happening, { id, ownMember }: Attendee): boolean {
  if (incident.type !== 'proxyRecorded' && incident.type !== 'candidacyEnded') return false
  return incident.member === id || incident.member === ownMember
}

/** Adds a command's incidents to its change. A meeting without rules has no minutes, and so no incidents. */
export function withIncidents(
  meeting: Meeting,
  by: Attendee,
  command: Command | V1Command,
  { write, facts }: Change,
): Change {
  if (!isInAssembly(meeting)) return { write, facts }
  const touches = touchesOf(nameOf(command))
  const incidents = touches
    .flatMap((touch) => finders[touch](meeting, write, by.name))
    .filter((incident) => !isOwnAct(incident, by))
  const isPut = touches.includes('question') && write.openPoll?.assembly !== undefined
  return {
    write: { ...write, ...(incidents.length > 0 && { incidents }), ...(isPut && { putBy: by.name }) },
    facts,
  }
}
