// The one comparison of e-mail addresses. It ignores case, and takes kühn.example and xn--khn-hoa.example as one domain.
// Pages import this file, so it must import nothing server-only.
import type { ISql, PendingQuery, Row } from 'postgres'

export function asciiDomain(address: string): string {
  const domain = address.slice(address.lastIndexOf('@') + 1)
  if (/^[\w.-]+$/.test(domain)) return domain
  try {
    return new URL(`http://${domain}`).hostname
  } catch {
    return domain
  }
}

/** Many servers take only ASCII, in which a domain can always be written. */
export const inEnvelope = (address: string): string =>
  address.slice(0, address.lastIndexOf('@') + 1) + asciiDomain(address)

/** Two addresses are the same if their keys are. */
export const addressKey = (address: string): string => inEnvelope(address.normalize('NFC')).toLowerCase()

type Fragment = PendingQuery<Row[]>

/** Returns `addressKey()` as SQL, for the addresses that this query lists. Those outside ASCII are looked up. */
export async function readAddressKeys(
  sql: ISql,
  addresses: Fragment,
): Promise<(address: Fragment) => Fragment> {
  const rows = await sql<
    { address: string }[]
  >`select address from (${addresses}) a (address) where address ~ '[^ -~]'`
  const keys = JSON.stringify(Object.fromEntries(rows.map(({ address }) => [address, addressKey(address)])))
  return (address) =>
    sql`coalesce((select ${keys}::text::jsonb) ->> (${address}), lower((${address}) collate "C"))`
}

/**
 * What to store when a member's address is given again. Another spelling of the same address is not stored, unless it
 * differs only in the case of A to Z. So SQL can compare one member's addresses over time with lower().
 */
export function keptSpelling(stored: string | null, given: string | null): string | null {
  if (stored === null || given === null || addressKey(stored) !== addressKey(given)) return given
  const lowered = (address: string): string => address.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
  return lowered(stored) === lowered(given) ? given : stored
}
