// The details sent to `plenum.v1` clients (docs/clients/agenda-protocol.md). Pages import these types.

/** Where the members meet. */
export type Held = 'hall' | 'online' | 'both'

/** The chair's statement that the meeting was duly convened. The other two tell of an invitation that Plenum did not send. */
export type Statement = Readonly<{ held: Held; invitedOn?: string; invitedBy?: string }>

/** What the minutes keep of Plenum's own invitations (src/meeting/preparation/convening-data.ts). */
export type Sent = Readonly<{
  ways: readonly Readonly<{ way: 'mail' | 'letter' | 'link'; members: number; first: string; last: string }>[]
  members: number
  unreached: number
  late: number
  outdated: number
  noticeDays: number | null
}>

/** The statement as the minutes have it. `sent` is absent unless Plenum has sent invitations. */
export type Convened = Statement & Readonly<{ name: string; sent?: Sent }>

/** What an invitation and the head of the minutes say about a meeting. What nobody has given is empty. */
export type Details = Readonly<{
  association: string
  /** Such as "Annual general meeting". */
  kind: string
  place: string
  /** The name of a zone, such as Europe/Berlin. */
  timezone: string
  /** The address of a video call, with http or https. */
  call: string
  /** Where the association is registered, and its number there. This is absent if nobody has given it. */
  register?: string
  /** This is absent until the chair has made the statement. */
  convened?: Statement
  /** The meeting's scheduled time, in Unix milliseconds. No command sets it. */
  begins?: number
  /** The last day for members' motions, as YYYY-MM-DD, and whether it has ended in the meeting's zone. It follows from the rules. */
  motions?: Readonly<{ lastDay: string; isOver: boolean }>
  /** The invited members whom the organiser has named as the board, and from the opening on those who have lately left it. No command sets it. */
  board?: readonly number[]
  /** What the meeting was made with, and no chair has looked at yet. This is absent if there is nothing. */
  unseen?: readonly ('rules' | 'agenda')[]
  /** Set if it was called as a meeting round a table. No command sets it. */
  isAtTable?: true
  /** Set once the day of an association's meeting is over at its place. */
  isPast?: true
  /** Who has opened it after its day, in order to type it up. */
  typedUpBy?: string
  /** PDF files, of an item or of the whole meeting. This is absent if there are none. */
  papers?: readonly Readonly<{ id: number; item: number | null; name: string }>[]
}>

export const noDetails: Details = { association: '', kind: '', place: '', timezone: '', call: '' }
