import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Person } from '../../../../association/data.ts'
import type { LongTerms } from '../../../../meeting/long/data.ts'
import { termKinds } from '../../../../meeting/voting/term-kinds.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { NumberField } from '../../forms/rules/fields.tsx'
import { Field } from '../hooks.ts'
import { type Edited, withTerm, withTerms } from './edited.ts'
import { KeyFields } from './key-fields.tsx'
import { withNames } from './secrecy.ts'
import { unfold } from './term.tsx'
import { t } from './texts.ts'

type Props = { edited: Edited; onChange: (edited: Edited) => void }

/** Who sees the votes. The key of a secret vote is folded away, unless tellers hold it. */
export function SecrecyFields(
  props: Props & { people: readonly Person[]; isForTellers: boolean },
): JSX.Element {
  const { edited, people, isForTellers, onChange } = props
  const { terms, keys } = edited
  // It stays open when the server is chosen again.
  const [wereKeysChanged, keepOpen] = useState(false)
  const choose = (names: LongTerms['names']): void =>
    onChange({ ...edited, isSecrecyProposed: false, terms: withNames(terms, names) })
  return (
    <>
      <Field label={t('names')} hint={t(`names.${terms.names}.about`)}>
        <select
          value={terms.names}
          onChange={({ currentTarget }) => choose(currentTarget.value as LongTerms['names'])}
        >
          {(['shown', 'totals', 'secret'] as const).map((one) => (
            <option key={one} value={one}>
              {t(`names.${one}`)}
            </option>
          ))}
        </select>
      </Field>
      {terms.names === 'secret' && (
        <details open={keys.holders === 'tellers' || wereKeysChanged || undefined} onInvalidCapture={unfold}>
          <summary>{t('secret.more')}</summary>
          <div class="stack">
            <KeyFields
              isFirst={isForTellers}
              keys={keys}
              people={people}
              onChange={(changed) => {
                keepOpen(true)
                onChange({ ...edited, keys: changed })
              }}
            />
            <div class="terms-form">
              <NumberField
                label={t('terms.leastBallots')}
                value={terms.leastBallots ?? 1}
                {...termKinds.leastBallots.limits}
                onChange={(leastBallots) =>
                  leastBallots !== null && onChange({ ...edited, terms: withTerms(terms, { leastBallots }) })
                }
              />
            </div>
          </div>
        </details>
      )}
    </>
  )
}

/** `offline` is the number of a secret vote's voters without e-mail. */
type PostProps = { edited: Edited; offline: number; hasShares: boolean }

/** Stands beside the form's buttons, as its sentences can be below the screen. It asks whether a secret vote takes postal ballots. */
export function SecrecyAndPost({ edited, offline, hasShares, onChange }: Props & PostProps): JSX.Element {
  const { terms } = edited
  const isOn = terms.byPost === true
  const isAsked = offline > 0 && (isOn || !hasShares)
  return (
    <span class="secrecy">
      <span>{t('secrecy', { way: isOn && !isAsked ? 'post' : terms.names })}</span>
      {isAsked && (
        <Tick
          label={t(termKinds.byPost.tick)}
          value={isOn}
          onChange={(byPost) => onChange({ ...edited, terms: withTerm(terms, 'byPost', byPost) })}
        />
      )}
    </span>
  )
}

export const PostHint = ({ edited, offline, hasShares }: PostProps): JSX.Element => (
  <p class="hint">
    {t('post.offline', { n: offline })}{' '}
    {t(hasShares ? 'post.shares' : edited.terms.byPost ? 'post.on' : 'post.off')}
  </p>
)
