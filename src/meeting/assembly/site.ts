import { isDeepStrictEqual } from 'node:util'
import { pickFields, storedFields } from '../parts/agenda/item-fields.ts'
import { changedFields, difference, itemOf } from '../parts/agenda/items.ts'
import { withResults } from '../parts/agenda/results.ts'
import type { Agenda } from '../parts/agenda/types.ts'
import type { Details } from '../parts/details/data.ts'
import { followDetails } from '../parts/details/details.ts'
import { followGuests } from '../parts/guests/guests.ts'
import type { Invited } from '../parts/guests/types.ts'
import type { OfficesData } from '../parts/office/data.ts'
import { canonical, sha256 } from '../minutes/hashes.ts'
import type { Assembly, MandateChanges, Roll } from '../model/assembly.ts'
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
import { packRoll } from '../voting/roll.ts'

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
  /** Everybody whom a stored proxy names, ended or not, before the opening. Erasing somebody deletes their proxies. */
  parties?: MemberId[] | null
  /** The `rollDigest` of an association's list, before the opening. */
  listDigest?: string
  /** Officers and check-ins are included only before the opening. Erasing somebody deletes theirs. */
  office?: OfficesData | null
  hall?: readonly (readonly [MemberId, unknown])[] | null
}

/** All that the operator can change, in a form that is equal wherever they have changed nothing. */
export const planOf = ({
  rules,
  mandates,
  agenda,
  office,
  hall,
}: Pick<SiteAssembly, 'rules' | 'mandates' | 'agenda' | 'office' | 'hall'>): string =>
  canonical({
    rules,
    mandates: mandates.map(({ principal, holder }) => `${principal} ${holder}`).toSorted(),
    agenda: (agenda ?? []).map((item) => pickFields(item, storedFields)),
    officers: office?.length ?? 0,
    checkedIn: hall?.length ?? 0,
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

/** `readListDigest` makes the same of the list in the database. */
function rollDigest(roll: Roll): string {
  const people = packRoll(roll).map(
    ([id, name, isVoteless, weight = '1']) => `${id} ${name} ${isVoteless} ${weight}`,
  )
  return sha256(people.join())
}

const isRollStale = ({ roll, isFixed }: Assembly, { listDigest }: SiteAssembly): boolean =>
  roll !== null && !isFixed && listDigest !== undefined && listDigest !== rollDigest(roll)

/** Drops the roles and check-ins of those who were erased. */
function followErasures({ parts, isFixed }: Assembly, { office, hall }: SiteAssembly): Change[] {
  if (isFixed || !office || !hall) return []
  const checkedIn = new Map(hall)
  const changes = Array.from(parts.hall.keys())
    .filter((member) => !checkedIn.has(member))
    .map((member) => changeIn('hall', [], undefined, { type: 'checkedIn', member, way: null }))
  if (office.length < parts.office.length)
    changes.push(changeIn('office', [], undefined, { type: 'officesChanged', officers: office }))
  return changes
}

const hasSameNames = (one: Mandate, other: Mandate | undefined): boolean =>
  one.principalName === other?.principalName && one.holderName === other.holderName

const isSameMandate = (one: Mandate, other: Mandate | undefined): boolean =>
  one.holder === other?.holder && one.isResting === other.isResting

/**
 * Returns the change that syncs the view with the database, except for local changes since `asOf`; null if they agree.
 */
export function followAssembly({ assembly }: Meeting, site: SiteAssembly, asOf: number): Change | null {
  const { rules, mandates, agenda, details, guests, admins, advanceVoters, parties } = site
  if (assembly && assembly.revision > asOf) return null
  const ofAgenda = assembly && agenda ? followAgenda(assembly.parts.agenda, agenda) : null
  const known = new Map(assembly ? storedMandates(assembly).map((one) => [one.principal, one]) : [])
  const valid = new Map(mandates.map((mandate) => [mandate.principal, mandate]))
  const given = mandates.filter((one) => !isSameMandate(one, known.get(one.principal)))
  const ended = Array.from(known.values()).filter((one) => !isSameMandate(one, valid.get(one.principal)))
  const facts: AssemblyFact[] = []
  const renamed = mandates.filter((one) => {
    const before = known.get(one.principal)
    return isSameMandate(one, before) && !hasSameNames(one, before)
  })
  if (renamed.length > 0) facts.push({ type: 'mandated', given: renamed, ended: [] })
  // The rules cannot change once the roll is fixed.
  if (!assembly?.isFixed && !isDeepStrictEqual(assembly?.rules, rules))
    facts.push({ type: 'rulesSet', rules }, { type: 'rollRead', people: null, isFixed: false })
  else if (assembly && isRollStale(assembly, site))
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
  const ofErasures = assembly ? followErasures(assembly, site) : []
  const changes = [...ofErasures, ofRules, ofMandates, ofAgenda, ofDetails, ofGuests].filter(
    (one) => one !== null,
  )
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
