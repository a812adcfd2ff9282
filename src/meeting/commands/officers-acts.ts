// Compares each command's write with the meeting before it, so that the same commit records what it does to others' votes.

import { inShares, millionths } from '../../counting/shares.ts'
import { isOrganiser } from '../../secretariat/organiser-id.ts'
import type { Happening, Represented } from '../incidents/kinds.ts'
import type { Change } from '../model/change.ts'
import type { MemberId } from '../model/member.ts'
import { type Attendee, type InAssembly, isInAssembly, type Meeting } from '../model/view.ts'
import type { RollWrite, Write } from '../model/writes.ts'
import { paperName } from '../parts/agenda/candidates.ts'
import { itemOf } from '../parts/agenda/items.ts'
import type { Item } from '../parts/agenda/types.ts'
import { nameIn } from '../voting/names.ts'
import { isVoteless } from '../voting/roll.ts'
import { proxiesOf } from '../voting/sleepers.ts'
import { stakesOfDelegate } from '../voting/substitution.ts'
import { weightOf } from '../voting/weights.ts'
import { changedHallVotes, countActs } from './count-acts.ts'

/** `meeting` is as it was before the write. */
type Finder = (meeting: InAssembly, write: Write, by: string) => Happening[]

const memberIn = (meeting: InAssembly, member: MemberId): { member: MemberId; name: string } => ({
  member,
  name: nameIn(meeting, member) ?? '',
})

/** Whoever shuts out the holder of proxies takes those votes too. */
function representedBy(meeting: InAssembly, holder: MemberId): Represented {
  const principals = proxiesOf(meeting, holder)
  if (principals.length === 0) return {}
  return {
    members: [holder, ...principals],
    represented: principals.map((principal) => memberIn(meeting, principal).name),
  }
}

/** Somebody who is marked as gone has left by themselves. */
const removals: Finder = (meeting, { depart = [], ban, acts = [] }, by) =>
  depart.flatMap((member): Happening[] => {
    if (acts.some((act) => act.kind === 'markedGone' && act.member === member)) return []
    const { roll } = meeting.assembly
    const held = representedBy(meeting, member)
    const isVoter = roll === null || (roll.has(member) && !isVoteless(roll, member))
    if (isOrganiser(member) || (!isVoter && !held.members)) return []
    return [{ type: 'removed', ...memberIn(meeting, member), by, isFinal: ban?.member === member, ...held }]
  })

/** A proxy against the rules has its own incident, as has a substitution. One that comes back with an undone check-in is as it was. */
const proxies: Finder = (meeting, { assembly: write, parts }, by) =>
  (write?.mandates ?? []).flatMap(({ principal, holder, exception, source, by: author }): Happening[] => {
    const { mandates, resting } = meeting.assembly
    const before = mandates.get(principal) ?? resting.get(principal)
    const isByOfficer = source === 'chair' && author !== 0
    if (!isByOfficer || exception || parts?.hall || write?.roll) return []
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

function substitution(
  meeting: InAssembly,
  { member: substitute, name }: RollWrite,
  delegate: MemberId,
  by: string,
): Happening {
  const { roll } = meeting.assembly
  const { isPresent, proxies: ended, answered } = stakesOfDelegate(meeting, meeting.assembly, delegate)
  const own = ended.find(({ principal }) => principal === delegate)
  const held = ended.filter((mandate) => mandate !== own)
  // A substitute has a place only until its delegate is back.
  const isHandedBack = roll?.get(delegate)?.place === substitute
  return {
    type: 'substituted',
    ...memberIn(meeting, delegate),
    by,
    substitute,
    substituteName: name,
    isContested: !isHandedBack && (isPresent || own !== undefined),
    members: [delegate, ...held.map(({ principal }) => principal), ...(own ? [own.holder] : [])],
    ...(held.length > 0 && { represented: held.map(({ principalName }) => principalName) }),
    ...(own && { holder: own.holderName }),
    ...(answered.length > 0 && {
      answered: answered.map(({ title }) => title),
      items: answered.map(({ id }) => id),
    }),
  }
}

const rights: Finder = (meeting, { assembly: write }, by) => {
  if (!write?.roll) return []
  const { member, name, entitled: isEntitled, reason, replaces } = write.roll
  if (replaces !== undefined) return [substitution(meeting, write.roll, replaces, by)]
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
  ((write.parts?.agenda ?? write.assembly?.outcome) ? meeting.assembly.parts.agenda : []).flatMap((item) => {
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

const finders: readonly Finder[] = [removals, changedHallVotes, proxies, rights, shares, candidacies]

/** An officer may give up their own vote or candidacy like any member, but not raise their own weight unseen. */
function isOwnAct(incident: Happening, { id, ownMember }: Attendee): boolean {
  if (incident.type !== 'proxyRecorded' && incident.type !== 'candidacyEnded') return false
  return incident.member === id || incident.member === ownMember
}

/** Adds a command's acts and incidents to its change. A meeting without rules has no minutes, and so has neither. */
export function withActs(meeting: Meeting, by: Attendee, { write, facts }: Change): Change {
  if (!isInAssembly(meeting)) return { write, facts }
  const ofCommand = finders
    .flatMap((find) => find(meeting, write, by.name))
    .filter((incident) => !isOwnAct(incident, by))
    .map((incident) => ({ ...incident, ids: { byId: by.id } }))
  const incidents = [...(write.incidents ?? []), ...ofCommand]
  const found = [...(write.acts ?? []), ...countActs(meeting, write)]
  const acts = found.map((act) => (act.by === undefined ? { ...act, by: by.name, byId: by.id } : act))
  return {
    write: {
      ...write,
      ...(incidents.length > 0 && { incidents }),
      ...(acts.length > 0 && { acts }),
      // Only the store knows the agenda of the opening, so it finds how a question differs.
      ...(write.openPoll?.assembly && { putBy: by.name }),
    },
    facts,
  }
}
