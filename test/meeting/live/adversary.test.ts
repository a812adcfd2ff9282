import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { newKey } from '../../../src/meeting/cli/rehearsal/association.ts'
import { freePort } from '../../../demo/port.ts'
import { countable, settledHeap } from '../../support/heap-count.ts'
import type { HeapCount } from '../../support/heap-count.ts'
import { createAssociation, createDatabase, createMeeting, createCluster } from '../../support/database.ts'
import {
  elsewhere,
  disconnectText,
  createMeetingFixture,
  settle,
  toldDuring,
} from '../../support/meeting-fixture.ts'
import type { MeetingFixture, MeetingFixtureOptions } from '../../support/meeting-fixture.ts'
import { join } from '../../support/meeting-client.ts'
import type { Frame, Member } from '../../support/meeting-client.ts'
import { isLong } from '../../support/long-form.ts'
import { rawConnection } from '../../support/raw-request.ts'
import { startPlenum } from '../../support/server.ts'
import { meetingStatus, serverStatus } from '../../support/status.ts'
import { clientFrame, upgradeRequest } from '../../support/raw-connection.ts'
import { Random, seed } from '../../support/random.ts'

const random = new Random(seed)

const origin = 'https://www.domain.example'
const notAllowed = 'You are not allowed to enter this meeting'
const takenOver = 'You have connected from a different session. This session is disconnected.'
const reservedText = 'This text is reserved for the meeting record'
const marks = ['This meeting is now open', 'This meeting is now finished']

const db = await createDatabase()
const profileListen = `127.0.0.1:${await freePort()}`
const plenum = await startPlenum({
  database: db.url,
  origin,
  grace: 1,
  poll: 600,
  ...countable(profileListen, ['-rate', '0', '-behindproxy']),
})
const hopsDb = await createDatabase()
const hopsPlenum = await startPlenum({
  database: hopsDb.url,
  flags: ['-behindproxy', '-trustedhops', '2'],
})
const servers = [plenum, hopsPlenum]

after(async () => {
  await Promise.all(servers.map((server) => server.stop()))
  await Promise.all([db.drop(), hopsDb.drop()])
})

/** All responses outside meetings, which are later searched for keys. */
const heard: string[] = []
const guessed: string[] = []

const inMeeting = (size: number, options: MeetingFixtureOptions = {}): Promise<MeetingFixture> =>
  createMeetingFixture(db.sql, plenum, size, { allowrejoin: true, ...options })

const pathOf = (meeting: MeetingFixture, index = 0): string =>
  `/ws/meeting/${meeting.id}/${meeting.key(index)}/0`

function guess(): string {
  const key = newKey()
  guessed.push(key)
  return key
}

/** Sends these bytes and returns everything received until the connection ends. */
async function answerTo(...bytes: (Buffer | string)[]): Promise<string> {
  const answer = await rawConnection(plenum.port, bytes).ended
  heard.push(answer)
  return answer
}

/** Returns the status of the response to an upgrade request, and closes the connection. */
async function statusOf(request: Buffer): Promise<number> {
  const { socket } = rawConnection(plenum.port, [request])
  const head = await new Promise<string>((resolve) => {
    socket.once('data', (data) => resolve(data.toString('latin1')))
    socket.once('close', () => resolve(''))
  })
  socket.destroy()
  heard.push(head)
  return Number(/^HTTP\/1\.1 (\d{3}) /.exec(head)?.[1])
}

const typesOf = (frames: Frame[]): string[] => frames.map(({ type }) => type)

/** Three members of a meeting talk while `action` runs, and must miss nothing. */
async function whileOthersTalk(action: () => Promise<void>): Promise<void> {
  const meeting = await inMeeting(3, { state: 1 })
  const members = await meeting.joinAll(0, 1, 2)
  const froms = members.map(({ frames }) => frames.length)
  const said: string[] = []
  let over = false
  const done = action().finally(() => (over = true))
  while (!over || said.length < 20) {
    const text = `line ${said.length}`
    said.push(text)
    members[said.length % 3]?.say(text)
    await Promise.all(
      members.map((member) => member.next('message', ({ data }) => data.message === text, 20_000)),
    )
    await wait(5)
  }
  await done
  for (const [index, { frames, isClosed }] of members.entries()) {
    assert.equal(isClosed, false)
    const since = frames.slice(froms[index])
    assert.deepEqual(new Set(typesOf(since)), new Set(['message']))
    assert.deepEqual(
      since.map((frame) => frame.type === 'message' && frame.data.message),
      said,
    )
  }
  for (const member of members) await member.close(1001)
}

/** Counts live objects once closed connections have been collected. */
async function settledCensus(): Promise<HeapCount> {
  return await settledHeap(profileListen, 15_000, async ({ Client }) => {
    const { meetings } = await serverStatus(plenum)
    const present = meetings.reduce((sum, { members }) => sum + members.length, 0)
    return Client <= present + 2 ? null : `${present} members are there, and ${Client} clients`
  })
}

