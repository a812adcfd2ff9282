import type { JSX } from 'preact'
import type { Rules } from '../../live/assembly/protocol.ts'
import { List, Tick } from '../choice-fields.tsx'
import { NumberField, TextField } from '../rules/fields.tsx'
import { t } from '../rules/texts.ts'
import type { RulesProps } from '../rules/rules-majorities.tsx'
import { withCastingVote } from '../rules/rules.ts'
import { RulesByShares } from './rules-by-shares.tsx'
import { MajorityConditions } from './rules-conditions.tsx'
import { Section } from './section.tsx'
import { Untimely } from './untimely.tsx'

const methods = ['single', 'limited', 'approval', 'each', 'scottish', 'meek', 'schulze', 'borda'] as const
const signers = ['chair', 'secretary', 'checker', 'teller'] as const

function QuorumCount({ rules, onChange }: RulesProps): JSX.Element | null {
  const { quorum } = rules
  if (!quorum) return null
  const change = (changed: Partial<typeof quorum>): void =>
    onChange({ ...rules, quorum: { ...quorum, ...changed } })
  return (
    <Section title={t('quorum')}>
      <Tick
        label={t('quorum.represented')}
        value={quorum.represented}
        onChange={(represented) => change({ represented })}
      />
      {quorum.need && (
        <>
          <Tick
            label={t('share.isEnough')}
            value={quorum.atLeast ?? true}
            onChange={(atLeast) => change({ atLeast })}
          />
          <NumberField
            label={t('quorum.persons')}
            value={quorum.persons ?? null}
            max={1_000_000}
            empty=""
            onChange={(persons) => {
              const { persons: _, ...others } = quorum
              onChange({ ...rules, quorum: { ...others, ...(persons !== null && { persons }) } })
            }}
          />
        </>
      )}
    </Section>
  )
}

function Reconvened({ rules, onChange }: RulesProps): JSX.Element {
  const [min = 0, max = 0] = rules.secondCall?.days ?? []
  const setDays = (...days: [number, number]): void =>
    onChange({ ...rules, secondCall: days.some((n) => n > 0) ? { days: [days[0], days[1] || 1000] } : null })
  return (
    <Section title={t('again')}>
      <Tick
        label={t('again.is')}
        value={rules.call === 2}
        onChange={(isAgain) => onChange({ ...rules, call: isAgain ? 2 : 1 })}
      />
      <div class="row">
        <NumberField
          label={t('again.min')}
          value={min || null}
          max={max || 1000}
          empty=""
          onChange={(days) => setDays(days ?? 0, max % 1000)}
        />
        <NumberField
          label={t('again.max')}
          value={max % 1000 || null}
          max={999}
          empty=""
          onChange={(days) => setDays(min, days ?? 0)}
        />
      </div>
      {rules.call === 2 && (
        <TextField
          label={t('again.date')}
          type="date"
          isRequired={Boolean(rules.secondCall)}
          value={rules.firstCallDate ?? ''}
          onChange={(date) => onChange({ ...rules, firstCallDate: date || undefined })}
        />
      )}
      <Untimely rules={rules} />
    </Section>
  )
}

function CastingVote({ rules, onChange }: RulesProps): JSX.Element {
  return (
    <Section title={t('role.chair')}>
      <Tick
        label={t('chair.castingOnly')}
        value={rules.castingVoteOnly === true}
        onChange={(isOn) => onChange(withCastingVote(rules, isOn))}
      />
    </Section>
  )
}

function Speaking({ rules, onChange }: RulesProps): JSX.Element {
  const floor = rules.floor ?? { mode: 'free', quietFirst: false, seconds: {} }
  const change = (changed: Partial<typeof floor>): void =>
    onChange({ ...rules, floor: { ...floor, ...changed } })
  return (
    <Section title={t('floor')}>
      <NumberField
        label={t('floor.minutes')}
        value={floor.seconds.speak ? floor.seconds.speak / 60 : null}
        {...{ min: 0.01, max: 600, step: 'any', empty: t('noLimit') }}
        onChange={(minutes) => {
          const speak = Math.round((minutes ?? 0) * 60)
          change({ seconds: speak === 0 ? {} : { speak, order: speak, reply: speak, question: speak } })
        }}
      />
      <Tick
        label={t('floor.quietFirst')}
        value={floor.quietFirst}
        onChange={(quietFirst) => change({ quietFirst })}
      />
      <Tick
        label={t('floor.called')}
        value={floor.mode === 'called'}
        onChange={(isCalled) => change({ mode: isCalled ? 'called' : 'free' })}
      />
    </Section>
  )
}

