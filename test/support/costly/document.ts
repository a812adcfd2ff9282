import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import type { Plenum } from '../server.ts'
import { holdTransaction } from '../held-transaction.ts'
import { isLong } from '../long-form.ts'
import { type Case, type Costly, type Place } from './case.ts'
import { until } from '../until.ts'
import { clientFrame, opcodes, openRawWebSocket } from '../raw-connection.ts'
import type { RawWebSocket } from '../raw-connection.ts'
import {
  appendMessage,
  broadcastMessage,
  initMessage,
  setKeyMessage,
  DocumentClient,
} from '../document-client.ts'
import type { InitOptions } from '../document-client.ts'

export const document: Costly = {
  name: 'document',
  options: async () => ({ flags: ['-document'] }),
  cases,
}

export const newId = (): string => randomBytes(9).toString('base64url')

export async function open(plenum: Plenum, id: string, options: InitOptions = {}): Promise<DocumentClient> {
  const client = await new DocumentClient(plenum).opened()
  client.send(initMessage(id, options))
  await client.hears('append', 1, 30_000)
  return client
}

export const binary = (bytes: Buffer): Buffer => clientFrame(bytes, { opcode: opcodes.binary })

/** A client that sends many frames in one write. */
export async function flooder(plenum: Plenum, id: string, options: InitOptions = {}): Promise<RawWebSocket> {
  const raw = await openRawWebSocket(plenum.port, '/socket')
  raw.connection.write(binary(initMessage(id, options)))
  await raw.reachesServer()
  return raw
}

const mebibyte = 2 ** 20
/** `largest` is a message size in MiB; the server accepts 16. */
const [largest, watching, readers, stored] = isLong ? [16, 8, 10, 50] : [4, 4, 5, 16]
const maxima = Array.from({ length: watching }, (_, n) => ({
  maxFrameBytes: 64 + n * 13_000,
  version: 2 + (n % 2),
}))

