import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { fieldsOfRequest } from '../../../release/route-fields.ts'
import { check } from '../../../src/association/api/api.ts'
import { pageTable } from '../../../src/association/api/join/table.ts'
import { organiserTable } from '../../../src/association/api/table.ts'
import { programTable } from '../../../src/association/api/v1/table.ts'
import { meetingTable } from '../../../src/meeting/http/table.ts'
import { electionLimits } from '../../../src/meeting/long/secret/data.ts'
import { openAssociation } from '../../support/association.ts'
import { homeOf } from '../../support/decisions.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { until } from '../../support/until.ts'

const mib = 1024 * 1024
const club = await openAssociation({ after }, [], { NODE_OPTIONS: '--max-old-space-size=256' })
const members = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo'].map((name) => ({ name, email: `${name}@example.org` })),
)
const [chair] = members
const tellers = members.slice(1, 4)
const election = await makeElection(club, { chair, keys: tellersOf(tellers) })
const { id } = election.vote
// Only then may a teller send a long body.
await until(
  'the vote is open',
  async () => {
    for (const teller of tellers) if ((await election.asTeller(teller)).json.turn) await election.step(teller)
    return (await election.vote.phase()) === 'open'
  },
  120_000,
)
const keys = await club.keys(id)
const home = await homeOf(club, chair)
const { token } = await club.ok('POST', '/tokens', { name: 'Register', mayWrite: true })
// An idle connection could be closed while the next body is made.
const headers = {
  connection: 'close',
  origin: club.origin,
  cookie: club.cookie,
  authorization: `Bearer ${token}`,
}

const tellerBytes = { 'teller.step': electionLimits.countBytes, 'teller.refusal': electionLimits.keyBytes }
const maxBytesOf = (route): number => route.maxBytes ?? route.form?.maxBytes ?? tellerBytes[route.path] ?? mib

function addressOf(route): string {
  const path = route.path.replace(':meeting', id).replace(/:\w+/g, '999999')
  if (organiserTable.includes(route)) return `/organise/api${path}`
  if (meetingTable.includes(route))
    return `/meeting/${id}/${keys.get(route.isForTellers ? tellers[0] : chair)}/${path}`
  return path === '/join?list' ? home : path
}

/** Repeats `unit` between the two ends as often as it fits. Each ###### in it becomes another word. */
function fill(bytes: number, head: string, unit: string, tail: string): Buffer {
  const count = Math.floor((bytes - Buffer.byteLength(head + tail)) / unit.length)
  const middle = Buffer.alloc(count * unit.length, unit)
  if (unit.includes('#'))
    for (let at = 0, marks = 0; at < middle.length; at++)
      if (middle[at] === 0x23) middle[at] = 0x61 + (((marks / 6) >> (4 * (marks++ % 6))) & 15)
  return Buffer.concat([Buffer.from(head), middle, Buffer.from(tail)])
}

/** An object that has `value` at a path such as `.members[].name`. */
const nest = (path: string, value: unknown): object =>
  path.match(/[^.[]+/g).reduceRight((inner, key) => (key === ']' ? [inner] : { [key]: inner }), value)

const textPaths = ({ body }): string[] =>
  fieldsOfRequest(body).flatMap(({ path, type }) => (type === 'string' ? path : []))

/** The euro sign doubles the memory that a text takes. */
function* longestBodies(route): Generator<Buffer> {
  const bytes = maxBytesOf(route)
  const [text = '.text'] = textPaths(route)
  const [head, tail] = JSON.stringify({
    ...(route.path === 'teller.step' && { step: 'decryption' }),
    ...nest(text, '@'),
  }).split('@')
  yield fill(bytes, `${head}€`, 'a ', tail)
  yield fill(bytes, `${head}€","€`, 'k', `":"${tail}`)
  const list = fieldsOfRequest(route.body).find(({ path }) => path.includes('[]'))?.path ?? '.list[]'
  const [start, end] = JSON.stringify(nest(list.replace(/\].*/, ']'), '@')).split('"@"')
  yield fill(bytes, start, '{"name":"###### of a long list"},', `"€"${end}`)
  if (bytes > mib) yield fill(bytes, '{', '"######":1.5,', '"€":0}')
}

test('each route answers briefly to the longest field, key and list that fit', async () => {
  const routes = [...programTable, ...organiserTable, ...meetingTable].filter(
    ({ body, form }) => typeof body === 'object' || form,
  )
  assert.ok(routes.length > 50)
  for (const route of routes)
    for (const body of longestBodies(route)) {
      const { status, text } = await club
        .request(route.method, addressOf(route), headers, body)
        .catch((error) => assert.fail(`${route.path}: ${error.cause}`))
      const what = `${route.method} ${route.path}: ${status} ${text.slice(0, 200)}`
      // Most routes ignore a field that they do not know.
      assert.ok(status < 500 && status !== 413 && status !== 401 && text.length < 50_000, what)
      if (body.length > mib) assert.ok([400, 422].includes(status) && text.length < 1000, what)
    }
})

test("the forms of members' pages are too short to hold anything long", async () => {
  for (const route of pageTable.filter(({ body }) => body)) {
    const { status } = await club.request('POST', addressOf(route), headers, Buffer.alloc(2000, 'a'))
    // Without a mail server, that page does not read its form.
    assert.equal(status, route.path === '/join?lost' ? 200 : 413, route.path)
  }
})

test('a list that names more groups than it could have rows is refused before it is planned', async () => {
  const member = `{"name":"######","entitled":true,"row":1,"groups":"${'######;'.repeat(2000)}"}`
  const body = fill(
    mib,
    '{"answers":{},"keepsOthers":true,"members":[{"name":"A","entitled":true,"row":0}',
    `,${member}`,
    ']}',
  )
  assert.equal((await club.call('POST', '/members/import', body)).json.error, 'tooManyGroups')
})

test('each text of each route is measured before its schema runs', () => {
  const long = 'a'.repeat(mib + 1)
  for (const route of [...programTable, ...organiserTable])
    for (const path of textPaths(route))
      assert.throws(() => check(route.body, nest(path, long)), {
        message: `${path.slice(1).replaceAll('[]', '.0')} is too long`,
      })
})
