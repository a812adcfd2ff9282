import type { Said } from '../../../meeting/model/line-codes.ts'
import { lineWords } from '../../../meeting/documents/record/line-words.ts'
import english from '../../../texts/en/lines.json' with { type: 'json' }
import type { LogLine } from '../kit/talk/log.ts'
import { catalogue } from '../kit/texts.ts'

const t = catalogue(english)

/** A system line in the reader's words, as `lineWords` gives it; null for a line that has only its English. */
export const translated = ({ said }: Pick<LogLine, 'said'>): string[] | null =>
  said && t.has(said.code) ? lineWords(t, said as Said) : null

export const inWords = (line: Pick<LogLine, 'said' | 'text'>): string =>
  translated(line)?.join('') ?? line.text
