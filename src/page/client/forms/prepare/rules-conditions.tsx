import type { JSX } from 'preact'
import { List, Tick } from '../choice-fields.tsx'
import { AmountField } from '../rules/rules-amount.tsx'
import {
  AddMajority,
  BaseField,
  entriesOf,
  type OneProps,
  type RulesProps,
  withMajority,
  withoutMajority,
} from '../rules/rules-majorities.tsx'
import { majorityName } from '../rules/rules-words.ts'
import { t } from '../rules/texts.ts'

function Conditions({
  name,
  majority,
  onChange,
  onRemove,
}: OneProps & { onRemove: () => void }): JSX.Element {
  const { tie, quorum, quorumAtSecondCall, leastCast, minimum } = majority
  const isSet = Boolean(quorum ?? quorumAtSecondCall ?? minimum ?? leastCast)
  return (
    <details open={isSet || name === 'ordinary'}>
      <summary>
        <bdi>{majorityName(name)}</bdi>
      </summary>
      <div class="prepare-body">
        <BaseField {...{ majority, onChange }} />
        <List
          label={t('tie')}
          value={tie}
          options={(['fails', 'chair', 'lot'] as const).map((one) => [one, t(`tie.${one}`)])}
          onChange={(chosen) => onChange({ ...majority, tie: chosen })}
        />
        <AmountField
          label={t('majority.quorum')}
          value={quorum}
          onChange={(amount) => onChange({ ...majority, quorum: amount })}
        />
        <AmountField
          label={t('majority.quorumAgain')}
          value={quorumAtSecondCall}
          onChange={(amount) => onChange({ ...majority, quorumAtSecondCall: amount })}
        />
        <AmountField
          label={t('majority.leastCast')}
          value={leastCast}
          onChange={(amount) => onChange({ ...majority, leastCast: amount })}
        />
        <AmountField
          label={t('majority.minimum')}
          isShare
          value={minimum?.need}
          onChange={(need) =>
            onChange({
              ...majority,
              minimum: Array.isArray(need) ? { atLeast: true, ...minimum, need } : undefined,
            })
          }
        />
        {minimum && (
          <Tick
            label={t('share.isEnough')}
            value={minimum.atLeast}
            onChange={(atLeast) => onChange({ ...majority, minimum: { ...minimum, atLeast } })}
          />
        )}
        {name !== 'ordinary' && (
          <button type="button" class="link" onClick={onRemove}>
            {t('remove', { name: t('quoted', { text: majorityName(name) }) })}
          </button>
        )}
      </div>
    </details>
  )
}

/** What each majority asks for besides its share. */
export const MajorityConditions = ({ rules, onChange }: RulesProps): JSX.Element => (
  <>
    {entriesOf(rules).map(([name, majority]) => (
      <Conditions
        key={name}
        {...{ name, majority }}
        onChange={(changed) => onChange(withMajority(rules, name, changed))}
        onRemove={() => onChange(withoutMajority(rules, name))}
      />
    ))}
    {rules.preset && <AddMajority rules={rules} onChange={onChange} />}
  </>
)
