import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import type { Outcome } from '../../../src/meeting/assembly/data.ts'
import { isRejection } from '../../../src/hub/rejection.ts'
import { parseRules } from '../../../src/meeting/assembly/rules.ts'
import { parseRequest } from '../../../src/meeting/commands/protocol.ts'
import { ask, enroll, houseRules } from '../../support/assembly.ts'
import { runCommand } from '../../support/command.ts'
import type { Frame, FrameOf, Member } from '../../support/meeting-client.ts'
import { createMeetingFixture, shown } from '../../support/meeting-fixture.ts'
import { createRole } from '../../support/database.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }
const motion = (question: string, changes: object = {}): object => ({
  ...{ type: 'newpoll', kind: 'motion', question, minutes: 5 },
  ...changes,
})

/** Returns a frame's type and field names; for a list, the fields of its first item. */
function fieldsOf(frame: Frame): string {
  const data: unknown = 'data' in frame ? frame.data : null
  const one: unknown = Array.isArray(data) ? data[0] : data
  return `${frame.type}: ${Object.keys(one ?? {})
    .sort()
    .join(', ')}`
}

type Vote = readonly [by: Member, answer: number, member?: number]

/**
 * Casts each vote and waits for its acknowledgement. `member` is the represented member, for a proxy vote.
 */
async function cast(question: string, votes: readonly Vote[]): Promise<void> {
  for (const [by, vote, member] of votes)
    assert.equal(await ask(by, { type: 'vote', question, vote, ...(member && { for: member }) }), 'done')
}

/** Returns the question's outcome as a client receives it. */
async function outcomeOf(member: Member, question: string): Promise<Outcome> {
  const { data } = await member.next('pollend', ({ data }) => data.question === question)
  const { outcome } = data as { outcome?: Outcome | null }
  assert.ok(outcome)
  return outcome
}

