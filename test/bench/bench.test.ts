import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, suite, test } from 'node:test'
import { WebSocketServer } from 'ws'
import { Client, stampedText } from '../../bench/client.ts'
import { rivalAt, startPeer } from '../../bench/rival.ts'
import { Histogram } from '../../src/edge/metrics/histogram.ts'
import { until } from '../support/until.ts'

const folder = await mkdtemp(join(tmpdir(), 'plenum-rival-'))
const logFile = join(folder, 'log')

async function program(name: string, code: string, mode = 0o755): Promise<string> {
  const path = join(folder, name)
  await writeFile(path, `#!${process.execPath}\n${code}`, { mode })
  return path
}

suite('the benchmarks beside another server', () => {
  after(() => rm(folder, { recursive: true }))

  test('--against takes a built checkout or a program, and says why anything else will not do', async () => {
    const checkout = join(folder, 'checkout')
    assert.throws(() => rivalAt(checkout), /checkout does not exist/)
    await mkdir(join(checkout, 'dist'), { recursive: true })
    assert.throws(() => rivalAt(checkout), /has no dist\/plenum.js/)
    const bundle = await program('checkout/dist/plenum.js', '', 0o644)
    assert.deepEqual(rivalAt(checkout), { name: 'other build', bundle })
    assert.throws(() => rivalAt(bundle), /is not executable/)
    const peer = await program('server', '')
    assert.deepEqual(rivalAt(peer), { name: 'server', peer })
  })

  test('a peer gets the flags of pgeu-meetingserver, and one that ends instead is reported', async () => {
    const listens = `console.log(process.argv.slice(2).join(' '))
      require('node:net').createServer().listen(process.argv.at(-1).split(':')[1], '127.0.0.1')`
    const server = await startPeer(await program('listens.cjs', listens), 'postgres:///site', logFile)
    await server.stop()
    assert.equal(
      await readFile(logFile, 'utf8'),
      `-origin http://localhost -dburl postgres:///site -listen 127.0.0.1:${server.port}\n`,
    )
    await assert.rejects(startPeer(await program('ends.cjs', ''), '', logFile), /ended before it listened/)
  })

  test('the client counts lines that come in fragments, or with a newline after them', async (t) => {
    const server = new WebSocketServer({ port: 0, host: '127.0.0.1' })
    t.after(() => server.close())
    await once(server, 'listening')
    server.on('connection', (socket) => {
      socket.send('{"type":"messages","data":[{"id":11},{"id":1', { fin: false })
      socket.send('2},{"id":13}]}\n', { fin: false })
      socket.send('')
      socket.send(`{"type":"message","data":{"id":14,"message":"${stampedText(7, 60)}"}}\n`)
    })
    const returned = t.mock.fn()
    const client = new Client(
      { index: 7, path: '/', room: 0, first: 0, historyEnd: 13, target: { port: server.address().port } },
      { latencies: new Histogram(), joined() {}, gone() {}, returned },
    )
    t.after(() => client.close())
    client.connect()
    await until('the last line has come', () => client.cursor === 14)
    assert.deepEqual([client.isJoined, client.count, client.sum, client.repeated], [true, 4, 50, 0])
    assert.equal(returned.mock.callCount(), 1)
  })
})
