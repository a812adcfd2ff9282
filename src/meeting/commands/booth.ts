// What the booth's connection may do, and what it is told (docs/clients/hall-protocol.md, The booth).

import type { VisitData } from '../assembly/data.ts'
import { votesIn } from '../assembly/frames.ts'
import { boothVoters, drawsAtBooth, isAtBooth } from '../parts/booth/voters.ts'
import type { Fact } from '../model/facts.ts'
import type { MemberId } from '../model/member.ts'
import { questionOf } from '../model/poll.ts'
import type { Telling } from '../model/telling.ts'
import { type Attendee, type InAssembly, isInAssembly, type Meeting } from '../model/view.ts'
import { eventFrame } from './protocol.ts'
import { nameIn } from '../voting/names.ts'
import type { CommandJob } from './jobs.ts'

/** The member for whom a booth acts, without any of their offices. */
export const actingAs = (meeting: Meeting, id: MemberId): Attendee => ({
  ...{ id, name: nameIn(meeting, id) ?? '', color: '', admin: false, proxyName: null, key: null, remote: '' },
  ...{ presence: { type: 'away', until: 0 }, revision: 0 },
})

/** Whether a booth may give this command. It has three, whoever sits there. */
export function mayBooth(meeting: Meeting, { booth, member, command }: CommandJob): boolean {
  if (!isInAssembly(meeting) || booth !== meeting.assembly.parts.booth.key) return false
  if (command.type === 'vote') return isAtBooth(meeting, member)
  if (command.type === 'ballot') return command.command.type === 'drawPaper' && drawsAtBooth(meeting, member)
  return command.type === 'part' && command.wire === 'leavebooth'
}

function visitIn(meeting: InAssembly): VisitData {
  const question = questionOf(meeting.poll)
  if (!question) return { poll: null, member: null, votes: [], toDraw: [] }
  const { at, cast = [] } = meeting.assembly.parts.booth
  const votesOf = votesIn(meeting, question)
  const drawing = question.secret?.phase === 'papers' ? boothVoters(meeting) : []
  return {
    poll: question.id,
    member: at === null ? null : { id: at, name: nameIn(meeting, at) ?? '' },
    votes:
      at === null
        ? []
        : votesOf(at).votes.map((vote) => (cast.includes(vote.for) ? vote : { ...vote, answer: null })),
    toDraw: drawing
      .filter((person) => drawsAtBooth(meeting, person))
      .flatMap((person) =>
        votesOf(person).votes.flatMap((vote) =>
          vote.state === 'open'
            ? [{ for: vote.for, as: person, ...(vote.papers && { papers: vote.papers }) }]
            : [],
        ),
      ),
  }
}

export const visitFrame = (meeting: InAssembly): Buffer => eventFrame('visit', visitIn(meeting))

/** Most facts of a large meeting are the lines, votes and papers of others. */
function concernsBooth({ assembly, poll }: InAssembly, fact: Fact): boolean {
  const { hall } = assembly.parts
  const isOfBooth = ({ member, by = member }: { member: MemberId; by?: MemberId }): boolean =>
    [member, by, assembly.mandates.get(member)?.holder ?? member].some((one) => hall.get(one) === 'booth')
  if (fact.type === 'pollEnded') return true
  if (!poll || fact.type === 'said' || fact.type === 'commandsDone' || fact.type === 'followed') return false
  if (fact.type === 'voted') return fact.votes.some(isOfBooth)
  if (fact.type !== 'assembly') return true
  const { fact: inner } = fact
  return inner.type === 'paperDrawn' ? isOfBooth(inner.paper) : inner.type !== 'ballotsCast'
}

/** Tells the booth who is there, and which papers it should draw. A null fact means a reload. */
export function tellBooth(meeting: Meeting, fact: Fact | null): Telling[] {
  if (!isInAssembly(meeting) || meeting.assembly.parts.booth.key === null) return []
  if (fact && !concernsBooth(meeting, fact)) return []
  return [{ type: 'all', to: 'booth', stock: null, v1: visitFrame(meeting) }]
}
