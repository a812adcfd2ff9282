import type { ComponentChildren, JSX } from 'preact'
import type { WrittenResult } from '../../../meeting/long/data.ts'
import { reasonText } from '../../../meeting/voting/reason-words.ts'
import { holdersOf, passingReasons } from '../../../meeting/voting/seats.ts'
import { outcomeTexts, reasonTexts } from './texts.ts'
import { detailTexts } from './detail-texts.ts'
import './seats.css'

type Props = { answers: readonly string[]; result: WrittenResult; children: ComponentChildren }

/** Who holds the seats, a row each. If winners were passed over, the count (`children`) is folded. */
export function Seats({ answers, result: { outcome, passings = [] }, children }: Props): JSX.Element {
  const names = holdersOf(answers, outcome, passings)
  if (names.length + passings.length === 0) return <>{children}</>
  // A row can say that one person took a winner's seat. Ties, lots and empty seats need sentences.
  const plain = passings.filter(
    ({ name, successors, tied, lots }, n) =>
      holdersOf(answers, outcome, passings.slice(0, n)).includes(name) &&
      successors.length === 1 &&
      tied.length + lots.length === 0 &&
      successors.every((one) => names.includes(one)),
  )
  const reasons = passingReasons(passings.filter((one) => !plain.includes(one)))
  return (
    <div class="decided">
      <ul class="seats">
        {names.length === 0 && <li>{outcomeTexts('nobody')}</li>}
        {names.map((holder) => {
          const former = plain.find(({ successors }) => successors.includes(holder))
          return (
            <li key={holder}>
              <div dir="auto">
                {holder}
                {former && (
                  <p class="hint">
                    {detailTexts('seats.inPlace', {
                      name: former.name,
                      cause: former.cause,
                      office: former.office ?? '',
                    })}
                  </p>
                )}
              </div>
              <b>{detailTexts('seats.elected')}</b>
            </li>
          )
        })}
      </ul>
      {reasons.length > 0 && <p dir="auto">{reasons.map((one) => reasonText(one, reasonTexts)).join(' ')}</p>}
      {passings.length === 0 ? (
        children
      ) : (
        <details>
          <summary>{detailTexts('seats.count')}</summary>
          {children}
        </details>
      )}
    </div>
  )
}