export function Elections({ rules, onChange }: RulesProps): JSX.Element {
  const elections = rules.elections ?? { method: 'limited', order: 'name' }
  const change = (changed: Partial<typeof elections>): void =>
    onChange({ ...rules, elections: { ...elections, ...changed } })
  return (
    <Section title={t('elections')}>
      <List
        label={t('elections.method')}
        value={elections.method}
        options={methods.map((method) => [method, t(`method.${method}`)])}
        onChange={(method) => change({ method })}
      />
      <Tick
        label={t('elections.drawn')}
        value={elections.order === 'drawn'}
        onChange={(isDrawn) => change({ order: isDrawn ? 'drawn' : 'name' })}
      />
      <Tick
        label={t('elections.withheld')}
        value={(elections.showAll ?? true) !== true}
        onChange={(isWithheld) => change({ showAll: isWithheld ? false : undefined })}
      />
    </Section>
  )
}

function Signatures({ rules, onChange }: RulesProps): JSX.Element {
  const signatures: NonNullable<Rules['signatures']> = rules.signatures ?? ['chair', 'secretary']
  const linesOf = (role: string): number => signatures.filter((one) => one === role).length
  return (
    <Section title={t('signatures')}>
      <div class="row">
        {signers.map((role) => (
          <NumberField
            key={role}
            label={t(`role.${role}`)}
            value={linesOf(role) || null}
            {...{ min: 0, max: 4, empty: '0' }}
            onChange={(typed) => {
              const lines = (one: string): number => (one === role ? Math.min(typed ?? 0, 10) : linesOf(one))
              onChange({
                ...rules,
                signatures: signers.flatMap((one) => Array.from({ length: lines(one) }, () => one)),
              })
            }}
          />
        ))}
      </div>
    </Section>
  )
}

/** The rules that most associations leave as they are. */
export function MoreRules({ hasElections, ...props }: RulesProps & { hasElections: boolean }): JSX.Element {
  const { rules, onChange } = props
  const { mandates } = rules
  return (
    <>
      <Section title={t('latecomers')}>
        <Tick
          label={t('latecomers.vote')}
          value={rules.latecomersVote}
          onChange={(latecomersVote) => onChange({ ...rules, latecomersVote })}
        />
      </Section>
      <QuorumCount {...props} />
      <Reconvened {...props} />
      {mandates.allowed && (
        <Section title={t('proxies')}>
          <Tick
            label={t('proxies.untilEnd')}
            value={mandates.until === 'end'}
            onChange={(isLate) =>
              onChange({ ...rules, mandates: { ...mandates, until: isLate ? 'end' : 'opening' } })
            }
          />
          <Tick
            label={t('proxies.guests')}
            value={mandates.guests === true}
            onChange={(guests) =>
              onChange({ ...rules, mandates: { ...mandates, guests: guests || undefined } })
            }
          />
          <Tick
            label={t('proxies.revokes')}
            value={mandates.presence === 'revokes'}
            onChange={(ends) =>
              onChange({ ...rules, mandates: { ...mandates, presence: ends ? 'revokes' : 'suspends' } })
            }
          />
        </Section>
      )}
      <Section title={t('counting')}>
        <Tick
          label={t('counting.byTwo')}
          value={rules.countedByTwo === true}
          onChange={(isOn) => onChange({ ...rules, countedByTwo: isOn || undefined })}
        />
      </Section>
      <CastingVote {...props} />
      <Speaking {...props} />
      {hasElections && <Elections {...props} />}
      <Signatures {...props} />
      <Section title={t('majority.conditions')}>
        <MajorityConditions {...props} />
      </Section>
      <RulesByShares {...props} />
    </>
  )
}
