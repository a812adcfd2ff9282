import type { JSX } from 'preact'
import { hasNumbers } from '../../../meeting/parts/agenda/standing/paragraphs.ts'
import { Numbered } from '../kit/numbered.tsx'
import type { Item, ShownWords } from '../live/assembly/items.ts'
import { TypedText } from './step.tsx'

/** A text without marks. A long motion has numbered paragraphs. */
export const plainWording = ({ text, kind, numbers }: ShownWords): JSX.Element =>
  kind === 'motion' && hasNumbers({ text, numbers }) ? (
    <Numbered text={text} numbers={numbers} each={(paragraph) => <TypedText text={paragraph} />} />
  ) : (
    <TypedText text={text} />
  )

/** Whether these words are an amendment's, whose motion has changed since it was moved. Unmarked, they would bring back the old ones. */
export const isOutdated = (
  agenda: readonly Item[],
  words: ShownWords & Partial<Pick<Item, 'parent'>>,
): boolean =>
  words.kind === 'amendment' &&
  words.original !== undefined &&
  agenda.some(({ id, text, amended }) => id === words.parent && (amended || text !== words.original))
