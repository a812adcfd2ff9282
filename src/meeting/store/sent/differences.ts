// Says how what opens differs from what members were sent. It compares whole values, so a new term or rule is covered.

import { isDeepStrictEqual } from 'node:util'
import { differingFields, differingPassages } from '../../../edge/text/differing.ts'
import type { Happening, Since } from '../../incidents/kinds.ts'
import type { MemberId } from '../../model/member.ts'
import { type ActivityTexts, fieldName, fieldValue } from '../../../secretariat/activity/field-words.ts'
import type { Relation } from '../../parts/agenda/standing/data.ts'
import { headingsOf, withHeadings } from '../../parts/agenda/standing/wording.ts'
import { ancestorsOf, type TreeItem } from '../../parts/agenda/tree.ts'
import { meaningOf } from '../../voting/answer-roles.ts'
import { maxMinutes } from '../../voting/poll-fields.ts'
import { draftFor, handedDown, secrecyFields } from '../../voting/item-terms.ts'
import { counterpartsOf } from './counterparts.ts'
import { type Aspect, itemDifferences, type Offer } from './item-differences.ts'

type WholeDraft = Readonly<{
  question?: string
  inherits?: boolean
  mode?: string
  manner?: string
  answers?: string[]
  barred?: MemberId[]
  barredGroup?: object
  class?: { members?: MemberId[] }
  roles?: string[] | null
  election?: { seats?: number; method?: string }
}>

