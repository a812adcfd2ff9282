// Before the end, desk and table ask for an invitation that is not on record.

import type { JSX } from 'preact'
import { isOrganiser } from '../../../../secretariat/organiser-id.ts'
import { t } from '../../forms/terms/texts.ts'
import type { State } from '../../live/state.ts'
import type { Known } from '../prepare/convened-panel.tsx'

/** Whether none has been stated, and no more went out than the chairs need to run the meeting. */
export function lacksInvitation({ meeting, details }: State, sent: Known): boolean {
  if (typeof sent === 'string' || sent === null) return false
  const { ways, unreached } = sent
  const reached = ways.reduce((sum, { members }) => sum + members, 0)
  const chairs = meeting?.admins.filter((id) => !isOrganiser(id)).length ?? 0
  return !details.convened?.invitedOn && unreached > 0 && reached <= chairs
}

/** Minutes that are typed up do not say that an invitation is missing. */
export function AskHowInvited({ state, onState }: { state: State; onState: () => void }): JSX.Element {
  const isTypedUp = state.details.typedUpBy !== undefined
  return (
    <div class={isTypedUp ? '' : 'desk-warning'}>
      {!isTypedUp && <p>{t('end.uninvited')}</p>}
      <button type="button" onClick={onState}>
        {t('end.sayHow')}
      </button>
    </div>
  )
}
