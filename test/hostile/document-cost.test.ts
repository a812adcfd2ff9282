import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { after, suite, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { createDatabase } from '../support/database.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { isLong } from '../support/long-form.ts'
import { maxTurnMs, startWatched, turnLimit } from '../support/loop.ts'
import { until } from '../support/until.ts'
import { clientFrame, opcodes, openRawWebSocket } from '../support/raw-connection.ts'
import type { RawWebSocket } from '../support/raw-connection.ts'
import {
  appendMessage,
  broadcastMessage,
  initMessage,
  setKeyMessage,
  DocumentClient,
} from '../support/document-client.ts'
import type { InitOptions } from '../support/document-client.ts'

const db = await createDatabase()
const { plenum, loop } = await startWatched({ database: db.url, flags: ['-document'] })
after(async () => {
  await plenum.kill()
  await db.drop()
})

const newId = (): string => randomBytes(9).toString('base64url')

const clients: DocumentClient[] = []
after(() => clients.forEach((client) => client.leave()))

async function open(id: string, options: InitOptions = {}): Promise<DocumentClient> {
  const client = await new DocumentClient(plenum).opened()
  clients.push(client)
  client.send(initMessage(id, options))
  await client.hears('append', 1, 30_000)
  return client
}

const binary = (bytes: Buffer): Buffer => clientFrame(bytes, { opcode: opcodes.binary })

/** A client that sends many frames in one write. */
async function flooder(id: string, options: InitOptions = {}): Promise<RawWebSocket> {
  const raw = await openRawWebSocket(plenum.port, '/socket')
  raw.connection.write(binary(initMessage(id, options)))
  await raw.reachesServer()
  return raw
}

async function figure(name: string): Promise<number> {
  const { body } = await plenum.get('/metrics')
  return Number(new RegExp(`^${name} (\\S+)`, 'm').exec(body)?.[1])
}

const limited = turnLimit(loop)
const measure = (name: string, play: () => Promise<void>, maxMs = maxTurnMs): void =>
  void test(name, async () => await limited(name, play, maxMs))

const mebibyte = 2 ** 20
/** `largest` is a message size in MiB; the server accepts 16. */
const [largest, watching, readers, stored] = isLong ? [16, 8, 10, 50] : [4, 4, 5, 16]
const maxima = Array.from({ length: watching }, (_, n) => ({
  maxFrameBytes: 64 + n * 13_000,
  version: 2 + (n % 2),
}))

suite('no turn of the event loop is long, whatever one client does', () => {
  measure(`a document of ${largest} MB is created`, async () => {
    const client = await open(newId(), { data: Buffer.alloc(largest * mebibyte - 100, 'x') })
    client.leave()
  })
  measure(`${largest} MB are appended, for watchers with any maximum`, async () => {
    const id = newId()
    const watchers = await Promise.all(maxima.map((options) => open(id, options)))
    const writer = await open(id)
    writer.send(appendMessage(0, Buffer.alloc(largest * mebibyte - 100, 'x')))
    assert.equal((await writer.hears('answer', 1, 60_000)).status, 1)
    await Promise.all(watchers.map((client) => client.hears('append', 2, 60_000)))
    for (const client of [...watchers, writer]) client.leave()
  })
  for (const [name, frames] of Object.entries({
    broadcasts: Array<Buffer>(20_000).fill(broadcastMessage('x')),
    'refused appends': Array<Buffer>(20_000).fill(appendMessage(7, 'x')),
    'refused keys': Array<Buffer>(9_000).fill(setKeyMessage({ old: 7, version: 8, name: 'k', value: 'v' })),
    keys: Array.from({ length: 9_000 }, (_, n) =>
      setKeyMessage({ stored: false, old: n, version: n + 1, name: 'k', value: String(n) }),
    ),
  }))
    measure(`a segment of ${name}`, async () => {
      const id = newId()
      const watcher = await open(id)
      const raw = await flooder(id)
      raw.connection.write(Buffer.concat(frames.map(binary)))
      await raw.reachesServer()
      await raw.connection.reset()
      watcher.leave()
    })
  measure('a segment of pings, and of continuation frames', async () => {
    const raw = await flooder(newId())
    const ping = clientFrame('', { opcode: opcodes.ping })
    raw.connection.write(Buffer.concat(Array<Buffer>(50_000).fill(ping)))
    await raw.reachesServer()
    const frames = Array<Buffer>(20_000).fill(binary(Buffer.from([0xff, 1, 0x78])))
    raw.connection.write(Buffer.concat([binary(Buffer.from([4, 1, 0, 0])), ...frames]))
    await raw.reachesServer()
    await raw.connection.reset()
  })
  measure('key values of 1 MB, for watchers with any maximum', async () => {
    const id = newId()
    const watchers = await Promise.all(maxima.map((options) => open(id, options)))
    const writer = await open(id)
    for (let n = 0; n < 3; n++) {
      const value = 'x'.repeat(mebibyte - 100)
      writer.send(setKeyMessage({ old: n, version: n + 1, name: 'k', value }))
      await Promise.all(watchers.map((client) => client.hears('keys', n + 1)))
    }
    for (const client of [...watchers, writer]) client.leave()
  })
  measure('10,000 keys: set, sent to a joining client, and removed with their connection', async () => {
    const id = newId()
    const watcher = await open(id)
    const writer = await open(id)
    for (let n = 0; n < 9_900; n++)
      writer.send(setKeyMessage({ stored: n % 2 === 0, old: 0, version: 1, name: `key ${n}`, value: 'v' }))
    await writer.hears('keyAnswer', 9_900, 30_000)
    const visitors = await Promise.all(Array.from({ length: 20 }, () => open(id)))
    for (const client of visitors) client.leave()
    writer.leave()
    await until(
      'it hears of their end',
      () => watcher.all('keys').some(({ keys }) => keys.some(({ value }) => value === '')),
      20_000,
    )
    watcher.leave()
    const again = await open(id)
    await again.hears('keys', 1, 20_000)
    again.leave()
  })
  // A few clients own many keys: Node itself takes up to 0.2 ms per reset connection, which would hide the
  // cost of keys.
  for (const [name, stay, leave, keys] of [
    ['33 clients with 300 keys each leave at the same moment', 0, 33, 300],
    ['20 clients with 495 keys each leave together; 98 stay, each with a different maximum', 98, 20, 495],
  ] as const)
    measure(
      name,
      async () => {
        const id = newId()
        const watcher = await open(id)
        const names = { set: new Set<string>(), gone: new Set<string>() }
        watcher.onHeard = (heard) => {
          if (heard.type !== 'keys') return
          for (const { name, value } of heard.keys) names[value === '' ? 'gone' : 'set'].add(name)
        }
        const others = await Promise.all(
          Array.from({ length: stay + leave }, (_, n) =>
            flooder(id, { maxFrameBytes: n < stay ? 64 + n : 0 }),
          ),
        )
        const owners = others.slice(stay)
        for (const [n, { connection }] of owners.entries())
          for (let k = 0; k < keys; k++) {
            const key = { stored: false, old: 0, version: 1, name: `${n} ${k}`, value: 'v' }
            connection.write(binary(setKeyMessage(key)))
          }
        await until('all are set', () => names.set.size === owners.length * keys, 20_000)
        await loop()
        await Promise.all(owners.map(({ connection }) => connection.reset()))
        await until('it hears of their end', () => names.gone.size === names.set.size, 20_000)
        for (const { connection } of others) void connection.reset()
        watcher.leave()
      },
      maxTurnMs / 2,
    )
  measure('the backlog behind a slow commit', async () => {
    const id = newId()
    const watcher = await open(id)
    const raw = await flooder(id)
    const lock = await holdTransaction(
      db.url,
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
  })
  measure(`a document of ${stored} MB is opened by many clients concurrently`, async () => {
    const id = newId()
    await db.sql`
      with made as (insert into plenum.document (id, length) values (${id}, ${stored * mebibyte}) returning number)
      insert into plenum.document_part
      select number, n * 1048576, decode(repeat(md5(n::text), 65536), 'hex') from made, generate_series(0, ${stored - 1}) n`
    const clients = await Promise.all(
      Array.from({ length: readers }, (_, n) => open(id, { maxFrameBytes: 64 * (n + 1) })),
    )
    for (const client of clients) client.leave()
  })
})

test('joining and leaving costs about the same for a document with 9,900 keys as for one without', async (t) => {
  const [bare, full] = [newId(), newId()]
  const stays = await Promise.all([open(bare), open(full)])
  for (let n = 0; n < 9_900; n++)
    stays[1].send(setKeyMessage({ stored: n % 2 === 0, old: 0, version: 1, name: `key ${n}`, value: 'v' }))
  await stays[1].hears('keyAnswer', 9_900, 20_000)
  /** Returns the CPU time per client, in milliseconds, for this many clients that join and leave. */
  const visits = async (id: string, count: number): Promise<number> => {
    await loop()
    for (let n = 0; n < count; n++) await (await flooder(id)).connection.reset()
    return (await loop()).cpuMs / count
  }
  await visits(bare, 30)
  await visits(full, 30)
  const costs = { bare: await visits(bare, 60), full: await visits(full, 60) }
  t.diagnostic(`${costs.bare.toFixed(2)} ms without keys, ${costs.full.toFixed(2)} ms with them`)
  assert.ok(costs.full < 3 * costs.bare, JSON.stringify(costs))
  for (const client of stays) client.leave()
})

suite('memory', () => {
  test('a long unfinished frame is counted, even when it arrives in one-byte segments', async () => {
    const raw = await flooder(newId())
    const long = binary(Buffer.concat([Buffer.from([5, 0]), Buffer.alloc(100_000)]))
    raw.connection.write(long.subarray(0, -50))
    await until('it is held', async () => (await figure('plenum_document_held_bytes')) >= 99_000)
    for (let n = 50; n > 1; n--) {
      raw.connection.write(long.subarray(-n, long.length - n + 1))
      await wait(1)
    }
    assert.ok((await figure('plenum_document_held_bytes')) <= 2 * 131_072)
    await raw.connection.reset()
    await until('nothing is held', async () => (await figure('plenum_document_held_bytes')) === 0)
  })

  test('a message in one-byte frames costs only its bytes, and is read no faster than the pace allows', async (t) => {
    const before = await figure('process_resident_memory_bytes')
    const floods = await Promise.all(
      Array.from({ length: 10 }, async () => {
        const raw = await flooder(newId())
        const more = binary(Buffer.from([0xff, 1, 0x78]))
        raw.connection.write(Buffer.concat([binary(Buffer.from([5, 1])), ...Array(100_000).fill(more)]))
        return raw
      }),
    )
    let max = before
    for (let n = 0; n < 10; n++) {
      await wait(200)
      max = Math.max(max, await figure('process_resident_memory_bytes'))
      assert.ok((await figure('plenum_document_held_bytes')) <= 10 * 131_072)
    }
    const grown = Math.round((max - before) / 2 ** 20)
    t.diagnostic(`grown by ${grown} MiB`)
    assert.ok(grown < 60, `the server has grown by ${grown} MiB`)
    for (const { connection } of floods) await connection.reset()
  })
})
