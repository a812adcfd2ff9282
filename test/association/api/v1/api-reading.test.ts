import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decide } from '../../../support/decisions.ts'
import { election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import { connectProgram, followVote, programOf, someVote } from '../../../support/program.ts'
import { sharedAssociation } from '../../../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo] = await club.addMembers([
  { name: 'Ada', email: 'ada@example.org' },
  { name: 'Bo' },
  { name: 'Cy' },
])
await club.ok('PUT', '/board', { members: [ada, bo] })
const writer = await connectProgram(club, 'Register', true)
const reader = await connectProgram(club, 'Reader')
const tokenWith = async (...args: string[]) =>
  programOf(club, (await club.run('token', ...args)).stdout.trim())
const unmailed = { ...someVote, sendsMail: false }
const electionBy = (method: string, answers = ['Pia', 'Quin']) => ({
  questions: [{ kind: 'election', question: 'Bosun', answers, election: { method, seats: 1 } }],
})

test('a token without groups finds nothing of theirs, also once it is erased', async () => {
  const website = await tokenWith('Website')
  await decide(club, { chair: ada, meeting: { title: 'For all' } }, [])
  const { id } = await decide(club, { chair: ada, meeting: { title: 'Suspend Cy', group: 1 } }, [])
  async function assertLeftOut(list: string): Promise<void> {
    assert.equal((await reader.ok('GET', `/${list}?limit=1`))[list][0].title, 'Suspend Cy')
    const page = await website.ok('GET', `/${list}?limit=1`)
    assert.deepEqual([page[list][0].title, page.next], ['For all', null])
  }
  for (const list of ['meetings', 'decisions']) await assertLeftOut(list)
  for (const path of [`/meetings/${id}`, `/meetings/${id}/turnout`])
    assert.equal((await website.call('GET', path)).status, 404)
  await club.ok('DELETE', `/meetings/${id}`)
  await assertLeftOut('decisions')
})

test('the turnout of a running vote has two numbers, and is not given while its result is held', async () => {
  const { meeting } = await writer.ok('POST', '/votes', { ...unmailed, terms: { holdDays: 7 } })
  const vote = await followVote(club, meeting.id)
  const read = () => reader.ok('GET', `/meetings/${meeting.id}/turnout`)
  await vote.cast(bo, 0)
  assert.deepEqual(await read(), { turnout: { count: 1, entitled: 3 } })
  await vote.timeUp()
  await vote.reaches('counted')
  assert.deepEqual(await read(), { turnout: null })
})

test('only a token that was made for it reads the members, in a form that can be sent back', async () => {
  for (const program of [reader, writer])
    assert.equal((await program.call('GET', '/members')).json.error, 'membersHidden')
  const added = [
    { name: 'Di', status: 'nonVoting', weight: '2.5' },
    { name: 'Ed', left: '2001-01-01' },
  ]
  await writer.ok('PUT', '/members', { members: added, keepsOthers: true })
  const program = await tokenWith('List', '-members')
  const first = await program.ok('GET', '/members?limit=3')
  const last = await program.ok('GET', `/members?cursor=${first.next}`)
  const members = [...first.members, ...last.members]
  assert.deepEqual([members[0].email, members[0].groups, last.next], ['ada@example.org', ['Board'], null])
  assert.deepEqual(
    members.map(({ status }) => status),
    ['voting', 'voting', 'voting', 'nonVoting', 'former'],
  )
  assert.equal((await writer.ok('PUT', '/members', { members })).unchanged, 5)
})

test('by default one member of a small association may go, but not two', async () => {
  const obstacleTo = async (names: string[], maxGone?: string) =>
    (await writer.ok('PUT', '/members', { members: names.map((name) => ({ name })), maxGone, dryRun: true }))
      .obstacle?.error
  assert.equal(await obstacleTo(['Ada', 'Bo', 'Di']), undefined)
  assert.equal(await obstacleTo(['Ada', 'Bo', 'Di'], '10%'), 'tooManyGone')
  assert.equal(await obstacleTo(['Ada', 'Bo']), 'tooManyGone')
})

test('a refusal says what is expected, and so does the document', async () => {
  const member = (fields: object) => ['PUT', '/members', { members: [{ name: 'Ada', ...fields }] }]
  const vote = (fields: object) => ['POST', '/votes', { ...unmailed, ...fields }]
  for (const [request, expected] of [
    [member({ email: '' }), /Send null for none/],
    [member({ account: 583_231 }), /An id is a string too/],
    [member({ weight: '2.50' }), /no trailing zeros/],
    [member({ left: '1.2.2027' }), /"2027-03-15"/],
    [member({ mail: '' }), /Known here: .*email/],
    [member({ name: undefined }), /a string of 1 to \d+ characters/],
    [vote({ until: '2099-01-01T12:00Z' }), /with seconds and an offset/],
    [vote({ inCharge: 'Ada' }), /a list of 1 to 100 entries/],
    [vote(electionBy('stv')), /one of "single", /],
    [vote({ terms: { leastBallots: 5 } }), /needs `names` to be "secret"/],
    [['GET', '/meetings?limit=101'], /From 1 to 100/],
    [[...vote({}), ''], /such as a UUID/],
    [vote({ terms: { majority: '2/3' } }), /a fraction such as/],
    [vote({ sendsMail: true }), /see sendsMail.*With false/],
  ]) {
    const { message } = (await writer.call(...request)).json
    assert.match(message, expected)
  }
  const { paths, webhooks } = await reader.ok('GET', '/openapi.json')
  const fieldsOf = ({ requestBody }) => requestBody.content['application/json'].schema.properties
  const { email, joined } = fieldsOf(paths['/api/v1/members'].put).members.items.properties
  assert.deepEqual([email.anyOf[0].format, joined.anyOf[0].format], ['idn-email', 'date'])
  assert.deepEqual(Object.keys(fieldsOf(webhooks.event.post)), ['type', 'timestamp', 'text', 'data'])
})

test('a program that polls the members is in the activity log once a day', async () => {
  const { sql } = club.db
  const program = await tokenWith('Poller', '-members')
  async function entriesAfter(path: string): Promise<number> {
    await program.ok('GET', path)
    return (await sql`select from plenum.activity where act = 'membersExported' and actor like '%Poller%'`)
      .count
  }
  assert.deepEqual([await entriesAfter('/members?cursor=1'), await entriesAfter('/members')], [1, 1])
  await sql`update plenum.activity set done_at = now() - interval '25 hours' where act = 'membersExported'`
  assert.equal(await entriesAfter('/members'), 2)
})

test('a sync warns of a nominee who goes, and names a group’s vote only to a token that reads it', async (t) => {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    meeting: { title: 'Delicate', group: 1 },
    questions: [{ ...election('Chair'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await vote.stand(bo)
  const list = { members: [{ name: 'Cy' }], dryRun: true }
  await t.test('a sync with groups', async () => {
    assert.match((await writer.ok('PUT', '/members', list)).warnings.join(), /"Delicate": "Bo" is nominated/)
  })
  await t.test('a sync without groups', async () => {
    const program = await tokenWith('Sync', '-write', '-no-groups')
    const warnings = (await program.ok('PUT', '/members', list)).warnings.join()
    assert.doesNotMatch(warnings, /Delicate|Bo/)
    assert.match(warnings, /does not read/)
  })
})

test("an organiser's new link names the tokens that it ends", async () => {
  const { stderr } = await club.run('organiser')
  assert.deepEqual(stderr.match(/\w+(?=" is revoked)/g), ['Register', 'Reader'])
})
