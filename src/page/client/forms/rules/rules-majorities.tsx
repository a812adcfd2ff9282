import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Cross } from '../../kit/icons.tsx'
import { LimitedInput } from '../../kit/limited.tsx'
import type { Majority, Rules } from '../../live/assembly/protocol.ts'
import { List, Tick } from './fields.tsx'
import { t } from './texts.ts'
import { AmountField, FractionFields } from './rules-amount.tsx'
import { baseName, bases, secondWords, Thresholds } from './rules-shares.tsx'
import { majorityName, type Share, shareName } from './rules-words.ts'
import { hasSharesQuorum } from '../../../../meeting/voting/needed.ts'

export type RulesProps = { rules: Rules; onChange: (rules: Rules) => void }
type OneProps = { name: string; majority: Majority; onChange: (majority: Majority) => void }

const usual: readonly Share[] = [
  { need: [1, 2], atLeast: false },
  { need: [2, 3], atLeast: true },
  { need: [3, 4], atLeast: true },
  { need: [4, 5], atLeast: true },
  { need: [1, 1], atLeast: true },
]
const maxMajorities = 20

/** The ordinary one comes first: stored rules have them in any order. */
const entriesOf = ({ majorities }: Rules): [string, Majority][] =>
  Object.entries(majorities).sort(
    ([one], [other]) => Number(other === 'ordinary') - Number(one === 'ordinary'),
  )

const withMajority = (rules: Rules, name: string, majority: Majority): Rules => ({
  ...rules,
  majorities: { ...rules.majorities, [name]: majority },
})

function MajorityRow({
  name,
  majority,
  onChange,
  onRemove,
}: OneProps & { onRemove: () => void }): JSX.Element {
  const [wantsOther, setOther] = useState(false)
  const at = usual.findIndex(
    ({ need, atLeast }) => need.join() === majority.need.join() && atLeast === majority.atLeast,
  )
  const isOther = wantsOther || at === -1
  const shown = majorityName(name)
  return (
    <div class="prepare-majority" role="group" aria-label={shown}>
      <bdi>{shown}</bdi>
      <List
        label={t('majority.share')}
        isLabelHidden
        value={isOther ? 'other' : String(at)}
        options={[
          ...usual.map((one, n) => [String(n), shareName(one)] as const),
          ['other', t('share.other')],
        ]}
        onChange={(chosen) => {
          setOther(chosen === 'other')
          onChange({ ...majority, ...usual[Number(chosen)] })
        }}
      />
      <List
        label={t('majority.base')}
        isLabelHidden
        value={majority.base}
        options={bases.map((base) => [base, baseName({ ...majority, base })])}
        onChange={(base) => onChange({ ...majority, base })}
      />
      {name !== 'ordinary' && (
        <button type="button" class="bare" aria-label={t('remove', { name: shown })} onClick={onRemove}>
          <Cross />
        </button>
      )}
      {isOther && (
        <div class="row">
          <FractionFields
            value={majority.need}
            onChange={(need) => {
              setOther(true)
              onChange({ ...majority, need, atLeast: majority.atLeast || need[0] === need[1] })
            }}
          />
          <Tick
            label={t('share.isEnough')}
            value={majority.atLeast}
            onChange={(atLeast) => onChange({ ...majority, atLeast })}
          />
        </div>
      )}
      {majority.and && <div class="row hint">{secondWords(majority.and)}</div>}
    </div>
  )
}

/** Each majority's share and what it is a share of. */
export function Majorities({ rules, onChange }: RulesProps): JSX.Element {
  const [typed, type] = useState<string | null>(null)
  const entries = entriesOf(rules)
  const add = (): void => {
    const name = typed?.trim() ?? ''
    const isKnown = entries.some(([known]) => known === name || majorityName(known) === name)
    if (name !== '' && !isKnown)
      onChange(withMajority(rules, name, { base: 'decided', need: [2, 3], atLeast: true, tie: 'fails' }))
    type(null)
  }
  return (
    <>
      {entries.map(([name, majority]) => (
        <MajorityRow
          key={name}
          {...{ name, majority }}
          onChange={(changed) => onChange(withMajority(rules, name, changed))}
          onRemove={() =>
            onChange({ ...rules, majorities: Object.fromEntries(entries.filter(([one]) => one !== name)) })
          }
        />
      ))}
      {typed !== null ? (
        <div class="prepare-adding">
          <LimitedInput
            takesFocus={typed === ''}
            aria-label={t('majority.name')}
            placeholder={t('majority.name')}
            limit={50}
            value={typed}
            onInput={({ currentTarget }) => type(currentTarget.value)}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return
              event.preventDefault()
              add()
            }}
          />
          <button type="button" onClick={add}>
            {t('add')}
          </button>
        </div>
      ) : (
        entries.length < maxMajorities && (
          <button type="button" class="link" onClick={() => type('')}>
            {t('majority.add')}
          </button>
        )
      )}
    </>
  )
}

function Conditions({ name, majority, onChange }: OneProps): JSX.Element {
  const { tie, quorum, quorumAtSecondCall, sharesQuorum, sharesQuorumAtSecondCall, leastCast, minimum } =
    majority
  const isSet =
    Boolean(quorum ?? quorumAtSecondCall ?? minimum ?? leastCast ?? majority.by ?? majority.and) ||
    hasSharesQuorum(majority)
  return (
    <details open={isSet || name === 'ordinary'}>
      <summary>
        <bdi>{majorityName(name)}</bdi>
      </summary>
      <div class="prepare-body">
        <List
          label={t('tie')}
          value={tie}
          options={(['fails', 'chair', 'lot'] as const).map((one) => [one, t(`tie.${one}`)])}
          onChange={(chosen) => onChange({ ...majority, tie: chosen })}
        />
        <Thresholds value={majority} onChange={onChange} />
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
          label={t('majority.sharesQuorum')}
          isShare
          value={sharesQuorum}
          onChange={(part) => onChange({ ...majority, sharesQuorum: Array.isArray(part) ? part : undefined })}
        />
        {hasSharesQuorum(majority) && (
          <AmountField
            label={t('majority.sharesQuorumAgain')}
            isShare
            value={sharesQuorumAtSecondCall}
            onChange={(part) =>
              onChange({ ...majority, sharesQuorumAtSecondCall: Array.isArray(part) ? part : undefined })
            }
          />
        )}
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
      />
    ))}
  </>
)
