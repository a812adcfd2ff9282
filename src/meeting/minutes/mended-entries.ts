// Round a table, whoever has entered a decision can change it until their next one. All who sit there saw the hands.

import { maxAtTable } from '../parts/hall/data.ts'
import { finalCensus, verdictOf } from '../voting/verdict.ts'
import type { MinutesFacts, MinutesPoll } from './facts.ts'

/** Null unless it is a motion whose outcome is only an officer's statement. */
function enteredOutcome({ decision, demands, advance }: MinutesPoll): string | null {
  if (decision?.kind !== 'motion' || !decision.outcome || decision.bloc || demands || advance) return null
  const { manner, census, outcome } = decision
  const isEntered = (manner === 'hands' || manner === 'declared') && census.present <= maxAtTable
  return isEntered ? `${verdictOf(decision, outcome).type} ${finalCensus(census, outcome).quorate}` : null
}

const isOwnSlip = ({ annulled, by }: MinutesPoll): boolean => annulled?.slipBy === by.id

const isOnSameItems = (one: MinutesPoll, other: MinutesPoll): boolean =>
  one.item === other.item && String(one.decision?.items) === String(other.decision?.items)

const enteredAgain = (polls: readonly MinutesPoll[], slip: MinutesPoll): MinutesPoll | undefined =>
  polls.find((one) => one.id > slip.id && isOnSameItems(one, slip) && !isOwnSlip(one))

/** The poll that the short minutes show for this one: the entry that has mended it, or else itself. */
export function shownPoll(
  { polls, mendedEntries }: MinutesFacts,
  id: number | undefined,
): number | undefined {
  const slip = polls.find((one) => one.id === id && mendedEntries?.includes(id))
  return slip ? enteredAgain(polls, slip)?.id : id
}

/**
 * A slip that was not entered again, or with another outcome, stays an annulment like any other. Not so in typing up: the
 * meeting was over by then, and never knew of that entry.
 */
export function findMendedEntries(polls: readonly MinutesPoll[]): Pick<MinutesFacts, 'mendedEntries'> {
  const mendedEntries = polls.filter(isOwnSlip).flatMap((slip) => {
    const again = enteredAgain(polls, slip)
    const outcome = enteredOutcome(slip)
    const isMended = slip.annulled?.isMistyped ?? (again && enteredOutcome(again) === outcome)
    return outcome !== null && isMended ? slip.id : []
  })
  return mendedEntries.length > 0 ? { mendedEntries } : {}
}

export function withoutMendedEntries<Facts extends MinutesFacts>(facts: Facts): Facts {
  const { polls, mendedEntries } = facts
  return mendedEntries ? { ...facts, polls: polls.filter(({ id }) => !mendedEntries.includes(id)) } : facts
}
