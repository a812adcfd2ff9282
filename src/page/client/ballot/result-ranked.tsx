import type { JSX } from 'preact'
import type { RankedCount } from '../../../meeting/assembly/data.ts'
import type { Result } from '../live/protocol.ts'
import { answersOf, needsSentence } from './terms.ts'
import { namesIn } from './verdict.ts'
import { Pairs } from './result-pairs.tsx'
import { Stages } from './result-stages.tsx'
import { namesOn } from '../../../meeting/voting/marks.ts'
import { detailTexts } from './detail-texts.ts'

const settledKeys = { lot: 'lot', 'earlier-stage': 'stage', order: 'order' } as const

/** `blt` is the address of the ballots' file. */
type RankedProps = { result: Result; count: RankedCount; blt: string }

/** How a ranked count came to its result. It has neither stages nor pairs if the rules withhold numbers. */
export function Ranked({ result, count, blt, isFolded }: RankedProps & { isFolded?: true }): JSX.Element {
  const { stages, pairs, settled } = count
  const Count = pairs ? Pairs : Stages
  return (
    <>
      <p class="hint">{needsSentence(result)}</p>
      {(pairs !== undefined || stages.length > 0) && (
        <details open={!isFolded}>
          <summary>{detailTexts(pairs ? 'ranked.pairs' : 'ranked.stages')}</summary>
          <Count answers={answersOf(result)} count={count} people={namesOn(result).length} />
          {settled.map((tie, index) => (
            <p key={index} class="hint">
              {detailTexts('ranked.level', { names: namesIn(result, tie.among) })}{' '}
              {detailTexts(`ranked.settled.${settledKeys[tie.by]}`, {
                pick: detailTexts(`ranked.${tie.for}`, { name: namesIn(result, [tie.picked]) }),
              })}
            </p>
          ))}
        </details>
      )}
      <p class="step-links">
        <a class="link" href={blt} download="">
          {detailTexts('ranked.blt')}
        </a>
      </p>
    </>
  )
}
