const wordsInChunk = 16_384
const recordsAtOnce = 256

const isNested = (value: unknown): value is object => typeof value === 'object' && value !== null

const isScalar = (value: unknown): boolean => value !== undefined && !isNested(value)
const isFlat = (value: unknown): boolean => isScalar(value) || (Array.isArray(value) && value.every(isScalar))

/** The runtime writes a list of voters faster, given the order of their keys. Returns null unless all are flat and have the same keys. */
function writeAlikeRecords(records: readonly unknown[]): string | null {
  const names = Object.keys(records[0] ?? {})
  for (const record of records) {
    if (!isNested(record)) return null
    let n = 0
    for (const name in record)
      if (name !== names[n++] || !isFlat((record as Record<string, unknown>)[name])) return null
    if (n < names.length || n === 0) return null
  }
  return JSON.stringify(records, names.sort()).slice(1, -1)
}

/**
 * Canonical JSON in chunks. Joined level by level, the minutes of 10,000 would be in memory several
 * times over.
 */
export function canonicalChunks(whole: unknown): string[] {
  const chunks: string[] = []
  const words: string[] = []
  const labels = new Map<string, string>()

  function labelOf(name: string): string {
    let label = labels.get(name)
    if (label === undefined) labels.set(name, (label = `${JSON.stringify(name)}:`))
    return label
  }

  function write(value: object): void {
    if (Array.isArray(value)) {
      words.push('[')
      for (let n = 0; n < value.length; n++) {
        const element: unknown = value[n]
        if (n > 0) words.push(',')
        const beginsRun = n % recordsAtOnce === 0 && n + recordsAtOnce <= value.length
        const run = beginsRun && writeAlikeRecords(value.slice(n, n + recordsAtOnce))
        if (run) {
          chunks.push(words.splice(0).join(''), run)
          n += recordsAtOnce - 1
        } else if (isNested(element)) write(element)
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
        if (isNested(member)) write(member)
        else words.push(JSON.stringify(member))
        comma = ','
      }
      words.push('}')
    }
    if (words.length >= wordsInChunk) chunks.push(words.splice(0).join(''))
  }

  if (isNested(whole)) write(whole)
  else words.push(JSON.stringify(whole))
  return [...chunks, words.join('')]
}

/** Returns canonical JSON (RFC 8785), with sorted keys. */
export const canonical = (value: unknown): string => canonicalChunks(value).join('')
