// Twins are two stored members who look like one person, by the rule that joins the rows of a list.
import { groupsIn, groupsText } from '../list/groups.ts'
import { personalFields, PersonIndex } from '../list/same-person.ts'
import type { Known, Plan } from './match.ts'

export type Twins = readonly [Known, Known]

/** Whether an organiser has said that these are two people. */
export type AreTwoPeople = (one: Pick<Known, 'id'>, other: Pick<Known, 'id'>) => boolean

/** How much depends on each record, by its id. */
export type RecordUses = ReadonlyMap<number, number>

/** Records with shares are no twins: nothing tells a copy from an owner's second flat. */
export const hasOneVote = ({ weight }: Known): boolean => weight === '1'

export const isTwinOf = (one: Known, other: Known): boolean => findTwins([one, other], () => false).length > 0

export function findTwins(members: readonly Known[], areTwoPeople: AreTwoPeople): Twins[] {
  const found: Twins[] = []
  // Those who differ from the first of their kind may still be each other's twins.
  for (let waiting = members.filter(hasOneVote); waiting.length > 1;) {
    const index = new PersonIndex<{ member: Known }>()
    const different: Known[] = []
    for (const member of waiting) {
      const first = index.find(member)?.member
      if (!first) index.add({ member })
      else if (areTwoPeople(first, member)) different.push(member)
      else found.push([first, member])
    }
    waiting = different
  }
  return found
}

const rankOf = ({ entitled, isVoteless, isUnlisted }: Known): number =>
  entitled ? 3 : isUnlisted ? 0 : isVoteless ? 2 : 1

export const isBetterRecord = (one: Known, other: Known, uses: RecordUses): boolean =>
  (rankOf(one) - rankOf(other) || (uses.get(one.id) ?? 0) - (uses.get(other.id) ?? 0)) > 0

export const groupsOfAll = (...records: Pick<Known, 'groups'>[]): string | null =>
  groupsText(records.flatMap(({ groups }) => groupsIn(groups)))

/** The better record stays, and gets what only the other has. */
export function planJoining([first, second]: Twins, uses: RecordUses): Pick<Plan, 'changed' | 'gone'> {
  const [kept, other] = isBetterRecord(second, first, uses) ? [second, first] : [first, second]
  const missing = personalFields.filter((field) => !kept[field] && other[field])
  const completed = {
    ...kept,
    ...Object.fromEntries(missing.map((field) => [field, other[field]])),
    ...(other.entitled && { groups: groupsOfAll(kept, other) }),
  }
  const givenUp = { ...other, number: null, account: null, entitled: false, isUnlisted: true }
  return {
    changed: [{ before: kept, after: completed }],
    gone: [{ before: other, after: givenUp, duplicateOf: kept.id }],
  }
}
