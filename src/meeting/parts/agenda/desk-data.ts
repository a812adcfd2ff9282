// What only chairs and secretaries are sent of the agenda. Each draft includes the terms that its item inherits.

import type { Assembly } from '../../model/assembly.ts'
import type { Fact } from '../../model/facts.ts'
import type { DeskData, ItemNews } from './data.ts'
import { draftFor, type TermsSetting, withDrafts } from '../../voting/item-terms.ts'
import { ancestorsOf } from './tree.ts'
import type { Agenda, Changed } from './types.ts'

type Prepared = Pick<Assembly, 'rules' | 'parts'>

export const termsSettingOf = ({ rules, parts }: Prepared): TermsSetting => ({
  majorities: rules.majorities,
  board: parts.details.board,
})

export const deskItems = (assembly: Prepared): DeskData[] =>
  withDrafts(assembly.parts.agenda, termsSettingOf(assembly)).map(({ id, notes, draft }) => ({
    id,
    notes,
    draft,
  }))

const changesTerms = (news: ItemNews): boolean =>
  ['draft', 'title', 'kind', 'parent'].some((field) => field in news)

/** The changed notes and drafts, and the drafts of the sub-items that a change can reach. */
export function deskNews(assembly: Prepared, { shown, forDesk }: Changed): ItemNews[] {
  const { agenda } = assembly.parts
  const sources = new Set([...shown, ...forDesk].filter(changesTerms).map(({ id }) => id))
  return agenda.flatMap((item) => {
    const own = forDesk.find(({ id }) => id === item.id)
    const isMoved = shown.some((news) => news.id === item.id && 'parent' in news)
    const inherits =
      item.parent !== null && [item, ...ancestorsOf(agenda, item)].some(({ id }) => sources.has(id))
    if (!isMoved && !inherits && !(own && 'draft' in own)) return own ?? []
    return { ...own, id: item.id, draft: draftFor(agenda, item, termsSettingOf(assembly)) }
  })
}

/** The rules and the board give some titles their terms. */
export function mayChangeTerms(agenda: Agenda, fact: Fact): boolean {
  const isSetting =
    (fact.type === 'assembly' && fact.fact.type === 'rulesSet') ||
    (fact.type === 'part' && fact.part === 'details')
  return isSetting && agenda.some(({ parent }) => parent !== null)
}
