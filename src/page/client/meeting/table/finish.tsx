import type { JSX } from 'preact'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { useNow, useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { unsavedNotes } from '../desk/notes.tsx'
import { leftOpen, nameOf } from '../desk/order.ts'
import { UnsavedWarning } from '../desk/unsaved-entries.tsx'
import type { TypedDecision } from './decision.tsx'
import { t } from './texts.ts'

type FinishProps = { state: State; typed: Readonly<Record<number, TypedDecision>>; onClose: () => void }

/** Asks before the minutes are signed, and waits until the server has every note. */
export function AskToFinish({ state, typed, onClose }: FinishProps): JSX.Element {
  const { client, vault } = useTools()
  const { agenda } = state
  useNow(250)
  const unsaved = agenda.filter(({ id }) => id in unsavedNotes(vault))
  const forVote = leftOpen(agenda).filter(({ kind }) => kind === 'motion' || kind === 'election')
  const undecided = agenda.filter((item) => forVote.includes(item) || typed[item.id]?.question?.trim())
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
      <UnsavedWarning state={state} />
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
