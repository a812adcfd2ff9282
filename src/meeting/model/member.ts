/** The id of a member's account on the association's site. */
export type MemberId = number
