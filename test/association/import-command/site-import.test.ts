import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { createRole } from '../../support/database.ts'
import { inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'
import { runPlenum } from '../../support/server.ts'
import { createSite } from '../../support/site.ts'

const club = await openAssociation({ after }, [], trustingMail)
const site = await createSite({ after }, [
  { name: 'Ada Berg' },
  { name: 'Ben Cole' },
  { name: 'Nia New', since: inHours(-5 * 24).slice(0, 10) },
  { name: 'Lars Lapsed', paidUntil: '2021-01-01' },
  { name: 'Una Unpaid', since: null, paidUntil: null },
])
const [ada, ben, nia, , una] = site.ids
const names = async (): Promise<string[]> => (await club.ok('GET', '/people')).map(({ name }) => name)

async function assertImport(status: number, says: RegExp, ...flags: string[]): Promise<void> {
  const { code, stdout, stderr } = await club.run('import', '-site', site.readOnlyUrl, ...flags)
  assert.match(stdout + stderr, says)
  assert.equal(code, status)
}

test('the paid-up members are imported with their dates, and a second run changes nothing', async () => {
  await assertImport(0, /3 new/)
  await assertImport(0, /0 new, 0 changed, 0 gone, 0 doubtful, 3 unchanged/)
  assert.equal(
    (await club.run('members')).stdout.split('\n')[1],
    `"${ada}","Ada Berg","member0@example.org","true","2199-12-31","2020-01-01"`,
  )
  const vote = await makeLongVote(club, { chair: 1, terms: { memberDays: 28 } })
  assert.deepEqual(
    (await vote.desk()).voters.map(({ name }) => name),
    ['Ada Berg', 'Ben Cole'],
  )
})

test('an account with a new name and a new address is the same member', async () => {
  await site.sql`update membership_member set fullname = 'Bo Ek' where user_id = ${ben}`
  await site.sql`update auth_user set email = 'bo@example.org' where id = ${ben}`
  await assertImport(0, /1 new, 0 changed, 1 gone/, '-different', String(ben), '-dry-run')
  await assertImport(0, /0 new, 1 changed/)
})

test("a member whose own number happens to be a stranger's id at the site is not replaced unasked", async (t) => {
  const other = await openAssociation(t)
  await other.addMembers([{ name: 'Hon Orary', number: String(ada), email: 'hon@example.org' }])
  const { code, stdout, stderr } = await other.run('import', '-site', site.readOnlyUrl, '-add')
  assert.match(stdout + stderr, /1 doubtful/)
  assert.equal(code, 1)
})

test('a voter without an address or a day of joining is imported, and reported until an organiser has added them', async () => {
  await site.sql`update membership_member set paiduntil = 'infinity' where user_id = ${una}`
  await site.sql`update auth_user set email = '' where id = ${una}`
  await assertImport(1, /the list is imported\nincomplete: "Una.*address.*\nincomplete: "Una.*joining/)
  const [member] = (await club.ok('GET', '/members?search=Una')).members
  await club.ok('PUT', `/members/${member.id}`, { ...member, email: 'una@example.org', joined: '2022-02-02' })
  await assertImport(0, /4 unchanged/)
})

test('a membership runs out by itself, but many who vanish need a word, and the list is never emptied', async () => {
  await club.db.sql`update plenum.member set left_on = '2021-01-01' where number = ${String(una)}`
  await site.sql`update membership_member set paiduntil = null where user_id = ${una}`
  await assertImport(0, /gone: Una/)
  await site.sql`update membership_member set paiduntil = null where user_id = ${nia}`
  await assertImport(1, /nothing is imported: the site lacks 1 of the members/)
  assert.deepEqual(await names(), ['Ada Berg', 'Bo Ek', 'Nia New'])
  const isShown = async () => (await club.ok('GET', '/needs')).some(({ kind }) => kind === 'siteFailed')
  assert.equal(await isShown(), true)
  await assertImport(0, /gone: Nia/, '-goneknown')
  assert.equal(await isShown(), false)
  await site.sql`update membership_member set paiduntil = null`
  await assertImport(1, /no member who is paid up/, '-goneknown')
  assert.deepEqual(await names(), ['Ada Berg', 'Bo Ek'])
  await site.sql`update membership_member set paiduntil = '2200-01-01' where user_id in (${ada}, ${ben}, ${una})`
  await assertImport(0, /0 new/)
  assert.deepEqual(await names(), ['Ada Berg', 'Bo Ek', 'Una Unpaid'])
})

test('a failure names its cause, and never the password', async () => {
  const stranger = await createRole(site)
  await site.sql.unsafe(`alter role ${stranger.role} password 'hush123'`)
  const url = stranger.url.replace(':x@', ':hush123@')
  for (const [status, says, ...args] of [
    [1, /role needs SELECT/, '-site', url],
    [1, /does not exist/, '-site', url.replace(site.name, 'nowhere')],
    [2, /-site takes/, '-site', url.replace('postgres', 'mysql')],
    [2, /with -site DBURL/, url],
  ] as const) {
    const { code, stdout, stderr } = await runPlenum(['import', ...args, '-dburl', club.db.url])
    assert.match(stderr, says)
    assert.doesNotMatch(stdout + stderr, /hush123/)
    assert.equal(code, status)
  }
})

test('a new address and a new voter are mailed their link, but only for a vote whose invitations were mailed', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const [open, waiting] = [
    await makeLongVote(club, { chair: 1 }),
    await makeLongVote(club, { chair: 1, phase: 'waiting' }),
  ]
  await makeLongVote(club, { chair: 1, phase: 'waiting' })
  for (const { id } of [open, waiting])
    await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  const sent = async (): Promise<string[]> => {
    await until(
      'no mail waits',
      async () => (await club.db.sql`select from plenum.invitation where due_at is not null`).count === 0,
      30_000,
    )
    return smtp.received
      .splice(0)
      .map(({ to, text }) => `${to[0]} ${/\/join\/(\d+)\//.exec(text)?.[1]}`)
      .sort()
  }
  await sent()
  await site.sql`update auth_user set email = 'ek@example.org' where id = ${ben}`
  await site.sql`update membership_member set paiduntil = '2200-01-01' where user_id = ${nia}`
  await assertImport(0, /2 changed/)
  assert.deepEqual(await sent(), [
    // The old address is told, without a link.
    'bo@example.org undefined',
    `ek@example.org ${open.id}`,
    `ek@example.org ${waiting.id}`,
    `member2@example.org ${waiting.id}`,
  ])
  await assertImport(0, /0 changed/)
  assert.deepEqual(await sent(), [])
})
