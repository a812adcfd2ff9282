import * as v from 'valibot'
import { readFields } from '../../../hub/json.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import type { Change } from '../../model/change.ts'
import { changeIn, type Part } from '../../model/part.ts'
import { isEntitled } from '../../voting/roll.ts'
import { idField } from '../../model/fields.ts'
import type { Attendee, InAssembly, Meeting } from '../../model/view.ts'
import type { Credential } from '../../commands/attendance.ts'
import type { Fact } from '../../model/facts.ts'
import type { MemberId } from '../../model/member.ts'
import type { LobbyData, Waiting } from './data.ts'
import { systemLine } from '../../model/lines.ts'
import { refuse } from '../../model/rejections.ts'

/** Chairs get the whole list at each change. Those beyond it are listed when they ask again and there is room. */
const maxWaiting = 200

export const Admit = v.object({ user: idField('Invalid or no user') })

/** Lists these latecomers for the chairs. */
export function waitInLobby({ assembly }: Meeting, coming: readonly Credential[]): Fact[] {
  if (!assembly || coming.length === 0) return []
  const { roll, parts } = assembly
  const added = coming
    .filter(({ id }) => !parts.lobby.some((known) => known.id === id))
    .slice(0, maxWaiting - parts.lobby.length)
    .map(({ id, name, proxyName }): Waiting => ({
      ...{ id, name, onRoll: roll !== null && isEntitled(roll, id) },
      ...(proxyName && { proxy: proxyName }),
    }))
  if (added.length === 0) return []
  return changeIn('lobby', [], undefined, { type: 'lobbyChanged', waiting: [...parts.lobby, ...added] }).facts
}

function admit({ assembly }: InAssembly, by: Attendee, member: MemberId): Change | Rejection {
  const admitted = assembly.parts.lobby.find(({ id }) => id === member)
  if (!admitted) return refuse('notWaiting')
  const waiting = assembly.parts.lobby.filter((one) => one !== admitted)
  return changeIn(
    'lobby',
    [systemLine('admitted', { name: admitted.name, by: by.name })],
    { admitted: member },
    { type: 'lobbyChanged', waiting },
  )
}

const eventOf = (waiting: LobbyData) => ({ type: 'lobby', data: waiting }) as const

export const lobby: Part<'lobby'> = {
  commands: { admit: { for: 'chair', read: (json) => readFields(Admit, json) } },
  decide: (meeting, by, { user }) => admit(meeting, by, user),
  build: (stored = []) => stored,
  pack: (waiting) => waiting,
  apply({ assembly }, fact) {
    if (fact.type === 'part' && fact.part === 'lobby') assembly.parts.lobby = fact.fact.waiting
  },
  due({ assembly, attendees, banned, state }) {
    const waiting = assembly.parts.lobby.filter(
      ({ id }) => state === 'open' && !attendees.has(id) && !banned.has(id),
    )
    if (waiting.length === assembly.parts.lobby.length) return null
    return {
      at: -Infinity,
      change: () => changeIn('lobby', [], undefined, { type: 'lobbyChanged', waiting }),
    }
  },
  tell({ assembly }, fact) {
    const waiting = assembly.parts.lobby
    const mayHaveNewChair = fact.type === 'attendeesChanged' && waiting.length > 0
    return mayHaveNewChair || (fact.type === 'part' && fact.part === 'lobby')
      ? [{ to: 'admins', event: eventOf(waiting) }]
      : []
  },
  greet({ assembly, attendees }) {
    const told = assembly.parts.lobby.length === 0 ? [] : [eventOf(assembly.parts.lobby)]
    return (member) => (member !== null && attendees.get(member)?.admin ? told : [])
  },
}
