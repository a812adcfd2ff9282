import type { JSX } from 'preact'
import { Thresholds } from './shares.tsx'
import type { Result as Ended } from '../protocol.ts'
import { usePart } from '../use-part.ts'
import { OwnRecount } from './recount.tsx'
import { Elected } from './result-elected.tsx'
import { AnswerTallies } from './result-tallies.tsx'
import { reasonsOf, turnoutOf, verdictOf } from './verdict.ts'

/** A longer verdict is set in smaller type. */
const shortVerdict = 14

/** What came of a vote: the verdict, the numbers of its method, and this page's check of a secret ballot. */
export function Result({ result }: { result: Ended }): JSX.Element {
  // The numbers of an annulled vote are in the minutes, and would mislead here.
  const { outcome, tally } = result.annulled ? { outcome: null, tally: null } : result
  const { word, isWon } = verdictOf(result)
  const counted = outcome?.election
  const { part: ranks } = usePart('ranked', counted?.ranked !== undefined)
  const reasons = reasonsOf(result).join(' ')
  return (
    <div class="decided">
      <p class={`huge${isWon ? '' : ' no'}${word.length > shortVerdict ? ' long' : ''}`} dir="auto">
        {word}
      </p>
      <Thresholds outcome={outcome} />
      {tally && !counted && !outcome?.assent && (
        <AnswerTallies terms={result} tally={tally} outcome={outcome} />
      )}
      {reasons !== '' && <p dir="auto">{reasons}</p>}
      {counted && !counted.ranked && <Elected result={result} counted={counted} />}
      {outcome && !outcome.assent && <p class="hint">{turnoutOf(outcome, result)}</p>}
      {outcome && result.mode === 'secret' && <OwnRecount poll={result.id} />}
      {counted?.ranked && ranks && <ranks.Ranked result={result} count={counted.ranked} />}
      {counted?.ranked && ranks && <ranks.FirstPreferences result={result} />}
    </div>
  )
}
