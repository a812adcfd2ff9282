import type { JSX } from 'preact'
import { digestText } from '../../../../meeting/parts/ballot/texts.ts'
import { CheckCode, OwnCheck } from '../member/closing.tsx'
import type { State } from '../../live/state.ts'
import { Standing } from './agenda-column.tsx'
import { Heading, Warning } from './heading.tsx'
import { leftOpen, nameOf } from './order.ts'
import { UnsavedWarning } from './unsaved-entries.tsx'
import { t } from '../../forms/terms/texts.ts'

const fewItems = 8

/** The decisions and what was left open, before and after the chair finishes. */
export function EndStep({ state }: { state: State }): JSX.Element {
  const { agenda, meeting, seal } = state
  const isOver = meeting?.state !== 'open'
  const open = leftOpen(agenda)
  const decided = agenda.filter(({ voted }) => voted)
  const items = open.slice(0, fewItems).map(nameOf).join('; ') + (open.length > fewItems ? '; …' : '')
  return (
    <>
      <Heading
        over={[t('end.decisions', { n: decided.length })]}
        title={t(isOver ? 'end.over' : 'end.title')}
      />
      {open.length > 0 && <Warning>{t('end.open', { n: open.length, items })}</Warning>}
      {!isOver && <UnsavedWarning state={state} />}
      {!isOver && <p class="hint">{t('end.more')}</p>}
      <ul class="desk-rows">
        {decided.map((item) => (
          <li key={item.id}>
            <span dir="auto">
              {nameOf(item)} <small>{t.list(item.outcome?.names ?? [])}</small>
            </span>
            <Standing item={item} />
          </li>
        ))}
      </ul>
      {isOver && seal && (
        <>
          <CheckCode code={digestText(seal.hash)} />
          <OwnCheck state={state} seal={seal} />
        </>
      )}
    </>
  )
}
