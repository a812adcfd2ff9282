// Each test is one way to win a lost vote. The short minutes have to state the fact that the loser would ask about.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, houseRules, toldOf } from '../../support/assembly.ts'
import { answersOf, makeLongVote } from '../../support/long-vote.ts'
import { give } from '../../support/officers.ts'
import { changeMember } from '../../support/organisers.ts'
import { countsOf, enterPost, totals } from '../../support/postal.ts'
import { occurrences } from '../../support/real-meeting.ts'
import { flat, openSociety } from '../../support/society.ts'

const { club, ids, names, mails, ageLog, handOutLinks, call, callByPost, read } = await openSociety()
const idsOf = (...some: string[]): number[] => some.map((name) => ids[name])
const entry = (poll: number, tally: number[]) => ({ type: 'papercount', poll, ...totals(tally) })
const confirmation = (poll: number, version = 1) => ({ type: 'confirmcount', poll, version })
const anyName = new RegExp(`\\b(Olga|${names.join('|')})\\b`)

async function openOnline(size: number) {
  const scene = await call({ online: names.slice(0, size) })
  await scene.open()
  return scene
}

test('a vote that is stopped while it is being lost gets a box at its repeat', async () => {
  const { hold, finish } = await openOnline(9)
  await hold('yyynnnnn', 'abortpoll')
  await hold('yyyynn')
  const { short, boxes, forPublic } = await finish()
  assert.deepEqual(boxes, [
    'A vote on this matter, which was shown live, was stopped at 3 for, 5 against. This was done by Olga.',
  ])
  assert.match(short, /4 for, 2 against, 3 did not vote/)
  assert.deepEqual([occurrences(short, 'was stopped'), occurrences(short, 'cancelled')], [1, 0])
  assert.doesNotMatch(forPublic, anyName)
})

test('a stopped vote that is never repeated has its box in the minutes and in the list', async () => {
  const { hold, finish } = await openOnline(5)
  await hold('yyyn', 'abortpoll')
  const { short, boxes } = await finish()
  for (const text of [short, boxes.join()]) assert.match(text, /stopped at 3 for, 1 against/)
})

test('a program that stops the count of a declared outcome gets the box at the declaration', async () => {
  const { meeting, hold, finish } = await openOnline(5)
  await meeting.declare('Lights', { result: 'carried' })
  const [{ id }] = await club.db.sql`select id from plenum.poll where meeting_id = ${meeting.id}`
  await hold('ynnn', 'abortpoll', { purpose: undefined, repeats: id })
  assert.match((await finish()).short, /Resolved.*stopped at 1 for, 3 against/)
})

test('a stop tells nothing of totals that were hidden', async () => {
  const { hold, finish } = await openOnline(5)
  await hold('nnn', 'abortpoll', { mode: 'hidden' })
  await hold('yyy')
  const { acts, boxes } = await finish()
  assert.deepEqual(
    [boxes, acts.map(({ kind, tally }) => [kind, tally])],
    [[], [['stoppedUnseen', undefined]]],
  )
})

test('a repeat or an annulment that reverses an outcome gets a box', async () => {
  for (const [annuls, box] of [
    [false, /^This was put again, after a first count had given another outcome\. This was done by Olga\.$/],
    [true, /^A vote on this matter was annulled after its outcome was known\. This was done by Olga\.$/],
  ] as const) {
    const { meeting, hold, finish } = await openOnline(5)
    await hold('ynn')
    if (annuls) await meeting.on('Lights', 'annul', { reason: 'Noise' })
    await hold('yyn')
    assert.match((await finish()).boxes.join('\n'), box)
  }
})

test('opponents who are online, and are checked in without a phone, are named', async () => {
  const { meeting, cast, finish } = await openOnline(9)
  await meeting.arrive('Gus', 'Hal', 'Ida')
  await meeting.put('Lights', { hallTotals: true }, async (poll) => {
    await toldOf(meeting.desk, 'papercount', (told) => told?.voters.length === 3)
    await cast(poll, 'yyyynn')
    await meeting.give(entry(poll, [3, 0, 0]), confirmation(poll))
    await ask(meeting.desk, { type: 'endpoll', poll })
  })
  const { short, boxes, forPublic } = await finish()
  assert.match(
    short,
    /7 for, 2 against.*A check-in by Olga moved the votes of Gus, Hal, and Ida from a connected device/,
  )
  assert.deepEqual(boxes, [])
  assert.doesNotMatch(forPublic, anyName)
})

