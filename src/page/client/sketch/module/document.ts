import type { Obstacle } from '../../kit/lookout.ts'
import { hasEnded } from '../../kit/module/refusal.ts'
import { Socket } from '../../kit/socket.ts'
import type * as api from './api.ts'
import { Appends } from './appends.ts'
import { Keys } from './keys.ts'
import {
  appendMessage,
  broadcastMessage,
  type Bytes,
  framesOf,
  initMessage,
  parseMessage,
  Reassembler,
  setKeyMessage,
} from './protocol.ts'

/** By the protocol's error codes. Code 0 stands for everything else. */
const endings: Readonly<Record<number, api.Ending>> = { 1: 'gone', 3: 'gone', 4: 'denied' }

/** The errors of code 0 after which a retry may succeed (src/document/). */
const passing = new Set([
  'the server is too busy',
  'the document is too busy',
  'no init message came in time',
  'a message was not complete in time',
  'too much came before the document was open',
  'too much is unanswered',
])

/** The protocol has no ping. A key with a wrong version is refused without side effects. */
const ping = setKeyMessage({ name: 'ping', value: '', oldVersion: 2 ** 32 - 1, version: 0, request: 0 })

/** A database that returns to a dump or a snapshot keeps its generations, so a reconnect compares this many of the last bytes. */
const tailBytes = 1024

const bytesOf = (data: Uint8Array | string): Bytes =>
  typeof data === 'string' ? new TextEncoder().encode(data) : Uint8Array.from(data)

export class SharedDocument implements api.SharedDocument {
  state: api.State = { phase: 'connecting' }
  length: number
  generation: number
  tail: Bytes
  onstate: api.SharedDocument['onstate'] = null
  ondata: api.SharedDocument['ondata'] = null
  onkeys: api.SharedDocument['onkeys'] = null
  onbroadcast: api.SharedDocument['onbroadcast'] = null
  onerror: api.SharedDocument['onerror'] = null
  readonly #socket: Socket
  readonly #appends = new Appends()
  readonly #keys = new Keys()
  #joiner = new Reassembler()
  /** The server's error for the append that is under way. Its answer follows. */
  #complaint: string | null = null
  /** How many bytes of the tail the server's next append repeats. */
  #repeated = 0
  /** Whether the last opening ended within the tail. Asked for the whole length, the server tells lag from loss. */
  #isAhead = false

