// Puts all that officers did into one list, in which each act stands once.

import { undoneCheckIns } from '../presence.ts'
import type { Act, FoundAct } from './data.ts'
import type { WeighedFacts } from './effect.ts'
import type { ActKind } from './kinds.ts'
import { actsOfIncident, countedEnvelopes, type IncidentSetting, rightOf } from './of-incidents.ts'
import { actsOfPolls } from './of-polls.ts'

/** The acts that the activity log has shown, from `touchDays` before the invitation on. */
function loggedActs(facts: WeighedFacts): Act[] {
  const { named = [], unnamed = [], weights = {} } = facts.circumstances?.touched ?? {}
  return [...named, ...unnamed].map((touch): Act => {
    const { kind, formerWeight, ...fields } = { formerWeight: undefined, ...touch }
    const member = 'member' in touch ? touch.member : NaN
    const isEarly = Date.parse(touch.at ?? facts.opened) <= Date.parse(facts.opened)
    const act = { ...fields, ...(isEarly && { isBeforeOpening: true as const }) }
    if (kind === 'given') return { ...act, kind: 'joined', ...rightOf(facts, member, true) }
    if (kind === 'taken') return { ...act, kind: 'excluded', ...rightOf(facts, member, false) }
    return { ...act, kind, ...(formerWeight && { before: formerWeight, after: weights[member] ?? '1' }) }
  })
}

/** The log knows who has acted and when, and the opening's incident whether that came after the invitation. */
function merged(logged: readonly Act[], ofIncidents: readonly FoundAct[]): FoundAct[] {
  const keyOf = ({ kind, member, items = [] }: Act): string =>
    `${kind === 'taken' ? 'excluded' : kind} ${member} ${items.join()}`
  const known = new Map(
    logged.flatMap((act) => (act.member === undefined ? [] : [[keyOf(act), act] as const])),
  )
  const twins = new Set<Act>()
  const acts = ofIncidents.toReversed().map((act) => {
    const twin = act.isBeforeOpening && known.get(keyOf(act))
    if (!twin || twins.has(twin)) return act
    twins.add(twin)
    return { ...act, ...twin, kind: act.kind }
  })
  return [...logged.filter((act) => !twins.has(act)), ...acts.reverse()]
}

/** A site's operator enters proxies without an incident, and without a log. */
function operatorsProxies({ mandates, opened }: WeighedFacts, known: readonly Act[]): Act[] {
  const entered = new Set(known.flatMap(({ kind, member }) => (kind === 'proxyEntered' ? member : [])))
  return mandates
    .filter(
      ({ source, ended }) => source === 'operator' && (!ended || Date.parse(ended) > Date.parse(opened)),
    )
    .filter(({ principalId }) => !entered.has(principalId))
    .map(({ principalId: member = 0, principal: name, holder, given: at }) => ({
      ...{ kind: 'proxyEntered', member, name, holder, at },
      ...(Date.parse(at) <= Date.parse(opened) && { isBeforeOpening: true }),
    }))
}

const formsInAdvance = ({ advanceVoters = [] }: WeighedFacts): Act[] =>
  advanceVoters.flatMap(({ id, name, enteredBy }): Act[] =>
    enteredBy ? [{ kind: 'paper', member: id, name, by: enteredBy }] : [],
  )

const mistakenCheckIns = (facts: WeighedFacts): Act[] =>
  undoneCheckIns(facts).flatMap(({ by, questions, keptOffline }) => {
    function actsAt(kind: ActKind, all: typeof questions): Act[] {
      const acts = new Map<number, Act>()
      for (const { poll, electors } of all)
        for (const { id: member, name } of electors)
          acts.set(member, { kind, member, name, by, polls: [...(acts.get(member)?.polls ?? []), poll.id] })
      return [...acts.values()]
    }
    return [...actsAt('checkInUndone', questions), ...actsAt('keptOffline', keptOffline)]
  })