async function* cases({ plenum, sql, url }: Place): AsyncGenerator<Case> {
  yield {
    what: `a document of ${largest} MB is created`,
    play: async () => {
      const client = await open(plenum, newId(), { data: Buffer.alloc(largest * mebibyte - 100, 'x') })
      client.leave()
    },
  }
  yield {
    what: `${largest} MB are appended, for watchers with any maximum`,
    play: async () => {
      const id = newId()
      const watchers = await Promise.all(maxima.map((options) => open(plenum, id, options)))
      const writer = await open(plenum, id)
      writer.send(appendMessage(0, Buffer.alloc(largest * mebibyte - 100, 'x')))
      assert.equal((await writer.hears('answer', 1, 60_000)).status, 1)
      await Promise.all(watchers.map((client) => client.hears('append', 2, 60_000)))
      for (const client of [...watchers, writer]) client.leave()
    },
  }
  for (const [name, frames] of Object.entries({
    broadcasts: Array<Buffer>(20_000).fill(broadcastMessage('x')),
    'refused appends': Array<Buffer>(20_000).fill(appendMessage(7, 'x')),
    'refused keys': Array<Buffer>(9_000).fill(setKeyMessage({ old: 7, version: 8, name: 'k', value: 'v' })),
    keys: Array.from({ length: 9_000 }, (_, n) =>
      setKeyMessage({ stored: false, old: n, version: n + 1, name: 'k', value: String(n) }),
    ),
  }))
    yield {
      what: `a segment of ${name}`,
      play: async () => {
        const id = newId()
        const watcher = await open(plenum, id)
        const raw = await flooder(plenum, id)
        raw.connection.write(Buffer.concat(frames.map(binary)))
        await raw.reachesServer()
        await raw.connection.reset()
        watcher.leave()
      },
    }
  yield {
    what: 'a segment of pings, and of continuation frames',
    play: async () => {
      const raw = await flooder(plenum, newId())
      const ping = clientFrame('', { opcode: opcodes.ping })
      raw.connection.write(Buffer.concat(Array<Buffer>(50_000).fill(ping)))
      await raw.reachesServer()
      const frames = Array<Buffer>(20_000).fill(binary(Buffer.from([0xff, 1, 0x78])))
      raw.connection.write(Buffer.concat([binary(Buffer.from([4, 1, 0, 0])), ...frames]))
      await raw.reachesServer()
      await raw.connection.reset()
    },
  }
  yield {
    what: 'key values of 1 MB, for watchers with any maximum',
    play: async () => {
      const id = newId()
      const watchers = await Promise.all(maxima.map((options) => open(plenum, id, options)))
      const writer = await open(plenum, id)
      for (let n = 0; n < 3; n++) {
        const value = 'x'.repeat(mebibyte - 100)
        writer.send(setKeyMessage({ old: n, version: n + 1, name: 'k', value }))
        await Promise.all(watchers.map((client) => client.hears('keys', n + 1)))
      }
      for (const client of [...watchers, writer]) client.leave()
    },
  }
  yield {
    what: '10,000 keys: set, sent to a joining client, and removed with their connection',
    play: async () => {
      const id = newId()
      const watcher = await open(plenum, id)
      const writer = await open(plenum, id)
      for (let n = 0; n < 9_900; n++)
        writer.send(setKeyMessage({ stored: n % 2 === 0, old: 0, version: 1, name: `key ${n}`, value: 'v' }))
      await writer.hears('keyAnswer', 9_900, 30_000)
      const visitors = await Promise.all(Array.from({ length: 20 }, () => open(plenum, id)))
      for (const client of visitors) client.leave()
      writer.leave()
      await until(
        'it hears of their end',
        () => watcher.all('keys').some(({ keys }) => keys.some(({ value }) => value === '')),
        20_000,
      )
      watcher.leave()
      const again = await open(plenum, id)
      await again.hears('keys', 1, 20_000)
      again.leave()
    },
  }
  // A few clients own many keys: Node itself takes up to 0.2 ms per reset connection, which would hide the
  // cost of keys.
  for (const [name, stay, leave, keys] of [
    ['33 clients with 300 keys each leave at the same moment', 0, 33, 300],
    ['20 clients with 495 keys each leave together; 98 stay, each with a different maximum', 98, 20, 495],
  ] as const)
    yield {
      what: name,
      play: async (begin) => {
        const id = newId()
        const watcher = await open(plenum, id)
        const names = { set: new Set<string>(), gone: new Set<string>() }
        watcher.onHeard = (heard) => {
          if (heard.type !== 'keys') return
          for (const { name, value } of heard.keys) names[value === '' ? 'gone' : 'set'].add(name)
        }
        const others = await Promise.all(
          Array.from({ length: stay + leave }, (_, n) =>
            flooder(plenum, id, { maxFrameBytes: n < stay ? 64 + n : 0 }),
          ),
        )
        const owners = others.slice(stay)
        for (const [n, { connection }] of owners.entries())
          for (let k = 0; k < keys; k++) {
            const key = { stored: false, old: 0, version: 1, name: `${n} ${k}`, value: 'v' }
            connection.write(binary(setKeyMessage(key)))
          }
        await until('all are set', () => names.set.size === owners.length * keys, 20_000)
        await begin()
        await Promise.all(owners.map(({ connection }) => connection.reset()))
        await until('it hears of their end', () => names.gone.size === names.set.size, 20_000)
        for (const { connection } of others) void connection.reset()
        watcher.leave()
      },
      allowance: 0.5,
    }
  yield {
    what: 'the backlog behind a slow commit',
    play: async () => {
      const id = newId()
      const watcher = await open(plenum, id)
      const raw = await flooder(plenum, id)
      const lock = await holdTransaction(
        url,
        (tx) => tx`select from plenum.document where id = ${id} for update`,
      )
      raw.connection.write(binary(appendMessage(0, 'x')))
      await lock.waitedFor()
      const frames = Array.from({ length: 8_000 }, (_, n) =>
        n % 3 === 0
          ? broadcastMessage('x')
          : n % 3 === 1
            ? appendMessage(1 + (n - 1) / 3, 'y')
            : setKeyMessage({ old: 0, version: 1, name: String(n), value: '' }),
      )
      raw.connection.write(Buffer.concat(frames.map(binary)))
      await raw.reachesServer()
      await lock.commit()
      await until('all is told', () => watcher.all('broadcast').length >= 2667, 20_000)
      await raw.connection.reset()
      watcher.leave()
    },
  }
  yield {
    what: `a document of ${stored} MB is opened by many clients concurrently`,
    play: async () => {
      const id = newId()
      await sql`
      with made as (insert into plenum.document (id, length) values (${id}, ${stored * mebibyte}) returning number)
      insert into plenum.document_part
      select number, n * 1048576, decode(repeat(md5(n::text), 65536), 'hex') from made, generate_series(0, ${stored - 1}) n`
      const clients = await Promise.all(
        Array.from({ length: readers }, (_, n) => open(plenum, id, { maxFrameBytes: 64 * (n + 1) })),
      )
      for (const client of clients) client.leave()
    },
  }
}