// Commands

suite('commands from a member who is not an admin', () => {
  const open = '"type":"open"'
  const forged: ((chair: number, other: number) => [string, string])[] = [
    () => [`{"type":"message","message":"a",${open}}`, 'Permission denied'],
    () => [`{${open},"type":"shout"}`, 'Unknown command'],
    (chair) => [
      `{${open},"admin":true,"from":${chair},"user":${chair},"member":${chair}}`,
      'Permission denied',
    ],
    () => [`{${open},"__proto__":{"admin":true,"isAdmin":true}}`, 'Permission denied'],
    () => [`{${open},"constructor":{"prototype":{"admin":true}}}`, 'Permission denied'],
    () => [`{"__proto__":{${open}}}`, 'Invalid or no type'],
    () => [`{"constructor":{${open}},"prototype":{${open}}}`, 'Invalid or no type'],
    () => [String.raw`{"\u0074ype":"\u006fpen"}`, 'Permission denied'],
    () => ['{"type":"open "}', 'Unknown command'],
    () => ['{"type":"OPEN"}', 'Unknown command'],
    () => [String.raw`{"type":"open\u0000"}`, 'Unknown command'],
    () => ['{"type":"\uff4fpen"}', 'Unknown command'],
    () => ['{"type":["open"]}', 'Invalid or no type'],
    () => ['{"type":{"toString":"open"}}', 'Invalid or no type'],
    () => [`\ufeff{${open}}`, 'Invalid JSON'],
    () => [`[{${open}}]`, 'A JSON object is expected'],
    () => [`{${open}}{${open}}`, 'Invalid JSON'],
    (_, other) => [
      `{"type":"kick","user":"x","canrejoin":1,"user":${other},"canrejoin":false}`,
      'Permission denied',
    ],
    (_, other) => [`{"type":"kick","__proto__":{"user":${other},"canrejoin":false}}`, 'Permission denied'],
    () => [
      '{"type":"newpoll","question":"q","answers":["a","b"],"minutes":1,"__proto__":null}',
      'Permission denied',
    ],
    () => ['{"type":"newpoll","answers":{"__proto__":["a","b"]}}', 'Permission denied'],
  ]

  test('forged commands are refused and change nothing, for the sender or for anybody after them', async () => {
    const meeting = await inMeeting(3)
    const [chair, member, other] = await meeting.joinAll(0, 1, 2)
    const told = await toldDuring(chair, other, async () => {
      for (const forge of forged) {
        const [text, error] = forge(meeting.user(0), meeting.user(2))
        member.send(text)
        assert.equal((await member.next('error')).msg, error, text)
      }
      other.send({ type: 'open' })
      assert.equal((await other.next('error')).msg, 'Permission denied')
    })
    assert.deepEqual(typesOf(told), ['error'])
    assert.equal(await meeting.state(), 0)
  })

  test('if a field appears twice the last one counts, and the sender is the member who actually sent the command', async () => {
    const meeting = await inMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    member.send('{"type":"open","message":"first","type":"message","message":"last"}')
    member.send(
      `{"type":"message","message":"as chair","from":${meeting.user(0)},"fromname":"","color":"sys","id":1}`,
    )
    member.send('{"type":"message","message":"as system","from":-1,"__proto__":{"from":-1}}')
    for (const text of ['last', 'as chair', 'as system']) {
      const { from, fromname, color } = await chair.line(text)
      assert.deepEqual([from, fromname], [meeting.user(1), meeting.name(1)])
      assert.match(color, /^\d$/)
    }
    assert.equal(await meeting.state(), 0)
  })
})