  constructor(
    { url, id, offset = 0, generation = 0, tail = new Uint8Array() }: api.Options & { url: string },
    obstructed: (obstacle: Obstacle | null) => void,
  ) {
    this.length = offset
    this.generation = generation
    this.tail = bytesOf(tail.subarray(Math.max(0, tail.length - offset)))
    this.#socket = new Socket({
      open: () => {
        this.#change({ phase: 'connecting' })
        this.#joiner = new Reassembler()
        return new WebSocket(url)
      },
      opened: () => {
        this.#repeated = this.#isAhead ? 0 : this.tail.length
        const mayCreate = this.generation === 0 && this.length === 0
        this.#send(initMessage(id, this.length - this.#repeated, { mayCreate }))
        // Its answer follows the document and its keys.
        this.#send(ping)
      },
      heard: (data) => {
        const message = this.#joiner.push(new Uint8Array(data as ArrayBuffer))
        if (message) this.#hear(message)
        this.#sendDue()
      },
      closed: () => {
        this.#forgetConnection()
        this.#socket.retry()
        this.#change({ phase: 'waiting' })
      },
      ping: () => this.#send(ping),
      awaits: () => this.#appends.isUnderWay,
      lookout: { address: url, found: obstructed },
    })
    this.#socket.start()
  }

  get keys(): ReadonlyMap<string, string> {
    return this.#keys.values
  }

  append(data: Uint8Array | string): Promise<void> {
    return this.#queue(() => this.#appends.add(bytesOf(data), this.length))
  }

  setKey(name: string, value: string, { isStored = false } = {}): Promise<void> {
    return this.#queue(() => this.#keys.set(name, value, isStored))
  }

  broadcast(data: Uint8Array | string): boolean {
    if (this.state.phase === 'online') this.#send(broadcastMessage(bytesOf(data)))
    return this.state.phase === 'online'
  }

  retryNow(): void {
    this.#socket.retryNow()
  }

  leave(): void {
    this.end('left')
  }

  end(ending: api.Ending, message: string = ending): void {
    if (this.state.phase === 'ended') return
    this.#socket.leave()
    this.#socket.end()
    this.#forgetConnection()
    this.#appends.fail(hasEnded(ending))
    this.#keys.fail(hasEnded(ending))
    this.#change({ phase: 'ended', ending, message })
  }

  #queue(add: () => Promise<void>): Promise<void> {
    if (this.state.phase === 'ended') return Promise.reject(hasEnded(this.state.ending))
    const done = add()
    this.#sendDue()
    return done
  }

  #hear(message: Bytes): void {
    const heard = parseMessage(message)
    switch (heard.type) {
      case 'append':
        this.generation ||= heard.generation
        if (heard.generation !== 0 && heard.generation !== this.generation)
          return this.end('gone', 'was replaced')
        return this.#appended(heard.offset, heard.data)
      case 'answer': {
        const stored = this.#appends.answered(heard.result, heard.length, this.#complaint)
        this.#complaint = null
        return this.#take(stored)
      }
      case 'keys':
        for (const key of heard.keys) this.#keys.heard(key)
        return this.onkeys?.(this.keys)
      case 'keyAnswer':
        return heard.request === 0 ? this.#joined() : this.#keys.answered(heard.isDone)
      case 'broadcast':
        return this.onbroadcast?.(heard.data)
      case 'error':
        return this.#failed(heard.code, heard.text)
      case 'other':
    }
  }

  #appended(offset: number, data: Bytes): void {
    const repeated = this.#repeated
    this.#repeated = 0
    // Bytes are missing or duplicated. Those that have come are still valid, so reconnect and fetch the rest.
    if (offset + repeated !== this.length) return this.#socket.lose()
    // After either, the tail has yet to be compared.
    if (this.#isAhead || data.length < repeated) {
      this.#isAhead = !this.#isAhead
      return this.#socket.lose()
    }
    if (data.subarray(0, repeated).some((byte, n) => byte !== this.tail[n]))
      return this.end('gone', 'was replaced')
    const added = data.subarray(repeated)
    this.#appends.saw(this.length, added)
    this.#take(added)
  }

  #joined(): void {
    if (this.state.phase === 'online') return
    this.#socket.joined()
    this.#keys.joined()
    this.#change({ phase: 'online' })
  }

  #take(data: Bytes | null): void {
    if (!data?.length) return
    this.length += data.length
    const joined = new Uint8Array(this.tail.length + Math.min(data.length, tailBytes))
    joined.set(this.tail)
    joined.set(data.subarray(-tailBytes), this.tail.length)
    this.tail = joined.slice(-tailBytes)
    this.ondata?.(data)
  }

  #failed(code: number, text: string): void {
    const isOpening = this.state.phase !== 'online'
    const ending = endings[code] ?? (isOpening && !passing.has(text) ? 'refused' : null)
    if (ending) this.end(ending, text)
    else if (this.#appends.isUnderWay) this.#complaint = text
    else this.onerror?.(text)
    if (isOpening) this.#socket.lose()
  }

  #sendDue(): void {
    if (this.state.phase !== 'online') return
    const append = this.#appends.next(this.length)
    if (append) this.#send(appendMessage(append.offset, append.data))
    const key = this.#keys.next()
    if (key) this.#send(setKeyMessage(key))
  }

  #send(message: Bytes): void {
    for (const frame of framesOf(message)) this.#socket.send(frame)
  }

  #forgetConnection(): void {
    this.#appends.lost(this.length)
    this.#keys.lost()
    this.onkeys?.(this.keys)
    if (this.#complaint !== null) this.onerror?.(this.#complaint)
    this.#complaint = null
  }

  #change(state: api.State): void {
    this.state = state
    this.onstate?.(state)
  }
}
