// An election is proposed as a secret ballot, until somebody chooses a mode.

import { minVoters } from '../../../../meeting/voting/data.ts'
import { isWeighed, majorityFor } from '../../../../meeting/voting/needed.ts'
import { isUncontested } from '../../../../meeting/voting/uncontested.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Rules } from '../../live/assembly/protocol.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { electionOf, withMode } from './terms.ts'

type Setting = Pick<State, 'assembly' | 'hall' | 'people' | 'you' | 'agenda' | 'result' | 'details'>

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

/** Whether the last vote was a contested election by show of hands, under the same heading. */
function followsShowOfHands(item: Item | undefined, { agenda, result }: Setting): boolean {
  if (!item?.parent || result?.manner !== 'hands' || !result.outcome || result.annulled) return false
  if (!result.election || isUncontested(result.election, result.answers)) return false
  return agenda.some(({ id, parent }) => id === result.item && parent === item.parent)
}

/** The terms as the desk would put them. What was shown as secret stays secret, however few stand or have come. */
export function proposedTerms(terms: Draft, item: Item | undefined, state: Setting): Draft {
  // Nobody votes on a device in a meeting that is typed up afterwards.
  if (state.details.typedUpBy !== undefined && !terms.manner)
    return { ...withMode(terms, 'named'), manner: terms.mode === 'secret' ? 'paper' : 'hands' }
  if (!terms.election || terms.mode || terms.manner) return terms
  if (followsShowOfHands(item, state)) return { ...terms, mode: 'named', manner: 'hands' }
  return inSecret(terms, item, state) ?? { ...terms, mode: 'named' }
}
