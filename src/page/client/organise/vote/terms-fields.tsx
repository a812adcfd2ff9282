import type { JSX } from 'preact'
import type { Majority, Rules } from '../../../../meeting/assembly/data.ts'
import type { LongTerms } from '../../../../meeting/long/data.ts'
import { followsLaw } from '../../../../meeting/long/presets.ts'
import { List, Tick } from '../../forms/choice-fields.tsx'
import { namedMajorities, shareOf } from '../../forms/terms/majority-field.tsx'
import { AmountField } from '../../forms/rules/rules-amount.tsx'
import { Majorities } from '../../forms/rules/rules-majorities.tsx'
import { CountedBy, Thresholds } from '../../forms/rules/rules-shares.tsx'
import { majorityName } from '../../forms/rules/rules-words.ts'
import { t as rulesText } from '../../forms/rules/texts.ts'
import { withCastingVote } from '../../forms/rules/rules.ts'
import { shareOf as partOf } from '../../ballot/terms.ts'
import { withTerm, withTerms } from './edited.ts'
import { unfold } from './term.tsx'
import { t } from './texts.ts'
import { words } from '../../ballot/participation.tsx'
import { HoldField } from './announcing.tsx'
import {
  allowsTerm,
  kindOfTerm,
  termKinds,
  type TermName,
  termsAbout,
} from '../../../../meeting/voting/term-kinds.ts'
import { termSentences } from '../../../../meeting/voting/term-words.ts'

export function majorityWords(majority: string | Majority, rules: Rules): string {
  if (typeof majority === 'string')
    return namedMajorities(rules).find(([name]) => name === majority)?.[1] ?? majority
  return shareOf(majority)
}

const turnoutWords = (turnout: NonNullable<LongTerms['turnout']>): string =>
  'persons' in turnout
    ? t('said.persons', { n: turnout.persons })
    : t('said.part', { share: partOf(turnout.need, true), by: turnout.by })

/** The terms in sentences, without the majority, which stands at each question, and without those that are `saidApart`. */
export const termsSentences = (terms: LongTerms, saidApart: readonly TermName[] = []): string =>
  termsAbout('voting', 'end')
    .filter((name) => !saidApart.includes(name))
    .flatMap((name) => [
      ...termSentences(terms, [name], 'form', t),
      ...termSentences(terms, [name], 'shared', words),
      ...(name === 'turnout' && terms.turnout ? [turnoutWords(terms.turnout)] : []),
    ])
    .join(' ')

type TermsProps = { terms: LongTerms; hidden: readonly TermName[]; onChange: (terms: LongTerms) => void }

/** The terms that hold for all questions, but for who sees the votes. `hidden` are ticks that are not offered here. */
export function TermsFields({ terms, hidden, onChange }: TermsProps): JSX.Element {
  const { turnout } = terms
  const change = (some: Partial<LongTerms>): void => onChange(withTerms(terms, some))
  const part = turnout && 'need' in turnout ? turnout : null
  return (
    <div class="terms-form">
      {termsAbout('voting', 'end').map((name) => {
        const { tick } = kindOfTerm(name)
        return (
          tick &&
          !hidden.includes(name) &&
          allowsTerm(terms, name) && (
            <Tick
              key={name}
              label={t(tick)}
              value={terms[name] === true}
              onChange={(isOn) => onChange(withTerm(terms, name, isOn))}
            />
          )
        )
      })}
      <HoldField terms={terms} onChange={onChange} />
      <details onInvalidCapture={unfold}>
        <summary>{t(allowsTerm(terms, 'paperDays') ? 'terms.rare' : 'terms.turnout')}</summary>
        {allowsTerm(terms, 'paperDays') && (
          <List
            id="terms-paper"
            label={t('terms.paperDays')}
            value={String(terms.paperDays ?? 0)}
            options={Array.from({ length: termKinds.paperDays.limits.max + 1 }, (_, days) => [
              String(days),
              days === 0 ? t('terms.paperUsual') : t('terms.days', { days }),
            ])}
            onChange={(days) => onChange(withTerm(terms, 'paperDays', Number(days) || undefined))}
          />
        )}
        <AmountField
          label={t('terms.turnout')}
          value={turnout && 'persons' in turnout ? turnout : part?.need}
          onChange={(amount) =>
            change({
              turnout: Array.isArray(amount) ? { need: amount, by: part?.by ?? 'heads' } : (amount ?? null),
            })
          }
        />
        {part && (
          <CountedBy
            value={part}
            onChange={({ need, by }) => change({ turnout: { need, by: by ?? 'heads' } })}
          />
        )}
      </details>
    </div>
  )
}

/** The majorities from which the questions choose, in the fields that the desk has for them. */
export function RulesFields({
  rules,
  terms,
  onChange,
}: {
  terms: LongTerms
  rules: Rules
  onChange: (rules: Rules) => void
}): JSX.Element {
  return (
    <div class="prepare">
      <p class="hint">{t('rules.about')}</p>
      {!followsLaw(terms) && (
        <Tick
          label={rulesText('chair.castingOnly')}
          value={rules.castingVoteOnly === true}
          onChange={(isOn) => onChange(withCastingVote(rules, isOn))}
        />
      )}
      <Majorities rules={rules} onChange={onChange} />
      {Object.entries(rules.majorities).map(([name, majority]) => (
        <details key={name}>
          <summary>{t('rules.counted', { name: majorityName(name) })}</summary>
          <div class="prepare-body">
            <Thresholds
              value={majority}
              onChange={(changed) =>
                onChange({ ...rules, majorities: { ...rules.majorities, [name]: changed } })
              }
            />
          </div>
        </details>
      ))}
    </div>
  )
}
