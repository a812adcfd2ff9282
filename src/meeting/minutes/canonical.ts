const wordsInChunk = 16_384

/** Canonical JSON in chunks. Joined level by level, the minutes of 10,000 would be in memory several times over. */
export function canonicalChunks(whole: unknown): string[] {
  const chunks: string[] = []
  const words: string[] = []
  const write = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) words.push(JSON.stringify(value))
    else if (Array.isArray(value)) {
      words.push('[')
      for (let n = 0; n < value.length; n++) {
        if (n > 0) words.push(',')
        write(value[n])
      }
      words.push(']')
    } else {
      const members = value as Record<string, unknown>
      words.push('{')
      let comma = ''
      for (const name of Object.keys(members).sort()) {
        if (members[name] === undefined) continue
        words.push(comma, JSON.stringify(name), ':')
        write(members[name])
        comma = ','
      }
      words.push('}')
    }
    if (words.length >= wordsInChunk) chunks.push(words.splice(0).join(''))
  }
  write(whole)
  return [...chunks, words.join('')]
}

/** Returns canonical JSON (RFC 8785), with sorted keys. */
export const canonical = (value: unknown): string => canonicalChunks(value).join('')
