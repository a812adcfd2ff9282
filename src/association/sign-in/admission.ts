// Decides whom an account signs in as. The rule is the same for members and organisers.
import type { ProviderConfig } from '../provider-flags.ts'
import type { BindingWay, Mismatch } from './data.ts'

export type BindingScope = Pick<ProviderConfig, 'issuer' | 'client' | 'claim' | 'matchesAddresses'>

export type Binding = Readonly<{
  id: string
  issuer: string
  client: string | null
  claim: string | null
  subject: string
  way: BindingWay
  account: string
}>

/** `fits` says how the list leads from the visitor to this person, if it does. */
export type Candidate = Readonly<{
  id: number
  isPresent: boolean
  fits: BindingWay | null
  binding: Binding | null
}>

/** `lockedOut` are present people whose account this may be, and as whom it does not get in. */
export type Admission = Readonly<{ admitted: Candidate | null; lockedOut: number[]; cause: Mismatch }>

/** One that does not hold stays stored until its person signs in again, so that a mistyped flag ends nothing. */
export const bindingHolds = (binding: Binding | null, scope: BindingScope): boolean =>
  binding?.issuer === scope.issuer &&
  binding.client === scope.client &&
  binding.claim === scope.claim &&
  (binding.way !== 'address' || scope.matchesAddresses)

export const isOfSubject = (binding: Binding | null, { issuer }: BindingScope, subject: string): boolean =>
  binding?.issuer === issuer && binding.subject === subject

/** Former members count only if no present one fits. No minutes name them, so such an entry could lock a voter out unseen. */
function bestFitting(candidates: readonly Candidate[]): Candidate[] {
  const fitting = candidates.filter(({ fits }) => fits !== null)
  const present = fitting.filter(({ isPresent }) => isPresent)
  const pool = present.length > 0 ? present : fitting
  const listed = pool.filter(({ fits }) => fits === 'account')
  return listed.length > 0 ? listed : pool
}

/** A binding decides while its person is present. That of a former member yields to a present one whom the account fits. */
export function decideAdmission(
  candidates: readonly Candidate[],
  scope: BindingScope,
  subject: string,
): Admission {
  const isBound = ({ binding }: Candidate): boolean => bindingHolds(binding, scope)
  const isOwn = ({ binding }: Candidate): boolean => isOfSubject(binding, scope, subject)
  const presentIds = (people: readonly Candidate[]): number[] =>
    people.filter(({ isPresent }) => isPresent).map(({ id }) => id)

  const bound = candidates.filter((one) => isOwn(one) && isBound(one))
  const present = bound.filter(({ isPresent }) => isPresent)
  const fitting = bestFitting(candidates)
  const known = present.find(({ fits }) => fits !== null) ?? present.at(-1)
  if (known) {
    const others = [...present.filter((one) => one !== known), ...fitting.filter((one) => !isBound(one))]
    return { admitted: known, lockedOut: presentIds(others), cause: 'taken' }
  }

  const former = bound.at(-1) ?? null
  const [match, rival] = fitting
  if (!match) return { admitted: former, lockedOut: presentIds(candidates.filter(isOwn)), cause: 'unknown' }
  if (rival) return { admitted: former, lockedOut: presentIds(fitting), cause: 'shared' }
  if (isBound(match)) return { admitted: former, lockedOut: presentIds(fitting), cause: 'otherAccount' }
  return { admitted: match.isPresent ? match : (former ?? match), lockedOut: [], cause: 'unknown' }
}
