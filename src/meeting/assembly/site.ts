import { isDeepStrictEqual } from 'node:util'
import { pickFields, storedFields } from '../parts/agenda/item-fields.ts'
import { changedFields, difference, itemOf } from '../parts/agenda/items.ts'
import { withResults } from '../parts/agenda/results.ts'
import type { Agenda } from '../parts/agenda/types.ts'
import type { Details } from '../parts/details/data.ts'
import { followDetails } from '../parts/details/details.ts'
import { followGuests } from '../parts/guests/guests.ts'
import type { Invited } from '../parts/guests/types.ts'
import { canonical } from '../minutes/hashes.ts'
import type { Assembly, MandateChanges } from '../model/assembly.ts'
import { both, type Change, changeOf } from '../model/change.ts'
import { systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import type { Mandate } from './data.ts'
import type { AssemblyFact } from '../model/facts.ts'
import { changeIn } from '../model/part.ts'
import type { Rules } from './rules.ts'
import { partiesOf } from '../voting/lines.ts'
import { storedMandates } from '../voting/mandate.ts'
import { isEntitled } from '../voting/roll.ts'

/** The state that an operator can change on the command line while the meeting is served. */
export type SiteAssembly = {
  rules: Rules
  mandates: readonly Mandate[]
  /** The agenda is included only before the opening. */
  agenda?: Agenda | null
  details?: Details | null
  guests?: Invited
  admins?: readonly MemberId[]
  /** Those who have voted in advance are included only before the opening. */
  advanceVoters?: MemberId[] | null
  /** The members whom an association has told that their proxy is void, before the opening. */
  voided?: MemberId[] | null
  /** Everybody whom a stored proxy names, ended or not, before the opening. Erasing somebody deletes their proxies. */
  parties?: MemberId[] | null
  /** How many have a key from an association, and the sum of their ids, before the opening. */
  keyHolders?: { count: number; sum: number } | null
}

/** All that the operator can change, in a form that is equal wherever they have changed nothing. */
export const planOf = ({ rules, mandates, agenda }: SiteAssembly): string =>
  canonical({
    rules,
    mandates: mandates.map(({ principal, holder }) => `${principal} ${holder}`).toSorted(),
    agenda: (agenda ?? []).map((item) => pickFields(item, storedFields)),
  })

function followAgenda(planned: Agenda, stored: Agenda): Change | null {
  const after = withResults(stored).map((item) => {
    const known = itemOf(planned, item.id)
    return known && changedFields(known, item).length === 0 ? known : item
  })
  const changed = difference(planned, after)
  if (changed.items.length === 0 && !changed.isMoved) return null
  return changeIn('agenda', [], undefined, { type: 'itemsChanged', ...changed })
}

/** Whether a proxy's holder has left or come back since the roll was read. Where guests may hold one, the roll does not say. */
const isRollStale = ({ roll, isFixed, rules, mandates, valid }: Assembly, voided: MemberId[]): boolean =>
  roll !== null &&
  !isFixed &&
  !rules.mandates.guests &&
  Array.from(mandates.keys()).some((one) => isEntitled(roll, one) && valid.has(one) === voided.includes(one))

/** An association gives keys to just those on the roll and to guests. So the keys show cheaply that its members have changed. */
function hasOtherMembers({ roll, isFixed }: Assembly, { keyHolders, guests = [] }: SiteAssembly): boolean {
  if (!roll || isFixed || !keyHolders) return false
  const known = Array.from(new Set([...roll.keys(), ...guests.map(([id]) => id)]))
  return known.length !== keyHolders.count || known.reduce((sum, id) => sum + id, 0) !== keyHolders.sum
}

const isSameMandate = (one: Mandate, other: Mandate | undefined): boolean =>
  one.holder === other?.holder && one.isResting === other.isResting

/**
 * Returns the change that syncs the view with the database, except for local changes since `asOf`; null if they agree.
 */
export function followAssembly({ assembly }: Meeting, site: SiteAssembly, asOf: number): Change | null {
  const { rules, mandates, agenda, details, guests, admins, advanceVoters, voided, parties } = site
  if (assembly && assembly.revision > asOf) return null
  const ofAgenda = assembly && agenda ? followAgenda(assembly.parts.agenda, agenda) : null
  const known = new Map(assembly ? storedMandates(assembly).map((one) => [one.principal, one]) : [])
  const valid = new Map(mandates.map((mandate) => [mandate.principal, mandate]))
  const given = mandates.filter((one) => !isSameMandate(one, known.get(one.principal)))
  const ended = Array.from(known.values()).filter((one) => !isSameMandate(one, valid.get(one.principal)))
  const facts: AssemblyFact[] = []
  // The rules cannot change once the roll is fixed.
  if (!assembly?.isFixed && !isDeepStrictEqual(assembly?.rules, rules))
    facts.push({ type: 'rulesSet', rules }, { type: 'rollRead', people: null, isFixed: false })
  else if (assembly && (hasOtherMembers(assembly, site) || (voided && isRollStale(assembly, voided))))
    facts.push({ type: 'rollRead', people: null, isFixed: false })
  if (
    advanceVoters &&
    !assembly?.isFixed &&
    !isDeepStrictEqual(advanceVoters, Array.from(assembly?.advance.voters ?? []))
  )
    facts.push({ type: 'advanceRead', advance: { voters: advanceVoters, given: [] } })
  if (admins && !isDeepStrictEqual(admins, assembly?.admins)) {
    facts.push({ type: 'adminsRead', admins })
    // A new chair may be new on the roll too.
    if (assembly && !assembly.isFixed && assembly.forChair.size + assembly.resting.size > 0)
      facts.push({ type: 'rollRead', people: null, isFixed: false })
  }
  const ofMandates = operatorsMandates({ given, ended }, parties)
  const ofRules = facts.length === 0 ? null : changeOf({ lines: [] }, ...facts)
  const ofDetails = followDetails(assembly?.parts.details, details ?? undefined)
  const ofGuests = followGuests(assembly?.parts.guests.invited, guests)
  const changes = [ofRules, ofMandates, ofAgenda, ofDetails, ofGuests].filter((one) => one !== null)
  return changes.length === 0 ? null : changes.reduce((all, one) => both(all, one))
}

/** Records the mandates that the operator gave or ended on the command line; null if there are none. */
export function operatorsMandates(
  { given, ended }: MandateChanges,
  parties?: readonly MemberId[] | null,
): Change | null {
  if (given.length === 0 && ended.length === 0) return null
  // A line about an erased proxy would store the erased name again.
  const isStored = ({ principal, holder }: Mandate): boolean =>
    !parties || (parties.includes(principal) && parties.includes(holder))
  const lines = [
    ...ended.filter(isStored).map((one) => systemLine('revocationByOperator', partiesOf(one))),
    ...given.map((one) => systemLine('proxyByOperator', partiesOf(one))),
  ]
  const said = [...given, ...ended].map(({ principal, holder }) => ({ principal, holder }))
  return changeOf({ lines, assembly: { said } }, { type: 'mandated', given, ended })
}
