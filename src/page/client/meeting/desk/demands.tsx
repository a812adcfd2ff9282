import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { List } from '../../forms/choice-fields.tsx'
import { Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { useSend } from '../../live/send.ts'
import type { State } from '../../live/state.ts'
import { Warning } from './heading.tsx'

/** Tells the officers of each declaration of which a count is demanded. */
export const Demanded = ({ state }: { state: State }): JSX.Element => (
  <>
    {state.declarations
      .filter(({ demandedBy }) => demandedBy.length > 0)
      .map(({ poll, question, demandedBy }) => (
        <Warning key={poll}>{t('demand.told', { n: demandedBy.length, question })}</Warning>
      ))}
  </>
)

/** Records that somebody in the hall demands a count. */
export function RecordDemand({ state }: { state: State }): JSX.Element | null {
  const { declarations } = state
  const [isAsking, setAsking] = useState(false)
  const [name, write] = useState('')
  const [chosen, choose] = useState('')
  const { send, isBusy } = useSend(state, () => write(''))
  const declared = declarations.find(({ poll }) => String(poll) === chosen) ?? declarations.at(-1)
  if (!declared) return null
  return (
    <>
      <button type="button" class="link" onClick={() => setAsking(true)}>
        {t('demand.record')}
      </button>
      {isAsking && (
        <AskDialog
          title={t('demand.record')}
          yes={t('demand.yes')}
          no={t('do.back')}
          isHarmless
          isIncomplete={isBusy || name.trim() === ''}
          onYes={() => send({ type: 'demandcount', poll: declared.poll, name })}
          onClose={() => setAsking(false)}
        >
          <List
            id="demand-poll"
            label={t('form.question')}
            value={String(declared.poll)}
            options={declarations.map(({ poll, question }) => [String(poll), question])}
            onChange={choose}
          />
          <Text id="demand-name" label={t('demand.name')} value={name} onWrite={write} />
        </AskDialog>
      )}
    </>
  )
}
