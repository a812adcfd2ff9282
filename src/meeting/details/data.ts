// The details sent to `plenum.v1` clients (docs/clients/agenda-protocol.md). Pages import these types.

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
  /** The meeting's scheduled time, in Unix milliseconds. No command sets it. */
  begins?: number
  /** The invited members whom the organiser has named as the board. No command sets it. */
  board?: readonly number[]
  /** PDF files, of an item or of the whole meeting. This is absent if there are none. */
  papers?: readonly Readonly<{ id: number; item: number | null; name: string }>[]
}>

export const noDetails: Details = { association: '', kind: '', place: '', timezone: '', call: '' }