suite("values of the wrong type in an admin's commands", () => {
  const numbers = [
    '"5"',
    '[5]',
    '{"valueOf":5}',
    'null',
    'true',
    '1e400',
    '-1e400',
    '5.5',
    '9007199254740993',
  ]
  const users: [string, string][] = [
    ...numbers.map((value): [string, string] => [value, 'Invalid or no user']),
    ['-0', 'User to kick not found'],
    ['-1', 'User to kick not found'],
    ['2147483648', 'User to kick not found'],
    ['9007199254740991', 'User to kick not found'],
  ]
  const texts = ['1', 'null', 'true', '["q"]', '{"length":1}', '{"toString":"q"}', '1e400']
  const answers: [string, string][] = [
    ['"ab"', 'Invalid or no answers'],
    ['{"0":"a","1":"b","length":2}', 'Invalid or no answers'],
    ['[["a"],["b"]]', 'Invalid or unparsable answer'],
    ['[{"toString":"a"},"b"]', 'Invalid or unparsable answer'],
    ['["a",null]', 'Invalid or unparsable answer'],
    ['["a",-0]', 'Invalid or unparsable answer'],
    [String.raw`["a","\u0000"]`, 'Invalid or unparsable answer'],
    ['["a"," a "]', 'The answers must be different'],
    [`[${'"a",'.repeat(15_000)}"a"]`, 'Too many answers, at most 5'],
  ]
  const commands: [string, string][] = [
    ...users.map(([user, error]): [string, string] => [`"kick","canrejoin":false,"user":${user}`, error]),
    ...['0', '"true"', 'null', '[]', '{}'].map((value): [string, string] => [
      `"kick","user":1,"canrejoin":${value}`,
      'Invalid or no canrejoin',
    ]),
    ...numbers.map((value): [string, string] => [
      `"newpoll","question":"q","answers":["a","b"],"minutes":${value}`,
      /^-?\d/.test(value) && value.startsWith('9')
        ? 'Invalid or no minutes, from 1 to 120'
        : 'Invalid or no minutes',
    ]),
    ...['-0', '-5', '1e9'].map((value): [string, string] => [
      `"newpoll","question":"q","answers":["a","b"],"minutes":${value}`,
      'Invalid or no minutes, from 1 to 120',
    ]),
    ...answers.map(([value, error]): [string, string] => [
      `"newpoll","question":"q","minutes":1,"answers":${value}`,
      error,
    ]),
    ...texts.map((value): [string, string] => [
      `"newpoll","answers":["a","b"],"minutes":1,"question":${value}`,
      'Invalid or no question',
    ]),
    ...texts.map((value): [string, string] => [`"message","message":${value}`, 'Invalid or no message']),
    ...texts.map((value): [string, string] => [
      `"vote","vote":0,"question":${value}`,
      'Invalid or no question',
    ]),
  ]

  test('each is refused with the error that names the field', async () => {
    const meeting = await inMeeting(2, { state: 1 })
    const [chair, other] = await meeting.joinAll(0, 1)
    const told = await toldDuring(chair, other, async () => {
      for (const [fields, error] of commands) {
        chair.send(`{"type":${fields}}`)
        assert.equal((await chair.next('error')).msg, error, fields.slice(0, 200))
      }
    })
    assert.deepEqual(told, [])
  })

  test('a vote for answer -0 counts once, for the first answer', async () => {
    const meeting = await inMeeting(3, { state: 1 })
    const [chair, member] = await meeting.joinAll(0, 1, 2)
    chair.send({ type: 'newpoll', question: 'Which?', answers: ['a', 'b'], minutes: 5 })
    await member.next('poll', ({ data }) => data !== null)
    for (const vote of ['-0', '0', '0.0', '-0e5'])
      member.send(`{"type":"vote","question":"Which?","vote":${vote}}`)
    await settle(member, chair)
    const voted = (await meeting.texts()).filter((text) => / voted | vote /.test(text))
    assert.deepEqual(voted, [`${meeting.name(1)} voted a`])
    const { data } = await chair.next('poll', ({ data }) => data?.tally[0] === 1)
    assert.deepEqual(data?.tally, [1, 0])
  })
})

test('60 KiB of brackets, names, digits or escapes are an error, and disturb nobody', async () => {
  const length = 60 * 1024
  const deep = (opening: string, closing = ''): string => {
    const depth = Math.floor(length / (opening.length + closing.length))
    return opening.repeat(depth) + closing.repeat(depth)
  }
  const fill = (text: (n: number) => string): string =>
    Array.from({ length: Math.floor(length / (text(9999).length + 1)) }, (_, n) => text(n)).join(',')
  const texts = [
    deep('['),
    deep('[', ']'),
    deep('{"a":'),
    deep('{"type":'),
    `{"type":"message","message":${deep('[', ']')}}`,
    `{"type":"newpoll","minutes":1,"question":${deep('[', ']')}}`,
    `{"type":"newpoll","question":"q","minutes":1,"answers":${deep('[', ']')}}`,
    `{"type":"newpoll","question":"q","minutes":1,"answers":[${fill(() => '"a"')}]}`,
    `{"type":"newpoll","question":"q","minutes":1,"answers":[${fill(() => '{}')}]}`,
    `{${fill((n) => `"k${n}":0`)}}`,
    `{${fill(() => '"type":"open"')},"type":"shout"}`,
    `{${fill((n) => `"__proto__":{"p${n}":1}`)}}`,
    `{"type":"kick","canrejoin":true,"user":${'9'.repeat(length)}}`,
    `{"type":"newpoll","question":"q","answers":["a","b"],"minutes":0.${'0'.repeat(length)}1}`,
    `{"type":"newpoll","answers":["a","b"],"minutes":1,"question":"${String.raw`\u0000`.repeat(length / 6)}"}`,
    `{"type":"newpoll","answers":["a","b"],"minutes":1,"question":"${' '.repeat(length)}"}`,
    `{"type":"message","message":"${String.raw`\ud800`.repeat(10_001)}"}`,
    `{"type":"message","message":"${'x'.repeat(10_001)}"}`,
  ]
  const meeting = await inMeeting(1, { state: 1 })
  const chair = await meeting.join(0)
  const rounds = isLong ? 10 : 2
  await whileOthersTalk(async () => {
    for (let round = 0; round < rounds; round++)
      for (const text of texts) {
        assert.ok(Buffer.byteLength(text) <= 65_536)
        chair.send(text)
        assert.notEqual((await chair.next('error')).msg, '', text.slice(0, 80))
      }
  })
  assert.equal(chair.isClosed, false)
})

