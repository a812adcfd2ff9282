// Another officer's version of an item in words, for the question whether to replace it.

import { answersOf, needsSentence } from '../../ballot/terms.ts'
import type { Item } from '../../live/assembly/items.ts'
import { nameIn } from '../../live/assembly/names.ts'
import type { State } from '../../live/state.ts'
import { t } from '../rules/texts.ts'
import { methodKey, termsOf, untilEnded } from '../terms/terms.ts'
import { t as ofDesk } from '../terms/texts.ts'
import type { DraftTerm } from '../../../../meeting/voting/draft-terms.ts'
import type { ShownField } from '../../kit/reconcile.tsx'
import type { Draft } from '../../live/protocol.ts'

const inLines = (...lines: unknown[]): string => lines.filter(Boolean).join('\n')

function electionWords({ election }: Draft): string {
  if (!election) return ''
  const { method, seats, by, unranked, reopen, dropsLast, openTie, leastCast } = election
  return inLines(
    `${ofDesk('form.seats')}: ${t.number(seats)}`,
    ofDesk(methodKey(method, seats, false), { n: seats }),
    by && `${ofDesk('form.by')} ${ofDesk(`form.by.${by}`)}`,
    unranked === 'no-opinion' && `${ofDesk('form.unranked')} ${ofDesk('form.unranked.none')}`,
    reopen && ofDesk('form.reopen'),
    dropsLast && ofDesk('form.dropsLast'),
    openTie && ofDesk('form.openTie'),
    leastCast && 'persons' in leastCast && `${ofDesk('form.leastCast')}: ${t.number(leastCast.persons)}`,
  )
}

export function describeTerms(terms: Draft, state: State): Record<DraftTerm, ShownField> {
  const { question, mode, manner, seal, signers, hallTotals, barred = [], minutes, office = [] } = terms
  const namesOf = (members: readonly number[]): string =>
    t.list(members.map((member) => nameIn(state, member)))
  return {
    question: [ofDesk('form.question'), question],
    ballot: [
      ofDesk(terms.election ? 'form.method' : 'form.kind'),
      inLines(electionWords(terms), answersOf(terms).join(' / ')),
    ],
    majority: [ofDesk('form.majority'), needsSentence(terms, state.assembly?.rules)],
    secrecy: [
      ofDesk('form.manner'),
      inLines(
        manner && manner !== 'declared' ? ofDesk(`manner.${manner}`) : mode && ofDesk(`mode.${mode}`),
        hallTotals === false && ofDesk('manner.byName'),
        seal && ofDesk('form.seal'),
        signers && ofDesk('form.signers'),
      ),
    ],
    barred: [ofDesk('form.barred'), namesOf(barred)],
    class: [ofDesk('form.class'), terms.class && inLines(terms.class.name, namesOf(terms.class.members))],
    minutes: [
      ofDesk('form.time'),
      minutes === untilEnded ? ofDesk('form.untilEnded') : ofDesk('form.minutes', { n: minutes }),
    ],
    office: [ofDesk('form.officeTitle'), inLines(...[office].flat().map((role) => ofDesk(`office.${role}`)))],
  }
}

const voteWords = (item: Item, state: State): string =>
  inLines(...Object.values(describeTerms(termsOf(item, state), state)).map(([, words]) => words))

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
