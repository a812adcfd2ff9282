import type { MemberId } from '../../model/member.ts'
import type { LobbyData } from './data.ts'

export type LobbyTypes = {
  command: { user: MemberId }
  fact: { type: 'lobbyChanged'; waiting: LobbyData }
  state: LobbyData
  stored: LobbyData
  write: { admitted: MemberId }
}
