import assert from 'node:assert/strict'
import { test } from 'node:test'
import { purgeClaims, roomOf } from '../../src/document/store/claims.ts'
import type { StatusReport } from '../../src/page/client/status/report.ts'
import { ask } from '../support/assembly.ts'
import { appendMessage, DocumentClient, initMessage } from '../support/document-client.ts'
import { join } from '../support/meeting-client.ts'
import { createMeetingFixture, settle, shown } from '../support/meeting-fixture.ts'
import { openNodes } from '../support/nodes.ts'
import { refuseWrites } from '../support/refused-writes.ts'
import { assertShows } from '../support/server-fixture.ts'
import type { Plenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const v1 = { protocols: ['plenum.v1'] }

async function hears(node: Plenum, count: number): Promise<void> {
  const heard = async (): Promise<number> => {
    const { nodes }: StatusReport = JSON.parse((await node.get('/status.json')).body)
    return nodes.filter(({ isHeard }) => isHeard).length
  }
  await until(`${count} nodes are heard`, async () => (await heard()) === count, 20_000)
}

async function openDocument(node: Plenum, id: string, offset = 0): Promise<DocumentClient> {
  const client = await new DocumentClient(node).opened()
  client.send(initMessage(id, { offset }))
  await client.hears('append', 1, 20_000)
  return client
}

const textOf = (client: DocumentClient): string =>
  Buffer.concat(client.all('append').map(({ data }) => data)).toString()

/** Appends each letter by a commit of its own. */
async function appendLetters(writer: DocumentClient, text: string): Promise<void> {
  for (const letter of text) {
    const written = writer.all('answer').length
    writer.send(appendMessage(written, letter))
    assert.equal((await writer.hears('answer', written + 1)).status, 1)
  }
}

test('a room’s only follower stands still, and misses nothing although another node attaches', async (t) => {
  const house = await openNodes(t, ['node', 'node', 'node'], { grace: 3600, flags: ['-document'] })
  const { sql } = house.fixture.db
  const [a, b, c] = house.nodes

  async function whileDropped(work: () => Promise<void>): Promise<void> {
    await hears(a, 3)
    b.signal('SIGSTOP')
    try {
      await hears(a, 2)
      await work()
    } finally {
      b.signal('SIGCONT')
    }
  }

  /** `interrupt` gets the client at a, and returns the one that writes and the node that attaches. */
  async function playDocument(
    id: string,
    interrupt: (first: DocumentClient) => Promise<{ writer: DocumentClient; attaching: Plenum }>,
  ): Promise<void> {
    // These are enough commits for a new stream to reach the number that b expects.
    const later = 'later '.repeat(8)
    const first = await openDocument(a, id)
    const reader = await openDocument(b, id)
    await whileDropped(async () => {
      const { writer, attaching } = await interrupt(first)
      await appendLetters(writer, 'unheard ')
      await openDocument(attaching, id)
      await appendLetters(writer, later)
    })
    await reader.ended(30_000)
    const resumed = await openDocument(b, id, textOf(reader).length)
    assert.equal(textOf(reader) + textOf(resumed), `unheard ${later}`)
  }

  await t.test('in a document whose claim is purged, so that its next owner has the same term', () =>
    playDocument('purged', async (first) => {
      first.leave()
      await until('the claim is purged', async () => {
        await purgeClaims(sql)
        return (await sql`select from plenum.room where name = ${roomOf('purged')}`).count === 0
      })
      return { writer: await openDocument(c, 'purged'), attaching: a }
    }),
  )

  await t.test('in a document that stays open', () =>
    playDocument('open', async (writer) => ({ writer, attaching: c })),
  )

  await t.test('in a document that its owner fails to release, and opens again', () =>
    playDocument('kept', async (first) => {
      // A sequence counts also in a transaction that fails.
      await sql`create sequence releases`
      const isRelease = `new.name = '${roomOf('kept')}' and new.node = 0 and nextval('public.releases') > 0`
      await refuseWrites(sql, 'update on plenum.room', isRelease)
      first.leave()
      await until(
        'the release fails',
        async () => (await sql`select from releases where is_called`).count > 0,
      )
      return { writer: await openDocument(a, 'kept'), attaching: c }
    }),
  )

  await t.test('in a meeting, where members of all nodes vote meanwhile', async () => {
    const meeting = await createMeetingFixture(sql, house, 5, { allowrejoin: true })
    async function joinAt(node: Plenum, index: number, options = {}) {
      const member = await join(node, meeting.id, meeting.key(index), options)
      await member.next('messages')
      return member
    }
    const vote = (answer: number) => ({ type: 'vote', question: 'Tea?', vote: answer })
    const chair = await joinAt(a, 0, v1)
    const atB = [await joinAt(b, 1), await joinAt(b, 2, v1)]
    const neighbour = await joinAt(a, 3, v1)
    await joinAt(a, 4)
    const poll = { type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 60 }
    for (const command of [{ type: 'open' }, poll]) assert.equal(await ask(chair, command), 'done')
    for (const member of atB) await shown(member)

    await whileDropped(async () => {
      for (const member of atB) member.send(vote(0))
      assert.equal(await ask(neighbour, vote(1)), 'done')
      await settle(chair)
      assert.equal(await ask(await joinAt(c, 4, v1), vote(1)), 'done')
    })

    for (const member of atB) await settle(member)
    assert.equal(await ask(chair, vote(0)), 'done')
    for (const member of [chair, atB[1]]) assert.deepEqual((await member.next('pollend')).data.tally, [3, 2])
    await settle(chair, ...atB)
    for (const member of [chair, ...atB]) assertShows(member.lines(), await meeting.record())
  })
})
