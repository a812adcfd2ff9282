import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { Postgres } from './postgres.ts'
import type { Broker } from './broker.ts'
import { createCluster, createDatabase } from './database.ts'
import { dump } from './dump.ts'
import { hasNats, startNats } from './nats-server.ts'
import { hasNetworks, type Network, openNetwork } from './network.ts'
import { NodesFixture } from './nodes.ts'
import type { Random } from './random.ts'
import { openServerFixture, type ServerFixtureOptions } from './server-fixture.ts'
import { denoPermissions, type Plenum, type Runtime } from './server.ts'
import { forStandby, openStandby } from './standby.ts'
import { type Direction, openTcpProxy, type TcpProxy } from './tcp-proxy.ts'

/** A node's own network path to the other nodes or to the database. */
type Way = Pick<TcpProxy, 'port' | 'isolate' | 'heal' | 'lead'>

/** A node's runtime and network paths. `bus` is null if the database is the bus. */
type Place = {
  runtime: Runtime
  bus: Way | null
  database: Way
  /** This is null if the node uses the host's network. */
  network: Network | null
  /** The file that holds the node's clock offset in milliseconds. */
  offsetFile: string
}

const clock = fileURLToPath(new URL('clock.js', import.meta.url))
/** The flags with which each runtime loads the adjustable clock. */
const withClock = {
  node: ['--import', clock],
  deno: [
    ...denoPermissions.map((flag) => flag.replace('-env=', '-env=CLOCK_OFFSET_FILE,')),
    '--preload',
    clock,
  ],
}

/** Several nodes that can be subjected to any fault of machines, networks, databases and buses. */
export class FaultyNodes {
  readonly house: NodesFixture
  readonly #places: Place[] = []
  readonly #nats: Broker | null
  readonly #random: Random
  /** The fixture's proxy to the current database. */
  readonly #way: TcpProxy
  #postgres: Postgres

  private constructor(
    house: NodesFixture,
    {
      postgres,
      way,
      nats,
      random,
    }: { postgres: Postgres; way: TcpProxy; nats: Broker | null; random: Random },
  ) {
    this.house = house
    this.#postgres = postgres
    this.#way = way
    this.#nats = nats
    this.#random = random
  }

  get bus(): 'nats' | 'postgres' {
    return this.#nats ? 'nats' : 'postgres'
  }

