import { termsOf, type Together } from '../../forms/terms/terms.ts'
import { type Item } from '../../live/assembly/items.ts'
import type { Draft, Poll, Result } from '../../live/protocol.ts'
import { currentResult, isChair, type State, type UnstartedChoices } from '../../live/state.ts'
import { itemAfter, itemNow, itemWith } from './order.ts'
import { type Dividing, isDivisionStored } from './division.ts'
import { mayBreakTie } from './who.ts'
import { stampOf } from '../../../../hub/base-stamps.ts'
import { handedDown } from '../../../../meeting/voting/item-terms.ts'
import {
  asWorded,
  clashesIn,
  isLeftOut,
  isOvertaken,
  wordsAtClashes,
} from '../../../../meeting/parts/agenda/standing/amended.ts'
import type { PlacedChange } from '../../../../meeting/parts/agenda/standing/placing.ts'
import { amendedMotion } from '../../../../meeting/parts/agenda/tree.ts'
import { besideCarried } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { presentText, withUnconfirmed } from '../../../../meeting/parts/agenda/standing/work-in.ts'
import type { SilenceData } from '../../../../meeting/parts/sittings/data.ts'
import type { MajorityAnswer } from '../../forms/terms/asked-majority.ts'

/**
 * A question under review. `asksEach`: whether an unopposed election asks yes or no for each name. `fewAgree`: whether
 * the chair has ticked that the few on paper agree. `together`: how an unopposed election is held as one question.
 */
export type Review = {
  /** The wordings of a choice, by answer, so that none moves to another when the answers are edited. */
  wordings?: Readonly<Record<string, string>>
  terms: Draft
  /** The question that its item gave. While `terms` have that one, the chair has typed none. */
  itemsQuestion?: string
  /** The answer to the question on the majority. */
  majority?: MajorityAnswer | undefined
  asksEach?: boolean | undefined
  fewAgree?: boolean
  together?: Together | undefined
}

/** An amendment that the desk is writing. `known` is the highest item id when it began. */
export type Amending = { text: string; mover: string; seconder?: string; known: number }

/** Where this desk has gone without telling the server. */
export type Local = {
  /** The moment at which the other fields were set: they end with it, except for `unstarted` and `unticked`. */
  at: string
  unstarted?: UnstartedChoices | undefined
  unticked?: readonly number[] | undefined
  isPrepared?: boolean
  isEnding?: boolean
  isResultClosed?: boolean
  /** The item that the chair has picked in the agenda, without beginning it. */
  picked?: number | null
  review?: Review | null
  /** What `preparedFor` gave when the review was last changed. */
  prepared?: string | undefined
  /** Set once the words that were typed here have gone to the notice of unrecorded ones. */
  isRescued?: boolean
  amending?: Amending | null
  dividing?: Dividing | null
  /** The text as amended, if the chair has edited it. */
  wording?: string | undefined
  /** What that wording was made from. */
  wordedFrom?: number | undefined
  /** What the chair has made of an amendment's changed paragraphs, and the motion's `text` with that. */
  rewording?: { present: string; fields: readonly string[]; text: string } | undefined
  /** The seats for which nominations are open again. */
  seats?: number | null
  /** The minutes from the last business to a forgotten adjournment; null if the chair's time is impossible. */
  adjournedAfter?: number | null
}

export type Phase =
  | { type: 'prepare' | 'arrival' | 'between' | 'adjourned' | 'end' | 'finished' }
  | { type: 'item' | 'amendment' | 'picked'; item: Item }
  | { type: 'nominations'; item: Item; seats: number | null }
  | { type: 'amending'; item: Item; amending: Amending }
  | { type: 'dividing'; item: Item; dividing: Dividing }
  /** `text` has the carried amendments worked in, except for `toWord`, which a person has to word. The `unworded` of those are still missing. */
  | { type: 'amended'; item: Item; text: string; toWord: Item[]; unworded: Item[] }
  /** `text` is the motion's `present` text with the amendment's changes that still fit, and with the `fields` at its `clashes`. */
  | {
      type: 'overtaken'
      item: Item
      motion: Item
      present: string
      clashes: readonly PlacedChange[]
      fields: readonly string[]
      text: string
    }
  | { type: 'review'; item: Item | undefined; review: Review }
  | { type: 'silent'; silence: Exclude<SilenceData, null>; minutes: number | null }
  | { type: 'voting'; poll: Poll }
  | { type: 'result'; result: Result }

/** This changes whenever the meeting goes on: at the opening and the end, with each item, and after each vote. */
export const momentOf = ({ meeting, agenda, result }: State): string =>
  [meeting?.state, itemNow(agenda)?.id, result?.id].join()

/** The terms that are prepared for the item under review. */
export function preparedFor({ agenda }: State, { review }: Local): string | undefined {
  const item = itemWith(agenda, review?.terms.item)
  return item && JSON.stringify(handedDown.map((field) => item.draft?.[field]))
}

/** The stamp of what a text as amended is made from; undefined if none is to be confirmed. */
export function amendedFrom({ agenda }: State): number | undefined {
  const item = itemNow(agenda)
  return item?.amended ? stampOf([item.text, item.unconfirmed]) : undefined
}

/** The present text of the motion that the item under way would amend. */
function textUnderAmendment({ agenda }: State): string | undefined {
  const motion = itemWith(agenda, amendedMotion(itemNow(agenda)))
  return motion && presentText(agenda, motion)
}

