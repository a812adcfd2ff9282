import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { memo } from '../../kit/memo.ts'
import { droppedAs, indentOf, type Item } from '../../live/assembly/items.ts'
import { shownTitle } from '../../ballot/shown-title.ts'
import { nameOf } from './order.ts'
import { t } from '../../forms/terms/texts.ts'

type ColumnProps = { agenda: readonly Item[]; picked: number | null; onPick: (item: number) => void }

/** The agenda, for finding one's place. It has no outcomes, and is drawn again only when an item changes. */
export const AgendaColumn = memo(function AgendaColumn({ agenda, picked, onPick }: ColumnProps): JSX.Element {
  const list = useRef<HTMLOListElement>(null)
  const now = agenda.find(({ state }) => state === 'now')?.id
  useEffect(() => {
    // `scrollIntoView` would move the page as well.
    const [column, line] = [
      list.current?.parentElement,
      list.current?.querySelector<HTMLElement>('[aria-current]'),
    ]
    if (column && line) column.scrollTop = line.offsetTop - column.clientHeight / 3
  }, [now])
  return (
    <ol ref={list}>
      {agenda.map((item) => (
        <Line
          key={item.id}
          item={item}
          indent={indentOf(agenda, item)}
          isPicked={item.id === picked}
          onPick={onPick}
        />
      ))}
    </ol>
  )
})

type LineProps = { item: Item; indent: string; isPicked: boolean; onPick: (item: number) => void }

const Line = memo(function Line({ item, indent, isPicked, onPick }: LineProps): JSX.Element {
  const { state, proposed, voted } = item
  const isDone = state === 'done' || (voted && state === 'planned')
  return (
    <li class={indent}>
      <button
        type="button"
        class={`${isPicked ? 'picked' : ''} ${isDone ? 'done' : ''}`}
        aria-current={item.state === 'now' ? 'step' : undefined}
        title={nameOf(item)}
        onClick={() => onPick(item.id)}
      >
        <span class="number">{item.label}</span>{' '}
        <span class="title">
          <bdi>{shownTitle(item)}</bdi> {isDone && <span class="hidden">{t('state.done')}</span>}
          {proposed && state === 'planned' && <span class="badge no">{t('state.proposed')}</span>}
          {(state === 'withdrawn' || state === 'postponed') && (
            <span class="hint">{t(`state.${droppedAs(item)}`)}</span>
          )}
        </span>
      </button>
    </li>
  )
})
