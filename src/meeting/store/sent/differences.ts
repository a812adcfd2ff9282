// Says how what opens differs from what members were sent. It compares whole values, so a new term or rule is covered.

import { differingFields, differingPassages } from '../../../edge/text/differing.ts'
import type { Happening, Since } from '../../incidents/kinds.ts'
import type { MemberId } from '../../model/member.ts'
import { type ActivityTexts, fieldName, fieldValue } from '../../../secretariat/activity/field-words.ts'

type WholeDraft = Readonly<{
  answers?: string[]
  barred?: MemberId[]
  barredGroup?: object
  class?: { members?: MemberId[] }
  roles?: string[] | null
  election?: { seats?: number; method?: string }
}>

export type WholeItem = Readonly<{
  id: number
  title: string
  text: string
  draft: WholeDraft | null
  /** Set for a member's motion, which is meant to come after the invitation. */
  isMoved: boolean
  /** Set if its names come from nominations. */
  isNominated: boolean
  candidates: readonly Readonly<{ user: MemberId | null; name: string; stands: boolean }>[]
}>

/** `until` is null for a meeting. */
export type WholePlan = Readonly<{
  opens: string
  until: string | null
  title: string
  text: string
  place: string
  terms: { oneOffice?: boolean } | null
  rules: object
  papers: string[]
  /** Those in charge of a long vote. They matter only for a casting vote: see `compareChairs`. */
  chairs?: MemberId[] | null
  items: WholeItem[]
}>

/** Weights by member. */
export type Voters = Readonly<Record<MemberId, string>>
export type Snapshot = Readonly<{ plan: WholePlan; voters: Voters }>

/** One that `isDifference` says nothing of the members whom it lacks, and has null for those without a vote. */
export type KeptSnapshot = Readonly<{
  plan: WholePlan
  voters: Readonly<Record<MemberId, string | null>>
  isDifference?: boolean
}>

/** What differs between two values, as it was and as it is. */
export function differenceTexts(was: unknown, is: unknown, t: ActivityTexts): [string, string] {
  const fields = differingFields(was, is)
  const side = (name: 'before' | 'after'): string =>
    fields
      .map((field) =>
        field.path.length > 0
          ? `${fieldName(field, t)}: ${fieldValue(field, name, t)}`
          : fieldValue(field, name, t),
      )
      .join('; ')
  return differingPassages(side('before'), side('after'))
}

/** One incident for each of the `parts` that differs. */
function changesIn<Whole>(
  parts: (whole: Whole) => Record<string, unknown>,
  [sent, now]: [Whole, Whole],
  about: { since: Since; question: string },
  t: ActivityTexts,
): Happening[] {
  const [was, is] = [parts(sent), parts(now)]
  return Object.keys(is).flatMap((what): Happening[] => {
    const [before, after] = differenceTexts(was[what], is[what], t)
    return before === after ? [] : [{ type: 'changed', what, ...about, before, after }]
  })
}

const partsOfPlan = ({
  opens: _opens,
  until: _until,
  items: _items,
  chairs: _chairs,
  ...parts
}: WholePlan): Record<string, unknown> => parts

/** Who may answer is compared with the voters. */
function partsOfItem({ title, text, draft, isNominated }: WholeItem): Record<string, unknown> {
  const {
    question,
    answers,
    barred: _barred,
    barredGroup: _group,
    class: _class,
    election,
    ...rest
  } = { question: title, ...draft }
  const { seats, ...method } = election ?? {}
  return {
    question: question === title ? title : [title, question],
    explanation: text,
    answers: isNominated ? null : election ? answers?.toSorted() : answers,
    seats,
    counting: { ...rest, ...method },
  }
}

function droppedCandidates(sent: WholeItem, now: WholeItem | undefined, since: Since): Happening[] {
  const kept = new Set(now?.candidates.map(({ user, name }) => user ?? name))
  return sent.candidates
    .filter(({ user, name, stands }) => stands && !kept.has(user ?? name))
    .map(({ user, name }) => ({
      type: 'candidateDropped',
      since,
      question: sent.title,
      name,
      members: user === null ? [] : [user],
    }))
}

