import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Asking } from '../polls/asking.tsx'
import { PeopleView } from '../people-view.tsx'
import type { Person } from '../../live/protocol.ts'
import { isChair } from '../../live/state.ts'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { Panel, type PanelProps } from '../../forms/prepare/panel.tsx'
import { t } from '../../forms/rules/texts.ts'

const nobody: readonly number[] = []

/** Those who are here. A chair can remove one of them. */
export function PeoplePanel({ state, onClose }: PanelProps): JSX.Element {
  const { people, here, present, meeting, you } = state
  const [person, ask] = useState<Person | null>(null)
  return (
    <Panel title={t('people')} onClose={onClose}>
      {isChair(state) && <p class="hint">{t('people.more')}</p>}
      <PeopleView
        {...{ people, here, present }}
        admins={meeting?.admins ?? nobody}
        you={you?.id ?? null}
        voted={null}
        onRemove={isChair(state) ? ask : null}
      />
      {person && (
        <Asking
          ask={{ type: 'kick', user: person.id, name: person.name }}
          state={state}
          onClose={() => ask(null)}
        >
          <BoxAhead lead="box.taken" when="close" />
        </Asking>
      )}
    </Panel>
  )
}
