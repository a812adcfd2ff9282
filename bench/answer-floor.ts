import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import postgres from 'postgres'

// A minimal server for a member's answers: it looks up the key in the address, and commits the body as one row. Its
// argument is the database, and it prints its port.

const sql = postgres(process.argv[2] ?? '', { max: 2 })
await sql`create table floor_answers (meeting_id bigint, member_id bigint, answers jsonb, primary key (meeting_id, member_id))`

/** Returns the status. */
async function storeAnswers(request: IncomingMessage): Promise<number> {
  const [, , meeting = '', key = ''] = request.url?.split('/') ?? []
  const [owner] = await sql<{ id: number }[]>`
    select member_id id from membership_membermeetingkey where meeting_id = ${meeting} and key = ${key}`
  if (!owner) return 404
  await sql`insert into floor_answers values (${meeting}, ${owner.id}, ${JSON.stringify(await json(request))}::text::jsonb)`
  return 200
}

const server = createServer((request, response) => {
  void storeAnswers(request).then((status) => response.writeHead(status).end('{}'))
})
server.listen(0, '127.0.0.1')
await once(server, 'listening')
console.log((server.address() as AddressInfo).port)
