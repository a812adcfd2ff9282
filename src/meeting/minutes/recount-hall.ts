import type { Choice } from '../assembly/data.ts'
import type { Asked } from '../voting/method.ts'
import { isRanked } from '../voting/ranks.ts'
import { areTotals, isNamelessCount, namelessOf } from '../voting/totals.ts'
import { apartFrom } from '../parts/hall/together.ts'
import type { Read } from '../model/secret.ts'
import type { Totals } from '../voting/data.ts'
import { hasHandsBesideVotes } from './hall-totals.ts'
import type { MinutesPoll } from './facts.ts'
import { isNameless } from '../voting/secrecy.ts'

const askedIn = ({ answers, decision }: MinutesPoll): Asked => ({ answers, election: decision?.election })

/** How many votes could be cast in the hall. The recount holds the outcome's number against the electors. */
export const votersOf = ({ hall, decision, advance }: MinutesPoll): number =>
  decision?.manner
    ? (decision.outcome?.electors ?? 0) - (advance?.voters.length ?? 0)
    : (hall?.voters.length ?? 0)

/** The poll with the hall's own count, where the minutes have only that of all papers together. Null if there is none. */
export function withOwnCount(poll: MinutesPoll, online: readonly Read[]): MinutesPoll | null {
  const { hall, decision } = poll
  if (!hall?.together) return poll
  if (decision?.mode !== 'secret' || hall.totals || hall.rankings) return null
  const count = apartFrom(askedIn(poll), hall.together, online)
  return count && { ...poll, hall: { ...hall, ...count } }
}

/** Whether these can be the hands of those in the hall whose votes in advance do not count. None of them has another vote. */
function areHands(poll: MinutesPoll, totals: Totals): boolean {
  const inAdvance = new Set(poll.advance?.voters)
  const present = new Set(poll.hall?.voters.filter((id) => !inAdvance.has(id)))
  return (
    !isRanked(poll.decision?.election?.method) &&
    !poll.votes?.some(({ id = 0 }) => present.has(id)) &&
    totals.papers <= present.size &&
    areTotals(askedIn(poll), totals)
  )
}

/** The papers from the hall that name nobody; null if they cannot be right, or somebody may have voted both ways. */
export function namelessPapers(poll: MinutesPoll): (Choice | null)[] | null {
  const { hall, decision, electors = [], votes, ballots } = poll
  if (decision?.manner && votes?.length !== (poll.advance?.voters.length ?? 0)) return null
  if (!hall) return []
  const { voters, totals, rankings } = hall
  const onPaper = new Set(voters)
  if (electors.filter(({ id }) => onPaper.has(id)).length !== voters.length) return null
  if (ballots?.papers.some(({ id }) => onPaper.has(id))) return null
  const asked = askedIn(poll)
  if (totals && hasHandsBesideVotes(poll))
    return !rankings && areHands(poll, totals) ? namelessOf(asked, hall) : null
  if (!decision || !isNameless(decision)) return totals || rankings ? null : []
  return isNamelessCount(asked, { ...hall, invalid: 0 }, votersOf(poll)) ? namelessOf(asked, hall) : null
}
