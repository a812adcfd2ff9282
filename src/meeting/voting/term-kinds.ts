// Each term of a long vote, with its limits, its conflicts and its words. The schema, the form, the ballot, the mail and
// the minutes all read this table, and say the terms in its order. Pages import this file.

import { groupLimits } from '../../secretariat/group-data.ts'
import type minutes from '../../texts/en/minutes.json'
import type form from '../../texts/en/organise-vote.json'
import type participation from '../../texts/en/participation.json'
import type mail from '../../texts/en/post.json'
import type ballot from '../../texts/en/voter.json'
import type { LongTerms } from '../long/data.ts'
import type { ElectionFault } from '../long/secret/data.ts'

export type TermName = keyof LongTerms

/** Terms of one topic are said together. Those about the `end` stand beside the deadline. */
export type TermTopic = 'voting' | 'end' | 'eligibility' | 'nominations'

/** The key of a message that is said if the term is set, or a function that chooses one. It gets the term's value as `n`, `days` or `name`. */
export type Sentence<Key> = Key | ((terms: LongTerms) => Key | null)

/** The keys of each reader's catalogue. A `shared` sentence is the same wherever it is said. */
export type SentenceKeys = {
  form: keyof typeof form
  ballot: keyof typeof ballot
  mail: keyof typeof mail
  shared: keyof typeof participation
}
export type TermSentences = { readonly [Reader in keyof SentenceKeys]?: Sentence<SentenceKeys[Reader]> }

/**
 * A case in which the form neither offers nor keeps a term. A program that sends it is told that the term is `invalid`, or
 * gets the `refusal` of a secret vote. Where a release has accepted it, the term is `dropped` or `ignored`.
 */
type Conflict = Readonly<{
  when: (terms: LongTerms) => boolean
  answer: 'invalid' | 'dropped' | 'ignored' | { refusal: ElectionFault }
  /** The field that is called invalid, if it is not the term itself. */
  field?: TermName
}>

type TermKind = TermSentences &
  Readonly<{
    /** `voting` if it is left out. */
    topic?: TermTopic
    limits?: Readonly<{ min: number; max: number }>
    conflicts?: readonly Conflict[]
    /** The label of its checkbox in the form. */
    tick?: keyof typeof form
    /** Set if no preset's law or rules depend on it. */
    keepsPreset?: true
    /** Without `text` the row has the term's value. Signed minutes keep their words, so a new term says nothing unless it is set. */
    minutes?: Readonly<{ row: number; label: keyof typeof minutes; text?: Sentence<keyof typeof minutes> }>
    /** Leaves it out of the minutes' facts. */
    isUnsealed?: true
  }>

const isSecret = ({ names }: LongTerms): boolean => names === 'secret'
const membershipDays = { min: 1, max: groupLimits.days }