test('an opponent whose phone is offline, and who is switched to a hand, is named unless that is undone', async () => {
  const { meeting, cast, finish } = await openOnline(4)
  for (const user of idsOf('Gus', 'Hal')) await meeting.give({ type: 'checkin', user, way: 'device' })
  await meeting.put('Lights', { hallTotals: true }, async (poll) => {
    await cast(poll, 'yynn')
    for (const user of idsOf('Gus', 'Hal')) await meeting.give({ type: 'byhand', poll, user })
    await toldOf(meeting.desk, 'papercount', (told) => told?.voters.length === 2)
    await meeting.give({ type: 'byhand', poll, user: ids.Hal, undo: true })
    await meeting.give(entry(poll, [1, 0, 0]), confirmation(poll))
    await ask(meeting.desk, { type: 'endpoll', poll })
  })
  const { short, acts, forPublic } = await finish()
  assert.match(short, /3 for, 2 against.*Olga moved the vote of Gus from a device that was asleep or offline/)
  assert.deepEqual(
    acts.map(({ kind, name }) => [kind, name]),
    [['movedFromOffline', 'Gus']],
  )
  assert.doesNotMatch(forPublic, anyName)
})

for (const presence of ['suspends', 'revokes'])
  test(`absent givers of proxies who are checked in are named, where presence ${presence} a proxy`, async () => {
    const { meeting, open, finish } = await call({
      rules: { mandates: { ...houseRules.mandates, presence } },
    })
    for (const principal of idsOf('Kit', 'Lu'))
      await meeting.give({ type: 'mandate', principal, holder: ids.Ed })
    await open(...names.slice(0, 5))
    await meeting.arrive('Kit', 'Lu')
    await meeting.hands('Lights', [3, 2, 0])
    assert.match(
      (await finish()).short,
      /3 for, 2 against, 2 did not vote.*Olga checked Kit and Lu in, so their proxies no longer applied/,
    )
  })

test('papers that are entered again with another outcome get a box, and the first figures stay unsealed', async () => {
  const { meeting, open, finish } = await call({ rules: { secretVotes: true } })
  await open(...names.slice(0, 14))
  await meeting.put('Lights', { manner: 'paper' }, (poll) =>
    meeting.give(entry(poll, [6, 8, 0]), entry(poll, [6, 5, 0]), confirmation(poll, 2)),
  )
  const { short, acts } = await finish()
  assert.match(
    short,
    /6 for, 5 against, 3 did not vote.*entered again\. The earlier figures would have given another outcome/,
  )
  assert.deepEqual(acts.flatMap(Object.keys).sort(), ['at', 'boxedAt', 'by', 'byId', 'kind', 'polls'])
})

test('changing the names that a teller has entered is told under the changer’s name, and her own correction is silent', async () => {
  async function count(isByTeller: boolean, second: Record<string, number>) {
    const { meeting, phones, open, finish } = await call({ online: ['Pat'] })
    await open('Ada', 'Bo', 'Cy', 'Di', 'Ed')
    await meeting.give({ type: 'appoint', user: ids.Pat, role: 'teller', appointed: true })
    await mails()
    await meeting.put('Lights', {}, async (poll) => {
      const named = (answers) => ({
        ...{ type: 'papercount', poll },
        votes: Object.entries(answers).map(([name, answer]) => ({ member: ids[name], answer })),
      })
      await give(phones.Pat, named({ Ada: 0, Bo: 1, Cy: 1, Di: 1 }))
      await give(isByTeller ? phones.Pat : meeting.desk, named(second))
      await meeting.give(confirmation(poll, 2), { type: 'endpoll', poll })
    })
    return { ...(await finish()), sent: await mails() }
  }
  const rigged = await count(false, { Ada: 0, Bo: 0, Cy: 0 })
  assert.match(rigged.boxes.join('\n'), /^The count was entered again.*This was done by Olga\.$/)
  assert.match(rigged.sent, /^bo@.*Olga changed the vote of Bo on “Lights”/m)
  assert.match(rigged.sent, /^di@.*The vote of Di on “Lights”.*Olga took it out/m)
  const close = await count(false, { Ada: 0, Bo: 1, Cy: 1, Di: 2 })
  assert.match(
    close.boxes.join('\n'),
    /^One officer changed the count that another had entered\. This was done by Olga\.$/,
  )
  const honest = await count(true, { Ada: 0, Bo: 1, Cy: 1, Ed: 1 })
  assert.deepEqual([honest.boxes, honest.sent], [[], ''])
  assert.match(
    flat((await honest.vote.minutes('minutes.txt')).text),
    /Vote 1: Pat corrected their own count\./,
  )
})

test('a quorum that is made of entered proxies is told at a declared outcome', async () => {
  const { meeting, open, finish } = await call({ rules: { quorum: houseRules.quorum } })
  for (const [n, principal] of idsOf('Kit', 'Lu', 'Mo', 'Ned').entries())
    await meeting.give({ type: 'mandate', principal, holder: n < 2 ? ids.Ada : ids.Bo })
  await open('Ada', 'Bo', 'Cy', 'Di')
  await meeting.declare('Lights', { result: 'carried' })
  const { short, boxes } = await finish()
  assert.match(short, /Olga recorded Ada as the proxy of Kit and Lu\..*Bo as the proxy of Mo and Ned\./)
  assert.deepEqual(boxes, [])
})

