import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { triesPerMinute } from '../../../src/association/invitations/codes.ts'
import { exportLinks, linkTable } from '../../../src/association/invitations/links.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation, somePlan } from '../../support/association.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, ['-behindproxy', '-rate', '0'])
const { origin, db } = club
await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC', organiser: 'Kim' })
const hostile = '=1+1 <b>"Bo"</b>'
const [ada, bo, cy] = await club.addMembers([
  { name: 'Ada Müller', number: '007', email: 'ada@example.org' },
  { name: hostile },
  { name: 'Cy Dahl' },
])

const pathOf = (meeting) => `/meetings/${meeting}/invitations`
const linkTo = async (meeting, member) => `/join/${meeting}/${(await club.keys(meeting)).get(member)}`
const progressOf = async (meeting, member) =>
  (await club.ok('GET', pathOf(meeting))).invited.find(({ id }) => id === member).progress
const codesIn = (page: string): string[] => page.match(/(?<=class="code">)[\w-]{14}/g) ?? []
const codeOf = async (meeting, member) =>
  codesIn((await club.call('GET', `${pathOf(meeting)}/print?member=${member}`)).text)[0]
let visitors = 0
const type = (code: string, from = `10.0.0.${++visitors}`) =>
  club.request('POST', '/join', { 'x-forwarded-for': from }, Buffer.from(`code=${encodeURIComponent(code)}`))

test('the command and the page export the same links, in which text stays text, and log it', async () => {
  const id = await club.schedule(ada)
  const { stdout, code } = await club.run('links', String(id))
  const [header, ...rows] = stdout.trimEnd().split('\n')
  assert.deepEqual([code, header], [0, 'number,name,email,link'])
  assert.deepEqual(rows.toSorted(), [
    `"","'=1+1 <b>""Bo""</b>","","${origin}${await linkTo(id, bo)}"`,
    `"","Cy Dahl","","${origin}${await linkTo(id, cy)}"`,
    `"007","Ada Müller","ada@example.org","${origin}${await linkTo(id, ada)}"`,
  ])
  assert.equal((await club.call('GET', `${pathOf(id)}/links.csv`)).text.replaceAll('\r', ''), `${stdout}\n`)
  assert.deepEqual(
    [
      ...(await db.sql`select action, organiser from plenum.link_log where meeting_id = ${id} order by id`.values()),
    ],
    [
      ['exported', null],
      ['exported', 'Kim'],
    ],
  )
  assert.doesNotMatch((await club.call('GET', pathOf(id))).text, /[\w-]{54}/)
  const unknown = await club.run('links', '999')
  assert.deepEqual([unknown.code, /no meeting 999/.test(unknown.stdout + unknown.stderr)], [1, true])
})

