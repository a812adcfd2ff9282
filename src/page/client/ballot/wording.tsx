import type { ComponentChildren, JSX } from 'preact'
import { hasNumbers } from '../../../meeting/parts/agenda/standing/paragraphs.ts'
import { changeTexts } from '../kit/change-texts.ts'
import { Changes } from '../kit/changes.tsx'
import type { Item, ShownWords } from '../live/assembly/items.ts'
import { ClippedText } from './clipped-text.tsx'
import { plainWording } from './plain-wording.tsx'
import { type Asked, wordsBelow } from './words.ts'

/** An item's text. An amendment is the passages that it changes, with so much `context` around each change. */
export function wordingOf(words: ShownWords, context?: number): JSX.Element {
  const { text, original, kind, numbers, present } = words
  if (original === undefined || (kind === 'motion' && hasNumbers(words))) return plainWording(words)
  return (
    <Changes
      before={original}
      after={text}
      {...{ numbers, present }}
      context={kind === 'motion' ? Infinity : context}
    />
  )
}

/** Where room is short, an amendment keeps this many characters around each change. */
const lead = 30

/** An amendment with little of the words that stay. */
export const aroundChanges = (words: ShownWords): ComponentChildren =>
  words.original === undefined || words.kind === 'motion' ? undefined : wordingOf(words, lead)

type OnBallotProps = { vote: Asked; agenda: readonly Item[]; lines: number }

export function AmendmentOnBallot({ vote, agenda, lines }: OnBallotProps): JSX.Element {
  const words = wordsBelow(vote, agenda)
  return (
    <>
      <ClippedText lines={lines} usesRoom excerpt={aroundChanges(words)}>
        {wordingOf(words, Infinity)}
      </ClippedText>
      {words.present && (
        <details>
          <summary>{changeTexts('text.whole')}</summary>
          <p class="step-text">{plainWording({ kind: 'motion', ...words.present })}</p>
        </details>
      )}
    </>
  )
}
