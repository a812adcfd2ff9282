import type { JSX } from 'preact'
import { SecretaryView } from '../agenda/desk.tsx'
import { AgendaStrip } from '../agenda/strip.tsx'
import type { Ask } from '../desk-view.tsx'
import { OwnNominations } from '../election/candidates.tsx'
import { FloorBar } from '../floor/floor-bar.tsx'
import type { State } from '../state.ts'
import { LobbyView } from './lobby-view.tsx'
import type { Assembly } from './protocol.ts'
import { ProxiesView } from './proxies-view.tsx'
import { Recounts } from './recount-view.tsx'
import { Strip } from './strip.tsx'

// This file places the assembly's views on the page.

/** Under the header, for everybody. */
export function Strips({ state, assembly }: { state: State; assembly: Assembly }): JSX.Element {
  return (
    <div class="strips">
      <Strip assembly={assembly} />
      <OwnNominations state={state} />
      <AgendaStrip state={state} />
      <FloorBar state={state} />
      <Recounts state={state} />
      <LobbyView state={state} />
    </div>
  )
}

/** The views above the attendee list. */
export const MemberViews = (props: { state: State; onAsk: (ask: Ask) => void }): JSX.Element => (
  <>
    <SecretaryView {...props} />
    <ProxiesView state={props.state} />
  </>
)
