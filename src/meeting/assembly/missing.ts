import { nameIn } from '../voting/names.ts'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import type { MissingData } from './data.ts'
import { questionOf } from '../model/poll.ts'
import { mayReturn, rightTo } from '../voting/right.ts'
import { unboundIn } from '../voting/ledger.ts'

const maxListed = 30

/**
 * Whose votes the question under way still lacks; in a secret vote, whose papers are not drawn. Once its ballot box is
 * open nobody knows who has voted, so nobody is listed.
 */
export function missingIn(meeting: Meeting): MissingData | null {
  const { assembly, attendees } = meeting
  const poll = questionOf(meeting.poll)
  if (!poll || !assembly) return null
  const nameOf = (member: MemberId): string => nameIn(meeting, member) ?? ''
  const connectionOf = (member: MemberId): 'here' | 'lost' | 'left' | 'booth' => {
    const presence = attendees.get(member)?.presence.type
    if (presence !== 'here' && assembly.parts.hall.get(member) === 'booth') return 'booth'
    if (presence) return presence === 'here' ? 'here' : 'lost'
    return mayReturn(meeting, poll, member) ? 'lost' : 'left'
  }
  const missing = (
    (poll.secret?.phase ?? 'papers') === 'papers' ? [...unboundIn(poll.ledger), ...(poll.expected ?? [])] : []
  ).map((id) => {
    const { voter } = rightTo(meeting, poll, id)
    const holder = voter === id ? undefined : (voter ?? assembly.valid.get(id)?.holder)
    const own = connectionOf(id)
    // A holder who is gone explains the missing vote only if its owner did not lose the connection themselves.
    return holder === undefined || (voter === null && own === 'lost')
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
