import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { json } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { serve } from '../../support/providers.ts'
import { until } from '../../support/until.ts'

const posts: string[] = []
/** Mattermost takes `type` as that of the post, and Google Chat refuses any field that it does not know. */
const chat = await serve({ after }, async (request, response) => {
  const { text, ...others } = await json(request)
  if (request.url.startsWith('/google') && Object.keys(others).length > 0)
    return response.writeHead(400).end(`Unknown name at ${request.url}`)
  if (others.type && !others.type.startsWith('custom_')) return response.writeHead(500).end('Invalid type.')
  posts.push(text)
  return response.end('ok')
})
const club = await openAssociation({ after }, ['-webhook', `${chat.url}/mattermost`, '-poll', '0.1'])
const [ada, bo] = await club.addMembers(['Ada', 'Bo', 'Cy'].map((name) => ({ name })))

async function assertPosted(...expected: RegExp[]): Promise<void> {
  const isIdle = async () =>
    (await club.db.sql`select from plenum.webhook_event where due_at is not null`).count === 0
  await until('all is posted', async () => posts.length >= expected.length && (await isIdle()), 20_000)
  const texts = posts.splice(0)
  assert.equal(texts.length, expected.length, texts.join('\n'))
  for (const [n, pattern] of expected.entries()) assert.match(texts[n], pattern)
}

test('a chat takes the text alone, and its refusal of a signed body names the setting', async () => {
  for (const path of ['/mattermost', '/google/hush-hush?key=hush%2Dtoo']) {
    const command = ['webhook', '-webhook', chat.url + path]
    const { code, stdout, stderr } = await club.run(
      ...command,
      '-webhook-secret',
      randomBytes(32).toString('base64'),
    )
    assert.equal(code, 1)
    assert.match(stdout + stderr, /it said: "(?:Invalid type|Unknown name).*remove -webhook-secret/s)
    assert.doesNotMatch(stdout + stderr, /hush/)
    assert.equal((await club.run(...command)).code, 0)
    await assertPosted(/^This is a test/)
  }
})

test("what would be mailed to all voters is posted without a mail server, but not one member's or a group's matter", async () => {
  await club.ok('PUT', '/board', { members: [ada, bo] })
  for (const meeting of [{ group: 1 }, { members: [ada, bo] }, { title: 'Boat' }]) {
    const vote = await makeLongVote(club, { chair: ada, meeting })
    await vote.desk('notice', { text: '@all It is blue.' })
    await vote.desk('elector', { member: bo, entitled: false, reason: 'Unpaid fees' })
    await vote.desk('extension', { until: `${inHours(9 * 24)}:00Z` })
  }
  await assertPosted(
    /“Boat” is open/,
    /^About “Boat”:\nOrganiser gave a notice\. [^\n]*\n.*\/join$/,
    /“Boat” was extended until/,
  )
})

test('a chat learns who stands and who is elected, but not what an officer has typed about them', async () => {
  const questions = [election('Bosun', ['Pia', 'Quin', 'Rae'], 'approval')]
  const vote = await makeLongVote(club, { chair: ada, questions })
  await assertPosted(/is open/)
  const reason = 'She is in hospital'
  for (const stands of [false, true]) await vote.desk('withdrawal', { item: 1, answer: 2, stands, reason })
  await assertPosted(
    /\nRae withdrew from “Bosun”[^“]* Organiser recorded this\.[^“]*$/,
    /\nOrganiser undid the withdrawal of Rae from “Bosun”\.[^“]*$/,
  )
  await vote.cast(ada, [1, 1, 0])
  await vote.cast(bo, [1, 0, 0])
  await vote.end()
  await assertPosted(/Elected: Pia/)
  await vote.desk('passover', { item: 1, name: 'Pia', cause: 'ineligible', reason })
  await assertPosted(/Pia is not eligible\. Organiser recorded this\. Elected in their place: Quin\.[^“]*$/)
})

test('a vote or a meeting is posted once it is sent, and not while it is prepared', async () => {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'draft',
    questions: [{ ...election('Bosun', []), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  const meeting = await club.schedule(ada, { title: 'Spring' })
  await makeLongVote(club, { chair: ada, phase: 'waiting' })
  await assertPosted(/^The vote .* opens on/)
  await vote.desk('release', {})
  await assertPosted(/^Nominations for .* are open until .*\. Voting opens on .*\n.*\/join$/)
  await vote.desk('calloff', { reason: 'Too early' })
  for (let n = 0; n < 2; n++) await club.ok('GET', `/meetings/${meeting}/invitations/print`)
  await assertPosted(/was called off/, /“Spring” is called for/)
})

test('an event that gets 410 is not tried again', async () => {
  chat.broken['/mattermost'] = [410]
  await makeLongVote(club, { chair: ada })
  await until('it is given up', () =>
    club.plenum.logs.some(({ event, attempt }) => event === 'voteWebhookGivenUp' && attempt === 1),
  )
  await assertPosted()
})
