import type { JSX } from 'preact'
import type { Draft } from '../../live/protocol.ts'
import { List } from './fields.tsx'
import { type FormState, withMode } from './terms.ts'
import { t } from './texts.ts'

type MannerProps = { id: string; state: FormState; terms: Draft; onChange: (terms: Draft) => void }

/** Whether members vote on their devices, or all in the hall. */
export function MannerField({ id, state, terms, onChange }: MannerProps): JSX.Element {
  const { manner, ...rest } = terms
  const manners = [
    ...(['devices', 'hands'] as const),
    ...(state.assembly?.rules.secretVotes ? (['paper'] as const) : []),
    ...(terms.kind === 'motion' ? (['assent'] as const) : []),
  ]
  return (
    <List
      id={`${id}-manner`}
      label={t('form.manner')}
      chosen={manner ?? 'devices'}
      options={manners.map((one) => [one, t(`manner.${one}`)])}
      onChoose={(next) => onChange(next === 'devices' ? rest : { ...withMode(rest, 'named'), manner: next })}
    />
  )
}
