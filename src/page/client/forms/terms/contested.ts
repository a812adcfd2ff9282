// An election is proposed as a secret ballot, until somebody chooses a mode for it or for another office under its item.

import { isSecretBallot, minVoters } from '../../../../meeting/voting/data.ts'
import { isWeighed, majorityFor } from '../../../../meeting/voting/needed.ts'
import { isUncontested } from '../../../../meeting/voting/uncontested.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Rules } from '../../live/assembly/protocol.ts'
import type { Draft, Result } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { electionOf, termsOf, withMode } from './terms.ts'

type Setting = Pick<State, 'assembly' | 'hall' | 'people' | 'you' | 'agenda' | 'results' | 'details'>

function votersAmong(members: number, terms: Draft, rules: Rules): number {
  const leftOut = (terms.barred?.length ?? 0) + (rules.castingVoteOnly ? 1 : 0)
  return Math.min(members, terms.class?.members.length ?? Infinity) - leftOut
}

/** Whether too few have come with a phone for a secret ballot online. It is an estimate: some without one may have no vote. */
export function hasFewDevices(terms: Draft, { assembly, hall }: Setting): boolean {
  if (!assembly || assembly.forecast) return false
  const onPaper = hall.hall?.onPaper ?? 0
  return votersAmong(assembly.present, terms, assembly.rules) - onPaper < minVoters
}

/** The secret form that shuts nobody out, or null if the vote cannot be secret. */
function inSecret(terms: Draft, item: Item | undefined, state: Setting): Draft | null {
  const { assembly, people, you } = state
  if (!assembly?.rules.secretVotes) return null
  const { rules, forecast } = assembly
  const election = electionOf(terms, rules)
  const majority = majorityFor(rules, {
    ...terms,
    kind: 'election',
    majority: terms.majority ?? null,
    ...(election && { election }),
  })
  // Whether shares can stay secret depends on weights that the page does not know.
  if (isWeighed({ majority: majority ?? null, election })) return null
  // Members vote in advance on a prepared election, and those votes could not count in a secret one.
  if (rules.advance && (forecast || item?.draft)) return null
  if (votersAmong(assembly.entitled, terms, rules) < minVoters) return null
  // Anybody else who is online may be at home, where no ballot paper reaches them. Then the chair has to choose.
  const areAllInHall = people.size === Number(you !== null && people.has(you.id))
  return hasFewDevices(terms, state) && areAllInHall
    ? { ...terms, mode: 'named', manner: 'paper' }
    : withMode(terms, 'secret')
}

const usualTerms = (terms: Draft, item: Item | undefined, state: Setting): Draft =>
  inSecret(terms, item, state) ?? { ...terms, mode: 'named' }

/** The server stores a vote in the hall as hidden, whatever the form had. */
const wayOf = ({ mode = 'named', manner, seal, signers }: Result): Partial<Draft> =>
  manner ? { mode: 'named', manner } : { mode, ...(seal && { seal }), ...(signers && { signers: true }) }

const hadContest = ({ election, answers }: Result): boolean =>
  election !== undefined && !isUncontested(election, answers)

/** An open vote that was prepared for one office, or that could not be secret, says nothing of the next. */
function wasChosen(count: Result, office: Item, state: Setting): boolean {
  const own = termsOf(office, state)
  const offered = own.mode || own.manner ? own : usualTerms(own, office, state)
  const { mode, manner } = wayOf(count)
  return isSecretBallot(count) || mode !== offered.mode || manner !== offered.manner
}

/**
 * How the chair has held the last count of another office under the same item. An open vote passes to a contested office
 * only from a contested one. A count that does not stand passes nothing on: a member may have asked for a secret one.
 */
function wayOfLastOffice(terms: Draft, item: Item | undefined, state: Setting): Partial<Draft> | undefined {
  const { agenda, results } = state
  const heading = item?.parent && agenda.find(({ id }) => id === item.parent)
  if (!heading || !terms.election || isSecretBallot(heading.draft)) return undefined
  const names = item.candidates.length > 0 ? item.candidates.map(({ name }) => name) : terms.answers
  const isContested = !isUncontested(terms.election, names)
  const last = results.findLast((count) => {
    const office = agenda.find(({ id }) => id === count.item)
    const isCounted = (count.election ?? count.bloc) && !count.declared && count.manner !== 'assent'
    if (!isCounted || office?.parent !== heading.id || office.id === item.id) return false
    return wasChosen(count, office, state) && (isSecretBallot(count) || hadContest(count) || !isContested)
  })
  const stands = last?.outcome && !last.annulled && agenda.some(({ id, voted }) => id === last.item && voted)
  return stands ? wayOf(last) : undefined
}

/** The terms as the desk would put them. What was shown as secret stays secret, however few stand or have come. */
export function proposedTerms(terms: Draft, item: Item | undefined, state: Setting): Draft {
  // Nobody votes on a device in a meeting that is typed up afterwards.
  if (state.details.typedUpBy !== undefined && !terms.manner)
    return { ...withMode(terms, 'named'), manner: terms.mode === 'secret' ? 'paper' : 'hands' }
  if (!terms.election || terms.mode || terms.manner) return terms
  const usual = usualTerms(terms, item, state)
  const way = wayOfLastOffice(terms, item, state)
  // A secret ballot online may be impossible for this office, and one on paper too.
  const isPossible =
    way?.mode === 'secret' ? usual.mode === 'secret' : !isSecretBallot(way) || isSecretBallot(usual)
  return way && isPossible ? { ...withMode(terms, way.mode ?? 'named'), ...way } : usual
}
