import type { JSX } from 'preact'
import { isByHand } from '../../../../meeting/voting/parts.ts'
import type { Draft } from '../../live/protocol.ts'
import { List } from '../choice-fields.tsx'
import { type FormState, withMode } from './terms.ts'
import { t } from './texts.ts'

type MannerProps = { id: string; state: FormState; terms: Draft; onChange: (terms: Draft) => void }

/** Whether members vote on their devices, or all in the hall; and whether the hall's hands are taken by name. */
export function MannerField({ id, state, terms, onChange }: MannerProps): JSX.Element {
  const { manner, hallTotals, ...rest } = terms
  const hasHands = isByHand(rest)
  const manners = [
    'devices' as const,
    ...(hasHands ? (['byName'] as const) : []),
    'hands' as const,
    ...(state.assembly?.rules.secretVotes ? (['paper'] as const) : []),
    // The desk has a button for this. It is listed only for a question that was stored with it.
    ...(manner === 'assent' ? [manner] : []),
  ]
  const choose = (next: 'devices' | 'byName' | Required<Draft>['manner']): void => {
    if (next === 'devices') onChange(rest)
    else if (next === 'byName') onChange({ ...rest, hallTotals: false })
    else onChange({ ...withMode(rest, 'named'), manner: next })
  }
  return (
    <List
      id={`${id}-manner`}
      label={t('form.manner')}
      value={manner ?? (hasHands && hallTotals === false ? 'byName' : 'devices')}
      options={manners.map((one) => [
        one,
        t(one === 'devices' && hasHands ? 'manner.besideHands' : `manner.${one}`),
      ])}
      onChange={choose}
    />
  )
}
