// Terms that a vote without a meeting can begin with. None claims to satisfy a law: the catalogue `presets` has each one's
// name, and says what it leaves out. Pages import this file, so it must import nothing server-only.

import type { Election, Majority } from '../assembly/data.ts'
import { everybody, type DeskData, type LongTerms, usualTerms } from './data.ts'
import { usualLeastBallots } from './secret/data.ts'

export const longPresetNames = ['board', 'election', 'de-club', 'de-weg', 'uk-written', 'pgeu'] as const
export type LongPresetName = (typeof longPresetNames)[number]

export type LongPreset = {
  /** The law or the rules that it follows, as they are cited. Null if only statutes provide for such a vote. */
  source: string | null
  /** How long it usually runs. */
  days: number
  terms: LongTerms
  /** Set for an election: how it is counted, and in how many days the nominations end and the vote opens. */
  election?: { method?: Election['method']; nominationDays: number; openingDays: number }
}

export const overHalfOfAll: Majority = { ...everybody, need: [1, 2], atLeast: false }

/** Members sign with their name, and the last signature that is needed ends the vote. */
const signed = (preset: LongPresetName, majority: LongTerms['majority']): LongTerms => ({
  ...usualTerms,
  preset,
  majority,
  isFinal: true,
  endsWhenDecided: true,
})

const secret: LongTerms = { ...usualTerms, names: 'secret', leastBallots: usualLeastBallots }

export const longPresets: Readonly<Record<LongPresetName, LongPreset>> = {
  // Every member of a board is heard, even once the others have a majority.
  board: {
    source: null,
    days: 7,
    terms: {
      ...signed('board', overHalfOfAll),
      endsWhenDecided: false,
      endsWhenAllVoted: true,
      hasComments: true,
    },
  },
  // The day before the opening is for the tellers to sign the ballot.
  election: {
    source: null,
    days: 14,
    terms: { ...secret, preset: 'election' },
    election: { nominationDays: 14, openingDays: 15 },
  },
  pgeu: {
    source: 'postgresql.eu/about/elections',
    days: 14,
    terms: { ...secret, preset: 'pgeu', seconders: 1, hidesStatements: true, memberDays: 28, holdDays: 7 },
    election: { method: 'borda', nominationDays: 14, openingDays: 21 },
  },
  'de-club': { source: '§ 32 Abs. 3 BGB', days: 14, terms: signed('de-club', everybody) },
  'de-weg': { source: '§ 23 Abs. 3 WEG', days: 21, terms: signed('de-weg', everybody) },
  'uk-written': {
    source: 'Companies Act 2006, ss. 288–297',
    // Its 28 days begin with the day on which it is sent.
    days: 27,
    terms: signed('uk-written', { ...overHalfOfAll, by: 'shares' }),
  },
}

/** Stored terms may name a preset that this version does not have. */
export const isLongPreset = (name: string | null): name is LongPresetName =>
  longPresetNames.some((one) => one === name)

/** The presets of long votes that follow a law. Under them the chair votes like any member, whatever the rules say. */
const presetsOfLaw = ['de-club', 'de-weg', 'uk-written']

/** A law that asks for the consent of members gives the chair of their meetings no less of a say. */
export const followsLaw = ({ preset }: LongTerms): boolean => presetsOfLaw.includes(preset ?? '')

/** A preset that cites a law gives every member a vote, whatever the rules say. */
export const hasCastingRule = ({ rules, terms }: Pick<DeskData, 'rules' | 'terms'>): boolean =>
  rules.castingVoteOnly === true && !followsLaw(terms)

/** The one of those in charge whose vote can decide a tie. Where names are hidden, a tie that followed it would show it. */
export const tiebreakerAmong = (chairs: readonly number[], { names }: LongTerms): number | null =>
  names === 'shown' && chairs.length === 1 ? (chairs[0] ?? null) : null

/** The majority as it holds where no chair can decide a tie. */
export const withoutTiebreaker = (majority: Majority): Majority =>
  majority.tie === 'chair' ? { ...majority, tie: 'fails' } : majority
