import { disconnects } from '../model/disconnects.ts'
import type { Assembly } from '../model/assembly.ts'
import type { Change } from '../model/change.ts'
import { type LineDraft, systemLine } from '../model/lines.ts'
import type { Attendee, Meeting } from '../model/view.ts'
import { proxyIdOf } from '../voting/census.ts'
import { depart, leftLine } from '../model/departure.ts'
import { holdsAll } from '../voting/proxy-limits.ts'

export const forbiddenProxyLine = ({ name, proxyName }: Attendee): LineDraft =>
  systemLine('siteProxyForbidden', { name, proxy: proxyName ?? '' })

/**
 * Disconnects the attending proxies of the site that the rules do not allow; null if there are none.
 * `isProxyForbidden` in store/credentials.ts applies the same limit to all keys of a meeting.
 */
export function expelProxies({ attendees }: Meeting, { rules, mandates }: Assembly): Change | null {
  const held = new Map<string, number>()
  const count = (name: string): number => {
    const votes = (held.get(proxyIdOf(name)) ?? 0) + 1
    held.set(proxyIdOf(name), votes)
    return votes
  }
  for (const { holderName } of mandates.values()) count(holderName)
  const forbidden = Array.from(attendees.values())
    .sort((one, other) => one.id - other.id)
    .filter(({ proxyName }) => proxyName && holdsAll(rules.mandates, count(proxyName) - 1))
  if (forbidden.length === 0) return null
  return depart(
    forbidden.map((attendee) => ({ attendee, told: disconnects.proxyForbidden, lost: false })),
    forbidden.flatMap((attendee) => [forbiddenProxyLine(attendee), leftLine(attendee)]),
  )
}
