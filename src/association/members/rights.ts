// Whose vote and groups an import changes.
import { groupsIn } from '../list/groups.ts'
import type { Listed } from '../list/types.ts'
import { type RightsChange, someOf } from './data.ts'
import { isInvited, type Known, type Plan } from './match.ts'

type Person = Known | Listed

const isMember = (one: Person, today: string): boolean => isInvited(one) && (one.left ?? today) >= today

const mayVote = (one: Person, today: string): boolean =>
  one.entitled && isMember(one, today) && (one.joined ?? today) <= today

/** A voter whose share becomes 0, or whose link ends with their address or account, has a vote only in name. */
const isCutOff = (before: Person, after: Person): boolean =>
  (before.weight !== '0' && after.weight === '0') ||
  (Boolean(before.email) && after.email === null) ||
  (Boolean(before.account) && after.account === null)

type Names = { gaining: string[]; losing: string[] }

export function compareRights(members: readonly Known[], plan: Plan, today: string): RightsChange {
  const vote: Names = { gaining: [], losing: [] }
  const groups = new Map<string, Names>()
  const membersBefore = members.filter((one) => isMember(one, today)).length
  const counts = { members: membersBefore, dropped: 0 }
  const namesFor = (group: string): Names => {
    const names = groups.get(group) ?? { gaining: [], losing: [] }
    groups.set(group, names)
    return names
  }
  function compare(before: Person | null, after: Person): void {
    const wasMember = before !== null && isMember(before, today)
    const staysMember = isMember(after, today)
    const hadVote = before !== null && mayVote(before, today)
    const hasVote = mayVote(after, today)
    counts.members += Number(staysMember) - Number(wasMember)
    // This also counts a member whose day of joining lies ahead, since a day that an earlier release stored may not delay their vote.
    const losesRight = wasMember && before.entitled && (!after.entitled || isCutOff(before, after))
    if ((wasMember && !staysMember) || (hadVote && !hasVote) || losesRight) counts.dropped++
    if (hadVote !== hasVote) vote[hasVote ? 'gaining' : 'losing'].push(after.name)
    const had = wasMember ? groupsIn(before.groups) : []
    const has = staysMember ? groupsIn(after.groups) : []
    for (const group of had) if (!has.includes(group)) namesFor(group).losing.push(after.name)
    for (const group of has) if (!had.includes(group)) namesFor(group).gaining.push(after.name)
  }
  for (const { before, after } of [...plan.changed, ...plan.gone, ...plan.freed]) compare(before, after)
  for (const added of plan.added) compare(null, added)
  return {
    ...counts,
    membersBefore,
    voters: members.filter((one) => mayVote(one, today)).length + vote.gaining.length - vote.losing.length,
    gaining: someOf(vote.gaining),
    losing: someOf(vote.losing),
    groups: Array.from(groups, ([name, { gaining, losing }]) => ({
      name,
      gaining: someOf(gaining),
      losing: someOf(losing),
    })),
  }
}

/** Says why an import is refused, or returns null. `maxGone` is a number, a percentage, or null for the usual limit. */
export function tooManyGone(
  { dropped, membersBefore }: RightsChange,
  maxGone: string | null,
  setting: string,
): string | null {
  const allowed = maxGone ?? (membersBefore < 10 ? '1' : '10%')
  const limit = allowed.endsWith('%') ? (Number.parseInt(allowed) * membersBefore) / 100 : Number(allowed)
  if (dropped <= limit) return null
  return `${dropped} of ${membersBefore} members would lose their vote or be gone, and ${setting} allows ${allowed}`
}