/** Earlier releases kept no `parent`, `relation` or `kind`. Only what has a `parent` is asked for its kind. */
export type WholeItem = Readonly<{
  id: number
  kind: string
  parent?: number | null
  relation?: Relation | null
  title: string
  text: string
  background?: string
  presentWording?: string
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
  rules: { majorities?: object }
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

type Change = Readonly<{ what: string; before: string; after: string }>

function changeIn(what: string, was: unknown, is: unknown, t: ActivityTexts): Change[] {
  const [before, after] = differenceTexts(was, is, t)
  return before === after ? [] : [{ what, before, after }]
}

const partsOfPlan = ({
  opens: _opens,
  until: _until,
  items: _items,
  chairs: _chairs,
  ...parts
}: WholePlan): Record<string, unknown> => parts

export const isSecret = ({
  mode,
  manner,
}: {
  mode?: string | undefined
  manner?: string | undefined
}): boolean => mode === 'secret' || manner === 'paper'

type TitledItem = TreeItem & { title: string; text: string }

export const fullTitleOf = (items: readonly TitledItem[], item: TitledItem): string =>
  [...headingsOf(items, item), item.title].join(': ')

/** How an incident names an item. */
const about = ({ items }: WholePlan, item: WholeItem): { item: number; question: string } => ({
  item: item.id,
  question: withHeadings(headingsOf(items, item), item.title),
})

/** An item that was sent and is still there. `drafts` are what it was and is prepared with, as far as that is compared. */
type Pair = Readonly<{ was: WholeItem; is: WholeItem; drafts: [WholeDraft, WholeDraft] }>

const usualTerms = {
  kind: 'motion',
  roles: null,
  majority: null,
  repeats: null,
  hallTotals: true,
  minutes: maxMinutes,
}

/**
 * A meeting's item may be stored with its majority alone, or with every default. `other` is the draft to compare it with.
 * An open vote is the same to its voters whether it is shown live or afterwards.
 */
function withDefaults(draft: WholeDraft, other: WholeDraft): WholeDraft {
  const hasUsualAnswers = other.answers?.map(meaningOf).join() === 'yes,no,abstain'
  const { question, ...terms } = draft
  return {
    ...usualTerms,
    ...(hasUsualAnswers && { answers: other.answers }),
    ...terms,
    ...(question && { question }),
    mode: draft.mode === 'secret' ? draft.mode : 'named',
  }
}

/** A chair is meant to word a meeting's questions after the invitation. The terms that an item inherited hold all the same. */
function pairsOf(sent: WholePlan, now: WholePlan): Pair[] {
  const termsOf = ({ items, rules }: WholePlan, item: WholeItem): [string, unknown][] =>
    Object.entries(draftFor(items, item, { majorities: rules.majorities ?? {} }) ?? {}).filter(
      ([field, value]) => handedDown.includes(field) && value !== null,
    )
  const counterparts = counterpartsOf(sent.items, now.items)
  return sent.items.flatMap((was): Pair[] => {
    const is = counterparts.get(was)
    if (!is) return []
    const announced = Object.fromEntries(termsOf(sent, was))
    const present = Object.fromEntries(termsOf(now, is).filter(([field]) => field in announced))
    const before = { ...was.draft, ...announced }
    const after = { ...(was.draft && is.draft), ...present }
    if (now.until !== null) return [{ was, is, drafts: [before, after] }]
    return [{ was, is, drafts: [withDefaults(before, after), withDefaults(after, before)] }]
  })
}

/** What `find` gives for each item. What it gives for an item above is told there, and not again. */
function foundOnce<Found>(
  now: WholePlan,
  pairs: readonly Pair[],
  find: (pair: Pair) => Found[],
): (Found & ReturnType<typeof about>)[] {
  const found = new Map(pairs.map((pair) => [pair.is, find(pair)]))
  return [...found].flatMap(([is, own]) => {
    const above = ancestorsOf(now.items, is).flatMap((one) => found.get(one) ?? [])
    return own
      .filter((one) => !above.some((other) => isDeepStrictEqual(one, other)))
      .map((one) => ({ ...one, ...about(now, is) }))
  })
}

/** Who may answer is compared with the voters. */
function offerOf({ title, text, isNominated }: WholeItem, draft: WholeDraft, isLong: boolean): Offer {
  const {
    question,
    answers = null,
    inherits: _inherits,
    barred: _barred,
    barredGroup: _group,
    class: _class,
    election,
    ...rest
  } = { question: title, ...draft }
  const { seats = null, ...method } = election ?? {}
  return {
    title: question === title ? title : [title, question],
    [isLong ? 'explanation' : 'words']: text,
    answers: isNominated ? null : election && answers ? answers.toSorted() : answers,
    seats,
    counting: { ...rest, ...method },
  }
}

/** Where only one of two is secret, that is all there is to say about their manner. */
function withSecrecyApart(offer: Offer, draft: WholeDraft): Offer {
  const entries = Object.entries(offer.counting ?? {}).filter(([field]) => !secrecyFields.includes(field))
  return { ...offer, counting: Object.fromEntries(entries), isSecret: isSecret(draft) }
}

/** The `what` of an incident, where it is not the aspect's name. */
const whats: Partial<Record<Aspect, string>> = { title: 'question', words: 'explanation' }

function changesOf(
  sent: WholePlan,
  now: WholePlan,
  pairs: readonly Pair[],
  t: ActivityTexts,
): (pair: Pair) => Change[] {
  return ({ was, is, drafts }) => {
    const isLong = now.until !== null
    const isManner = isLong || isSecret(drafts[0]) === isSecret(drafts[1])
    const offerFor = (item: WholeItem, draft: WholeDraft): Offer => {
      const offer = offerOf(item, { ...draft, ...(was.relation && { relation: item.relation }) }, isLong)
      return isManner ? offer : withSecrecyApart(offer, draft)
    }
    const heading = was.parent && (pairs.find((pair) => pair.was.id === was.parent)?.is.id ?? NaN)
    const before: Offer = { ...offerFor(was, drafts[0]), heading }
    const after: Offer = { ...offerFor(is, drafts[1]), heading: is.parent }
    return itemDifferences(before, after).flatMap((aspect) => {
      if (aspect === 'heading')
        return changeIn('question', fullTitleOf(sent.items, was), fullTitleOf(now.items, is), t)
      if (aspect !== 'isSecret') return changeIn(whats[aspect] ?? aspect, before[aspect], after[aspect], t)
      const [secret, open] = drafts.map(({ mode, manner }) => ({ mode, manner }))
      return changeIn('counting', secret, open, t)
    })
  }
}

function droppedCandidates(sent: WholeItem, now: WholeItem | undefined, since: Since): Happening[] {
  const kept = new Set(now?.candidates.map(({ user, name }) => user ?? name))
  return sent.candidates
    .filter(({ user, name, stands }) => stands && !kept.has(user ?? name))
    .map(({ user, name }) => ({
      type: 'candidateDropped',
      since,
      ...(now && { item: now.id }),
      question: sent.title,
      name,
      members: user === null ? [] : [user],
    }))
}

/** With one office each, the order of the elections decides who gets which. */
function reorderedOffices(pairs: readonly Pair[], now: WholePlan): Change[] {
  const was = pairs.flatMap((pair) => (pair.was.draft?.election ? pair.is : []))
  const is = now.items.filter((one) => was.includes(one))
  if (!now.terms?.oneOffice || is.every((one, n) => one === was[n])) return []
  const titles = (items: WholeItem[]): string => items.map(({ title }) => title).join('; ')
  return [{ what: 'order', before: titles(was), after: titles(is) }]
}

/** The differences in all but the times and the voters. Terms and rules are quoted in the language of `t`. */
export function planDifferences(
  sent: WholePlan,
  now: WholePlan,
  since: Since,
  t: ActivityTexts,
): Happening[] {
  const pairs = pairsOf(sent, now)
  const changed = (change: Change): Happening => ({ type: 'changed', since, question: '', ...change })
  const changes = foundOnce(now, pairs, changesOf(sent, now, pairs, t))
  // After its invitation, a long vote records each nomination that ends as it happens.
  const followsNominations = now.until !== null && since === 'invitation'
  const ofItems = sent.items.flatMap((was): Happening[] => {
    const is = pairs.find((pair) => pair.was === was)?.is
    const dropped = followsNominations ? [] : droppedCandidates(was, is, since)
    if (is) return [...changes.filter(({ item }) => item === is.id).map(changed), ...dropped]
    return [{ type: 'itemChanged', since, how: 'removed', question: about(sent, was).question }, ...dropped]
  })
  const added = now.items.filter((one) => !one.isMoved && pairs.every(({ is }) => is !== one))
  const sentParts = partsOfPlan(sent)
  return [
    ...Object.entries(partsOfPlan(now))
      .flatMap(([what, is]) => changeIn(what, sentParts[what], is, t))
      .map(changed),
    ...ofItems,
    ...reorderedOffices(pairs, now).map(changed),
    ...added.map((one): Happening => ({ type: 'itemChanged', since, how: 'added', ...about(now, one) })),
  ]
}

/** `question` is empty if it is about the whole voting list. */
export type VoterChange = Readonly<{
  how: 'lost' | 'gained' | 'reweighed'
  item?: number
  question: string
  members: MemberId[]
}>

function answering(draft: WholeDraft): (member: MemberId) => boolean {
  const barred = new Set(draft.barred)
  const within = draft.class && new Set(draft.class.members)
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
  const ofItems = foundOnce(
    now.plan,
    pairsOf(sent.plan, now.plan),
    ({ drafts }): Pick<VoterChange, 'how' | 'members'>[] => {
      const [could, can] = [answering(drafts[0]), answering(drafts[1])]
      return [
        { how: 'lost', members: staying.filter((id) => could(id) && !can(id)) },
        { how: 'gained', members: staying.filter((id) => !could(id) && can(id)) },
      ]
    },
  )
  return [
    { how: 'lost', question: '', members: before.filter((id) => !(id in now.voters)) },
    { how: 'gained', question: '', members: after.filter((id) => !hadVote(id)) },
    { how: 'reweighed', question: '', members: staying.filter((id) => sent.voters[id] !== now.voters[id]) },
    ...ofItems,
  ]
}
