import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { errorsDocument } from '../../release/errors.ts'
import { actsDocument } from '../../release/acts.ts'
import { commandFieldsDocument } from '../../release/command-fields.ts'
import { eventsDocument } from '../../release/events.ts'
import { flagsDocument } from '../../release/flags.ts'
import { routesDocument } from '../../release/routes.ts'
import { tablesDocument } from '../../release/tables.ts'
import { isRejection } from '../../src/hub/rejection.ts'
import { disconnects } from '../../src/meeting/model/disconnects.ts'
import { parseRequest } from '../../src/meeting/commands/protocol.ts'
import { createAssociation, createDatabase, createMeeting, createRole } from '../support/database.ts'
import type { Database, TestUser } from '../support/database.ts'
import { blocks, read } from '../support/manual.ts'
import { connect, join } from '../support/meeting-client.ts'
import { denoPermissions, runPlenum, startPlenum } from '../support/server.ts'

const operations = read('docs/operator/database.md')
const protocol = read('docs/clients/protocol.md') + read('docs/clients/plenum-v1.md')

/** Returns the backticked text at the start of each entry in the list below a heading. */
function listed(text: string, heading: string): string[] {
  const [section = ''] = (text.split(`\n${heading}\n`)[1] ?? '').split('\n#')
  const found = Array.from(section.matchAll(/^- `([^`]+)`(?::|$)/gm), ([, entry = '']) => entry)
  assert.ok(found.length > 0, `no list below ${heading}`)
  return found
}

test('docs/reference/flags.md matches the flag tables (npm run docs generates it)', () => {
  assert.equal(read('docs/reference/flags.md'), flagsDocument())
})

test('docs/reference/acts.md matches the table of acts (npm run docs generates it)', () => {
  assert.equal(read('docs/reference/acts.md'), actsDocument())
})

test('docs/reference/command-fields.md matches the schemas (npm run docs generates it)', () => {
  assert.equal(read('docs/reference/command-fields.md'), commandFieldsDocument())
})

test('docs/reference/events.md matches the tables of log events (npm run docs generates it)', () => {
  assert.equal(read('docs/reference/events.md'), eventsDocument())
})

test('docs/reference/tables.sql matches a migrated database (npm run docs generates it)', async (t) => {
  const database = await createDatabase({ isNew: true })
  t.after(() => database.drop())
  assert.equal(read('docs/reference/tables.sql'), await tablesDocument(database.sql))
})

test('docs/operator/systemd.md names the permissions that the server is tested with under Deno', () => {
  const command = /^ *deno run (.*)$/m.exec(read('docs/operator/systemd.md'))?.[1] ?? ''
  assert.deepEqual(command.replaceAll("'", '').match(/--allow-\S+/g), denoPermissions)
})

test('docs/reference/errors.md matches the table of refusals (npm run docs generates it)', () => {
  assert.equal(read('docs/reference/errors.md'), errorsDocument())
})

test('docs/reference/routes.md matches the tables of routes (npm run docs generates it)', () => {
  assert.equal(read('docs/reference/routes.md'), routesDocument())
})

test('docs/clients/protocol.md explains every disconnect text of the server, and no other', () => {
  assert.deepEqual(listed(protocol, '### disconnect'), Object.values(disconnects))
})

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }

/** Describes the field names and types of a JSON value. A list is represented by its first entry. */
function shape(value: Json): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return value.length > 0 ? `[${shape(value[0] ?? null)}]` : '[]'
  if (typeof value !== 'object') return typeof value
  return `{${Object.keys(value)
    .sort()
    .map((key) => `${key}: ${shape(value[key] ?? null)}`)
    .join(', ')}}`
}

const examples = blocks(protocol, 'json').map((text) => JSON.parse(text) as { [key: string]: Json })
/** The server also sends `message` frames, but with the text in `data`. */
const isCommand = ({ type, message, data }: { [key: string]: Json }): boolean =>
  type === 'vote' ||
  type === 'newpoll' ||
  type === 'kick' ||
  type === 'sleep' ||
  ((type === 'absent' || type === 'present' || type === 'earlier') && data === undefined) ||
  typeof message === 'string'

test('the server understands the commands that docs/clients/protocol.md gives as examples', () => {
  const understood = examples.filter(isCommand).map((example) => {
    const { command } = parseRequest(JSON.stringify(example), true)
    const parts = [command, ...Object.values(command ?? {})]
    assert.ok(command && !parts.some((part) => typeof part === 'object' && isRejection(part)))
    return example['type']
  })
  assert.deepEqual(understood, [
    'message',
    'vote',
    'newpoll',
    'kick',
    'earlier',
    'present',
    'absent',
    'sleep',
    'message',
  ])
})

let database: Database
before(async () => {
  database = await createDatabase({ isNew: true })
})
after(() => database.drop())

test('the privileges granted in docs/operator/database.md are enough to hold a meeting, and its frames match the documented ones', async () => {
  const { sql, name } = database
  const { role, url } = await createRole(database)
  const check = ['check', '-origin', '*', '-dburl', url]
  assert.equal((await runPlenum(check)).code, 1)

  // Older Django versions use a plain sequence, on which writers need a privilege too.
  const log = 'membership_meetingmessagelog'
  await sql.unsafe(`
    alter table ${log} alter column id drop identity;
    create sequence ${log}_id_seq owned by ${log}.id;
    alter table ${log} alter column id set default nextval('${log}_id_seq')`)
  const [grants = ''] = blocks(operations, 'sql')
  await sql.unsafe(
    grants.replace(/\b(TO|AUTHORIZATION) plenum\b/g, `$1 ${role}`).replace(/\bpostgresqleu\b/g, name),
  )
  const checked = await runPlenum(check)
  assert.equal(checked.code, 0, checked.stderr)

  const [chair, guest, other] = (await createAssociation(sql, 3)) as [TestUser, TestUser, TestUser]
  const meeting = await createMeeting(sql, { members: [chair, guest, other], admins: [chair] })
  const plenum = await startPlenum({ database: url, flags: ['-rate', '5'] })
  const v1 = { protocols: ['plenum.v1'] }
  const early = await join(plenum, meeting.id, meeting.keys.get(chair.id), v1)
  early.send({ type: 'absent' })
  await early.next('absent')
  early.send({ type: 'sleep', asleep: true })
  early.send({ type: 'asleep' })
  await early.next('asleep')
  early.send({ type: 'earlier', before: 1 })
  await early.next('earlier')
  early.send({ type: 'present' })
  await early.next('present')
  const first = await join(plenum, meeting.id, meeting.keys.get(chair.id))
  await first.next('messages')
  const second = await join(plenum, meeting.id, meeting.keys.get(guest.id))
  await second.next('messages')
  const third = await join(plenum, meeting.id, meeting.keys.get(other.id), v1)
  await third.next('messages')
  const screen = await connect(plenum, `/ws/meeting/${meeting.id}/${meeting.keys.get(other.id)}/hall/0`, v1)
  await screen.next('here')
  screen.ws.close()
  second.send({ type: 'open' })
  await second.next('error')
  first.send({ type: 'open' })
  await first.next('status', ({ data }) => data.isopen)
  first.send({ type: 'newpoll', question: 'Well?', answers: ['Yes', 'No'], minutes: 5 })
  await second.next('poll', ({ data }) => data !== null)
  first.send({ type: 'vote', question: 'Well?', vote: 0 })
  await first.next('poll', ({ data }) => data?.tally[0] === 1)
  second.send({ type: 'vote', question: 'Well?', vote: 0 })
  third.send({ type: 'vote', question: 'Well?', vote: 0, id: 'v' })
  await third.next('pollend')
  const again = await join(plenum, meeting.id, meeting.keys.get(other.id), v1)
  await again.next('messages')
  for (let n = 0; n < 25; n++) again.send({ type: 'message', message: 'Well!', id: `m${n}` })
  await again.next('error')
  first.send({ type: 'kick', user: guest.id, canrejoin: false })
  await second.next('disconnect')
  await first.next('removeuser')
  const status = JSON.parse((await plenum.get('/__meetingstatus')).body) as Json
  first.send({ type: 'finish' })
  await first.line('This meeting is now finished')
  first.ws.close()
  await plenum.stop()

  const seen = new Set(
    [...[early, first, second, third, again, screen].flatMap(({ frames }) => frames), status].map((frame) =>
      shape(frame as Json),
    ),
  )
  for (const example of examples)
    if (!isCommand(example))
      assert.ok(seen.has(shape(example)), `nothing was like ${JSON.stringify(example)}`)
})

test('a role that does not own the schema is told which privileges it lacks, and the grants in docs/operator/database.md suffice', async (t) => {
  const own = await createDatabase()
  t.after(() => own.drop())
  const { role, url } = await createRole(own)
  const check = (): ReturnType<typeof runPlenum> => runPlenum(['check', '-origin', '*', '-dburl', url])
  const [grants = '', further = ''] = blocks(operations, 'sql').map((text) =>
    text
      .replace(/\bTO plenum\b/g, `TO ${role}`)
      .replace(/^CREATE SCHEMA .*$|^GRANT USAGE ON SEQUENCE .*$/gm, ''),
  )
  assert.equal((await runPlenum(['migrate', '-dburl', own.url])).code, 0)
  await own.sql.unsafe(grants)
  assert.match((await check()).stderr, /run:\n +GRANT USAGE ON SCHEMA plenum TO/)
  await own.sql.unsafe(further)
  const checked = await check()
  assert.equal(checked.code, 0, checked.stderr)

  await own.sql.unsafe(`revoke insert on plenum.command from ${role}`)
  const { stderr } = await check()
  assert.match(stderr, /^ +GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA plenum/m)
  await own.sql.unsafe(/run:(.*)/s.exec(stderr)?.[1] ?? '')
  assert.equal((await check()).code, 0)
  await own.sql.unsafe(`revoke usage on schema plenum from ${role}`)
  // A table from a later version.
  await own.sql.unsafe(`grant usage on schema plenum to ${role}; create table plenum.later (id integer)`)
  assert.equal((await check()).code, 0)
})
