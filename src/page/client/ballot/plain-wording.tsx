import type { JSX } from 'preact'
import { hasNumbers } from '../../../meeting/parts/agenda/standing/paragraphs.ts'
import { Numbered } from '../kit/numbered.tsx'
import type { ShownWords } from '../live/assembly/items.ts'
import { TypedText } from './step.tsx'

/** A text without marks. A long motion has numbered paragraphs. */
export const plainWording = ({ text, kind, numbers }: ShownWords): JSX.Element =>
  kind === 'motion' && hasNumbers({ text, numbers }) ? (
    <Numbered text={text} numbers={numbers} each={(paragraph) => <TypedText text={paragraph} />} />
  ) : (
    <TypedText text={text} />
  )
