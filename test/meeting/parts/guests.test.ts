import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll, toldOf } from '../../support/assembly.ts'
import { fetch } from '../../support/fetch.ts'
import type { Member } from '../../support/meeting-client.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import {
  checkerOf,
  draw,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const v1 = { protocols: ['plenum.v1'] }
const motion = { type: 'newpoll', kind: 'motion', minutes: 5 }
const withGuests = { ...secretRules, mandates: { ...secretRules.mandates, guests: true } }
const mayNotVote = 'You may not vote on this question'

async function give(by: Member, ...commands: object[]): Promise<void> {
  for (const command of commands) assert.equal(await ask(by, command), 'done', JSON.stringify(command))
}

/** Seven members, of whom the first is the chair, and somebody who has only a key. */
async function stage(t) {
  const fixture = await openServerFixture(t, { poll: 0.2 })
  const { sql } = fixture.db
  const at = { plenum: await fixture.start() }
  const meeting = await createMeetingFixture(sql, { socketUrl: (path) => at.plenum.socketUrl(path) }, 8, {
    allowrejoin: true,
  })
  await enroll(sql, meeting, [0, 1, 2, 3, 5, 6, 7])
  await sql`update membership_member set paiduntil = null where user_id = ${meeting.user(4)}`
  const read = (file: string) => fetch(at.plenum.url(`/meeting/${meeting.id}/${meeting.key(0)}/${file}`))
  return {
    ...{ fixture, at, meeting },
    restart: async () => {
      await at.plenum.kill()
      at.plenum = await fixture.start()
    },
    minutes: async () => {
      await until('the minutes', async () => (await read('minutes.json')).ok)
      return {
        file: JSON.parse(await (await read('minutes.json')).text()),
        text: await (await read('minutes.txt')).text(),
      }
    },
  }
}

test('a guest is told so, counts for nothing, holds no proxy, and is listed apart', async (t) => {
  const { meeting, minutes } = await stage(t)
  const [chair, guest] = [await meeting.join(0, v1), await meeting.join(4, v1)]
  await give(chair, { type: 'rules', rules: secretRules }, { type: 'open' })
  await chair.line('Members on the roll: 7')
  assert.deepEqual(await toldOf(guest, 'guest'), { isGuest: true })
  assert.equal(
    await ask(chair, { type: 'mandate', principal: meeting.user(1), holder: meeting.user(4) }),
    'There is no such member',
  )
  const { code, values } = chair.frames.findLast((frame) => frame.type === 'error') ?? {}
  assert.deepEqual([code, values], ['holderNotOnRoll', { name: meeting.name(4) }])
  await give(guest, { type: 'raise' })
  await give(chair, { type: 'call' }, { ...motion, question: 'Fees?' })
  assert.equal(await ask(guest, { type: 'vote', question: 'Fees?', vote: 0 }), mayNotVote)
  await give(chair, { type: 'vote', question: 'Fees?', vote: 0 })
  const { ending, census } = (await guest.next('pollend')).data
  assert.deepEqual([ending, census?.entitled, census?.present], ['voted', 7, 1])
  await give(chair, { type: 'finish' })
  const { file, text } = await minutes()
  assert.deepEqual([file.facts.guestHolders, file.facts.guestSpeakers], [undefined, undefined])
  assert.match(text, new RegExp(`^Guests: +${meeting.name(4)}$`, 'm'))
  assert.ok(!chair.frames.some(({ type }) => type === 'guest'))
})

test('a guest who is put on the voting list hears that they are no guest', async (t) => {
  const { meeting } = await stage(t)
  const chair = await meeting.join(0, v1)
  await give(chair, { type: 'rules', rules: secretRules }, { type: 'open' })
  await chair.line('Members on the roll: 7')
  const guest = await meeting.join(4, v1)
  await toldOf(guest, 'guest', ({ isGuest }) => isGuest)
  await give(chair, { type: 'roll', user: meeting.user(4), entitled: true, reason: 'Paid' })
  await toldOf(guest, 'guest', ({ isGuest }) => !isGuest)
})

