import { isClerk } from '../../secretariat/organiser-id.ts'
import type { MemberId } from '../model/member.ts'

type Named = Readonly<{ id: MemberId; name: string }>

/** What shows who has chaired a meeting. */
export type ChairEvidence = Readonly<{
  /** Those who held the role of chair, in order. */
  holders: readonly Named[]
  isHeldAtEnd: boolean
  /** Those who put questions while nobody held it, other than for the meeting's own roles. */
  askers: readonly Named[]
  /** The admins who came, in the order in which they were named. */
  admins: readonly Named[]
  hasClerk: boolean
}>

/** Those who chaired without holding the role. A clerk acts for the first admin who came. */
function chairsByDefault({ askers, admins, isHeldAtEnd, hasClerk }: ChairEvidence): readonly Named[] {
  const members = askers.filter(({ id }) => !isClerk(id))
  if (members.length > 0) return members
  if (askers.length === 0 && isHeldAtEnd) return []
  return hasClerk ? admins.slice(0, 1) : admins
}

export function namesOfChairs(evidence: ChairEvidence): string[] {
  const { holders } = evidence
  const others = chairsByDefault(evidence).filter(({ id }) => !holders.some((one) => one.id === id))
  return [...others, ...holders].map(({ name }) => name)
}
