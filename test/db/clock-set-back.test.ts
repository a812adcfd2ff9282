// A clock that ran ahead has left times in the future. Nothing may wait for them once it is right again.
import assert from 'node:assert/strict'
import { readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { openAssociation } from '../support/association.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { openMailServer, trustingMail } from '../support/mail-server.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { until } from '../support/until.ts'

const shelf = await presenceFolder()
const club = await openAssociation({ after }, ['-backups', shelf], trustingMail)
const { sql } = club.db
const [ada] = await club.addMembers([{ name: 'Ada', email: 'ada@example.org' }, { name: 'Ben' }])
const vote = await makeLongVote(club, { chair: ada })

test('the daily backup is not repeated until it has pushed out all earlier ones', async () => {
  await club.plenum.logged(({ event }) => event === 'backupMade')
  const daily = (await readdir(shelf)).find((name) => name.endsWith('.plenum'))
  await writeFile(join(shelf, daily.replace(/^\d{4}-\d\d/, '2999-01')), '')
  await wait(3000)
  // Backups are made in turn, so one that has begun by now comes before that of this vote.
  await (await makeLongVote(club, { chair: ada })).end()
  await club.plenum.logged(({ occasion }) => occasion === 'meeting')
  assert.equal(club.plenum.logs.filter(({ occasion }) => occasion === 'daily').length, 1)
})

test('mail goes on', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', { ...smtp.settings, perDay: 1 })
  await sql`update plenum.mail_server set next_at = now() + interval '5 days'`
  await sql`insert into plenum.mail_sent (claim, sent_at) values (gen_random_uuid(), now() + interval '5 days')`
  await vote.cast(ada, 0)
  assert.match((await smtp.has(1))[0].subject, /Your vote is stored/)
})

test('the signs of life go on, by which an outage is noticed', async () => {
  await sql`update plenum.long_clock set seen_at = now() + interval '5 days'`
  const signs = () => sql`select from plenum.long_clock where seen_at <= now()`
  await until('there is a new sign', async () => (await signs()).length > 0, 20_000)
})
