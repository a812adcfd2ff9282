import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { tether } from '../../src/edge/process/tether.ts'
import { scaledTimeout } from './timeouts.ts'

// Debian's package is installed for Debian's own Python, but another Python may come first in the path.
export const python = ['/usr/bin/python3', 'python3'].find(
  (python) => spawnSync(python, ['-c', 'import zmq.auth.thread']).status === 0,
)

/** Whether ZeroMQ for Python is installed. If not, its tests must be skipped. */
export const hasZmq = python !== undefined

export type ZmqSocket = Readonly<{
  kind: 'PUB' | 'XPUB' | 'SUB' | 'XSUB' | 'PULL'
  /** Socket options under their ZeroMQ names. */
  options?: Readonly<Record<string, string | number>>
  bind?: readonly string[]
  connect?: readonly string[]
}>

type Answer = { result?: unknown; error?: string }

/**
 * A process with real ZeroMQ sockets (libzmq, through Python). It is killed when the test's process ends, at
 * the latest.
 */
export class ZmqPeer {
  readonly #child: ChildProcess
  readonly #waiting: ((answer: Answer) => void)[] = []

  constructor() {
    const file = fileURLToPath(new URL('zmq-peer.py', import.meta.url))
    this.#child = spawn(python ?? 'python3', [file], { stdio: ['pipe', 'pipe', 'inherit'] })
    tether(this.#child, 'KILL')
    this.#child.on('exit', () => {
      for (const answer of this.#waiting.splice(0)) answer({ error: 'the process has ended' })
    })
    if (this.#child.stdout)
      createInterface(this.#child.stdout).on('line', (line) => this.#waiting.shift()?.(JSON.parse(line)))
  }

  /** Returns the ports that it was bound to. */
  open(name: string, socket: ZmqSocket): Promise<number[]> {
    return this.#ask('open', { name, ...socket })
  }

  /** Sets the clients that may connect: by password, or by a folder of certificates (`*` allows all). */
  authenticate(who: { passwords?: Record<string, string>; keys?: string }): Promise<void> {
    return this.#ask('authenticate', who)
  }

  /** Writes NAME.key and NAME.key_secret for each, and returns their public and secret keys. */
  certificates(folder: string, names: readonly string[]): Promise<[publicKey: string, secretKey: string][]> {
    return this.#ask('certificates', { folder, names })
  }

  send(name: string, ...parts: string[]): Promise<void> {
    return this.#ask('send', { name, parts })
  }

  /** Sends the numbers from `first` to `last`, each as a message. */
  count(name: string, topic: string, first: number, last: number): Promise<void> {
    return this.#ask('count', { name, topic, first, last })
  }

  /** Receives `count` messages, and returns the raw parts of the last one, or null if they do not arrive. */
  receive(name: string, count = 1, milliseconds = scaledTimeout(5000)): Promise<string[] | null> {
    return this.#ask('receive', { name, count, milliseconds })
  }

  close(name: string): Promise<void> {
    return this.#ask('close', { name })
  }

  /** Suspends or resumes the process. While suspended, it looks like a vanished machine. */
  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#child.kill(signal)
  }

  async stop(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return
    const exited = once(this.#child, 'exit')
    this.#child.kill('SIGKILL')
    await exited
  }

  async #ask<Result>(command: string, values: object): Promise<Result> {
    const answered = new Promise<Answer>((resolve) => this.#waiting.push(resolve))
    this.#child.stdin?.write(`${JSON.stringify([command, values])}\n`)
    const { result, error } = await answered
    if (error !== undefined) throw new Error(`ZeroMQ: ${error}`)
    return result as Result
  }
}
