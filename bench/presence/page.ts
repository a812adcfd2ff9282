import { Agent, request } from 'node:http'
import { WebSocket } from 'ws'

/** The handshake of one kind of page. */
export type Kind = Readonly<{
  path: string
  protocol: string[]
  /** Returns the reply to a handshake frame, or null for none. It is called with '' when the connection opens. */
  says: (heard: string, token: string, resume: object | null) => string | null
  /** The prefixes of welcome and event frames. '' means that connecting is the welcome. */
  welcome: string
  event: string
}>

const socketIoKind = (path: string): Kind => ({
  path,
  protocol: [],
  says: (heard, token) => (heard.startsWith('0{') ? `40${JSON.stringify({ token })}` : null),
  welcome: '40{',
  event: '42',
})

export const kinds = {
  'plenum.v1': {
    path: '/ws/presence',
    protocol: ['plenum.v1'],
    says: (heard, token, resume) =>
      heard === '' ? JSON.stringify({ type: 'hello', token, ...(resume && { resume }) }) : null,
    welcome: '{"type":"welcome"',
    event: '{"type":"event"',
  },
  'Socket.IO': socketIoKind('/socket.io/?EIO=4&transport=websocket'),
  bare: { path: '/', protocol: [], says: () => null, welcome: '', event: '{"type":"message"' },
} as const satisfies Record<string, Kind>

type Credential = { token: string; resume: object | null; headers: Record<string, string> }

/** A page that counts what it receives. */
export class BenchPage {
  readonly ws: WebSocket
  events = 0
  /** The welcome frame that it received. */
  welcome = ''
  /** This is called after each event. */
  onevent: (() => void) | null = null
  /** Frames can come in one read with the welcome, before anybody listens. */
  readonly #early: string[] = []
  #onframe = (text: string): void => void this.#early.push(text)

  private constructor(port: number, kind: Kind, { token, resume, headers }: Credential, isIn: () => void) {
    const options = { perMessageDeflate: false, skipUTF8Validation: true, headers }
    this.ws = new WebSocket(`ws://127.0.0.1:${port}${kind.path}`, kind.protocol, options)
    const answer = (heard: string): void => {
      const said = kind.says(heard, token, resume)
      if (said !== null) this.ws.send(said)
    }
    this.ws.on('open', () => (kind.welcome === '' ? isIn() : answer('')))
    this.ws.on('message', (data: Buffer) => {
      const text = data.toString('latin1')
      if (text.startsWith(kind.event)) {
        this.events++
        this.onevent?.()
      } else if (text.startsWith(kind.welcome) && this.welcome === '') {
        this.welcome = text
        isIn()
      } else if (text === '2') this.ws.send('3')
      else if (this.welcome === '') answer(text)
      else this.#onframe(text)
    })
  }

  /** Resolves when the page has been welcomed. */
  static open(
    port: number,
    kind: Kind,
    token = '',
    resume: object | null = null,
    headers = {},
  ): Promise<BenchPage> {
    return new Promise((resolve, reject) => {
      const page: BenchPage = new BenchPage(port, kind, { token, resume, headers }, () => resolve(page))
      page.ws.on('error', reject)
      page.ws.on('close', () => reject(new Error('it was not let in')))
    })
  }

  /** Calls `listener` with each frame since the welcome that is no event. */
  listen(listener: (text: string) => void): void {
    this.#onframe = listener
    for (const text of this.#early.splice(0)) listener(text)
  }

  /** The resume state for `plenum.v1`. */
  get resume(): object {
    return { key: (JSON.parse(this.welcome) as { resume: string }).resume, n: this.events }
  }
}

/** Opens `count` pages, `max` at a time. Returns the total seconds and each page's milliseconds. */
export async function openAll(
  count: number,
  max: number,
  open: (n: number) => Promise<void>,
): Promise<{ seconds: number; times: number[] }> {
  const begun = performance.now()
  const times: number[] = []
  let next = 0
  const one = async (): Promise<void> => {
    while (next < count) {
      const from = performance.now()
      await open(next++)
      times.push(performance.now() - from)
    }
  }
  await Promise.all(Array.from({ length: max }, one))
  return { seconds: (performance.now() - begun) / 1000, times }
}

export const percentile = (times: readonly number[], share: number): number =>
  times.toSorted((a, b) => a - b)[Math.floor(times.length * share)] ?? NaN

const agent = new Agent({ keepAlive: true, maxSockets: 500 })

/** Posts an application's request over a keep-alive connection. */
export function post(port: number, path: string, secret: string, body: object): Promise<string> {
  return new Promise((resolve, reject) => {
    const headers = { authorization: `Bearer ${secret}`, 'content-type': 'application/json' }
    const asked = request({ host: '127.0.0.1', port, path, method: 'POST', agent, headers }, (response) => {
      let text = ''
      response.on('data', (part: Buffer) => (text += part.toString()))
      response.on('end', () => resolve(text))
    })
    asked.on('error', reject)
    asked.end(JSON.stringify(body))
  })
}
