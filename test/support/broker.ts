import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../demo/port.ts'
import { tether } from '../../src/edge/process/tether.ts'
import { makeCertificate } from './certificate.ts'
import { until } from './until.ts'

/** A message broker for a test, with its own port and folder. */
export interface Broker {
  readonly port: number
  readonly pid: number
  readonly folder: string
  /** Kills the broker, and restarts it from its data on disk once `meanwhile` has finished. */
  restart(meanwhile?: () => Promise<void>): Promise<void>
  stop(): Promise<void>
}

/** A broker that also serves TLS on a separate port, with a self-signed certificate in the file `ca`. */
export type SecureBroker = Broker & Readonly<{ tlsPort: number; ca: string }>

/** How a broker is started. */
export type BrokerProgram = {
  command: string
  /** Writes the broker's files, and returns its arguments. */
  prepare: (place: {
    folder: string
    port: number
  }) => Promise<{ args: string[]; env?: Record<string, string> }>
  /** Further ports that it listens on. A broker opens its ports one after another, so the start waits for each. */
  otherPorts?: number[]
  /** How long the broker takes to start listening on a quiet machine, in milliseconds. */
  startMs?: number
}

/** Whether a program is installed. If not, its tests must be skipped. */
export const hasProgram = (command: string): boolean =>
  spawnSync('/bin/sh', ['-c', `command -v ${command}`]).status === 0

export async function startBroker({
  command,
  prepare,
  otherPorts = [],
  startMs = 5000,
}: BrokerProgram): Promise<Broker> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-broker-'))
  const port = await freePort()
  const { args, env } = await prepare({ folder, port })
  let child: ChildProcess
  const start = async (): Promise<void> => {
    child = spawn(command, args, {
      stdio: ['ignore', 'pipe', 'pipe'],
      cwd: folder,
      env: { ...process.env, ...env },
    })
    tether(child, 'KILL')
    let said = ''
    for (const output of [child.stdout, child.stderr])
      output?.on('data', (data: Buffer) => (said = (said + data.toString()).slice(-4000)))
    const starting = child
    await until(
      `${command} listens`,
      async () => {
        if (starting.exitCode !== null) throw new Error(`${command} ended: ${said}`)
        return (await Promise.all([port, ...otherPorts].map(isListening))).every(Boolean)
      },
      startMs,
    )
  }
  const kill = async (): Promise<void> => {
    const exited = once(child, 'exit')
    child.kill('SIGKILL')
    await exited
  }
  await start()
  return {
    port,
    get pid() {
      return child.pid ?? -1
    },
    folder,
    async restart(meanwhile) {
      await kill()
      try {
        await meanwhile?.()
      } finally {
        await start()
      }
    },
    async stop() {
      await kill()
      await rm(folder, { recursive: true, force: true, maxRetries: 5 })
    },
  }
}

/** Starts a broker whose `prepare` also receives a second port, and the certificate files for it. */
export async function startSecureBroker(
  command: string,
  prepare: (place: {
    folder: string
    port: number
    tlsPort: number
    cert: string
    key: string
  }) => ReturnType<BrokerProgram['prepare']>,
): Promise<SecureBroker> {
  const tlsPort = await freePort()
  let ca = ''
  const broker = await startBroker({
    command,
    otherPorts: [tlsPort],
    prepare(place) {
      const files = makeCertificate(place.folder, 'ec')
      ca = files.cert
      return prepare({ ...place, tlsPort, ...files })
    },
  })
  return Object.assign(broker, { tlsPort, ca })
}

/** Whether something accepts connections on a local port. */
export async function isListening(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1')
  try {
    await once(socket, 'connect')
    return true
  } catch {
    return false
  } finally {
    socket.destroy()
  }
}
