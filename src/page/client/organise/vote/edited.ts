// A vote as its form holds it, and the way from there to what the server takes. Pure functions.

import type { MeetingData, VoteKind } from '../../../../association/data.ts'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import { type KeyPlan, usualLeastBallots, usualTellers } from '../../../../meeting/long/secret/data.ts'
import {
  type DeskData,
  type LongTerms,
  type PlannedQuestion,
  usualTerms,
  type VotePlan,
} from '../../../../meeting/long/data.ts'
import {
  followsLaw,
  isLongPreset,
  type LongPreset,
  type LongPresetName,
  longPresets,
} from '../../../../meeting/long/presets.ts'
import { randomId } from '../../kit/id.ts'
import { blankTerms, rolesOf, withKind, withMethod } from '../../forms/terms/terms.ts'
import { t as deskText } from '../../forms/terms/texts.ts'
import { tidy } from '../../live/prepared.ts'
import type { Draft } from '../../live/protocol.ts'
import { t } from './texts.ts'
import { eveningAfter, instantOf, wallNow, wallTimeOf } from './times.ts'
import type { Group } from '../../../../secretariat/group-data.ts'
import { phaseHas } from '../../../../meeting/voting/phase-kinds.ts'
import { kindOfTerm, type TermName, withoutConflicts } from '../../../../meeting/voting/term-kinds.ts'
import { shortened } from '../../../../edge/text/shortened.ts'
import { isProposedAgainstLaw, leavesLaw } from './majorities.ts'
import { asEntered, electionToStore, withNominations } from './unopposed.ts'

export type Nominations = Required<Pick<PlannedQuestion, 'nominees' | 'struck'>>

export type EditedQuestion = {
  /** Tells the questions apart while they have no item. */
  key: string
  item: number | null
  text: string
  terms: Draft
  nominations: Nominations | null
  isMethodChosen?: true
}

/** Times are wall times in `zone`. */
export type Edited = {
  /** Null until the server has made the vote. */
  id: number | null
  madeAs?: VoteKind
  /** Set in a new vote, until its author chooses who sees the votes. */
  isSecrecyProposed?: boolean
  /** Empty if the questions give it. */
  title: string
  text: string
  zone: string
  /** Null if it opens as soon as it is sent. */
  when: string | null
  until: string
  nominationsUntil: string
  chairs: readonly number[]
  members: readonly number[] | null
  group: number | null
  questions: EditedQuestion[]
  terms: LongTerms
  keys: KeyPlan
  /** The tellers as they are stored. */
  formerTellers: readonly number[]
  rules: Rules
  /** The meeting whose rules a new vote begins with. */
  rulesOf: number | null
  /** A stored vote as it was when the editing began. */
  seen?: Edited
}

const usualDays = 14
export const usualKeys: KeyPlan = { holders: 'server' }
export const tellersKeys: KeyPlan = { holders: 'tellers', tellers: [], threshold: usualTellers.threshold }

export const newQuestion = (): EditedQuestion => ({
  ...{ key: randomId(), item: null, text: '' },
  ...{ terms: blankTerms(), nominations: null },
})

export const newVote = (start: Pick<Edited, 'zone' | 'chairs' | 'rules' | 'rulesOf'>): Edited => ({
  ...start,
  ...{ id: null, title: '', text: '', members: null, group: null, keys: usualKeys },
  ...{ when: null, until: eveningAfter(wallNow(start.zone), usualDays), nominationsUntil: '' },
  terms: { ...usualTerms, ...(start.rules.memberDays && { memberDays: start.rules.memberDays }) },
  formerTellers: [],
  isSecrecyProposed: true,
  questions: [newQuestion()],
})

function questionOf({ item, text, draft, nominees }: PlannedQuestion): EditedQuestion {
  // The server has checked the draft.
  const terms: Draft = { ...blankTerms(), ...(draft as Partial<Draft>) }
  const answers = terms.election?.reopen ? terms.answers.slice(0, -1) : terms.answers
  return {
    ...{ key: randomId(), item, text, terms: { ...terms, answers } },
    nominations: nominees ? { nominees, struck: [] } : null,
  }
}

export const maxTitle = 100

