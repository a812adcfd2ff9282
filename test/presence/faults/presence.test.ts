import assert from 'node:assert/strict'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test, type TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { eventColumns, type PresenceEvent } from '../../../src/presence/store/store.ts'
import { isLong } from '../../support/long-form.ts'
import { type NodesFixture, openNodes } from '../../support/nodes.ts'
import { presenceFlags, presenceFolder, PresenceClient, tokenOf } from '../../support/presence-client.ts'
import { faultsOf } from '../../support/presence-faults.ts'
import { Random } from '../../support/random.ts'
import { until } from '../../support/until.ts'

const rounds = isLong ? 30 : 3

/** An application that rejects half of the calls, and records the sequence numbers that it accepted. */
async function openWebhook(t: TestContext, random: Random): Promise<{ url: string; seqs: number[] }> {
  const seqs: number[] = []
  let refusals = 0
  const server = createServer((request, response) => {
    let body = ''
    request.on('data', (part: Buffer) => (body += part.toString()))
    request.on('end', () => {
      // The server's pause doubles with each refusal in a row.
      const isTaken = random.chance(0.5) || refusals === 4
      refusals = isTaken ? 0 : refusals + 1
      if (isTaken)
        seqs.push(...(JSON.parse(body) as { events: { seq: number }[] }).events.map(({ seq }) => seq))
      response.writeHead(isTaken ? 200 : 500).end()
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.after(() => server.close())
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, seqs }
}

/** A user connects, stays for a moment, and leaves or loses the connection, repeatedly until `isOver`. */
async function restless(
  house: NodesFixture,
  user: string,
  random: Random,
  isOver: () => boolean,
): Promise<void> {
  while (!isOver()) {
    const client = new PresenceClient(house)
    client.say({ type: 'hello', token: await tokenOf(user, { client: random.pick(['a', 'b']) }) })
    await wait(random.below(1500))
    if (random.chance(0.5)) client.say({ type: 'leave' })
    else client.lose()
    await wait(random.below(1500))
  }
}

/** A user who reconnects as soon as they lose their connection. */
async function steady(house: NodesFixture, user: string, isOver: () => boolean): Promise<void> {
  while (!isOver()) {
    const client = new PresenceClient(house)
    client.say({ type: 'hello', token: await tokenOf(user) })
    while (client.closeCode === null && !isOver()) await wait(50)
    client.lose()
  }
}

test("whatever happens to nodes, each user's online and offline events alternate, and the application receives them all", async (t) => {
  const seed = Date.now() % 100_000
  const random = new Random(seed)
  const webhook = await openWebhook(t, random)
  const secret = join(await presenceFolder(), 'secret')
  await writeFile(secret, 'x'.repeat(32))
  const flags = await presenceFlags(['-presence-grace', '1', '-presence-webhook', webhook.url])
  const house = await openNodes(t, ['node', 'deno', 'node'], {
    flags: [...flags, '-presence-webhook-secret', secret],
  })
  let isOver = false
  const people = [
    steady(house, 'steady', () => isOver),
    ...Array.from({ length: 12 }, (_, n) => restless(house, `user-${n % 6}`, random, () => isOver)),
  ]
  for (let round = 0; round < rounds; round++) {
    await wait(1000 + random.below(2000))
    const node = random.pick(house.nodes)
    if (random.chance(0.5)) {
      await node.kill()
      await house.restart(node)
    } else {
      house.out.add(node)
      node.signal('SIGSTOP')
      await wait(random.below(4000))
      node.signal('SIGCONT')
      house.out.delete(node)
    }
  }
  const { sql } = house.fixture.db
  const read = () => sql<PresenceEvent[]>`select ${eventColumns(sql)} from plenum.presence_event order by seq`
  const stayed = (await read()).filter(({ user }) => user === 'steady').map(({ kind }) => kind)
  assert.deepEqual(stayed, ['userOnline', 'clientOnline'], `seed ${seed}`)
  isOver = true
  await Promise.all(people)
  await until(
    `nobody is left, seed ${seed}`,
    async () => (await sql`select from plenum.presence`).length === 0,
    40_000,
  )
  const events = await read()
  assert.deepEqual(faultsOf(events), [], `seed ${seed}`)
  assert.equal(events.filter(({ kind }) => kind.endsWith('Online')).length * 2, events.length)
  await until(`all is told, seed ${seed}`, () => new Set(webhook.seqs).size === events.length, 60_000)
  // Events may be delivered again, but none ahead of its turn.
  const firsts = webhook.seqs.filter((seq, index) => !webhook.seqs.slice(0, index).includes(seq))
  assert.deepEqual(
    firsts,
    events.map(({ seq }) => seq),
  )
})
