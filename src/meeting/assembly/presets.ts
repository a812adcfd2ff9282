import type { Majority, Rules } from './rules.ts'

const moreThanHalf = { need: [1, 2], atLeast: false } satisfies Partial<Majority>
const ofDecided = { base: 'decided', tie: 'fails' } satisfies Partial<Majority>

const ofAllShares = { base: 'entitled', ...moreThanHalf, tie: 'fails', by: 'shares' } satisfies Majority
/** Each candidate gets a yes or a no, and needs a majority. */
const onEachName = { method: 'each', order: 'name' } satisfies Rules['elections']

export const presetNames = ['de', 'fr', 'sv', 'uk', 'us', 'pgeu', 'de-weg', 'fr-copro'] as const
export type PresetName = (typeof presetNames)[number]

/** These defaults apply unless the statutes say otherwise. */
const common = {
  version: 1,
  call: 1,
  firstCall: null,
  secondCall: null,
  latecomersVote: true,
} satisfies Partial<Rules>

/**
 * The named rule presets. They are not legal advice: an association's statutes take precedence. `source` gives each
 * one's origin, which the minutes also state.
 */
export const presets: Readonly<Record<PresetName, Rules>> = {
  pgeu: {
    ...common,
    preset: 'pgeu',
    source:
      'PostgreSQL Europe, statutes, article 7: quorum of 15 %, a second call 7 to 30 days later without one, majority of the members participating, the President decides a tie, a quorum of 50 % to dissolve, papers 7 and members’ items 8 days ahead; articles 14 and 15: two thirds for statutes and to dissolve.',
    noticeDays: 7,
    motionDays: 8,
    elections: onEachName,
    quorum: { at: 'opening', need: [15, 100], atLeast: true, represented: true },
    secondCall: { days: [7, 30] },
    mandates: { allowed: true, perHolder: 2, until: 'end', presence: 'suspends' },
    majorities: {
      ordinary: { base: 'cast', ...moreThanHalf, tie: 'chair' },
      statutes: { ...ofDecided, need: [2, 3], atLeast: true },
      dissolution: { ...ofDecided, need: [2, 3], atLeast: true, quorum: [50, 100] },
    },
  },
  de: {
    ...common,
    preset: 'de',
    source:
      'Germany, BGB: § 32 (majority of yes and no votes, BGHZ 83, 35; no quorum), § 33 (three quarters for statutes, all members for the purpose), § 41 (three quarters to dissolve), §§ 38, 40 (no proxies unless the statutes allow them).',
    quorum: null,
    // Candidates are voted on individually, unless the statutes allow lists.
    elections: onEachName,
    mandates: { allowed: false, perHolder: 2, until: 'end', presence: 'suspends' },
    majorities: {
      ordinary: { ...ofDecided, ...moreThanHalf },
      statutes: { ...ofDecided, need: [3, 4], atLeast: true },
      purpose: { base: 'entitled', need: [1, 1], atLeast: true, tie: 'fails' },
      dissolution: { ...ofDecided, need: [3, 4], atLeast: true },
    },
  },
  fr: {
    ...common,
    preset: 'fr',
    source:
      'France, loi du 1er juillet 1901: it leaves quorum, majorities and proxies to the statutes. Proxies are usual, and not limited unless the statutes do it; two thirds for statutes are an example.',
    quorum: null,
    mandates: { allowed: true, perHolder: null, until: 'end', presence: 'suspends' },
    majorities: {
      ordinary: { ...ofDecided, ...moreThanHalf },
      statutes: { ...ofDecided, need: [2, 3], atLeast: true },
    },
  },
  sv: {
    ...common,
    preset: 'sv',
    source:
      'Sweden: no law on ideella föreningar, but practice. Who votes does so in person; the chair decides a tie in questions, the lot in elections; two thirds for statutes are an example.',
    quorum: null,
    mandates: { allowed: false, perHolder: 1, until: 'end', presence: 'suspends' },
    signatures: ['chair', 'secretary', 'checker', 'checker'],
    majorities: {
      ordinary: { base: 'decided', ...moreThanHalf, tie: 'chair' },
      persons: { base: 'decided', ...moreThanHalf, tie: 'lot' },
      statutes: { ...ofDecided, need: [2, 3], atLeast: true },
    },
  },
  'de-weg': {
    ...common,
    preset: 'de-weg',
    source:
      'Germany, WEG: § 25 (one vote a head, also for joint owners together; majority of the votes cast; no quorum; proxies), § 21 (2) (all bear the cost of a building change: more than two thirds of the votes cast and half of all shares, read as at least half), § 23 (1a) (three quarters for meetings wholly online). Left out: voting by shares or by units under the owners’ own agreement, and its limits on proxies.',
    // § 24 (4) and (6). The checkers are an owner and the head of the advisory board.
    noticeDays: 21,
    signatures: ['chair', 'checker', 'checker'],
    elections: onEachName,
    quorum: null,
    mandates: { allowed: true, perHolder: null, until: 'end', presence: 'suspends', guests: true },
    majorities: {
      ordinary: { ...ofDecided, ...moreThanHalf },
      toBeElected: { ...ofDecided, ...moreThanHalf },
      building: {
        ...{ ...ofDecided, need: [2, 3], atLeast: false },
        and: { base: 'entitled', need: [1, 2], atLeast: true, by: 'shares' },
      },
      online: { ...ofDecided, need: [3, 4], atLeast: true },
    },
  },
  'fr-copro': {
    ...common,
    preset: 'fr-copro',
    source:
      'France, loi du 10 juillet 1965: article 17-1 A (postal votes; a yes to an amended motion counts as absent), 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares); décret du 17 mars 1967: article 9 bis (forms are due three clear days before), 14-1 (a form gives way to the owner or their proxy). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; charges of a part of the building; moving the last day for forms off a weekend or holiday; the owners’ addresses and lots in the attendance sheet.',
    // Articles 9 and 17 of the decree.
    noticeDays: 21,
    signatures: ['chair', 'secretary', 'teller', 'teller'],
    elections: onEachName,
    quorum: null,
    mandates: { allowed: true, perHolder: 3, until: 'end', presence: 'suspends', guests: true },
    advance: {
      days: 3,
      quorum: true,
      replacedBy: 'attending',
      byHolder: true,
      amended: 'yesLapses',
      otherNames: 'stand',
      form: 'fr-copro',
    },
    majorities: {
      ordinary: { ...ofDecided, ...moreThanHalf, by: 'shares' },
      article25: ofAllShares,
      toBeElected: ofAllShares,
      article26: {
        ...{ base: 'entitled', ...moreThanHalf, tie: 'fails' },
        and: { base: 'entitled', need: [2, 3], atLeast: true, by: 'shares' },
      },
    },
  },
  uk: {
    ...common,
    preset: 'uk',
    source:
      'England and Wales, the Charity Commission’s model constitution for an association CIO: clause 11 (14 clear days of notice, which counts as given after 48 hours; a quorum of 5 % and at least three; a simple majority; the chair’s casting vote), clauses 28 and 29 (75 % to amend or dissolve). No proxies, unless the constitution provides for them.',
    // Two days until the notice counts as given, and clear days leave out that day too.
    noticeDays: 17,
    quorum: { at: 'vote', need: [5, 100], atLeast: true, persons: 3, represented: false },
    mandates: { allowed: false, perHolder: 1, until: 'end', presence: 'suspends' },
    elections: onEachName,
    majorities: {
      ordinary: { base: 'decided', ...moreThanHalf, tie: 'chair' },
      statutes: { ...ofDecided, need: [3, 4], atLeast: true },
      dissolution: { ...ofDecided, need: [3, 4], atLeast: true },
    },
  },
  us: {
    ...common,
    preset: 'us',
    source:
      'United States, Delaware General Corporation Law, for nonstock corporations: § 215 (a quorum of one third, proxies, a majority of those present or represented, directors by plurality), §§ 275, 276 (a majority of all members to dissolve). The ten days of notice are not from that law.',
    noticeDays: 10,
    quorum: { at: 'opening', need: [1, 3], atLeast: true, represented: true },
    mandates: { allowed: true, perHolder: null, until: 'end', presence: 'suspends', guests: true },
    elections: { method: 'limited', order: 'name' },
    majorities: {
      ordinary: { base: 'present', ...moreThanHalf, tie: 'fails' },
      dissolution: { base: 'entitled', ...moreThanHalf, tie: 'fails' },
    },
  },
}
