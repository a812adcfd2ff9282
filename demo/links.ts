import { networkInterfaces } from 'node:os'
import type { SampleMeeting } from '../src/meeting/rehearsal/association.ts'
import type { PresencePage } from './presence.ts'

export type Samples = {
  meeting: SampleMeeting
  chat: readonly { user: string; key: string }[]
  presence: readonly PresencePage[]
}

type Link = { path: string; words: string }
type Group = { words: string; links: Link[] }

/** Returns the demo's links, the main one first. */
export function linksOf({ meeting, chat, presence }: Samples): [first: Link, ...Group[]] {
  const memberPath = (key: string): string => `/meeting/${meeting.id}/${key}`
  const memberLinks = meeting.members.map(({ name, key, isChair, proxyName }) => ({
    isChair,
    path: memberPath(key),
    words: isChair ? `${name}, who chairs` : proxyName ? `${name}, for whom ${proxyName} comes` : name,
  }))
  const [first = { path: '/', words: '' }] = memberLinks.filter(({ isChair }) => isChair)
  const anybody = meeting.members.at(-1)?.key ?? ''
  return [
    first,
    { words: `${meeting.name}: each link in a window of its own.`, links: memberLinks },
    {
      words: 'Beside it:',
      links: [
        { path: `${memberPath(anybody)}/hall`, words: 'The meeting on a big screen' },
        { path: `${memberPath(anybody)}/record`, words: 'The record of the meeting' },
        ...chat.map(({ user, key }) => ({ path: `/chat?session_key=${key}`, words: `Chat, as ${user}` })),
        { path: '/document/demo#sketch', words: 'A sheet to draw on together' },
        ...presence.map(({ user, path }) => ({ path, words: `Who is online, as ${user}` })),
        { path: '/topics', words: 'What happens in the association, live' },
        { path: '/status', words: 'What the operator sees' },
      ],
    },
  ]
}

/** The file for -home (docs/reference/flags.md). */
export const homeFile = (groups: readonly Group[]): string =>
  groups
    .map(({ words, links }) => [words, ...links.map(({ path, words }) => `${path} ${words}`), ''].join('\n'))
    .join('\n')

/** An address at which other devices on the network can reach this machine; null if it has no network. */
export function lanAddress(): string | null {
  const found = Object.values(networkInterfaces())
    .flat()
    .find((one) => one && !one.internal && one.family === 'IPv4')
  return found?.address ?? null
}
