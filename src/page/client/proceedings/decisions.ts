// What has become of the items, by their outcomes.

import { outcomeWord } from '../../../meeting/documents/decision/outcome-word.ts'
import { wholeOf } from '../../../meeting/parts/agenda/standing/relations.ts'
import { topicsOf, titleOf, withHeadings, wordingOf } from '../../../meeting/parts/agenda/standing/wording.ts'
import { isProposal } from '../../../meeting/voting/words.ts'
import { outcomeTexts, t as ofVotes } from '../ballot/texts.ts'
import { putAs } from '../ballot/words.ts'
import { hasLostToRival, isLeftUndecided, type Item } from '../live/assembly/items.ts'
import type { State } from '../live/state.ts'
import { t } from './texts.ts'

export type ShownOutcome = Readonly<{
  /** Such as "Resolved". */
  outcome: string
  /** The words that it is about. They are empty for an election, and if nothing stands. */
  words: string
  /** Who was elected, or what was chosen. */
  names: readonly string[]
  /** Whether it is in force. A clause never is by itself. */
  isAdopted: boolean
}>

/** Null for an item that has had no vote. */
export function outcomeShown(item: Item): ShownOutcome | null {
  if (!item.outcome) return null
  const { verdict, names, words: ownWords, isAccepted, how, whole } = item.outcome
  const words = ownWords ?? (isProposal(item) ? wordingOf(item) : item.title)
  const bare = (outcome: string): ShownOutcome => ({ outcome, words: '', names, isAdopted: names.length > 0 })
  if (verdict === 'voted' || verdict === 'elected' || (verdict === 'chosen' && !ownWords))
    return bare(t(`outcome.${verdict}`))
  if (verdict === 'undecided' || verdict === 'annulled') return bare(outcomeTexts(verdict))
  if (verdict === 'tied') return { ...bare(ofVotes('verdict.tied')), words }
  const found = isAccepted ? 'accepted' : verdict === 'chosen' ? 'carried' : verdict
  return {
    outcome: outcomeWord({ verdict: found, on: putAs(item, words), how }, outcomeTexts),
    words,
    names: [],
    isAdopted: (found === 'carried' || found === 'accepted') && !whole,
  }
}

/** Whether all who stood were elected. Without candidates, the page does not know who was on the ballot. */
export const isUnopposed = ({ candidates, outcome }: Item): boolean =>
  outcome?.verdict === 'elected' &&
  candidates.length > 0 &&
  candidates.every(({ name, stands }) => !stands || outcome.names.includes(name))

/** Whether a motion that had only a title was decided in other words. */
export const isReworded = (item: Item, { words }: ShownOutcome): boolean =>
  item.kind === 'motion' && item.text === '' && words !== '' && !words.includes(item.title)

/** `name` has the item's number and its headings. */
export type ShownDecision = ShownOutcome & Readonly<{ item: Item; name: string }>

/** A question that decides no item is shown like an item without a number. No item has a negative id. */
const asItem = ({ poll, question, outcome }: Required<State>['sidevotes'][number]): Item => ({
  id: -poll,
  label: '',
  kind: 'other',
  parent: null,
  title: question,
  text: '',
  mover: '',
  proposed: false,
  state: 'done',
  voted: true,
  amended: false,
  candidates: [],
  outcome,
})

/** The decisions of the closing screen. Amendments and clauses are only steps towards one, and a resolved rival ends the others. */
export function decisionsShown(state: Pick<State, 'agenda' | 'sidevotes'>): ShownDecision[] {
  const agenda = [...state.agenda, ...(state.sidevotes ?? []).map(asItem)]
  return agenda.flatMap((item) => {
    const { kind, label, voted, outcome } = item
    if (kind === 'amendment' || (outcome && voted ? outcome.whole : wholeOf(agenda, item))) return []
    if (outcome?.verdict !== 'rejected' && hasLostToRival(agenda, item)) return []
    const name = `${label} ${withHeadings(topicsOf(agenda, item), titleOf(item))}`.trim()
    const isPutOff = item.state === 'postponed' && label !== ''
    if (isPutOff || isLeftUndecided(agenda, item))
      return {
        item,
        name,
        outcome: outcomeTexts(isPutOff ? 'postponed' : 'undecided'),
        words: '',
        names: [],
        isAdopted: false,
      }
    const shown = voted && outcomeShown(item)
    return shown ? { item, name: isReworded(item, shown) ? `${label} ${shown.words}` : name, ...shown } : []
  })
}
