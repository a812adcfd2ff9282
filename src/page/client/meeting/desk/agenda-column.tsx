import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { memo } from '../../kit/memo.ts'
import { indentOf, type Item } from '../../live/assembly/items.ts'
import { openBadge } from '../../proceedings/open-badge.tsx'
import { nameOf } from './order.ts'
import { t } from '../../forms/terms/texts.ts'
import { outcomeShown } from '../../proceedings/decisions.ts'
import { OutcomeBadge, OutcomeWords } from '../../proceedings/outcome.tsx'

/** What has become of an item or, before that, what is special about it. */
export function Standing({ item }: { item: Item }): JSX.Element | null {
  const { outcome, state, proposed, kind, draft } = item
  const open = openBadge(item)
  if (open) return open
  if (outcome && state !== 'withdrawn' && state !== 'postponed') {
    const shown = outcomeShown(item)
    const elected = outcome.verdict === 'elected' && {
      outcome: t('verdict.elected', { n: outcome.names.length }),
    }
    return <OutcomeBadge item={item} shown={shown && { ...shown, ...elected }} />
  }
  if (proposed && state === 'planned') return <span class="badge no">{t('state.proposed')}</span>
  if (state !== 'planned' && state !== 'now') return <span class="hint">{t(`state.${state}`)}</span>
  if (draft?.['mode'] === 'secret') return <span class="hint">{t('state.secret')}</span>
  return kind === 'motion' || kind === 'election' ? <span class="hint">{t(`state.${kind}`)}</span> : null
}

type ColumnProps = { agenda: readonly Item[]; picked: number | null; onPick: (item: number) => void }

/** The agenda. It is drawn again only when an item changes. */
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
  const names = outcomeShown(item)?.names ?? []
  return (
    <li class={indent}>
      <button
        type="button"
        class={isPicked ? 'picked' : ''}
        aria-current={item.state === 'now' ? 'step' : undefined}
        title={nameOf(item)}
        onClick={() => onPick(item.id)}
      >
        <bdi>{nameOf(item)}</bdi> <Standing item={item} /> <OutcomeWords item={item} />
        {names.length > 0 && <small dir="auto">{t.list(names)}</small>}
      </button>
    </li>
  )
})
