import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { verifyArchive } from '../../../../src/belenios/verify.ts'
import { withArchive } from '../../../../src/meeting/long/secret/outcome.ts'
import { wordingOf } from '../../../../src/meeting/long/secret/questions.ts'
import { openAssociation } from '../../../support/association.ts'
import { Electorate, makeElection, tellersOf } from '../../../support/election.ts'
import { fetch } from '../../../support/fetch.ts'
import { election, inHours, makeLongVote, motion } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { moveTime } from '../../../support/move-time.ts'
import { backUp, restore } from '../../../support/restore.ts'
import { runPlenum } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'
import { changeAt, verifyBoth } from '../../../support/verifiers.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
await club.ok('PUT', '/mail', smtp.settings)
const [ada, ben, cem, dora, eva] = await club.addMembers(
  ['Ada', 'Ben', 'Cem', 'Dora', 'Eva'].map((name) => ({ name, email: `${name}@example.org` })),
)

/** Waits until nothing is left to send, and takes the mails that have come. */
async function arrived() {
  const waiting = () => sql`select from plenum.post where due_at is not null`
  await until('no mail waits', async () => (await waiting()).length === 0, 30_000)
  return smtp.received.splice(0)
}

const readersOf = (mails, words: RegExp): string[] =>
  mails.flatMap(({ subject, text }) => (words.test(text) ? /\((\w+)\)$/.exec(subject)![1] : [])).sort()

test('all tellers are told of a new code and of a change of tellers, the former teller too', async () => {
  const people = await makeElection(club, { chair: ada, keys: tellersOf([ben, cem, dora]) })
  const { vote } = people
  const plan = async (keys) => await vote.desk('plan', { ...(await vote.desk()).plan, keys })
  await people.step(ben, cem)
  assert.deepEqual((await plan(tellersOf([ben, cem, dora]))).incidents, [])

  const anew = await people.nextStep(cem, true)
  for (let time = 0; time < 2; time++) assert.equal((await people.asTeller(cem, anew)).status, 200)
  assert.deepEqual(readersOf(await arrived(), /code was made with the link of Cem/), ['Ben', 'Cem', 'Dora'])
  await plan(tellersOf([ben, cem, eva]))
  assert.deepEqual(readersOf(await arrived(), /Now they are Ben, Cem,? and Eva/), [
    'Ben',
    'Cem',
    'Dora',
    'Eva',
  ])
  // Another threshold voids all codes, and so does a plan without tellers.
  await plan(tellersOf([ben, cem, eva], 1))
  assert.deepEqual(readersOf(await arrived(), /it takes 1 of them/), ['Ben', 'Cem', 'Eva'])
  await plan({ holders: 'server' })
  assert.deepEqual(readersOf(await arrived(), /Now there are none/), ['Ben', 'Cem', 'Eva'])
  await vote.begin()
  await vote.end()
  assert.match((await vote.minutes('minutes.txt')).text, /link\s+of\s+Cem[^]*there\s+are\s+none/)
})

const tellers = [ben, cem, dora]
const codeOf = ({ status, json }) => `${status} ${json?.code}`
const typesOf = async (vote) => (await vote.desk()).incidents.map(({ type }) => type)

/** A vote that opens in a day, with tellers who sign. */
async function makeSigned({ plan = {}, ...options } = {}) {
  const more = {
    terms: { names: 'secret', leastBallots: 2 },
    plan: { keys: tellersOf(tellers), ...plan },
  } as const
  return new Electorate(await makeLongVote(club, { chair: ada, phase: 'waiting', ...more, ...options }), true)
}

/** One after another, each does all that they can. */
async function visit(people, ...members) {
  for (const member of members) while ((await people.asTeller(member)).json.turn) await people.step(member)
}