test('a meeting with rules: no quorum, then a quorum; motions carried, not carried, tied and hidden; and a crash', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  // Ten may vote; the last two are guests.
  const meeting = await createMeetingFixture(sql, { socketUrl: (path) => plenum.socketUrl(path) }, 12, {
    allowrejoin: true,
  })
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9])
  const name = (index: number): string => meeting.name(index)
  const chair = await meeting.join(0, v1)
  const ben = await meeting.join(1, v1)
  const stock = await meeting.join(2)
  const guest = await meeting.join(10, v1)
  const census = (member: Member, is: (data: FrameOf<'assembly'>['data']) => boolean) =>
    member.next('assembly', ({ data }) => is(data))

  // The meeting has no rules yet, and only a chair may set them.
  assert.equal(await ask(chair, { type: 'census' }), 'This meeting has no rules')
  assert.equal(await ask(ben, { type: 'rules', rules: houseRules }), 'Permission denied')
  const wrong = { ...houseRules, quorum: { ...houseRules.quorum, need: [3, 2] } }
  assert.equal(await ask(chair, { type: 'rules', rules: wrong }), 'Invalid rules: quorum.need')
  assert.equal(await ask(chair, { type: 'rules', rules: houseRules }), 'done')
  const forecast = await census(guest, ({ forecast }) => forecast)
  assert.deepEqual(
    { ...forecast.data, rules: null },
    {
      rules: null,
      forecast: true,
      entitled: 10,
      present: 3,
      represented: 0,
      needed: 5,
      quorate: false,
      call: 1,
    },
  )

  assert.equal(await ask(chair, { type: 'open' }), 'done')
  const here = 'Present or represented: 3 of 10 (30.0 %), 0 of them represented'
  await stock.line('Members on the roll: 10')
  await stock.line(`${here}; at least 5 are needed: there is no quorum`)
  assert.equal(
    await ask(chair, motion('Accept?')),
    'There is no quorum: 3 of 10 are present or represented, 5 are needed',
  )
  assert.equal(
    await ask(chair, { type: 'rules', rules: houseRules }),
    'The roll is fixed, its rules cannot be changed',
  )

  // One member is represented by a proxy, and one arrives late.
  const letter = {
    type: 'mandate',
    principal: meeting.user(5),
    holder: meeting.user(1),
    note: 'letter of 3 March',
  }
  assert.equal(await ask(chair, letter), 'done')
  await stock.line(`${name(5)} gave ${name(1)} a proxy (recorded by ${name(0)}: letter of 3 March)`)
  const late = await meeting.join(3, v1)
  await census(ben, ({ quorate, represented }) => quorate && represented === 1)

  // Carried: 3 of 5, including a proxy vote for an absent member and a vote from the stock page.
  assert.equal(await ask(chair, motion('Accept?')), 'done')
  const { question, answers, tally } = await shown(stock)
  assert.deepEqual(
    { question, answers, tally },
    { question: 'Accept?', answers: ['Yes', 'No', 'Abstain'], tally: [0, 0, 0] },
  )
  const held = await ben.next('votes')
  assert.deepEqual(
    held.data.votes.map((vote) => [vote.for, vote.state]),
    [meeting.user(1), meeting.user(5)].map((member) => [member, 'open']),
  )
  assert.deepEqual((await guest.next('votes')).data.votes, [])
  const vote = { type: 'vote', question: 'Accept?', vote: 0 }
  assert.equal(await ask(guest, vote), 'You may not vote on this question')
  assert.equal(await ask(late, { ...vote, for: meeting.user(5) }), 'You do not hold the vote of this member')
  await cast('Accept?', [
    [chair, 0],
    [ben, 0],
    [ben, 1, meeting.user(5)],
    [late, 1],
  ])
  stock.send(vote)
  const first = await outcomeOf(guest, 'Accept?')
  assert.deepEqual([first.carried, first.yes, first.no, first.of, first.needed], [true, 3, 2, 5, 3])
  await stock.line(`${name(1)} voted for ${name(5)}: No`)
  await stock.line('Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0')

  // The same votes are too few to change the statutes.
  assert.equal(await ask(chair, motion('Change them?', { majority: 'statutes' })), 'done')
  await cast('Change them?', [
    [chair, 0],
    [ben, 0],
    [ben, 1, meeting.user(5)],
    [late, 1],
  ])
  stock.send({ ...vote, question: 'Change them?' })
  assert.equal((await outcomeOf(guest, 'Change them?')).carried, false)
  await stock.line('Not carried: 3 of 5 (60.0 %), 4 needed of the yes and no votes; abstentions: 0')

  // A tie, which the chair decides; the chair ends the question before all have voted.
  assert.equal(await ask(chair, motion('Now?')), 'done')
  await cast('Now?', [
    [chair, 0],
    [ben, 1],
  ])
  assert.equal(await ask(chair, { type: 'extendpoll', minutes: 31 }), 'Invalid or no minutes, from 1 to 30')
  assert.equal(await ask(chair, { type: 'extendpoll', minutes: 30 }), 'done')
  assert.equal(await ask(chair, { type: 'endpoll' }), 'done')
  const tied = await outcomeOf(guest, 'Now?')
  assert.deepEqual([tied.carried, tied.tied, tied.notVoted], [null, true, 3])
  const { data: result } = await chair.next('pollend', ({ data }) => data.question === 'Now?')
  assert.equal(await ask(chair, { type: 'tiebreak', poll: result.id, answer: 2 }), 'Invalid vote')
  assert.equal(await ask(chair, { type: 'tiebreak', poll: result.id, answer: 0 }), 'done')
  assert.equal((await outcomeOf(guest, 'Now?')).carried, true)
  await stock.line(`${name(0)} decided the tie as the chair: Yes`)
  assert.equal(
    await ask(chair, { type: 'tiebreak', poll: result.id, answer: 1 }),
    'This question is not tied',
  )

  // Hidden: nobody learns how anybody voted before the end, even after a crash during the vote.
  assert.equal(
    await ask(chair, motion('In private?', { mode: 'secret' })),
    'The rules of this meeting have no secret votes',
  )
  assert.equal(await ask(chair, motion('In private?', { mode: 'hidden' })), 'done')
  const before = stock.lines().length
  await cast('In private?', [
    [chair, 0],
    [ben, 1, meeting.user(5)],
  ])
  assert.deepEqual(
    (await shown(stock, ({ question, tally }) => question === 'In private?' && tally[0] === 2)).tally,
    [2, 0, 0],
  )
  assert.equal(
    (await shown(guest, (poll) => poll.question === 'In private?' && 'cast' in poll && poll.cast === 2))
      .tally,
    null,
  )
  await stock.caughtUp()
  assert.deepEqual(
    stock
      .lines()
      .slice(before)
      .map(({ message }) => message)
      .filter((text) => / voted /.test(text)),
    [],
  )
  const read = async (form: string): Promise<string> =>
    (await plenum.get(`/meeting/${meeting.id}/${meeting.key(10)}/${form}`)).body
  const { polls } = JSON.parse(await read('record.json')) as { polls: { tally: unknown }[] }
  assert.deepEqual(
    polls.map(({ tally }) => tally === null),
    [false, false, false, true],
  )
  assert.match(await read('record.polls.csv'), /"In private\?",.*,2,"Yes",""\r\n/)
  const record = await read('record')
  assert.match(record, /Still under way: nobody sees the votes before the end\./)
  // A motion that was not carried had more yes than no votes.
  assert.doesNotMatch(record, /Most votes/)
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  const [again, benAgain] = [await meeting.join(0, v1), await meeting.join(1, v1)]
  const votes = await benAgain.next('votes')
  assert.deepEqual(
    votes.data.votes.map((one) => [one.for, one.state, one.answer]),
    [
      [meeting.user(1), 'open', null],
      [meeting.user(5), 'cast', 1],
    ],
  )
  assert.equal(await ask(again, { type: 'endpoll' }), 'done')
  const hidden = await outcomeOf(again, 'In private?')
  assert.deepEqual([hidden.yes, hidden.no, hidden.electors], [1, 1, 5])
  await again.line(`Votes for No: ${name(1)} (for ${name(5)})`)
  const [stored] = await sql<{ number: number; outcome: Outcome }[]>`
    select number, outcome from plenum.poll where meeting_id = ${meeting.id} order by id desc limit 1`
  assert.deepEqual(stored, { number: 4, outcome: hidden })

  assert.equal(await ask(again, { type: 'members', search: '' }), 'done')

  // A guest who comes late waits at the door.
  await sql`update membership_membermeetingkey set allowrejoin = false where id = ${meeting.keyId(11)}`
  await meeting.connect(11, v1)
  await again.next('lobby', ({ data }) => data.length === 1)

  // The frames received match the documented examples.
  const pages = ['assembly', 'agenda', 'secret'].map((name) =>
    readFile(new URL(`../../../docs/clients/${name}-protocol.md`, import.meta.url), 'utf8'),
  )
  const page = (await Promise.all(pages)).join('')
  const examples = Array.from(
    page.matchAll(/```json\n(.*?)```/gs),
    ([, text = '']) => JSON.parse(text) as Frame,
  )
  const frames = [chair, ben, guest, again, benAgain].flatMap((member) => member.frames)
  const told = new Set(frames.map(fieldsOf))
  const events = examples.filter((example) => 'data' in example)
  assert.deepEqual(
    events.map(({ type }) => type),
    ['assembly', 'mandates', 'lobby', 'members', 'votes', 'seal', 'pollend', 'floor'],
  )
  for (const event of events) assert.ok(told.has(fieldsOf(event)), `nothing was like ${fieldsOf(event)}`)
  const [rules] = examples
  assert.ok(!isRejection(parseRules(rules)))
  for (const example of examples)
    if ('type' in example && !('data' in example))
      assert.ok(!isRejection(parseRequest(JSON.stringify(example), true).command))
})

