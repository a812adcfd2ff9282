// Verifies what a provider has signed. openid-client checks the claims, but takes no signature by the client secret.
import { createRemoteJWKSet, customFetch, type FetchImplementation } from 'jose/jwks/remote'
import { compactVerify } from 'jose/jws/compact/verify'
import type { ProviderConfig } from '../provider-flags.ts'

/** Throws unless the provider has signed the token. */
export type SignatureCheck = (token: string) => Promise<unknown>

export function signatureCheck(
  { url, secret }: ProviderConfig,
  keysUrl: string | undefined,
  fetchKeys: FetchImplementation,
): SignatureCheck {
  const place = keysUrl === undefined ? null : new URL(keysUrl)
  const isSafe = place !== null && ['https:', new URL(url).protocol].includes(place.protocol)
  const findKey = isSafe && createRemoteJWKSet(place, { [customFetch]: fetchKeys, cacheMaxAge: 300_000 })
  return (token) =>
    compactVerify(token, async (header) => {
      if (header.alg.startsWith('HS')) return new TextEncoder().encode(secret)
      if (!findKey) throw new Error('the provider names no keys at an https address')
      return await findKey(header)
    })
}
