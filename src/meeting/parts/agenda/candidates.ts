import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { findFew, isEntitled } from '../../voting/roll.ts'
import { foldText } from '../../model/fields.ts'
import { maxNames } from '../../voting/marks.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { maxAnswer } from '../../voting/poll-fields.ts'
import { notPermitted, refuse } from '../../model/rejections.ts'
import type { MemberId } from '../../model/member.ts'
import type { Candidate, NomineeAct } from './data.ts'
import { isOn, itemOf, noItem, underVote } from './items.ts'
import type { ActOnItem, Agenda, CandidateCommand, Item } from './types.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import { isOrganiser } from '../../../secretariat/organiser-id.ts'

type Candidates = readonly Candidate[]
/** `hasNamesake`: another member has the same name. */
type Person = Pick<Candidate, 'user' | 'name'> & { hasNamesake: boolean }

const noElection = refuse('noElection')
const noMember = refuse('noMember')
const sameName = refuse('sameName')
const closed = refuse('nominationsClosed')
const tooMany = refuse('tooManyCandidates', { max: maxNames })

/**
 * Compares ids if both have one, else names: a person who was typed in by name may join later. A name that several
 * members share stands for none of them.
 */
const isSame = (one: Candidate, person: Person): boolean =>
  one.user === person.user
    ? one.user !== null || one.name === person.name
    : (one.user === null || person.user === null) && one.name === person.name && !person.hasNamesake

/** Adds a nominee or standing candidate. Returns the same list if nothing changes. */
function withCandidate(candidates: Candidates, person: Person, stands: boolean): Candidates | Rejection {
  const known = candidates.find((one) => isSame(one, person))
  if (known && (known.stands || !stands)) return candidates
  // Equal names could not be told apart on the ballot paper.
  if (!known && candidates.some(({ name }) => name === person.name)) return sameName
  // Nominees are counted separately, so that they cannot crowd out people who want to stand.
  if (candidates.filter((one) => one.stands === stands).length >= maxNames) return tooMany
  const candidate = { user: person.user ?? known?.user ?? null, name: known?.name ?? person.name, stands }
  return known ? candidates.map((one) => (one === known ? candidate : one)) : [...candidates, candidate]
}

/** Lets these people stand at an item, beside its candidates. */
export function withStanding(
  agenda: Agenda | Rejection,
  id: number | undefined,
  people: Candidates = [],
): Agenda | Rejection {
  if (isRejection(agenda) || people.length === 0) return agenda
  const item = itemOf(agenda, id ?? null)
  if (item?.kind !== 'election') return noElection
  let candidates: Candidates = item.candidates
  for (const person of people) {
    const more = withCandidate(candidates, { ...person, hasNamesake: false }, true)
    if (isRejection(more)) return more
    candidates = more
  }
  return agenda.map((one) => (one === item ? { ...one, candidates } : one))
}

/** A member's name as it fits on a ballot paper. */
export function paperName(name: string): string {
  const letters = Array.from(foldText(name))
  return (letters.length > maxAnswer ? [...letters.slice(0, maxAnswer - 1), '…'] : letters).join('')
}

/** Returns the item if its candidates can be changed now, otherwise a rejection. */
function electionIn({ assembly, state, poll }: InAssembly, id: number): Item | Rejection {
  const item = itemOf(assembly.parts.agenda, id)
  if (!item || !isOn(item)) return noItem
  const isToCome = item.kind === 'election' && item.state !== 'done'
  if (!isToCome || state === 'finished' || state === 'closed') return noElection
  return poll?.item === id ? underVote : item
}

const isVoter = ({ roll }: InAssembly['assembly'], member: MemberId): boolean =>
  !!roll && isEntitled(roll, member)

/** Finds those whom a member could nominate: who is present, and for a voter who is absent too. */
export function findNominees(
  meeting: InAssembly,
  member: MemberId,
  search: string,
): ReturnType<typeof findFew> | Rejection {
  const { assembly, attendees } = meeting
  if (assembly.parts.agenda.every(({ id }) => isRejection(electionIn(meeting, id)))) return noElection
  return findFew([...attendees, ...((isVoter(assembly, member) && assembly.roll) || [])], search)
}