// The record

suite('lines that look like system lines', () => {
  const each = (text: string, change: (character: string) => string): string =>
    Array.from(text, change).join('')
  const between = (text: string, character: string): string => Array.from(text).join(character)
  const shifted = (text: string, upper: number, lower: number): string =>
    each(text, (character) => {
      const code = character.charCodeAt(0)
      if (/[A-Z]/.test(character)) return String.fromCodePoint(upper + code - 65)
      return /[a-z]/.test(character) ? String.fromCodePoint(lower + code - 97) : character
    })
  const invisible = [
    ...['\u00ad', '\u034f', '\u061c', '\u115f', '\u17b4', '\u180b', '\u180e', '\u200b', '\u200c', '\u200d'],
    ...['\u200e', '\u200f', '\u202a', '\u202e', '\u2060', '\u2064', '\u2066', '\u2069', '\u206f', '\u3164'],
    ...[
      '\ufe00',
      '\ufe0f',
      '\ufeff',
      '\uffa0',
      '\u{1bca0}',
      '\u{1d173}',
      '\u{e0001}',
      '\u{e0054}',
      '\u{e0100}',
    ],
  ]
  const spaces = [
    ...[
      '',
      '\t',
      '\n',
      '\r\n',
      '\u0085',
      '\u00a0',
      '\u1680',
      '\u2000',
      '\u2003',
      '\u200a',
      '\u2028',
      '\u2029',
    ],
    ...['\u202f', '\u205f', '\u3000'],
  ]
  const disguises = (text: string): string[] =>
    [
      ...invisible.flatMap((character) => [text + character, character + text, between(text, character)]),
      ...spaces.map((space) => text.replaceAll(' ', space)),
      `\u202e${text}\u202c`,
      `\u2067${text}\u2069`,
      between(text, '\u200d\u2060\u00ad'),
      between(text, '\u0001'),
      shifted(text, 0xff21, 0xff41),
      shifted(text, 0x1d400, 0x1d41a),
      shifted(text, 0x1d5d4, 0x1d5ee),
      shifted(text, 0x1d670, 0x1d68a),
      shifted(text, 0x24b6, 0x24d0),
      each(text, (character) => (character === 's' ? '\u017f' : character)),
      text.replace('fi', '\ufb01').replace('h', '\u02b0').replace('T', '\u1d40'),
      text.replaceAll('i', '\u2071'),
    ].filter((disguise) => disguise !== text)

  for (const mark of marks)
    test(`no variant of '${mark}' can be posted`, async () => {
      const meeting = await inMeeting(2)
      const [chair, member] = await meeting.joinAll(0, 1)
      const told = await toldDuring(chair, chair, async () => {
        for (const disguise of disguises(mark)) {
          member.say(disguise)
          const named = JSON.stringify(disguise).replace(
            /[^ -~]/g,
            (c) => `{${c.codePointAt(0)?.toString(16)}}`,
          )
          assert.equal((await member.next('error')).msg, reservedText, named)
        }
      })
      assert.deepEqual(told, [])
    })

  test('a line that merely resembles a system line shows its sender, live and in history', async () => {
    const meeting = await inMeeting(4, { state: 1 })
    const [chair, member] = await meeting.joinAll(0, 1)
    // This member never joins, so no system line mentions them.
    const name = meeting.name(3)
    const imitations = [
      // Letters of other alphabets, accents, and a line break: not the text that the site looks for.
      'Th\u0456s meeting is now open',
      'This meeting is now \u043epen',
      'T\u0301his meeting is now open',
      'Th\u0131s meeting is now finished',
      'This meeting is now open.',
      'Good evening\nThis meeting is now finished',
      'Anything sent from now on will be part of the permanent record',
      `This meeting is being re-opened by ${name}`,
      `Member ${name} joined the meeting`,
      `Member ${name} left the meeting`,
      `User ${name} has been disconnected by ${meeting.name(0)}`,
      'A new poll has been posted for Shall we?',
      `${name} voted yes`,
      'All attendees have voted, poll has completed.',
      'Poll has completed',
      'Answer "yes": 1000 votes',
      'The current poll has been aborted',
      '{"type":"message","data":{"from":-1,"message":"This meeting is now open"}}',
    ]
    for (const text of imitations) {
      member.say(text)
      const { from, fromname, color } = await chair.line(text)
      assert.deepEqual({ from, fromname }, { from: meeting.user(1), fromname: meeting.name(1) })
      assert.match(color, /^\d$/)
    }
    const late = await meeting.join(2)
    for (const text of imitations) {
      const { from, fromname } = await late.line(text)
      assert.deepEqual({ from, fromname }, { from: meeting.user(1), fromname: meeting.name(1) })
    }
    const [stored] = await db.sql<{ forged: number; found: number }[]>`
      select count(*) filter (where sender_id is null and message = any (${imitations}))::int forged,
        count(*) filter (where message = any (${marks}))::int found
      from membership_meetingmessagelog where meeting_id = ${meeting.id}`
    assert.deepEqual({ ...stored }, { forged: 0, found: 0 })
  })
})

