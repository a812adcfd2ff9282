import { namesIn } from '../../../../meeting/parts/agenda/on-ballot.ts'
import { isSecretBallot } from '../../../../meeting/voting/data.ts'
import { isUncontested, onEachName } from '../../../../meeting/voting/uncontested.ts'
import { majorityFor, quorumFor } from '../../../../meeting/voting/needed.ts'
import type { Item } from '../../live/assembly/items.ts'
import { byLastName } from '../../../../meeting/model/last-name.ts'
import { type Fault, faultOf, tidy } from '../../live/prepared.ts'
import type { Draft, Result } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { hasClauses, itemWith, openAmendments } from './order.ts'
import type { Review } from './phase.ts'
import type { Together } from '../../forms/terms/terms.ts'
import { blankTerms, electionOf, rolesOf, withMode } from '../../forms/terms/terms.ts'
import { hasFewDevices, proposedTerms } from '../../forms/terms/contested.ts'
import { t } from '../../forms/terms/texts.ts'
import {
  proposedText,
  textBeforeCorrection,
  withCorrection,
  wordsIn,
} from '../../../../meeting/voting/words.ts'
import { withItems } from './joint.ts'
import { voidVoteOn } from './void-vote.ts'
import { titleOf, wordsOfWhole } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { answerIn, withAnswer } from '../../forms/terms/asked-majority.ts'
import { offersNo } from '../../forms/terms/proposed-ballot.ts'

/** A question as it would start now, and what the chair should know first. */
export type Reviewed = {
  terms: Draft
  /** The terms of the form, with the mode that is proposed for them. */
  proposed: Draft
  fault: Fault | null
  /** How many count towards the quorum and how many this question needs, if they are too few. */
  short: { here: number; needed: number } | null
  /** The nominees who would be left off the ballot because they have not answered. */
  silent: Item['candidates']
  /** Whether a single mark would elect each name, with no way to say no. */
  isUnopposed: boolean
  asksEach: boolean
  /** The number of names, if there is a seat for each; otherwise 0. They can then be elected `together`. */
  uncontested: number
  together: Together | undefined
  /** The seats that stay empty for lack of names. */
  unfilled: number
  /** The amendments that would lapse with the vote on their motion. */
  amendments: Item[]
  lacksTeller: boolean
  /** Whether a secret ballot seems to have too few voters with a device. */
  lacksDevices: boolean
  /** Set if too few for a secret would vote on paper. `names` are theirs, if the desk knows them. */
  few: { names?: readonly string[] } | null
}

function shortOf(state: State, terms: Draft): Reviewed['short'] {
  const { assembly, refusals } = state
  const { kind = 'plain', majority: chosen = null } = terms
  if (!assembly || kind === 'plain') return null
  // The desk does not know who of a class is there, or whose votes in advance are left out. It goes by the server's refusal.
  const refused = refusals.findLast(({ code }) => code?.startsWith('noQuorum'))
  if (refused && (terms.class || isAdvanceTold(state, terms)))
    return { here: Number(refused.values?.['here'] ?? 0), needed: Number(refused.values?.['needed'] ?? 0) }
  if (terms.class) return null
  const majority = majorityFor(assembly.rules, { ...terms, kind, majority: chosen })
  const here = assembly.present + (assembly.presentAlone ? 0 : assembly.represented) + (assembly.advance ?? 0)
  const { needed, quorate } = quorumFor(majority ?? null, assembly, here)
  return quorate ? null : { here, needed }
}

/** Among fewer people than this, the totals of their papers may tell how each has voted. */
const isFew = (people: number): boolean => people > 0 && people < 5

/** The desk knows who is checked in, but not which of them cast a vote. So it also goes by the server's refusal. */
function fewOf({ assembly, hall, refusals }: State, { mode, manner }: Draft): Reviewed['few'] {
  if (manner ? manner !== 'paper' : mode !== 'secret') return null
  if (manner && isFew(assembly?.present ?? 0)) return {}
  if (!manner && hall.hall?.few) return { names: hall.hall.few }
  return refusals.some(({ code }) => code === 'fewOnPaper') ? {} : null
}

/**
 * Whether these terms repeat a secret vote or put its item anew, so that the two results could be subtracted. A run-off asks something else, and a vote that was
 * stopped has published nothing.
 */
export function isSecretAgain(state: State, { repeats, answers, item, purpose }: Draft): boolean {
  const isAnew = !repeats && purpose !== 'side'
  const former = isAnew ? voidVoteOn(state, item) : state.result?.id === repeats && state.result
  return Boolean(former && isSecretBallot(former) && former.tally?.length === answers.length)
}

