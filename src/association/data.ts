// What the API sends. The page imports these types.

export type Overview = Readonly<{
  /** Empty until an organiser has given it. */
  name: string
  language: string
  zone: string | null
  /** The address with which links begin. */
  url: string
  organiser: Readonly<{ id: number; name: string }>
  members: number
  /** How many of them may vote today. */
  entitled: number
  firstMeeting: number | null
  /** Whether links have ever gone out. */
  hasInvited: boolean
}>
