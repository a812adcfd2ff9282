import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { after, test } from 'node:test'
import { makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { until } from '../../support/until.ts'

const receiver = createServer((_request, response) => void response.writeHead(503).end())
await once(receiver.listen(0, '127.0.0.1'), 'listening')
after(() => receiver.close().closeAllConnections())
const address = `http://127.0.0.1:${receiver.address().port}/hush-hush`
const { club, members, mails } = await openMailingClub([
  '-webhook',
  address,
  '-webhook-secret',
  randomBytes(32).toString('base64'),
])

test('an administrator is mailed, without the address, once calls have failed for 15 minutes', async () => {
  await makeLongVote(club, { chair: members[0] })
  await until(
    'a call has failed',
    () => club.plenum.logs.some(({ event }) => event === 'voteWebhookFailed'),
    20_000,
  )
  assert.doesNotMatch(await mails(), /not reaching/)
  await club.db.sql`update plenum.webhook set failing_since = failing_since - interval '16 minutes'`
  let told = ''
  await until(
    'the mail has come',
    async () => (told += `\n${await mails()}`).includes('not reaching'),
    60_000,
  )
  assert.deepEqual(told.match(/^\w+(?=@.*not reaching)/gm), ['olga'])
  assert.doesNotMatch(told, /hush-hush/)
})
