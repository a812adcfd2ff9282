import type { MinutesFacts, MinutesPoll, Note } from './facts.ts'
import { isWriteUp } from './versions.ts'
import { hasNewFields } from '../parts/ballot/published.ts'
import { hasSharesQuorum, hasThresholds } from '../voting/needed.ts'

type Content = Omit<MinutesFacts, 'format'>

/** Whether a question is counted by terms that the second format does not have. */
function hasNewTerms({ decision }: MinutesPoll): boolean {
  if (!decision) return false
  const { election, majority, census } = decision
  if (election && (hasNewFields(election) || hasThresholds(majority))) return true
  return hasSharesQuorum(majority) || (majority?.leastCast ?? census.class ?? census.presiding) !== undefined
}

/** What a verifier of the second format would misread, or pass over in silence: a test for each such thing. */
const sinceThird: readonly ((facts: Content) => boolean)[] = [
  ({ rules, voteless }) =>
    rules.quorumBase !== undefined || rules.votingAge !== undefined || voteless !== undefined,
  ({ polls }) => polls.some(hasNewTerms),
  ({ convened, details }) => convened !== undefined || details?.register !== undefined,
  ({ polls }) => polls.some(({ annulled, decision }) => annulled ?? decision?.bloc),
  ({ long }) => long !== undefined,
  ({ advanceVoters }) => advanceVoters !== undefined,
]

/** A verifier of the third format expects all who are not barred to have a vote in a long vote. */
const needsFourth = ({ long, polls }: Content): boolean =>
  long !== undefined && polls.some(({ decision }) => decision?.census.presiding)

/** Gives facts the oldest format that can hold them, so that older verifiers check all that they understand. */
export const withFormat = (facts: Content): MinutesFacts => ({
  format: needsFourth(facts)
    ? 'plenum-minutes-4'
    : sinceThird.some((isUsed) => isUsed(facts))
      ? 'plenum-minutes-3'
      : 'plenum-minutes-2',
  ...facts,
})

/** The format of the whole file. Facts keep theirs, as they are signed, when reports are written up later. */
export const fileFormat = (
  { format }: Pick<MinutesFacts, 'format'>,
  notes: readonly Pick<Note, 'kind'>[],
): MinutesFacts['format'] =>
  notes.some(isWriteUp) && format !== 'plenum-minutes-4' ? 'plenum-minutes-3' : format