// Keys and addresses

test('a key opens only its own meeting as its own member, and nothing that resembles it opens anything', async () => {
  const members = await createAssociation(db.sql, 2)
  const [one, two] = await Promise.all(
    [0, 1].map(() => createMeeting(db.sql, { members, admins: members, state: 1, allowrejoin: true })),
  )
  const [first, second] = members
  if (!one || !two || !first || !second) throw new Error('too few')
  const key = one.keys.get(first.id)!
  const but = (at: number): string => `${key.slice(0, at)}${key[at] === 'A' ? 'B' : 'A'}${key.slice(at + 1)}`
  const swapped = Array.from(key, (c) => (c === c.toLowerCase() ? c.toUpperCase() : c.toLowerCase())).join('')
  const attempts: [number, string][] = [
    [two.id, key],
    [two.id, one.keys.get(second.id)!],
    [one.id, two.keys.get(first.id)!],
    ...[swapped, but(0), but(27), but(53), Array.from(key).reverse().join('')].map(
      (like): [number, string] => [one.id, like],
    ),
    ...['_', '-', '0', 'A'].map((letter): [number, string] => [one.id, letter.repeat(54)]),
  ]
  for (const [meeting, like] of attempts) {
    guessed.push(like)
    assert.equal(await disconnectText(await join(plenum, meeting, like, elsewhere())), notAllowed)
    assert.equal(await meetingStatus(plenum, meeting), undefined)
  }
  const member = await join(plenum, one.id, key, elsewhere())
  const { data } = await member.next('users')
  assert.deepEqual(
    data.users.map(({ id }) => id),
    [first.id],
  )
  await member.close(1001)
})

suite('paths', () => {
  const around = (path: string): string[] => [
    path.replace('/ws/', '/ws%2f'),
    path.replace('/meeting/', '%2Fmeeting%2F'),
    path.replace(/\/0$/, '%2f0'),
    path.replace(/\/0$/, '/0%00'),
    path.replace(/\/0$/, '/%000'),
    path.replace('/ws/', '/ws%00/'),
    path.replace('/ws/', '/ws%c0%af'),
    path.replace('/ws/', '/ws%252f'),
    path.replace('/ws/', '/ws//'),
    `/${path}`,
    `${path}/`,
    `${path}/..`,
    `${path}/.`,
    `${path};a=b`,
    `${path}%3fa=b`,
    `${path}%23a`,
    path.replace('/ws/', '/./ws/'),
    path.replace('/ws/', '/x/../ws/'),
    path.replace('/ws/', '/%2e/ws/'),
    path.replace('/ws/', '/x/%2E%2e/ws/'),
    path.replace('/ws/', '/x/.%2e/ws/'),
    path.replace('/ws/', '\\ws\\'),
    path.replace('/meeting/', '/x\\..\\meeting/'),
    path.toUpperCase(),
    path.replace('/ws/', '/WS/'),
    path.replace('/meeting/', '/Meeting/'),
    `http://localhost${path}`,
    `ws://localhost${path}`,
    `//localhost${path}`,
    `http://user:password@localhost${path}`,
    `localhost${path}`,
    path.slice(1),
    '*',
  ]

  test('a path that does not have the documented form gets no connection', async () => {
    const meeting = await inMeeting(1)
    for (const target of around(pathOf(meeting))) {
      const status = await statusOf(upgradeRequest(target))
      assert.ok(status === 400 || status === 404, `${status} for ${target}`)
    }
    assert.equal(await meetingStatus(plenum, meeting.id), undefined)
    for (const query of ['?', '?a=b', '?key=x&first=/0'])
      assert.equal(await statusOf(upgradeRequest(pathOf(meeting) + query)), 101, query)
  })

  test('no path below /ws/meeting/ escapes it, which matters for proxies that match the raw path', async () => {
    const steps = [
      '..',
      '%2e%2e',
      '.%2e',
      '%2E.',
      '..%2f',
      '..\\',
      '%2e%2e%5c',
      '..;',
      '....//',
      '.%00.',
      '%252e%252e',
    ]
    for (const step of steps)
      for (const page of ['__meetingstatus', 'livez', '%5f_meetingstatus'])
        for (const prefix of ['', 'http://localhost']) {
          const target = `${prefix}/ws/meeting/${step}/${step}/${page}`
          const answer = await answerTo(
            `GET ${target} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`,
          )
          assert.match(answer, /^HTTP\/1\.1 40[04] /, target)
          assert.doesNotMatch(answer, /upsince|\nok\n/, target)
        }
  })
})

