import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readMembers } from '../../../../src/association/members/store.ts'
import { election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { addOrganiser } from '../../../support/organisers.ts'
import { connectProgram, followVote, someVote } from '../../../support/program.ts'
import { sharedAssociation } from '../../../support/shared-association.ts'

const { club, members: ids, mails } = await openMailingClub()
const program = await connectProgram(club, 'Register', true)
const members = ['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name, n) => ({
  name,
  number: `${n + 1}`,
  email: `${name.toLowerCase()}@example.org`,
}))
const changing = (name: string, change: object) =>
  members.map((one) => (one.name === name ? { ...one, ...change } : one))
const stored = async () => [await readMembers(club.db.sql), await club.ok('GET', '/activity')]
const failure = async () => (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'importFailed')

test('a dry run says what the list then does, and the same list again changes nothing', async () => {
  const list = [
    ...changing('Ada', { groups: ['Board', 'Youth'], weight: '2.5', account: '@ada-l' }),
    { name: 'Flo', status: 'nonVoting' },
    { name: 'Gil', left: '2001-01-01' },
  ]
  const before = await stored()
  const preview = await program.ok('PUT', '/members', { members: list, dryRun: true })
  assert.deepEqual(await stored(), before)
  assert.deepEqual([preview.added.first, preview.members, preview.voters], [['Flo', 'Gil'], 6, 5])
  assert.deepEqual(await program.ok('PUT', '/members', { members: list }), preview)
  const after = await stored()
  const [[ada], { entries }] = after
  assert.deepEqual(
    [ada.groups, ada.weight, ada.account, entries[0].actor],
    ['Board; Youth', '2.5', 'ada-l', 'Olga (API token Register)'],
  )
  assert.equal((await program.ok('PUT', '/members', { members: list })).unchanged, 7)
  assert.deepEqual(await stored(), after)
})

test('a cut list is refused, and organisers see that until a list goes through', async () => {
  const before = await stored()
  const cut = { members: members.slice(0, 2) }
  const { obstacle, gone } = await program.ok('PUT', '/members', { ...cut, dryRun: true })
  assert.deepEqual(
    [obstacle.error, gone.first, await failure()],
    ['tooManyGone', ['Cy', 'Di', 'Ed', 'Flo'], undefined],
  )
  for (const maxGone of [undefined, 3, '50%'])
    assert.equal((await program.call('PUT', '/members', { ...cut, maxGone })).json.error, 'tooManyGone')
  assert.deepEqual(await stored(), before)
  assert.match((await failure()).values.reason, /Register.*4 of 6 members/)
  assert.deepEqual((await program.ok('PUT', '/members', { members, maxGone: 1 })).gone.first, ['Flo'])
  assert.equal(await failure(), undefined)
})

test('a slip is refused with its field, and a doubt until it is answered', async () => {
  const before = await stored()
  for (const [field, body, query = ''] of [
    ['dry_run', { members, dry_run: true }],
    ['dryRun', { members }, '?dryRun=true'],
    ['members', { members: [] }],
    ['members.1.email', { members: changing('Bo', { email: 'bo' }) }],
    ['members.1.entitled', { members: changing('Bo', { entitled: false }) }],
    ['members.1.number', { members: changing('Bo', { number: '1' }) }],
    ['members.1.account', { members: members.map((one) => ({ ...one, account: 'same' })) }],
    ['members.6.name', { members: [...members, { name: 'Hal' }, { name: 'Hal' }] }],
  ] as const) {
    const { status, json } = await program.call('PUT', `/members${query}`, body)
    assert.deepEqual([status, json.values], [400, { field }])
  }
  const renamed = { members: changing('Ed', { name: 'Eda' }) }
  assert.equal((await program.call('PUT', '/members', renamed)).json.error, 'answerDoubts')
  assert.deepEqual((await program.ok('PUT', '/members', { ...renamed, dryRun: true })).doubts, [
    { index: 4, resembles: 'Ed', by: 'number' },
  ])
  const answered = { members: changing('Ed', { name: 'Eda', isSame: true }), dryRun: true }
  assert.deepEqual((await program.ok('PUT', '/members', answered)).changed.first, ['Eda'])
  assert.deepEqual(await stored(), before)
})

test("a vote that a token moves is told and minuted under its maker's name", async () => {
  const vote = await followVote(club, (await program.ok('POST', '/votes', someVote)).meeting.id)
  await mails()
  const { warnings } = await program.ok('PUT', '/members', {
    members: changing('Cy', { email: 'other@example.net' }),
  })
  assert.match(warnings[0], /"A new boat": links that went to a former address/)
  const sent = await mails()
  assert.match(sent, /^cy@example.org.*Olga \(API token Register\)/m)
  assert.match(sent, /^other@example.net.*\/join\//m)
  await vote.end()
  const minutes = (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ')
  assert.match(minutes, /address was changed in the/)
  assert.match(minutes, /Cy[^.]*Olga \(API token Register\)/)
  assert.doesNotMatch(minutes, /command line/i)
})

test('the count is held if the token of a candidate takes a rival off the ballot', async () => {
  const theirs = await connectProgram(await addOrganiser(club, { name: 'Bo' }), 'Script', true)
  const { meeting } = await program.ok('POST', '/votes', {
    ...someVote,
    inCharge: ['ADA-L'],
    opens: `${inHours(48)}:00Z`,
    nominationsUntil: `${inHours(24)}:00Z`,
    terms: { names: 'shown' },
    questions: [{ kind: 'election', question: 'Treasurer', election: { method: 'limited', seats: 1 } }],
  })
  const vote = await followVote(club, meeting.id)
  for (const candidate of [ids[1], ids[3]]) await vote.stand(candidate)
  await theirs.ok('PUT', '/members', { members: changing('Di', { status: 'former' }), maxGone: 1 })
  await vote.begin()
  assert.deepEqual(
    (await vote.desk()).holds.map(({ type, by }) => [type, by]),
    [['candidateActed', 'Bo']],
  )
})

test('a doubtful list is stored, and its doubts stand under "Needs you"', async () => {
  const other = await sharedAssociation()
  const [ada, bo] = await other.addMembers(members)
  await makeLongVote(other, {
    chair: ada,
    phase: 'waiting',
    questions: [{ ...election('Captain'), nominees: [{ member: bo, name: 'Bo' }] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  const register = await connectProgram(other, 'Register', true)
  async function doubtsAfter(body) {
    await register.ok('PUT', '/members', body)
    const needs = (await other.ok('GET', '/needs')).filter(({ kind }) => kind.startsWith('import'))
    return Object.fromEntries(needs.map(({ kind, values }) => [kind, values.names]))
  }
  const doubtful = members.filter(({ name }) => name !== 'Bo').map((one) => ({ ...one, weight: '1000' }))
  assert.deepEqual(await doubtsAfter({ members }), {})
  assert.deepEqual(await doubtsAfter({ members: doubtful, dryRun: true }), {})
  const { importDropped, importChanged } = await doubtsAfter({ members: doubtful })
  assert.equal(importDropped, 'Bo')
  assert.match(importChanged, /^Ada, Cy, Di/)
})
