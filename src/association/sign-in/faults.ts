// Tells an answer that is the provider's failure from one that only refuses a code or a token.
import * as v from 'valibot'
import { tryJson } from '../../edge/text/json.ts'

export type Endpoint = 'discovery' | 'token' | 'keys' | 'user'
type FaultType = 'clientRefused' | 'rateLimited' | 'failing'

export type ProviderFault = Readonly<{
  endpoint: Endpoint
  type: FaultType
  /** For the log. It has no free text of the provider, which may quote a secret. */
  cause: string
  status?: number
  /** Set if this may only be the provider's way to refuse a probe. */
  isDoubtful?: true
}>

export type ProviderAnswer = Readonly<{ status: number; headers: Headers; text: string }>

export const ErrorFields = v.object({
  error: v.pipe(v.string(), v.regex(/^\w{1,60}$/)),
  error_description: v.fallback(v.string(), ''),
})

/** These count whatever the status is, because GitHub sends its errors with 200. */
export const faultsByCode: ReadonlyMap<string, FaultType> = new Map([
  ['invalid_client', 'clientRefused'],
  ['deleted_client', 'clientRefused'],
  ['disabled_client', 'clientRefused'],
  ['incorrect_client_credentials', 'clientRefused'],
  ['application_suspended', 'clientRefused'],
  ['slow_down', 'rateLimited'],
  ['server_error', 'failing'],
  ['temporarily_unavailable', 'failing'],
])

function typeByStatus(endpoint: Endpoint, { status, headers }: ProviderAnswer): FaultType | undefined {
  const asksToWait = headers.has('retry-after') || headers.get('x-ratelimit-remaining') === '0'
  if (status === 429 || (status === 403 && asksToWait)) return 'rateLimited'
  const isPublic = endpoint === 'discovery' || endpoint === 'keys'
  return status >= (isPublic ? 300 : 500) ? 'failing' : undefined
}

function typeByTokenError(status: number, code: string, description: string): FaultType | undefined {
  if (code === '' && status === 401) return 'clientRefused'
  if (code === '') return status === 200 || status === 400 ? undefined : 'failing'
  // Providers send this one for a wrong secret, and some with status 400 for a wrong code too.
  if (code === 'unauthorized_client')
    return status !== 400 || /secret|credentials|application/i.test(description) ? 'clientRefused' : undefined
  return faultsByCode.get(code)
}

export function findFault(endpoint: Endpoint, answer: ProviderAnswer): ProviderFault | null {
  const { status } = answer
  const body = v.safeParse(ErrorFields, tryJson(answer.text))
  const { error: code = '', error_description: description = '' } = body.success ? body.output : {}
  const type =
    typeByStatus(endpoint, answer) ??
    (endpoint === 'token' ? typeByTokenError(status, code, description) : undefined)
  return type ? { endpoint, type, status, cause: code || `status ${status}` } : null
}

export const describeFault = ({ endpoint, cause, isDoubtful }: ProviderFault): string =>
  `${cause} at its ${endpoint} endpoint${isDoubtful ? ', for a made-up request' : ''}`

/**
 * Leaves out the faults that a probe also gets from a working provider. `usual` describes those, and is null until the
 * provider is known to have worked.
 */
export const unusualFaults = (
  faults: readonly ProviderFault[],
  usual: readonly string[] | null,
): ProviderFault[] =>
  faults.filter((fault) => (usual ? !usual.includes(describeFault(fault)) : !fault.isDoubtful))