export const termKinds = {
  preset: { minutes: { row: 1, label: 'long.preset' } },
  // Each question states its own majority.
  majority: {},
  isFinal: {
    tick: 'terms.final',
    form: ({ isFinal }) => (isFinal ? 'said.final' : 'said.changeable'),
    ballot: ({ isFinal }) => (isFinal ? 'terms.final' : 'terms.changeable'),
    mail: ({ isFinal }) => (isFinal ? 'final' : 'changeable'),
    minutes: {
      row: 5,
      label: 'long.castVote',
      text: ({ isFinal }) => (isFinal ? 'long.final' : 'long.changeable'),
    },
  },
  endsWhenDecided: {
    topic: 'end',
    conflicts: [
      { when: ({ isFinal }) => !isFinal, answer: 'invalid' },
      // An early end would give the result away.
      { when: ({ holdDays }) => holdDays !== undefined, answer: 'invalid', field: 'holdDays' },
      { when: isSecret, answer: { refusal: 'secretEndsEarly' } },
    ],
    form: 'said.endsWhenDecided',
    ballot: 'terms.decided',
    mail: 'endsEarly',
    minutes: {
      row: 6,
      label: 'long.end',
      text: ({ endsWhenDecided, endsWhenAllVoted }) => {
        if (endsWhenDecided) return 'long.endsEarly'
        return endsWhenAllVoted ? null : 'long.endsOnTime'
      },
    },
  },
  endsWhenAllVoted: {
    topic: 'end',
    conflicts: [
      // A program that changes the other terms of a stored plan sends this one back unread.
      { when: (terms) => !terms.isFinal || terms.endsWhenDecided || isSecret(terms), answer: 'dropped' },
    ],
    tick: 'terms.endsWhenAllVoted',
    keepsPreset: true,
    form: 'said.endsWhenAllVoted',
    ballot: 'terms.allVoted',
    mail: 'endsWithAll',
    minutes: { row: 6, label: 'long.end', text: 'long.endsWithAll' },
  },
  names: {
    form: ({ names }) => `said.${names}`,
    ballot: ({ names }) => `terms.${names}`,
    mail: (terms) => (isSecret(terms) ? 'secret' : null),
    minutes: { row: 10, label: 'long.names', text: ({ names }) => `long.names.${names}` },
  },
  byPost: {
    // Any other vote takes answers on paper anyway.
    conflicts: [{ when: (terms) => !isSecret(terms), answer: 'dropped' }],
    tick: 'terms.byPost',
    keepsPreset: true,
    form: 'said.byPost',
    ballot: 'terms.byPost',
    mail: 'byPost',
    minutes: { row: 7, label: 'long.post', text: 'long.byPost' },
  },
  leastBallots: {
    limits: { min: 1, max: 1_000_000 },
    conflicts: [{ when: (terms) => !isSecret(terms), answer: 'invalid' }],
    form: ({ leastBallots, byPost }) =>
      leastBallots ? (byPost ? 'said.leastOnline' : 'said.leastBallots') : null,
    ballot: ({ leastBallots, byPost }) =>
      leastBallots ? (byPost ? 'terms.leastOnline' : 'terms.leastBallots') : null,
    minutes: { row: 9, label: 'long.leastBallots' },
  },
  hasComments: {
    tick: 'terms.hasComments',
    keepsPreset: true,
    form: 'said.hasComments',
    mail: 'comments.ask',
    isUnsealed: true,
  },
  sharesMayTell: {
    conflicts: [{ when: ({ names }) => names !== 'totals', answer: 'ignored' }],
    tick: 'terms.sharesMayTell',
    isUnsealed: true,
  },
  showsTotals: {
    conflicts: [
      // Running totals beside the list of who has voted would show each answer.
      { when: ({ names }) => names === 'totals', answer: 'dropped' },
      { when: isSecret, answer: { refusal: 'secretShowsTotals' } },
    ],
    tick: 'terms.showsTotals',
    form: 'said.showsTotals',
    ballot: 'terms.running',
    shared: (terms): 'countsEarly' | null =>
      mayCountOnceDecided(terms) && !terms.endsWhenDecided ? 'countsEarly' : null,
    minutes: {
      row: 11,
      label: 'long.interim',
      text: ({ showsTotals }) => (showsTotals ? 'long.showsTotals' : 'long.hidesTotals'),
    },
  },
  memberDays: {
    topic: 'eligibility',
    limits: membershipDays,
    shared: 'only.memberDays',
    minutes: { row: 2, label: 'memberDays', text: 'rule.memberDays' },
  },
  standingDays: {
    topic: 'eligibility',
    limits: membershipDays,
    shared: 'only.standingDays',
    minutes: { row: 3, label: 'standingDays', text: 'rule.memberDays' },
  },
  standingGroup: {
    topic: 'eligibility',
    shared: 'only.standingGroup',
    minutes: { row: 4, label: 'standingGroup' },
  },
  // Pages and minutes word it as they word a question's quorum.
  turnout: { minutes: { row: 8, label: 'long.leastTurnout' } },
  paperDays: {
    limits: { min: 1, max: 30 },
    conflicts: [{ when: isSecret, answer: 'invalid' }],
    keepsPreset: true,
    shared: 'paperDays',
    minutes: { row: 7, label: 'long.paperWait', text: 'long.paperDays' },
  },
  holdDays: {
    limits: { min: 1, max: 60 },
    shared: 'holdDays',
    minutes: { row: 12, label: 'long.announcement', text: 'long.holdDays' },
  },
  oneOffice: {
    keepsPreset: true,
    form: 'said.oneOffice',
    ballot: 'terms.oneOffice',
    mail: 'oneOffice',
    minutes: { row: 13, label: 'long.offices', text: 'long.oneOffice' },
  },
  needsProposer: {
    topic: 'nominations',
    tick: 'terms.needsProposer',
    shared: ({ needsProposer, seconders }) => (needsProposer && !seconders ? 'rule.proposer' : null),
  },
  seconders: {
    topic: 'nominations',
    limits: { min: 0, max: 50 },
    shared: ({ needsProposer, seconders }) => {
      if (!seconders) return null
      return needsProposer ? 'rule.backers' : 'rule.seconders'
    },
  },
  acceptDays: { topic: 'nominations', limits: { min: 0, max: 30 }, shared: 'rule.acceptDays' },
  hidesStatements: { topic: 'nominations', tick: 'terms.hidesStatements', shared: 'rule.hidden' },
} satisfies Record<TermName, TermKind>

export const kindOfTerm = (name: TermName): TermKind => termKinds[name]

export const termNames = Object.keys(termKinds) as TermName[]

export const termsAbout = (...topics: TermTopic[]): TermName[] =>
  termNames.filter((name) => topics.includes(kindOfTerm(name).topic ?? 'voting'))

const conflictsOf = (terms: LongTerms, name: TermName): Conflict[] =>
  kindOfTerm(name).conflicts?.filter(({ when }) => when(terms)) ?? []

/** Whether the other terms let this one be set. */
export const allowsTerm = (terms: LongTerms, name: TermName): boolean => conflictsOf(terms, name).length === 0

/** Whether an officer who sees the totals can end the vote while votes are missing. */
export const mayCountOnceDecided = (terms: LongTerms): boolean =>
  terms.showsTotals && allowsTerm(terms, 'showsTotals') && allowsTerm(terms, 'endsWhenDecided')

/** The conflicts of the terms that are set. */
export const conflictsIn = (terms: LongTerms): (Conflict & { name: TermName })[] =>
  termNames.flatMap((name) => (terms[name] ? conflictsOf(terms, name).map((one) => ({ ...one, name })) : []))

/** Turns the terms of these conflicts off. */
export function withoutConflicts(terms: LongTerms, conflicts = conflictsIn(terms)): LongTerms {
  const kept = Object.entries(terms).flatMap(([key, value]): [string, unknown][] => {
    if (conflicts.every(({ name }) => name !== key)) return [[key, value]]
    return value === true ? [[key, false]] : []
  })
  return Object.fromEntries(kept) as LongTerms
}