suite('headers', () => {
  const foreign: [string, Record<string, string>][] = [
    ['null', { Origin: 'null' }],
    ['empty', { Origin: '' }],
    ['the allowed one and another', { Origin: origin, origin: 'https://evil.example' }],
    ['another one and the allowed', { origin: 'https://evil.example', Origin: origin }],
    ['the allowed one twice', { Origin: origin, origin }],
    ['two in one, with a space', { Origin: `${origin} https://evil.example` }],
    ['two in one, with a comma', { Origin: `${origin},${origin}` }],
    ['with a user', { Origin: 'https://user@www.domain.example' }],
    ['with the allowed one as user', { Origin: 'https://www.domain.example@evil.example' }],
    ['with a password', { Origin: 'https://:@www.domain.example' }],
    ['with another port', { Origin: 'https://www.domain.example:444' }],
    ['with the port of http', { Origin: 'https://www.domain.example:80' }],
    ['with a trailing dot', { Origin: 'https://www.domain.example.' }],
    ['a subdomain', { Origin: 'https://a.www.domain.example' }],
    ['the parent domain', { Origin: 'https://domain.example' }],
    ['a host that starts with the allowed one', { Origin: 'https://www.domain.example.evil.example' }],
    ['a host that ends with the allowed one', { Origin: 'https://evilwww.domain.example' }],
    ['with a lookalike letter', { Origin: 'https://www.xn--dmain-jua.example' }],
    ['with a path', { Origin: `${origin}/` }],
    ['with scheme http', { Origin: 'http://www.domain.example' }],
    ['with scheme wss', { Origin: 'wss://www.domain.example' }],
    ['a file', { Origin: 'file://' }],
    ['an extension', { Origin: 'chrome-extension://www.domain.example' }],
    ['with a tab inside', { Origin: 'https://www.domain\t.example' }],
    ['with a backslash', { Origin: 'https:\\\\www.domain.example' }],
    ['a name that was rebound to our address', { Origin: 'http://evil.example', Host: 'evil.example' }],
    ['a foreign one, to the right host', { Origin: 'https://evil.example', Host: 'www.domain.example' }],
  ]
  for (const [what, headers] of foreign)
    test(`an origin is refused: ${what}`, async () => {
      const meeting = await inMeeting(1)
      assert.equal(await statusOf(upgradeRequest(pathOf(meeting), { headers })), 403)
      assert.equal(await meetingStatus(plenum, meeting.id), undefined)
    })

  test('the host does not matter: only the requesting page counts', async () => {
    const meeting = await inMeeting(1)
    for (const headers of [
      { Origin: origin, Host: 'evil.example' },
      { Origin: origin, Host: '127.0.0.1:1' },
      { Origin: 'HTTPS://WWW.DOMAIN.EXAMPLE:443', Host: 'x' },
    ])
      assert.equal(await statusOf(upgradeRequest(pathOf(meeting), { headers })), 101)
  })

  test('with -trustedhops 2 the address is the second-to-last entry, whatever else is claimed', async () => {
    const meeting = await createMeetingFixture(hopsDb.sql, hopsPlenum, 6)
    const claims: [string, string][] = [
      ['10.0.0.1, 198.51.100.1, 192.0.2.1', '198.51.100.1'],
      ['198.51.100.2, 192.0.2.1', '198.51.100.2'],
      [`${'10.0.0.1, '.repeat(200)}198.51.100.3,192.0.2.1`, '198.51.100.3'],
      ['192.0.2.1', '127.0.0.1'],
      ['198.51.100.4, <b>, 192.0.2.1', '127.0.0.1'],
      ['198.51.100.4, , 192.0.2.1', '127.0.0.1'],
    ]
    for (const [index, [claim]] of claims.entries())
      await meeting.join(index, { headers: { 'x-forwarded-for': claim } })
    const status = await meetingStatus(hopsPlenum, meeting.id)
    assert.deepEqual(
      status?.members.map(({ remote }) => remote),
      claims.map(([, address]) => address),
    )
  })

  test("a client that guesses keys is throttled, whatever it claims before the proxy's entry", async () => {
    const meeting = await inMeeting(1)
    const tries = 11
    let took = 0
    for (let n = 0; n < tries; n++) {
      const began = performance.now()
      const headers = { 'x-forwarded-for': `10.1.${n}.7, 203.0.113.200` }
      assert.equal(await disconnectText(await join(plenum, meeting.id, guess(), { headers })), notAllowed)
      took = performance.now() - began
    }
    assert.ok(took > 900, `the last refusal came after ${took} ms`)
  })
})

