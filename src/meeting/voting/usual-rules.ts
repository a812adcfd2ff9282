type Fraction = [number, number]

/**
 * What most statutes say, and the law where they are silent. An association's new meeting has these rules, and the
 * desk's form begins with them. They are plain data, so that a page that does not use them does not load them.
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
    ordinary: { base: 'decided', tie: 'fails', need: [1, 2] as Fraction, atLeast: false },
    statutes: { base: 'decided', tie: 'fails', need: [2, 3] as Fraction, atLeast: true },
  },
} as const

/** Whether an election's names are marked, and not ranked. */
export const isMarked = (method: string): boolean =>
  ['single', 'limited', 'approval', 'each'].includes(method)

type Asking = Readonly<{
  kind?: string | undefined
  election?: { method: string } | undefined
  bloc?: unknown
  office?: unknown
}>

/**
 * Which of the rules' majorities decides a question that names none. Rules with `toBeElected` elect nobody by a mere
 * plurality of marks, and give the meeting's own offices the ordinary majority.
 */
export function defaultMajority(
  majorities: object,
  { kind, election, bloc, office }: Asking,
): 'ordinary' | 'toBeElected' | null {
  if (election && !isMarked(election.method)) return null
  // A board that signs the minutes is still elected as a board.
  const isOwnOffice = [office ?? []].flat().some((role) => role !== 'signer')
  if ((election ?? bloc) && 'toBeElected' in majorities) return isOwnOffice ? 'ordinary' : 'toBeElected'
  return kind === 'motion' || election?.method === 'each' ? 'ordinary' : null
}

/** The majority that a question names or has by default, in full. Null is a plurality, and undefined a name that the rules lack. */
export function chosenMajority<Full extends object>(
  majorities: Readonly<Record<string, Full>>,
  asking: Asking & { majority?: string | Full | null | undefined },
): Full | null | undefined {
  const chosen = asking.majority ?? defaultMajority(majorities, asking)
  if (typeof chosen !== 'string') return chosen
  // The name could be an inherited property, such as `constructor`.
  return Object.hasOwn(majorities, chosen) ? majorities[chosen] : undefined
}
