import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Fraction } from '../../live/assembly/protocol.ts'
import { List } from '../choice-fields.tsx'
import { NumberField } from './fields.tsx'
import { t } from './texts.ts'

/** A share of the members, a number of them, or nothing. A field that is left empty is 0. */
export type Amount = Fraction | { persons: number } | undefined

const ways = ['none', 'percent', 'fraction', 'persons'] as const
type Way = (typeof ways)[number]

const firsts: Record<Way, Amount> = {
  ...{ none: undefined, persons: { persons: 10 } },
  ...{ percent: [50, 100], fraction: [1, 3] },
}

function wayOf(amount: Amount): Way {
  if (!Array.isArray(amount)) return amount ? 'persons' : 'none'
  return amount[1] === 100 || amount[1] === 1000 ? 'percent' : 'fraction'
}

export function FractionFields(props: { value: Fraction; onChange: (value: Fraction) => void }): JSX.Element {
  const [part, whole] = props.value
  return (
    <div class="row">
      <NumberField
        label={t('amount.part')}
        value={part || null}
        max={whole || 1000}
        onChange={(typed) => props.onChange([typed ?? 0, whole])}
      />
      <NumberField
        label={t('amount.whole')}
        value={whole || null}
        max={1000}
        onChange={(typed) => props.onChange([part, typed ?? 0])}
      />
    </div>
  )
}

type AmountProps = {
  label: string
  value: Amount
  onChange: (value: Amount) => void
  /** Whether only a share is possible. */
  isShare?: boolean
  isLabelHidden?: boolean
}

export function AmountField({
  label,
  value,
  onChange,
  isShare,
  isLabelHidden = false,
}: AmountProps): JSX.Element {
  const [chosen, choose] = useState<Way | null>(null)
  // A fraction stays one while its denominator is typed, also at 100.
  const way = chosen === 'fraction' && Array.isArray(value) ? chosen : wayOf(value)
  return (
    <div class="row prepare-amount">
      <List
        {...{ label, isLabelHidden }}
        value={way}
        options={ways.filter((one) => !isShare || one !== 'persons').map((one) => [one, t(`amount.${one}`)])}
        onChange={(next) => {
          choose(next)
          onChange(firsts[next])
        }}
      />
      {Array.isArray(value) && way === 'fraction' && (
        <FractionFields
          value={value}
          onChange={(typed) => {
            choose('fraction')
            onChange(typed)
          }}
        />
      )}
      {Array.isArray(value) && way === 'percent' && (
        <NumberField
          label={t(isShare ? 'amount.percent' : 'amount.inPercent')}
          value={Math.round((value[0] * 1000) / value[1]) / 10 || null}
          {...{ min: 0.1, max: 100, step: 0.1 }}
          onChange={(typed) => {
            const tenths = Math.round((typed ?? 0) * 10)
            onChange(tenths % 10 === 0 ? [tenths / 10, 100] : [tenths, 1000])
          }}
        />
      )}
      {value && !Array.isArray(value) && (
        <NumberField
          label={t('amount.members')}
          value={value.persons || null}
          max={1_000_000}
          onChange={(typed) => onChange({ persons: typed ?? 0 })}
        />
      )}
    </div>
  )
}
