// What only chairs and secretaries are sent of the agenda. Each draft includes the terms that its item inherits.

import type { Rejection } from '../../../hub/rejection.ts'
import { refuse } from '../../model/rejections.ts'
import type { Assembly } from '../../model/assembly.ts'
import type { Fact } from '../../model/facts.ts'
import type { DeskData, ItemNews, MoverNews } from './data.ts'
import { stampedTerms } from '../../voting/draft-terms.ts'
import { draftFor, storedMajority, type TermsSetting } from '../../voting/item-terms.ts'
import { isEntitled } from '../../voting/roll.ts'
import { itemStampOf } from './item-stamp.ts'
import { deskData } from './items.ts'
import { ancestorsOf } from './tree.ts'
import type { Agenda, Changed, Item } from './types.ts'

type Prepared = Pick<Assembly, 'rules' | 'parts'>
type WithRoll = Prepared & Pick<Assembly, 'roll'>

export const termsSettingOf = ({ rules, parts }: Prepared): TermsSetting => ({
  majorities: rules.majorities,
  board: parts.details.board,
})

/** It lacks `inherits`, because a program that saves it back lifts a term by leaving that out. */
function deskDraft(assembly: Prepared, item: Item): Pick<DeskData & ItemNews, 'draft' | 'storedMajority'> {
  const draft = draftFor(assembly.parts.agenda, item, termsSettingOf(assembly))
  if (!draft) return { draft }
  const { inherits: _, ...terms } = draft
  const stored = storedMajority(assembly.parts.agenda, item)
  const isGuessed = item.kind !== 'election' && Boolean(terms['majority']) && terms['majority'] !== stored
  return { draft: terms, ...(isGuessed && { storedMajority: stored }) }
}

/** An item's terms as a desk's form has them, which is without a majority that only the title suggests. */
export function termsAtDesk(assembly: Prepared, item: Item): ReturnType<typeof stampedTerms> {
  const { draft, storedMajority: majority = draft?.['majority'] } = deskDraft(assembly, item)
  return stampedTerms(draft ? { ...draft, majority } : null)
}

/** Refuses a command whose item is no longer as the sender of this stamp saw it. */
export function stampRefusal(
  assembly: Prepared,
  item: Item | undefined,
  stamp: number | undefined,
): Rejection | null {
  if (!item || stamp === undefined || stamp === itemStampOf(item, termsAtDesk(assembly, item))) return null
  return refuse('itemChanged', { title: item.title })
}

const moverNews = ({ roll }: WithRoll, { proposed, by }: Item): MoverNews | undefined =>
  proposed && by !== null && roll && !isEntitled(roll, by) ? { isMoverVoteless: true } : undefined

export const deskItems = (assembly: WithRoll): DeskData[] =>
  assembly.parts.agenda.map((item) => ({
    ...deskData(item),
    ...deskDraft(assembly, item),
    ...moverNews(assembly, item),
  }))

const changesTerms = (news: ItemNews): boolean =>
  ['draft', 'title', 'kind', 'parent'].some((field) => field in news)

/** The changed notes and drafts, and the drafts of the sub-items that a change can reach. */
export function deskNews(assembly: WithRoll, { shown, forDesk }: Changed): ItemNews[] {
  const { agenda } = assembly.parts
  const sources = new Set([...shown, ...forDesk].filter(changesTerms).map(({ id }) => id))
  return agenda.flatMap((item) => {
    const changed = forDesk.find(({ id }) => id === item.id)
    const own = changed && { ...changed, ...moverNews(assembly, item) }
    const isMoved = shown.some((news) => news.id === item.id && 'parent' in news)
    const inherits =
      item.parent !== null && [item, ...ancestorsOf(agenda, item)].some(({ id }) => sources.has(id))
    if (!isMoved && !inherits && !(own && 'draft' in own)) return own ?? []
    return { ...own, id: item.id, ...deskDraft(assembly, item) }
  })
}

/** The rules and the board give some titles their terms. */
export function mayChangeTerms(agenda: Agenda, fact: Fact): boolean {
  const isSetting =
    (fact.type === 'assembly' && fact.fact.type === 'rulesSet') ||
    (fact.type === 'part' && fact.part === 'details')
  return isSetting && agenda.some(({ parent }) => parent !== null)
}
