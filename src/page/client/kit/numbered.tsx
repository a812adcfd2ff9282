import type { ComponentChildren, JSX } from 'preact'
import {
  type NumberedText,
  numbersOf,
  paragraphsOf,
} from '../../../meeting/parts/agenda/standing/paragraphs.ts'
import './style/numbered.css'

type NumberedProps = NumberedText & {
  each?: (paragraph: string, number: string, index: number) => ComponentChildren
}

/** A long motion. Its numbers are drawn by the style, so that they are not copied with it. */
export function Numbered({ each = (paragraph) => paragraph, ...motion }: NumberedProps): JSX.Element {
  const numbers = numbersOf(motion)
  return (
    <>
      {paragraphsOf(motion.text).map((paragraph, n) => (
        <span key={n} class="numbered" data-number={numbers[n]} dir="auto">
          {each(paragraph, numbers[n] ?? '', n)}
        </span>
      ))}
    </>
  )
}
