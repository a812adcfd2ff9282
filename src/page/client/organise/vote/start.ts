import type { Overview, VoteKind } from '../../../../association/data.ts'
import { yearOf } from '../../../../association/members/seat-data.ts'
import { followsLaw, isLongPreset, longPresets } from '../../../../meeting/long/presets.ts'
import { allowsTerm } from '../../../../meeting/voting/term-kinds.ts'
import { usualRules } from '../../../../meeting/voting/usual-rules.ts'
import { withKind, withSeats } from '../../forms/terms/terms.ts'
import { call, ownZone, readDueSeats } from '../hooks.ts'
import { askDesk } from './desk.ts'
import {
  type Edited,
  editedOf,
  newQuestion,
  newVote,
  withBoardTotals,
  withPreset,
  withQuestions,
} from './edited.ts'
import { dueOffices } from './offices.ts'
import { eveningAfter, wallNow, wallTimeOf } from './times.ts'
import { openVault } from '../../kit/vault.ts'
import { withNominations } from './unopposed.ts'
import { isAlike } from '../../forms/rules/rules.ts'

/** Moves a wall time by as many days as lie between two others. */
const moved = (wall: string, from: string, to: string): string =>
  eveningAfter(wall, (Date.parse(to.slice(0, 10)) - Date.parse(from.slice(0, 10))) / 86_400_000).slice(
    0,
    10,
  ) + wall.slice(10)

/** A vote as it was sent, without any extension. */
async function readLast(id: number): Promise<Edited & { when: string }> {
  const [meeting, desk] = await Promise.all([call('GET', `/meetings/${id}`), askDesk(id, 'desk')])
  const end = wallTimeOf(desk.incidents.find((one) => one.type === 'extended')?.from ?? desk.until, desk.zone)
  return { ...editedOf(meeting, desk), when: meeting.when, until: end }
}

/**
 * A new vote has the terms of the last of its kind and group, and the rules of that or of a newer meeting. Its voters are today's
 * board, group or members, and never an old list of names.
 */
export async function startOf(
  kind: VoteKind,
  { zone, organiser, ownGroup }: Overview,
  chosen?: number,
): Promise<Edited> {
  const board = kind === 'board' ? (await call('GET', '/groups')).find(({ isBoard }) => isBoard) : undefined
  const group = chosen ?? ownGroup ?? board?.id ?? 0
  const { vote, meeting } = await call('GET', `/precedents?kind=${kind}&group=${group}`)
  const rulesOf = Math.max(vote ?? 0, meeting ?? 0) || null
  const [people, rules, last] = await Promise.all([
    call('GET', '/people'),
    rulesOf ? call('GET', `/meetings/${rulesOf}/rules`) : usualRules,
    vote ? readLast(vote) : null,
  ])
  const isMember = (id: number): boolean => people.some((one) => one.id === id)
  const own = people.filter(({ name }) => name === organiser.name).map(({ id }) => id)
  // An author who is not on the list gets their own last choice, and never a colleague's.
  const chairs =
    own.length === 1
      ? own
      : openVault(`organiser ${organiser.id}`).read<number[]>('chairs', []).filter(isMember)
  let start: Edited = {
    ...newVote({ zone: last?.zone ?? zone ?? ownZone(), rules, chairs, rulesOf }),
    madeAs: kind,
  }
  if (kind === 'board') start = withPreset({ ...start, members: [] }, 'board', board)
  if (last) {
    const { keys } = last
    // The form has no tick for an end by itself, so only a preset brings that.
    const terms = last.terms.preset ? withBoardTotals(last.terms) : { ...last.terms, endsWhenDecided: false }
    const now = wallNow(start.zone)
    const until = moved(last.until, last.when, now)
    if (until > now) start.until = until
    // The last vote's majority answers nothing about a new motion, but a preset's does. A board that has left it is asked.
    const { majority } = (isLongPreset(terms.preset) ? longPresets[terms.preset] : start).terms
    const wasKept = last.questions.every((one) => isAlike(one.terms.majority ?? terms.majority, majority))
    start.terms = { ...terms, majority: wasKept || followsLaw(terms) ? majority : null }
    if (kind === 'board' && allowsTerm(terms, 'endsWhenAllVoted'))
      start.terms = { endsWhenAllVoted: true, ...start.terms }
    start.keys = keys.holders === 'tellers' ? { ...keys, tellers: keys.tellers.filter(isMember) } : keys
  }
  if (ownGroup !== null) start = { ...start, group: ownGroup, members: people.map(({ id }) => id) }
  if (kind !== 'election') return start
  // Nobody expects the minutes to say whom they voted for.
  if (!last) start.terms = { ...start.terms, names: 'totals' }
  const [blank, former] = [newQuestion(), last?.questions.find((one) => one.terms.election)]
  const { election, majority = null } = former?.terms ?? {}
  // A preset's yes or no for each name was nobody's choice.
  const wasChosen = election && !(election.method === 'each' && start.rules.elections?.method === 'each')
  const proposed = withSeats(withKind(blank.terms, kind, rules), election?.seats ?? 1, rules)
  const terms = {
    ...proposed,
    ...(followsLaw(start.terms) && { majority: null }),
    ...(wasChosen && { election, majority }),
  }
  const first = { ...blank, terms }
  const office = former?.nominations ? withNominations(first, true, rules) : first
  const due = group === 0 ? (await readDueSeats(yearOf(start.until))).elections : []
  start = withQuestions(start, due.length > 0 ? dueOffices(office, due, rules) : [office])
  if (!last || !former?.nominations) return start
  const { preset } = start.terms
  const { nominationsUntil } = isLongPreset(preset) ? withPreset(start, preset) : start
  const anew = (wall: string): string => moved(wall, last.nominationsUntil, nominationsUntil)
  return {
    ...start,
    nominationsUntil: anew(last.nominationsUntil),
    when: anew(last.when),
    until: anew(last.until),
  }
}