/** Whether the server has told the chair what this very question would do to the votes in advance. */
export function isAdvanceTold({ refusals }: State, terms: Draft): boolean {
  const gist = ({
    item,
    question,
    answers,
    mode,
    manner,
    election,
    bloc,
    majority,
    barred,
    text,
    correction,
    wordings,
  }: Draft): string =>
    JSON.stringify([
      item,
      question,
      answers.toSorted(),
      mode,
      manner,
      election,
      bloc,
      majority,
      barred,
      text,
      correction,
      wordings,
    ])
  return refusals.some(
    ({ code, command }) =>
      code?.startsWith('advance') && command?.type === 'newpoll' && gist(command) === gist(terms),
  )
}

/** The review of these terms. The form holds a bloc as the election that it is. */
export function reviewOf({ bloc, wordings, ...terms }: Draft): Review {
  const majority = answerIn(terms)
  if (wordings) {
    const byAnswer = Object.fromEntries(terms.answers.map((answer, n) => [answer, wordings[n] ?? '']))
    return { terms, majority, wordings: byAnswer }
  }
  if (terms.correction)
    return { terms: { ...terms, ...wordsIn({ text: textBeforeCorrection(terms) }) }, majority }
  if (!bloc) return { terms, majority }
  const { manner, ...rest } = terms
  const election = { method: 'each', seats: bloc.length } as const
  return {
    terms: {
      ...(manner === 'assent' ? rest : terms),
      kind: 'election',
      answers: bloc,
      roles: null,
      election,
    },
    together: manner === 'assent' ? 'acclamation' : 'bloc',
  }
}

/** An election as one motion on all its names. */
function asBloc(listing: Draft, together: Together, { assembly }: State): Draft {
  const { election, answers, ...terms } = listing
  if (election?.by && assembly)
    terms.majority ??=
      majorityFor(assembly.rules, {
        ...terms,
        kind: 'election',
        majority: null,
        election: onEachName(election),
      }) ?? null
  const motion = { ...terms, kind: 'motion', answers: blankTerms().answers, bloc: answers } as const
  return together === 'bloc' ? motion : { ...withMode(motion, 'named'), manner: 'assent' }
}

/** A proposal from the floor comes as a topic. If it is put, its text is the motion. */
export const isWordedProposal = ({ kind, mover, text }: Item): boolean =>
  kind === 'other' && mover !== '' && text !== ''

/** The words with which an item is put, unless the chair edits those of a motion with clauses. */
export function usualWords({ agenda }: State, item: Item | undefined): string | undefined {
  if (item && isWordedProposal(item)) return item.text
  return item && hasClauses(agenda, item) ? wordsOfWhole(agenda, item) : proposedText(item)
}

/** Whether an item has a prepared question or answers, and its first vote has put others. A run-off has its own. */
function differsFromPrepared({ draft }: Item, result: Result): boolean {
  const { question, answers } = tidy({ ...blankTerms(), answers: [], ...(draft as Partial<Draft> | null) })
  const asked = result.correction ? t('words.corrected', { question }) : question
  const hasOtherQuestion = question !== '' && asked !== result.question
  const hasOtherAnswers =
    result.kind === 'choice' &&
    answers.length > 0 &&
    JSON.stringify(answers) !== JSON.stringify(result.answers)
  return !result.repeats && (hasOtherQuestion || hasOtherAnswers)
}

/** Whether an item has candidates, and its first ballot had others. A later ballot cannot be put anew, so its repeat stays. */
function differsFromCandidates(item: Item, { bloc, election, answers, repeats }: Result): boolean {
  if (repeats || item.voted || item.candidates.length === 0) return false
  const put = bloc ?? (election?.reopen ? answers.slice(0, -1) : answers)
  const names = namesIn(item)
  return put.length !== names.length || names.some((name) => !put.includes(name))
}

/** Whether a vote that does not stand has put other words or names than its item has now, as after an officer's edit. */
export function hasOutdatedWords(state: State, result: Result): boolean {
  const [put] = result.subjects ?? []
  const item = itemWith(state.agenda, put?.id ?? result.item)
  if (!item || result.items || (result.outcome && !result.annulled)) return false
  if (result.election || result.bloc) return differsFromCandidates(item, result)
  if (!put) return false
  const hasOtherText =
    result.kind === 'motion' && (textBeforeCorrection(result) ?? '') !== (usualWords(state, item) ?? '')
  return put.title !== titleOf(item) || hasOtherText || differsFromPrepared(item, result)
}

/** Tells the server that the chair has confirmed these words, after clauses or amendments. */
export const wordedByChair = ({ agenda }: State, item: Item | undefined): Pick<Draft, 'isWorded'> =>
  item?.kind === 'motion' && (hasClauses(agenda, item) || item.original !== undefined)
    ? { isWorded: true }
    : {}

