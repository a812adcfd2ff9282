import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { builtinModules } from 'node:module'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { tether } from '../../src/edge/process/tether.ts'
import type { SourceFault, SourceOptions } from '../../src/topic/source.ts'
import { currentRuntime, denoBinary, denoPermissions } from './server.ts'
import { scaledTimeout } from './timeouts.ts'
import { until } from './until.ts'

type Connections = { up: number; wanted: number }

/** A request to the source with this number. */
export type SourceRequest = { source: number } & (
  | { type: 'open'; url: string; options: Omit<SourceOptions, 'clock'> }
  | { type: 'pause' | 'resume' | 'stop' }
  | { type: 'publish'; messages: [topic: string, body: string][] }
)

/** A source's event or reply. */
export type Told = { source: number } & (
  | { type: 'message'; topic: string; body: string; id: string | null; sequence: number | null }
  | { type: 'dropped'; fault: SourceFault; count: number }
  | { type: 'up'; tag: string | null; end: number; connections: Connections }
  | { type: 'down'; reason: string; connections: Connections }
  | { type: 'trouble'; endpoint: string; reason: string }
  | { type: 'gap' | 'caughtUp' | 'stopped' }
  | { type: 'published'; errors: ({ text: string; again: boolean } | null)[] }
)

/** A source of `src/topic/sources/` in another process. */
export class RemoteSource {
  readonly told: Told[] = []
  readonly #request: (request: SourceRequest) => void
  readonly #n: number

  constructor(n: number, request: (request: SourceRequest) => void) {
    this.#n = n
    this.#request = request
  }

  pause(): void {
    this.#request({ source: this.#n, type: 'pause' })
  }

  resume(): void {
    this.#request({ source: this.#n, type: 'resume' })
  }

  /** Resolves to null when all messages are confirmed, or to the first error. */
  async publish(
    ...messages: [topic: string, body: string][]
  ): Promise<{ text: string; again: boolean } | null> {
    return (await this.publishEach(...messages)).find((error) => error !== null) ?? null
  }

  /** Publishes the messages at the same time, and resolves to the error of each, or null. */
  async publishEach(
    ...messages: [topic: string, body: string][]
  ): Promise<({ text: string; again: boolean } | null)[]> {
    const before = this.of('published').length
    this.#request({ source: this.#n, type: 'publish', messages })
    await until('it is published', () => this.of('published').length > before, 20_000)
    return this.of('published').at(before)?.errors ?? []
  }

  async stop(): Promise<void> {
    this.#request({ source: this.#n, type: 'stop' })
    await until('the source has stopped', () => this.of('stopped').length > 0)
  }

  /** Returns all events of one type, in order. */
  of<Type extends Told['type']>(type: Type): Extract<Told, { type: Type }>[] {
    return this.told.filter((told): told is Extract<Told, { type: Type }> => told.type === type)
  }

  /** Returns the bodies of the messages whose topic starts with `prefix`, in order. */
  bodies(prefix = ''): string[] {
    return this.of('message').flatMap(({ topic, body }) => (topic.startsWith(prefix) ? [body] : []))
  }
}

/** A process that hosts sources. It is built like the server, and runs on the runtime under test. */
export class SourceProcess {
  readonly #child
  readonly #folder: string
  readonly #sources: RemoteSource[] = []
  #said = ''

  static async start(): Promise<SourceProcess> {
    const folder = await mkdtemp(join(tmpdir(), 'plenum-source-'))
    const file = join(folder, 'source.mjs')
    await build({
      entryPoints: [fileURLToPath(new URL('source-child.ts', import.meta.url))],
      outfile: file,
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: 'node26',
      alias: Object.fromEntries(
        builtinModules.filter((name) => !name.startsWith('node:')).map((name) => [name, `node:${name}`]),
      ),
      banner: {
        js: "import { createRequire } from 'node:module'; const require = createRequire('file:///')",
      },
      logLevel: 'warning',
    })
    return new SourceProcess(folder, file)
  }

  private constructor(folder: string, file: string) {
    this.#folder = folder
    const deno = [denoBinary, 'run', '--quiet', '--no-prompt', '--no-config', ...denoPermissions]
    const [command = '', ...args] = currentRuntime() === 'deno' ? deno : [process.execPath]
    this.#child = spawn(command, [...args, file], { stdio: ['pipe', 'pipe', 'pipe'] })
    tether(this.#child, 'KILL')
    this.#child.stderr.on('data', (data: Buffer) => (this.#said += data.toString()))
    createInterface({ input: this.#child.stdout }).on('line', (line) => {
      const told = JSON.parse(line) as Told
      this.#sources[told.source]?.told.push(told)
    })
  }

  open(url: string, options: Partial<Omit<SourceOptions, 'clock'>> = {}): RemoteSource {
    const request = (request: SourceRequest): void =>
      void this.#child.stdin.write(`${JSON.stringify(request)}\n`)
    const source = new RemoteSource(this.#sources.length, request)
    const whole = {
      maxBodyBytes: 256 * 1024,
      retained: 0,
      retainedBytes: 1e9,
      pingMs: 10_000,
      confirmMs: scaledTimeout(10_000),
      ca: null,
      certificate: null,
      key: null,
      credentials: null,
      ...options,
    }
    request({ source: this.#sources.length, type: 'open', url, options: whole })
    this.#sources.push(source)
    return source
  }

  /**
   * Suspends the process until the returned function is called. Its connections stay open, but it reads
   * nothing.
   */
  freeze(): () => void {
    this.#child.kill('SIGSTOP')
    return () => void this.#child.kill('SIGCONT')
  }

  /** Kills the process. Fails if it has already exited, or has reported an error. */
  async kill(): Promise<void> {
    const hadEnded = this.#child.exitCode !== null
    const exited = hadEnded ? null : once(this.#child, 'exit')
    this.#child.kill('SIGKILL')
    await exited
    await rm(this.#folder, { recursive: true, force: true })
    if (hadEnded || this.#said !== '') throw new Error(`the process of the sources: ${this.#said}`)
  }
}
