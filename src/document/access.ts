import type { ISql } from 'postgres'
import { isJwt, type JwtKey, type Refused, verifyJwt, wasIssuedBefore } from '../edge/tokens/jwt.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import type { Permissions } from './draft.ts'
import { type Fault, fault, faults } from './protocol.ts'
import { findTokens, findUsers } from './store/access.ts'

/** The access that the id in an init message grants: as which user, to which document. */
export type Access = Readonly<{
  type: 'access'
  document: string
  /** Null for clients that present the document's id instead of a token. */
  user: string | null
  permissions: Permissions
  /** The remaining lifetime; null if it never expires. */
  leftMs: number | null
  /** The time of the user's last change that `permissions` takes into account, if there was one. */
  changedAt?: number
}>

/** The id is neither a stored token nor a valid JWT. `reason` is the check that a JWT has failed. */
export type Unknown = Readonly<{ type: 'unknown'; reason?: string }>

type Claims = { document: string; user: string; letters: string; leftMs: number; issuedAt: number | null }

const maxIdLength = 1024
const everyone: Permissions = { read: true, write: true, admin: false }

export const permissionsOf = (letters: string): Permissions => ({
  read: letters.includes('r'),
  write: letters.includes('w'),
  admin: letters.includes('a'),
})

/** Decodes a document id; null unless it is 1 to 1024 bytes of UTF-8 without NUL. */
export function documentId(bytes: Buffer): string | null {
  if (bytes.length < 1 || bytes.length > maxIdLength || bytes.includes(0)) return null
  const text = bytes.toString()
  return Buffer.from(text).equals(bytes) ? text : null
}

/**
 * Resolves each id as a stored token (even an expired one), else as a JWT if there is a key, or as a document
 * id if there is none. Results are in input order. Rejects on database errors.
 */
export async function resolveAccess(
  sql: ISql,
  ids: readonly Buffer[],
  jwtKey: JwtKey | null,
): Promise<(Access | Fault | Unknown)[]> {
  const hashes = ids.map(hashOf)
  const claims = await Promise.all(ids.map((id) => readJwt(id.toString(), jwtKey)))
  const users = claims.flatMap((claim) => (claim && 'user' in claim ? claim.user : []))
  const [tokens, changed] = await Promise.all([
    findTokens(sql, hashes),
    users.length === 0 ? new Map<string, never>() : findUsers(sql, users),
  ])
  return ids.map((id, index) => {
    const token = tokens.get(hashes[index] ?? '')
    if (token) return accessOf(token.document, token.user, token.permissions, token.leftMs, token.changedAt)
    const claim = claims[index]
    if (claim && 'refused' in claim) return { type: 'unknown', reason: claim.refused }
    if (claim) {
      const change = changed.get(claim.user) as { permissions: string; changedAt: number } | undefined
      // A permission change overrides JWTs issued before it, and those without `iat`.
      const isOutdated = change && wasIssuedBefore(claim.issuedAt ?? 0, change.changedAt)
      return accessOf(
        claim.document,
        claim.user,
        isOutdated ? change.permissions : claim.letters,
        claim.leftMs,
        change?.changedAt ?? null,
      )
    }
    if (jwtKey) return { type: 'unknown' }
    const document = documentId(id)
    if (document === null) return fault('an id is UTF-8 without NUL')
    return { type: 'access', document, user: null, permissions: everyone, leftMs: null }
  })
}

function accessOf(
  document: string,
  user: string,
  letters: string,
  leftMs: number,
  changedAt: number | null,
): Access | Fault {
  const permissions = permissionsOf(letters)
  if (leftMs <= 0 || !permissions.read) return faults.denied
  return { type: 'access', document, user, permissions, leftMs, ...(changedAt !== null && { changedAt }) }
}

/** Returns null without a key, or if the text is no JWT. */
async function readJwt(text: string, key: JwtKey | null): Promise<Claims | Refused | null> {
  if (!key || !isJwt(text)) return null
  const verified = await verifyJwt(text, key)
  if ('refused' in verified) return verified
  const { sub, u, p, iat } = verified.claims
  const document = typeof sub === 'string' ? documentId(Buffer.from(sub)) : null
  const user = typeof u === 'string' ? u : ''
  if (document === null) return { refused: 'the sub of the token is not the id of a document' }
  if (user.includes('\0')) return { refused: 'the u of the token has a NUL' }
  return {
    document,
    user,
    letters: typeof p === 'string' ? p : '',
    leftMs: verified.leftMs,
    issuedAt: typeof iat === 'number' ? iat : null,
  }
}
