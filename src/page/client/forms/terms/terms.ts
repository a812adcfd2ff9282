import { seatsIn } from '../../../../meeting/voting/item-kinds.ts'
import { defaultMajority } from '../../../../meeting/voting/usual-rules.ts'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Roster } from '../../live/assembly/names.ts'
import type { Election, Mode, Role, Rules } from '../../live/assembly/protocol.ts'
import { type Draft, type Limits, usualLimits } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { t } from './texts.ts'
import { countsShares, moreThanHalf, usesShares } from '../../../../meeting/voting/needed.ts'
import { officeIn, officeUnder } from './office.ts'
import { usualRoles } from '../../../../meeting/voting/answer-roles.ts'
import { termsFor, type TermsSetting, withoutGuesses } from '../../../../meeting/voting/item-terms.ts'
import { shownTitle } from '../../ballot/shown-title.ts'
import { purposeOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { shortened } from '../../../../edge/text/shortened.ts'
import { proposedMajority, proposedMethod } from '../../../../meeting/voting/usual-ballot.ts'

export type Kind = Exclude<Draft['kind'], undefined>

/** What the form of a question needs to know. A vote without a meeting has no hall, and no last result. */
export type FormState = Roster &
  Partial<Pick<State, 'hall' | 'result'>> & {
    assembly: { rules: Rules } | null
    limits: Pick<Limits, 'question' | 'answer' | 'answers' | 'minutes'>
    agenda: readonly { draft?: unknown }[]
  }

/** The longest time there is. With it the chair ends the vote, and no clock does. */
export const untilEnded = usualLimits.minutes
/** A secret ballot needs this long for its papers and its delays. */
export const secretMinutes = 2

const usualAnswers = (): string[] => [t('answer.yes'), t('answer.no'), t('answer.abstain')]

/** A question that nobody has worded yet. */
export const blankTerms = (): Draft => ({
  ...{ question: '', answers: usualAnswers(), minutes: untilEnded },
  ...{ kind: 'motion', mode: 'named', roles: null, majority: null, barred: [], repeats: null },
})

/** The question that an item is put with, until somebody words another. */
export function usualQuestion(item: Item): string {
  const title = shownTitle(item)
  return shortened(item.kind === 'amendment' ? t('usual.amendment', { title }) : title, usualLimits.question)
}

export const termsSettingOf = ({ details: { board } }: Pick<State, 'details'>): TermsSetting =>
  withoutGuesses({ board })

/** An item's question, with defaults for all that was not prepared. */
export function termsOf(
  item: Item,
  state: Pick<State, 'assembly' | 'details'> & Partial<Pick<State, 'agenda'>>,
): Draft {
  const { assembly } = state
  // Only a desk can have written the draft, and the server validates it when the question is put.
  const { purpose: _, ...draft } = (item.draft ?? {}) as Partial<Draft>
  const blank = draft.election ? withoutMode(blankTerms()) : blankTerms()
  // The draft has what the item inherits already, so no items above it are given.
  const known: Draft = { ...blank, ...draft, ...termsFor([], item, termsSettingOf(state)) }
  const terms = { ...known, question: known.question.trim() || usualQuestion(item) }
  // The item's kind may have changed since the draft was written.
  const isOpenKind = item.kind === 'other' || item.kind === 'report'
  const isElection = item.kind === 'election'
  const isFit = isOpenKind || isElection === (terms.kind === 'election')
  const rules = assembly?.rules
  const fitted = isFit
    ? terms
    : withSeats(
        withKind(terms, isElection ? 'election' : 'motion', rules),
        Math.min(seatsIn(item.title), maxNames),
        rules,
      )
  const heading = state.agenda?.find(({ id }) => id === item.parent)?.title ?? ''
  const office = isElection && (officeIn(item.title) ?? officeUnder(heading, item.title))
  return office ? { office, ...fitted } : fitted
}

/** The question that decides an item. A clause gets a yes or a no, whatever was prepared before it became one. */
export function termsToPut(item: Item, state: Pick<State, 'assembly' | 'details' | 'agenda'>): Draft {
  const prepared = termsOf(item, state)
  const purpose = purposeOf(state.agenda, item)
  const isUnfit = purpose === 'clause' && prepared.kind !== 'motion'
  const terms = isUnfit ? withKind(prepared, 'motion', state.assembly?.rules) : prepared
  return { ...terms, item: item.id, ...(purpose && { purpose }) }
}

/** An election has no mode until somebody chooses one. `contested.ts` proposes it meanwhile. */
export const withoutMode = ({ mode: _mode, ...terms }: Draft): Draft => terms

/** Names do not carry over as answers, nor the reverse. */
export function withKind(terms: Draft, kind: Kind, rules: Rules | undefined): Draft {
  const { election: _, office: __, ...rest } = terms
  // Only a motion can be adopted without objection.
  if (rest.manner === 'assent') delete rest.manner
  if (kind === 'election') {
    const kept = rest.mode === 'named' && !rest.manner ? withoutMode(rest) : rest
    const majority = kept.majority ?? proposedMajority(rules)
    return withMethod({ ...kept, kind, answers: [], roles: null, majority }, proposedMethod(rules), 1)
  }
  const keeps = terms.kind !== 'election' && terms.kind !== 'motion' && kind !== 'motion'
  return {
    mode: 'named',
    ...rest,
    kind,
    roles: null,
    answers: keeps ? terms.answers : kind === 'choice' ? [] : usualAnswers(),
  }
}

const withoutUnranked = ({ unranked: _unranked, ...others }: Partial<Election> = {}): Partial<Election> =>
  others

/** A ranked count takes no majority. The one that a single mark has by default stays if there are more marks. */
export function withMethod(terms: Draft, method: Election['method'], seats: number, rules?: Rules): Draft {
  const keepsHalf = terms.election?.method === 'single' && (method === 'limited' || method === 'approval')
  const half = { ...moreThanHalf, ...(measureOf(terms, rules) === 'shares' && ({ by: 'shares' } as const)) }
  return {
    ...terms,
    election: { ...withoutUnranked(terms.election), method, seats },
    ...(keepsHalf &&
      !defaultMajority(rules?.majorities ?? {}, terms) && { majority: terms.majority ?? half }),
    ...(isRanked(method) && { majority: null }),
  }
}

/** Offices that share a method can differ in their seats, and nobody says "up to 1". */
export const methodKey = (
  method: Election['method'],
  seats: number,
  isShared: boolean,
): `method.${Election['method'] | 'perSeat'}` =>
  (isShared || seats === 1) && method === 'limited' ? 'method.perSeat' : `method.${method}`

/** One mark per paper could fill only one seat. */
export function withSeats(terms: Draft, seats: number, rules: Rules | undefined): Draft {
  const { election } = terms
  if (!election) return terms
  return election.method === 'single' && seats > 1
    ? withMethod(terms, 'limited', seats, rules)
    : { ...terms, election: { ...election, seats } }
}

/** With one seat, "One name" asks voters the same as a vote for each seat. Only it has a run-off if nobody gets over half. */
export function withRunOff(terms: Draft, { majorities }: Rules): Draft {
  const { election, majority } = terms
  const chosen = typeof majority === 'string' ? majorities[majority] : majority
  const isOverHalf = chosen && !chosen.atLeast && chosen.need[0] * 2 === chosen.need[1]
  return isOverHalf && election?.method === 'limited' && election.seats === 1
    ? withMethod(terms, 'single', 1)
    : terms
}

/** What an election counts where no majority says so; undefined if one does, or the meeting has no shares. */
export function measureOf({ election, majority }: Draft, rules: Rules | undefined): Election['by'] {
  if (
    !election ||
    !rules ||
    majority ||
    defaultMajority(rules.majorities, { election }) ||
    !usesShares(rules)
  )
    return undefined
  return election.by ?? (countsShares(rules.majorities['ordinary']) ? 'shares' : 'heads')
}

/** An election as it is put: with only those terms that the form shows for its method, and that differ from the usual. */
export function electionOf(terms: Draft, rules: Rules | undefined): Election | undefined {
  if (!terms.election) return undefined
  const { by: chosen, reopen, dropsLast, openTie, ...plain } = terms.election
  const election = {
    ...plain,
    ...(reopen && plain.method !== 'each' && { reopen }),
    ...(dropsLast && plain.method === 'single' && { dropsLast }),
    ...(openTie && { openTie }),
  }
  const by = measureOf(terms, rules)
  return by && (chosen || by === 'shares') ? { ...election, by } : election
}

export function rolesOf({ kind, answers, roles }: Draft): Role[] | null {
  if (kind !== 'motion') return null
  return roles?.length === answers.length ? roles : usualRoles(answers)
}

/** Only a secret ballot has a box that can be sealed. */
export function withMode(terms: Draft, mode: Mode): Draft {
  const { seal: _seal, signers: _signers, ...open } = terms
  return mode === 'secret'
    ? { ...terms, mode, minutes: Math.max(secretMinutes, terms.minutes) }
    : { ...open, mode }
}

export type Together = 'bloc' | 'acclamation'