test('a signed election with nominations', async (t) => {
  await arrived()
  const nominees = ['Ann', 'Bo', 'Cy', 'Di'].map((name) => ({ member: null, name }))
  const people = await makeSigned({
    questions: [{ ...election('Chair', undefined, 'scottish'), nominees }],
    plan: { nominationsUntil: `${inHours(12)}:00.000Z` },
  })
  const { vote } = people
  const calls = []
  /** Ben comes only when he is mailed, and always before the others. */
  async function benComes() {
    calls.push(...(await arrived()).filter(({ subject }) => /^Your turn.*\(Ben\)/.test(subject)))
    await visit(people, ben)
  }

  await t.test(
    'is signed when they have ended, and opens on time with a member who has joined since',
    async () => {
      for (let round = 0; round < 2; round++) await benComes().then(() => visit(people, cem, dora))
      assert.equal((await vote.desk()).secret.setupCode, null)
      await moveTime(
        sql,
        vote.id,
      )`update plenum.long_vote set nominations_until = now() where meeting_id = ${vote.id}`
      await until('the set-up can be signed', async () => (await vote.desk()).secret.setupCode)
      await benComes()
      const { statement } = (await people.asTeller(dora)).json.turn
      assert.equal(codeOf(await people.asTeller(dora, await people.nextStep(cem))), '422 badStep')
      await visit(people, cem, dora)
      await club.addMembers([{ name: 'Finn' }])
      await vote.begin()
      const { questions, secret, voters, incidents } = await vote.desk()
      assert.deepEqual(questions[0].answers, JSON.parse(statement).ballot.questions[0].answers)
      assert.deepEqual([voters.length, secret.sparesLeft], [6, 4])
      assert.deepEqual(
        incidents.map(({ type, names }) => [type, names]),
        [['voteGained', ['Finn']]],
      )
    },
  )

  await t.test(
    'is counted in spite of changes while it runs, and takes no step without its proof',
    async () => {
      await people.cast(ada, [1, 2, 0, 0])
      const [gus] = await club.addMembers([{ name: 'Gus' }])
      await vote.desk('elector', { member: gus, reason: 'Forgotten' })
      await vote.desk('elector', { member: cem, entitled: false, reason: 'Has left' })
      await vote.desk('withdrawal', { item: 1, answer: 0, stands: false, reason: 'Moved away' })
      await vote.desk('extension', { until: `${inHours(200)}:00.000Z` })
      // A member's page compares these two.
      const [shown, { signatures }] = [
        (await vote.as(gus, 'json')).json,
        (await vote.as(gus, 'signatures')).json,
      ]
      assert.deepEqual(wordingOf(shown, shown.questions), JSON.parse(signatures.statement).ballot)
      await people.cast(gus, [0, 1, 0, 2])
      await vote.timeUp()
      await people.reaches('shuffling')
      await benComes()
      const { text: other } = await people.nextStep(cem)
      await people.step(dora)
      for (const step of ['shuffle', 'decryption']) {
        const { text, proof } = await people.nextStep(dora)
        const wrong = step === 'shuffle' ? other : JSON.stringify(JSON.parse(proof).reverse())
        for (const more of [{}, { proof: wrong }])
          assert.equal(codeOf(await people.asTeller(dora, { step, text, ...more })), '422 badStep')
        assert.equal((await people.asTeller(dora, { step, text, proof })).status, 200)
      }
      await benComes()
      await vote.reaches('over')
      assert.deepEqual((await vote.desk()).results[0].outcome.election.elected, [1])
      const mails = await arrived()
      assert.deepEqual(readersOf(mails, /Your ballot was counted/), ['Ada'])
      assert.ok(readersOf(mails, /No ballot was counted for you/).includes('Eva'))
    },
  )

  await t.test('takes five mails and visits of a teller who never meets the others', () => {
    assert.deepEqual(
      calls.map(({ subject }) => /: (.*\d),/.exec(subject)[1]),
      [...[1, 2, 3].map((n) => `key, step ${n} of 3`), ...[1, 2].map((n) => `count, step ${n} of 2`)],
    )
    for (const { text } of calls) assert.match(text, /Step \d of \d: .*\nPlease do it by /)
  })

  await t.test(
    'has minutes that fail without its file of proofs, or with other terms than were signed',
    async () => {
      const folder = mkdtempSync(join(tmpdir(), 'plenum-tellers-'))
      t.after(() => rmSync(folder, { recursive: true }))
      const names = ['minutes.json', 'election.bel', 'election.proofs.json']
      for (const name of names) writeFileSync(join(folder, name), await people.download(name))
      const [minutes, archive, file] = names.map((name) => join(folder, name))
      const whole = await runPlenum(['verify', minutes, '--archive', archive, '--proofs', file])
      const { setupCode } = (await vote.desk()).secret
      assert.equal(whole.code, 0, whole.stdout)
      assert.match(whole.stdout, new RegExp(`set-up ${setupCode}[^]*3 decryptions have second proofs`))
      assert.ok((await vote.minutes('minutes.txt')).text.includes(setupCode))
      assert.deepEqual(
        await runPlenum(['verify', minutes, '--archive', archive]),
        whole,
        'it is found beside them',
      )
      writeFileSync(file, '{}')
      const without = await runPlenum(['verify', minutes, '--archive', archive])
      assert.equal(without.code, 1)
      assert.match(without.stdout, /proofs, which is missing/)

      const [{ json }, { text: proofs }] = [await vote.minutes(), await vote.minutes(names[2])]
      assert.equal((await verifyBoth(json)).status, 0)
      const verdict = await verifyArchive(await people.archive(), { code: null, digest: null, proofs })
      const signed = [
        'archive.proofs.hash',
        'archive.proofs.setupCode',
        'archive.tellers.0',
        'terms.leastBallots',
      ]
      for (const path of [...signed.map((one) => `long.${one}`), 'polls.0.decision.election.seats']) {
        const facts = structuredClone(json.facts)
        changeAt(facts, path.split('.'))
        assert.equal(
          withArchive({ facts, checks: [] }, verdict).find(({ check }) => check === 'proofs').ok,
          false,
          path,
        )
      }
    },
  )

  await t.test("answers a saved page on the tellers' routes alone, and nobody without a key", async () => {
    const own = await vote.pathOf(eva)
    async function ask(route, origin, body?, path = own) {
      const sent = {
        method: body ? 'POST' : 'GET',
        headers: { origin, 'sec-fetch-site': 'cross-site' },
        body,
      }
      const answer = await fetch(`${club.origin}${path}/${route}`, sent)
      const [code = ''] = /notTeller|otherOrigin/.exec(await answer.text()) ?? []
      return [answer.status, code, answer.headers.has('access-control-allow-origin')]
    }
    assert.deepEqual(await ask('teller.step', 'null', '{}'), [403, 'notTeller', true])
    assert.deepEqual(await ask('teller.step', 'https://example.org', '{}'), [403, 'otherOrigin', false])
    assert.deepEqual(await ask('vote.ballot', 'null', '{}'), [403, 'otherOrigin', false])
    assert.deepEqual(await ask('minutes.json', 'null'), [200, '', false])
    for (const route of ['vote.signatures', 'election.proofs.json'])
      assert.equal((await ask(route, 'null', undefined, `/meeting/${vote.id}/${'x'.repeat(54)}`))[0], 404)
  })
})

