import type { JSX } from 'preact'
import { MemberPicker } from '../../forms/member-picker.tsx'
import { t as ofRules } from '../../forms/rules/texts.ts'
import { t } from '../../forms/terms/texts.ts'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'

/** Asks a clerk who chairs, while the chair is not there. The minutes would name nobody. */
export function NoChair({ state }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  if (state.presiding !== null || state.meeting?.state !== 'open' || state.poll) return null
  const handOver = (to: number): void => {
    client.give({ type: 'appoint', user: to, role: 'chair', appointed: true, replacesOthers: true })
  }
  return (
    <section>
      <p class="fault" role="status">
        {t('noChair')}
      </p>
      <MemberPicker
        state={state}
        label={ofRules('role.chair.who')}
        but={[]}
        onPick={({ id }) => handOver(id)}
      />
    </section>
  )
}
