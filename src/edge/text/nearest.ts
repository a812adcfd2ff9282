import levenshtein from 'damerau-levenshtein'

/**
 * Suggests the word in `known` that `given` probably meant: the closest by edit distance (at most one edit
 * per three letters), else the only one with that prefix, else null.
 */
export function nearest(given: string, known: readonly string[]): string | null {
  const wanted = given.toLowerCase()
  const max = Math.max(1, Math.floor(wanted.length / 3))
  let best: { word: string; distance: number } | null = null
  for (const word of known) {
    // The length difference is a lower bound on the distance.
    if (Math.abs(word.length - wanted.length) > max) continue
    const distance = levenshtein(wanted, word.toLowerCase()).steps
    if (distance <= max && distance < (best?.distance ?? Infinity)) best = { word, distance }
  }
  if (best) return best.word
  const [only, ...others] = known.filter(
    (word) => wanted.length >= 3 && word.toLowerCase().startsWith(wanted),
  )
  return only !== undefined && others.length === 0 ? only : null
}
