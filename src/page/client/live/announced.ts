import { englishOf, type Said } from '../../../meeting/model/line-codes.ts'
import type { Log } from '../kit/talk/log.ts'
import { saidBy } from './log.ts'

/**
 * The hashes of the keys that the record names for the secret vote with this number, the oldest first. Such a line
 * without its code gives '', which no key has: else a server could give each voter another key by leaving out codes, and
 * the record would still be the same for all.
 */
export function announcedKeys(
  log: Log,
  code: 'papersKey' | 'stampsKey' | 'tellerKey',
  number: number,
): string[] {
  const [beginning = ''] = englishOf({ code, values: { number, key: '\0', name: '' } } as Said).split('\0')
  return log.chunks.flatMap(({ lines }) =>
    lines.flatMap((line) => {
      const said = saidBy(line)
      if (!said) return line.from === -1 && line.text.startsWith(beginning) ? [''] : []
      return said.code === code && said.values.number === number ? [said.values.key] : []
    }),
  )
}
