import { nameIn } from '../voting/names.ts'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import { peopleIn, standingOf } from '../voting/census.ts'
import type { MissingData } from './data.ts'
import { isInHall } from '../hall/voters.ts'

const maxListed = 30

/**
 * Whose votes the question under way still lacks; in a secret vote, whose papers are not drawn. Once its ballot box is
 * open nobody knows who has voted, so nobody is listed.
 */
export function missingIn(meeting: Meeting): MissingData | null {
  const { poll, assembly, attendees, departed } = meeting
  const question = poll?.assembly
  if (!poll || !question || !assembly) return null
  const { secret, electors } = question
  const people = peopleIn(meeting, question)
  const nameOf = (member: MemberId): string => nameIn(meeting, member) ?? ''
  const isMissing = (member: MemberId): boolean =>
    secret ? secret.phase === 'papers' && !secret.papers.has(member) : !poll.votes.has(member)
  const connectionOf = (member: MemberId): 'here' | 'lost' | 'left' => {
    const presence = attendees.get(member)?.presence.type
    if (presence) return presence === 'here' ? 'here' : 'lost'
    return (departed.get(member)?.lostAt ?? null) === null ? 'left' : 'lost'
  }
  const missing = Array.from(electors)
    .filter((member) => isMissing(member) && !isInHall(question, member))
    .map((id) => {
      const standing = standingOf(people, id)
      const holder = standing === 'present' ? undefined : (standing ?? assembly.valid.get(id)?.holder)
      const own = connectionOf(id)
      // A holder who is gone explains the missing vote only if its owner did not lose the connection themselves.
      return holder === undefined || (standing === null && own === 'lost')
        ? { id, name: nameOf(id), connection: own }
        : { id, name: nameOf(id), connection: connectionOf(holder), holder: nameOf(holder) }
    })
  const lost = missing.filter(({ connection }) => connection === 'lost')
  const others = missing.filter(({ connection }) => connection !== 'lost')
  return {
    poll: poll.id,
    count: missing.length,
    lost: lost.length,
    people: [...lost, ...others].slice(0, maxListed),
  }
}
