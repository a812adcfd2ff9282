import { sign } from 'hono/jwt'
import { rmSync } from 'node:fs'
import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { WebSocket } from 'ws'
import type { Target } from './meeting-client.ts'
import { until } from './until.ts'

/** The secrets for the tests' JWTs and for the application API. */
export const jwtSecret = 'a secret of thirty-two characters or more'
export const apiSecret = 'another-secret-of-thirty-two-characters'

/** The secret of an application that is restricted to the domain 'shop'. */
export const shopSecret = 'a-third-secret-of-thirty-two-characters'

const folders: string[] = []
process.once('exit', () => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
})

/** Creates a folder for such a server's files. It lasts until this process exits. */
export async function presenceFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-presence-'))
  folders.push(folder)
  return folder
}

/** Returns the flags for a server with the presence door, and writes its files to a separate folder. */
export async function presenceFlags(more: readonly string[] = []): Promise<string[]> {
  const folder = await presenceFolder()
  const [key, keys] = [join(folder, 'key'), join(folder, 'keys')]
  await writeFile(key, `${jwtSecret}\n`)
  await writeFile(keys, `# applications\napp:${apiSecret}\nshop:${shopSecret}:shop\n`)
  return ['-presence', '-presence-jwtkey', key, '-presence-keys', keys, ...more]
}

/** Creates a JWT for a user. */
export const tokenOf = async (user: string, claims: object = {}, seconds = 3600): Promise<string> => {
  const now = Math.floor(Date.now() / 1000)
  return await sign({ sub: user, iat: now, exp: now + seconds, ...claims }, jwtSecret, 'HS256')
}

export type PresenceFrame = Readonly<Record<string, unknown>> & { type: string; id?: string }

/** A connection at /ws/presence. */
export class PresenceClient {
  readonly ws: WebSocket
  readonly frames: PresenceFrame[] = []
  /** The frames as they came. */
  readonly texts: string[] = []
  closeCode: number | null = null
  #lastId = 0

  constructor(target: Target, options: { headers?: Record<string, string>; protocol?: string[] } = {}) {
    const { headers = {}, protocol = ['plenum.v1'] } = options
    this.ws = new WebSocket(target.socketUrl('/ws/presence'), protocol, { headers })
    this.ws.on('upgrade', (response) => response.socket.unref())
    this.ws.on('message', (data: Buffer) => {
      this.texts.push(data.toString())
      this.frames.push(JSON.parse(data.toString()) as PresenceFrame)
    })
    this.ws.on('error', () => {})
    this.ws.on('close', (code) => (this.closeCode = code))
  }

  /** Connects a user and waits for the welcome. */
  static async join(
    target: Target,
    user: string,
    claims: object = {},
    hello: object = {},
  ): Promise<PresenceClient> {
    const client = new PresenceClient(target)
    client.say({ type: 'hello', token: await tokenOf(user, claims), ...hello })
    await client.welcomed()
    return client
  }

  get welcome(): PresenceFrame {
    const welcome = this.frames.find(({ type }) => type === 'welcome')
    if (!welcome) throw new Error('there was no welcome')
    return welcome
  }

  get sid(): string {
    return String(this.welcome['sid'])
  }

  /** The received events, each with its name and arguments. */
  get events(): unknown[] {
    return this.frames.filter(({ type }) => type === 'event').map(({ event }) => event)
  }

  of(type: string): PresenceFrame[] {
    return this.frames.filter((frame) => frame.type === type)
  }

  say(command: object): void {
    const send = (): void => this.ws.send(JSON.stringify(command))
    if (this.ws.readyState === WebSocket.CONNECTING) this.ws.once('open', send)
    else send()
  }

  async welcomed(): Promise<PresenceFrame> {
    await until(`it is welcome: ${JSON.stringify(this.frames)}`, () => this.of('welcome').length > 0)
    return this.welcome
  }

  /** Sends a command, and returns its answer. */
  async ask(command: object): Promise<PresenceFrame> {
    const id = String(++this.#lastId)
    this.say({ ...command, id })
    const find = (): PresenceFrame | undefined => this.frames.find((frame) => frame.id === id)
    await until(`${JSON.stringify(command)} is answered`, () => find() !== undefined)
    return find() as PresenceFrame
  }

  async hears(count: number): Promise<unknown[]> {
    await until(`it hears ${count} events`, () => this.events.length >= count)
    return this.events
  }

  async ended(): Promise<number | null> {
    await until('its connection ends', () => this.closeCode !== null)
    return this.closeCode
  }

  /** Drops the connection without a close frame. */
  lose(): void {
    this.ws.terminate()
  }
}

export type ApiAnswer = { status: number; body: Record<string, unknown> }

/** Calls the application API. */
export async function callApi(
  target: { url: (path: string) => string },
  path: string,
  body: object | string | null = null,
  secret: string | null = apiSecret,
  method = body === null ? 'GET' : 'POST',
): Promise<ApiAnswer> {
  const response = await fetch(target.url(`/presence/${path}`), {
    method,
    headers: secret === null ? {} : { authorization: `Bearer ${secret}` },
    ...(body !== null && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  })
  return { status: response.status, body: (await response.json()) as Record<string, unknown> }
}
