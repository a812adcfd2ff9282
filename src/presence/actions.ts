import { JsonExcess, parseJson } from '../edge/text/json.ts'
import { CallFailed } from '../edge/http/outgoing.ts'
import { compact, elementTexts } from '../hub/json-text.ts'
import type { Identity } from './access.ts'
import type { Command } from './commands.ts'
import type { Hooks } from './hooks.ts'
import { isShallow, jsonOf } from './protocol.ts'

/** The application's response to an action. `events` are JSON texts for the requesting page only. */
export type ActionAnswer = Readonly<{ status: number; contentJson: string; events: readonly string[] }>

const methods = new Set(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'])
const withoutBody = new Set(['GET', 'OPTIONS'])
/** Clients of submergence give up after 3 seconds. */
const answerWithinMs = 2500
const maxNesting = 64

const failed = (status: number, error: string): ActionAnswer => ({
  status,
  contentJson: JSON.stringify({ error }),
  events: [],
})

/**
 * Proxies a page's action to the application under the URL `base`, and returns the response. Never rejects.
 */
export async function act(
  hooks: Hooks,
  base: string | null,
  { identity, sid }: Readonly<{ identity: Identity; sid: string }>,
  { method, url, query, bodyJson }: Extract<Command, { type: 'action' }>,
): Promise<ActionAnswer> {
  if (base === null) return failed(404, 'There are no actions here')
  if (!methods.has(method)) return failed(400, 'Invalid method')
  const target = addressBelow(base, url, query)
  if (!target) return failed(400, 'Invalid url')
  const text = withoutBody.has(method) ? null : bodyJson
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
function readAnswer(text: string): Pick<ActionAnswer, 'contentJson' | 'events'> {
  if (text === '') return { contentJson: 'null', events: [] }
  let value: unknown
  try {
    value = parseJson(text)
  } catch (error) {
    return { contentJson: error instanceof JsonExcess ? 'null' : JSON.stringify(text), events: [] }
  }
  if (!isShallow(value, maxNesting)) return { contentJson: 'null', events: [] }
  if (eventsOf(value) === undefined) return { contentJson: compact(text), events: [] }
  return { contentJson: jsonOf(text, 'content') ?? 'null', events: readEvents({ text, value }) }
}

const eventsOf = (answer: unknown): unknown => (answer as { events?: unknown } | null)?.events

/** The `events` of an application's answer as JSON texts, without the invalid ones. `value` is the parsed `text`. */
export function readEvents({ text, value }: Readonly<{ text: string; value: unknown }>): string[] {
  const events = eventsOf(value)
  if (!Array.isArray(events)) return []
  return elementTexts(jsonOf(text, 'events') ?? '[]').filter((_, index) => {
    const event: unknown = events[index]
    return Array.isArray(event) && typeof event[0] === 'string' && isShallow(event, maxNesting)
  })
}
