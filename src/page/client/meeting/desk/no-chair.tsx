import type { JSX } from 'preact'
import { MemberPicker } from '../../forms/member-picker.tsx'
import { t as ofRules } from '../../forms/rules/texts.ts'
import { t } from '../../forms/terms/texts.ts'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'

type NoChairProps = {
  state: State
  /** Round a table the chair needs no page of their own, since all vote by hand. */
  isAtTable?: boolean
}

/** Asks a clerk who chairs, while the chair is not there. The minutes would name nobody. */
export function NoChair({ state, isAtTable }: NoChairProps): JSX.Element | null {
  const { client } = useTools()
  if (state.presiding !== null || state.meeting?.state !== 'open' || state.poll) return null
  const handOver = (to: number): void => {
    client.give({ type: 'appoint', user: to, role: 'chair', appointed: true, replacesOthers: true })
  }
  return (
    <section class="stack">
      {!isAtTable && (
        <p>
          <b>{t('noChair.ownLink')}</b>
        </p>
      )}
      <p class="fault" role="status">
        {t('noChair')}
      </p>
      {!isAtTable && (
        <p class="row">
          {state.awaitedChairs?.map(({ id, name }) => (
            <button
              key={id}
              type="button"
              onClick={() => client.give({ type: 'checkin', user: id, way: 'paper' })}
            >
              {t('noChair.isHere', { name })}
            </button>
          ))}
        </p>
      )}
      <MemberPicker
        state={state}
        label={ofRules('role.chair.who')}
        but={[]}
        onPick={({ id }) => handOver(id)}
      />
    </section>
  )
}
