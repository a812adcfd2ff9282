import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { MinutesPoll } from '../../../../meeting/minutes/facts.ts'
import { Text } from '../../forms/terms/fields.tsx'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useSend } from '../../live/send.ts'
import type { State } from '../../live/state.ts'
import { annulling } from '../desk/actions.ts'
import { Standing } from '../desk/agenda-column.tsx'
import { ActionButton } from '../desk/buttons.tsx'
import { t } from './texts.ts'

type RowProps = {
  item: Item
  indent: string
  isOpen: boolean
  onOpen: () => void
  onFocus: (target: EventTarget | null) => void
  children: ComponentChildren
}

export function ItemRow({ item, indent, isOpen, onOpen, onFocus, children }: RowProps): JSX.Element {
  const { label, title, outcome, approves, state, proposed } = item
  const isNotable = outcome !== undefined || proposed || state === 'withdrawn' || state === 'postponed'
  return (
    <li class={indent}>
      <h2>
        <button type="button" aria-expanded={isOpen} onClick={onOpen}>
          <bdi>{label === '' ? title : `${label}${label.includes('.') ? '' : '.'} ${title}`}</bdi>{' '}
          {approves && outcome?.verdict === 'carried' ? (
            <span class="badge">{t('approved')}</span>
          ) : (
            isNotable && <Standing item={item} />
          )}
        </button>
      </h2>
      {isOpen && (
        <div class="table-item" onFocusIn={({ target }) => onFocus(target)}>
          {children}
        </div>
      )}
    </li>
  )
}

type DecidedProps = { state: State; item: Item; polls: readonly MinutesPoll[] }

/** The motions that were decided under an item, as the draft minutes have them. */
export function Decided({ state, item, polls }: DecidedProps): JSX.Element {
  const own = polls.filter((poll) => (poll.item ?? poll.standing?.during) === item.id && !poll.annulled)
  return (
    <>
      {item.outcome?.verdict === 'elected' && <b dir="auto">{t.list(item.outcome.names)}</b>}
      {own.map(({ id, question, decision }) => {
        if (decision?.kind !== 'motion' || !decision.outcome) return null
        const { carried, yes, no, assent, declared } = decision.outcome
        const verdict = carried === null ? 'tied' : carried ? 'carried' : 'rejected'
        const word = ofDesk(`verdict.${declared?.result === 'disposed' ? 'disposed' : verdict}`)
        return (
          <p key={id} class="row">
            <bdi>{question}</bdi>
            <b>
              {declared ? ofDesk('verdict.declared', { outcome: word }) : word}{' '}
              {!assent && !declared && `${yes}–${no}`}
            </b>
            <ActionButton
              action={annulling({ poll: id }, question)}
              state={state}
              onChange={() => undefined}
              look="link"
            />
          </p>
        )
      })}
    </>
  )
}

type AddProps = { state: State; parent?: number | null; onAdded: () => void }

export function AddItem({ state, parent = null, onAdded }: AddProps): JSX.Element {
  const says = parent === null ? t('addItem') : ofDesk('do.addSubItem')
  const id = `table-title-${parent}`
  const [title, write] = useState<string | null>(null)
  const send = useSend(state, () => {
    write(null)
    onAdded()
  })
  useLayoutEffect(() => document.getElementById(id)?.focus(), [title === null])
  if (title === null)
    return (
      <button type="button" class="link" onClick={() => write('')}>
        {says}
      </button>
    )
  return (
    <form
      class="table-decision"
      onSubmit={(event) => {
        event.preventDefault()
        send?.({ type: 'item', title, parent })
      }}
    >
      <Text id={id} label={t('newItem')} value={title} onWrite={write} />
      <div class="row">
        <button aria-disabled={!send}>{says}</button>
        <button type="button" onClick={() => write(null)}>
          {ofDesk('do.back')}
        </button>
      </div>
    </form>
  )
}
