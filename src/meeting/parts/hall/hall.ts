import { readFields } from '../../../hub/json.ts'
import type { Part } from '../../model/part.ts'
import { decideByHand } from './by-hand.ts'
import { changeVote, decideCount, withVoters } from './count.ts'
import { checkIn, checkOut } from './door.ts'
import { greetInHall, tellHall } from './frames.ts'
import { admitLate } from './late.ts'
import { undoCheckIn } from './mistake.ts'
import { Assent, ByHand, CheckIn, ConfirmCount, EnterCount } from './protocol.ts'
import { newOnPaper } from '../../voting/right.ts'
import { enterHall } from '../../voting/ledger.ts'

/** Who is present in the hall, and the votes that are cast there without a device. */
export const hall: Part<'hall'> = {
  commands: {
    checkin: { for: 'usher', read: (json) => readFields(CheckIn, json) },
    byhand: { for: 'chair', read: (json) => readFields(ByHand, json) },
    papercount: { for: 'teller', read: (json) => readFields(EnterCount, json) },
    confirmcount: { for: 'teller', read: (json) => readFields(ConfirmCount, json) },
    adopt: { for: 'chair', read: (json) => readFields(Assent, json) },
    object: { for: 'everybody', read: (json) => readFields(Assent, json) },
  },
  decide(meeting, by, command, now) {
    if (command.type === 'byhand') return decideByHand(meeting, by, command, now)
    return command.type === 'checkin'
      ? (undoCheckIn(meeting, by, command, now) ?? checkIn(meeting, by, command, now))
      : decideCount(meeting, by, command)
  },
  build: (stored = []) => new Map(stored),
  pack: (state) => Array.from(state).sort(([one], [other]) => one - other),
  apply(meeting, whole, now) {
    if (whole.type !== 'part' || whole.part !== 'hall') return
    const { assembly, poll } = meeting
    const { fact } = whole
    if (fact.type === 'checkedIn') {
      if (!assembly.isFixed) assembly.revision = ++meeting.revision
      if (fact.way) assembly.parts.hall.set(fact.member, fact.way)
      else assembly.parts.hall.delete(fact.member)
    } else if (poll) {
      enterHall(poll, fact.vote)
      // They may have been the last for whose ballots the urn was waiting.
      if (poll.secret && fact.added.length > 0) poll.completeAt = now
    }
  },
  due(meeting) {
    const { poll, banned } = meeting
    const expelled = banned.size > 0 && checkOut(meeting, banned)
    if (expelled) return { at: -Infinity, change: () => expelled }
    const admitted = admitLate(meeting)
    if (admitted) return { at: -Infinity, change: () => admitted }
    const added = poll ? newOnPaper(meeting, poll) : []
    if (!poll || added.length === 0) return null
    const vote = withVoters(meeting, poll, added)
    const members = added.map(([member]) => member)
    return { at: -Infinity, change: () => changeVote(poll.id, vote, [], members) }
  },
  tell: tellHall,
  greet: greetInHall,
}
