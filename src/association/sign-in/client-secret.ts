// How the client secret goes to the token endpoint.
import * as openid from 'openid-client'
import type { ProviderConfig } from '../provider-flags.ts'

export type SecretMethod = 'client_secret_post' | 'client_secret_basic'

/** Providers differ in how they decode Basic authentication, so the body is preferred. */
export const secretMethodFor = ({ type }: ProviderConfig, metadata: openid.ServerMetadata): SecretMethod =>
  type === 'github' || metadata.token_endpoint_auth_methods_supported?.includes('client_secret_post')
    ? 'client_secret_post'
    : 'client_secret_basic'

/** The library's Basic also escapes hyphens and underscores, which Forgejo and Gitea do not decode. */
export function authenticationBy(
  method: SecretMethod,
  { client, secret }: ProviderConfig,
): openid.ClientAuth {
  if (method === 'client_secret_post') return openid.ClientSecretPost()
  const pair = `${encodeURIComponent(client)}:${encodeURIComponent(secret)}`
  return (_server, _client, _body, headers) => headers.set('authorization', `Basic ${btoa(pair)}`)
}
