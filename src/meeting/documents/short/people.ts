// Who was at a meeting: by name if they were few, and otherwise its officers alone.

import type { Attendee, GivenMandate, MinutesFacts, MinutesItem, MinutesPoll } from '../../minutes/facts.ts'
import { presentIn } from '../../minutes/presence.ts'
import { staysAsStated } from '../../minutes/sittings.ts'
import { sortedByLastName } from '../../model/last-name.ts'
import { isApologies } from '../../voting/item-kinds.ts'
import type { Block, Fact } from '../minutes/block.ts'
import { printedItems } from '../minutes/entries.ts'
import { guestsText, isGuestIn } from '../minutes/guests.ts'
import { namingIn } from '../minutes/namesakes.ts'
import { officersOf, roleLabel } from '../minutes/officers.ts'
import { substitutionsIn } from '../minutes/substitutions.ts'
import type { Vote } from '../minutes/votes.ts'
import type { ShortWording } from './texts.ts'

const maxNamed = 25

const membersIn = (facts: MinutesFacts): Attendee[] =>
  presentIn(facts).filter((one) => !isGuestIn(facts, one))

export const hasCrowd = (facts: MinutesFacts): boolean => membersIn(facts).length > maxNamed

/** When somebody came or went, if they missed a vote by that or were marked as gone. */
function absences(attendee: Attendee, { facts, t, times }: ShortWording): string[] {
  const { polls } = facts
  const stays = staysAsStated(facts, attendee)
  const came = stays[0]?.came
  const went = stays.some((stay) => stay.went === null)
    ? undefined
    : stays.map((stay) => stay.went ?? '').sort((a, b) => Date.parse(b) - Date.parse(a))[0]
  const missedFirst = came && polls.some(({ ended }) => ended && Date.parse(ended) < Date.parse(came))
  const wasMarked = facts.acts?.some(({ kind, member }) => kind === 'markedGone' && member === attendee.id)
  const missedLast = went && (wasMarked || polls.some(({ opened }) => Date.parse(opened) > Date.parse(went)))
  if (times.areOfTyping) return missedFirst || missedLast ? [t('stay.part')] : []
  return [
    ...(missedFirst ? [t('stay.from', { time: times.short(came) })] : []),
    ...(missedLast ? [t('stay.until', { time: times.short(went) })] : []),
  ]
}

/** The members who had no vote in a poll, as the holder of their proxy was one of those `away`. */
function unrepresentedIn(
  { standing, electors = [] }: MinutesPoll,
  away: readonly Attendee[],
  facts: MinutesFacts,
): string[] {
  const known = new Set([...electors, ...presentIn(facts)].map(({ name }) => name))
  const holders = new Set(away.map(({ name }) => name))
  return (standing?.proxies ?? []).flatMap(({ principal, holder }) =>
    holders.has(holder) && !known.has(principal) ? principal : [],
  )
}

/**
 * Those who had left before a vote and came back after it, and those whom the chair found gone in it. Who else came late or
 * left early is in the head, if that has times.
 */
export function awayTexts({ poll }: Vote, { facts, reader, t, times, short }: ShortWording): string[] {
  const { opened, ended, electors = [], decision } = poll
  if (ended === null) return []
  const members = membersIn(facts)
  // A page that is closed says nothing of who was in the hall, and in a crowd some always are.
  const goesByPages = !decision?.manner && !poll.hall && members.length <= maxNamed
  const inPerson = new Set(electors.flatMap(({ id, holder }) => (holder === null ? id : [])))
  const gone = decision?.outcome?.attendance?.gone ?? []
  const away = members.filter(({ id, stays }) => {
    if (gone.includes(id)) return true
    const before = stays.filter(({ went }) => went !== null && Date.parse(went) <= Date.parse(opened))
    const others = stays.filter((stay) => !before.includes(stay))
    const hasLeft = before.some(({ hall, undone }) => (hall ? !undone : goesByPages))
    const isAway = !inPerson.has(id) && others.every(({ came }) => Date.parse(came) >= Date.parse(ended))
    if (hasLeft && others.length > 0) return isAway
    // Moments have whole seconds, so somebody who came in that of the vote may have been in time.
    return isAway && times.areOfTyping && reader !== 'extract' && others.every(({ came }) => came !== ended)
  })
  if (away.length === 0) return []
  const named = namingIn(facts)
  const names = [...away.map(({ name, id }) => named(name, id)), ...unrepresentedIn(poll, away, facts)]
  if (reader === 'extract' || names.length > maxNamed) return [short('awayCount', { n: names.length })]
  return [short('away', { names: t.list(names) })]
}

