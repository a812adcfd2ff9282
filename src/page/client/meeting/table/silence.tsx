import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { SilenceData } from '../../../../meeting/parts/sittings/data.ts'
import type { State } from '../../live/state.ts'
import { everybodyStayed, wasAdjourned } from '../desk/actions.ts'
import { ActionButton } from '../desk/buttons.tsx'
import { SilenceStep } from '../desk/silence-step.tsx'

const ignore = (): void => undefined

/** The desk's question after six silent hours, with its answers. */
export function Silence({
  state,
  silence,
}: {
  state: State
  silence: Exclude<SilenceData, null>
}): JSX.Element {
  const [minutes, setMinutes] = useState<number | null>(0)
  return (
    <section class="step">
      <SilenceStep silence={silence} minutes={minutes} onMinutes={setMinutes} />
      <p class="row">
        <ActionButton action={wasAdjourned(minutes)} state={state} onChange={ignore} look="main" />
        <ActionButton action={everybodyStayed} state={state} onChange={ignore} look="link" />
      </p>
    </section>
  )
}