test('a changed question has to be signed again, a late teller is chased, and the lost time is an incident', async () => {
  const people = await makeSigned()
  const { vote } = people
  await visit(people, ...tellers, ...tellers, ben)
  const { plan, secret } = await vote.desk()
  assert.deepEqual([secret.stage, (await vote.desk('plan', plan)).secret.stage], ['ready', 'ready'])
  await vote.desk('plan', { ...plan, questions: [motion('Buy two boats?')] })
  assert.deepEqual(readersOf(await arrived(), new RegExp(`${secret.setupCode} is no longer`)), [
    'Ada',
    'Ben',
    'Cem',
    'Dora',
  ])
  await visit(people, ben, cem)

  const {
    opens,
    secret: { due },
  } = await vote.desk()
  assert.ok(Date.parse(opens) - Date.parse(due) > 11 * 3_600_000)
  await moveTime(sql, vote.id)`update plenum.election set remind_at = now() where meeting_id = ${vote.id}`
  await until('the reminder comes', () => smtp.received.length > 0)
  const mails = await arrived()
  assert.deepEqual(
    [readersOf(mails, /This is a reminder/), readersOf(mails, /is waiting for Dora\./)],
    [['Dora'], ['Ada']],
  )

  await moveTime(sql, vote.id)`
    with moved as (update membership_meeting set dateandtime = now() - interval '2 days' where id = ${vote.id})
    update plenum.long_vote set planned_at = now() - interval '3 days' where meeting_id = ${vote.id}`
  await until('the vote is overdue', async () => (await typesOf(vote)).includes('overdue'))
  await visit(people, dora)
  await vote.reaches('interrupted')
  assert.deepEqual(await typesOf(vote), ['newSetup', 'overdue', 'itemChanged', 'itemChanged', 'late'])
})