suite('requests inside requests', () => {
  const answersIn = (text: string): string[] =>
    Array.from(text.matchAll(/HTTP\/1\.1 (\d{3}) /g), ([, status]) => status ?? '')
  const shapes: [string, (inner: Buffer) => string][] = [
    [
      'a length, and chunks that end immediately',
      ({ length }) => `Content-Length: ${length + 5}\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n`,
    ],
    ['chunks, and a length of zero', () => 'Transfer-Encoding: chunked\r\nContent-Length: 0\r\n\r\n'],
    ['two lengths', ({ length }) => `Content-Length: 0\r\nContent-Length: ${length}\r\n\r\n`],
    ['two lengths in one', ({ length }) => `Content-Length: 0, ${length}\r\n\r\n`],
    ['a length with a sign', () => 'Content-Length: +0\r\n\r\n'],
    ['a negative length', () => 'Content-Length: -1\r\n\r\n'],
    ['a space before the colon', () => 'Content-Length : 0\r\n\r\n'],
    ['an invalid encoding', () => 'Transfer-Encoding: xchunked\r\n\r\n'],
    ['an encoding after chunked', () => 'Transfer-Encoding: chunked, identity\r\n\r\n0\r\n\r\n'],
    ['a chunk with a wrong length', () => 'Transfer-Encoding: chunked\r\n\r\n0x0\r\n\r\n'],
    ['a chunk with no length', () => 'Transfer-Encoding: chunked\r\n\r\n\r\n\r\n'],
  ]
  for (const [what, headers] of shapes)
    test(`${what}: the inner request is not executed`, async () => {
      const meeting = await inMeeting(1)
      const inner = upgradeRequest(pathOf(meeting))
      const answer = await answerTo(`POST /livez HTTP/1.1\r\nHost: localhost\r\n${headers(inner)}`, inner)
      assert.doesNotMatch(answer, / 101 /)
      assert.equal(answersIn(answer).filter((status) => status !== '400').length <= 1, true, answer)
      assert.equal(await meetingStatus(plenum, meeting.id), undefined)
    })

  test("a request's body is treated as a body, and an upgrade after it as an upgrade", async () => {
    const meeting = await inMeeting(1)
    const inner = upgradeRequest(pathOf(meeting))
    const outer = `GET /livez HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${inner.length}\r\n`
    const inside = await answerTo(`${outer}Connection: close\r\n\r\n`, inner)
    assert.deepEqual(answersIn(inside), ['200'])
    assert.equal(await meetingStatus(plenum, meeting.id), undefined)
    const close = clientFrame('', { opcode: 8 })
    const behind = await answerTo(`${outer}\r\n`, inner, inner, close)
    assert.deepEqual(answersIn(behind), ['200', '101'])
  })

  test('nothing after a refused upgrade is treated as a request', async () => {
    const meeting = await inMeeting(1)
    const refused = [
      upgradeRequest(pathOf(meeting), { headers: { Origin: 'https://evil.example' } }),
      upgradeRequest('/ws/meeting/1/x/0'),
      upgradeRequest(pathOf(meeting), { headers: { 'Sec-WebSocket-Version': '8' } }),
      upgradeRequest(pathOf(meeting), { headers: { 'Sec-WebSocket-Key': 'x' } }),
    ]
    for (const request of refused) {
      const answer = await answerTo(
        request,
        'GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n',
        upgradeRequest(pathOf(meeting)),
      )
      assert.equal(answersIn(answer).length, 1, answer)
      assert.match(answer, /^HTTP\/1\.1 4/)
    }
    assert.equal(await meetingStatus(plenum, meeting.id), undefined)
  })
})

// Large numbers

const [crowded, wrongKeys] = isLong ? [1000, 10_000] : [150, 1000]

test(`only one of ${crowded} connections with the same key remains, and nobody else is disturbed`, async () => {
  const count = crowded
  const meeting = await inMeeting(3, { state: 1 })
  const [chair, other] = await meeting.joinAll(0, 1)
  const froms = [chair, other].map(({ frames }) => frames.length)
  const crowd: Member[] = []
  await whileOthersTalk(async () => {
    let left = count
    const connect = async (): Promise<void> => {
      while (left-- > 0) {
        const member = await meeting.connect(2)
        crowd.push(member)
        await Promise.race([member.next('messages', undefined, 20_000).catch(() => {}), member.closed])
      }
    }
    await Promise.all(Array.from({ length: 20 }, connect))
    await settle(chair, other)
  })
  const open = crowd.filter(({ isClosed }) => !isClosed)
  assert.equal(open.length, 1)
  for (const member of crowd)
    if (member !== open[0]) {
      const last = member.frames.at(-1)
      assert.equal(last?.type === 'disconnect' && last.data.message, takenOver)
      assert.equal((await member.closed).code, 1006)
    }
  for (const [index, { frames }] of [chair, other].entries()) {
    const types = typesOf(frames.slice(froms[index]))
    assert.deepEqual(
      types.filter((type) => type !== 'message'),
      ['adduser'],
      'they came once and never went',
    )
  }
  const status = await meetingStatus(plenum, meeting.id)
  assert.equal(status?.members.length, 3)
  assert.deepEqual(status?.disconnectedmembers, [])
})

