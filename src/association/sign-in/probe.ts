// Asks the provider with requests of Plenum's own, which no visitor can spoil. It is loaded on demand.
import * as openid from 'openid-client'
import type { ProviderConfig } from '../provider-flags.ts'
import { type SecretMethod, secretMethodFor } from './client-secret.ts'
import type { Endpoint, ProviderFault } from './faults.ts'
import { askEndpoint, clientOf, configure, describeFailure, discoveryFault, renewClient } from './provider.ts'

type Finding = Promise<ProviderFault | null>

const faultOf = (request: Promise<unknown>): Finding =>
  request.then(
    () => null,
    (error: unknown) => describeFailure(error).fault ?? null,
  )

const madeUpSecret = (): string => openid.randomPKCECodeVerifier()

/** The verifier is wrong, so a working provider refuses any code. */
const redeem = (client: openid.Configuration, returnUrl: string, code: string | null): Finding =>
  faultOf(
    openid.genericGrantRequest(client, 'authorization_code', {
      ...(code !== null && { code }),
      redirect_uri: returnUrl,
      code_verifier: madeUpSecret(),
    }),
  )

/** Some providers answer 500 to a secret that they cannot parse, so they are then asked without one. */
async function tryMadeUp(ask: (secret: string | null) => Finding): Finding {
  const fault = await ask(madeUpSecret())
  if (fault?.status !== 500) return fault
  return (await ask(null)) ?? { ...fault, isDoubtful: true }
}

/** GitHub's user endpoint is left alone, because requests without a valid token have a low limit there. */
export async function probeEndpoint(config: ProviderConfig, returnUrl: string, endpoint: Endpoint): Finding {
  const client = await (endpoint === 'discovery' ? renewClient(config) : clientOf(config)).catch(
    discoveryFault,
  )
  if (!(client instanceof openid.Configuration)) return client
  const { jwks_uri: keysUrl, userinfo_endpoint: userUrl } = client.serverMetadata()
  if (endpoint === 'token') return await tryMadeUp((code) => redeem(client, returnUrl, code))
  if (endpoint === 'keys' && keysUrl) return await faultOf(askEndpoint('keys', keysUrl))
  if (endpoint === 'user' && userUrl)
    return await tryMadeUp((token) =>
      faultOf(askEndpoint('user', userUrl, token ? { headers: { authorization: `Bearer ${token}` } } : {})),
    )
  return null
}

export async function probeProvider(config: ProviderConfig, returnUrl: string): Promise<ProviderFault[]> {
  const undiscovered = await probeEndpoint(config, returnUrl, 'discovery')
  if (undiscovered) return [undiscovered]
  const endpoints = ['token', 'keys', 'user'] as const
  const faults = await Promise.all(endpoints.map((endpoint) => probeEndpoint(config, returnUrl, endpoint)))
  return faults.filter((fault) => fault !== null)
}

/** A code that breaks the provider does so again. A real one is now refused, as used or for its verifier. */
export async function isWellFormedCode(
  config: ProviderConfig,
  returnUrl: string,
  code: string,
): Promise<boolean> {
  const client = await clientOf(config).catch(() => null)
  return client !== null && (await redeem(client, returnUrl, code)) === null
}

/** Whether a probe would notice a wrong secret. Some providers look at the code first. */
export async function checksSecretFirst(
  config: ProviderConfig,
  returnUrl: string,
  method?: SecretMethod,
): Promise<boolean> {
  const client = await configure({ ...config, secret: madeUpSecret() }, method).catch(() => null)
  return client !== null && (await redeem(client, returnUrl, madeUpSecret()))?.type === 'clientRefused'
}

async function takesSecretBy(
  method: SecretMethod,
  config: ProviderConfig,
  returnUrl: string,
): Promise<boolean> {
  const client = await configure(config, method).catch(() => null)
  if (!client || (await redeem(client, returnUrl, madeUpSecret()))) return false
  return await checksSecretFirst(config, returnUrl, method)
}

/** Names the setting to change, if the provider has refused the client. */
export async function adviseOnFaults(
  config: ProviderConfig,
  returnUrl: string,
  faults: readonly ProviderFault[],
): Promise<string[]> {
  if (!faults.some(({ type }) => type === 'clientRefused')) return []
  const used = secretMethodFor(config, (await clientOf(config)).serverMetadata())
  const isBasic = used === 'client_secret_basic'
  const other = isBasic ? 'client_secret_post' : 'client_secret_basic'
  const isRight = config.type === 'oidc' && (await takesSecretBy(other, config, returnUrl))
  const isEscaped =
    isBasic && [config.client, config.secret].some((text) => encodeURIComponent(text) !== text)
  const advice = isRight
    ? `the id and the secret are right: at the provider, set this client's token_endpoint_auth_method to ${used}`
    : 'compare -signin-client and -signin-secret with what the provider has: a secret can expire'
  return isEscaped
    ? [
        'the provider may not decode punctuation: choose an id and a secret of letters, digits and hyphens',
        `if that does not help, ${advice}`,
      ]
    : [advice]
}
