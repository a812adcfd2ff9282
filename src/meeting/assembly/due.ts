import { isDeepStrictEqual } from 'node:util'
import type { Millis } from '../../hub/telling.ts'
import type { Assembly } from '../model/assembly.ts'
import { type Change, changeOf, both } from '../model/change.ts'
import { paceForAll } from '../model/pace.ts'
import type { Meeting } from '../model/view.ts'
import { urnDue, urnDueAt } from '../parts/ballot/rules.ts'
import { followChair } from './chair-proxies.ts'
import { recordCensus } from './commands.ts'
import { heldVotes } from '../voting/lines.ts'
import { endInvalid, storedMandates } from '../voting/mandate.ts'
import { dueInParts } from './parts.ts'
import { operatorsMandates, planOf } from './site.ts'
import { expelProxies } from './site-proxies.ts'
import { listLines, systemLine } from '../model/lines.ts'
import { changeVote, outdated } from '../parts/hall/count.ts'
import { hallVoteOf } from '../voting/ledger.ts'
import { forgetVisitors } from '../voting/sleepers.ts'

/** How long a change of quorum must last to be recorded. */
const steadyMs = 30_000
/** Attendance updates are at least this far apart. Quorum changes are sent at once. */
const tellEveryMs = 1000
/** Chairs get all mandates, about 140 bytes each. This delay per mandate limits that to 20 kB a second. */
const tellMandateMs = 7

/**
 * Returns the assembly's next automatic change, or null: reading the roll, recording the quorum, sending
 * clients the attendance, or giving latecomers a vote.
 */
export function assemblyDue(meeting: Meeting, now: Millis): Change | null {
  const { assembly, state, poll } = meeting
  if (!assembly || state === 'closed') return null
  const { roll, isFixed, census, recorded, crossedAt, standings, valid } = assembly
  const unsaid = operatorsMandates(assembly.unsaid)
  if (unsaid) return unsaid
  if (state === 'open' && !isFixed) {
    const planned = planOf({
      rules: assembly.rules,
      mandates: storedMandates(assembly),
      agenda: assembly.parts.agenda,
      office: assembly.parts.office,
      hall: Array.from(assembly.parts.hall),
    })
    return both(
      changeOf({ lines: [], assembly: { readRoll: 'fixed', planned } }),
      forgetVisitors(meeting, now),
    )
  }
  if (!roll || !census) return changeOf({ lines: [], assembly: { readRoll: 'forecast' } })
  const followed = followChair(meeting, assembly)
  if (followed) return followed
  if (state === 'open') {
    const ended = endInvalid(assembly)
    if (ended) return ended
    if (recorded === null) {
      // The rules may be newer than the last look at the site.
      const expelled = expelProxies(meeting, assembly)
      if (expelled) return expelled
      // Lines from before the opening are not in the permanent record.
      const held = listLines(heldVotes(valid.values()), (people) => systemLine('proxies', { people }))
      // A meeting whose state was set on the site lacks the line that begins its record, and so would get no minutes.
      const start = meeting.lacksOpening ? [systemLine('opened')] : []
      return recordCensus(census, [...start, systemLine('roll', { entitled: census.entitled }), ...held])
    }
    if (crossedAt !== null && crossedAt + steadyMs <= now) return recordCensus(census)
  }
  const tellAt = tellingTime(meeting, assembly)
  if (tellAt !== null && tellAt <= now) return changeOf({ lines: [] }, { type: 'counted', census })
  const mandatesAt = mandatesTime(assembly)
  if (mandatesAt !== null && mandatesAt <= now)
    return changeOf({ lines: [] }, { type: 'mandatesTold', holders: Array.from(assembly.untold) })
  const part = dueInParts(meeting)
  if (part && part.at <= now) return part.change()
  // Papers of a secret vote are given out before the first ballot is cast, and never after.
  const isLate = (poll?.secret?.phase ?? 'papers') !== 'papers'
  const late = isLate || (poll && now >= poll.endsAt) ? [] : Array.from(standings.late.values())
  if (late.length === 0 || !poll) return urnDue(meeting, now)
  const joined = changeOf(
    { lines: [], assembly: { electors: { poll: poll.id, people: late } } },
    { type: 'electorsJoined', members: late.map(({ member }) => member) },
  )
  return poll.manner && poll.hall?.entered
    ? both(joined, changeVote(poll.id, outdated(hallVoteOf(poll))))
    : joined
}

/** Returns when the next attendance update is due, or null if clients are up to date. */
function tellingTime({ attendees }: Meeting, { census, told, toldAt }: Assembly): Millis | null {
  if (!census) return null
  if (!told || told.quorate !== census.quorate) return -Infinity
  const isSame =
    told.present === census.present &&
    told.represented === census.represented &&
    told.advance === census.advance &&
    told.entitled === census.entitled &&
    told.needed === census.needed &&
    isDeepStrictEqual(told.shares, census.shares) &&
    told.call === census.call
  return isSame ? null : toldAt + Math.max(tellEveryMs, paceForAll(attendees.size))
}

/** Returns when the next mandate update is due, or null if holders and chairs are up to date. */
const mandatesTime = ({ mandates, untold, mandatesToldAt }: Assembly): Millis | null =>
  untold.size === 0 ? null : mandatesToldAt + Math.max(tellEveryMs, mandates.size * tellMandateMs)

/** Returns the time of the next automatic change, or null. */
export function assemblyNextDue(meeting: Meeting): Millis | null {
  const { assembly, state } = meeting
  if (!assembly || state === 'closed') return null
  const times = [
    tellingTime(meeting, assembly),
    mandatesTime(assembly),
    urnDueAt(meeting),
    dueInParts(meeting)?.at ?? null,
  ]
  if (state === 'open' && assembly.crossedAt !== null) times.push(assembly.crossedAt + steadyMs)
  const known = times.filter((time) => time !== null)
  return known.length === 0 ? null : Math.min(...known)
}