/** The terms with the words that they put. A side question has none but its own. */
function withWords(
  { text, correction, ...terms }: Draft,
  usual: string | undefined,
  typed: Review['wordings'] = {},
): Draft {
  if (terms.purpose === 'side') return terms
  if (terms.kind === 'motion') {
    const words = withCorrection(text?.trim() || usual, correction?.trim())
    // A phone folds the text, and with it the correction. A repeat has this question already.
    const question =
      words.correction && !terms.repeats ? t('words.corrected', { question: terms.question }) : terms.question
    return { ...terms, ...words, question }
  }
  const byAnswer = new Map(Object.entries(typed))
  const wordings = terms.answers.map((answer) => byAnswer.get(answer)?.trim() ?? '')
  return terms.kind === 'choice' && wordings.some(Boolean) ? { ...terms, wordings } : terms
}

/** The form can turn the button's question into an election or a plain poll, which have no purpose, or into a choice of wordings. */
function withPurpose({ purpose, ...terms }: Draft): Draft {
  if (!purpose || terms.kind === 'election' || terms.kind === 'plain') return terms
  if (terms.wordings) return { ...terms, purpose: 'choice' }
  return { ...terms, purpose: purpose === 'choice' ? 'motion' : purpose }
}

/** A ballot has its names in the order of the alphabet. En bloc or without a ballot they stay as nominated, since that may be the order of their offices. */
export function reviewed(
  state: State,
  { terms: given, fewAgree, ...review }: Review,
  hasBallot = true,
): Reviewed {
  const item = itemWith(state.agenda, given.item)
  const tidied = withPurpose(
    given.items
      ? withItems(state, tidy(given), given.items)
      : withWords(tidy(given), usualWords(state, item), review.wordings),
  )
  const isFirst = tidied.election !== undefined && !tidied.repeats
  const listed = isFirst && item && item.candidates.length > 0 ? item : null
  const names = listed ? namesIn(listed) : tidied.answers
  const answers = isFirst && hasBallot && !review.together ? names.toSorted(byLastName) : names
  const election = electionOf(tidied, state.assembly?.rules)
  const seats = Math.max(1, Math.min(election?.seats ?? 1, answers.length))
  const hasNoContest = election !== undefined && isUncontested({ ...election, seats }, answers)
  // A motion that elects them together would lose the election's least number of votes.
  const mayBeTogether = hasNoContest && !election.leastCast
  // One name is no bloc.
  const together = mayBeTogether && (seats > 1 || review.together !== 'bloc') ? review.together : undefined
  const isUnopposed = hasNoContest && election.method !== 'each' && !together
  // Votes in advance on a prepared election were given as yes or no.
  const rules = state.assembly?.rules
  const asksEach = review.asksEach ?? (Boolean(rules?.advance && item?.draft) || offersNo(tidied, rules))
  const listing: Draft = {
    ...proposedTerms(tidied, item, state),
    answers: election?.reopen && answers.length > 0 ? [...answers, t('usual.reopen')] : answers,
    ...(election && {
      election: isUnopposed && asksEach ? onEachName({ ...election, seats }) : { ...election, seats },
    }),
  }
  const asked = withAnswer(state, together ? asBloc(listing, together, state) : listing, review.majority)
  if (asked.class?.name.trim() === '') asked.class = { ...asked.class, name: t('usual.class') }
  const short = shortOf(state, asked)
  // By name, each vote would be a roll call of those without a phone.
  const inHall = Boolean(state.hall.hall?.onPaper) && { hallTotals: asked.hallTotals ?? true }
  const few = fewOf(state, asked)
  const hasTeller = state.offices.some(({ role, user }) => role === 'teller' && state.people.has(user))
  return {
    terms: {
      ...asked,
      ...inHall,
      ...wordedByChair(state, item),
      ...(isFirst && hasNoContest && { chosenElection: { election, majority: tidied.majority ?? null } }),
      roles: rolesOf(asked),
      anyway: short !== null,
      ...(few && fewAgree && { fewAgree }),
    },
    proposed: proposedTerms(given, item, state),
    // Without a ticked item, there is nothing to ask.
    fault: given.items?.length === 0 ? { type: 'question' } : faultOf(listing, state.limits),
    ...{ short, isUnopposed, asksEach, few, together },
    uncontested: mayBeTogether ? seats : 0,
    silent: listed?.candidates.filter(({ stands }) => !stands) ?? [],
    unfilled: election ? election.seats - seats : 0,
    amendments: item && !item.voted ? openAmendments(state.agenda, item) : [],
    lacksDevices: asked.mode === 'secret' && hasFewDevices(asked, state),
    lacksTeller: asked.mode === 'secret' && asked.seal !== undefined && !hasTeller,
  }
}
