import { CallFailed } from '../edge/outgoing.ts'
import type { Identity } from './access.ts'
import type { Command } from './commands.ts'
import type { Hooks } from './hooks.ts'
import { isShallow } from './protocol.ts'

/** The application's response to an action. `events` are JSON texts for the requesting page only. */
export type ActionAnswer = Readonly<{ status: number; content: unknown; events: readonly string[] }>

const methods = new Set(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'])
const withoutBody = new Set(['GET', 'OPTIONS'])
/** Clients of submergence give up after 3 seconds. */
const answerWithinMs = 2500
const maxNesting = 64

const failed = (status: number, error: string): ActionAnswer => ({ status, content: { error }, events: [] })

/**
 * Proxies a page's action to the application under the URL `base`, and returns the response. Never rejects.
 */
export async function act(
  hooks: Hooks,
  base: string | null,
  { identity, sid }: Readonly<{ identity: Identity; sid: string }>,
  { method, url, query, body }: Extract<Command, { type: 'action' }>,
): Promise<ActionAnswer> {
  if (base === null) return failed(404, 'There are no actions here')
  if (!methods.has(method)) return failed(400, 'Invalid method')
  const target = addressBelow(base, url, query)
  if (!target) return failed(400, 'Invalid url')
  const text = body === undefined || withoutBody.has(method) ? null : JSON.stringify(body)
  const { domain, user, client, domestic } = identity
  const who = [domain, user, client, String(domestic), sid].map(encodeURIComponent)
  const headers = Object.fromEntries(
    ['domain', 'user', 'client', 'domestic', 'sid'].map((name, index) => [
      `x-plenum-${name}`,
      who[index] ?? '',
    ]),
  )
  // The signature covers the identity, so that a request cannot be replayed as another user.
  const signed = [method, target.pathname + target.search, ...who, text ?? ''].join('\n')
  try {
    const answer = await hooks.call('actions', target.href, {
      method,
      headers,
      signed,
      body: text,
      withinMs: answerWithinMs,
    })
    return { status: answer.status, ...readAnswer(answer.text) }
  } catch (error) {
    return error instanceof CallFailed && error.isLate
      ? failed(504, 'The application did not answer in time')
      : failed(502, 'The application does not answer')
  }
}

/**
 * Builds the action's URL. Returns null if `path` is invalid or escapes `base`, or if `query` overrides a
 * parameter of `base`.
 */
export function addressBelow(
  base: string,
  path: string,
  query: Readonly<Record<string, string>>,
): URL | null {
  // Some servers decode encoded slashes, and others strip what follows a semicolon.
  if (!path.startsWith('/') || /[\\?#]|%2f|%5c|%00|(?:\.|%2e){2};/i.test(path)) return null
  const root = new URL(base)
  // If a parameter repeats, some servers take the last value.
  if (Object.keys(query).some((name) => root.searchParams.has(name))) return null
  const folder = root.pathname.replace(/\/*$/, '/')
  const target = new URL(root.origin)
  target.pathname = folder + path.slice(1)
  if (!target.pathname.startsWith(folder)) return null
  for (const [name, value] of [...root.searchParams, ...Object.entries(query)])
    target.searchParams.append(name, value)
  return target
}

/** Parses submergence's `{events, content}`. Any other JSON or text is taken as the content. */
function readAnswer(text: string): Pick<ActionAnswer, 'content' | 'events'> {
  if (text === '') return { content: null, events: [] }
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return { content: text, events: [] }
  }
  if (!isShallow(json, maxNesting)) return { content: null, events: [] }
  const isObject = typeof json === 'object' && json !== null && !Array.isArray(json)
  const { events, content = null } = isObject ? (json as Record<string, unknown>) : {}
  return events === undefined ? { content: json, events: [] } : { content, events: readEvents(events) }
}

/** Serializes a list's events to JSON, skipping invalid entries. */
export function readEvents(events: unknown): string[] {
  if (!Array.isArray(events)) return []
  return events
    .filter((event) => Array.isArray(event) && typeof event[0] === 'string' && isShallow(event, maxNesting))
    .map((event) => JSON.stringify(event))
}
