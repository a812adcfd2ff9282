// Another officer's version of an item in words, for the question whether to replace it.

import { answersOf, needsSentence, onlySentences } from '../../ballot/terms.ts'
import type { Item } from '../../live/assembly/items.ts'
import { nameIn } from '../../live/assembly/names.ts'
import type { State } from '../../live/state.ts'
import { t } from '../rules/texts.ts'
import { termsOf } from '../terms/terms.ts'
import { t as ofDesk } from '../terms/texts.ts'

function voteWords(item: Item, state: State): string {
  const terms = termsOf(item, state)
  const barred = terms.barred?.map((member) => nameIn(state, member)) ?? []
  return [
    terms.question,
    answersOf(terms).join(' / '),
    terms.mode && ofDesk(`mode.${terms.mode}`),
    needsSentence(terms, state.assembly?.rules),
    ...onlySentences(terms.class && { class: terms.class }),
    barred.length > 0 && `${ofDesk('item.barred', { n: barred.length })}: ${t.list(barred)}`,
  ]
    .filter(Boolean)
    .join('\n')
}

export const describeItem = (item: Item, state: State) =>
  ({
    title: [t('item.title'), item.title],
    kind: [t('item.kind'), t(`kind.${item.kind}`)],
    text: [t('item.text'), item.text],
    background: [t('item.background'), item.background],
    presentWording: [t('item.presentWording'), item.presentWording],
    recommends: [t('item.recommends'), t('recommends', { recommends: item.recommends ?? '' })],
    recommendedBy: [t('item.recommendedBy'), item.recommendedBy],
    recommendedFor: [t('item.recommendedFor'), item.recommendedFor],
    mover: [t('item.mover'), item.mover],
    seconder: [t('item.seconder'), item.seconder],
    before: [t('item.place'), item.label],
    parent: [t('item.parent'), state.agenda.find(({ id }) => id === item.parent)?.title],
    relation: [t('item.relation'), item.relation && t(`relation.${item.relation}`)],
    draft: [t('item.vote'), item.draft && voteWords(item, state)],
  }) as const