test('a link that is replaced during a download stays in it as it was logged', async () => {
  const meeting = await club.schedule(ada)
  const logged = await Promise.all([ada, bo, cy].map((member) => linkTo(meeting, member)))
  const links = await db.sql.begin((tx) =>
    exportLinks(tx, 'exported', { meeting, whom: 'all', organiser: null }),
  )
  const table = linkTable(links, origin, meeting)
  table.next()
  await club.ok('POST', `${pathOf(meeting)}/replace`, { member: bo })
  const { value } = table.next()
  assert.deepEqual(value.match(/\/join\/[^"]+/g).sort(), logged.sort())
})

test('opening a link changes nothing, and its button leads to the meeting', async () => {
  const id = await club.schedule(ada)
  const link = await linkTo(id, bo)
  const { status, text, headers } = await club.request('GET', link, { 'accept-language': 'nl, sv;q=0.5' })
  assert.deepEqual(
    [status, headers.get('content-language'), headers.get('referrer-policy')],
    [200, 'sv', 'no-referrer'],
  )
  assert.ok(text.includes('=1+1 &#60;b&#62;'))
  assert.doesNotMatch(text, /<script|http-equiv/)
  // A mail scanner follows every link. They lead to the guide and the help, without the key.
  const guide = `/meeting/${id}/member-guide`
  assert.deepEqual(text.match(/href="[^"]*"/g), [
    'href="data:,"',
    `href="../..${guide}"`,
    'href="../../help?page=member/your-link"',
  ])
  assert.equal((await club.request('GET', guide, {})).status, 200)
  assert.equal((await club.request('HEAD', link, {})).status, 200)
  assert.equal(await progressOf(id, bo), 'none')
  const pressed = await club.request('POST', link, {})
  assert.equal(
    new URL(pressed.headers.get('location') ?? '', origin + link).pathname,
    link.replace('join', 'meeting'),
  )
  assert.equal(await progressOf(id, bo), 'used')
  assert.equal((await club.request('GET', link.slice(0, -3), {})).status, 404)
  assert.ok(!club.plenum.stderr.join().includes(link.slice(-54, -3)))
})

test('a short code is read as people type it, and stays the same in a second print', async () => {
  const id = await club.schedule(ada)
  assert.equal(await codeOf(id, cy), await codeOf(id, cy))
  await db.sql`update plenum.invitation set code = '01ABCDEFGH10' where meeting_id = ${id}`
  const { status, headers } = await type(' olab cdef–ghIo ')
  assert.deepEqual(
    [status, headers.get('location')],
    [303, `.${(await linkTo(id, cy)).replace('join', 'meeting')}`],
  )
  assert.equal(await progressOf(id, cy), 'used')
  assert.doesNotMatch((await type('"><b>')).text, /<b>/)
})

test('guesses of codes are throttled for one address, and for all together', async () => {
  const code = await codeOf(await club.schedule(ada), cy)
  for (let n = 0; n < 10; n++) assert.equal((await type('AAAA-AAAA-AAAA', '10.1.1.1')).status, 404)
  assert.deepEqual([(await type(code, '10.1.1.1')).status, (await type(code)).status], [429, 303])
  await db.sql`update plenum.code_tries set minute = now(), tries = ${triesPerMinute - 2}`
  const answers = await Promise.all(Array.from({ length: 5 }, () => type('AAAA-AAAA-AAAA')))
  assert.deepEqual(answers.map(({ status }) => String(status)).sort(), ['404', '404', '429', '429', '429'])
  assert.equal((await type(code)).status, 429)
  await db.sql`update plenum.code_tries set minute = minute - interval '1 minute'`
  assert.equal((await type(code)).status, 303)
})

async function finish(meeting, chair) {
  assert.equal(await ask(chair, { type: 'finish' }), 'done')
  const path = `/meeting/${meeting}/${(await club.keys(meeting)).get(ada)}/minutes`
  await until(
    'the minutes are sealed',
    async () => (await club.request('GET', `${path}.json`, {})).status === 200,
  )
  const [{ json }, { text }] = [
    await club.request('GET', `${path}.json`, {}),
    await club.request('GET', `${path}.txt`, {}),
  ]
  return { file: json, text }
}

test('a replaced link ends with its code and its connection, and the minutes tell what was done', async () => {
  const [id, other] = [await club.schedule(ada), await club.schedule(ada)]
  const [link, code] = [await linkTo(id, cy), await codeOf(id, cy)]
  const [chair, lost] = [await club.join(id, ada), await club.join(id, cy)]
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await club.ok('POST', `${pathOf(id)}/replace`, { member: cy })
  await lost.closed
  assert.deepEqual([(await club.request('POST', link, {})).status, (await type(code)).status], [404, 404])
  assert.equal(await progressOf(id, cy), 'none')
  assert.equal((await type(await codeOf(id, cy))).status, 303)
  await club.join(id, cy)
  await club.run('links', String(id))
  await club.call('GET', `${pathOf(other)}/links.csv`)
  const { file, text } = await finish(id, chair)
  assert.deepEqual(
    file.facts.links.map(({ action, member, organiser }) => [action, member, organiser]),
    [
      ['printed', 'Cy Dahl', 'Kim'],
      ['replaced', 'Cy Dahl', 'Kim'],
      ['printed', 'Cy Dahl', 'Kim'],
      ['exported', null, null],
    ],
  )
  assert.match(text, /The link of Cy Dahl was replaced/)
  assert.equal((await verifyBoth(file)).status, 0)
})

test('what organisers and commands do is in the record at once and in the minutes, from the creation on', async () => {
  await club.call('POST', '/backup')
  const id = await club.schedule(ada)
  const [chair, member] = [await club.join(id, ada), await club.join(id, cy)]
  const hears = (words) => member.next('message', ({ data }) => words.test(data.message))
  await club.call('GET', `${pathOf(id)}/links.csv`)
  const dee = { name: 'Dee', number: null, email: null, entitled: true, left: null, weight: '1' }
  const { id: added } = await club.ok('POST', '/members', dee)
  await club.ok('PUT', `/members/${added}`, { ...dee, entitled: false })
  await club.ok('DELETE', `/members/${added}`)
  await club.ok('PUT', `/members/${cy}`, { ...dee, name: 'Cy Dahl', email: 'cy@example.org', weight: '2' })
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await hears(/^Organisers' log, [\d :-]+ UTC, organiser Kim: links exported$/)
  const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
  assert.equal((await club.run('backup', join(folder, 'all.plenum'))).code, 0)
  await rm(folder, { recursive: true })
  await hears(/command plenum: backup with all links made$/)
  await club.ok('PUT', `/meetings/${id}`, { ...somePlan, chairs: [cy] })
  await hears(/made a chair: Cy Dahl$/)
  await club.ok('POST', `/meetings/${id}/guests`, { name: 'Gil' })
  await hears(/invited as a guest: Gil$/)
  // The record has them, so the minutes do not depend on these rows any more.
  await db.sql`delete from plenum.link_log where meeting_id = ${id}`
  const { file, text } = await finish(id, member)
  assert.deepEqual(
    file.facts.links.map(({ action, member, members, organiser }) => [action, members ?? member, organiser]),
    [
      ['exported', null, 'Kim'],
      ['suspended', 1, 'Kim'],
      ['readdressed', 'Cy Dahl', 'Kim'],
      ['reweighed', 'Cy Dahl', 'Kim'],
      ['backup', null, null],
      ['unchair', 'Ada Müller', 'Kim'],
      ['chair', 'Cy Dahl', 'Kim'],
      ['guest', 'Gil', 'Kim'],
    ],
  )
  assert.equal(file.lines.filter((line) => line.text.startsWith("Organisers' log")).length, 8)
  assert.match(text, /Members taken off the invitation list: 1[^]*Cy Dahl was made a chair/)
  assert.equal((await verifyBoth(file)).status, 0)
  await club.ok('PUT', `/members/${cy}`, { ...dee, name: 'Cy Dahl' })
})

test('coming to the meeting is a use of the link, of which its page tells', async () => {
  const id = await club.schedule(ada)
  const pageText = async () => (await club.request('GET', await linkTo(id, cy), {})).text
  assert.match(await pageText(), /has not been used yet/)
  await club.join(id, cy)
  assert.match(await pageText(), /first used on \w+,? \d+ \w+ \d{4} at \d\d:\d\d \(CES?T\)/)
  assert.equal(await progressOf(id, cy), 'used')
  await club.ok('POST', `${pathOf(id)}/replace`, { member: cy })
  assert.match(await pageText(), /has not been used yet/)
})

test('10,000 members are listed and printed a part at a time, and exported at once', async () => {
  await club.addMembers(
    Array.from({ length: 9997 }, (_, n) => ({ name: `Member ${n}`, email: `m${n}@example.org` })),
  )
  const path = pathOf(await club.schedule(ada))
  const { found, invited, counts } = await club.ok('GET', `${path}?from=50`)
  assert.deepEqual([found, invited.length, counts.toInvite], [10_000, 50, 9998])
  assert.equal((await club.ok('GET', `${path}?search=M9996@`)).found, 1)
  assert.equal(new Set(codesIn((await club.call('GET', `${path}/print?from=9400`)).text)).size, 500)
  assert.equal((await club.call('GET', `${path}/links.csv?group=unsent`)).text.split('\n').length, 9502)
  assert.equal((await club.ok('GET', path)).convening.unreached, 0)
})
