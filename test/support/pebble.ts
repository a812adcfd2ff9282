import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer, request } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { freePort } from '../../demo/port.ts'
import { hasProgram, startBroker } from './broker.ts'
import { makeCertificate } from './certificate.ts'
import { fetchFrom } from './server.ts'

export const noPebble = !hasProgram('pebble') && 'no pebble here'

export type Asked = { path: string; payload: Record<string, unknown> }
export type Reply = { status: number; headers?: Record<string, string>; json: unknown }

/**
 * A certificate authority on loopback: pebble with its mock DNS, in which every name is 127.0.0.1. In front of it
 * stands a mock that adds ARI, which this pebble lacks, and that can hold or answer any request.
 */
export async function openAuthority(
  t: { after: (end: () => Promise<void>) => void },
  lifetimeSeconds = 86_400,
) {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-acme-'))
  // Deno refuses a server whose own certificate is that of an authority.
  const own = makeCertificate(folder, 'ec', ['basicConstraints=critical,CA:FALSE'])
  const [cert, key] = [await readFile(own.cert), await readFile(own.key)]
  const [dnsPort, httpPort, management, port] = [
    await freePort(),
    await freePort(),
    await freePort(),
    await freePort(),
  ]
  const dns = await startBroker({
    command: 'pebble-challtestsrv',
    prepare: async ({ port }) => ({
      args: [
        ...['-management', `127.0.0.1:${port}`, '-dns01', `127.0.0.1:${dnsPort}`],
        ...['-http01=', '-https01=', '-tlsalpn01=', '-defaultIPv6='],
      ],
    }),
  })
  const pebble = await startBroker({
    command: 'pebble',
    async prepare({ folder, port }) {
      const settings = {
        listenAddress: `127.0.0.1:${port}`,
        managementListenAddress: `127.0.0.1:${management}`,
        ...{ certificate: own.cert, privateKey: own.key, httpPort },
        certificateValidityPeriod: lifetimeSeconds,
      }
      await writeFile(join(folder, 'pebble.json'), JSON.stringify({ pebble: settings }))
      return {
        args: ['-config', 'pebble.json', '-dnsserver', `127.0.0.1:${dnsPort}`],
        env: { PEBBLE_VA_NOSLEEP: '1', PEBBLE_AUTHZREUSE: '0' },
      }
    },
    startMs: 30_000,
  })

  const authority = {
    /** Every server of a test must be given these: without -acme it would call the real authority. */
    flags: (domain: string, httpListen = `127.0.0.1:${httpPort}`) => [
      ...['-domain', domain, '-acme', `https://127.0.0.1:${port}/dir`, '-httplisten', httpListen],
    ],
    env: { NODE_EXTRA_CA_CERTS: own.cert, DENO_CERT: own.cert },
    /** The port at which pebble checks a name. */
    httpPort,
    asked: [] as Asked[],
    /** May answer a request in place of pebble, or hold it. */
    intercept: (_asked: Asked): Reply | void | Promise<Reply | void> => undefined,
    /** The root of the certificates that it issues. */
    root: async () => (await fetchFrom(`127.0.0.1:${management}`, '/roots/0', {}, cert)).body,
    async tellDns(order: 'add-a' | 'set-servfail', what: object) {
      await fetch(`http://127.0.0.1:${dns.port}/${order}`, { method: 'POST', body: JSON.stringify(what) })
    },
  }

  async function answer(incoming, outgoing) {
    const { url: path, method, headers } = incoming
    const body = await buffer(incoming)
    const payload = body.length > 0 && Buffer.from(JSON.parse(String(body)).payload, 'base64url').toString()
    const asked = { path, payload: payload ? JSON.parse(payload) : {} }
    authority.asked.push(asked)
    const reply = await authority.intercept(asked)
    if (reply) return outgoing.writeHead(reply.status, reply.headers).end(JSON.stringify(reply.json))
    const to = { host: '127.0.0.1', port: pebble.port, ca: cert, servername: 'localhost', agent: false }
    const [answered] = await once(request({ ...to, path, method, headers }).end(body), 'response')
    const bytes = await buffer(answered)
    if (path !== '/dir') return outgoing.writeHead(answered.statusCode, answered.headers).end(bytes)
    outgoing.end(
      JSON.stringify({ ...JSON.parse(String(bytes)), renewalInfo: `https://127.0.0.1:${port}/ari` }),
    )
  }
  const front = createServer({ cert, key }, (incoming, outgoing) => {
    answer(incoming, outgoing).catch(() => outgoing.destroy())
  })
  await once(front.listen(port, '127.0.0.1'), 'listening')
  t.after(async () => {
    front.close()
    front.closeAllConnections()
    await Promise.all([pebble.stop(), dns.stop()])
    await rm(folder, { recursive: true, force: true })
  })
  return authority
}