/** Only the officer's word shows that somebody had never come, and the minutes list neither them nor their proxies. */
const struckAsAbsent = (facts: WeighedFacts): Act[] =>
  undoneCheckIns(facts).flatMap(({ attendee, stay, by }) => {
    const at = Date.parse(stay.went ?? stay.came)
    const hasCome = attendee.stays.some(({ undone }) => !undone)
    if (hasCome || at < Date.parse(facts.opened)) return []
    const represented = facts.mandates.flatMap(({ holderId, ended, principalId: id, principal: name }) =>
      holderId === attendee.id && !ended && id !== undefined ? { id, name } : [],
    )
    const later = facts.polls.filter(({ opened }) => Date.parse(opened) >= at)
    return [...(attendee.isEntitled ? [attendee] : []), ...represented].flatMap(
      ({ id: member, name }): Act[] => {
        const polls = later
          .filter(({ electors }) => electors?.every(({ id }) => id !== member))
          .map(({ id }) => id)
        return polls.length > 0 ? [{ kind: 'struckAsAbsent', member, name, by, polls }] : []
      },
    )
  })

/** A tick that was set again, or moved to the right name, has cost no ballot. */
function lostTicks(facts: WeighedFacts, stored: readonly FoundAct[]): FoundAct[] {
  const count = Math.max(0, ...stored.map(({ ticked = 0 }) => ticked)) - countedEnvelopes(facts)
  const last = stored.findLast(({ kind }) => kind === 'ticksTakenBack')
  return last && count > 0 ? [{ ...last, count }] : []
}

function actsOfWhole({ circumstances = {}, convened }: WeighedFacts): Act[] {
  const { reopened, uninvited, noneInvited } = circumstances
  // The head of the minutes has the chair's statement on an invitation that went out in another way.
  const isStated = Boolean(convened?.invitedOn ?? convened?.invitedBy)
  return [
    ...((uninvited ?? noneInvited) && !isStated ? [{ kind: 'noneInvited' } as const] : []),
    ...(reopened ? [{ kind: 'reopened' } as const] : []),
  ]
}

const ofAttendance: ReadonlySet<ActKind> = new Set(['markedGone', 'foundPresent', 'presenceUnconfirmed'])

/** `settings` are in the order of the incidents. The acts on one member's right come in the order of time. */
export function listActs(
  facts: WeighedFacts,
  settings: readonly IncidentSetting[],
  stored: readonly FoundAct[],
): FoundAct[] {
  const ofIncidents = (facts.long?.incidents ?? facts.incidents ?? []).flatMap((one, incident) =>
    actsOfIncident(one, facts, settings[incident] ?? {}).map((act) => ({ ...act, incident })),
  )
  const recorded = merged(loggedActs(facts), ofIncidents)
  return [
    ...actsOfWhole(facts),
    ...recorded,
    ...operatorsProxies(facts, recorded),
    ...formsInAdvance(facts),
    ...mistakenCheckIns(facts),
    ...struckAsAbsent(facts),
    ...lostTicks(facts, stored),
    ...stored.filter(({ kind }) => ofAttendance.has(kind)),
    ...actsOfPolls(facts, stored),
  ]
}

/** Keeps the list small after a large import: beyond `maxNamed` like acts, the members are only counted. */
export function shortenedList(acts: readonly Act[], maxNamed: number): Act[] {
  const groups = new Map<string, { size: number; rest?: Act }>()
  return acts.flatMap((act) => {
    const { member, name: _name, before: _before, after: _after, holder: _holder, ...common } = act
    if (member === undefined) return act
    const key = JSON.stringify([act.kind, act.by, act.items, act.polls, act.toldAt, act.boxedAt])
    const group = groups.get(key) ?? { size: 0 }
    groups.set(key, group)
    if (++group.size <= maxNamed) return act
    group.rest ??= common
    group.rest.count = group.size - maxNamed
    return group.rest.count === 1 ? group.rest : []
  })
}
