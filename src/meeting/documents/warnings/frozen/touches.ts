// Gathers the touched votes from all the places in the facts that tell of them.

import type { Incident } from '../../../incidents/kinds.ts'
import type { MinutesFacts } from '../../../minutes/facts.ts'
import { type UndoneCheckIn, undoneCheckIns } from '../../../minutes/presence.ts'
import { isBoardsDischarge } from '../../../voting/item-kinds.ts'
import { touchesIn } from './incident-weights.ts'
import type { Touch, TouchKind } from './touch.ts'

export const incidentsIn = ({ long, incidents = [] }: MinutesFacts): readonly Incident[] =>
  long?.incidents ?? incidents

function sealedTouches({ circumstances }: MinutesFacts): Touch[] {
  const { named = [], unnamed = [] } = circumstances?.touched ?? {}
  return [...named, ...unnamed].map((touch) => ({ ...touch, isOnlySealed: true }))
}

/** Minutes that were sealed without `touched` have numbers, which include those whom the opening has compared. */
function olderTouches(facts: MinutesFacts, known: readonly Touch[]): Touch[] {
  const { touched, admitted, excluded, reweighed, readdressed, signIn } = facts.circumstances ?? {}
  if (touched) return []
  const besides = (kind: TouchKind, all = 0): Touch[] => {
    const compared = known.filter((touch) => touch.kind === kind && touch.at === undefined && !touch.titles)
    const count = all - new Set(compared.map(({ member }) => member)).size
    return count > 0 ? [{ kind, count }] : []
  }
  return [
    ...besides('given', admitted),
    ...besides('taken', excluded),
    ...besides('reweighed', reweighed),
    ...besides('readdressed', readdressed),
    ...besides('uninvited', incidentsIn(facts).findLast((one) => one.type === 'uninvited')?.count),
    ...(signIn?.changedAccounts ?? []).map((name): Touch => ({ kind: 'accountChanged', name })),
  ]
}

/** These do not say who acted. They are all that older minutes have, and a site's before the opening. */
function recordedTouches({ rollChanges, mandates, opened }: MinutesFacts, known: readonly Touch[]): Touch[] {
  const keys = new Set(
    known.flatMap(({ kind, member, name, by }) => (by ? [`${kind} ${member}`, `${kind} "${name}"`] : [])),
  )
  const ofRoll = rollChanges.flatMap(({ id, name, isEntitled, at }): Touch[] => {
    const kind = isEntitled ? 'given' : 'taken'
    if (keys.has(`${kind} ${id ?? `"${name}"`}`)) return []
    return [{ kind, name, at: at ?? opened, ...(id !== undefined && { member: id }) }]
  })
  const entered = mandates.filter(
    ({ source, ended, principal }) =>
      source !== 'self' &&
      (!ended || Date.parse(ended) > Date.parse(opened)) &&
      !keys.has(`proxyEntered "${principal}"`),
  )
  return [
    ...ofRoll,
    ...entered.map(({ principal, holder, given }): Touch => ({
      kind: 'proxyEntered',
      name: principal,
      holder,
      at: given,
    })),
  ]
}

/** A discharge bars only the present board. */
function formerBoard({ circumstances, items }: MinutesFacts): Touch[] {
  const discharges = items.filter(({ title }) => isBoardsDischarge(title)).map(({ id }) => id)
  return (circumstances?.formerBoard ?? []).map((name) => ({ kind: 'regrouped', name, items: discharges }))
}

const formsInAdvance = ({ advanceVoters = [] }: MinutesFacts): Touch[] =>
  advanceVoters.flatMap(({ id, name, at, enteredBy }): Touch[] =>
    enteredBy ? [{ kind: 'paper', member: id, name, by: enteredBy, at }] : [],
  )

const touchesAt = (kind: TouchKind, by: string, questions: UndoneCheckIn['questions']): Touch[] =>
  questions.flatMap(({ poll: { opened, decision }, electors }) =>
    electors.map(({ id, name }): Touch => ({
      kind,
      member: id,
      name,
      by,
      at: opened,
      ...(decision && { number: decision.number }),
    })),
  )

/** Moments have whole seconds. */
const areTogether = (one: string | null, other: string | null): boolean =>
  one !== null && other !== null && Math.abs(Date.parse(one) - Date.parse(other)) <= 1000