test('the signatures cover what decides a question, the papers, and that proofs are due', async (t) => {
  const majority = { base: 'present', need: [1, 2], atLeast: false, tie: 'chair' }
  const people = await makeSigned({
    questions: [motion('Sell the boat?', { majority }), election('Chair', ['Ann', 'Bo'], 'single')],
    terms: { names: 'secret', turnout: { persons: 2 } },
  })
  const { vote } = people
  const addPaper = (name) => club.ok('POST', `/meetings/${vote.id}/papers?name=${name}`, Buffer.from('%PDF-'))
  const isAwaited = async () => (await club.ok('GET', `/meetings/${vote.id}`)).hasLateTellers
  await visit(people, ...tellers, ...tellers, ben)
  await addPaper('offer.pdf')
  await t.test('a new paper has to be signed, and the list says who is awaited', async () => {
    assert.equal(await isAwaited(), false)
    await vote.begin('waiting')
    await until('the tellers are late', isAwaited)
    await visit(people, ...tellers)
  })
  await vote.begin()
  await addPaper('late.pdf')
  const [shown, { signatures }] = [(await vote.as(eva, 'json')).json, (await vote.as(eva, 'signatures')).json]
  assert.deepEqual(wordingOf(shown, shown.questions), JSON.parse(signatures.statement).ballot)
  await people.cast(ada, 0, [1, 0])
  await people.cast(eva, 1, [1, 0])
  await vote.timeUp()
  await people.reaches('decrypting')
  await visit(people, ben, cem, ben)
  await vote.reaches('over')

  const [{ json }, { text }] = [await vote.minutes(), await vote.minutes('election.proofs.json')]
  const verify = async (proofs?: string) =>
    await verifyArchive(await people.archive(), { code: null, digest: null, proofs })
  const [whole, alone] = [await verify(text), await verify()]
  function wrongIn(change, verdict = whole) {
    const facts = structuredClone(json.facts)
    change(facts)
    return withArchive({ facts, checks: [] }, verdict).flatMap(({ ok, check }) => (ok === false ? check : []))
  }
  assert.deepEqual(
    wrongIn(() => {}),
    [],
  )
  for (const [name, change] of Object.entries({
    'another majority': ({ polls }) => (polls[0].decision.majority.atLeast = true),
    'other roles': ({ polls }) => polls[0].decision.roles.reverse(),
    'a candidate who is no person': ({ polls }) => (polls[1].decision.election.reopen = true),
    'a smaller base for one question': ({ polls }) => polls[0].decision.census.entitled--,
    'a voter fewer at the opening': ({ roll }) => roll.size--,
    'no least turnout': ({ long }) => (long.terms.turnout = null),
    'another paper': ({ papers }) => (papers[0].sha256 = '0'.repeat(64)),
  }))
    await t.test(`minutes with ${name} fail`, () => assert.deepEqual(wrongIn(change), ['proofs']))
  await t.test('minutes fail if the tellers signed for many more voters', () => {
    const larger = structuredClone(whole)
    larger.proven.setup.voters += 6
    larger.proven.setup.credentials.count += 6
    assert.deepEqual(
      wrongIn(() => {}, larger),
      ['proofs'],
    )
  })
  await t.test('minutes that name no proofs fail, and the archive alone says what is unchecked', () => {
    assert.deepEqual(
      wrongIn(({ long }) => delete long.archive.proofs, alone),
      ['proofs'],
    )
    assert.equal(alone.checks.find(({ check }) => check === 'proofs').ok, null)
  })
})

