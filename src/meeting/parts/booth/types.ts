import type { MemberId } from '../../model/member.ts'

export type BoothCommand =
  | { type: 'setbooth'; key: string }
  | { type: 'openbooth' | 'closebooth'; user: MemberId; anyway?: boolean }
  | { type: 'leavebooth' }

/** `key` is a hash, and null until a booth is set up. `at` and `visited` are about the running question. */
export type Booth = Readonly<{
  key: string | null
  at: MemberId | null
  visited: readonly MemberId[]
  /** The votes that were cast in this visit. The booth is shown no other answer. */
  cast?: readonly MemberId[]
}>

export type BoothTypes = {
  command: BoothCommand
  fact: Partial<Booth>
  state: Booth
  stored: Booth
  write: { key: string } | { poll: number; member: MemberId; by: MemberId } | { closed: number }
}
