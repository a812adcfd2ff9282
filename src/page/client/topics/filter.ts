/** The parameters in the page's URL fragment, named as in `GET /topics/events`. */
export type Fragment = { patterns: readonly string[]; token: string | null }

/** Every topic: what is asked for where nothing is. */
const everything = '#'

/** The patterns in a text for people: between blanks, each once. */
export const patternsOf = (text: string): string[] =>
  Array.from(new Set(text.split(/\s+/).filter((pattern) => pattern !== '')))

/** Returns the patterns to request from the server. */
export const askedOf = (patterns: readonly string[]): readonly string[] =>
  patterns.length > 0 ? patterns : [everything]

/** `hash`: with its # if there is one. */
export function readFragment(hash: string): Fragment {
  const said = new URLSearchParams(hash.replace(/^#/, ''))
  return { patterns: patternsOf(said.getAll('topic').join(' ')), token: said.get('token') }
}

/** The link to a filter, which holds no token: it is for others too. '' where nothing is filtered. */
export function writeFragment(patterns: readonly string[]): string {
  const said = new URLSearchParams(patterns.map((pattern) => ['topic', pattern]))
  return patterns.length > 0 ? `#${said.toString()}` : ''
}

/** Whether a JSON Web Token says of itself that its time is over; `now` in milliseconds since 1970. False where it is none. */
export function hasExpired(token: string, now: number): boolean {
  try {
    const claims = token.split('.')[1] ?? ''
    const { exp } = JSON.parse(atob(claims.replaceAll('-', '+').replaceAll('_', '/'))) as { exp?: unknown }
    return typeof exp === 'number' && exp * 1000 <= now
  } catch {
    return false
  }
}
