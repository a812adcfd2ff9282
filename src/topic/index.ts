import type { Pattern } from './pattern.ts'

/** A node of the radix tree. `values` holds the values of the patterns that end here, by their `end`. */
type Place<Value> = {
  /** The label of the edge from the parent; '' for a `*` edge. */
  text: string
  /** The children, by the first character of their label. */
  below: Map<number, Place<Value>> | null
  /** The child for `*`, which matches any one word. */
  star: Place<Value> | null
  values: { [End in Pattern['end']]?: Value } | null
}

const dot = 0x2e

/**
 * A radix tree from patterns to values, searched by topic. A search's cost depends on the topic's length and
 * the matches, not on the number of patterns.
 */
export class PatternIndex<Value> {
  readonly #root: Place<Value> = placeOf('')
  #places = 1

  /** The node count, a measure of memory use: at most two per pattern, plus two per `*`. */
  get places(): number {
    return this.#places
  }

  get(pattern: Pattern): Value | undefined {
    let place: Place<Value> | null = this.#root
    for (const [at, run] of pattern.text.split('*').entries()) {
      if (at > 0) place = place?.star ?? null
      let left = run
      while (place && left !== '') {
        const next: Place<Value> | undefined = place.below?.get(left.charCodeAt(0))
        place = next && left.startsWith(next.text) ? next : null
        if (place) left = left.slice(place.text.length)
      }
    }
    return place?.values?.[pattern.end]
  }

  set(pattern: Pattern, value: Value): void {
    let place = this.#root
    for (const [at, run] of pattern.text.split('*').entries()) {
      if (at > 0) place = place.star ??= this.#made('')
      let left = run
      while (left !== '') {
        place = this.#below(place, left)
        left = left.slice(place.text.length)
      }
    }
    place.values ??= {}
    place.values[pattern.end] = value
  }

  delete(pattern: Pattern): void {
    this.#delete(this.#root, pattern.text, pattern.end)
  }

  /** Calls `found` with the value of each pattern that matches. */
  match(topic: string, found: (value: Value) => void): void {
    search(this.#root, topic, 0, found)
  }

  /** Returns the child on the path of `text`, creating it or splitting an edge if necessary. */
  #below(place: Place<Value>, text: string): Place<Value> {
    place.below ??= new Map()
    const first = text.charCodeAt(0)
    const next = place.below.get(first)
    if (!next) {
      const made = this.#made(text)
      place.below.set(first, made)
      return made
    }
    let common = 1
    while (common < next.text.length && next.text.charCodeAt(common) === text.charCodeAt(common)) common++
    if (common === next.text.length) return next
    const upper = this.#made(next.text.slice(0, common))
    next.text = next.text.slice(common)
    upper.below = new Map([[next.text.charCodeAt(0), next]])
    place.below.set(first, upper)
    return upper
  }

  #made(text: string): Place<Value> {
    this.#places++
    return placeOf(text)
  }

  /** Deletes the pattern whose remaining text is `text`, and prunes empty nodes. */
  #delete(place: Place<Value>, text: string, end: Pattern['end']): void {
    if (text === '') {
      delete place.values?.[end]
      if (place.values && Object.keys(place.values).length === 0) place.values = null
      return
    }
    if (text.startsWith('*')) {
      if (!place.star) return
      this.#delete(place.star, text.slice(1), end)
      if (isEmpty(place.star)) {
        place.star = null
        this.#places--
      }
      return
    }
    const first = text.charCodeAt(0)
    const next = place.below?.get(first)
    if (!next || !text.startsWith(next.text)) return
    this.#delete(next, text.slice(next.text.length), end)
    if (isEmpty(next)) {
      place.below?.delete(first)
      if (place.below?.size === 0) place.below = null
      this.#places--
    } else this.#join(next)
  }

  /** Merges a node without values with its only child. */
  #join(place: Place<Value>): void {
    if (place.values || place.star || place.below?.size !== 1) return
    const [only] = place.below.values()
    if (!only) return
    place.text += only.text
    place.below = only.below
    place.star = only.star
    place.values = only.values
    this.#places--
  }
}

/** Returns a predicate for whether a topic matches any of the patterns. */
export function matcherOf(patterns: readonly Pattern[]): (topic: string) => boolean {
  const index = new PatternIndex<true>()
  for (const pattern of patterns) index.set(pattern, true)
  return (topic) => {
    let isFound = false
    index.match(topic, () => {
      isFound = true
    })
    return isFound
  }
}

const placeOf = <Value>(text: string): Place<Value> => ({ text, below: null, star: null, values: null })

const isEmpty = <Value>({ below, star, values }: Place<Value>): boolean => !below && !star && !values

/** `at` is the number of the topic's characters consumed so far. */
function search<Value>(place: Place<Value>, topic: string, at: number, found: (value: Value) => void): void {
  const { values, star, below } = place
  const isWhole = at === topic.length
  if (values) {
    if (values.prefix !== undefined) found(values.prefix)
    if (isWhole && values.exact !== undefined) found(values.exact)
    // Only the bare patterns # and > end at offset 0.
    const goesOn = !isWhole && (at === 0 || topic.charCodeAt(at) === dot)
    if ((isWhole || goesOn) && values.any !== undefined) found(values.any)
    if (goesOn && values.some !== undefined) found(values.some)
  }
  if (star) {
    const end = topic.indexOf('.', at)
    search(star, topic, end === -1 ? topic.length : end, found)
  }
  const next = isWhole ? undefined : below?.get(topic.charCodeAt(at))
  if (next && topic.startsWith(next.text, at)) search(next, topic, at + next.text.length, found)
}
