import type { TestContext } from 'node:test'
import type { Database } from './database.ts'
import type { Target } from './meeting-client.ts'
import { createMeetingFixture, settle } from './meeting-fixture.ts'
import {
  assertShows,
  openServerFixture,
  type ServerFixture,
  type ServerFixtureOptions,
} from './server-fixture.ts'
import type { Plenum, Runtime } from './server.ts'

/** Several nodes on one database, with a simulated load balancer in front of them. */
export class NodesFixture implements Target {
  readonly fixture: ServerFixture
  readonly nodes: Plenum[] = []
  /** The nodes that the load balancer skips. */
  readonly out = new Set<Plenum>()
  #count = 0

  constructor(fixture: ServerFixture) {
    this.fixture = fixture
  }

  socketUrl(path: string): string {
    const up = this.nodes.filter((node) => !node.hasExited && !this.out.has(node))
    const node = up[this.#count++ % up.length] ?? this.nodes[0]
    return node?.socketUrl(path) ?? ''
  }

  /** Starts a new process at the address of one that has exited. */
  async restart(node: Plenum, options: ServerFixtureOptions = {}): Promise<Plenum> {
    const next = await this.fixture.restart(node, options)
    this.nodes[this.nodes.indexOf(node)] = next
    return next
  }
}

/** Starts a node for each runtime, connected by `bus`. */
export async function openNodes(
  t: TestContext,
  runtimes: readonly Runtime[],
  { bus = 'postgres', db, ...options }: ServerFixtureOptions & { bus?: string; db?: Promise<Database> } = {},
): Promise<NodesFixture> {
  const flags = ['-rate', '0', '-bus', bus, ...(options.flags ?? [])]
  const house = new NodesFixture(await openServerFixture(t, { ...options, flags }, db))
  for (const runtime of runtimes) house.nodes.push(await house.fixture.start({ runtime }))
  return house
}

/**
 * Asserts that two members of a new meeting, on consecutive nodes, receive each other's lines and nobody
 * else's.
 */
export async function talkAcross(house: NodesFixture): Promise<void> {
  const meeting = await createMeetingFixture(house.fixture.db.sql, house, 2)
  const [first, second] = await meeting.joinAll(0, 1)
  await settle(first, second)
  await settle(second, first)
  for (const member of [first, second]) assertShows(member.lines(), await meeting.record())
}
