import type { TestContext } from 'node:test'
import type { Database } from './database.ts'
import type { Target } from './meeting-client.ts'
import { openServerFixture, type ServerFixture, type ServerFixtureOptions } from './server-fixture.ts'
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

  /** Starts another process at the address of one that has ended. */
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
