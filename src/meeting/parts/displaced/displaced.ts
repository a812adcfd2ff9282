import { isRejection } from '../../../hub/rejection.ts'
import type { Change } from '../../model/change.ts'
import type { Fact } from '../../model/facts.ts'
import type { MemberId } from '../../model/member.ts'
import { changeIn, type Part } from '../../model/part.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { changeMandate } from '../../voting/mandate.ts'

/** Remembers the proxy that a member's check-in is ending. */
export function noteDisplaced({ assembly }: InAssembly, principal: MemberId): Change {
  const mandate = assembly.mandates.get(principal)
  if (!mandate) return changeIn('displaced', [])
  const { holder, toChair } = mandate
  return changeIn('displaced', [], undefined, { principal, holder, ...(toChair && { toChair }) })
}

/** Records that proxy again; null if there is none, or the rules forbid it now. It was given in time, so no deadline holds. */
export function restoreProxy(meeting: InAssembly, by: Attendee, principal: MemberId): Change | null {
  const { assembly } = meeting
  const proxy = assembly.parts.displaced.get(principal)
  if (!proxy) return null
  const rules = { ...assembly.rules, mandates: { ...assembly.rules.mandates, until: 'end' as const } }
  const restored = changeMandate(
    meeting,
    { ...assembly, rules },
    { ...proxy, source: 'chair', note: '', by: by.id },
  )
  return isRejection(restored) ? null : restored
}

/** A proxy stays ended once its principal has come online, has given another, or is checked out. */
function settledBy(whole: Fact): MemberId[] {
  if (whole.type === 'joined') return whole.people.map(({ id }) => id)
  if (whole.type === 'assembly' && whole.fact.type === 'mandated')
    return whole.fact.given.map(({ principal }) => principal)
  if (whole.type !== 'part' || whole.part !== 'hall') return []
  return whole.fact.type === 'checkedIn' && whole.fact.way === null ? [whole.fact.member] : []
}

/** The proxies that come back if a check-in turns out to be a mistake. */
export const displaced: Part<'displaced'> = {
  commands: {},
  decide: (_meeting, _by, command): never => command,
  build: (stored = []) => new Map(stored.map((proxy) => [proxy.principal, proxy])),
  pack: (state) => Array.from(state.values()).sort((one, other) => one.principal - other.principal),
  apply({ assembly: { parts } }, whole) {
    if (whole.type === 'part' && whole.part === 'displaced')
      parts.displaced.set(whole.fact.principal, whole.fact)
    // They may have voted in person. A chair who has seen how must not be able to hand their vote back to the holder.
    else if (whole.type === 'pollEnded') parts.displaced.clear()
    else for (const principal of settledBy(whole)) parts.displaced.delete(principal)
  },
  tell: () => [],
  greet: () => () => [],
}