test('the operator sets rules and records a proxy on the command line, and attendees are notified', async (t) => {
  const fixture = await openServerFixture(t)
  const { sql, url } = fixture.db
  const plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, plenum, 3)
  await enroll(sql, meeting, [0, 1, 2])
  const runAt = async (dburl: string, ...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await runCommand([...args, '-dburl', dburl])
    return code === 0 ? stdout : `failed: ${stderr}`
  }
  const run = (...args: string[]): Promise<string> => runAt(url, ...args)
  const id = String(meeting.id)
  const chair = await meeting.join(0, v1)
  const narrow = await createRole(fixture.db)
  await sql.unsafe(`grant usage on schema plenum to ${narrow.role};
    grant all on all tables in schema plenum to ${narrow.role};
    grant select on membership_meeting, membership_member to ${narrow.role};
    update membership_meeting set allmembers = false where id = ${id}`)
  assert.match(
    await runAt(narrow.url, 'rules', id, 'pgeu'),
    /^failed: .*GRANT SELECT ON membership_meeting_members TO role_/,
  )
  await sql`update membership_meeting set allmembers = true where id = ${id}`
  assert.match(await run('rules', id), /^failed: .*has no rules; presets are pgeu, de, fr, sv/)
  assert.match(await run('rules', id, 'nowhere.json'), /^failed: .*is no preset/)
  assert.match(await run('rules', id, 'pgeu'), /decides by these rules: pgeu/)
  const { data } = await chair.next('assembly', ({ data }) => data.rules.preset === 'pgeu')
  assert.deepEqual([data.entitled, data.present, data.forecast], [3, 1, true])
  const [giver, holder] = [String(meeting.user(1)), String(meeting.user(0))]
  assert.equal(await ask(chair, { type: 'members', search: meeting.name(2).toUpperCase() }), 'done')
  assert.deepEqual((await chair.next('members')).data, {
    count: 1,
    people: [{ id: meeting.user(2), name: meeting.name(2) }],
  })
  assert.match(await run('mandate', id, giver, holder, 'by', 'letter'), /holds the vote of/)
  assert.match(await run('mandate', id, giver, giver), /^failed: .*cannot be passed on/)
  const { data: mandates } = await chair.next('mandates', ({ data }) => data.length === 1)
  assert.deepEqual(
    [mandates[0]?.principal, mandates[0]?.source, mandates[0]?.counts],
    [meeting.user(1), 'operator', true],
  )
  await chair.line(`${meeting.name(1)} gave ${meeting.name(0)} a proxy (recorded by the operator)`)
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await chair.line('Members on the roll: 3')
  assert.match(await run('rules', id, 'sv'), /^failed: .*has been opened/)
  assert.equal(JSON.parse(await run('rules', id)).preset, 'pgeu')

  // Changes made while no server runs are announced once, by the next server.
  await plenum.stop()
  await run('mandate', id, giver, 'none')
  await run('mandate', id, String(meeting.user(2)), holder)
  const lines = [
    `${meeting.name(1)} took the proxy of ${meeting.name(0)} back (recorded by the operator)`,
    `${meeting.name(2)} gave ${meeting.name(0)} a proxy (recorded by the operator)`,
  ]
  let next = plenum
  for (let time = 1; time <= 2; time++) {
    next = await fixture.restart(next)
    const back = await meeting.join(0, v1)
    await back.next('mandates', ({ data }) => data[0]?.principal === meeting.user(2))
    for (const line of lines) await back.line(line)
    await next.stop()
  }
  const texts = await meeting.texts()
  assert.deepEqual(texts.filter((text) => text.endsWith('(recorded by the operator)')).slice(-2), lines)
  assert.equal(texts.filter((text) => lines.includes(text)).length, 2)
})