/** The rules may end a proxy when its member arrives, and forbid it by the time that the check-in is undone. */
function lostProxy({ rules, mandates }: MinutesFacts, { attendee, stay, by }: UndoneCheckIn): Touch[] {
  const { id, name } = attendee
  const own = mandates.filter(({ principal }) => principal === name)
  const lost = own.findLast(({ ended }) => areTogether(ended, stay.came))
  const next = lost && own[own.indexOf(lost) + 1]
  const isRestored =
    next && attendee.stays.some(({ undone, went }) => undone && areTogether(next.given, went))
  return lost && !isRestored && rules.mandates.presence === 'revokes'
    ? [{ kind: 'proxyLost', member: id, name, by, at: stay.came }]
    : []
}

/** Such a member was in a question's quorum and may not have been there, or has lost their way of voting. */
const mistakenCheckIns = (facts: MinutesFacts): Touch[] =>
  undoneCheckIns(facts).flatMap((one) => [
    ...touchesAt('checkInUndone', one.by, one.questions),
    ...touchesAt('keptOffline', one.by, one.keptOffline),
    ...lostProxy(facts, one),
  ])

/** Gives an id to a touch that has only a name, and the other way round, so that each member counts once. */
function identified(touches: Touch[], facts: MinutesFacts): Touch[] {
  const isLacking = ({ member, name }: Touch): boolean => (member === undefined) !== (name === undefined)
  if (!touches.some(isLacking)) return touches
  const ids = new Map<string, number>()
  const names = new Map<number, string>()
  const lists = [
    facts.attendance,
    facts.advanceVoters ?? [],
    ...facts.polls.map(({ electors = [] }) => electors),
  ]
  lists.push(
    touches.flatMap(({ member, name }) =>
      member !== undefined && name ? { id: member, name, holder: null } : [],
    ),
  )
  for (const list of lists)
    for (const { id, name } of list) {
      ids.set(name, id)
      names.set(id, name)
    }
  return touches.map((touch) => {
    const member = touch.member ?? ids.get(touch.name ?? '')
    const name = touch.name ?? names.get(touch.member ?? NaN)
    return { ...touch, ...(member !== undefined && { member }), ...(name !== undefined && { name }) }
  })
}

function reasonedTouches(incident: Incident): Touch[] {
  const reason = 'reason' in incident ? incident.reason : undefined
  return touchesIn(incident).map((touch) => (reason ? { ...touch, reason } : touch))
}

function gather(facts: MinutesFacts): Touch[] {
  // Somebody without a vote is in such an incident only for the proxies that they hold.
  const voteless = new Set(facts.attendance.filter(({ isEntitled }) => !isEntitled).map(({ id }) => id))
  const ofIncidents = incidentsIn(facts)
    .flatMap(reasonedTouches)
    .filter(({ kind, member = NaN }) => kind !== 'removed' || !voteless.has(member))
  const known = [...sealedTouches(facts), ...ofIncidents]
  const all = [
    ...known,
    ...olderTouches(facts, known),
    ...recordedTouches(facts, known),
    ...formerBoard(facts),
    ...formsInAdvance(facts),
    ...mistakenCheckIns(facts),
  ]
  // A touch without a time lies before the opening, or is known at it.
  const timed = identified(all, facts).map((touch) => ({ touch, time: Date.parse(touch.at ?? facts.opened) }))
  return timed.sort((one, other) => one.time - other.time).map(({ touch }) => touch)
}

const gathered = new WeakMap<MinutesFacts, readonly Touch[]>()

/** The oldest comes first. Each decision asks for them, so they are gathered once. */
export function touchesOf(facts: MinutesFacts): readonly Touch[] {
  const touches = gathered.get(facts) ?? gather(facts)
  gathered.set(facts, touches)
  return touches
}

/** The touches of each member. One that has a `count` stands by itself. */
export function byMember(touches: readonly Touch[]): Touch[][] {
  const members = new Map<unknown, Touch[]>()
  for (const touch of touches) {
    const key = touch.member ?? touch.name ?? touch
    if (!members.get(key)?.push(touch)) members.set(key, [touch])
  }
  return [...members.values()]
}

/** How many members one entry of `byMember` stands for. */
export const headsOf = ([first]: readonly Touch[]): number => first?.count ?? 1
