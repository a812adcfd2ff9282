import { type Person, subscriberOf, type Attendee } from './view.ts'
import { type LineDraft, systemLine } from './lines.ts'
import type { DisconnectWord } from './disconnects.ts'
import { type Change, change } from './change.ts'

export const leftLine = ({ name }: Person): LineDraft => systemLine('left', { name })

export const joinedLine = (
  verb: 'joined' | 'rejoined',
  { name, proxyName }: Pick<Attendee, 'name' | 'proxyName'>,
): LineDraft =>
  proxyName ? systemLine(`${verb}ByProxy`, { name, proxy: proxyName }) : systemLine(verb, { name })

/** A departing attendee, and the disconnect message that they get. */
export type Departing = { attendee: Attendee; told: DisconnectWord | null; lost: boolean }

/** The change for these departures, with their lines for the record. */
export function depart(departing: readonly Departing[], lines: LineDraft[]): Change {
  const people = departing.map(({ attendee, told, lost }) => ({
    member: attendee.id,
    subscriber: subscriberOf(attendee),
    told,
    lost,
  }))
  const gone = people.flatMap(({ member, lost }) => (lost ? [] : [member]))
  const write = { lines, depart: people.map(({ member }) => member), ...(gone.length > 0 && { gone }) }
  return people.length === 0 ? change(write) : change(write, { type: 'departed', people })
}
