const ofDecided = { base: 'decided', tie: 'fails' } as const
const fraction = (numerator: number, denominator: number): [number, number] => [numerator, denominator]

/**
 * What most statutes say, and the law where they are silent. An association's new meeting has these rules, and the
 * desk's form begins with them.
 */
export const usualRules = {
  version: 1,
  preset: null,
  source: '',
  quorum: null,
  call: 1,
  firstCall: null,
  secondCall: null,
  mandates: { allowed: false, perHolder: 1, until: 'end', presence: 'suspends' },
  latecomersVote: true,
  secretVotes: true,
  majorities: {
    ordinary: { ...ofDecided, need: fraction(1, 2), atLeast: false },
    statutes: { ...ofDecided, need: fraction(2, 3), atLeast: true },
  },
} as const

/** The presets of long votes that follow a law. Under them the chair votes like any member, whatever the rules say. */
export const presetsOfLaw = ['de-club', 'de-weg', 'uk-written']
