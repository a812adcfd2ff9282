import type { MemberId } from '../../model/member.ts'

/** Those who have a key and are not on the roll, present or not. Unless the rules let them hold proxies, these are only an association's invited guests, and newcomers: members who got their key after the opening. */
export type Invited = readonly (readonly [id: MemberId, name: string, isNewcomer?: true])[]

export type GuestsTypes = {
  command: never
  fact: { type: 'guestsInvited'; invited: Invited }
  /** `told` were told that they are guests or have no vote, and must hear if that ends. */
  state: { invited: Invited; told: Set<MemberId> }
  stored: Invited
  write: never
}