/** Voters may also name absent members. Chairs and secretaries (`atDesk`) may name those, and non-members. */
function personIn(
  { assembly, attendees }: InAssembly,
  by: Attendee,
  { user, name }: CandidateCommand,
  { atDesk, candidates }: { atDesk: boolean; candidates: Candidates },
): Person | Rejection {
  const personOf = (user: MemberId | null, name: string): Person => {
    // Going through a large roll is slow, and only matters if somebody with this name is listed otherwise.
    if (!candidates.some((one) => one.name === name && one.user !== user))
      return { user, name, hasNamesake: false }
    const members = new Map<MemberId, { name: string }>([...(assembly.roll ?? []), ...attendees])
    const namesakes = Array.from(members.values()).filter((one) => paperName(one.name) === name)
    return { user, name, hasNamesake: namesakes.length > 1 }
  }
  if (user === null && name !== null) return atDesk ? personOf(user, name) : notPermitted
  const id = user ?? by.id
  const known = candidates.find((one) => one.user === id)
  const found =
    known ?? attendees.get(id) ?? (atDesk || isVoter(assembly, by.id) ? assembly.roll?.get(id) : undefined)
  return found && !isOrganiser(id) ? personOf(id, paperName(found.name)) : noMember
}

/** Whoever has answered their election stays listed, since the item's outcome depends on that answer. */
const without = (candidates: Candidates, person: Person): Candidates =>
  candidates.some((one) => isSame(one, person) && one.accepts === undefined)
    ? candidates.filter((one) => !isSame(one, person))
    : candidates

type Backers = Pick<NomineeAct, 'proposer' | 'seconder'>

/** A member proposes whom they nominate. The desk only takes down what others say, so it names them or nobody. */
function backersIn({ type, proposer, seconder }: CandidateCommand, by: Attendee, atDesk: boolean): Backers {
  if (atDesk) return { ...(proposer && { proposer }), ...(seconder && { seconder }) }
  return type === 'nominate' ? { proposer: by.name } : {}
}

const backerLines = (
  { proposer, seconder }: Backers,
  named: { by: string; name: string; item: string },
): SystemLine[] => [
  ...(proposer ? [systemLine('proposerRecorded', { ...named, backer: proposer })] : []),
  ...(seconder ? [systemLine('seconderRecorded', { ...named, backer: seconder })] : []),
]

/**
 * Nominates somebody, or records whether they stand; only standing candidates are on the paper. Anybody may nominate an
 * attendee and answer for themselves. Chairs and secretaries (`atDesk`) may also answer for others.
 */
export function changeCandidates(
  meeting: InAssembly,
  by: Attendee,
  command: CandidateCommand,
  atDesk: boolean,
): { agenda: Agenda; lines: SystemLine[]; acts: ActOnItem[] } | Rejection {
  const { agenda } = meeting.assembly.parts
  const item = electionIn(meeting, command.item)
  if (isRejection(item)) return item
  const { candidates, label } = item
  const person = personIn(meeting, by, command, { atDesk, candidates })
  if (isRejection(person)) return person
  const isOwn = person.user === by.id
  if (command.type === 'stand' && !isOwn && !atDesk) return notPermitted
  const leaves = command.type === 'stand' && !command.accept
  if (item.closed && !atDesk && !leaves && !candidates.some((one) => isSame(one, person))) return closed
  // Nominating oneself counts as accepting, unless the desk takes down that another has done it.
  const backers = backersIn(command, by, atDesk)
  const typed = atDesk ? backerLines(backers, { by: by.name, name: person.name, item: label }) : []
  const stands = command.type === 'stand' || (isOwn && typed.length === 0)
  const after = leaves ? without(candidates, person) : withCandidate(candidates, person, stands)
  if (isRejection(after)) return after
  if (after === candidates && typed.length === 0) return { agenda, lines: [], acts: [] }
  const named = { name: person.name, item: label }
  const answer = leaves ? 'declines' : 'stands'
  const line =
    isOwn && stands
      ? systemLine(answer, named)
      : systemLine(stands ? `${answer}Recorded` : 'nominated', { by: by.name, ...named })
  const isTold = after !== candidates && (stands || typed.length === 0)
  const known = candidates.find((one) => isSame(one, person))
  const leaving = known?.stands ? 'withdrew' : 'declined'
  const act: NomineeAct = {
    type: leaves ? leaving : stands ? 'stood' : 'nominated',
    by: by.name,
    name: person.name,
    ...(isOwn && { isOwn }),
    ...((atDesk || !isOwn) && backers),
  }
  return {
    acts: [
      {
        item: item.id,
        member: person.user ?? known?.user ?? null,
        act,
        isPlanning: leaves && !isOwn && meeting.state === 'pending',
      },
    ],
    agenda: agenda.map((one) => (one === item ? { ...one, candidates: after } : one)),
    // Planning before the opening is not recorded.
    lines: meeting.state === 'open' ? [...typed, ...(isTold ? [line] : [])] : [],
  }
}
