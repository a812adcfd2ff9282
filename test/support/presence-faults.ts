import type { PresenceEvent } from '../../src/presence/store/store.ts'

/** Returns the errors in a domain's log: bad numbering, online and offline out of turn, or devices of offline users. */
export function faultsOf(events: readonly PresenceEvent[]): string[] {
  const online = new Set<string>()
  return events.flatMap((event, index) => {
    const { seq, kind, user, client } = event
    const name = JSON.stringify([user, client])
    const comes = kind.endsWith('Online')
    const devices = Array.from(online).filter((one) => one.startsWith(`[${JSON.stringify(user)},"`))
    const nests = client === null ? devices.length === 0 : online.has(JSON.stringify([user, null]))
    const isRight = seq === index + 1 && comes !== online.has(name) && nests
    if (comes) online.add(name)
    else online.delete(name)
    return isRight ? [] : [JSON.stringify(event)]
  })
}
