// What the organiser's page gets to know about accounts. The page imports this file.

/** How an account was matched: by the list's account, by a verified address, or through the mailed link to a member's page. */
export type BindingWay = 'account' | 'address' | 'connected'

/**
 * `shared`: several people fit. `otherAccount`: the one who fits is bound to another, or listed with another.
 * `taken`: the account is another member's.
 */
export type Mismatch = 'unknown' | 'shared' | 'otherAccount' | 'taken'

/** `secondVote`: a vote that the account may have cast as another member still counts. */
export type LockoutCause = Mismatch | 'secondVote'

export type AccountData = Readonly<{
  binding: Readonly<{ account: string; way: BindingWay; holds: boolean }> | null
  lockout: Readonly<{ account: string; cause: LockoutCause }> | null
}>
