import type { JSX } from 'preact'
import { titleOf } from '../../../meeting/parts/agenda/standing/wording.ts'
import type { Item } from '../live/assembly/items.ts'
import { fold } from '../live/prepared.ts'
import type { State } from '../live/state.ts'
import { decisionsShown, isReworded, isUnopposed, outcomeShown, type ShownOutcome } from './decisions.ts'
import { openBadge, OwnerLine } from './open-badge.tsx'
import './outcome.css'
import { t } from './texts.ts'
import { outcomeTexts } from '../ballot/texts.ts'

type OutcomeProps = { item: Item; shown?: ShownOutcome | null }

/** It belongs beside `OutcomeWords`, or beside the item's text. */
export function OutcomeBadge({ item, shown = outcomeShown(item) }: OutcomeProps): JSX.Element | null {
  if (!shown) return null
  const { verdict, isDeclared, isAccepted, how, whole, lacksQuorum } = item.outcome ?? {}
  const quorum = lacksQuorum && ` · ${outcomeTexts('withoutQuorum')}`
  // The chair's words can be a sentence, which no badge holds.
  if (how)
    return (
      <bdi class="outcome-how">
        {shown.outcome}
        {quorum}
      </bdi>
    )
  const declared = isUnopposed(item) ? 'outcome.unopposed' : 'outcome.declared'
  const isPlain = verdict === 'voted' || whole !== undefined
  return (
    <span class={shown.isAdopted && !lacksQuorum ? 'badge' : isPlain ? 'badge plain' : 'badge no'}>
      {isDeclared && !isAccepted ? t(declared, { outcome: shown.outcome }) : shown.outcome}
      {quorum}
    </span>
  )
}

/** The words that an outcome is about, unless the item's name has them all. */
export function OutcomeWords({ item, shown = outcomeShown(item) }: OutcomeProps): JSX.Element | null {
  if (!shown || shown.words === '' || fold(shown.words) === titleOf(item)) return null
  return (
    <small class={shown.words === item.text ? 'outcome-words same' : 'outcome-words'} dir="auto">
      {shown.words}
    </small>
  )
}

/** The sentence that a motion had as its title, once an amendment has replaced it. */
export const AsMoved = ({ item }: { item: Item }): JSX.Element | null =>
  titleOf(item) === item.title ? null : (
    <p class="hint" dir="auto">
      {t('item.asMoved', { words: item.title })}
    </p>
  )

type ListProps = { state: Pick<State, 'agenda' | 'sidevotes'>; look?: string }

export const DecisionList = ({ state, look = 'entries' }: ListProps): JSX.Element => (
  <ol class={look}>
    {decisionsShown(state).map((shown) => (
      <li key={shown.item.id}>
        <span class="item-line">
          <span class="spread">
            <bdi>{shown.name}</bdi>{' '}
            {openBadge(shown.item) ?? <OutcomeBadge item={shown.item} shown={shown} />}
          </span>{' '}
          {isReworded(shown.item, shown) ? (
            <small dir="auto">{t('item.asMoved', { words: shown.item.title })}</small>
          ) : (
            <OutcomeWords item={shown.item} shown={shown} />
          )}{' '}
          <OwnerLine item={shown.item} />
          {shown.names.length > 0 && <b dir="auto">{t.list(shown.names)}</b>}
        </span>
      </li>
    ))}
  </ol>
)
