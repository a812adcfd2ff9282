import { once } from 'node:events'
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import type { TestContext } from 'node:test'

/** Bytes replace the answer. A function changes its JSON in place. */
type Lie = Uint8Array | ((json) => unknown)

/** A mock on loopback in front of a test's own server. It serves the real pages, and changes what they are told. */
export class LyingServer {
  listen = ''
  /** By the last part of the path. */
  lies: Record<string, Lie> = {}
  /** The bodies that pages have sent, other than a teller's refusal. */
  readonly posted: string[] = []
  readonly url = (path: string): string => `http://${this.listen}${path}`

  async start(t: TestContext, origin: string): Promise<this> {
    const server = createServer(
      (asked, answer) => void this.#pass(origin, asked, answer).catch(() => answer.destroy()),
    )
    await once(server.listen(0, '127.0.0.1'), 'listening')
    t.after(() => server.close().closeAllConnections())
    this.listen = `127.0.0.1:${(server.address() as AddressInfo).port}`
    return this
  }

  async #pass(origin: string, asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    const { method, headers, url = '' } = asked
    const sent = await buffer(asked)
    if (method === 'POST' && !url.endsWith('/teller.refusal')) this.posted.push(sent.toString())
    const [real] = await once(
      request(origin, { path: url, method, headers, agent: false }).end(sent),
      'response',
    )
    let body: Uint8Array | string = await buffer(real)
    const lie = this.lies[url.slice(url.lastIndexOf('/') + 1)]
    if (typeof lie === 'function') {
      const json = JSON.parse(body.toString())
      lie(json)
      body = JSON.stringify(json)
    } else if (lie) body = lie
    const { 'content-length': _length, ...others } = real.headers
    answer.writeHead(real.statusCode, others).end(body)
  }
}
