import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { hasSharesQuorum } from '../../../../meeting/voting/needed.ts'
import { AmountField } from '../rules/rules-amount.tsx'
import { entriesOf, type OneProps, type RulesProps, withMajority } from '../rules/rules-majorities.tsx'
import { CountedBy, Thresholds } from '../rules/rules-shares.tsx'
import { majorityName } from '../rules/rules-words.ts'
import { t } from '../rules/texts.ts'
import type { Rules } from '../../live/assembly/protocol.ts'
import { Section } from './section.tsx'

const isUsed = ({ quorum, majorities }: Rules): boolean =>
  quorum?.by === 'shares' ||
  Object.values(majorities).some(
    (one) => one.by === 'shares' || one.and !== undefined || hasSharesQuorum(one),
  )

const OfMajority = ({ name, majority, onChange }: OneProps): JSX.Element => (
  <Section title={majorityName(name)}>
    <Thresholds value={majority} onChange={onChange} />
    <AmountField
      label={t('majority.sharesQuorum')}
      isShare
      value={majority.sharesQuorum}
      onChange={(part) => onChange({ ...majority, sharesQuorum: Array.isArray(part) ? part : undefined })}
    />
    {hasSharesQuorum(majority) && (
      <AmountField
        label={t('majority.sharesQuorumAgain')}
        isShare
        value={majority.sharesQuorumAtSecondCall}
        onChange={(part) =>
          onChange({ ...majority, sharesQuorumAtSecondCall: Array.isArray(part) ? part : undefined })
        }
      />
    )}
  </Section>
)

/** All that the rules can say about shares. It is folded away until they do. */
export function RulesByShares({ rules, onChange }: RulesProps): JSX.Element {
  // It must not close under somebody who takes the last use away.
  const wasUsed = useRef(false)
  wasUsed.current ||= isUsed(rules)
  return (
    <details open={wasUsed.current}>
      <summary>{t('rules.byShares')}</summary>
      {rules.quorum?.need && (
        <Section title={t('quorum')}>
          <CountedBy value={rules.quorum} onChange={(quorum) => onChange({ ...rules, quorum })} />
        </Section>
      )}
      {entriesOf(rules).map(([name, majority]) => (
        <OfMajority
          key={name}
          {...{ name, majority }}
          onChange={(changed) => onChange(withMajority(rules, name, changed))}
        />
      ))}
    </details>
  )
}
