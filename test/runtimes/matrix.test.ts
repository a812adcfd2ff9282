import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import http from 'node:http'
import https from 'node:https'
import { join as joinPath } from 'node:path'
import { text } from 'node:stream/consumers'
import { after, suite, test } from 'node:test'
import { setDefaultCACertificates } from 'node:tls'
import { makeCertificate } from '../support/certificate.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { createDatabase } from '../support/database.ts'
import { appendMessage, DocumentClient, initMessage } from '../support/document-client.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { hasNginx, startNginx } from '../support/nginx.ts'
import { apiSecret, PresenceClient, presenceFlags, presenceFolder } from '../support/presence-client.ts'
import { startPlenum } from '../support/server.ts'
import { scaledTimeout } from '../support/timeouts.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

// Every door by every documented way in, first with nothing in it. The runner repeats this folder on each runtime.

type Way = 'plain' | '-tlscert' | 'nginx'

const trusted: string[] = []
function trust(certificate: Buffer): Buffer {
  trusted.push(certificate.toString())
  setDefaultCACertificates(trusted)
  return certificate
}

/** Starts a server with all doors, and returns the address at which clients reach it. */
async function serve(way: Way) {
  const db = await createDatabase()
  const folder = await presenceFolder()
  const files = makeCertificate(folder, 'ec')
  const doors = ['-chat', '-document', '-topic', 'local:', '-topic-publish', '#', ...(await presenceFlags())]
  const plenum = await startPlenum({
    database: db.url,
    env: { PLENUM_DOCUMENT_USER: 'app', PLENUM_DOCUMENT_PASSWORD: apiSecret },
    flags: [
      ...doors,
      ...(way === '-tlscert' ? ['-tlscert', files.cert, '-tlskey', files.key] : []),
      ...(way === 'nginx' ? ['-behindproxy'] : []),
    ],
    ...(way === '-tlscert' && { certificate: trust(await readFile(files.cert)) }),
    ...(way === 'nginx' && { listen: joinPath(folder, 'socket') }),
  })
  const nginx =
    way === 'nginx' ? await startNginx([`unix:${plenum.listen}`], undefined, { http2: false }) : null
  if (nginx) trust(nginx.certificate)
  after(async () => {
    await nginx?.stop()
    await plenum.kill()
    await db.drop()
  })
  return {
    sql: db.sql,
    origin: `${way === 'plain' ? 'http' : 'https'}://localhost:${(nginx ?? plenum).port}`,
  }
}

/** Sends requests over one connection, and fails if the server has dropped it between two. */
function openConnection(origin: string) {
  const protocol = origin.startsWith('https') ? https : http
  const agent = new protocol.Agent({ keepAlive: true, maxSockets: 1, family: 4 })
  let isFirst = true
  return async (path: string, headers = {}, body?: string): Promise<[status: number, body: string]> => {
    const request = protocol
      .request(origin + path, {
        agent,
        headers,
        method: body ? 'POST' : 'GET',
        signal: AbortSignal.timeout(scaledTimeout(5000)),
      })
      .end(body)
    const [response] = await once(request, 'response')
    assert.equal(request.reusedSocket, !isFirst, `the connection was dropped before ${path}`)
    isFirst = false
    return [response.statusCode, await text(response)]
  }
}

