import type { JSX } from 'preact'
import { isApologies } from '../../../../meeting/voting/item-kinds.ts'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import type { Item } from '../../live/assembly/items.ts'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { Warning } from '../desk/heading.tsx'
import { useNoteDrafts } from '../desk/note-sender.tsx'
import { isHalfDecided, leftOpen, nameOf } from '../desk/order.ts'
import { UnsavedWarning } from '../desk/unsaved-entries.tsx'
import type { Seating } from './attendance.tsx'
import { canReplace } from './change.ts'
import type { TypedDecision } from './decision.tsx'
import { t } from './texts.ts'
import { ItemsLeftOpen, UndecidedWholes } from '../desk/end-step.tsx'
import { ProposalsLeft } from '../desk/proposals.tsx'
import { AskHowInvited } from '../desk/uninvited.tsx'
import { UnaskedWinners } from '../desk/offices.tsx'

/** `onState` is null if an invitation is on record. */
type FinishProps = {
  state: State
  typed: Readonly<Record<number, TypedDecision>>
  left: readonly Item[]
  onClose: () => void
  onState: (() => void) | null
}

/** The items that were not dealt with. Apologies are entered at the names, and not under their item. */
export function itemsLeft({ agenda }: State, { seats }: Seating): Item[] {
  const hasApologies = seats.some(({ mark }) => mark === 'apologies')
  return leftOpen(agenda).filter(
    ({ kind, title }) => !(hasApologies && kind === 'other' && isApologies(title)),
  )
}

/** Asks before the minutes are signed, and waits until the server has every note. */
export function AskToFinish({ state, typed, left, onClose, onState }: FinishProps): JSX.Element {
  const { client } = useTools()
  const { agenda } = state
  const notes = useNoteDrafts()
  const unsaved = agenda.filter(({ id }) => id in notes.unsaved)
  const changed = agenda.find(({ id }) => canReplace(state, typed[id]?.replaces))
  const undecided = agenda
    .filter((item) => item !== changed)
    .filter(({ id, outcome }) => outcome?.verdict === 'annulled' || typed[id]?.question?.trim())
  return (
    <AskDialog
      title={t('finish')}
      yes={t('finish.yes')}
      no={ofDesk('do.back')}
      isHarmless
      isIncomplete={unsaved.length > 0 || state.phase.type !== 'in'}
      onYes={() => client.give({ type: 'finish', advanceKnown: false })}
      onClose={onClose}
    >
      <p>{t('finish.about')}</p>
      {onState && <AskHowInvited state={state} onState={onState} />}
      <ItemsLeftOpen open={left} />
      <UnaskedWinners state={state} items={agenda} />
      <ProposalsLeft agenda={agenda} />
      <UnsavedWarning state={state} />
      {changed && <Warning>{ofDesk('follow.unsaved', { items: nameOf(changed) })}</Warning>}
      <UndecidedWholes motions={agenda.filter((item) => isHalfDecided(agenda, item))} />
      {undecided.length > 0 && (
        <p class="fault" dir="auto">
          {t('finish.undecided', { items: t.list(undecided.map(nameOf)) })}
        </p>
      )}
      {unsaved.length > 0 && (
        <p class="fault" dir="auto">
          {t('finish.unsaved', { items: t.list(unsaved.map(nameOf)) })}
        </p>
      )}
    </AskDialog>
  )
}
