import type { ComponentChildren, JSX } from 'preact'
import { digestText } from '../../../../meeting/parts/ballot/texts.ts'
import { CheckCode } from '../member/closing.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { State } from '../../live/state.ts'
import { Heading, Warning } from './heading.tsx'
import { isHalfDecided, leftOpen, nameOf } from './order.ts'
import { UnsavedWarning } from './unsaved-entries.tsx'
import { t } from '../../forms/terms/texts.ts'
import { decisionsShown } from '../../proceedings/decisions.ts'
import { DecisionList } from '../../proceedings/outcome.tsx'
import { usePart } from '../use-part.ts'
import { ProposalsLeft } from './proposals.tsx'
import { UnaskedWinners } from './offices.tsx'

const fewItems = 8

export const UndecidedWholes = ({ motions }: { motions: readonly Item[] }): JSX.Element | null =>
  motions.length === 0 ? null : <Warning>{t('end.wholes', { items: t.list(motions.map(nameOf)) })}</Warning>

export function ItemsLeftOpen({ open }: { open: readonly Item[] }): JSX.Element | null {
  const items = open.slice(0, fewItems).map(nameOf).join('; ') + (open.length > fewItems ? '; …' : '')
  return open.length === 0 ? null : <Warning>{t('end.open', { n: open.length, items })}</Warning>
}

/** The decisions and, until the chair finishes, what is left open. */
export function EndStep({ state, children }: { state: State; children?: ComponentChildren }): JSX.Element {
  const { agenda, meeting, seal } = state
  const isOver = meeting?.state !== 'open'
  const { part: device } = usePart('device', isOver)
  const decided = decisionsShown(state).filter(({ item }) => item.voted)
  return (
    <>
      <Heading
        over={[t('end.decisions', { n: decided.length })]}
        title={t(isOver ? 'end.over' : 'end.title')}
      />
      {children}
      {!isOver && <ItemsLeftOpen open={leftOpen(agenda)} />}
      {!isOver && <UnaskedWinners state={state} items={agenda} />}
      {!isOver && <ProposalsLeft agenda={agenda} />}
      {!isOver && <UndecidedWholes motions={agenda.filter((item) => isHalfDecided(agenda, item))} />}
      {!isOver && <UnsavedWarning state={state} />}
      {!isOver && <p class="hint">{t('end.more')}</p>}
      <DecisionList state={state} look="rows desk-decisions" />
      {isOver && seal && <CheckCode state={state} code={digestText(seal.hash)} seal={seal} />}
      {isOver && device && <device.OwnDevice />}
    </>
  )
}
