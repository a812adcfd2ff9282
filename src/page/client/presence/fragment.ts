/** The page's URL fragment: the people to watch, and the user's token. */
export type Fragment = { people: readonly string[]; token: string | null }

/** Parses a comma-separated list of names, without duplicates. */
export const namesOf = (text: string): string[] =>
  Array.from(
    new Set(
      text
        .split(',')
        .map((name) => name.trim())
        .filter((name) => name !== ''),
    ),
  )

/** `hash` may include its leading #. */
export function readFragment(hash: string): Fragment {
  const said = new URLSearchParams(hash.replace(/^#/, ''))
  return { people: namesOf(said.getAll('watch').join()), token: said.get('token') }
}

/** Returns a shareable fragment without the token, or '' if nobody is watched. */
export const writeFragment = (people: readonly string[]): string =>
  people.length > 0 ? `#${new URLSearchParams({ watch: people.join() }).toString()}` : ''
