import type { ComponentChildren, JSX } from 'preact'
import { Contained } from '../kit/contained.tsx'
import { HowConnected } from '../live/connection.tsx'
import { canRunDesk, isAtDesk } from './desk/who.ts'
import type { MemberPage } from './member/page.tsx'
import type { State } from '../live/state.ts'
import { TalkView } from './talk-view.tsx'
import { t } from '../live/texts.ts'

type FrameProps = {
  state: State
  Page: typeof MemberPage
  switches: readonly { name: string; isOn: boolean; onSwitch: (isOn: boolean) => void }[]
  onLeave: () => void
}

const Talk = ({ state, children }: { state: State; children: ComponentChildren }): JSX.Element => (
  <Contained>
    <TalkView state={state} canWrite={state.meeting?.state !== 'closed'}>
      {children}
    </TalkView>
  </Contained>
)

/** Hands a member's page of an assembly the views that every meeting has, so that its part need not bring them again. */
export function MemberFrame({ state, Page, switches, onLeave }: FrameProps): JSX.Element {
  return (
    <Page
      state={state}
      Talk={Talk}
      connection={
        <>
          <HowConnected state={state} />
          {isAtDesk(state) && !canRunDesk() && <p class="fault">{t('noDesk')}</p>}
        </>
      }
      settings={
        <>
          {switches.map(({ name, isOn, onSwitch }) => (
            <label key={name} class="choice">
              <input type="checkbox" checked={isOn} onChange={() => onSwitch(!isOn)} />
              {name}
            </label>
          ))}
          <button type="button" class="slim" onClick={onLeave}>
            {t('leave')}
          </button>
        </>
      }
    />
  )
}
