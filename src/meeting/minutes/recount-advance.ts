import type { MinutesFacts, MinutesPoll } from './facts.ts'

/** Whether each vote in advance that a counted question held is accounted for once, and is of somebody who cast one. */
export function isAdvanceRight(
  { rules, advanceVoters = [], incidents = [] }: MinutesFacts,
  { advance, decision, votes }: MinutesPoll,
): boolean {
  const { voters = [], lapsed = [], replaced = [] } = advance ?? {}
  const all = [...voters, ...lapsed, ...replaced]
  if (all.length !== (decision?.census.advanceVotes?.held ?? 0)) return false
  const told = incidents.flatMap((one) =>
    one.type === 'advanceLeftOut' && one.number === decision?.number ? [one] : [],
  )
  const leftOut = new Set(told.flatMap(({ members }) => members))
  const withVote = told.flatMap(({ members, cause }) => (cause === 'noVote' ? [] : members))
  // Earlier releases left votes out without an incident.
  if (told.length > 0 && withVote.length !== (decision?.census.advanceVotes?.leftOut ?? 0)) return false
  if (all.some((id) => leftOut.has(id))) return false
  if (all.length === 0) return true
  const [known, voted] = [new Set(advanceVoters.map(({ id }) => id)), new Set(votes?.map(({ id }) => id))]
  return (
    rules.advance !== undefined &&
    decision?.mode !== 'secret' &&
    (decision?.manner ?? 'hands') === 'hands' &&
    all.every((id) => known.delete(id)) &&
    voters.every((id) => voted.has(id)) &&
    !lapsed.some((id) => voted.has(id))
  )
}

/** Whether the record names those whose votes in advance count. `during` are the question's system lines. */
export function isAdvanceTold(
  { advance, decision, electors = [] }: MinutesPoll,
  during: readonly string[],
): boolean {
  const start = `Question ${decision?.number}: votes in advance that count: `
  const named = during.flatMap((text) => (text.startsWith(start) ? [text.slice(start.length)] : []))
  const names = new Map(electors.map(({ id, name }) => [id, name]))
  return named.join(', ') === (advance?.voters ?? []).map((id) => names.get(id)).join(', ')
}
