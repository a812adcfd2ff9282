// Members' proposals that the chair has neither taken up nor declined.

import type { JSX } from 'preact'
import { isAmendment } from '../../../../meeting/parts/agenda/tree.ts'
import { t } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { Warning } from './heading.tsx'
import { fewNamesOf } from './missing.ts'
import { nameOf } from './order.ts'
import type { Phase } from './phase.ts'

type Agenda = readonly Item[]

const waitingIn = (agenda: Agenda): Item[] =>
  agenda.filter(({ proposed, state }) => proposed && state === 'planned')

/** The steps at which a chair can turn to another item. */
const pauses: ReadonlySet<Phase['type']> = new Set(['between', 'item', 'result'])

type WaitingProps = { agenda: Agenda; phase: Phase; onPick: (item: number) => void }

/** Leads to the first of them. Amendments are listed at their motion. */
export function WaitingProposals({ agenda, phase, onPick }: WaitingProps): JSX.Element | null {
  const waiting = waitingIn(agenda).filter((item) => !isAmendment(item))
  const [first] = waiting
  if (!first || !pauses.has(phase.type)) return null
  return (
    <Warning>
      <button type="button" class="link desk-proposals" onClick={() => onPick(first.id)}>
        {t('proposals.waiting', { n: waiting.length, items: waiting.map(nameOf).join('; ') })}
      </button>
    </Warning>
  )
}

export function ProposalsLeft({ agenda }: { agenda: Agenda }): JSX.Element | null {
  const names = waitingIn(agenda).map((item) => `${nameOf(item)} (${item.mover})`)
  if (names.length === 0) return null
  return <Warning>{t('end.proposals', { n: names.length, items: fewNamesOf(names, names.length) })}</Warning>
}