/** A title heads every decision of its vote, so one of several motions must not give it: that motion may be rejected. */
export function titleFrom({ questions, until }: Pick<Edited, 'questions' | 'until'>): string {
  const asked = questions.flatMap(({ terms }) => terms.question.trim() || [])
  if (questions.length === 1 || questions.every(({ terms }) => terms.election))
    return shortened(asked.join(', '), maxTitle)
  const day = Date.parse(until.slice(0, 10))
  const month = new Intl.DateTimeFormat(t.language, { month: 'long', year: 'numeric', timeZone: 'UTC' })
  return asked.length > 0 && day ? t('title.dated', { month: month.format(day) }) : ''
}

export function editedOf(meeting: MeetingData, { plan, rules, opens, until, now, phase }: DeskData): Edited {
  const { id, title, zone, when, chairs, members, group } = meeting
  return {
    title:
      title === titleFrom({ questions: plan.questions.map(questionOf), until: wallTimeOf(until, zone) })
        ? ''
        : title,
    ...{ id, zone, members, group, rules, rulesOf: null, chairs: chairs.map((one) => one.id) },
    ...{ text: plan.text, terms: plan.terms, keys: plan.keys ?? usualKeys },
    formerTellers: plan.keys?.holders === 'tellers' ? plan.keys.tellers : [],
    when: phaseHas(phase, 'isHidden') && Date.parse(opens) <= Date.parse(now) ? null : when,
    until: wallTimeOf(until, zone),
    nominationsUntil: plan.nominationsUntil === null ? '' : wallTimeOf(plan.nominationsUntil, zone),
    questions: plan.questions.length > 0 ? asEntered(plan.questions.map(questionOf), rules) : [newQuestion()],
  }
}

export const hasNominations = ({ questions }: Edited): boolean => questions.some((one) => one.nominations)

/** A stored vote keeps the term with a single election, as it may be a run-off. */
export const offersOneOffice = ({ questions, madeAs, terms }: Edited): boolean =>
  questions.filter((one) => one.terms.election).length > 1 || (!madeAs && terms.oneOffice === true)

/** Nominations need time before the opening. A vote that had none gets a week and a day for tellers to sign, and ends that much later. */
export function withQuestions(edited: Edited, entered: EditedQuestion[]): Edited {
  const questions = entered.map((one) => (isProposedAgainstLaw(edited, one) ? withoutMajority(one) : one))
  const { preset } = edited.terms
  const method = isLongPreset(preset) && longPresets[preset].election?.method
  // The minutes must not cite a preset whose way of counting was changed.
  const differs =
    method &&
    questions.some(({ terms: { election } }) => election && !(election.method === method && election.openTie))
  const isOwn = differs || questions.some((one) => leavesLaw(edited, one))
  const changed = { ...edited, questions, ...(isOwn && { terms: { ...edited.terms, preset: null } }) }
  if (!hasNominations(changed) || hasNominations(edited)) return changed
  if (edited.when !== null) return { ...changed, nominationsUntil: edited.when }
  const nominationsUntil = eveningAfter(wallNow(edited.zone), 7)
  const until = edited.until && eveningAfter(edited.until, 8)
  return { ...changed, when: eveningAfter(nominationsUntil, 1), until, nominationsUntil }
}

/** Applies a preset to each election, and to a question that is still empty. Names that are typed need no nominations. */
function withElections(edited: Edited, preset: NonNullable<LongPreset['election']>): Edited {
  const questions = edited.questions.map((one): EditedQuestion => {
    const asked =
      one.terms.election || one.terms.question ? one.terms : withKind(one.terms, 'election', edited.rules)
    const terms =
      preset.method && asked.election ? withMethod(asked, preset.method, asked.election.seats) : asked
    if (!terms.election) return one
    const fitted = { ...one, terms: { ...terms, election: { ...terms.election, openTie: true } } }
    return one.nominations || terms.answers.some(Boolean)
      ? fitted
      : withNominations(fitted, true, edited.rules)
  })
  const changed = withQuestions(edited, questions)
  const inDays = (days: number): string => eveningAfter(wallNow(edited.zone), days)
  return edited.id === null && hasNominations(changed)
    ? { ...changed, nominationsUntil: inDays(preset.nominationDays), when: inDays(preset.openingDays) }
    : changed
}

