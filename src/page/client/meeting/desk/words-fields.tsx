import type { JSX } from 'preact'
import { areWordsTooLong, maxWords } from '../../../../meeting/voting/words.ts'
import { rowsFor, Text } from '../../forms/terms/fields.tsx'
import { termsOf } from '../../forms/terms/terms.ts'
import { t } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { fold } from '../../live/prepared.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { Warning } from './heading.tsx'
import type { Review } from './phase.ts'
import { hasClauses } from './order.ts'
import { CorrectionField } from './approval.tsx'

/** `terms` are those that would be put now. */
type WordsProps = {
  state: State
  item: Item | undefined
  review: Review
  terms: Draft
  onChange: (review: Review) => void
}

const lengthFault = (terms: Draft): string | null =>
  areWordsTooLong(terms) ? t('fault.long', { max: maxWords }) : null

const isReworded = ({ state, item, terms }: WordsProps): boolean =>
  item !== undefined && terms.question !== fold(termsOf(item, state).question)

/** The chair confirms the words of a motion with clauses. Rewording any other question does not change what it puts. */
export function MotionWords(props: WordsProps): JSX.Element | null {
  const { state, item, review, terms, onChange } = props
  if (item?.kind !== 'motion' || terms.text === undefined) return null
  if (item.approves !== undefined && !hasClauses(state.agenda, item))
    return (
      <CorrectionField
        value={review.terms.correction}
        onWrite={(correction) => onChange({ ...review, terms: { ...review.terms, correction } })}
      />
    )
  if (!hasClauses(state.agenda, item))
    return isReworded(props) && terms.text === item.text && !terms.repeats ? (
      <Warning>{t('words.whole')}</Warning>
    ) : null
  return (
    <Text
      id="review-words"
      label={t('words.text')}
      rows={rowsFor(terms.text)}
      value={review.terms.text ?? terms.text}
      fault={lengthFault(terms)}
      onWrite={(text) => onChange({ ...review, terms: { ...review.terms, text } })}
    />
  )
}

/** What each answer of a choice would resolve. */
export function RivalWordings({ item, review, terms, onChange }: WordsProps): JSX.Element | null {
  if (terms.kind !== 'choice' || terms.purpose === 'side' || terms.answers.length === 0) return null
  const typed = new Map(Object.entries(review.wordings ?? {}))
  return (
    <details open={item?.kind === 'motion' || typed.size > 0 || undefined}>
      <summary>{t('words.rivals')}</summary>
      {terms.answers.map((answer, n) => (
        <Text
          key={n}
          id={`review-wording-${n}`}
          label={t('words.rival', { answer })}
          rows={2}
          value={typed.get(answer) ?? ''}
          fault={lengthFault(terms)}
          onWrite={(text) => onChange({ ...review, wordings: { ...review.wordings, [answer]: text } })}
        />
      ))}
    </details>
  )
}
