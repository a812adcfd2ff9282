/** The page's URL fragment: the people to watch, and the user's token. */
export type Fragment = { people: readonly string[]; token: string | null }

/** The names in a text for people: between commas, each once. */
export const namesOf = (text: string): string[] =>
  Array.from(
    new Set(
      text
        .split(',')
        .map((name) => name.trim())
        .filter((name) => name !== ''),
    ),
  )

/** `hash`: with its # if there is one. */
export function readFragment(hash: string): Fragment {
  const said = new URLSearchParams(hash.replace(/^#/, ''))
  return { people: namesOf(said.getAll('watch').join()), token: said.get('token') }
}

/** The link to the same people, which holds no token: it is for others too. '' where nobody is watched. */
export const writeFragment = (people: readonly string[]): string =>
  people.length > 0 ? `#${new URLSearchParams({ watch: people.join() }).toString()}` : ''