for (const way of ['plain', '-tlscert', 'nginx'] as const)
  suite(way, { skip: way === 'nginx' && !hasNginx && 'there is no nginx here' }, async () => {
    const { sql, origin } = await serve(way)
    const target = { socketUrl: (path: string) => origin.replace('http', 'ws') + path }

    for (const protocols of [[], ['plenum.v1']])
      test(`a meeting without a line, and then a vote (${protocols[0] ?? 'the site’s protocol'})`, async () => {
        const meeting = await createMeetingFixture(sql, target, 2)
        const ask = openConnection(origin)
        const record = `/meeting/${meeting.id}/${meeting.key(0)}/record.json`
        const [status, empty] = await ask(record)
        assert.deepEqual([status, JSON.parse(empty).lines], [200, []])
        const both = [await meeting.join(0, { protocols }), await meeting.join(1, { protocols })]
        both[0].send({ type: 'open' })
        both[0].send({ type: 'newpoll', question: 'Shall we?', answers: ['yes', 'no'], minutes: 5 })
        for (const one of both) {
          await one.next('poll', ({ data }) => data?.question === 'Shall we?')
          one.send({ type: 'vote', question: 'Shall we?', vote: 0 })
        }
        await both[1].line('Answer "yes": 2 votes')
        assert.match((await ask(record))[1], /2 votes/)
      })

    test('an empty chat room beside another, a line, and no history', async () => {
      const enter = async (user: string, room: number, options = {}) =>
        await new ChatClient(target, await invite(sql, user, room), options).joined()
      const elsewhere = await enter('Eve', 1)
      elsewhere.say('In another room')
      await elsewhere.hears('In another room')
      const [ann, bob] = [await enter('Ann', 2), await enter('Bob', 2, { path: '/ws/chat', query: 'ids=1' })]
      ann.say('Hello')
      await bob.hears('Hello')
      const late = await enter('Cy', 2, { path: '/ws/chat', query: 'limit=0' })
      bob.say('Welcome')
      await late.hears('Welcome')
      assert.deepEqual([late.messages, late.closeCode], [['Welcome'], null])
    })

    test('an empty document, and then a stroke', async () => {
      const open = async (): Promise<DocumentClient> => {
        const client = await new DocumentClient(target).opened()
        client.send(initMessage('sheet'))
        await client.hears('append')
        return client
      }
      const ask = openConnection(origin)
      const headers = {
        authorization: `Basic ${btoa(`app:${apiSecret}`)}`,
        'content-type': 'application/x-www-form-urlencoded',
      }
      const manage = (method: string) => ask('/socket', headers, `method=${method}&documentID=sheet`)
      const [ann, bob] = [await open(), await open()]
      assert.deepEqual(await manage('dumpDocument'), [200, ''])
      assert.deepEqual(await manage('checkDocument'), [200, ''])
      ann.send(appendMessage(0, 'drawn'))
      await until('the other one has it', () => bob.all('append').at(-1)?.data.toString() === 'drawn')
      assert.deepEqual(await manage('dumpDocument'), [200, 'drawn'])
    })

    test('a topic with nothing to replay, and then a message', async () => {
      const reader = await TopicClient.v1(target)
      const { data } = await reader.ask({ type: 'subscribe', topics: ['news'] })
      const resumed = await TopicClient.v1(target)
      await resumed.ask({ type: 'subscribe', topics: ['news'], after: data?.cursor })
      const old = await TopicClient.old(target, 'news')
      const stream = await fetch(`${origin}/topics/events?topic=news`)
      old.say('news', 'Hello')
      for (const one of [reader, resumed, old]) await one.hears('Hello')
      let events = ''
      for await (const part of stream.body.pipeThrough(new TextDecoderStream()))
        if ((events += part).includes('Hello')) break
      assert.match(events, /^data: .*Hello/m)
    })

    test('presence with nobody online, and then an event', async () => {
      const ask = openConnection(origin)
      const headers = { authorization: `Bearer ${apiSecret}` }
      const call = async (path: string, body?: object) =>
        JSON.parse((await ask(`/presence/${path}`, headers, body && JSON.stringify(body)))[1])
      assert.deepEqual((await call('users')).users, [])
      const ada = await PresenceClient.join(target, 'ada')
      assert.equal((await call('send', { user: 'ada', event: ['hello', 1] })).delivered, 1)
      assert.deepEqual(await ada.hears(1), [['hello', 1]])
      // Socket.IO's clients begin by polling.
      assert.match((await ask('/socket.io/?EIO=4&transport=polling'))[1], /^0\{"sid"/)
    })
  })
