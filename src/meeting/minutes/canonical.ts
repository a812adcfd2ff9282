import { atOnce, type Steps } from '../../counting/ranked.ts'

const wordsInChunk = 16_384

const isNested = (value: unknown): value is object => typeof value === 'object' && value !== null

/**
 * Canonical JSON in chunks, with a step for each. Joined level by level, the minutes of 10,000 would be in memory several
 * times over.
 */
export function* canonicalChunks(whole: unknown): Steps<string[]> {
  const chunks: string[] = []
  const words: string[] = []
  const labels = new Map<string, string>()

  function labelOf(name: string): string {
    let label = labels.get(name)
    if (label === undefined) labels.set(name, (label = `${JSON.stringify(name)}:`))
    return label
  }

  function* write(value: object): Steps<void> {
    if (Array.isArray(value)) {
      words.push('[')
      for (let n = 0; n < value.length; n++) {
        const element: unknown = value[n]
        if (n > 0) words.push(',')
        if (isNested(element)) yield* write(element)
        else words.push(JSON.stringify(element))
      }
      words.push(']')
    } else {
      words.push('{')
      let comma = ''
      for (const name of Object.keys(value).sort()) {
        const member = (value as Record<string, unknown>)[name]
        if (member === undefined) continue
        words.push(comma, labelOf(name))
        if (isNested(member)) yield* write(member)
        else words.push(JSON.stringify(member))
        comma = ','
      }
      words.push('}')
    }
    if (words.length < wordsInChunk) return
    chunks.push(words.splice(0).join(''))
    yield
  }

  if (isNested(whole)) yield* write(whole)
  else words.push(JSON.stringify(whole))
  return [...chunks, words.join('')]
}

/** Returns canonical JSON (RFC 8785), with sorted keys. */
export const canonical = (value: unknown): string => atOnce(canonicalChunks(value)).join('')
