import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Cross } from '../../kit/icons.tsx'
import { LimitedInput } from '../../kit/limited.tsx'
import type { Majority, Rules } from '../../live/assembly/protocol.ts'
import { List, Tick } from '../choice-fields.tsx'
import { t } from './texts.ts'
import { FractionFields } from './rules-amount.tsx'
import { baseName, bases, secondWords } from './rules-shares.tsx'
import { majorityName, type Share, shareName } from './rules-words.ts'

export type RulesProps = { rules: Rules; onChange: (rules: Rules) => void }
export type OneProps = { name: string; majority: Majority; onChange: (majority: Majority) => void }

const usual: readonly Share[] = [
  { need: [1, 2], atLeast: false },
  { need: [2, 3], atLeast: true },
  { need: [3, 4], atLeast: true },
  { need: [4, 5], atLeast: true },
  { need: [1, 1], atLeast: true },
]
const maxMajorities = 20

/** The ordinary one comes first: stored rules have them in any order. */
export const entriesOf = ({ majorities }: Rules): [string, Majority][] =>
  Object.entries(majorities).sort(
    ([one], [other]) => Number(other === 'ordinary') - Number(one === 'ordinary'),
  )

export const withMajority = (rules: Rules, name: string, majority: Majority): Rules => ({
  ...rules,
  majorities: { ...rules.majorities, [name]: majority },
})

export const withoutMajority = (rules: Rules, name: string): Rules => ({
  ...rules,
  majorities: Object.fromEntries(entriesOf(rules).filter(([one]) => one !== name)),
})

export const BaseField = ({
  majority,
  onChange,
  isLabelHidden = false,
}: Omit<OneProps, 'name'> & { isLabelHidden?: boolean }): JSX.Element => (
  <List
    label={t('majority.base')}
    isLabelHidden={isLabelHidden}
    value={majority.base}
    options={bases.map((base) => [base, baseName({ ...majority, base })])}
    onChange={(base) => onChange({ ...majority, base })}
  />
)

function MajorityRow({
  name,
  majority,
  onChange,
  onRemove,
  isBrief,
}: OneProps & { onRemove: () => void; isBrief: boolean }): JSX.Element {
  const [isOther, setOther] = useState(false)
  const isSame = ({ need, atLeast }: Share): boolean =>
    need.join() === majority.need.join() && atLeast === majority.atLeast
  // An unusual share is one more in the list, so that its fields show only while it is changed.
  const offered = isOther || usual.some(isSame) ? usual : [...usual, majority]
  const shown = majorityName(name)
  return (
    <div class="prepare-majority" role="group" aria-label={shown}>
      <bdi>{shown}</bdi>
      <List
        label={t('majority.share')}
        isLabelHidden
        value={isOther ? 'other' : String(offered.findIndex(isSame))}
        options={[
          ...offered.map((one, n) => [String(n), shareName(one)] as const),
          ['other', t('share.other')],
        ]}
        onChange={(chosen) => {
          setOther(chosen === 'other')
          onChange({ ...majority, ...offered[Number(chosen)] })
        }}
      />
      {isBrief ? <span>{baseName(majority)}</span> : <BaseField {...{ majority, onChange }} isLabelHidden />}
      {!isBrief && name !== 'ordinary' && (
        <button type="button" class="bare" aria-label={t('remove', { name: shown })} onClick={onRemove}>
          <Cross />
        </button>
      )}
      {isOther && (
        <div class="row">
          <FractionFields
            value={majority.need}
            onChange={(need) =>
              onChange({ ...majority, need, atLeast: majority.atLeast || need[0] === need[1] })
            }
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

/** Each majority's share and what it is a share of. `isBrief` leaves changing the latter, and removing, to `MajorityConditions`. */
export function Majorities({
  rules,
  onChange,
  isBrief = false,
}: RulesProps & { isBrief?: boolean }): JSX.Element {
  return (
    <>
      {entriesOf(rules).map(([name, majority]) => (
        <MajorityRow
          key={name}
          {...{ name, majority, isBrief }}
          onChange={(changed) => onChange(withMajority(rules, name, changed))}
          onRemove={() => onChange(withoutMajority(rules, name))}
        />
      ))}
      {/* A preset fills the first view with its own majorities. */}
      {!(isBrief && rules.preset) && <AddMajority rules={rules} onChange={onChange} />}
    </>
  )
}

export function AddMajority({ rules, onChange }: RulesProps): JSX.Element | false {
  const [typed, type] = useState<string | null>(null)
  const entries = entriesOf(rules)
  const add = (): void => {
    const name = typed?.trim() ?? ''
    const isKnown = entries.some(([known]) => known === name || majorityName(known) === name)
    if (name !== '' && !isKnown)
      onChange(withMajority(rules, name, { base: 'decided', need: [2, 3], atLeast: true, tie: 'fails' }))
    type(null)
  }
  return typed !== null ? (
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
  )
}
