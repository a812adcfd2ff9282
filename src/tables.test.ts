// The lint limits what one door imports of another. These tests do the same for SQL, by reading the source's text.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { siteTables } from './secretariat/site-tables.ts'

const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.ts') && !path.endsWith('.test.ts') && !path.startsWith('page/'))
  .map((path) => ({
    path,
    folder: path.split('/')[0],
    code: readFileSync(`src/${path}`, 'utf8').replaceAll(/^\s*(?:\/\/|\/?\*|--).*$/gm, ''),
  }))
type Source = (typeof sources)[number]

const found = (code: string, pattern: RegExp): string[] =>
  Array.from(code.matchAll(pattern), ([, first]) => first)
const distinct = (names: string[]): string[] => [...new Set(names)].sort()

const doors = sources
  .filter(({ path, folder }) => path === `${folder}/door.ts` && folder !== 'hub')
  .map(({ folder }) => folder)

/** A table belongs to the folder whose migration creates it. Where there is no site, the association takes its place. */
const owners = new Map([
  ...sources.flatMap(({ folder, code }) =>
    found(code, /create (?:unlogged )?table (plenum\.\w+)/g).map((table) => [table, folder] as const),
  ),
  ...siteTables.map((table) => [table, 'association'] as const),
])

const isOfOtherDoor = (table: string, { folder }: Source): boolean =>
  doors.some((door) => door !== folder && door === owners.get(table))

/** What `find` finds in the files outside the secretariat, by folder. */
function byFolder(find: (source: Source) => string[]): Record<string, string[]> {
  const all: Record<string, string[]> = {}
  for (const source of sources.filter(({ folder }) => folder !== 'secretariat'))
    for (const one of find(source)) all[source.folder] = distinct([...(all[source.folder] ?? []), one])
  return all
}

const write = String.raw`\b(insert\s+into|merge\s+into|(?<!(?:for|key) )update|delete\s+from|truncate(?:\s+table)?)\s+`

/** The statements that write another door's table, with the columns that an update sets. */
function writesAcross(source: Source): string[] {
  const pattern = new RegExp(
    String.raw`${write}([\w.]+)(?=(?:\s+\w+)?\s+set\b([^\x60]*?)(?:\bwhere\b|\x60)|)`,
    'g',
  )
  return Array.from(source.code.matchAll(pattern))
    .filter(([, , table]) => isOfOtherDoor(table, source))
    .map(([, verb, table, set = '']) => [verb, table, ...found(set, /(?:^|,)\s*(\w+) =/g)].join(' '))
}

test("a door writes another door's tables only through meeting/api.ts or the secretariat", () => {
  // A rehearsal plays the site, in a database of its own.
  const playsSite = (source: Source, statement: string): boolean =>
    source.path === 'meeting/cli/rehearsal/association.ts' && !statement.includes('plenum.')
  assert.deepEqual(
    byFolder((source) => writesAcross(source).filter((statement) => !playsSite(source, statement))),
    {
      // A site grants its meeting server these three (docs/operator/database.md).
      meeting: [
        'insert into membership_meetingmessagelog',
        'update membership_meeting state',
        'update membership_membermeetingkey allowrejoin',
      ],
    },
  )
})

test('only these files of the doors compute the name of a table that they write', () => {
  // The test above cannot see such writes. Before you add a file, make sure that the tables are its door's own.
  const computed = new RegExp(String.raw`${write}(?:plenum\.)?\$\{`)
  assert.deepEqual(
    distinct(
      sources
        .filter(({ folder, code }) => doors.includes(folder) && computed.test(code))
        .map(({ path }) => path),
    ),
    [
      'association/erase.ts',
      'association/mail/queue.ts',
      'chat/schema.ts',
      'meeting/preparation/meeting-tables.ts',
      'meeting/store/opening.ts',
    ],
  )
})

test("a door reads only these of another door's tables in schema plenum", () => {
  const readAcross = (source: Source): string[] =>
    found(source.code, /\bplenum\.(\w+)/g).filter((name) => isOfOtherDoor(`plenum.${name}`, source))
  assert.deepEqual(byFolder(readAcross), {
    activity: ['activity', 'activity_change'],
    access: [
      'api_token',
      'assembly',
      'association',
      'ban',
      'group_member',
      'home_pass',
      'identity',
      'inherited_group',
      'invitation',
      'invited_guest',
      'link_log',
      'list_link',
      'long_vote',
      'meeting_group',
      'member',
      'minutes',
      'minutes_pass',
      'office',
      'organiser',
      'reading_pass',
    ],
    association: [
      'assembly',
      'decision',
      'details',
      'item',
      'long_incident',
      'long_vote',
      'mandate',
      'minutes',
      'roll',
      'seal',
      'stay',
      'weight',
    ],
    meeting: [
      'activity',
      'activity_change',
      'association',
      'attachment',
      'delivery',
      'group_member',
      'identity',
      'invitation',
      'invited_guest',
      'link_log',
      'link_log_said',
      'mail_server',
      'meeting_group',
      'member',
      'member_group',
      'notice',
      'organiser',
      'post',
      'provider',
    ],
  })
})

test("SQL outside the meeting takes the meeting's JSON whole, so that the compiler sees its keys", () => {
  const columns = distinct(
    sources
      .filter(({ folder }) => folder === 'meeting')
      .flatMap(({ code }) => found(code, /(?:^|\bcolumn|\badd)\s+(\w+) jsonb?\b/gm)),
  )
  for (const known of ['terms', 'draft', 'rules', 'outcome', 'candidates', 'incident'])
    assert.ok(columns.includes(known), known)
  const json = String.raw`(?:${columns.join('|')}|told_terms\([^)]*\))`
  const operator = String.raw`(?:->>?|#>>?|#-|@[>?@]|<@)\s*\S+|(?:\?[|&]?|-|\|\||\[)\s*(?:'[^']*'(?!\s*:\s)|\$\{|array\b|jsonb?_)`
  const byKey = new RegExp(
    String.raw`(\b${json}(?:::\w+|\))?\s*(?:${operator})|\bjsonb?_(?!agg)\w+\((?:\w+\.)?${json}\b)`,
    'g',
  )
  const uses = sources
    .filter(({ folder, code }) => folder !== 'meeting' && code.includes('plenum.'))
    .flatMap(({ path, code }) => found(code, byKey).map((use) => `${path}: ${use}`))
  // These are in the texts of released migrations.
  assert.deepEqual(uses.sort(), [
    "association/invitations/schema.ts: draft ->> 'manner'",
    "association/invitations/schema.ts: draft ->> 'mode'",
    "association/invitations/schema.ts: terms ->> 'names'",
    "association/schema.ts: incident ->> 'type'",
    "association/schema.ts: rules ->> 'votingAge')::int",
  ])
})

test('only one module looks into the rows of the activity log by key', () => {
  const byKey = /\b(?:before|after)(?:, '\{\}')?\)*\s*(?:->|#>|@>|\?[|&]|\? (?:'|\$\{))/
  const readers = sources.filter(({ code }) => code.includes('plenum.activity_change') && byKey.test(code))
  assert.deepEqual(
    readers.map(({ path }) => path),
    // The second is the text of a migration, which reads the rows as they are at its own schema.
    ['activity/changes.ts', 'association/members/schema.ts'],
  )
})
