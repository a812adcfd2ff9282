import { printable } from '../../edge/text/printable.ts'
import type { MinutesCheck, MinutesFacts } from './facts.ts'

/** Checks that the rules allow proxy holders who are no members, and that they cast only the votes that they held. */
export function checkGuestHolders({
  guestHolders = [],
  rules,
  polls,
  mandates,
  incidents = [],
}: MinutesFacts): MinutesCheck[] {
  return guestHolders.map(({ id, name, principals }): MinutesCheck => {
    const found = (ok: boolean, text: string): MinutesCheck => ({
      ...{ check: 'votes', ok },
      text: `${printable(name)} is no member, and ${text}`,
    })
    const isExcepted =
      principals.length > 0 &&
      principals.every((principal) =>
        incidents.some((one) => one.type === 'proxyException' && one.member === principal.id),
      )
    if (!rules.mandates.guests && !isExcepted) return found(false, 'the rules let only members hold proxies')
    if (polls.some(({ electors }) => electors?.some((one) => one.id === id)))
      return found(false, 'had a vote of their own')
    // Votes name their holder, and a member may have the same name.
    const held = new Set(mandates.flatMap(({ holder, principal }) => (holder === name ? [principal] : [])))
    const used = polls.flatMap(({ votes, electors = [] }) => [
      ...(votes ?? []).filter(({ by }) => by === name),
      ...electors.filter(({ holder }) => holder === name),
    ])
    if (![...principals, ...used].every((one) => held.has(one.name)))
      return found(false, 'had a vote without a proxy for it')
    return found(true, `had only the votes of ${principals.map((one) => printable(one.name)).join(', ')}`)
  })
}