test('with one teller whose program cannot sign, all go the older way', async () => {
  const people = await makeSigned()
  for (const member of [...tellers, ...tellers, ...tellers]) {
    people.signs = member !== cem
    await people.step(member)
  }
  await people.vote.begin()
  const { isSigned, hasProofs } = (await people.vote.desk()).secret
  assert.deepEqual(
    [isSigned, hasProofs, (await people.vote.as(eva, 'signatures')).status],
    [false, false, 404],
  )
})

test("without tellers the file has the second proofs of the server's decryption", async () => {
  const people = await makeElection(club, { chair: ada })
  await people.cast(ben, 0)
  await people.vote.end()
  const [{ json }, { text }] = [
    await people.vote.minutes(),
    await people.vote.minutes('election.proofs.json'),
  ]
  async function doubts(proofs?: string) {
    const verdict = await verifyArchive(await people.archive(), { code: null, digest: null, proofs })
    return withArchive({ facts: json.facts, checks: [] }, verdict).flatMap(({ ok }) => (ok ? [] : [ok]))
  }
  const emptied = JSON.stringify({ ...JSON.parse(text), decryptions: [null] })
  assert.deepEqual([await doubts(text), await doubts(), await doubts(emptied)], [[], [null], [false]])
})

// This is the last test, as it replaces the database.
test('a list that has outgrown the set-up is signed again, and after a restore no second tally is opened', async () => {
  const people = await makeSigned()
  const { vote } = people
  await visit(people, ...tellers, ...tellers, ben)
  await club.addMembers(Array.from({ length: 6 }, (_, n) => ({ name: `New ${n}` })))
  await vote.begin('waiting')
  await people.reaches('keys')
  await visit(people, ...tellers)
  await vote.reaches('open')
  for (const member of [ada, eva]) await people.cast(member, 0)
  const backup = await backUp(club)
  await people.cast(eva, 1)
  await vote.timeUp()
  await people.reaches('decrypting')
  await visit(people, ben)
  assert.equal((await vote.desk()).secret.tellers[0].done.at(-1), 'tally')
  await visit(people, cem, ben)
  await vote.reaches('over')
  assert.deepEqual(
    [(await vote.desk()).results[0].outcome.tally, await typesOf(vote)],
    [
      [1, 1, 0],
      ['newSetup', 'voteGained'],
    ],
  )

  await restore(club, backup, { args: ['-real'] })
  await vote.timeUp()
  await vote.reaches('interrupted')
  await vote.desk('count', { reason: 'Nothing was lost' })
  await people.reaches('decrypting')
  for (const member of [ben, cem]) await assert.rejects(people.nextStep(member), { kind: 'second' })
  // Dora took no part in the first count. Her page warns her, and her signature alone opens nothing.
  await visit(people, dora)
  const { isRestored, tellers: all } = (await people.asTeller(dora)).json
  assert.deepEqual([isRestored, all[2].done.at(-1)], [true, 'tally'])
})
