// Records what an item's next terms depend on, and its votes do not show. It is in no minutes.

import { isDeepStrictEqual } from 'node:util'
import type { ChosenElection, Terms } from '../../assembly/terms.ts'
import type { QuestionTerms, Rules } from '../../assembly/data.ts'
import type { Assembly } from '../../model/assembly.ts'
import type { QuestionDraft } from '../../model/question.ts'
import { type Chosen, chosenIn, namesOf, type TermName } from '../../voting/chosen-terms.ts'
import { seatsIn } from '../../voting/item-kinds.ts'
import { termsFor, withoutGuesses } from '../../voting/item-terms.ts'
import { proposedMajority, proposedMethod } from '../../voting/usual-ballot.ts'
import { itemOf } from './items.ts'
import type { ActOnItem, Agenda, Item, NumberedAct } from './types.ts'
import { maxMinutes } from '../../voting/poll-fields.ts'

export type TermsAct = NumberedAct &
  (
    | { type: 'termsEdited'; terms: TermName[] }
    | { type: 'laterRound' }
    | ({ type: 'electionChosen' } & ChosenElection)
  )

export type Prepared = Readonly<{ agenda: Agenda; rules: Rules; board?: readonly number[] | undefined }>

/** An item's prepared terms, with the defaults that a form would store. So storing those is no edit. */
export function preparedTerms({ agenda, rules, board }: Prepared, item: Item): Chosen {
  const draft: Partial<Terms> = { ...item.draft, ...termsFor(agenda, item, withoutGuesses({ board })) }
  // A draft is stored unchecked.
  const terms = { minutes: maxMinutes, ...draft, barred: Array.isArray(draft.barred) ? draft.barred : [] }
  if (item.kind !== 'election') return chosenIn({ mode: 'named', ...terms })
  const election = { method: proposedMethod(rules), seats: seatsIn(item.title) }
  return chosenIn({ election, majority: proposedMajority(rules), ...terms })
}

function editedTerms(before: Prepared, after: Prepared, item: Item): TermName[] {
  const known = itemOf(before.agenda, item.id)
  if (!known) return []
  const [was, is] = [preparedTerms(before, known), preparedTerms(after, item)]
  const isReworded = known.title !== item.title || known.text !== item.text
  return namesOf(is).filter(
    (name) => !isDeepStrictEqual(was[name], is[name]) || (name === 'question' && isReworded),
  )
}

/** Notes that these terms of an item are as its draft has them again, whatever was chosen for its votes. */
export function editOf({ questions }: Assembly, item: number, terms: TermName[]): ActOnItem[] {
  const act: TermsAct = { type: 'termsEdited', number: questions.size, terms }
  return terms.length > 0 ? [{ item, member: null, act }] : []
}

/** The terms that a change of the agenda edits, also where they are inherited. */
export function editsOfTerms(assembly: Assembly, agenda: Agenda): ActOnItem[] {
  const { rules, parts } = assembly
  const before = { agenda: parts.agenda, rules, board: parts.details.board }
  return agenda.flatMap((item) => editOf(assembly, item.id, editedTerms(before, { ...before, agenda }, item)))
}

function actOfPutting(
  { parts }: Assembly,
  { number, item, repeats, election, bloc }: QuestionTerms,
  { chosenElection }: QuestionDraft,
): TermsAct | undefined {
  const replaces = parts.declared.some(({ poll, declared }) => poll === repeats && declared)
  const follows = itemOf(parts.agenda, item ?? null)?.voted && (repeats ?? election ?? bloc)
  if (follows && !replaces) return { type: 'laterRound', number }
  return chosenElection && { type: 'electionChosen', number, ...chosenElection }
}

/** Notes that a question is a later round, such as a run-off, or an election that was fitted to its few names. */
export function noteOnPutting(
  assembly: Assembly,
  terms: QuestionTerms,
  draft: QuestionDraft,
): ActOnItem | null {
  const act = actOfPutting(assembly, terms, draft)
  return act && terms.item !== undefined ? { item: terms.item, member: null, act } : null
}
