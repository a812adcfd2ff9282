import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { freePort } from '../../demo/port.ts'
import { tether } from '../../src/edge/process/tether.ts'
import { isListening } from './broker.ts'
import { makeCertificate } from './certificate.ts'
import { until } from './until.ts'

const isHere = (program: string, argument: string): boolean => spawnSync(program, [argument]).status === 0

/** The reason to skip the tests of deploy/haproxy.cfg and deploy/stunnel.conf, or false. */
export const noHaproxy =
  !(isHere('haproxy', '-v') && isHere('stunnel4', '-version')) &&
  'there is no haproxy with stunnel here (packages haproxy and stunnel4 of Debian)'

/** A real haproxy running deploy/haproxy.cfg, behind a stunnel running deploy/stunnel.conf. */
export interface Haproxy {
  /** Both ports use TLS. */
  readonly port: number
  readonly stunnelPort: number
  readonly certificate: Buffer
  /** Returns the log, which has a line for each finished connection. */
  log(): string
  /** Reloads with a new list of nodes, like `systemctl reload haproxy`. Resolves when the new process serves. */
  reload(nodes: readonly string[]): Promise<void>
  stop(): Promise<void>
}

/** `nodes` are the backend addresses. `change` edits the configuration, to shorten timeouts. */
export async function startHaproxy(
  nodes: readonly string[],
  change: (config: string) => string = (config) => config,
): Promise<Haproxy> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-haproxy-'))
  const [port, innerPort, stunnelPort] = [await freePort(), await freePort(), await freePort()]
  const { cert, key } = makeCertificate(folder, 'ec')
  const certificate = await readFile(cert)
  const pem = join(folder, 'topics.pem')
  await writeFile(pem, Buffer.concat([certificate, await readFile(key)]))

  const write = async (
    file: string,
    replacements: readonly (readonly [RegExp, string])[],
  ): Promise<string> => {
    let text = await readFile(fileURLToPath(new URL(`../../deploy/${file}`, import.meta.url)), 'utf8')
    for (const [pattern, by] of replacements) {
      if (text.search(pattern) === -1) throw new Error(`deploy/${file} has no ${String(pattern)}`)
      text = text.replace(pattern, by)
    }
    await writeFile(join(folder, file), file === 'haproxy.cfg' ? change(text) : text)
    return join(folder, file)
  }
  const writeHaproxy = (nodes: readonly string[]): Promise<string> =>
    write('haproxy.cfg', [
      [/log \/dev\/log local0/, 'log stdout format raw local0'],
      // The user running the tests may not be allowed to switch users or to open so many descriptors.
      [/^ +(user|group) haproxy\n/gm, ''],
      [/maxconn 32768/, 'maxconn 500'],
      [/\/run\/haproxy\/admin\.sock/, join(folder, 'admin.sock')],
      [/\/etc\/haproxy\/topics\.pem/, pem],
      [/bind :9939/, `bind 127.0.0.1:${port}`],
      [/bind 127\.0\.0\.1:9938/, `bind 127.0.0.1:${innerPort}`],
      [/^ +server node.*\n(?:.*\n)*/m, nodes.map((address, n) => `  server node${n} ${address}\n`).join('')],
    ])
  const stunnelConfig = await write('stunnel.conf', [
    [/^setuid.*\nsetgid.*\n/m, ''],
    [/:::9939/, `127.0.0.1:${stunnelPort}`],
    [/127\.0\.0\.1:9938/, `127.0.0.1:${innerPort}`],
    [/\/etc\/stunnel\/topics\.pem/, pem],
  ])

  const config = await writeHaproxy(nodes)
  const haproxy = launch('haproxy', ['-W', '-f', config])
  const stunnel = launch('stunnel4', [stunnelConfig])
  const isLoaded = (times: number) => (): boolean => haproxy.said().split('Loading success').length > times
  await until('haproxy runs', isLoaded(1))
  await until('stunnel runs', () => isListening(stunnelPort))
  let loaded = 1
  return {
    port,
    stunnelPort,
    certificate,
    log: () => haproxy.said(),
    async reload(nodes) {
      await writeHaproxy(nodes)
      loaded++
      await until('haproxy has read its nodes', async () => {
        // haproxy misses a signal that arrives during the previous reload.
        haproxy.signal('SIGUSR2')
        await wait(500)
        return isLoaded(loaded)()
      })
    },
    async stop() {
      await Promise.all([haproxy.stop(), stunnel.stop()])
      await rm(folder, { recursive: true, force: true })
    },
  }
}

function launch(program: string, args: readonly string[]) {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] })
  let said = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (said += String(data)))
  tether(child, 'TERM')
  return {
    said(): string {
      if (child.exitCode !== null) throw new Error(`${program} has ended: ${said}`)
      return said
    },
    signal: (name: NodeJS.Signals) => child.kill(name),
    async stop() {
      child.kill('SIGTERM')
      await Promise.race([once(child, 'exit'), wait(3000)])
      child.kill('SIGKILL')
    },
  }
}
