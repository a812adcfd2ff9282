/** The parameters in the page's URL fragment, named as in `GET /topics/events`. */
export type Fragment = { patterns: readonly string[]; token: string | null }

/** The default pattern, which matches every topic. */
const everything = '#'

/** Parses a space-separated list of patterns, without duplicates. */
export const patternsOf = (text: string): string[] =>
  Array.from(new Set(text.split(/\s+/).filter((pattern) => pattern !== '')))

/** Returns the patterns to request from the server. */
export const askedOf = (patterns: readonly string[]): readonly string[] =>
  patterns.length > 0 ? patterns : [everything]

/** `hash` may include its leading #. */
export function readFragment(hash: string): Fragment {
  const said = new URLSearchParams(hash.replace(/^#/, ''))
  return { patterns: patternsOf(said.getAll('topic').join(' ')), token: said.get('token') }
}

/** Returns a shareable fragment without the token, or '' if there is no filter. */
export function writeFragment(patterns: readonly string[]): string {
  const said = new URLSearchParams(patterns.map((pattern) => ['topic', pattern]))
  return patterns.length > 0 ? `#${said.toString()}` : ''
}

/** Whether a JWT has expired at `now` (Unix milliseconds). Returns false for a malformed token. */
export function hasExpired(token: string, now: number): boolean {
  try {
    const claims = token.split('.')[1] ?? ''
    const { exp } = JSON.parse(atob(claims.replaceAll('-', '+').replaceAll('_', '/'))) as { exp?: unknown }
    return typeof exp === 'number' && exp * 1000 <= now
  } catch {
    return false
  }
}
