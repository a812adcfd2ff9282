// What members do before they vote: they nominate, second, accept and comment.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { longPresets } from '../../../../src/meeting/long/presets.ts'
import { commentCount } from '../../../../src/meeting/long/participation/comment-queries.ts'
import { openAssociation } from '../../../support/association.ts'
import { Electorate, tellersOf } from '../../../support/election.ts'
import { election, inHours, type LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { moveTime } from '../../../support/move-time.ts'
import { Random, seed } from '../../../support/random.ts'
import { until } from '../../../support/until.ts'
import { sealedAgain, verifyBoth } from '../../../support/verifiers.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Rowing club', language: 'en', zone: 'UTC', organiser: 'Olga' })
await club.ok('PUT', '/mail', smtp.settings)
const names = ['Ada', 'Bo', 'Cy', 'Di', 'Éva', 'Finn']
const everyone = await club.addMembers(
  names.map((name, n) => ({ name, ...(n < 4 && { email: `${name}@example.org` }) })),
)
const [ada, bo, cy, di, eva, finn] = everyone
const members = everyone.slice(0, -1)
const day = (ago = 0) => inHours(-24 * ago).slice(0, 10)

const make = (terms = {}, { plan = {}, ...more } = {}) =>
  makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    meeting: { members },
    terms,
    questions: [{ ...election('Chair'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z`, ...plan },
    ...more,
  })
const codeOf = ({ status, json }) => (status === 200 ? 'ok' : (json?.code ?? status))
const named = (who: number | string) =>
  typeof who === 'string' ? { member: null, name: who } : { member: who }
const back = async (vote: LongVote, by: number, act: string, who: number | string, more = {}) =>
  codeOf(await vote.as(by, 'nomination', { item: 1, act, nominee: named(who), ...more }))
const stand = async (vote: LongVote, by: number, more = {}) =>
  codeOf(await vote.as(by, 'candidacy', { item: 1, stands: true, ...more }))
const enter = async (vote: LongVote, act: string, who: number | string, more = {}) =>
  codeOf(
    await vote.at(vote.officers, 'entry', { item: 1, act, nominee: named(who), receivedOn: day(), ...more }),
  )
const closedAgo = ({ id }: LongVote, days: number, seconds = 5) =>
  moveTime(
    sql,
    id,
  )`update plenum.long_vote set nominations_until = now() - make_interval(secs => ${seconds}) - ${days}::int * interval '24 hours' where meeting_id = ${id}`
const ballotOf = async (vote: LongVote) => (await vote.desk()).questions[0].answers.toSorted()

async function arrived() {
  const waiting = () => sql`select from plenum.post where due_at < now() + interval '1 minute'`
  await until('no mail is due', async () => (await waiting()).length === 0, 30_000)
  return smtp.received.splice(0)
}
const readersOf = (mails, words: RegExp): string =>
  mails
    .flatMap(({ to, text }) => (words.test(text) ? to[0].split('@')[0].toLowerCase() : []))
    .sort()
    .join(' ')

test('only those who accept and are seconded in time are on the ballot, and the minutes say why others are not', async () => {
  const vote = await make({ seconders: 1, acceptDays: 2 })
  const { plan: stale, opens, nominationsUntil } = await vote.desk()
  assert.equal(Date.parse(opens) - Date.parse(nominationsUntil), 2 * 86_400_000)
  for (const who of [cy, cy, di, 'Kai <b>']) assert.equal(await back(vote, bo, 'nominate', who), 'ok')
  const mails = await arrived()
  assert.equal(readersOf(mails, /Nominated by Bo.*needs a seconder.*can accept until/s), 'cy di')
  assert.equal(readersOf(mails, /Bo nominated Kai <b>.*enter their acceptance/s), 'ada')
  for (const by of [bo, cy]) assert.equal(await back(vote, by, 'second', cy), 'ownNomination')
  for (const who of [cy, cy, di]) assert.equal(await back(vote, eva, 'second', who), 'ok')
  await stand(vote, ada)
  await vote.desk('plan', stale)

  await closedAgo(vote, 1)
  assert.equal(await back(vote, bo, 'second', ada), 'noNominations')
  assert.equal(await stand(vote, eva), 'noNominations')
  assert.equal(await stand(vote, cy), 'ok')
  assert.equal(await enter(vote, 'second', 'Kai <b>', { backer: eva }), 'notReceivedInTime')
  assert.equal(await enter(vote, 'second', 'Kai <b>', { backer: eva, receivedOn: day(1) }), 'ok')
  for (const _ of [1, 2]) assert.equal(await enter(vote, 'accept', 'Kai <b>', { statement: 'I sail.' }), 'ok')
  await closedAgo(vote, 2)
  for (const by of [cy, di]) assert.equal(await stand(vote, by, { statement: 'Late' }), 'noNominations')

  await vote.begin()
  assert.deepEqual(await ballotOf(vote), ['Cy', 'Kai <b>'])
  assert.equal(await enter(vote, 'accept', di), 'noNominations')
  const told = await arrived()
  assert.deepEqual(
    [/Di did not accept/, /Ada had too few seconders/, /agreed to stand/].map((one) => readersOf(told, one)),
    ['bo di', 'ada', 'bo'],
  )
  await vote.end()
  const text = (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ')
  for (const words of [
    /Nominated by Bo\. Seconded by Éva/,
    /I sail/,
    /Di did not accept/,
    /Ada had too few seconders/,
    /Olga recorded.*Éva seconded Kai/,
  ])
    assert.match(text, words)
  const { json: minutes } = await vote.minutes()
  assert.equal((await verifyBoth(minutes)).status, 0)
  const forged = sealedAgain(minutes, ({ long }) => {
    const [one] = long.nominations.items[0].nominees
    one.seconders = [one.proposer]
  })
  assert.equal((await verifyBoth(forged)).status, 1)
})

test('nobody can flood the list, and only valid nominations fill the ballot', async () => {
  const nominees = Array.from({ length: 29 }, (_, n) => named(`Guest ${n}`))
  const vote = await make({}, { questions: [{ ...election('Chair'), nominees }] })
  for (const who of [cy, 'Kai', 'Liv']) assert.equal(await back(vote, bo, 'nominate', who), 'ok')
  assert.equal(await back(vote, di, 'nominate', 'KAI'), 'alreadyNominated')
  assert.equal(await back(vote, di, 'nominate', 'x'.repeat(300)), 'tooLong')
  await stand(vote, cy, { stands: false })
  assert.equal(readersOf(await arrived(), /Cy declined/), 'bo')
  assert.equal(await back(vote, di, 'second', cy), 'noSuchCandidate')
  assert.equal(await back(vote, di, 'nominate', cy), 'nominationEnded')
  assert.equal(await back(vote, bo, 'nominate', 'Max'), 'tooManyNominations')
  assert.equal(await stand(vote, di), 'ok')
  assert.equal(await enter(vote, 'accept', 'Kai'), 'tooManyNominees')

  const { plan } = await vote.desk()
  assert.equal(await enter(vote, 'remove', 'Liv'), 'noReason')
  await enter(vote, 'remove', 'Liv', { reason: 'No such person' })
  const [first] = plan.questions
  const { questions } = await vote.desk('plan', {
    ...plan,
    questions: [{ ...first, struck: [di], draft: { ...first.draft, question: 'Cox' } }],
  })
  assert.deepEqual(
    questions[0].nominees.slice(29).map(({ name }) => name),
    ['Kai'],
  )
  const mails = await arrived()
  assert.deepEqual(
    [/took Liv off.*No such person/, /took Di off/, /“Chair” to “Cox”/].map((one) => readersOf(mails, one)),
    ['bo', 'di', 'bo'],
  )
})

test('the rule of who may stand holds for each way onto the list, and again at the opening', async () => {
  const joined = (member, ago) =>
    sql`update plenum.member set joined_on = ${day(ago)}::text::date where member_id = ${member}`
  await joined(di, 10)
  const vote = await make({ standingDays: 180 })
  const { plan } = await vote.desk()
  plan.questions[0].nominees = [{ member: di, name: 'Di' }]
  const ways = [
    stand(vote, di),
    back(vote, bo, 'nominate', di),
    back(vote, bo, 'nominate', 'Kai'),
    enter(vote, 'accept', di),
    vote.at(vote.officers, 'plan', plan).then(codeOf),
  ]
  assert.deepEqual(new Set(await Promise.all(ways)), new Set(['mayNotStand']))
  for (const member of [bo, cy]) await stand(vote, member)
  await joined(cy, 10)
  await vote.begin()
  assert.deepEqual(await ballotOf(vote), ['Bo'])
  assert.equal(readersOf(await arrived(), /Cy did not meet the conditions/), 'cy')
})

test('a second is final until the statement changes, and all are told if more are needed', async () => {
  const vote = await make({ seconders: 1 })
  await stand(vote, cy, { statement: 'Lower fees' })
  await back(vote, bo, 'second', cy)
  assert.equal(await back(vote, bo, 'unsecond', cy), 'secondFinal')
  await stand(vote, cy, { statement: 'Higher fees' })
  for (const act of ['unsecond', 'second', 'unsecond']) assert.equal(await back(vote, bo, act, cy), 'ok')
  assert.deepEqual((await vote.desk()).questions[0].nominees[0].seconders, [])
  assert.equal(readersOf(await arrived(), /Bo stopped seconding/), 'cy')
  const { plan } = await vote.desk()
  await vote.desk('plan', { ...plan, terms: { ...plan.terms, seconders: 3 } })
  assert.equal(readersOf(await arrived(), /seconders needed from 1 to 3/), 'ada bo cy di')
})

test('a hidden statement is shown only to its author until the opening, even if the term is dropped', async () => {
  const vote = await make({ hidesStatements: true })
  await stand(vote, cy, { statement: 'Manifesto' })
  await back(vote, di, 'nominate', 'Kai', { statement: 'Reasons' })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  const statementsOf = async (member) =>
    (await vote.as(member, 'json')).json.questions[0].nominees.map(({ statement }) => statement).join()
  assert.deepEqual(await Promise.all([bo, cy, di].map(statementsOf)), [',', 'Manifesto,', ',Reasons'])
  const files = ['vote.json', 'vote.desk', 'minutes', 'minutes.json', 'minutes.txt', 'record', 'record.json']
  for (const path of [vote.officers, await vote.pathOf(ada), await vote.pathOf(bo)])
    for (const file of files)
      assert.doesNotMatch((await club.request('GET', `${path}/${file}`, {})).text, /Manifesto/, file)
  const { frames } = await club.join(vote.id, ada)
  await until('the vote is sent', () => frames.some(({ type }) => type === 'longvote'))
  assert.doesNotMatch(JSON.stringify(frames), /Manifesto|Reasons/)
  await until('all are invited', () => readersOf(smtp.received, /stay hidden/) === 'ada bo cy di')
  assert.doesNotMatch(
    JSON.stringify([await arrived(), await club.ok('GET', `/meetings/${vote.id}`)]),
    /Manifesto|Reasons/,
  )
  const { plan } = await vote.desk()
  await vote.desk('plan', { ...plan, terms: { ...plan.terms, hidesStatements: false } })
  assert.equal(await statementsOf(bo), ',')
  await vote.begin()
  assert.equal(await statementsOf(bo), 'Manifesto')
})

const comment = async (vote: LongVote, by: number, text: string, tag?: string) =>
  codeOf(await vote.as(by, 'comment', { text, tag }))
const makeBoard = (board = members) =>
  makeLongVote(club, { chair: ada, terms: longPresets.board.terms, meeting: { members: board } })

test('comments are mailed in bundles, at most once an hour, and a hidden one is gone', async () => {
  const vote = await makeBoard()
  await arrived()
  const send = async () => {
    await sql`update plenum.comment set mail_at = mail_at - interval '5 minutes'`
    await sql`update plenum.post set due_at = now() where due_at is not null`
    return await arrived()
  }
  for (const _ of [1, 2]) await comment(vote, bo, 'Is <b>VAT</b> included?', 'one')
  await comment(vote, cy, 'Slander')
  const { comments } = await vote.desk('reply', { text: 'It is.' })
  assert.deepEqual(
    comments.map(({ name, isOfficer }) => `${name} ${isOfficer}`),
    ['Bo false', 'Cy false', 'Olga true'],
  )
  assert.deepEqual(await arrived(), [])
  const desk = await vote.desk('hide', { comment: comments[1].id, reason: 'Rude' })
  const [mails, { json }] = [await send(), await vote.as(cy, 'json')]
  assert.deepEqual(
    [/VAT.*It is\./s, /It is\./, /hid a comment/].map((one) => readersOf(mails, one)),
    ['ada cy di', 'ada bo cy di', 'cy'],
  )
  assert.match(mails.find(({ text }) => text.includes('VAT')).html, /Is &\S+;b&\S+;VAT/)
  assert.deepEqual(json.comments[1].hidden, { by: 'Olga', reason: 'Rude' })
  assert.doesNotMatch(JSON.stringify([mails, json, desk]), /Slander/)
  assert.equal((await sql`select ${commentCount(sql, sql`${vote.id}`)} n`)[0].n, 2)

  await comment(vote, bo, 'Thanks')
  assert.equal((await sql`select from plenum.post where due_at < now() + interval '50 minutes'`).length, 0)
  const next = await send()
  assert.deepEqual([readersOf(next, /Thanks/), readersOf(next, /It is\./)], ['ada cy di', ''])
  await vote.end()
  assert.equal(await comment(vote, bo, 'Late'), 'voteOver')
  await vote.desk('hide', { comment: comments[0].id, reason: 'Asked for' })
  assert.match((await vote.minutes('minutes')).text, /Olga hid a comment by Cy/)
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})

test('a voter who is struck off reads no comments, not even in a mail that was waiting', async () => {
  const vote = await makeBoard()
  await arrived()
  await comment(vote, bo, 'In confidence')
  for (const member of [ada, cy])
    await vote.desk('elector', { member, entitled: false, reason: 'Not entitled' })
  const reads = async (member: number) => (await vote.as(member, 'json')).text.includes('In confidence')
  assert.deepEqual(await Promise.all([ada, cy, di].map(reads)), [true, false, true])
  await sql`update plenum.post set due_at = now() where due_at is not null and meeting_id = ${vote.id}`
  assert.equal(readersOf(await arrived(), /In confidence/), 'ada di')
})

test('the routes refuse other members, former ones, other groups, other sites and too much; erasing deletes comments', async () => {
  await club.ok('DELETE', '/mail')
  const [gus] = await club.addMembers([{ name: 'Gus' }])
  const board = await makeBoard([...members, gus])
  const vote = await make({}, { meeting: { members: [...members, gus] } })
  const other = await makeLongVote(club, { chair: ada, meeting: { members: [finn] } })
  const stranger = (await other.pathOf(finn)).replace(`/${other.id}/`, `/${board.id}/`)
  for (const route of ['nomination', 'comment', 'entry', 'reply', 'hide']) {
    assert.equal(codeOf(await board.at(stranger, route, {})), 404)
    const headers = { origin: 'https://other.example', 'sec-fetch-site': 'cross-site' }
    assert.equal(
      codeOf(await club.request('POST', `${await board.pathOf(ada)}/vote.${route}`, headers, {})),
      'otherOrigin',
    )
  }
  for (const route of ['entry', 'reply', 'hide'])
    assert.equal(codeOf(await board.as(bo, route, {})), 'notOfficer')
  const search = async (text) => (await vote.as(bo, `members?search=${text}`)).json.members
  assert.deepEqual(await Promise.all(['EV', 'a', 'Finn'].map(search)), [
    [{ member: eva, name: 'Éva' }],
    [],
    [],
  ])
  assert.equal(codeOf(await board.as(bo, 'members?search=ev')), 'noNominations')
  assert.equal(await back(vote, bo, 'nominate', finn), 'notInvited')
  assert.equal(await enter(vote, 'nominate', cy, { backer: finn }), 'noVote')
  assert.equal(await back(await make({}, { phase: 'draft' }), bo, 'nominate', cy), 'noNominations')
  assert.equal(await comment(other, finn, 'Hello'), 'noComments')
  assert.deepEqual(
    [await comment(board, bo, ' '), await comment(board, bo, 'x'.repeat(1001))],
    ['invalid', 'tooLong'],
  )
  for (let n = 1; n <= 21; n++)
    assert.equal(await comment(board, gus, `Point ${n}`), n <= 20 ? 'ok' : 'tooManyComments')
  const { comments } = await board.desk('elector', { member: gus, entitled: false, reason: 'Has left' })
  assert.equal(
    codeOf(await other.at(other.officers, 'hide', { comment: comments[0].id, reason: 'x' })),
    'noSuchComment',
  )
  assert.equal(await comment(board, gus, 'More'), 'noVote')
  assert.equal(await back(vote, gus, 'nominate', di), 'ok')
  await stand(vote, gus, { statement: 'Gus rows' })
  await club.ok('PUT', `/members/${gus}`, {
    name: 'Gus',
    number: null,
    email: null,
    entitled: false,
    left: day(2),
    weight: '1',
  })
  assert.equal(await back(vote, gus, 'nominate', cy), 404)
  await board.end()
  await club.ok('DELETE', `/members/${gus}`)
  assert.deepEqual((await board.desk()).comments, [])
  assert.doesNotMatch(JSON.stringify((await vote.desk()).questions), /Gus/)
})

test('tellers sign once nobody can accept any more, and again if a late entry changes the ballot', async () => {
  const vote = await make(
    { names: 'secret', acceptDays: 1, hidesStatements: true },
    { plan: { keys: tellersOf([bo, cy], 1) } },
  )
  const people = new Electorate(vote, true)
  const visit = async () => {
    for (const member of [bo, cy, bo, cy])
      while ((await people.asTeller(member)).json.turn) await people.step(member)
  }
  const setupCode = async () => (await vote.desk()).secret.setupCode
  for (const who of [di, eva, 'Kai']) await back(vote, ada, 'nominate', who)
  await stand(vote, di, { statement: 'Manifesto' })
  await closedAgo(vote, 0)
  await visit()
  assert.equal(await setupCode(), null)
  // The server acts on a deadline that has passed since it last looked.
  await closedAgo(vote, 1, 0)
  await until('the set-up can be signed', setupCode)
  assert.doesNotMatch((await people.asTeller(bo)).text, /Manifesto|Kai/)
  await visit()
  const first = await setupCode()
  await enter(vote, 'accept', 'Kai', { receivedOn: day(1) })
  assert.notEqual(await setupCode(), first)
  await visit()
  await vote.begin()
  assert.deepEqual(await ballotOf(vote), ['Di', 'Kai'])
})

test('after random acts of members and officers, the ballot is that of a model', async () => {
  const random = new Random(seed)
  const questions = [
    { ...election('Chair', undefined, 'limited', 20), nominees: [] },
    election('Cox', ['Pia']),
  ]
  const vote = await make({ seconders: 2 }, { questions })
  const listed = new Map<number, { proposer?: number; seconders: Set<number>; stands?: boolean }>()
  const ended = new Set<number>()
  for (let step = 0; step < 80; step++) {
    const [who, by, isMail] = [random.pick(members), random.pick(members), random.chance(0.4)]
    const act = random.pick(
      'nominate nominate second second second second second accept accept undo'.split(' '),
    )
    const one = listed.get(who)
    if (act === 'accept') {
      assert.equal(await (isMail ? enter(vote, act, who) : stand(vote, who)), 'ok')
      listed.set(who, { seconders: new Set(), ...one, stands: true })
    } else if (act === 'undo') {
      if (!one) continue
      const undo = random.pick(['unsecond', 'unaccept', 'remove'])
      assert.equal(
        await enter(vote, undo, who, { reason: 'Slip', ...(undo === 'unsecond' && { backer: by }) }),
        'ok',
      )
      if (undo === 'unsecond') one.seconders.delete(by)
      if (undo === 'unaccept') one.stands = false
      if (undo === 'remove' && listed.delete(who)) ended.add(who)
    } else {
      const isDue =
        who !== by &&
        (one
          ? (one.proposer === by) === (act === 'nominate')
          : act === 'nominate' && (isMail || !ended.has(who)))
      const code = await (isMail ? enter(vote, act, who, { backer: by }) : back(vote, by, act, who))
      assert.equal(code === 'ok', isDue, `step ${step}: ${act} ${code}`)
      if (isDue && !one) listed.set(who, { proposer: by, seconders: new Set() })
      if (isDue && act === 'second') one.seconders.add(by)
    }
  }
  await vote.begin()
  const desk = await vote.desk()
  assert.deepEqual(
    new Map([
      ...desk.incidents.flatMap((one) =>
        one.type === 'leftOff' && one.cause !== 'removed' ? [[one.nominee, one.cause] as const] : [],
      ),
      ...(desk.questions[0].nominees ?? []).map(({ member }) => [member, 'stands'] as const),
    ]),
    new Map(
      Array.from(listed, ([who, { stands, seconders }]) => [
        who,
        !stands ? 'unaccepted' : seconders.size < 2 ? 'unseconded' : 'stands',
      ]),
    ),
  )
})
