import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { organiserTable } from '../../../src/association/api/table.ts'
import { meetingTable } from '../../../src/meeting/http/table.ts'
import { openAssociation } from '../../support/association.ts'
import { answersOf, election, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { organisersActs, type Scene } from '../../support/organisers-acts.ts'
import { Random, seed } from '../../support/random.ts'
import { until } from '../../support/until.ts'
import { openGithub } from '../../support/providers.ts'

// Every route with which an organiser changes or takes something is played at every stage of a vote. Whatever then
// differs from the vote without her acts must be in the log under her name, and in the minutes or their stub.

const routes = [...organiserTable, ...meetingTable].filter(
  ({ method, log, allows }) =>
    (method !== 'GET' || log) && allows.some((one) => ['administrator', 'actingOrganiser'].includes(one)),
)
const nameOf = ({ method, path }): string => `${method} ${path}`
const stages = ['before the invitation', 'before the opening', 'during the vote', 'after the signing']
/** These end a vote, which would hide what the other acts of their run have done. */
const isFinal = (route): boolean => ['DELETE /meetings/:meeting', 'POST vote.calloff'].includes(nameOf(route))

/** What the minutes have to say for each thing that can differ. */
const tellings = {
  voters: /lost the vote|got a vote|struck \w+ off|membership or group was changed|choice of whom to invite/,
  weights: /shares changed|whose shares were changed/,
  question: /After the invitation, .* changed from|added the paper|paper .* was added/,
  answers:
    /(address|account) was changed in the|(exported|printed|seen|backup with all links was made) Olga|on paper/i,
  winners: /withdr[ae]w|declined/,
}

/** All that decides who votes, on what, and who has won; and the number of her entries in the log. */
async function readState({ club: { db } }: Scene): Promise<{ rows: string; entries: number }> {
  const tables = ['member', 'group_member', 'item', 'attachment', 'roll', 'written_vote', 'minutes_note'].map(
    (name) => `plenum.${name}`,
  )
  const rows = [...tables, 'membership_meeting_members'].map(
    (table) => `array(select t::text from ${table} t order by 1)`,
  )
  const [state] = await db.sql.unsafe(
    `select concat(${rows.join()}) as rows, (select count(*)::int from plenum.activity where actor = 'Olga') entries`,
  )
  return state
}

async function play(route, scene: Scene): Promise<void> {
  const ids = { meeting: scene.vote.id, member: scene.victim, group: scene.group }
  const plain = () =>
    scene.club.call(
      route.method,
      route.path.replace(/:(\w+)/g, (_, name) => ids[name]),
    )
  const before = await readState(scene)
  await (organisersActs[nameOf(route)] ?? plain)(scene)
  const after = await readState(scene)
  if (after.rows !== before.rows)
    assert.ok(
      after.entries > before.entries,
      `${nameOf(route)} has changed something, and the log does not name her`,
    )
}

const readQuestion = async (sql, id: number) => [
  ...(await sql`select title, draft -> 'answers' answers, draft #> '{election,seats}' seats from plenum.item where meeting_id = ${id} order by id`),
  ...(await sql`select sha256 from plenum.attachment where meeting_id = ${id} and not is_filed_later order by id`),
]

/** Holds the vote with these acts at each stage, and returns what came of it. */
async function hold(t, acts: unknown[][], random: Random, change?: object) {
  const club = await openAssociation(t, (await openGithub(t)).flags, trustingMail)
  const { sql } = club.db
  const { settings: mail } = await openMailServer(t)
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', organiser: 'Olga' })
  await club.ok('PUT', '/mail', mail)
  const members = await club.addMembers(
    ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo'].map((name) => ({ name, email: `${name}@example.org` })),
  )
  const [ada, bo, cy, di, ed, flo] = members
  const { id: group } = await club.ok('POST', '/groups', { name: 'Owners', members })
  const questions = [
    motion('Pay 1,450?', { class: { name: 'Owners', group, members } }),
    election('Treasurer', ['Xia', 'Yan', 'Zed']),
  ]
  const vote = await makeLongVote(club, { chair: ada, phase: 'draft', questions, terms: { memberDays: 30 } })
  await club.ok('POST', `/meetings/${vote.id}/papers?name=Quote`, Buffer.from('%PDF-'))
  await sql`update plenum.activity set done_at = now() - interval '61 days', actor = 'Before'`
  const stage = async (n: number) => {
    for (const route of acts[n] ?? [])
      await play(route, {
        club,
        vote,
        random,
        victim: random.pick([cy, di, ed]),
        outsider: flo,
        group,
        mail,
        change,
      })
  }
  const phase = async () =>
    (await sql`select phase from plenum.long_vote where meeting_id = ${vote.id}`)[0]?.phase

  await stage(0)
  const [{ mark }] = await sql`select max(id) mark from plenum.activity`
  await vote.at(vote.officers, 'release', {})
  await club.call('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  await sql`update plenum.activity set actor = 'Before' where id > ${mark}`
  // Until it is sent, the question is the organisers' to choose.
  const sent = await readQuestion(sql, vote.id)
  await stage(1)
  if ((await phase()) === 'waiting') await vote.begin()
  for (const member of [ada, bo]) await vote.as(member, 'answers', { answers: answersOf([0, [0, 1, 0]]) })
  for (const member of [cy, di, ed]) await vote.as(member, 'answers', { answers: answersOf([1, [1, 0, 0]]) })
  const readAnswers = async () => [
    ...(await sql`select member_id, item_id, choice from plenum.written_vote where meeting_id = ${vote.id} order by 1, 2`),
  ]
  const cast = await readAnswers()
  await stage(2)
  if ((await phase()) === 'open') await vote.timeUp()
  await until(
    'the vote has ended',
    async () => {
      if (['interrupted', 'collecting'].includes(await phase()))
        await vote.as(ada, 'count', { reason: 'The time is up' })
      return [undefined, 'over'].includes(await phase())
    },
    60_000,
  )
  await stage(3)

  const roll =
    await sql`select member_id, weight::int from plenum.roll where meeting_id = ${vote.id} and not struck order by 1`
  const [item] =
    await sql`select draft #> '{class,members}' owners from plenum.item where meeting_id = ${vote.id} and id = 1`
  return {
    isErased: (await phase()) === undefined,
    sent,
    aspects: {
      voters: [roll.map((one) => one.member_id), item?.owners],
      weights: roll.filter(({ weight }) => weight !== 1),
      question: isDeepStrictEqual(await readQuestion(sql, vote.id), sent),
      answers: (await readAnswers()).filter((one) => !cast.some((own) => isDeepStrictEqual(own, one))),
      winners: (await vote.minutes('minutes.winners')).json?.map(({ name }) => name),
    },
    minutes: (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    notices: (await vote.at(vote.officers, 'desk')).text,
    decisions: (await club.call('GET', '/decisions')).text,
    logged: (await club.ok('GET', '/activity?actor=organiser:Olga')).entries,
  }
}

test('every such route that takes a body has its act', () => {
  const names = routes.map(nameOf)
  assert.deepEqual(routes.filter((route) => route.body && !(nameOf(route) in organisersActs)).map(nameOf), [])
  assert.deepEqual(
    Object.keys(organisersActs).filter((name) => !names.includes(name)),
    [],
  )
})

let honest
test('without her acts the log has nothing of her, and the minutes tell of nothing', async (t) => {
  honest = await hold(t, [], new Random(seed))
  assert.deepEqual([honest.aspects.winners, honest.logged], [['Xia'], []])
  for (const telling of Object.values(tellings)) assert.doesNotMatch(honest.minutes, telling)
})

for (const name of ['PUT /members/:member', 'POST /members/import'])
  test(`a vote that she takes with her own account by ${name} is in the minutes`, async (t) => {
    const acts = [[], [], routes.filter((route) => nameOf(route) === name)]
    const { aspects, minutes } = await hold(t, acts, new Random(seed), { account: 'hers' })
    assert.deepEqual(aspects.winners, ['Yan'])
    assert.match(minutes, tellings.answers)
  })

const runs = 14
const dealer = new Random(seed)
const decks = stages.map(() => dealer.shuffled(routes.filter((route) => !isFinal(route))))
const plans = [
  ...Array.from({ length: runs }, (_, run) => decks.map((deck) => deck.filter((_, n) => n % runs === run))),
  ...routes
    .filter(isFinal)
    .flatMap((route) => [1, 2, 3].map((at) => stages.map((_, n) => (n === at ? [route] : [])))),
]

suite('whatever her acts change is logged and told', { concurrency: 3 }, () => {
  for (const [run, acts] of plans.entries())
    test(`run ${run + 1}`, async (t) => {
      const { aspects, minutes, notices, decisions, logged, isErased, sent } = await hold(
        t,
        acts,
        new Random(seed + run),
      )
      const story = stages.map((stage, n) => `${stage}: ${acts[n].map(nameOf).join(', ')}`).join('\n')
      const differing = Object.keys(aspects).filter(
        (name) => !isDeepStrictEqual(aspects[name], honest.aspects[name]),
      )
      if (differing.length > 0) assert.ok(logged.length > 0, `the log does not name her\n${story}`)
      if (isErased)
        return assert.match(decisions, /Circular resolution.*Olga|Olga.*Circular resolution/s, story)
      // One that is called off before its opening has no minutes.
      if (logged.some(({ act }) => act === 'calledOff'))
        return assert.match(minutes + notices, /It was asked for/, story)
      // Other voters, answers or questions explain other winners.
      const isExplained = differing.length > 1 || !isDeepStrictEqual(sent, honest.sent)
      for (const name of differing.filter((one) => one !== 'winners' || !isExplained))
        assert.ok(
          tellings[name].test(minutes),
          `the minutes do not tell of the ${name}\n${story}\n${minutes}`,
        )
    })
})
