import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { MessageChannel } from 'node:worker_threads'
import type { ISql, Sql } from 'postgres'
import { createDatabase } from '../../../test/support/database.ts'
import { Channel } from '../../edge/threads/channel.ts'
import { isRefused } from '../failure.ts'
import { readLongText, sendLongText } from '../long-text.ts'
import { borrowerOffer, borrowSql } from './borrower.ts'
import { chooseThread } from './choice.ts'
import { lend, lenderOffer } from './lender.ts'
import type { ServerOffer, ThreadOffer } from './protocol.ts'

const db = await createDatabase()
const { port1, port2 } = new MessageChannel()
const channel = new Channel<ThreadOffer>(port1, lenderOffer)
const server = new Channel<ServerOffer>(port2, borrowerOffer)
after(() => port1.close())
after(() => db.drop())

const borrowing = <Result>(work: (sql: Sql) => Promise<Result>): Promise<Result> =>
  lend({ sql: db.sql, channel }, async (loan) => await work(borrowSql(server, loan) as Sql))

test('a borrowed connection gives the rows that the driver gives', async () => {
  const read = (sql: ISql) => sql`
    select ${sql('n')}, n::bigint big, n / 7.0 fraction, n % 2 = 0 even, null nothing, '' empty, ${new Date(5)}::timestamptz "at",
      ${Buffer.from([0, 92, 255])}::bytea bytes, ${['Å', 'a,"b']}::text[] texts, array[n, 2] numbers, words,
      jsonb_build_object('words', words) "json", 'null'::json "null"
    from generate_series(1, 1000) n, repeat('Å😀', n) words
    where n not in ${sql([1, 2])} ${[sql`and n <> ${3}`, sql`and ${sql.unsafe('n <> 4')}`] as never} order by n`
  const rows = await borrowing(read)
  assert.deepEqual([...rows], [...(await read(db.sql))])
  assert.equal(rows.count, 996)
  assert.deepEqual([...(await borrowing(read))], [...rows], 'once the statement is prepared')
})

test('transactions and savepoints roll back, errors keep their kind, and a loan ends with its work', async () => {
  await db.sql`create table lent (n int primary key)`
  const ended = await borrowing(async (sql) => {
    const storeTwice = async (tx: ISql): Promise<void> => {
      await tx`insert into lent values (1)`
      await tx`insert into lent values (1)`
    }
    await assert.rejects(sql.begin(storeTwice), isRefused)
    await sql.begin(async (tx) => {
      await assert.rejects(tx.savepoint(storeTwice), { code: '23505' })
      await tx`insert into lent values (2)`
    })
    return sql
  })
  await assert.rejects(async () => await ended`delete from lent`, /after the end of its work/)
  assert.deepEqual([...(await db.sql`select n from lent`)], [{ n: 2 }])
})

test('the statements that a transaction returns in an array are run, as by the driver', async () => {
  await db.sql`create table listed (n int primary key)`
  const store = (tx: ISql, n: number) => tx`insert into listed values (${n}) returning n`
  const returned = await borrowing(async (sql) => {
    await assert.rejects(
      sql.begin((tx) => [store(tx, 0), store(tx, 0)]),
      isRefused,
    )
    await sql.begin(async (tx): Promise<unknown> => await tx.savepoint((inner) => [store(inner, 1)]))
    assert.equal(await store(sql, 1).catch(({ code }) => code), '23505')
    return await sql.begin((tx) => [store(tx, 2), store(tx, 3)])
  })
  assert.deepEqual(returned, [[{ n: 2 }], [{ n: 3 }]])
  assert.deepEqual([...(await db.sql`select n from listed order by n`)], [{ n: 1 }, { n: 2 }, { n: 3 }])
})

test('a long text comes back whole, wherever its pieces end', async () => {
  for (const text of ['', '😀'.repeat(2 ** 19), `Å${'😀'.repeat(2 ** 19)}`]) {
    const back = await borrowing((sql) =>
      sql.begin(async (tx) => await readLongText(tx, tx`select ${(await sendLongText(tx, text)).whole}`)),
    )
    assert.ok(back.toString() === text, `a text of ${text.length}`)
  }
  assert.equal(await readLongText(db.sql, db.sql`select 'a' where false`), null)
})

test("a job joins its meeting's thread, and avoids another meeting's long job", () => {
  const threads = [[1, 2], [3]].map((meetings, n) => ({
    jobs: new Set(meetings.map((meeting) => ({ meeting, begunAt: n * 5000 }))),
  }))
  const chosen = (meeting: number, begunAt: number): number =>
    threads.indexOf(chooseThread(threads, { meeting, begunAt }))
  assert.deepEqual([chosen(9, 10), chosen(9, 5010), chosen(1, 5010), chosen(9, 60_000)], [0, 1, 0, 1])
})