  /**
   * Starts a node for each of these runtimes. Where possible, every second node gets its own network.
   * `random` chooses their bus.
   */
  static async open(
    t: TestContext,
    runtimes: readonly Runtime[],
    random: Random,
    options: ServerFixtureOptions,
  ): Promise<FaultyNodes> {
    const { postgres } = await createCluster(forStandby)
    const way = await openTcpProxy(postgres.port)
    const clusterUrl = withPort(postgres.url('postgres'), way.port)
    // Draw the choice even without NATS, so that a seed means the same on every machine.
    const nats = random.chance(0.5) && hasNats ? await startNats() : null
    const house = new NodesFixture(await openServerFixture(t, options, createDatabase({ clusterUrl })))
    const faulty = new FaultyNodes(house, { postgres, way, nats, random })
    const folder = await mkdtemp(join(tmpdir(), 'plenum-clocks-'))
    // This hook runs after the nodes have stopped.
    t.after(async () => {
      await nats?.stop()
      await way.close()
      await faulty.#postgres.remove()
      await rm(folder, { recursive: true, force: true })
    })
    for (const [number, runtime] of runtimes.entries()) {
      const network = hasNetworks && number % 2 === 0 ? await openNetwork() : null
      const open = async (port: number): Promise<Way> => {
        const proxy = await openTcpProxy(port, 0, network?.host)
        t.after(() => proxy.close())
        return network ? onCable(proxy, network) : proxy
      }
      t.after(() => network?.close())
      const place = {
        runtime,
        network,
        bus: nats && (await open(nats.port)),
        database: await open(postgres.port),
        offsetFile: join(folder, String(number)),
      }
      faulty.#places.push(place)
      const listen = network ? { listen: `${network.address}:8080` } : {}
      house.nodes.push(await house.fixture.start({ ...listen, ...faulty.#optionsOf(place) }))
    }
    return faulty
  }

  /**
   * Injects a fault at a random node, heals it within `maxMs`, and returns its description. `kind` can restrict it to
   * packet loss at a node with its own network.
   */
  async happen(maxMs: number, kind: 'anything' | 'lost packets' = 'anything'): Promise<string> {
    const random = this.#random
    const isLoss = kind === 'lost packets'
    const numbers = Array.from(this.#places.keys())
    const number = random.pick(isLoss ? numbers.filter((one) => this.#places[one]?.network) : numbers)
    const [node, place] = [this.house.nodes[number], this.#places[number]]
    if (!node || !place) throw new Error('there are no nodes')
    const milliseconds = 600 + random.below(maxMs)
    const lasts = (): Promise<void> => wait(milliseconds)
    const partitions = this.#partitions(place, lasts)
    const faults = isLoss ? partitions : { ...partitions, ...this.#faults(node, number, place, lasts) }
    const [name, fault] = random.pick(Object.entries<() => Promise<unknown>>(faults))
    await fault()
    return `${name} ${number}${place.network ? ', in a network of its own' : ''}, ${milliseconds} ms`
  }

  #partitions({ bus, database }: Place, lasts: () => Promise<void>) {
    const without = async (ways: readonly Way[], direction: Direction): Promise<void> => {
      for (const way of ways) way.isolate(direction)
      await lasts()
      for (const way of ways) way.heal()
    }
    return {
      ...(bus && {
        deaf: () => without([bus], 'answers'),
        mute: () => without([bus], 'questions'),
        'without the others': () => without([bus], 'both'),
        alone: () => without([bus, database], 'both'),
      }),
      'mute to the database': () => without([database], 'questions'),
      'deaf to the database': () => without([database], 'answers'),
      'without the database': () => without([database], 'both'),
    }
  }

  #faults(node: Plenum, number: number, { offsetFile }: Place, lasts: () => Promise<void>) {
    const nats = this.#nats
    return {
      kill: () => this.#replace(number, () => node.kill()),
      drain: () => this.#replace(number, () => node.stop()),
      halt: async () => {
        node.signal('SIGSTOP')
        await lasts()
        node.signal('SIGCONT')
      },
      // The clock stays wrong until it is set again or the node is replaced.
      'another time': async () => {
        await writeFile(offsetFile, String((this.#random.fraction() - 0.5) * 48 * 3_600_000))
        node.signal('SIGUSR2')
        await lasts()
      },
      ...(nats && { 'end of the bus': () => nats.restart() }),
      'end of the database': async () => {
        await this.#postgres.stop('immediate')
        await this.#postgres.start()
      },
      failover: () => this.#failOver(),
      dump: () => dump(this.#postgres.url(new URL(this.house.fixture.db.url).pathname.slice(1)), lasts),
    }
  }

  /** Crashes the database, and replaces it with a standby that has every acknowledged write. */
  async #failOver(): Promise<void> {
    const former = this.#postgres
    this.#postgres = await openStandby(former, { synchronous: true })
    await former.stop('immediate')
    await this.#postgres.exec('postgres', 'select pg_promote()')
    for (const way of [this.#way, ...this.#places.map(({ database }) => database)])
      way.lead(this.#postgres.port)
    await former.remove()
  }

  /** Replaces a node. The load balancer skips it while it is down. */
  async #replace(number: number, end: () => Promise<unknown>): Promise<void> {
    const { house } = this
    const [node, place] = [house.nodes[number], this.#places[number]]
    if (!node || !place) return
    house.out.add(node)
    await end()
    await house.restart(node, this.#optionsOf(place))
    house.out.delete(node)
  }

  #optionsOf({ runtime, bus, database, network, offsetFile }: Place): ServerFixtureOptions {
    const host = network?.host ?? '127.0.0.1'
    const place = bus ? `nats://plenum:secret%20word@${host}:${bus.port}` : 'postgres'
    return {
      runtime,
      database: withPort(this.house.fixture.db.url, database.port, host),
      flags: ['-rate', '0', '-bus', place],
      env: { CLOCK_OFFSET_FILE: offsetFile },
      runtimeFlags: withClock[runtime],
      ...(network ? { namespace: network.namespace } : {}),
    }
  }
}

function withPort(address: string, port: number, host = '127.0.0.1'): string {
  const url = new URL(address)
  url.hostname = host
  url.port = String(port)
  return url.href
}

/** The path to a proxy from another network. Faults on it drop packets instead of connections. */
function onCable(proxy: TcpProxy, network: Network): Way {
  const { port } = proxy
  return {
    port,
    lead: (target) => proxy.lead(target),
    isolate: (direction) => network.lose(port, direction),
    heal: () => network.heal(port),
  }
}
