import { networkInterfaces } from 'node:os'
import { organiserLink } from '../src/association/organisers.ts'
import type { Sample, SampleMeeting, Seat } from './association.ts'
import type { PresencePage } from './presence.ts'
import type { Say } from './language.ts'

type Samples = Sample & {
  pastMeeting: SampleMeeting | null
  chat: readonly { user: string; key: string }[]
  presence: readonly PresencePage[]
  /** The origin of the example pages. */
  examples: string
}

const pathOf = ({ id }: SampleMeeting, { key }: Seat): string => `/meeting/${id}/${key}`

/** The seat that no sample member takes. */
const freeSeat = ({ chair, seats }: SampleMeeting): Seat =>
  seats.find(({ person }) => person.part === 'free') ?? chair

export const freeSeatPath = (meeting: SampleMeeting): string => pathOf(meeting, freeSeat(meeting))

/** The few links for the terminal, the chair's first. Those to the sample lead through its `entrance`. */
export function printedLinks({ meeting, organiser }: Sample, server: string, entrance: string): string {
  const own = `  ${organiserLink(server, organiser)}\n`
  if (!meeting) return `Your association, as its organiser:\n\n${own}\nMore is on ${server}/`
  return `Open this, and chair a sample assembly. Its members come, speak and vote by themselves:

  ${entrance}${pathOf(meeting, meeting.chair)}

To see the sample association as its organiser:

${own}
A member's seat, the big screen and finished minutes are on ${entrance}/
For real meetings, stop this and start without the sample members: node dist/plenum.js -data ~/club`
}

/** The file for -home (docs/reference/flags.md). `isOpen`: other devices can read it. */
export function homeFile(samples: Samples, isOpen: boolean, say: Say): string {
  const { meeting, pastMeeting, organiser, hasOwnMembers, memberHome, chat, presence } = samples
  // The organiser sees the user's own member list, so their link is not shown to everybody.
  const own = say('The organiser’s pages')
  const organise =
    isOpen || hasOwnMembers
      ? `/organise ${own} ${say('(by the link in the terminal)')}`
      : `${organiserLink('', organiser)} ${own}`
  const home = memberHome
    ? [`/join?list=${memberHome} ${say('A member’s own page, with past decisions')}`]
    : []
  const minutes = pastMeeting
    ? [`${freeSeatPath(pastMeeting)}/minutes?form=short ${say('The minutes of a finished meeting')}`]
    : []
  return [
    ...(meeting
      ? [...mainLinks(meeting, say), ...minutes, ...home, organise, ...otherSeats(meeting, say)]
      : [organise]),
    say('For developers'),
    ...chat.map(({ user, key }) => `/chat?session_key=${key} Chat, as ${user}`),
    '/document/demo#sketch A sheet to draw on together',
    ...presence.map(({ user, path }) => `${path} Who is online, as ${user}`),
    '/topics What happens in the association, live',
    '/status What the operator sees',
    ...exampleLinks(samples),
    '',
  ].join('\n')
}

function exampleLinks({ examples, meeting, chat: [session], presence: [person] }: Samples): string[] {
  const pages = [
    meeting && `meeting.html#meeting=${meeting.id}&key=${freeSeat(meeting).key}`,
    session && `chat.html#key=${session.key}`,
    'document.html#id=list',
    'topics.html',
    person && `presence.html${person.path.replace('/presence', '')}`,
  ]
  return pages.flatMap((page) => (page ? `${examples}/${page} examples/${page.replace(/#.*/, '')}` : []))
}

function mainLinks(meeting: SampleMeeting, say: Say): string[] {
  const [chair, guest] = [meeting.chair, freeSeat(meeting)]
  return [
    say('Try the sample assembly:'),
    `${pathOf(meeting, chair)} ${say('Chair it, as {name}').replace('{name}', chair.name)}`,
    ...(guest === chair
      ? []
      : [`${pathOf(meeting, guest)} ${say('Take part, as {name}').replace('{name}', guest.name)}`]),
    `${pathOf(meeting, guest)}/hall ${say('The big screen')}`,
  ]
}

function otherSeats(meeting: SampleMeeting, say: Say): string[] {
  const having = (part: Seat['person']['part']): Seat[] =>
    meeting.seats.filter(({ person }) => person.part === part)
  const links = (seats: Seat[], what: string): string[] =>
    seats.map((seat) => `${pathOf(meeting, seat)} ${seat.name}, ${say(what)}`)
  return [
    say('More seats. A sample member leaves theirs to whoever opens it:'),
    ...links(having('free').slice(1), 'a free seat'),
    ...links(having('secretary'), 'the secretary'),
    ...links(
      having('member').filter(({ person }) => person.holds),
      'who holds a proxy',
    ),
  ]
}

/** An address at which other devices on the network can reach this machine; null if it has no network. */
export function lanAddress(): string | null {
  const found = Object.values(networkInterfaces())
    .flat()
    .find((one) => one && !one.internal && one.family === 'IPv4')
  return found?.address ?? null
}