/**
 * What still holds of `local`. A review has a copy of its item's terms, and an edited text one of its motion and
 * amendments. Each ends when those change.
 */
export function localNow(state: State, local: Local): Local {
  const at = momentOf(state)
  if (local.at !== at) return { at, unstarted: local.unstarted, unticked: local.unticked }
  return {
    ...local,
    ...(local.wordedFrom !== amendedFrom(state) && { wording: undefined }),
    ...(local.rewording && local.rewording.present !== textUnderAmendment(state) && { rewording: undefined }),
    ...(local.prepared && local.prepared !== preparedFor(state, local) && { review: null }),
  }
}

/** Whether the last motion is tied and somebody here can decide that. Until then the server lets no other vote begin. */
export function isTieOpen(state: State): boolean {
  const { result, meeting, people } = state
  const { outcome, majority, barred = [] } = result ?? {}
  if (!outcome?.tied || outcome.tiebreak || outcome.election || result?.annulled) return false
  return (
    majority?.tie === 'lot' ||
    (meeting?.admins ?? []).some((id) => people.has(id) && mayBreakTie(state, id, barred))
  )
}

function amendedOf({ agenda }: State, item: Item, wording: string | undefined): Phase {
  const { text, toWord } = withUnconfirmed(agenda, item)
  const unworded = toWord.filter((one) => isLeftOut(text, besideCarried(agenda, item, one), wording ?? text))
  return { type: 'amended', item, text: wording ?? text, toWord, unworded }
}

function overtakenOf({ agenda }: State, item: Item, rewording: Local['rewording']): Phase | null {
  const motion = itemWith(agenda, amendedMotion(item))
  if (!motion || motion.voted || item.voted) return null
  const amendment = besideCarried(agenda, motion, item)
  const present = presentText(agenda, motion)
  if (!isOvertaken(present, amendment)) return null
  const fields = rewording?.fields ?? wordsAtClashes(present, amendment)
  const clashes = clashesIn(present, amendment)
  return {
    type: 'overtaken',
    item,
    motion,
    present,
    clashes,
    fields,
    text: asWorded(present, amendment, fields),
  }
}

/** A question that the chair has not typed follows its item, as the text does: another officer may edit both. */
function reviewing(state: State, review: Review): Phase {
  const item = itemWith(state.agenda, review.terms.item)
  if (!item || review.terms.question !== review.itemsQuestion) return { type: 'review', item, review }
  const { question } = termsOf(item, state)
  return {
    type: 'review',
    item,
    review: { ...review, itemsQuestion: question, terms: { ...review.terms, question } },
  }
}

/** What the middle of the desk shows. */
export function phaseOf(state: State, given: Local): Phase {
  const { meeting, poll, agenda } = state
  const {
    isPrepared,
    isEnding,
    isResultClosed,
    review,
    amending,
    dividing,
    wording,
    rewording,
    seats = null,
    adjournedAfter = 0,
    ...local
  } = localNow(state, given)
  if (meeting?.state === 'pending') return { type: isPrepared || !isChair(state) ? 'arrival' : 'prepare' }
  if (meeting?.state !== 'open') return { type: 'finished' }
  if (poll) return { type: 'voting', poll }
  if (state.result && isTieOpen(state)) return { type: 'result', result: state.result }
  if (state.sitting?.isAdjourned) return { type: isEnding ? 'end' : 'adjourned' }
  if (state.silence && isChair(state) && !isEnding)
    return { type: 'silent', silence: state.silence, minutes: adjournedAfter }
  const [item, picked] = [itemNow(agenda), itemWith(agenda, local.picked)]
  if (picked && picked !== item) return { type: 'picked', item: picked }
  if (isEnding) return { type: 'end' }
  if (review) return reviewing(state, review)
  const result = isResultClosed ? null : currentResult(state)
  if (result) return { type: 'result', result }
  if (!item) return { type: agenda.length === 0 || itemAfter(agenda, item) ? 'between' : 'end' }
  const isAdded = ({ id, text }: Item): boolean =>
    id > (amending?.known ?? 0) && text === amending?.text.trim()
  if (amending && !agenda.some(isAdded)) return { type: 'amending', item, amending }
  if (item.amended) return amendedOf(state, item, wording)
  const overtaken = overtakenOf(state, item, rewording)
  if (overtaken) return overtaken
  if (dividing && !isDivisionStored(agenda, item, dividing)) return { type: 'dividing', item, dividing }
  if (item.kind === 'election' && (!item.voted || seats !== null)) return { type: 'nominations', item, seats }
  return { type: item.kind === 'amendment' ? 'amendment' : 'item', item }
}

/** Elections, such as that of the chair, often come before the statement of due convening. */
const wasMotionPut = ({ agenda, sidevotes = [] }: State): boolean =>
  sidevotes.length > 0 ||
  agenda.some(({ kind, outcome }) => kind !== 'election' && outcome && outcome.verdict !== 'elected')

/** That statement is at hand until it is made or a motion is put, and once more before the end. */
export function offersConvening(state: State, { type }: Phase): boolean {
  if (state.meeting?.state !== 'open' || !isChair(state) || state.details.convened) return false
  return (
    type === 'between' ||
    type === 'end' ||
    ((type === 'item' || type === 'nominations') && !wasMotionPut(state))
  )
}