/** An item that was deleted and entered again is still the same one. */
const counterpartOf = (item: WholeItem, own: WholePlan, other: WholePlan): WholeItem | undefined =>
  other.items.find(({ id, title }) => id === item.id && title === item.title) ??
  other.items.find(({ title }) => title === item.title) ??
  other.items.find(({ id, title }) => id === item.id && own.items.every((one) => one.title !== title))

/** With one office each, the order of the elections decides who gets which. */
function reorderedOffices(sent: WholePlan, now: WholePlan, since: Since): Happening[] {
  const was = sent.items.flatMap((one) => (one.draft?.election && counterpartOf(one, sent, now)) ?? [])
  const is = now.items.filter((one) => was.includes(one))
  if (!now.terms?.oneOffice || is.every((one, n) => one === was[n])) return []
  const titles = (items: WholeItem[]): string => items.map(({ title }) => title).join('; ')
  return [{ type: 'changed', what: 'order', since, question: '', before: titles(was), after: titles(is) }]
}

/** The differences in all but the times and the voters. Terms and rules are quoted in the language of `t`. */
export function planDifferences(
  sent: WholePlan,
  now: WholePlan,
  since: Since,
  t: ActivityTexts,
): Happening[] {
  // After its invitation, a long vote records each nomination that ends as it happens.
  const followsNominations = now.until !== null && since === 'invitation'
  const ofItems = sent.items.flatMap((was): Happening[] => {
    const is = counterpartOf(was, sent, now)
    const dropped = followsNominations ? [] : droppedCandidates(was, is, since)
    if (!is) return [{ type: 'itemChanged', since, how: 'removed', question: was.title }, ...dropped]
    // A chair is meant to word a meeting's questions after the invitation.
    const worded = was.draft ? is : { ...is, draft: null }
    return [...changesIn(partsOfItem, [was, worded], { since, question: is.title }, t), ...dropped]
  })
  const added = now.items.filter((one) => !one.isMoved && !counterpartOf(one, now, sent))
  return [
    ...changesIn(partsOfPlan, [sent, now], { since, question: '' }, t),
    ...ofItems,
    ...reorderedOffices(sent, now, since),
    ...added.map(({ title }): Happening => ({ type: 'itemChanged', since, how: 'added', question: title })),
  ]
}

/** `question` is empty if it is about the whole voting list. */
export type VoterChange = Readonly<{
  how: 'lost' | 'gained' | 'reweighed'
  question: string
  members: MemberId[]
}>

function answering({ draft }: WholeItem): (member: MemberId) => boolean {
  const barred = new Set(draft?.barred)
  const within = draft?.class && new Set(draft.class.members)
  return (member) => !barred.has(member) && within?.has(member) !== false
}

export function voterDifferences(sent: KeptSnapshot, now: Snapshot): VoterChange[] {
  const named = Object.keys(sent.voters).map(Number)
  const hadVote = (id: MemberId): boolean => typeof sent.voters[id] === 'string'
  const before = named.filter(hadVote)
  const after = sent.isDifference
    ? named.filter((id) => id in now.voters)
    : Object.keys(now.voters).map(Number)
  const staying = before.filter((id) => id in now.voters)
  const ofItems = sent.plan.items.flatMap((was): VoterChange[] => {
    const is = counterpartOf(was, sent.plan, now.plan)
    if (!is || !was.draft) return []
    const [could, can] = [answering(was), answering(is)]
    return [
      { how: 'lost', question: is.title, members: staying.filter((id) => could(id) && !can(id)) },
      { how: 'gained', question: is.title, members: staying.filter((id) => !could(id) && can(id)) },
    ]
  })
  return [
    { how: 'lost', question: '', members: before.filter((id) => !(id in now.voters)) },
    { how: 'gained', question: '', members: after.filter((id) => !hadVote(id)) },
    { how: 'reweighed', question: '', members: staying.filter((id) => sent.voters[id] !== now.voters[id]) },
    ...ofItems,
  ]
}
