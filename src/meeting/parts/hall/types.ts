import type { MemberId } from '../../model/member.ts'
import type { Way } from './data.ts'
import type { Count, HallVote } from '../../voting/data.ts'

export type HallCommand =
  | { type: 'checkin'; user: MemberId; way: Way | null; fewAgree?: boolean; wasMistake?: boolean }
  | { type: 'byhand'; poll: number; user: MemberId; undo?: boolean }
  | ({ type: 'papercount'; poll: number } & Count)
  | { type: 'confirmcount'; poll: number; version: number; gone?: MemberId[] }
  | { type: 'adopt' | 'object'; poll: number }

export type HallTypes = {
  command: HallCommand
  /** `added` are the members whose votes have just gone on paper, or come back from it. */
  fact:
    | { type: 'checkedIn'; member: MemberId; way: Way | null }
    | { type: 'hallVoteChanged'; vote: HallVote; added: MemberId[] }
  /** Who is checked in. */
  state: Map<MemberId, Way>
  stored: [MemberId, Way][]
  write:
    | { member: MemberId; way: Way | null; by: MemberId }
    | { gone: MemberId[] }
    | { mistaken: MemberId; by: MemberId; beforeCountOf: number | null }
    | { poll: number; vote: HallVote }
}
