import type { CallerType } from '../src/access/caller.ts'
import { type DescribedRoute, describeRoutes, type Field, splitAnswer } from './route-fields.ts'

const callers: Record<CallerType | 'anybody', string> = {
  anybody: 'needs no credential',
  administrator: 'has the cookie of a session, and this role',
  organiser: 'has the cookie of a session, and this role',
  groupOrganiser:
    "has the cookie of a session, and this role. Lists have only their group's part, and other meetings get 404",
  member: "has a member's or a guest's key to this meeting, and is not banned",
  secretary: 'is such a member, and has the role of secretary or of chair in the minutes',
  chair: 'is such a member, and chairs the meeting or is in charge of the vote',
  actingOrganiser: 'has the pass of `POST /meetings/:meeting/pass`, which ends with its session',
  readingOrganiser: 'has the pass of `GET /meetings/:meeting/visit`, which ends with its session',
  clerk: 'has the pass of `GET /meetings/:meeting/visit?to=run`, which ends with its session',
  editingOrganiser:
    'has the pass of `GET /meetings/:meeting/visit?to=minutes.write`, which ends with its session',
  sharedReader:
    'has opened shared minutes from their member page within the last hour, or has the key of a banned member to a finished meeting with rules',
  homeOwner: 'has the secret of their member page in `list`, from a mail or from signing in',
  readingToken: 'is a program with a token that only reads',
  writingToken: 'is a program with a token that also writes',
}

/** Lists the outermost fields. */
function namesOf(fields: readonly Field[]): string {
  const needs = fields.find(({ path }) => path === '')?.needs
  const names = new Set(fields.flatMap(({ path }) => /^(?:\[\])?\.(\w+)/.exec(path)?.[1] ?? []))
  const list = Array.from(names, (name) => `\`${name}${needs?.includes(name) === false ? '?' : ''}\``).join(
    ', ',
  )
  return fields[0]?.path.startsWith('[]') ? `a list${list && ` with ${list}`}` : list
}

function entryOf(described: DescribedRoute, table: readonly DescribedRoute[]): string {
  const { route, name, query, body } = described
  const { like, more } = splitAnswer(described, table)
  const parts = {
    Query: namesOf(query),
    Body: route.body === 'file' ? 'the file' : namesOf(body),
    Answer: [like && `as \`${like}\``, namesOf(more)].filter(Boolean).join(', and '),
  }
  const lines = Object.entries(parts).flatMap(([part, text]) => (text ? [`  - ${part}: ${text}`] : []))
  const marks = [route.once && 'acts once', route.unlogged && 'unlogged'].filter(Boolean).join(', ')
  return [`- \`${name}\`${marks && ` (${marks})`}: ${route.summary}`, ...lines].join('\n')
}

function sectionsOf(table: readonly DescribedRoute[]): string {
  const titleOf = ({ route }: DescribedRoute): string => route.allows.join(', ')
  return Array.from(new Set(table.map(titleOf)), (title) => {
    const entries = table.filter((one) => titleOf(one) === title).map((one) => entryOf(one, table))
    return `### For ${title}\n\n${entries.join('\n')}`
  }).join('\n\n')
}

/** docs/reference/routes.md */
export function routesDocument(): string {
  const { organiser, meeting, program, page } = describeRoutes()
  return `# Routes

\`npm run docs\` makes this page from the tables of routes. It names the outermost fields; a request may leave out those with a \`?\`, but [a form without its \`base\` is whole](../operator/association.md#the-pages-routes).
[The record of the interface](../../test/releases/interface.txt) has all fields with their types. A change is in the activity log unless its route is marked as unlogged.

## Callers

${Object.entries(callers)
  .map(([type, meaning]) => `- **${type}** ${meaning}.`)
  .join('\n')}

## Below /api/v1

[The API](../clients/api.md) explains these.

${sectionsOf(program)}

## Below /organise/api

A change needs the page's \`Origin\`. A refusal has \`error\`, \`values\` and \`message\`.

Where a route acts once, send an id of your own as the header \`Idempotency-Key\`. For a day, the same request with the same id then changes
nothing more, and gets the \`id\` of what it has made. A form below /meeting sends its id as \`?request=\`.

${sectionsOf(organiser)}

## Below /meeting/ID/KEY/

[Written votes](../clients/long-votes.md) refuse with \`code\`, \`text\` and \`values\`, and documents in plain text. An unknown key gets 404.

${sectionsOf(meeting)}

## Members' and public pages

A body is an HTML form. \`/sign-in\` exists only with [a provider](../operator/sign-in.md).

${sectionsOf(page)}
`
}
