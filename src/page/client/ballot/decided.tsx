import type { ComponentChildren, JSX } from 'preact'
import type { Result } from '../live/protocol.ts'
import { Elected } from './result-elected.tsx'
import { Points } from './result-points.tsx'
import { AnswerTallies } from './result-tallies.tsx'
import { isUncounted } from '../../../meeting/voting/declaration.ts'
import { Thresholds } from './shares.tsx'
import { quorumNoteOf, reasonsOf, turnoutOf, untrueReasons, verdictOf } from './verdict.ts'
import { reasonTexts } from './texts.ts'
import type { VoteHead } from '../../../meeting/long/data.ts'
import type { Item } from '../live/assembly/items.ts'
import { ClippedText } from './clipped-text.tsx'
import { TypedText } from './step.tsx'
import { decidedWords } from './words.ts'

/** A longer verdict is set in smaller type. */
const shortVerdict = 14

/** A vote without a meeting has no `agenda`, and its page shows its words. */
type DecidedProps = {
  result: Result
  agenda?: readonly Item[] | undefined
  isFinal?: boolean
  children: ComponentChildren
}

export function QuorumNote({ result, agenda }: Pick<DecidedProps, 'result' | 'agenda'>): JSX.Element | null {
  const note = quorumNoteOf(result, agenda)
  return note === '' ? null : (
    <p class="no-quorum">
      <b>{note}</b>
    </p>
  )
}

/** The verdict of a vote and the numbers of its method. Stages and pairs are left to `children`, which come last. */
export function Decided({ result, agenda, isFinal, children }: DecidedProps): JSX.Element {
  // The numbers of an annulled vote are in the minutes, and would mislead here.
  const { outcome, tally } =
    result.annulled || isUncounted(result.outcome) ? { outcome: null, tally: null } : result
  const { word, isWon } = verdictOf(result, agenda)
  const text = agenda ? decidedWords(result, agenda) : ''
  const counted = outcome?.election
  const reasons = reasonsOf(result, isFinal, untrueReasons(result, agenda)).join(' ')
  return (
    <div class="decided">
      {/* The winners of a long vote are in the rows of `Seats`. */}
      {!(isFinal && counted && isWon) && (
        <p class={`huge${isWon ? '' : ' no'}${word.length > shortVerdict ? ' long' : ''}`} dir="auto">
          {word}
        </p>
      )}
      <QuorumNote result={result} agenda={agenda} />
      {text !== '' && (
        <ClippedText lines={3}>
          <TypedText text={text} />
        </ClippedText>
      )}
      <Thresholds outcome={outcome} />
      {tally && !counted && <AnswerTallies terms={result} tally={tally} outcome={outcome} />}
      {reasons !== '' && <p dir="auto">{reasons}</p>}
      {counted && !counted.ranked && <Elected result={result} counted={counted} />}
      {counted && <Points result={result} />}
      {outcome && <p class="hint">{turnoutOf(outcome, result)}</p>}
      {children}
    </div>
  )
}

/** The elections of a long vote that were not held, because nobody stood. */
export const Vacancies = ({ vote }: { vote: VoteHead }): JSX.Element => (
  <>
    {vote.vacancies.map(({ item, label, title, seats }) => (
      <p key={item} dir="auto">
        <b>{`${label}. ${title}`}</b>
        <br />
        {reasonTexts('nobodyStood', { seats })}
      </p>
    ))}
  </>
)
