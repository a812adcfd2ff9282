import type { JSX } from 'preact'
import type { ShownWords } from '../live/assembly/items.ts'
import type { Rules } from '../live/assembly/protocol.ts'
import { Paper } from './paper.tsx'
import { ClippedText } from './clipped-text.tsx'
import { aroundChanges, wordingOf } from './wording.tsx'
import { type Asked, howTo, needsSentence } from './terms.ts'

type PreviewProps = {
  terms: Asked
  rules?: Rules | undefined
  words?: ShownWords | undefined
  isMajorityOpen?: boolean
}

/** A ballot as members will get it. It cannot be marked. */
export function PaperPreview({ terms, rules, words, isMajorityOpen }: PreviewProps): JSX.Element {
  const { question, answers, election } = terms
  return (
    <div class="step vote compact">
      <p class="cast-word" dir="auto">
        {question}
      </p>
      {words?.text && (
        <ClippedText
          lines={words.kind === 'motion' || !words.original ? 2 : 4}
          excerpt={aroundChanges(words)}
        >
          {wordingOf(words)}
        </ClippedText>
      )}
      <p class={election ? 'hint' : 'hint needs'}>
        {election ? howTo(election, answers.length) : !isMajorityOpen && needsSentence(terms, rules)}
      </p>
      <fieldset disabled>
        <Paper name="preview" terms={terms} choice={null} onChoose={() => undefined} />
      </fieldset>
    </div>
  )
}