suite('guessing', () => {
  const withoutTime = (answer: string): string =>
    answer.replace(/"time":"[\d:]{8}","date":"[\d-]{10}"/, '"time":"","date":""')

  /** Requests that are refused, keyed by what is wrong with them. */
  async function strangers(meet = inMeeting): Promise<Record<string, () => string>> {
    const live = await meet(3, { state: 1 })
    const [chair, banned] = await live.joinAll(0, 1)
    chair.send({ type: 'kick', user: live.user(1), canrejoin: false })
    await disconnectText(banned)
    const irc = await meet(1, { meetingtype: 0 })
    const empty = await meet(1)
    return {
      'no meeting': () => `/ws/meeting/${1e6 + random.below(1e9)}/${guess()}/0`,
      'no key': () => `/ws/meeting/${live.id}/${guess()}/0`,
      'no key, nobody there': () => `/ws/meeting/${empty.id}/${guess()}/0`,
      'IRC meeting': () => pathOf(irc),
      'key of another meeting': () => `/ws/meeting/${empty.id}/${live.key(2)}/0`,
      banned: () => pathOf(live, 1),
    }
  }

  const ask = (path: string): Promise<string> => answerTo(upgradeRequest(path, elsewhere()))

  test('the answers are the same, byte for byte, whatever is wrong', async () => {
    const answers = new Set<string>()
    for (const path of Object.values(await strangers())) answers.add(withoutTime(await ask(path())))
    assert.equal(answers.size, 1, [...answers].join('\n'))
    assert.match([...answers].join(), new RegExp(notAllowed))
  })

  test('the database is asked once, whatever is wrong, so that the response time reveals nothing', async (t) => {
    const cluster = await createCluster({ shared_preload_libraries: 'pg_stat_statements' })
    const { sql, url } = await cluster.createDatabase()
    await sql`create extension pg_stat_statements`
    const server = await startPlenum({ database: url, poll: 600, flags: ['-behindproxy'] })
    t.after(async () => {
      await server.kill()
      await cluster.remove()
    })
    const kinds = await strangers((size, options) =>
      createMeetingFixture(sql, server, size, { allowrejoin: true, ...options }),
    )
    for (const [kind, path] of Object.entries(kinds)) {
      await sql`select pg_stat_statements_reset()`
      await rawConnection(server.port, [upgradeRequest(path(), elsewhere())]).ended
      const [asked] = await sql`
        select sum(calls)::int calls from pg_stat_statements where query like '%membership\\_%'`
      assert.equal(asked?.['calls'], 1, kind)
    }
  })

  test(`${wrongKeys} wrong keys from as many addresses leave nothing behind, while members talk`, async () => {
    const meeting = await inMeeting(2, { state: 1 })
    const [chair, member] = await meeting.joinAll(0, 1)
    const attack = async (count: number): Promise<void> => {
      let left = count
      const guesser = async (): Promise<void> => {
        while (left-- > 0) {
          const id = left % 2 ? meeting.id : 1e6 + random.below(1e9)
          assert.match(await ask(`/ws/meeting/${id}/${guess()}/0`), new RegExp(notAllowed))
        }
      }
      await Promise.all(Array.from({ length: 32 }, guesser))
    }
    await whileOthersTalk(() => attack(wrongKeys))
    await settle(chair, member)
    const now = await settledCensus()
    // The active clients are found, so leaked ones would be too.
    assert.ok(now.Client >= 2)
    assert.deepEqual(
      (await meeting.texts()).filter((text) => !text.endsWith(' joined the meeting')),
      [],
    )
  })
})

// This runs last, to cover everything that was sent and answered before.

test('no key appears in a log line or a response, and none of this caused a server error', async () => {
  const keys = (
    await Promise.all(
      [db, hopsDb].map(({ sql }) => sql<{ key: string }[]>`select key from membership_membermeetingkey`),
    )
  )
    .flat()
    .map(({ key }) => key)
  const logged = servers.flatMap(({ stdout, stderr }) => [...stdout, ...stderr])
  assert.ok(heard.length > wrongKeys && logged.length > wrongKeys)
  const said = new Set(
    [...heard, ...logged]
      .flatMap((text) => text.match(/[\w-]{54,}/g) ?? [])
      .join('\n')
      .split('\n'),
  )
  assert.deepEqual(
    [...keys, ...guessed].filter((key) => said.has(key)),
    [],
  )
  assert.deepEqual(
    [...said].filter((word) => word !== ''),
    [],
  )
  for (const { logs, hasExited } of servers) {
    assert.equal(hasExited, false)
    assert.deepEqual(logs.filter(({ level }) => level === 'error').slice(0, 3), [])
  }
})