/** A board sees its totals, as it would if all replied to one mail. Programs get the preset without that. */
export const withBoardTotals = (terms: LongTerms): LongTerms =>
  terms.preset === 'board' ? withoutConflicts({ ...terms, showsTotals: true }) : terms

/** A law's majority takes the place of an earlier answer. */
const withoutMajority = (one: EditedQuestion): EditedQuestion => ({
  ...one,
  terms: { ...one.terms, majority: null },
})

export function withPreset(before: Edited, name: LongPresetName, board?: Group): Edited {
  const { terms, days, election } = longPresets[name]
  const edited = election ? withElections(before, election) : before
  const until = eveningAfter(edited.when || wallNow(edited.zone), days)
  const { oneOffice } = before.terms
  const changed = {
    ...edited,
    ...(followsLaw(terms) && { questions: edited.questions.map(withoutMajority) }),
    terms: { ...withBoardTotals(terms), ...(oneOffice && { oneOffice }) },
    ...(edited.id === null && { until }),
    ...(terms.names === 'secret' && edited.keys.holders === 'server' && { keys: tellersKeys }),
  }
  return name === 'board' && board?.members.length
    ? { ...changed, members: board.members, group: board.id }
    : changed
}

/** Changed terms are no longer a preset's, and lose what no longer fits. */
export function withTerms(terms: LongTerms, change: Partial<LongTerms>): LongTerms {
  return withoutConflicts({ leastBallots: usualLeastBallots, ...terms, ...change, preset: null })
}

/** Sets one term, or takes it away if the value is undefined. */
export function withTerm(terms: LongTerms, name: TermName, value: boolean | number | undefined): LongTerms {
  return kindOfTerm(name).keepsPreset
    ? withoutConflicts({ ...terms, [name]: value })
    : withTerms(terms, { [name]: value })
}

function plannedOf(question: EditedQuestion, rules: Rules): PlannedQuestion {
  const { item, text, terms, nominations } = question
  const { minutes: _minutes, mode: _mode, answers, ...draft } = tidy(terms)
  const election = electionToStore(question, rules)
  const names = nominations ? [] : answers
  return {
    ...{ item, text, ...nominations },
    draft: {
      ...draft,
      answers: election?.reopen ? [...names, deskText('usual.reopen')] : names,
      roles: rolesOf({ ...terms, answers }),
      ...(election && { election }),
      // The server fills in the members of a group, who can be too many for a request.
      ...(draft.class?.group && { class: { ...draft.class, members: [] } }),
      ...(draft.class?.name.trim() === '' && { class: { ...draft.class, name: deskText('usual.class') } }),
    },
  }
}

/** A teller's code belongs to their place in the list, so a new teller takes the place of the one who has gone. */
function keysOf({ keys, formerTellers }: Edited): KeyPlan {
  if (keys.holders === 'server') return keys
  const added = keys.tellers.filter((id) => !formerTellers.includes(id))
  const inPlace = formerTellers.flatMap((id) => (keys.tellers.includes(id) ? id : added.splice(0, 1)))
  return { ...keys, tellers: [...inPlace, ...added] }
}

export function planOf(edited: Edited): VotePlan {
  const { text, terms, rules, zone, nominationsUntil, questions } = edited
  return {
    text,
    terms: offersOneOffice(edited) ? terms : withTerm(terms, 'oneOffice', undefined),
    majorities: rules.majorities,
    castingVoteOnly: rules.castingVoteOnly === true,
    ...(terms.names === 'secret' && { keys: keysOf(edited) }),
    nominationsUntil: hasNominations(edited) ? instantOf(nominationsUntil, zone) : null,
    questions: questions.map((one) => plannedOf(one, rules)),
  }
}

/** What the association stores of it, as of any meeting. */
type Notice = Pick<Edited, 'title' | 'until' | 'zone' | 'chairs' | 'members' | 'group'> &
  Record<'when' | 'place' | 'call', string>

export const noticeOf = ({
  title,
  when,
  until,
  zone,
  chairs,
  members,
  group,
  questions,
}: Edited): Notice => ({
  title: title.trim() || titleFrom({ questions, until }),
  ...{ until, zone, chairs, members, group, place: '', call: '' },
  when: when ?? wallNow(zone),
})
