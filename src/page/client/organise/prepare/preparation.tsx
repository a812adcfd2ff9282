import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { Footer } from '../../ballot/footer.tsx'
import { usePrepare } from '../../forms/prepare/checklist.tsx'
import { AskAboutAdvance, Refusals, Unconfirmed } from '../../forms/prepare/refusals.tsx'
import { RulesPanel } from '../../forms/prepare/rules-panel.tsx'
import { HowConnected } from '../../live/connection.tsx'
import { ToolsContext } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { common as t, Fault, goTo, useAwaiting } from '../hooks.ts'
import { useConnection } from './connection.ts'
import { DueElections } from './due-elections.tsx'
import { AwaitedReplies } from '../../forms/unsaved/send-draft.tsx'

/** `onChange` is called when the rest of the page may be out of date. `generalOn` is the time of a meeting of all members. */
export type PreparationProps = {
  meeting: number
  generalOn: string | null
  isToInvite: boolean
  onChange: () => void
}

function Checklist({
  meeting,
  generalOn,
  isToInvite,
  state,
}: Omit<PreparationProps, 'onChange'> & { state: State }): JSX.Element {
  const due = generalOn && <DueElections {...{ meeting, isToInvite, state }} when={generalOn} />
  const { view, main, mayInvite } = usePrepare(state, due)
  return (
    <>
      {view}
      <Footer class="foot sticky">
        <HowConnected state={state} />
        <Unconfirmed state={state} />
        <Refusals state={state} step="prepare" />
        {isToInvite && mayInvite ? (
          <a class="button main" href={`#meeting/${meeting}/invitations`}>
            {t('step.toInvitations')}
          </a>
        ) : (
          main && (
            <button
              type="button"
              class="main"
              aria-disabled={main.disabled}
              onClick={({ detail }) => !main.disabled && detail < 2 && main.onPress()}
            >
              {main.label}
            </button>
          )
        )}
      </Footer>
      <AwaitedReplies state={state} />
      <AskAboutAdvance state={state} />
    </>
  )
}

/** A meeting that an earlier release has called may have no rules yet. */
const FirstRules = ({ meeting, state }: { meeting: number; state: State }): JSX.Element => (
  <>
    <Refusals state={state} step="rules" />
    <RulesPanel state={state} onClose={() => goTo(`meeting/${meeting}`)} onStored={() => undefined} />
  </>
)

/** The desk's checklist and agenda, until the meeting is opened. */
export function Preparation({ onChange, ...props }: PreparationProps): JSX.Element {
  const { connected, fault, again } = useConnection(props.meeting)
  const state = connected?.state
  const hasEnded = state?.phase.type === 'ended'
  const isUnreached =
    state !== undefined &&
    !state.wasIn &&
    (state.phase.type === 'waiting' || (state.phase.type === 'connecting' && state.phase.again))
  const trouble = fault ?? (hasEnded ? t('prepare.ended') : isUnreached ? t('refused.unreachable') : null)
  useAwaiting(!state?.wasIn && trouble === null)
  const progress = state?.wasIn ? `${state.details.unseen?.join()} ${state.agenda.length > 0}` : null
  useEffect(() => {
    if (progress !== null || hasEnded) onChange()
  }, [progress, hasEnded])
  return (
    <div class="preparation stack">
      {trouble !== null && (
        <div class="row">
          <Fault>{trouble}</Fault>
          <button type="button" onClick={again}>
            {t('prepare.again')}
          </button>
        </div>
      )}
      {connected?.state.wasIn && (
        <ToolsContext.Provider value={connected.tools}>
          {connected.state.assembly ? (
            <Checklist {...props} state={connected.state} />
          ) : (
            <FirstRules meeting={props.meeting} state={connected.state} />
          )}
        </ToolsContext.Provider>
      )}
    </div>
  )
}
