import type { MeetingData, Overview, Person, Precedents, VoteKind } from '../../../../association/data.ts'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import { usualRules } from '../../../../secretariat/usual-rules.ts'
import { withKind } from '../../forms/terms/terms.ts'
import { call, ownZone } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { type Edited, editedOf, newQuestion, newVote, withPreset, withQuestions } from './edited.ts'
import { eveningAfter, wallNow, wallTimeOf } from './times.ts'

/** A vote as it was sent, but running from today for as many days, and without any extension. */
async function readLast(id: number): Promise<Edited> {
  const [meeting, desk] = await Promise.all([
    call<MeetingData>('GET', `/meetings/${id}`),
    askDesk(id, 'desk'),
  ])
  const end = wallTimeOf(desk.incidents.find((one) => one.type === 'extended')?.from ?? desk.until, desk.zone)
  const days = (Date.parse(end.slice(0, 10)) - Date.parse(meeting.when.slice(0, 10))) / 86_400_000
  const until = eveningAfter(wallNow(desk.zone), Math.max(1, days)).slice(0, 10) + end.slice(10)
  return { ...editedOf(meeting, desk), until }
}

/**
 * A new vote has the terms of the last of its kind, and the rules of that or of a newer meeting. Its voters are today's
 * board or all members, and never an old list of names.
 */
export async function startOf(kind: VoteKind, { zone, organiser }: Overview): Promise<Edited> {
  const { vote, meeting } = await call<Precedents>('GET', `/precedents?kind=${kind}`)
  const rulesOf = Math.max(vote ?? 0, meeting ?? 0) || null
  const [people, board, rules, last, held] = await Promise.all([
    call<Person[]>('GET', '/people'),
    call<Person[]>('GET', '/board'),
    rulesOf ? call<Rules>('GET', `/meetings/${rulesOf}/rules`) : usualRules,
    vote ? readLast(vote) : null,
    meeting ? call<MeetingData>('GET', `/meetings/${meeting}`) : null,
  ])
  const isMember = (id: number): boolean => people.some((one) => one.id === id)
  const usual = held?.chairs ?? people.filter(({ name }) => name === organiser.name)
  const chairs = (last?.chairs ?? usual.map(({ id }) => id)).filter(isMember)
  let start: Edited = {
    ...newVote({ zone: last?.zone ?? zone ?? ownZone(), rules, chairs, rulesOf }),
    madeAs: kind,
  }
  if (kind === 'board')
    start = withPreset(
      { ...start, members: [] },
      'board',
      board.map(({ id }) => id),
    )
  if (last) {
    const { terms, keys, until } = last
    const isKnown = typeof terms.majority !== 'string' || terms.majority in rules.majorities
    start.until = until
    start.terms = isKnown ? terms : { ...terms, majority: null }
    start.keys = keys.holders === 'tellers' ? { ...keys, tellers: keys.tellers.filter(isMember) } : keys
  }
  if (kind !== 'election') return start
  const [blank, former] = [newQuestion(), last?.questions.find((one) => one.terms.election)]
  const { election, majority = null } = former?.terms ?? {}
  const terms = { ...withKind(blank.terms, kind, rules), ...(election && { election, majority }) }
  const nominations = former?.nominations ? { nominees: [], struck: [] } : null
  return withQuestions(start, [{ ...blank, terms, nominations }])
}
