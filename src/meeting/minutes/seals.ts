import type { ChainLine } from './chain.ts'
import type { MinutesCheck, MinutesFacts } from './facts.ts'

// Stored records have these lines in these words, so they do not follow the code that writes them.
const digestLine = /^Digest up to here: ([0-9a-f-]+)$/
const changeLine = /^The record does not match its digest of line (\d+)$/

/**
 * Compares the list of seals with what the record has said about them. No fingerprint covers that list, so without a
 * signature nothing else does.
 */
export function checkSeals(seals: MinutesFacts['seals'], lines: readonly ChainLine[]): MinutesCheck[] {
  const found = (ok: boolean | null, text: string): MinutesCheck => ({ check: 'record', ok, text })
  const changed = seals.flatMap(({ line, isChanged }) => (isChanged ? [line] : []))
  const wrong = lines.flatMap(({ sender, text }) => {
    if (sender !== null) return []
    const [, digest] = digestLine.exec(text) ?? []
    const letters = digest?.replaceAll('-', '')
    if (letters !== undefined && !seals.some(({ hash }) => hash.startsWith(letters)))
      return [`The seal with the digest ${digest} is missing`]
    const [, line] = changeLine.exec(text) ?? []
    return line !== undefined && !changed.includes(Number(line))
      ? [`The seal of line ${line} does not say that the record was changed`]
      : []
  })
  return [
    ...wrong.map((text) => found(false, text)),
    ...changed.map((line) => found(null, `The server found the record changed before line ${line}`)),
  ]
}
