import assert from 'node:assert/strict'
import { setTimeout as wait } from 'node:timers/promises'
import { invite } from '../chat-client.ts'
import type { Plenum } from '../server.ts'
import { createMeetingFixture } from '../meeting-fixture.ts'
import { type Case, type Costly, type Place, flood } from './case.ts'
import { manage } from '../manage.ts'
import { clientFrame, opcodes, openRaw, openRawWebSocket } from '../raw-connection.ts'
import type { RawWebSocket } from '../raw-connection.ts'

const password = 'secret of the app'
const authorization = `authorization: Basic ${Buffer.from(`app:${password}`).toString('base64')}\r\n`

const text = (value: unknown): Buffer => clientFrame(Buffer.from(JSON.stringify(value)))
const line = (message: string): Buffer => text({ type: 'message', message })
async function joined(plenum: Plenum, path: string, sign: string): Promise<RawWebSocket> {
  const raw = await openRawWebSocket(plenum.port, path)
  while (!raw.texts.some((text) => text.includes(sign))) {
    assert.ok(await raw.reachesServer(), 'it is in')
    await wait(2)
  }
  return raw
}

async function ask(plenum: Plenum, request: string | Buffer, end = '\r\n\r\n'): Promise<string> {
  const raw = await openRaw(plenum.port)
  raw.write(request)
  await raw.until(() => raw.received.includes(end))
  const answer = raw.received.toString('latin1')
  await raw.reset()
  return answer
}

const get = (path: string, headers = ''): string =>
  `GET ${path} HTTP/1.1\r\nhost: localhost\r\n${headers}\r\n`

async function* meetingCases({ plenum, sql }: Place): AsyncGenerator<Case> {
  const size = 40
  const meeting = await createMeetingFixture(sql, plenum, size + 1)
  await sql`
    insert into membership_meetingmessagelog (meeting_id, sender_id, message, t)
    select ${meeting.id}, ${meeting.user(1)},
      case n when 1 then 'This meeting is now open' else repeat('words ', 20) || n end,
      now() - interval '1 hour' + n * interval '1 ms'
    from generate_series(1, 5000) n`
  const path = (n: number, first = 1e9): string => `/ws/meeting/${meeting.id}/${meeting.key(n)}/${first}`
  const join = (): Promise<RawWebSocket> => joined(plenum, path(0), '"messages"')

  for (let n = 1; n < size; n++) await joined(plenum, path(n), '"messages"')
  for (const [what, frame] of Object.entries({
    'frames of a byte': clientFrame(Buffer.from('x')),
    pings: clientFrame(Buffer.alloc(0), { opcode: opcodes.ping }),
    lines: line('hello'),
    'long lines': line('x'.repeat(9990)),
    marks: line('\u0000\u0085\ud800'.repeat(3300)),
    spaces: line(`${' '.repeat(30_000)}x${' '.repeat(30_000)}`),
    'stacked accents': line('\u0301'.repeat(5000) + '\u0334'.repeat(5000)),
    nesting: clientFrame(Buffer.from(`${'['.repeat(30_000)}${']'.repeat(30_000)}`)),
    'a poll of letters with marks': text({
      ...{ type: 'newpoll', question: '\u1e9b\u0323'.repeat(8000), minutes: 1 },
      answers: Array(2).fill('\u1e9b\u0323'.repeat(1000)),
    }),
    'a poll of many answers': text({
      ...{ type: 'newpoll', question: 'x', minutes: 1 },
      answers: Array(15_000).fill('a'),
    }),
  }))
    yield { what: `in a meeting: ${what}`, play: () => flood(join, frame) }

  yield {
    what: 'joining a meeting of 5,000 lines',
    play: async () => {
      const raw = await joined(plenum, path(0, 0), 'words 5000')
      await raw.connection.reset()
    },
  }
  for (const form of ['record', 'record.csv', 'record.json']) {
    const request = get(`/meeting/${meeting.id}/${meeting.key(1)}/${form}`)
    yield {
      what: form,
      play: async () => {
        await ask(plenum, request, '\r\n0\r\n\r\n')
      },
    }
  }
}

async function* chatCases({ plenum, sql }: Place): AsyncGenerator<Case> {
  const key = await invite(sql, 'Ann', 1)
  await sql`
      insert into chat.log (room, "user", message, time)
      select 1, 'Bob', repeat('words ', 20) || n, now() from generate_series(1, 20000) n`
  const path = `/ws/chat?session_key=${key}`
  yield {
    what: 'joining a chat of 20,000 lines',
    play: async () => {
      const raw = await joined(plenum, path, 'words 20000')
      await raw.connection.reset()
    },
  }
  const join = (): Promise<RawWebSocket> => joined(plenum, `${path}&limit=1`, '"authenticated"')
  for (const [what, frame] of Object.entries({
    'frames of a byte': clientFrame(Buffer.from('x')),
    lines: text({ message: 'hello' }),
    'long lines': text({ message: 'x'.repeat(9990) }),
    marks: text({ message: '\u0000\u0085\ud800'.repeat(3300) }),
  }))
    yield { what: `in a chat: ${what}`, play: () => flood(join, frame) }
}