test('striking off the holder of two proxies weighs three votes, and nothing once she is put back', async () => {
  for (const isPutBack of [false, true]) {
    const { meeting, open, finish } = await call()
    for (const principal of idsOf('Kit', 'Lu'))
      await meeting.give({ type: 'mandate', principal, holder: ids.Flo })
    await open(...names.slice(0, 6))
    for (const entitled of isPutBack ? [false, true] : [false])
      await meeting.give({ type: 'roll', user: ids.Flo, entitled, reason: 'Unpaid' })
    if (isPutBack)
      for (const principal of idsOf('Kit', 'Lu'))
        await meeting.give({ type: 'mandate', principal, holder: ids.Flo })
    await meeting.hands('Lights', [4, isPutBack ? 3 : 1, 0])
    const { boxes, forPublic } = await finish()
    assert.match(
      boxes.join(),
      isPutBack ? /^$/ : /^The votes of three members were taken away.*from Flo.*Unpaid.*proxy of Kit and Lu/,
    )
    assert.doesNotMatch(forPublic, /Unpaid|Flo\b/)
  }
})

test('a postal count names who counted, the envelopes that stayed closed and the ticks that were taken back', async () => {
  const people = await callByPost()
  const { vote } = people
  for (const member of idsOf('Ada', 'Bo', 'Flo', 'Gus', 'Hal')) await people.cast(member, [1, 0])
  await vote.timeUp()
  await vote.reaches('collecting')
  await vote.desk('slips', { add: idsOf(...names.slice(5)) })
  await vote.desk('slips', { remove: idsOf(...names.slice(11)) })
  await vote.desk('postconfirm', { version: await enterPost(vote, [], totals([0, 3])), witness: 'Zoe' })
  const { short, boxes, forPublic } = await read(vote)
  assert.match(
    short,
    /Olga counted three postal ballots\. Zoe was named as a witness\. Three more envelopes stayed closed/,
  )
  assert.deepEqual(boxes, [
    'Five postal slips were ticked as received, and then unticked. This was done by Olga.',
  ])
  assert.doesNotMatch(forPublic, /Olga|Zoe/)
})

test('a postal count that is replaced gets a box, unless that would tell what a few papers say', async () => {
  for (const [first, second, told, boxCount] of [
    [[0, 6], [3, 3], /The earlier figures would have given another outcome/, 1],
    [[0, 2], [2, 0], /Olga entered the count again, with other figures/, 0],
  ] as const) {
    const people = await callByPost()
    const { vote } = people
    for (const [n, name] of names.slice(0, 3).entries()) await people.cast(ids[name], n < 2 ? [1, 0] : [0, 1])
    await enterPost(vote, idsOf(...names.slice(-first[1])), totals([...first]))
    await vote.desk('postcount', countsOf(totals([...second])))
    await vote.as(ids.Ada, 'postconfirm', { version: 2 })
    const { short, boxes } = await read(vote)
    assert.match(short, /Olga and Ada together counted/)
    assert.match(short, told)
    assert.equal(boxes.length, boxCount)
  }
})

test('links that were mailed and then exported are told, and so is an uninvited member’s paper answer', async () => {
  for (const exports of [true, false]) {
    const vote = await makeLongVote(club, {
      chair: ids.Ada,
      meeting: { members: idsOf(...names.slice(0, 6)) },
    })
    await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
    await mails()
    if (exports) await handOutLinks(vote.id)
    const receivedOn = new Date().toISOString().slice(0, 10)
    await vote.desk('paper', { member: ids.Flo, receivedOn, answers: answersOf([0]) })
    await vote.end()
    const { short } = await read(vote)
    assert.equal(/links of four members.*were also exported/.test(short), exports)
    assert.equal(short.includes('No invitation with a working link went out to Flo.'), !exports)
  }
})

test('a member who is struck off hears of it at the address that was taken from her', async () => {
  const vote = await makeLongVote(club, { chair: ids.Ada })
  await changeMember(club, ids.Di, { email: 'mine@example.org' })
  await mails()
  await vote.desk('elector', { member: ids.Di, entitled: false, reason: 'Unpaid' })
  const sent = await mails()
  assert.match(sent, /^di@example.org: .*Your right to vote has changed/m)
  assert.equal(sent.match(/^mine@example.org: /gm)?.length, 1)
  await ageLog()
})

test('a vote that is taken after the invitation is one act, with its officer, its member and the right before and after', async () => {
  const { meeting, open, finish } = await call()
  await changeMember(club, ids.Pat, { entitled: false, isVoteless: true })
  await open('Ada', 'Bo', 'Cy')
  await meeting.hands('Lights', [2, 1, 0])
  const { acts, boxes } = await finish()
  assert.deepEqual(
    acts.map(({ kind, byId, member, before, after }) => ({ kind, byId, member, before, after })),
    [{ kind: 'taken', byId: -10, member: ids.Pat, before: '1', after: null }],
  )
  assert.match(boxes.join(), /^One member’s vote was taken away after the invitation\..*Olga.*Pat\.$/)
})
