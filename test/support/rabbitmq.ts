import { createHash, randomBytes } from 'node:crypto'
import { spawn } from 'node:child_process'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { connect } from 'amqplib'
import { inTime } from '../../src/edge/process/in-time.ts'
import { freePort } from '../../demo/port.ts'
import { tether } from '../../src/edge/process/tether.ts'
import { type Broker, hasProgram, startBroker } from './broker.ts'
import { makeCertificate, signCertificate } from './certificate.ts'
import { until } from './until.ts'

/** The real program. The wrapper on the path switches to Debian's service user. */
const server = '/usr/lib/rabbitmq/bin/rabbitmq-server'

export const hasRabbit = hasProgram(server) && hasProgram('epmd')

export interface Rabbit extends Broker {
  /** This port authenticates by certificate instead of password. */
  readonly tlsPort: number
  /** The files of the certificate authority and of the user `fedora`. */
  readonly certificates: { ca: string; cert: string; key: string }
}

/**
 * RabbitMQ with two users: `plenum`, with the password `secret word`, and `fedora`, which presents a
 * certificate.
 */
export async function startRabbit({
  plugins = [] as readonly string[],
  settings = '',
} = {}): Promise<Rabbit> {
  const [tlsPort, names, distribution] = [await freePort(), await freePort(), await freePort()]
  // Erlang's node name service. By default Erlang would start it as a daemon that keeps running.
  const epmd = spawn('epmd', ['-port', String(names)], { stdio: 'ignore' })
  tether(epmd, 'KILL')
  let certificates = { ca: '', cert: '', key: '' }
  const broker = await startBroker({
    command: server,
    startMs: 20_000,
    async prepare({ folder, port }) {
      const own = makeCertificate(folder)
      certificates = { ca: own.cert, ...signCertificate(folder, own, 'fedora') }
      const file = (name: string): string => join(folder, name)
      await writeFile(
        file('rabbitmq.conf'),
        configOf(port, tlsPort, own, file('definitions.json')) + settings,
      )
      await writeFile(file('definitions.json'), JSON.stringify(definitions))
      await writeFile(file('plugins'), `[${['rabbitmq_auth_mechanism_ssl', ...plugins].join()}].`)
      await mkdir(file('log'))
      return {
        args: [],
        env: {
          HOME: folder,
          ERL_EPMD_PORT: String(names),
          RUNNING_UNDER_SYSTEMD: 'true',
          RABBITMQ_CONFIG_FILE: file('rabbitmq.conf'),
          RABBITMQ_CONF_ENV_FILE: '/dev/null',
          RABBITMQ_DIST_PORT: String(distribution),
          RABBITMQ_ENABLED_PLUGINS_FILE: file('plugins'),
          RABBITMQ_LOG_BASE: file('log'),
          RABBITMQ_MNESIA_BASE: file('data'),
          RABBITMQ_NODENAME: `plenum${port}@localhost`,
          // By default Erlang busy-waits when it is idle.
          RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none',
        },
      }
    },
  })
  await untilStreamReady(broker.port)
  return {
    ...broker,
    tlsPort,
    certificates,
    async restart(meanwhile) {
      await broker.restart(meanwhile)
      await untilStreamReady(broker.port)
    },
    async stop() {
      await broker.stop()
      epmd.kill('SIGKILL')
    },
  }
}

/** The broker listens before its stream can be read, and leaves a consumer that comes too early without an answer. */
async function untilStreamReady(port: number): Promise<void> {
  async function consume(): Promise<boolean> {
    const connection = await connect({
      hostname: '127.0.0.1',
      port,
      username: 'plenum',
      password: 'secret word',
    })
    connection.on('error', () => undefined)
    try {
      const channel = await connection.createChannel()
      channel.on('error', () => undefined)
      await channel.prefetch(1)
      await channel.checkQueue('log')
      await channel.consume('log', () => undefined)
      return true
    } finally {
      await connection.close()
    }
  }
  const isReady = () => inTime(consume(), 15_000, (reason) => new Error(reason)).catch(() => false)
  await until('the stream can be read', isReady, 120_000)
}

function configOf(
  port: number,
  tlsPort: number,
  { cert, key }: { cert: string; key: string },
  definitions: string,
): string {
  return `
listeners.tcp.1 = 127.0.0.1:${port}
listeners.ssl.1 = 127.0.0.1:${tlsPort}
ssl_options.cacertfile = ${cert}
ssl_options.certfile = ${cert}
ssl_options.keyfile = ${key}
ssl_options.verify = verify_peer
ssl_options.fail_if_no_peer_cert = true
auth_mechanisms.1 = PLAIN
auth_mechanisms.2 = EXTERNAL
ssl_cert_login_from = common_name
load_definitions = ${definitions}
log.console = true
log.console.level = error
log.file = false
`
}

const definitions = {
  users: [
    { name: 'plenum', password_hash: hashOf('secret word'), tags: [] },
    { name: 'fedora', password_hash: '', tags: [] },
  ],
  vhosts: [{ name: '/' }, { name: '/public' }, { name: '/public_pubsub' }],
  permissions: ['plenum', 'fedora'].flatMap((user) =>
    ['/', '/public', '/public_pubsub'].map((vhost) => ({
      user,
      vhost,
      configure: '.*',
      write: '.*',
      read: '.*',
    })),
  ),
  topic_permissions: [
    { user: 'plenum', vhost: '/public', exchange: 'amq.topic', write: '^(?!denied)', read: '.*' },
  ],
  queues: [
    { name: 'log', vhost: '/', durable: true, auto_delete: false, arguments: { 'x-queue-type': 'stream' } },
  ],
  bindings: [
    {
      source: 'amq.topic',
      vhost: '/',
      destination: 'log',
      destination_type: 'queue',
      routing_key: '#',
      arguments: {},
    },
  ],
}

/** Hashes as RabbitMQ does: four bytes of salt, then the SHA-256 of salt and password. */
function hashOf(password: string): string {
  const salt = randomBytes(4)
  return Buffer.concat([salt, createHash('sha256').update(salt).update(password).digest()]).toString('base64')
}
