// Derives what documents need, and what older facts lack. No signature covers the result, so it is only for reading.

import { type Incident, kindOf } from '../../incidents/kinds.ts'
import type { Act } from '../acts/data.ts'
import { listActs } from '../acts/list.ts'
import type { IncidentSetting } from '../acts/of-incidents.ts'
import { weighActs } from '../acts/weigh.ts'
import type { GivenMandate, MinutesFacts } from '../facts.ts'
import { standingsOf } from '../standings.ts'
import { findItemMarks } from './item-marks.ts'

/** Only a name that one person has gives an id. */
function mandatesWithIds({ mandates, attendance, polls }: MinutesFacts): GivenMandate[] {
  const ids = new Map<string, number | null>()
  for (const { id, name } of [...attendance, ...polls.flatMap(({ electors = [] }) => electors)])
    ids.set(name, ids.has(name) && ids.get(name) !== id ? null : id)
  return mandates.map((mandate) => {
    const principalId = ids.get(mandate.principal)
    const holderId = ids.get(mandate.holder)
    return { ...(principalId && { principalId }), ...(holderId && { holderId }), ...mandate }
  })
}

/** Moments are whole seconds. An incident in the second of a vote's end is taken to bear on that vote. */
function settingOf({ opened, polls, long }: MinutesFacts, incident: Incident): IncidentSetting {
  const at = Date.parse(incident.at)
  if (kindOf(incident.type).isDifference || at < Date.parse(opened)) return { isBeforeOpening: true }
  const begun = long ? [] : polls.filter((poll) => Date.parse(poll.opened) <= at)
  const after = begun.findLast(({ ended }) => ended !== null && Date.parse(ended) < at)
  const last = begun.at(-1)
  return { ...(after && { afterPoll: after.id }), ...(last && last !== after && { duringPoll: last.id }) }
}

function deriveActs(facts: MinutesFacts): Act[] {
  const weighed = { ...facts, bars: new Map<number, number[]>() }
  const settings = (facts.long?.incidents ?? facts.incidents ?? []).map((one) => settingOf(facts, one))
  return weighActs(weighed, listActs(weighed, settings, []))
}

function fillIn(sealed: MinutesFacts): MinutesFacts {
  const facts = { ...sealed }
  if (facts.mandates.some(({ principalId }) => principalId === undefined))
    facts.mandates = mandatesWithIds(facts)
  // The marks are sealed together with the standings, and left out if there are none.
  if (!facts.standings) {
    facts.standings = standingsOf(facts)
    facts.unannouncedItems = findItemMarks(facts)
  }
  facts.acts ??= deriveActs(facts)
  return facts
}

/** One request prints the same facts several times. */
const filled = new WeakMap<MinutesFacts, MinutesFacts>()

export function withMissingFacts(sealed: MinutesFacts): MinutesFacts {
  const facts = filled.get(sealed) ?? fillIn(sealed)
  filled.set(sealed, facts)
  return facts
}
