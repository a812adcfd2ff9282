import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { connect } from '@nats-io/transport-node'
import postgres from 'postgres'
import { WebSocketServer } from 'ws'
import { textFrames } from '../src/edge/sockets/frame.ts'
import { seal, unseal } from '../src/hub/nodes/seal.ts'
import { gatherMs } from '../src/hub/nodes/timing.ts'

// A minimal node for one meeting: one INSERT for all waiting lines, and one write per socket. It has no
// rules, fence or takeover, so it shows the inherent cost of going through another node on this machine. It
// prints its port.

/** The argument, as JSON. A `follower` sends its lines to the `owner`; without `nats` (a port) an owner is alone. */
export type RelayFloor = Readonly<{
  role: 'owner' | 'follower'
  database: string
  meeting: number
  sender: number
  nats: number | null
}>

type Said = readonly [ids: readonly number[], texts: readonly string[]]

const { role, database, meeting, sender, nats } = JSON.parse(process.argv[2] ?? '') as RelayFloor
const sql = postgres(database, { max: 1 })
const bus =
  nats === null ? null : await connect({ servers: `127.0.0.1:${nats}`, user: 'plenum', pass: 'secret word' })
const key = Buffer.alloc(32)
const maxLines = 500
const sockets = new Set<Socket>()
const waiting: string[] = []
let isBusy = false

const publish = (subject: string, value: unknown): void =>
  bus?.publish(subject, seal(key, subject, JSON.stringify(value)))

function subscribe(subject: string, heard: (value: unknown) => void): void {
  bus?.subscribe(subject, {
    callback: (_error, message) => heard(JSON.parse(unseal(key, subject, message.string()) ?? '')),
  })
}

function tell([ids, texts]: Said): void {
  const header = '"time":"12:00:00","date":"2000-01-01","from":1000,"fromname":"Member 1000","color":"3"'
  const frames = textFrames(
    ids.map(
      (id, n) => `{"type":"message","data":{"id":${id},${header},"message":${JSON.stringify(texts[n])}}}`,
    ),
  )
  for (const socket of sockets) socket.write(frames)
}

async function commit(): Promise<void> {
  while (waiting.length > 0) {
    const texts = waiting.splice(0, maxLines)
    const rows = await sql<{ id: number }[]>`
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select now() + n * interval '1 microsecond', message, ${meeting}::bigint, ${sender}::bigint
      from unnest(${texts}::text[]) with ordinality line(message, n)
      returning id`
    const said: Said = [rows.map(({ id }) => id), texts]
    // Let the next commit go out first.
    setImmediate(() => {
      publish('said', said)
      tell(said)
    })
  }
  isBusy = false
}

function forward(): void {
  isBusy = false
  publish('say', waiting.splice(0))
}

function take(texts: readonly string[]): void {
  waiting.push(...texts)
  if (isBusy) return
  isBusy = true
  if (role === 'follower') setTimeout(forward, gatherMs)
  else setImmediate(() => void commit())
}

if (role === 'owner') subscribe('say', (texts) => take(texts as string[]))
else subscribe('said', (said) => tell(said as Said))
await Promise.all([sql`select`, bus?.flush()])

const server = createServer()
new WebSocketServer({ server }).on('connection', (client, { socket }) => {
  sockets.add(socket)
  client.on('error', () => undefined)
  client.on('message', (data: Buffer) => take([(JSON.parse(data.toString()) as { message: string }).message]))
})
server.listen(0, '127.0.0.1')
await once(server, 'listening')
console.log((server.address() as AddressInfo).port)