async function* crowdCases({ plenum, sql }: Place): AsyncGenerator<Case> {
  const size = 3500
  const key = await invite(sql, 'Ann', 2)
  const join = (): Promise<RawWebSocket> =>
    joined(plenum, `/ws/chat?session_key=${key}&limit=0&ids=1`, '"authenticated"')
  const connected: RawWebSocket[] = []
  while (connected.length < size) connected.push(...(await Promise.all(Array.from({ length: 100 }, join))))
  const [speaker] = connected.slice(-1)
  assert.ok(speaker)
  let said = 0
  yield {
    what: `a line for ${size} people`,
    play: async () => {
      const message = `line ${++said}.`
      speaker.connection.write(text({ message }))
      for (const { connection } of connected)
        await connection.until(() => connection.received.includes(message))
    },
  }
}

async function* requestCases({ plenum }: Place): AsyncGenerator<Case> {
  const page = `/meeting/1/${'x'.repeat(54)}`

  for (const [what, request] of Object.entries({
    'a page without compression': get(page),
    'codings without end': get(page, `accept-encoding: ${'a;q=0,'.repeat(8000)}\r\n`),
    'languages without end': get(`${page}/record`, `accept-language: ${'a;q=0,'.repeat(8000)}\r\n`),
    'many headers': get('/livez', 'a: b\r\n'.repeat(1500)),
    'a long query': get(`/ws/chat?session_key=x${'&a=%41'.repeat(1500)}`),
    status: get('/__meetingstatus'),
    metrics: get('/metrics'),
  }))
    yield {
      what,
      play: async () => {
        await ask(plenum, request)
      },
    }

  yield {
    what: 'pipelined requests: 32 are answered, the next one is refused, and the connection ends',
    play: async () => {
      const raw = await openRaw(plenum.port)
      raw.write(get('/livez').repeat(40))
      await raw.ended
      const answers = Array.from(
        raw.received.toString().matchAll(/^HTTP\/1\.1 (\d+)/gm),
        ([, status]) => status,
      )
      assert.deepEqual(answers, [...Array<string>(32).fill('200'), '429'])
    },
  }
  yield {
    what: '10,000 pipelined requests',
    play: async () => {
      await ask(plenum, get('/livez').repeat(10_000))
    },
  }
  yield {
    what: '5,000 pipelined requests for a page',
    play: async () => {
      await ask(plenum, get(page).repeat(5000))
    },
  }

  const post = (
    body: Buffer | string,
    { known = false, type = 'application/x-www-form-urlencoded' } = {},
  ) => {
    const head = `POST /socket HTTP/1.1\r\nhost: localhost\r\ncontent-type: ${type}\r\n`
    const rest = `content-length: ${Buffer.byteLength(body)}\r\n${known ? authorization : ''}\r\n`
    return Buffer.concat([Buffer.from(`${head}${rest}`), Buffer.from(body)])
  }
  const type = 'multipart/form-data; boundary=x'
  for (const [what, request, answer] of [
    ['fields', post('&a'.repeat(32_000)), '400'],
    ['escapes', post('%41'.repeat(21_000)), '400'],
    ['parts', post(`--x\r\n${'a: b\r\n'.repeat(4)}\r\n\r\n`.repeat(1500), { type }), '400'],
    ['fields of an application', post('&a'.repeat(2_000_000), { known: true }), '400'],
    ['escapes of an application', post(`method=x&a=${'%41'.repeat(2_000_000)}`, { known: true }), '400'],
  ] as const)
    yield {
      what: `a form with endless ${what}`,
      play: async () => assert.match(await ask(plenum, request), new RegExp(`^HTTP/1.1 ${answer}`)),
    }

  const chunks = Buffer.from('1\r\na\r\n'.repeat(200_000))
  for (const [what, request, answer] of [
    ['to no path', 'POST /nowhere', '404'],
    ['to a page', `GET ${page}`, '200'],
    ['to status', 'POST /__meetingstatus', '404'],
    ['to documents, of nobody', 'POST /socket', '401'],
    ['to documents, of an application', 'POST /socket', '400'],
  ] as const)
    // Node's parser takes 11 to 14 ms for a full read of these before our code sees any of them.
    yield {
      what: `chunks ${what}`,
      play: async () => {
        const known = answer === '400' ? authorization : ''
        const head = `${request} HTTP/1.1\r\nhost: localhost\r\ntransfer-encoding: chunked\r\n${known}\r\n`
        const answered = await ask(
          plenum,
          Buffer.concat([Buffer.from(head), chunks, Buffer.from('0\r\n\r\n')]),
        )
        assert.match(answered, new RegExp(`^HTTP/1.1 ${answer} `))
      },
      // An authenticated request also has its body read.
      allowance: answer === '400' ? 3 : 1,
    }

  const contents = Buffer.alloc(4 * 1024 * 1024, '\0document')
  for (const method of ['createDocument', 'addToken']) {
    let made = 0
    yield {
      what: method,
      play: async () => {
        const documentID = `${method} ${++made}`
        const more = { token: documentID, userID: 'x', expiration: 'Fri, 01 Jan 2100 00:00:00 GMT' }
        const fields = { method, documentID, contents, ...(method === 'addToken' && more) }
        const { status } = await manage(plenum, fields, { user: 'app', password, multipart: true })
        assert.equal(status, 200)
      },
    }
  }
}

export const meeting: Costly = {
  name: 'meeting',
  options: async () => ({
    flags: ['-chat', '-document', '-document-user', 'app', '-document-password', password],
    grace: 0,
  }),
  async *cases(place) {
    for (const cases of [meetingCases, chatCases, crowdCases, requestCases]) yield* cases(place)
  },
}
