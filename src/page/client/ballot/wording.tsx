import type { ComponentChildren, JSX } from 'preact'
import { isNumbered, passagesOf } from '../../../meeting/parts/agenda/standing/passages.ts'
import { maxWords } from '../../../meeting/voting/words.ts'
import { Changes, Numbered } from '../kit/changes.tsx'
import type { Item, ShownWords } from '../live/assembly/items.ts'
import { ClippedText, TypedText } from './step.tsx'
import { t } from './texts.ts'
import { type Asked, isMerged, wordsBelow } from './words.ts'

/** A text without marks. A long motion has numbered paragraphs. */
export const plainWording = ({ text, kind }: ShownWords): JSX.Element =>
  kind === 'motion' && isNumbered(text) ? (
    <Numbered text={text} each={(paragraph) => <TypedText text={paragraph} />} />
  ) : (
    <TypedText text={text} />
  )

/** An item's text. An amendment is the passages that it changes. */
export function wordingOf(words: ShownWords): JSX.Element {
  const { text, original, kind, own } = words
  if (original === undefined || (kind === 'motion' && isNumbered(text))) return plainWording(words)
  const context = kind === 'motion' || isMerged(words) ? Infinity : undefined
  return <Changes before={original} after={text} context={context} own={own} />
}

/** On a ballot, an amendment keeps this many characters around each change. */
const lead = 30

/** An amendment with little of the words that stay, if its first change is not near the start. */
export function aroundChanges(words: ShownWords): ComponentChildren {
  const { text, original, kind, own } = words
  if (original === undefined || kind === 'motion' || isMerged(words)) return undefined
  const isCut = passagesOf(original, text, lead).some(({ pieces }) => pieces[0]?.kept.startsWith('…'))
  return isCut ? <Changes before={original} after={text} context={lead} own={own} /> : undefined
}
type OnBallotProps = { vote: Asked; agenda: readonly Item[]; lines: number }

export function AmendmentOnBallot({ vote, agenda, lines }: OnBallotProps): JSX.Element {
  const words = wordsBelow(vote, agenda)
  const { kind, original = '' } = words
  return (
    <>
      <ClippedText lines={isMerged(words) ? maxWords : lines} excerpt={aroundChanges(words)}>
        {wordingOf(words)}
      </ClippedText>
      {kind !== 'motion' && isNumbered(original) && (
        <details>
          <summary>{t('text.whole')}</summary>
          <p class="step-text">{plainWording({ kind: 'motion', text: original })}</p>
        </details>
      )}
    </>
  )
}
