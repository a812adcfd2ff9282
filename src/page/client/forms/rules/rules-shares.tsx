import type { JSX } from 'preact'
import type { Majority } from '../../live/assembly/protocol.ts'
import { List, Tick } from '../choice-fields.tsx'
import { AmountField } from './rules-amount.tsx'
import { shareName } from './rules-words.ts'
import { t } from './texts.ts'

type Counted = Pick<Majority, 'by'>
type Props<Value> = { value: Value; onChange: (value: Value) => void }

export const bases = ['decided', 'cast', 'present', 'entitled'] as const

export const baseName = ({ by, base }: Pick<Majority, 'by' | 'base'>): string =>
  t(by === 'shares' ? `pool.${base}` : `base.${base}`)

/** Heads or shares. Heads are left unsaid, so that a club's rules stay as they are. */
export function CountedBy<Value extends Counted>({ value, onChange }: Props<Value>): JSX.Element {
  return (
    <List
      label={t('by')}
      value={value.by ?? 'heads'}
      options={(['heads', 'shares'] as const).map((one) => [one, t(`by.${one}`)])}
      onChange={(by) => {
        const changed = { ...value, by }
        if (by === 'heads') Reflect.deleteProperty(changed, 'by')
        onChange(changed)
      }}
    />
  )
}

export const secondWords = (and: NonNullable<Majority['and']>): string =>
  t('and.is', { share: shareName(and), base: baseName(and) })

/** What a majority counts, and its second threshold. */
export function Thresholds({ value: majority, onChange }: Props<Majority>): JSX.Element {
  const { and } = majority
  const change = (changed: Majority['and']): void => onChange({ ...majority, and: changed })
  const first = {
    base: 'entitled',
    atLeast: true,
    ...(majority.by !== 'shares' && { by: 'shares' as const }),
  } as const
  return (
    <>
      <CountedBy value={majority} onChange={onChange} />
      <div class="prepare-body" role="group" aria-label={t('and')}>
        <AmountField
          label={t('and')}
          isShare
          value={and?.need}
          onChange={(need) => change(Array.isArray(need) ? { ...(and ?? first), need } : undefined)}
        />
        {and && (
          <>
            <Tick
              label={t('share.isEnough')}
              value={and.atLeast}
              onChange={(atLeast) => change({ ...and, atLeast })}
            />
            <CountedBy value={and} onChange={change} />
            <List
              label={t('majority.base')}
              value={and.base}
              options={bases.map((base) => [base, baseName({ ...and, base })])}
              onChange={(base) => change({ ...and, base })}
            />
          </>
        )}
      </div>
    </>
  )
}