/** The proxies that were valid at some time of the meeting, if their holder came and stood in. */
function representedText(wording: ShortWording): string {
  const { facts, t } = wording
  const { mandates, opened, polls } = facts
  // Older minutes know some people only by name.
  const present = new Set(presentIn(facts).flatMap(({ id, name }) => [id, name]))
  const isUsed = ({ principal, principalId, holder }: GivenMandate): boolean => {
    const isPrincipal = ({ id, name }: { id?: number; name: string }): boolean =>
      id === undefined || principalId === undefined ? name === principal : id === principalId
    return (
      !present.has(principalId ?? principal) ||
      polls.some(
        ({ electors = [], votes }) =>
          electors.some((one) => isPrincipal(one) && one.holder === holder) ||
          votes?.some((one) => isPrincipal(one) && one.by === holder),
      )
    )
  }
  const used = mandates
    .filter(({ ended }) => ended === null || Date.parse(ended) > Date.parse(opened))
    .filter((mandate) => present.has(mandate.holderId ?? mandate.holder) && isUsed(mandate))
  const named = namingIn(facts)
  const attendees = new Map(presentIn(facts).map((one) => [one.id, one]))
  const texts = used.map(({ principal, principalId, holder, holderId }) => {
    const attendee = attendees.get(holderId ?? NaN)
    const name = [named(holder, holderId), ...(attendee ? absences(attendee, wording) : [])].join(', ')
    return t('byProxy', { what: named(principal, principalId), name })
  })
  const names = [...new Set(texts)]
  return names.length > maxNamed ? t.number(names.length) : names.join(', ')
}

export function apologiesText({ facts, t }: ShortWording): string {
  const { apologies = [] } = facts
  if (apologies.length > maxNamed) return t.number(apologies.length)
  const named = namingIn(facts)
  return sortedByLastName(apologies, t.language)
    .map(({ id, name }) => named(name, id))
    .join(', ')
}

/** Apologies are entered at the names. If that leaves their item empty, they stand there instead of in the head. */
export function itemForApologies({ facts, isForOutsiders }: ShortWording): MinutesItem | undefined {
  if (isForOutsiders) return undefined
  return printedItems(facts).find(
    ({ kind, title, text, notes, isTask }) =>
      kind === 'other' && !isTask && text + notes === '' && isApologies(title),
  )
}

const runOn = (rows: readonly Fact[]): Block[] => {
  const filled = rows.filter(([, value]) => value !== '')
  return filled.length > 0 ? [{ type: 'runOn', rows: filled }] : []
}

const officersIn = (wording: ShortWording): ReturnType<typeof officersOf> =>
  officersOf(wording.facts, wording, true).filter(([role]) => role !== 'usher')

/** An extract goes to outsiders, and names only who chaired and who wrote. */
export const leadingOfficers = (wording: ShortWording): Block[] =>
  runOn(
    officersIn(wording)
      .filter(([role]) => role === 'chair' || role === 'secretary' || role === 'clerk')
      .map(([role, names]) => [roleLabel(role, wording.t), names.join(', ')]),
  )

export function peopleBlocks(wording: ShortWording): Block[] {
  const { facts, t, short } = wording
  const isCrowd = hasCrowd(facts)
  const present = isCrowd ? [] : sortedByLastName(membersIn(facts), t.language)
  const officers = officersIn(wording)
  const isListed = (officer: string): boolean => present.filter(({ name }) => name === officer).length === 1
  // An office with a row of its own has all its holders there.
  const inRows = officers.filter(([, names]) => !names.every(isListed))
  const named = namingIn(facts)
  const inSubstitutions = new Set(substitutionsIn(facts).flatMap(({ id, replaces }) => [id, replaces.id]))
  const byAbsence = Map.groupBy(present, (one) => absences(one, wording).join(', '))
  // On a second day many are missing, and a date for each would bury their names.
  const groups = facts.adjournments
    ? [...byAbsence].filter(([absence, all]) => absence && all.length > 2)
    : []
  const grouped = groups.flatMap(([, all]) => all)
  const entryOf = (one: Attendee): string => {
    const roles = officers.filter(([, names]) => names.includes(one.name) && names.every(isListed))
    const remarks = [
      ...roles.map(([role]) => short('as', { role })),
      ...(one.isEntitled || inSubstitutions.has(one.id) ? [] : [short('voteless')]),
      ...new Set(one.stays.flatMap(({ via }) => (via === null ? [] : short('via', { name: via })))),
      ...(grouped.includes(one) ? [] : absences(one, wording)),
    ]
    const name = named(one.name, one.id)
    return remarks.length > 0 ? `${name} (${remarks.join(', ')})` : name
  }
  const lists = [
    present
      .filter((one) => !grouped.includes(one))
      .map(entryOf)
      .join(', '),
    ...groups.map(([label, all]) => t('labelled', { label, text: all.map(entryOf).join(', ') })),
  ]
  return runOn([
    [short(facts.restated?.about ? 'amongPresent' : 'present'), lists.filter(Boolean).join(t.sign(';'))],
    ...inRows.map(([role, names]): Fact => [roleLabel(role, t), names.join(', ')]),
    [short('represented'), isCrowd ? '' : representedText(wording)],
    [t('guests'), guestsText(facts, t)],
    [t('apologies'), itemForApologies(wording) ? '' : apologiesText(wording)],
  ])
}
