import { shownTitle } from '../../ballot/shown-title.ts'
import { hasLostToRival, type Item, withText } from '../../live/assembly/items.ts'
import type { MissingPersons, SilentPeople } from '../../live/assembly/protocol.ts'
import type { Command, Draft, Result } from '../../live/protocol.ts'
import { isChair, type State } from '../../live/state.ts'
import { aftermathOf } from './aftermath.ts'
import { agreementOn } from './agreement.ts'
import {
  awaitsElection,
  hasClauses,
  itemAfter,
  itemNow,
  itemWith,
  mayBeHeading,
  nameOf,
  nextClauseOf,
  nextPartOf,
  openAmendments,
  wholesLeft,
} from './order.ts'
import { type Amending, isTieOpen, type Local, type Phase, type Review } from './phase.ts'
import {
  hasOutdatedWords,
  isAdvanceTold,
  isWordedProposal,
  reviewed,
  reviewOf,
  usualWords,
} from './review.ts'
import { blankTerms, termsOf, termsToPut } from '../../forms/terms/terms.ts'
import { type Key, t } from '../../forms/terms/texts.ts'
import { nextTerms, withUnstarted } from './chosen.ts'
import { voidVoteOn } from './void-vote.ts'
import { atVote, starting } from './vote-actions.ts'
import { onlyPrepares } from '../../forms/prepare/who.ts'
import { textBeforeCorrection } from '../../../../meeting/voting/words.ts'
import { withBase } from '../../../../hub/base-stamps.ts'
import { amendedMotion, ancestorsOf, descendantsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { compare } from '../../../../meeting/parts/agenda/standing/comparison.ts'
import { keysOf } from '../../../../meeting/parts/agenda/standing/paragraphs.ts'
import { jointTerms } from './joint.ts'
import { counterMotionsOf, wholeOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { textToAmend, wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { awaitsAnswer } from '../../forms/terms/asked-majority.ts'
import { isLastMinutes } from '../../../../meeting/voting/item-kinds.ts'
import { atDividing, dividing, undoingDivision } from './division.ts'
import { stateChange } from '../../forms/prepare/item-changes.ts'
import { isSecretBallot } from '../../../../meeting/voting/data.ts'
import { officesUnder } from '../../../../meeting/parts/agenda/offices.ts'
import { namesIn } from '../../../../meeting/parts/agenda/on-ballot.ts'
import { freeSeats, hasDeclinedSeat } from '../../live/assembly/candidates.ts'
import { unaskedWinners, type Winner } from './winners.ts'

/** What a button says and does. With none of `give`, `set`, `opens`, `declares`, `reports` and `annuls` it says what is awaited, and cannot be pressed. */
export type Skips = MissingPersons & { silent?: SilentPeople }

export type Action = {
  says: Key
  values?: Record<string, string | number>
  give?: readonly Command[]
  set?: Partial<Local>
  opens?: 'minutes'
  /** Set if it leads to the question on the majority, in the review of `set`. */
  asksMajority?: true
  /** The item whose long vote it announces. */
  reports?: Item
  /** The question whose outcome it asks for. */
  declares?: Draft
  /** The vote that is annulled first, for a reason that `ask` asks for. An item stands for its last vote. */
  annuls?: { poll: number; isMistyped?: true } | { item: number }
  /** Whether the user may let that vote stand instead: some laws give a rejected motion a second vote. */
  mayStand?: boolean
  /** A question that the user has to answer first. `skips` are those without whom the meeting would go on, or null if it cannot name them. */
  ask?: { title: Key; more: Key; yes: Key; also?: string; skips?: Skips | null }
}

/**
 * The main button, the one beside it, and the rarer actions, which are links. `apart` decides at one press, so it has a row
 * of its own, where no step has "Back" or its main button.
 */
export type Actions = {
  main: Action
  beside?: Action | undefined
  apart?: Action | undefined
  links: Action[]
}

const askingMajority = (says: Key, review: Review): Action => ({ says, set: { review }, asksMajority: true })

const toReview = (terms: Draft): Partial<Local> => ({ review: reviewOf(terms) })
const toRound = (state: State, terms: Draft): Partial<Local> => toReview(withUnstarted(state, terms))

/** It asks first if that leaves a motion of which only clauses were put. */
function begin({ agenda }: State, item: Item): Pick<Action, 'give' | 'ask'> {
  const [left] = wholesLeft(agenda, itemNow(agenda), item)
  return {
    give: [{ type: 'goto', item: item.id }],
    ...(left && {
      ask: { title: 'ask.leave', more: 'ask.leaveMore', yes: 'ask.leaveYes', also: nameOf(left) },
    }),
  }
}

/** The question before the meeting goes on from an election that was not held. */
function leavingElection({ agenda }: State): Pick<Action, 'ask'> {
  const now = itemNow(agenda)
  if (!awaitsElection(agenda, now)) return {}
  return {
    ask: { title: 'ask.unelected', more: 'ask.unelectedMore', yes: 'do.skipElection', also: nameOf(now) },
  }
}

/** A side question, which the minutes have under this item, or with null under the one that is under way. */
const anotherQuestion = (item: number | null): Action => ({
  says: 'do.question',
  set: toReview({ ...blankTerms(), item, purpose: 'side' }),
})

function put(state: State, item: Item, { isReworded = false } = {}): Partial<Local> {
  const prepared = termsToPut(item, state)
  const terms = { ...nextTerms(state, item, prepared), ...(isReworded && { question: prepared.question }) }
  return { review: { ...reviewOf(terms), itemsQuestion: prepared.question } }
}

/** A repeat of an item's own words follows that item during its review, as the first vote did. */
function putAgain(state: State, asPut: Draft): Partial<Local> {
  const repeat = withUnstarted(state, asPut)
  const { text: _text, ...terms } = repeat
  const item = itemWith(state.agenda, repeat.item)
  if (!item || repeat.items || (textBeforeCorrection(repeat) ?? '') !== (usualWords(state, item) ?? ''))
    return toReview(repeat)
  return { review: { ...reviewOf(terms), itemsQuestion: termsOf(item, state).question } }
}

/** Whether an item was put to a count, although that does not stand. Hands that were only mistyped are none. */
function wasCounted(state: State, { item, items, purpose }: Draft): boolean {
  const formers = purpose === 'side' ? [] : (items ?? [item]).flatMap((id) => voidVoteOn(state, id) ?? [])
  return formers.some(
    ({ manner, annulled }) =>
      manner !== 'assent' && manner !== 'declared' && !(manner === 'hands' && annulled?.isMistyped),
  )
}

/** Whatever could be put to a count can be declared instead, unless it repeats one. */
function declaring(state: State, review: Review | null | undefined): Action[] {
  if (!review) return []
  const { terms, fault, amendments } = reviewed(state, review, false)
  const isPossible = !fault && (terms.kind ?? 'plain') !== 'plain' && amendments.length === 0
  const wasSlip = state.result?.declared && state.result.annulled
  const repeatsCount = Boolean(terms.repeats) && state.result?.manner !== 'assent' && !wasSlip
  if (!isPossible || repeatsCount || wasCounted(state, terms)) return []
  if (awaitsAnswer(state, terms, 'unopposed')) return [askingMajority('do.declare', review)]
  return [{ says: 'do.declare', declares: terms }]
}

/** The one press for what nobody opposes. It never replaces a secret ballot that somebody has chosen, or passes over a nominee. */
function agreeing(state: State, review: Review | null | undefined, first: readonly Command[] = []): Action[] {
  if (!review || declaring(state, review).length === 0) return []
  const { terms, silent } = reviewed(state, review, false)
  const isSecret = review.terms.mode === 'secret' || review.terms.manner === 'paper'
  const command = agreementOn(state, terms)
  if (!command || isSecret || silent.length > 0) return []
  if (awaitsAnswer(state, terms, 'unopposed')) return [askingMajority('do.agreed', review)]
  return [{ says: review.terms.election ? 'do.unopposed' : 'do.agreed', give: [...first, command] }]
}

/** The count that replaces a declaration. */
function counting(state: State, result: Result): Action[] {
  const { repeat } = aftermathOf(state, result)
  return repeat && result.declared && !result.annulled
    ? [{ says: 'do.holdCount', set: putAgain(state, repeat) }]
    : []
}

/** The first declaration of which a count is demanded, if this page knows its terms. */
export function demandedResult({ declarations, declaredVotes, result, results }: State): Result | null {
  const demanded = declarations.find(({ demandedBy }) => demandedBy.length > 0)
  const known = [result, ...results, ...(declaredVotes ?? [])]
  return (demanded && known.find((one) => one?.id === demanded.poll)) ?? null
}

/** Once a count is demanded, it is the next step. */
function withDemanded(state: State, actions: Actions): Actions {
  const result = demandedResult(state)
  const [count] = result && !isTieOpen(state) ? counting(state, result) : []
  if (!count) return actions
  return {
    ...actions,
    main: count,
    links: [actions.main, ...actions.links.filter(({ says }) => says !== count.says)],
  }
}

/** What can be asked after an item's vote. Only an item that proposes nothing takes further questions as its own. */
const furtherQuestion = (item: Item | undefined): Action =>
  anotherQuestion(
    item?.kind === 'report' || (item?.kind === 'other' && !isWordedProposal(item)) ? item.id : null,
  )

function goOn(state: State, now: Item | undefined): Action {
  const { agenda } = state
  const next = itemAfter(agenda, now)
  if (!next) return { says: 'do.toEnd', set: { isEnding: true } }
  const isAbove = next.id === amendedMotion(now) || (now && next === wholeOf(agenda, now))
  return isAbove ? { says: 'do.toMotion', ...begin(state, next) } : toItem(state, next)
}

const toItem = (state: State, item: Item): Action => ({
  ...(item.kind === 'amendment'
    ? { says: 'do.nextAmendment', values: { item: nameOf(item) } }
    : { says: 'do.next', values: { item: shownTitle(item) } }),
  ...begin(state, item),
})

/** Postponing and withdrawing. If the item is under way, the meeting goes on to the next one. */
function dropping(state: State, item: Item): Action[] {
  if (item.voted) return []
  function commandsFor(next: 'postponed' | 'withdrawn'): Command[] {
    const change = stateChange(item, next)
    const kept = change.keepsRivals ? counterMotionsOf(state.agenda, item) : []
    const gone = descendantsOf(state.agenda, item.id).filter((one) => !kept.includes(one))
    const agenda = state.agenda.filter((one) => !gone.includes(one))
    const onward = item.state === 'now' ? (goOn({ ...state, agenda }, item).give ?? []) : []
    return [{ type: 'item', ...change }, ...onward]
  }
  const ways = [
    ['postponed', 'postpone'],
    ['withdrawn', 'withdraw'],
  ] as const
  return ways
    .filter(([next]) => next !== item.state)
    .map(([next, verb]) => ({
      says: `do.${verb}`,
      values: { item: nameOf(item) },
      give: commandsFor(next),
      ask: { title: `ask.${verb}`, more: 'ask.dropMore', yes: `do.${verb}` },
    }))
}

export const annulling = (annuls: Required<Action>['annuls'], subject: string): Action => ({
  says: 'do.annul',
  values: { subject },
  annuls,
  ask: {
    title: 'poll' in annuls ? 'ask.annul' : 'ask.annulLast',
    more: 'isMistyped' in annuls ? 'ask.annulSlip' : 'ask.annulMore',
    yes: 'do.annul',
  },
})

const annullingOn = ({ agenda }: State, item: Item): Action[] =>
  item.voted && !wholeOf(agenda, item)?.voted ? [annulling({ item: item.id }, nameOf(item))] : []

function putting(state: State, item: Item): Action {
  const ofMotion = hasClauses(state.agenda, item) ? 'do.putWhole' : 'do.put'
  return { says: item.kind === 'amendment' ? 'do.putAmendment' : ofMotion, set: put(state, item) }
}

function amending({ agenda }: State, item: Item): Action {
  const known = Math.max(...agenda.map(({ id }) => id))
  return { says: 'do.amend', set: { amending: { text: textToAmend(agenda, item), mover: '', known } } }
}

/** A later round, such as a run-off, has no other way back once it is cancelled or annulled. */
function repeatingRound(state: State, item: Item): Action[] {
  const former = item.voted && item.kind === 'election' ? voidVoteOn(state, item.id) : undefined
  const repeat = former && aftermathOf(state, former).repeat
  return repeat ? [{ says: 'do.repeat', set: putAgain(state, repeat) }] : []
}

function atItem(state: State, item: Item): Actions {
  const { agenda } = state
  const { kind, voted, text, outcome } = item
  const [next, drop, vote] = [goOn(state, item), dropping(state, item), putting(state, item)]
  const hasLost = hasLostToRival(agenda, item)
  // A choice that nobody has won leaves its rivals open.
  const isStillOpen = kind === 'motion' && outcome?.verdict === 'undecided' && !hasLost
  const [again] = [
    ...repeatingRound(state, item),
    ...(hasDeclinedSeat(item) ? [refill(item, freeSeats(item))] : []),
  ]
  if (voted || hasLost || item.separately)
    return {
      main: again ?? next,
      links: [
        ...(again ? [next] : []),
        ...acceptingAfterAll(item),
        ...(isStillOpen && voted ? [vote] : []),
        ...undoingDivision(state, item),
        furtherQuestion(item),
        ...annullingOn(state, item),
        ...drop,
      ],
    }
  // The report puts the vote's check code into the text.
  if (item.vote && !/([0-9a-f]{4}-){7}/.test(text))
    return { main: { says: 'do.report', reports: item }, links: [next, ...drop] }
  // The chair first has to see the words that its clauses have left of a motion.
  const [apart] = hasClauses(agenda, item) ? [] : agreeing(state, vote.set?.review)
  if (kind === 'report' || kind === 'other') {
    if (item.draft) return { main: vote, apart, links: [next, ...drop] }
    const isUsuallyAgreed = kind === 'report' || isLastMinutes(item.title)
    return { main: next, beside: vote, ...(isUsuallyAgreed && { apart }), links: drop }
  }
  const [amendment] = openAmendments(agenda, item)
  const main = amendment ? toItem(state, amendment) : vote
  const declare = declaring(state, vote.set?.review)
  if (kind !== 'motion') return { main, apart, links: [...declare, anotherQuestion(null), ...drop] }
  const skip: Action = { ...next, says: 'do.skip' }
  if (mayBeHeading(agenda, item) && !amendment)
    return { main, beside: skip, links: [...declare, amending(state, item), anotherQuestion(null), ...drop] }
  return {
    main,
    apart,
    links: [
      ...declare,
      amending(state, item),
      anotherQuestion(null),
      skip,
      ...dividing(state, item),
      ...drop,
    ],
  }
}

function atAmending({ agenda }: State, item: Item, { text, mover, seconder }: Amending): Action {
  const [original, words] = [wordingOf(item), text.trim()]
  return words === original || words === textToAmend(agenda, item)
    ? { says: 'wait.change' }
    : {
        says: 'do.addAmendment',
        give: [{ type: 'amend', item: item.id, text, original, mover, ...(seconder && { seconder }) }],
      }
}

function jointActions(state: State, item: Item | undefined): Action[] {
  return (['motion', 'choice'] as const).flatMap((kind): Action[] => {
    const terms = item && jointTerms(state, item, kind)
    return terms ? [{ says: kind === 'motion' ? 'do.together' : 'do.chooseAmong', set: toReview(terms) }] : []
  })
}

/** An item with parts leads on to them, and its sub-items can be taken in one vote. */
function withSubItems(state: State, item: Item, actions: Actions): Actions {
  const { main, links } = actions
  const joint = jointActions(state, item)
  const isDue = ['do.put', 'do.putWhole', 'wait.candidate'].includes(main.says)
  const part = isDue && nextPartOf(state.agenda, item)
  if (!part) return { ...actions, links: [...joint, ...links] }
  const others = links.filter(({ says }) => !['do.skip', 'do.skipElection', 'do.next'].includes(says))
  const beside: Action | undefined = main.set && { ...main, says: 'do.put' }
  return { main: toItem(state, part), beside, links: [...joint, ...others] }
}

const nominations = ({ id }: Item, closed: boolean): Pick<Action, 'give'> => ({
  give: [{ type: 'item', item: id, closed }],
})

const refill = (item: Item, seats: number): Action => ({
  says: 'do.refill',
  values: { n: seats },
  ...nominations(item, false),
  set: { isResultClosed: true, seats },
})

const refilling = (terms: Draft, seats: number): Draft => ({
  ...terms,
  question: t('usual.refill', { question: terms.question, n: seats }),
  ...(terms.election && { election: { ...terms.election, seats } }),
})

function atNominations(state: State, item: Item, seats: number | null): Actions {
  const terms = nextTerms(state, item, termsToPut(item, state))
  const hasNames = (item.candidates.length > 0 ? namesIn(item) : terms.answers).length > 0
  const set = seats === null ? put(state, item) : toRound(state, refilling(terms, seats))
  const close: Action = item.closed
    ? { says: 'do.put' }
    : { says: 'do.closeNominations', ...nominations(item, true) }
  return {
    main: hasNames ? { ...close, set } : { says: 'wait.candidate' },
    apart: agreeing(state, set.review, close.give)[0],
    links: [
      ...acceptingAfterAll(item),
      ...(item.closed ? [{ says: 'do.reopenNominations', ...nominations(item, false) } as const] : []),
      { ...goOn(state, item), ...leavingElection(state), says: 'do.skipElection' },
      anotherQuestion(null),
      ...dropping(state, item),
    ],
  }
}

/** The offices under an item that one press can elect, each with the commands of its own "Elect unopposed". */
export function unopposedOffices(state: State, heading: Item): Map<Item, readonly Command[]> {
  const unopposed = new Map<Item, readonly Command[]>()
  if (!isChair(state) || isSecretBallot(heading.draft)) return unopposed
  for (const office of officesUnder(state.agenda, heading)) {
    // Where a seat would stay empty, the chair asks for more names.
    const isFull = !office.voted && namesIn(office).length === nextTerms(state, office).election?.seats
    const { apart } = isFull ? atNominations(state, office, null) : {}
    if (apart?.give) unopposed.set(office, apart.give)
  }
  return unopposed
}

/** From their heading, the unopposed offices are elected and the answers of the elected are recorded. */
function withOffices(state: State, heading: Item, actions: Actions): Actions {
  const offices = officesUnder(state.agenda, heading)
  if (offices.length === 0) return actions
  const ticked = [...unopposedOffices(state, heading)].filter(([{ id }]) => !state.unticked?.includes(id))
  const isOver = actions.main.says === 'wait.candidate'
  const [main, ...later] = [
    ...accepting(unaskedWinners(offices)),
    ...offices
      .filter(hasDeclinedSeat)
      .slice(0, 1)
      .map((office) => beginning(state, office)),
    isOver ? goOn(state, heading) : actions.main,
  ]
  const links = [...later, ...actions.links.filter(({ says }) => !isOver || says !== 'do.skipElection')]
  if (ticked.length === 0) return { ...actions, main, links }
  const give = ticked.flatMap(([, commands]) => commands)
  return {
    ...actions,
    main,
    links,
    apart: { says: 'do.unopposedOffices', values: { n: ticked.length }, give },
  }
}

const atOwnStep = (state: State, item: Item, actions: Actions): Actions =>
  withDemanded(state, withOffices(state, item, withSubItems(state, item, actions)))

function atAmended(state: State, { item, text, unworded }: Extract<Phase, { type: 'amended' }>): Actions {
  const give: Command[] = [{ type: 'item', item: item.id, ...withBase({ text }, item) }]
  const ask = { title: 'ask.lacking', more: 'ask.lackingMore', yes: 'ask.lackingYes' } as const
  const values = { n: unworded.length, labels: t.list(unworded.map(({ label }) => label)) }
  const confirm: Action = { says: 'do.confirm', give, ...(unworded.length > 0 && { ask, values }) }
  if (openAmendments(state.agenda, item).length > 0 || nextClauseOf(state.agenda, item) || !isChair(state))
    return { main: confirm, links: [] }
  return {
    main: {
      ...confirm,
      says: 'do.confirmAndPut',
      set: put(state, withText(item, text), { isReworded: true }),
    },
    beside: confirm,
    links: [],
  }
}

function atOvertaken(state: State, phase: Extract<Phase, { type: 'overtaken' }>): Actions {
  const { item, motion, present, clashes, fields, text } = phase
  const fall: Action = {
    says: 'do.fall',
    values: { item: nameOf(item) },
    ask: { title: 'ask.fall', more: 'ask.fallMore', yes: 'do.fall' },
    give: [{ type: 'fall', item: item.id }, ...(goOn(state, item).give ?? [])],
  }
  const links = dropping(state, item)
  // The words that were carried have to be confirmed first.
  if (motion.amended) return { main: { says: 'do.toMotion', ...begin(state, motion) }, beside: fall, links }
  if (compare(present, text).changes.length === 0)
    return { main: { says: 'wait.change' }, beside: fall, links }
  const reword: Command = { type: 'reword', item: item.id, text, original: present }
  const paragraphs = keysOf(present)
  const unchanged = clashes.filter(
    ({ from, to }, n) => keysOf(fields[n] ?? '').join('\n') === paragraphs.slice(from, to).join('\n'),
  )
  const main: Action = { says: 'do.reword', values: { n: unchanged.length }, give: [reword] }
  const ask = { title: 'ask.unworded', more: 'ask.unwordedMore', yes: 'do.reword' } as const
  return { main: unchanged.length > 0 ? { ...main, ask } : main, beside: fall, links }
}

/** A late vote for the last poll would count in this one, so the server lets some seconds pass. */
const isTooSoon = ({ isJustEnded, result }: State, { question, manner }: Draft): boolean =>
  isJustEnded === true &&
  result?.question === question &&
  !result.declared &&
  !(manner === 'hands' && result.annulled?.slipBy !== undefined)

function start(state: State, review: Review): Action {
  const { terms, fault, short, silent, lacksTeller } = reviewed(state, review)
  if (fault) return { says: terms.question === '' ? 'wait.question' : 'wait.form' }
  if (lacksTeller) return { says: 'wait.teller' }
  if (awaitsAnswer(state, terms)) return askingMajority('do.chooseMajority', review)
  if (isTooSoon(state, terms)) return { says: 'wait.repeat' }
  return {
    says: short ? 'do.startShort' : silent.length > 0 ? 'do.startWithout' : 'do.start',
    values: { n: silent.length },
    ...starting(state, terms),
  }
}

/** A warning about votes in advance is passed apart from the main button, so that a second press on that cannot pass it. */
function atReview(state: State, review: Review): Actions {
  const { terms } = reviewed(state, review)
  const main = start(state, review)
  const back: Action = { says: 'do.back', set: { review: null } }
  // Until the amended text is stored, the question still has the old one.
  if (
    state.queue.some(
      ({ command, asks }) => !asks && command.type === 'item' && command.item === terms.item && command.text,
    )
  )
    return { main: { says: 'do.start' }, beside: back, links: [] }
  if (main.asksMajority || !isAdvanceTold(state, terms))
    return { main, beside: back, apart: agreeing(state, review)[0], links: declaring(state, review) }
  const knowingly = starting(state, { ...terms, advanceKnown: true })
  return { main, beside: back, apart: { says: 'do.startAllTheSame', ...knowingly }, links: [] }
}

/** The item's own way to its vote, beside the result of one that does not stand. */
function puttingAnew(state: State, item: Item, result: Result): Action[] {
  if (item.voted || item.amended || voidVoteOn(state, item.id) !== result) return []
  const step = item.kind === 'election' ? atNominations(state, item, null) : atItem(state, item)
  const { main, beside } = withSubItems(state, item, step)
  const vote = [main, beside].find((one) => one?.set?.review)
  return vote ? [{ ...vote, says: 'do.putAnew' }] : []
}

/** Records that all of these accept. */
function accepting(winners: readonly Winner[]): Action[] {
  const [first] = winners
  const give = winners.map(({ item, name }): Command => ({
    type: 'accept',
    item: item.id,
    name,
    accepts: true,
  }))
  return first ? [{ says: 'do.accept', values: { n: winners.length, name: first.name }, give }] : []
}

/** A decline can be taken back while its seat is empty. */
const acceptingAfterAll = (item: Item): Action[] =>
  hasDeclinedSeat(item)
    ? item.candidates.flatMap(({ name, accepts }) => (accepts === false ? accepting([{ item, name }]) : []))
    : []

const acceptingAndOn = (accept: Action, next: Action): Action => ({
  says: 'do.acceptAndNext',
  values: { ...accept.values, ...next.values },
  give: [...(accept.give ?? []), ...(next.give ?? [])],
})

/** Whether `next` leads, without a question, to another office under the same item. */
function isNextOffice({ agenda }: State, office: Item | undefined, next: Action): boolean {
  const following = itemAfter(agenda, office)
  if (!office?.parent || office.state !== 'now' || next.ask) return false
  return following?.kind === 'election' && following.parent === office.parent
}

function atResult(state: State, result: Result): Actions {
  const { tie, runOff, leader, runnersUp, repeat, elected, emptySeats, hasDecided } = aftermathOf(
    state,
    result,
  )
  const annul = result.outcome && !result.annulled ? [annulling({ poll: result.id }, result.question)] : []
  const awaited: Action = { says: tie?.by === 'lot' ? 'wait.lot' : 'wait.tie' }
  if (isTieOpen(state)) return { main: awaited, links: annul }
  const now = itemNow(state.agenda)
  // Two decisions on one question must not both stand. A ballot that decided nothing is simply followed by another.
  const first = hasDecided && {
    ...annul[0],
    mayStand: result.kind === 'motion' && result.outcome?.carried === false,
    ask: { title: 'ask.repeat', more: 'ask.annulMore', yes: 'do.annulAndRepeat' } as const,
  }
  const [count] = counting(state, result)
  const again: Action[] =
    repeat && !hasOutdatedWords(state, result)
      ? [count ?? { ...first, says: 'do.repeat', set: putAgain(state, repeat) }, ...annul]
      : []
  const voted = itemWith(state.agenda, result.item)
  const isOnNow = result.item === now?.id || ancestorsOf(state.agenda, voted).some((one) => one === now)
  // A demanded count of an office is held wherever the meeting is, but what follows from it belongs to that office.
  const isUnfilled = emptySeats > 0 || tie || (!result.outcome && !voted?.voted)
  if (voted?.kind === 'election' && now && voted !== now && isUnfilled && !result.annulled)
    return { main: beginning(state, voted), links: again }
  // A side question, or a vote without a result, leaves the item where it was.
  if (now && (!isOnNow || !result.outcome || result.annulled))
    return {
      main: { says: 'do.backTo', values: { item: shownTitle(now) }, set: { isResultClosed: true } },
      links: [...again, ...puttingAnew(state, now, result)],
    }
  const isBeforeWhole = now !== undefined && result.purpose === 'clause' && result.items !== undefined
  const next = isBeforeWhole ? withSubItems(state, now, atItem(state, now)).main : goOn(state, now)
  const toRunOff: Action[] = runOff
    ? [{ says: 'do.runOff', set: toRound(state, runOff) }]
    : tie
      ? [awaited]
      : []
  const toRefill = emptySeats > 0 && now?.kind === 'election' && !tie ? [refill(now, emptySeats)] : []
  const accept = accepting(
    elected.flatMap(({ name, accepts }) => (voted && accepts === undefined ? { item: voted, name } : [])),
  )
  const pending: Action[] = [
    ...(runnersUp
      ? [
          {
            says: 'do.runnerUp',
            values: { names: t.list(runnersUp.bloc) },
            set: toRound(state, runnersUp),
          } as const,
        ]
      : []),
    ...(leader?.terms
      ? [{ says: 'do.putLeader', values: { name: leader.name }, set: toRound(state, leader.terms) } as const]
      : []),
    ...(leader ? [] : toRunOff),
    ...toRefill,
  ]
  // Whoever takes over a role in this meeting does so before it goes on.
  const isOnePress = pending.length === 0 && !result.office && isNextOffice(state, voted, next)
  const due: Action[] = [
    ...accept.map((one) => (isOnePress ? acceptingAndOn(one, next) : one)),
    ...pending,
    next,
    ...(leader ? toRunOff : []),
  ]
  const [main = next, ...later] = due
  const others = [...again, furtherQuestion(now), ...jointActions(state, now)]
  return { main, links: [...later.filter((one) => one !== awaited), ...others] }
}

const beginning = (state: State, item: Item): Action => ({
  says: 'do.begin',
  values: { item: shownTitle(item) },
  ...begin(state, item),
})

function atPicked(state: State, item: Item): Actions {
  const back: Action = { says: 'do.back', set: { picked: null } }
  const isOff = item.proposed || item.state === 'withdrawn' || item.state === 'postponed'
  const takeUp: Action = { says: 'do.takeUp', give: [{ type: 'item', item: item.id, state: 'planned' }] }
  return {
    main: { ...leavingElection(state), ...beginning(state, item) },
    beside: back,
    links: [...(isOff && !item.voted ? [takeUp] : []), ...dropping(state, item), ...annullingOn(state, item)],
  }
}

/** On another day than the meeting's, at its place, the opening asks first. */
export function opening({ details: { begins, timezone } }: State): Action {
  const open: Action = { says: 'do.open', give: [{ type: 'open' }] }
  const days = new Intl.DateTimeFormat(t.language, {
    dateStyle: 'full',
    ...(timezone && { timeZone: timezone }),
  })
  if (begins === undefined || days.format(begins) === days.format()) return open
  return {
    ...open,
    values: { day: days.format(begins) },
    ask: { title: 'ask.open', more: 'ask.openMore', yes: 'ask.openYes' },
  }
}

/** The opening can be taken back until the first vote. */
export const undoOpening = (state: State): Action | null =>
  isChair(state) && state.meeting?.state === 'open' && !state.poll && !state.result && !state.sitting
    ? {
        says: 'do.unopen',
        give: [{ type: 'unopen' }],
        set: { isPrepared: false },
        ask: { title: 'ask.unopen', more: 'ask.unopenMore', yes: 'do.unopen' },
      }
    : null

export const adjourning: Action = {
  says: 'more.adjourn',
  give: [{ type: 'adjourn' }],
  set: { picked: null },
  ask: { title: 'ask.adjourn', more: 'ask.adjournMore', yes: 'do.adjourn' },
}

export const wasAdjourned = (minutes: number | null): Action => ({
  says: 'silence.yes',
  ...(minutes !== null && { give: [{ type: 'wasadjourned', yes: true, minutes }] }),
})

export const everybodyStayed: Action = { says: 'silence.no', give: [{ type: 'wasadjourned', yes: false }] }

function forChair(state: State, phase: Phase): Actions {
  // An item's terms depend on the earlier votes.
  if ('item' in phase && (state.voidVotes === null || state.nextTerms === null))
    return { main: { says: 'wait.votes' }, links: [] }
  const now = itemNow(state.agenda)
  switch (phase.type) {
    case 'prepare':
      return { main: { says: 'do.toArrival', set: { isPrepared: true } }, links: [] }
    case 'arrival':
      return {
        main: opening(state),
        beside: { says: 'do.back', set: { isPrepared: false } },
        links: [],
      }
    case 'between':
      return state.agenda.length === 0
        ? { main: anotherQuestion(null), links: [goOn(state, now)] }
        : { main: goOn(state, now), links: [anotherQuestion(null)] }
    case 'silent':
      return { main: wasAdjourned(phase.minutes), apart: everybodyStayed, links: [] }
    case 'adjourned':
      return { main: { says: 'do.resume', give: [{ type: 'resume' }], set: { picked: null } }, links: [] }
    case 'item':
    case 'amendment':
      return atOwnStep(state, phase.item, atItem(state, phase.item))
    case 'picked':
      return atPicked(state, phase.item)
    case 'nominations':
      return atOwnStep(state, phase.item, atNominations(state, phase.item, phase.seats))
    case 'amending':
      return {
        main: atAmending(state, phase.item, phase.amending),
        beside: { says: 'do.back', set: { amending: null } },
        links: [],
      }
    case 'dividing':
      return {
        main: atDividing(state, phase.item, phase.dividing),
        beside: { says: 'do.back', set: { dividing: null } },
        links: [],
      }
    case 'amended':
      return atAmended(state, phase)
    case 'overtaken':
      return atOvertaken(state, phase)
    case 'review':
      return atReview(state, phase.review)
    case 'voting':
      return atVote(state, phase.poll)
    case 'result':
      return withDemanded(state, atResult(state, phase.result))
    case 'end':
      return withDemanded(state, {
        main: { says: 'do.finish', give: [{ type: 'finish', advanceKnown: false }] },
        beside:
          now || itemAfter(state.agenda, now) || state.agenda.length === 0 || state.sitting?.isAdjourned
            ? { says: 'do.back', set: { isEnding: false } }
            : undefined,
        links: [],
      })
    case 'finished': {
      const ask = { title: 'ask.reopen', more: 'ask.reopenMore', yes: 'do.reopen' } as const
      const reopen: Action = { says: 'do.reopen', give: [{ type: 'open' }], ask }
      return {
        main: { says: 'do.minutes', opens: 'minutes' },
        links: state.meeting?.state === 'finished' ? [reopen] : [],
      }
    }
  }
}

const ofSecretaries: ReadonlySet<Command['type']> = new Set(['goto', 'item', 'amend', 'accept'])

const isSecretarys = ({ give, set }: Action): boolean =>
  (give ?? set) !== undefined &&
  (give ?? []).every(({ type }) => ofSecretaries.has(type)) &&
  !['review', 'isEnding', 'isPrepared'].some((field) => field in (set ?? {}))

/** A secretary is a member too. */
function ownHand({ floor, you, meeting }: State): Action {
  if (!floor || meeting?.state !== 'open') return { says: 'wait.opening' }
  if (floor.speaker?.user === you?.id) return { says: 'do.finishSpeech', give: [{ type: 'endspeech' }] }
  if (floor.yourPlace !== null) return { says: 'do.lower', give: [{ type: 'lower' }] }
  return floor.open
    ? { says: 'do.raise', give: [{ type: 'raise', kind: 'speak', note: '' }] }
    : { says: 'wait.list' }
}

/** What leads to a vote stays in its place, but cannot be pressed until the items' terms are known. */
function awaitingTerms({ main, beside, apart, links }: Actions): Actions {
  function held(action: Action): Action {
    const { says, values = {}, set, declares, give } = action
    const review = set?.review
    const usesTerms = review
      ? !review.terms.repeats
      : (declares ?? give?.some(({ type }) => type === 'newpoll'))
    return usesTerms ? { says, values } : action
  }
  return {
    main: held(main),
    beside: beside && held(beside),
    apart: apart && held(apart),
    links: links.map(held),
  }
}

/** What the user can do next. The chair leads, so a secretary's ways through the agenda are only links. */
export function actionsOf(state: State, phase: Phase): Actions {
  if (onlyPrepares(state)) return { main: { says: 'wait.prepared' }, links: [] }
  const actions = forChair(state, phase)
  if (isChair(state))
    return state.areTermsOutdated && phase.type !== 'review' ? awaitingTerms(actions) : actions
  const { main, beside, links } = actions
  if (phase.type === 'finished') return { main, links: [] }
  if (phase.type === 'picked' || phase.type === 'amending') return actions
  return { main: ownHand(state), links: [main, ...(beside ? [beside] : []), ...links].filter(isSecretarys) }
}
