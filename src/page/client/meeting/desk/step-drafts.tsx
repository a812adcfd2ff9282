import type { JSX } from 'preact'
import { stepWords } from '../../forms/unsaved/desk-values.ts'
import { LeftDrafts } from '../../forms/unsaved/left-drafts.tsx'
import { useRestored } from '../../forms/unsaved/meeting-drafts.ts'
import { DraftNotice } from '../../kit/drafts/notice.tsx'
import type { State } from '../../live/state.ts'
import type { Local, Phase } from './phase.ts'

type Props = {
  state: State
  phase: Phase
  local: Local
  isPanelShown: boolean
  onChange: (changes: Partial<Local>) => void
}

/** Says that a step's words are a restored draft, and shows the drafts whose forms have gone. */
export function StepDrafts({ state, phase, local, isPanelShown, onChange }: Props): JSX.Element | null {
  const isWriting = ['amending', 'dividing', 'amended'].includes(phase.type) && stepWords(local) !== ''
  const isRestored = useRestored(isWriting ? [phase.type] : []).length > 0
  const discard = (): void =>
    onChange(phase.type === 'amended' ? { wording: undefined } : { amending: null, dividing: null })
  if (isPanelShown) return null
  return (
    <>
      {isRestored && <DraftNotice found="restored" discard={discard} />}
      {phase.type !== 'prepare' && phase.type !== 'finished' && <LeftDrafts state={state} />}
    </>
  )
}
