import type { JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { isSecretBallot } from '../../../../meeting/voting/data.ts'
import { Text } from '../../forms/terms/fields.tsx'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import { useSend } from '../../live/send.ts'
import type { State } from '../../live/state.ts'
import { JointTicks } from '../desk/joint-ticks.tsx'
import { joinableItems, jointTerms, withItems } from '../desk/joint.ts'
import { t } from './texts.ts'
import { titleOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { hasClauses, nextPartOf } from '../desk/order.ts'
import { furtherWords, parentOfFurther } from './further.ts'

/** The terms of one vote on those of the ticked sub-items that are still open; null if all are decided. */
export function tickedTerms(state: State, item: Item, ticked: readonly number[] | undefined): Draft | null {
  if (!ticked) return null
  const ids = joinableItems(state, item).flatMap(({ id }) => (ticked.includes(id) ? id : []))
  const terms = jointAtTable(state, item)
  return terms && (ids.length > 0 || ticked.length === 0) ? withItems(state, terms, ids) : null
}

/** What was prepared as secret needs the desk. */
function jointAtTable(state: State, item: Item): Draft | null {
  const terms = jointTerms(state, item, 'motion')
  return isSecretBallot(terms) ? null : terms
}

type TogetherProps = {
  state: State
  item: Item
  terms: Draft
  onChange: (items: number[] | undefined) => void
}

export function TakeTogether({ state, item, terms, onChange }: TogetherProps): JSX.Element | null {
  const all = jointAtTable(state, item)?.items
  if (!all || state.poll) return null
  return (
    <div>
      <button
        type="button"
        class="link"
        aria-expanded={terms.items !== undefined}
        onClick={() => onChange(terms.items ? undefined : all)}
      >
        {ofDesk('do.together')}
      </button>
      <JointTicks {...{ state, terms, onChange }} />
    </div>
  )
}

type ClausesProps = { state: State; item: Item; onNext: (item: Item) => void }

/** Leads to a motion's next clause, or to the next motion that it was divided into. */
export function ToClauses({ state, item, onNext }: ClausesProps): JSX.Element | null {
  const next = (item.separately || hasClauses(state.agenda, item)) && nextPartOf(state.agenda, item)
  if (state.poll || !next) return null
  return (
    <div class="row">
      <button type="button" class="main" onClick={({ detail }) => detail < 2 && onNext(next)}>
        {ofDesk('do.next', { item: titleOf(next) })}
      </button>
    </div>
  )
}

type FurtherProps = {
  state: State
  item: Item
  words: string
  onWrite: (words: string) => void
  onAdded: (item: Item) => void
}

export function FurtherDecision({ state, item, words, onWrite, onAdded }: FurtherProps): JSX.Element {
  const { agenda } = state
  const [lastKnown, setLastKnown] = useState(Infinity)
  const { send, isBusy } = useSend(state, () => undefined)
  const { title, text } = furtherWords(words)
  const parent = parentOfFurther(agenda, item)
  const added = agenda.find((one) => one.id > lastKnown && one.parent === parent && one.kind === 'motion')
  useLayoutEffect(() => {
    if (!added) return
    onWrite('')
    onAdded(added)
  }, [added?.id])
  return (
    <form
      class="table-decision"
      onSubmit={(event) => {
        event.preventDefault()
        if (title === '' || isBusy) return
        setLastKnown(Math.max(...agenda.map(({ id }) => id)))
        send({
          type: 'item',
          kind: 'motion',
          parent,
          relation: 'independent',
          title,
          text,
        })
      }}
    >
      <Text id="table-question" label={t('further')} value={words} onWrite={onWrite} />
      {title !== '' && <button aria-disabled={isBusy}>{ofDesk('do.put')}</button>}
    </form>
  )
}
