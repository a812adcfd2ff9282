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

/** A prefix is written as in tokens and flags. */
export const prefixMark = 'prefix:'

/** Separates the prefixes from the other patterns. */
export const splitPatterns = (patterns: readonly string[]): { topics: string[]; prefixes: string[] } => ({
  topics: patterns.filter((pattern) => !pattern.startsWith(prefixMark)),
  prefixes: patterns
    .filter((pattern) => pattern.startsWith(prefixMark))
    .map((text) => text.slice(prefixMark.length)),
})

/** The patterns as the parameters of an address. */
export const parametersOf = (patterns: readonly string[]): string[][] =>
  patterns.map((text) =>
    text.startsWith(prefixMark) ? ['prefix', text.slice(prefixMark.length)] : ['topic', text],
  )

/** `hash` may include its leading #. */
export function readFragment(hash: string): Fragment {
  const said = new URLSearchParams(hash.replace(/^#/, ''))
  const prefixes = said.getAll('prefix').map((prefix) => prefixMark + prefix)
  return { patterns: patternsOf([...said.getAll('topic'), ...prefixes].join(' ')), token: said.get('token') }
}

/** Returns a shareable fragment without the token, or '' if there is no filter. */
export function writeFragment(patterns: readonly string[]): string {
  const said = new URLSearchParams(parametersOf(patterns))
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
