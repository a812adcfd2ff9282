import { isClerk } from '../../secretariat/organiser-id.ts'
import type { MemberId } from '../model/member.ts'
import type { MinutesFacts } from './facts.ts'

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

type Terms = Required<MinutesFacts>['offices']

/** Somebody who hands the chair over and is then appointed to it again has also chaired from the opening. */
export function withOpeningTerm(terms: Terms, opened: string, evidence: ChairEvidence): Terms {
  const first = terms.find(({ role }) => role === 'chair')
  if (!first || Date.parse(first.from) < Date.parse(opened)) return terms
  const [opener, ...others] = chairsByDefault({ ...evidence, isHeldAtEnd: false })
  const returned = evidence.holders.slice(1).find(({ id }) => id === opener?.id)
  if (!returned || others.length > 0) return terms
  return [{ name: returned.name, role: 'chair', from: opened, to: first.from }, ...terms]
}

export function namesOfChairs(evidence: ChairEvidence): string[] {
  const { holders } = evidence
  const others = chairsByDefault(evidence).filter(({ id }) => !holders.some((one) => one.id === id))
  return [...others, ...holders].map(({ name }) => name)
}