test('guests in the hall keep their places on the list through a crash, and are in the minutes if they spoke', async (t) => {
  const { meeting, restart, minutes } = await stage(t)
  let chair = await meeting.join(0, v1)
  const member = await meeting.join(1, v1)
  await give(chair, { type: 'rules', rules: secretRules }, { type: 'open' })
  const greta = { type: 'enqueue', name: 'Greta <b>Gast' }
  assert.equal(await ask(member, greta), 'Permission denied')
  for (const name of [' ', 7]) assert.match(await ask(chair, { type: 'enqueue', name }), /name/)
  assert.match(await ask(chair, { type: 'enqueue', name: 'x'.repeat(201) }), /200/)
  await give(chair, greta, greta, { type: 'enqueue', name: 'Mistyped' })
  await restart()
  chair = await meeting.join(0, v1)
  await give(chair, greta)
  const { queue } = await toldOf(chair, 'floor')
  assert.deepEqual(
    queue.map(({ user, name }) => [user, name]),
    [
      [-1, greta.name],
      [-2, 'Mistyped'],
    ],
  )
  await give(chair, { type: 'lower', user: -2 }, { type: 'call', user: -1 }, { type: 'endspeech' })
  await give(chair, greta, { type: 'call' })
  await toldOf(chair, 'floor', ({ speaker, waiting }) => speaker?.number === 3 && waiting === 0)
  await give(chair, { type: 'finish' })
  const { file, text } = await minutes()
  assert.deepEqual(file.facts.guestSpeakers, [greta.name])
  assert.match(text, /Greta <b>Gast.+spoke in the hall/)
  assert.equal((await verifyBoth(file)).status, 0)
})

test('a holder who is no member casts only the votes that they hold, unless barred, and the minutes prove it', async (t) => {
  const { meeting, at, restart, minutes } = await stage(t)
  let chair = await meeting.join(0, v1)
  await give(chair, { type: 'rules', rules: withGuests })
  // They have never been in the meeting.
  await until('the chair finds the guest', async () => {
    await give(chair, { type: 'members', search: meeting.name(4) })
    return chair.frames.findLast((frame) => frame.type === 'members')?.data.count === 1
  })
  const proxy = (principal: number, holder = 4) => ({
    ...{ type: 'mandate', principal: meeting.user(principal), holder: meeting.user(holder) },
  })
  await give(chair, proxy(1), proxy(2))
  assert.notEqual(await ask(chair, proxy(3)), 'done')
  assert.equal(await ask(chair, proxy(4, 0)), 'There is no such member')
  await give(chair, { type: 'open' })
  await chair.line('Members on the roll: 7')
  let guest = await meeting.join(4, v1)

  await give(chair, { ...motion, question: 'Roof?' })
  const vote = (index: number) => ({ type: 'vote', question: 'Roof?', vote: 0, for: meeting.user(index) })
  assert.equal(await ask(guest, vote(4)), mayNotVote)
  assert.notEqual(await ask(guest, vote(0)), 'done')
  await give(guest, vote(1), vote(2))
  await give(chair, vote(0))
  const { census, tally } = (await chair.next('pollend')).data
  assert.deepEqual([census?.present, census?.represented, tally], [1, 2, [3, 0, 0]])

  const ofAll = { base: 'entitled', need: [1, 4], atLeast: true, tie: 'fails' }
  await give(chair, { ...motion, question: 'Manager?', barred: [meeting.user(4)], majority: ofAll })
  await restart()
  chair = await meeting.join(0, v1)
  guest = await meeting.join(4, v1)
  assert.equal(await ask(guest, { ...vote(1), question: 'Manager?' }), mayNotVote)
  await give(chair, { ...vote(0), question: 'Manager?' })
  const { outcome } = (await chair.next('pollend')).data
  assert.deepEqual([outcome?.electors, outcome?.of], [1, 7])

  const others = [5, 6, 7]
  const voters = await Promise.all(others.map((index) => meeting.join(index, v1)))
  await give(chair, secretMotion)
  const poll = await secretPollOf(guest, secretMotion.question)
  const checker = await checkerOf(meeting.id, poll)
  await assert.rejects(draw(guest, checker, meeting.user(4)), new RegExp(mayNotVote))
  const papers = [await draw(chair, checker, meeting.user(0))]
  for (const [n, voter] of voters.entries()) papers.push(await draw(voter, checker, meeting.user(5 + n)))
  for (const index of [1, 2]) papers.push(await draw(guest, checker, meeting.user(index)))
  await secretPollOf(guest, secretMotion.question, ({ phase }) => phase === 'urn')
  for (const write of papers) await stampOf(at.plenum, poll.id, await write(1))
  assert.deepEqual((await chair.next('pollend', ({ data }) => data.id === poll.id)).data.tally, [0, 6, 0])
  await give(chair, { type: 'finish' })

  const { file, text } = await minutes()
  const person = (index: number) => ({ id: meeting.user(index), name: meeting.name(index) })
  assert.deepEqual(file.facts.guestHolders, [{ ...person(4), principals: [person(1), person(2)] }])
  assert.ok(text.includes(`${meeting.name(4)} (not a member, with 2 proxies)`), text)
  const { status, texts } = await verifyBoth(file)
  assert.equal(status, 0, texts.join('\n'))
  for (const report of texts) assert.match(report, /is no member, and had only the votes of/)
  file.facts.guestHolders[0].principals.pop()
  assert.equal((await verifyBoth(file)).status, 1)
})
