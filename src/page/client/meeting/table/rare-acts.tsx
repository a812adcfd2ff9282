import type { JSX } from 'preact'
import { Text } from '../../forms/terms/fields.tsx'
import { tidy } from '../../live/prepared.ts'
import { DeclareButton } from '../desk/declare.tsx'
import { RecordDemand } from '../desk/demands.tsx'
import { isSettled } from '../desk/order.ts'
import { type DecisionProps, entryOf, isWorded } from './decision.tsx'
import { t } from './texts.ts'
import { awaitsAnswer } from '../../forms/terms/asked-majority.ts'
import { leadToMajority } from '../../forms/terms/majority-question.tsx'
import { t as ofDesk } from '../../forms/terms/texts.ts'

/** What a decision seldom needs. It stands under the item's "More actions". */
export function RareActs(props: DecisionProps): JSX.Element {
  const { state, item, typed, onType, onDesk } = props
  const { poll, terms, isOff, record, wasCounted } = entryOf(props)
  const isToDecide =
    !poll && (terms.items !== undefined || !(item.separately || isSettled(state.agenda, item)))
  const isUnanswered = awaitsAnswer(state, terms, 'unopposed')
  return (
    <>
      {item.state === 'now' && <RecordDemand state={state} />}
      {isToDecide && item.kind === 'motion' && item.approves === undefined && isWorded(item, state) && (
        <button type="button" class="link" onClick={onDesk}>
          {t('amendAtDesk')}
        </button>
      )}
      {isToDecide && !wasCounted && isUnanswered && (
        <button type="button" class="link" aria-disabled={isOff} onClick={leadToMajority}>
          {ofDesk('do.declare')}
        </button>
      )}
      {isToDecide && !wasCounted && !isUnanswered && (
        <DeclareButton
          key={state.result?.id}
          state={state}
          terms={tidy(terms)}
          look="link"
          isHeld={isOff}
          onDeclare={(declaration) => void record([], false, declaration)}
        />
      )}
      {isToDecide && !item.voted && (
        <div class="pair">
          {(['mover', 'seconder'] as const).map((field) => (
            <Text
              key={field}
              id={`table-${field}`}
              label={t(field)}
              value={typed[field] ?? item[field] ?? ''}
              onWrite={(name) =>
                onType({ ...typed, [field]: name, seen: { [field]: item[field] ?? '', ...typed.seen } })
              }
            />
          ))}
        </div>
      )}
    </>
  )
}
