import type { JSX } from 'preact'
import { AskDialog } from '../kit/dialog.tsx'
import { useTools } from '../live/hooks.ts'
import type { State } from '../live/state.ts'
import { t } from '../live/texts.ts'
import { OwnDevice } from './own-device.tsx'

/** Asks whether the user wants to leave the meeting. */
export function Leaving({ state, onClose }: { state: State; onClose: () => void }): JSX.Element {
  const { client } = useTools()
  return (
    <AskDialog
      title={t('ask.leave')}
      yes={t('ask.leaveYes')}
      no={t('cancel')}
      onYes={() => client.leave()}
      onClose={onClose}
    >
      <p>{t('ask.leaveMore')}</p>
      {state.meeting?.state === 'open' && <p>{t('ask.leaveOpen')}</p>}
      <OwnDevice />
    </AskDialog>
  )
}
