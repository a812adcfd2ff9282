import type { JSX } from 'preact'
import { isSecretBallot } from '../../../../meeting/voting/data.ts'
import { isBarLeftToDesk } from '../../../../meeting/voting/item-terms.ts'
import { BoxAhead, DroppedAdvanceBox } from '../../forms/box-ahead.tsx'
import { termsOf } from '../../forms/terms/terms.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import type { Review } from './phase.ts'
import { isAdvanceTold, reviewed } from './review.ts'

const differs = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other)

const votersOf = ({ barred = [], class: only }: Draft): unknown => [barred.toSorted((a, b) => a - b), only]

const isSecret = ({ mode = 'named', manner }: Draft): boolean =>
  isSecretBallot({ mode, ...(manner && { manner }) })

/** Where nothing was stored, members were told of no majority. */
const hasOtherMajority = ({ draft }: Item, prepared: Draft, terms: Draft): boolean =>
  (Boolean(prepared.majority) || draft?.['majority'] === null) &&
  differs(prepared.majority ?? 'ordinary', terms.majority ?? 'ordinary')

function hasOtherTerms(item: Item, prepared: Draft, terms: Draft): boolean {
  if (isSecret(prepared) && !isSecret(terms)) return true
  if (terms.repeats || terms.purpose === 'choice') return false
  return hasOtherMajority(item, prepared, terms) || differs(prepared.election, terms.election)
}

/** The parts in which the form departs from its item. Only the server knows whether members were sent that item. */
function changedParts(state: State, item: Item, terms: Draft): ('terms' | 'candidates' | 'voters')[] {
  const prepared = termsOf(item, state)
  const isPrepared = item.kind === 'motion' || Boolean(item.draft)
  const hasTypedNames = terms.election && !terms.repeats && item.candidates.length === 0
  const isLeftToDesk = isBarLeftToDesk(state.agenda, item)
  const changes = {
    terms: isPrepared && hasOtherTerms(item, prepared, terms),
    candidates: hasTypedNames && prepared.answers.some((name) => !terms.answers.includes(name)),
    voters: !isLeftToDesk && differs(votersOf(prepared), votersOf(terms)),
  }
  return (['terms', 'candidates', 'voters'] as const).filter((part) => changes[part])
}

/** The server has said that these questions would leave votes in advance out. */
const leavingOut: ReadonlySet<unknown> = new Set(['advanceOther', 'advanceSecret', 'advanceUncounted'])

type Props = Readonly<{ state: State; item: Item | undefined; review: Review }>

/** The boxes that the question in the form would give. */
export function ReviewBoxes({ state, item, review }: Props): JSX.Element | null {
  const { terms } = review
  if (!item || terms.purpose === 'side' || terms.items) return null
  const leads = changedParts(state, item, terms).map((part) => `always.${part}` as const)
  const refusal = state.refusals.findLast(({ code }) => leavingOut.has(code))
  return (
    <>
      {leads.length > 0 && <BoxAhead lead={leads} when="changed" />}
      {isAdvanceTold(state, reviewed(state, review).terms) && (
        <DroppedAdvanceBox lapsing={refusal?.values?.['votes']} />
      )}
    </>
  )
}
