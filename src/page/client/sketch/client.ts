import type { Obstacle } from '../kit/lookout.ts'
import { Socket } from '../kit/socket.ts'
import { type Entry, isColor, isName, isOnSheet, lineOf, parseLine } from './entries.ts'
import { concernsStep, passes } from './faults.ts'
import {
  appendMessage,
  type Bytes,
  framesOf,
  initMessage,
  Reassembler,
  type Key,
  parseMessage,
  setKeyMessage,
} from './protocol.ts'

/** A person's position on the sheet, if any. `drawing` differs for each of their strokes, and is 0 between strokes. */
export type Pointer = { by: string; color: number; x: number | null; y: number | null; drawing: number }

export type Sketch = {
  /** `refused` means that the server does not open the sketch. The user can retry. */
  phase: 'connecting' | 'in' | 'waiting' | 'gone' | 'denied' | 'refused'
  /** The stored entries, in the server's order. */
  entries: readonly Entry[]
  /** Local entries that the server has not confirmed yet. */
  pending: readonly Entry[]
  /** The other people present, by key name. */
  others: ReadonlyMap<string, Pointer>
  /** What keeps the websocket from opening, if that is known. */
  obstacle: Obstacle | null
  /** Why nothing can be added, if so. */
  closed: 'readOnly' | 'full' | null
  /** The server's error, if any. */
  fault: string | null
  /** Whether a step was undone because the server permanently refuses it. */
  stepRefused: boolean
}

/** The interval for broadcasting the user's pointer. */
const pointerMs = 50
/** The maximum size of one append, in characters. */
const maxAtOnce = 1_000_000
/** At most this many characters of pending entries survive a reload, oldest first. */
const maxKept = 250_000

/** Keeps pending entries across reloads, as lines of the document. */
export type DraftStorage = { read: () => string | null; write: (lines: string | null) => void }

/**
 * The page's side of a document: one websocket at a time. A stroke shows at once and is appended at the last known end
 * of the document. One append is in flight at a time, and one that loses a race is repeated at the new end. After a
 * reconnection only the missing bytes are fetched.
 */
export class SketchClient {
  sketch: Sketch = {
    phase: 'connecting',
    entries: [],
    pending: [],
    others: new Map(),
    obstacle: null,
    closed: null,
    fault: null,
    stepRefused: false,
  }
  readonly #address: URL
  readonly #id: string
  readonly #by: string
  readonly #draftStorage: DraftStorage
  readonly #changed: (sketch: Sketch, news: readonly Entry[]) => void
  readonly #socket: Socket
  #joiner = new Reassembler()
  /** The document's known length in bytes, and the incomplete rest after its last line. */
  #length = 0
  #decoder = new TextDecoder()
  #rest = ''
  readonly #known = new Set<string>()
  #underWay: { offset: number; data: Bytes; entries: number } | null = null
  /** The server's error for the append in flight. If set, a refusal is about the content, not the sender's rights. */
  #complaint: string | null = null
  /** The maximum number of steps per append. It shrinks after a refusal until the refused step is isolated. */
  #max = Infinity
  /** The document's length when an append was refused. The retry waits until that much has arrived. */
  #awaited = 0
  #key = ''
  #pointer: Pointer
  #pointerIsDue = false

  /** `changed` is called on each change, with other people's new entries. */
  constructor(
    given: { page: URL; id: string; by: string; draftStorage: DraftStorage },
    changed: (sketch: Sketch, news: readonly Entry[]) => void,
  ) {
    this.#address = new URL('../socket', given.page)
    this.#address.protocol = given.page.protocol.replace('http', 'ws')
    this.#address.hash = ''
    this.#id = given.id
    this.#by = given.by
    this.#pointer = { by: given.by, color: 0, x: null, y: null, drawing: 0 }
    this.#draftStorage = given.draftStorage
    this.#changed = changed
    const kept = (given.draftStorage.read() ?? '').split('\n').map(parseLine)
    this.sketch = { ...this.sketch, pending: kept.filter((entry) => entry !== null) }
    this.#socket = new Socket({
      open: () => this.#open(),
      opened: () => this.#send(initMessage(this.#id, this.#length)),
      heard: (data) => {
        const message = this.#joiner.push(new Uint8Array(data as ArrayBuffer))
        if (message) this.#hear(message)
      },
      closed: () => this.#closed(),
      // The protocol has no ping. This sets a key with a wrong version, which is refused without side effects.
      ping: () =>
        this.#send(setKeyMessage({ name: this.#key, value: '', oldVersion: 2, version: 3, request: 2 })),
      awaits: () => this.#underWay !== null,
      lookout: { address: this.#address.href, found: (obstacle) => this.#update({ obstacle }) },
    })
  }

  start(): void {
    this.#socket.start()
  }

  retryNow(): void {
    if (this.sketch.phase === 'refused') this.#socket.restart()
    else this.#socket.retryNow()
  }

  add(entry: Entry): void {
    this.#update({ pending: [...this.sketch.pending, entry], fault: null, stepRefused: false })
    this.#flush()
  }

  /** Broadcasts the pointer at most every 50 ms, always including the last position. */
  point(change: Partial<Omit<Pointer, 'by'>>): void {
    this.#pointer = { ...this.#pointer, ...change }
    if (this.#pointerIsDue) return
    this.#pointerIsDue = true
    setTimeout(() => {
      this.#pointerIsDue = false
      if (this.sketch.phase === 'in') this.#tellPointer(1)
    }, pointerMs)
  }

  #open(): WebSocket {
    this.#update({ phase: 'connecting' })
    this.#joiner = new Reassembler()
    return new WebSocket(this.#address)
  }

  #hear(message: Bytes): void {
    const heard = parseMessage(message)
    switch (heard.type) {
      case 'append':
        // Bytes are missing or duplicated. The local copy is still valid, so reconnect and fetch the rest.
        if (heard.offset !== this.#length) return this.#socket.lose()
        this.#take(heard.data)
        if (this.sketch.phase !== 'in') this.#joined()
        return this.#flush()
      case 'answer':
        return this.#answered(heard.result, heard.length)
      case 'keys':
        return this.#hearKeys(heard.keys)
      case 'error':
        return this.#failed(heard.code, heard.text)
      case 'other':
    }
  }

  #joined(): void {
    this.#socket.joined()
    this.#update({ phase: 'in', fault: null, stepRefused: false })
    // Each connection needs a new key, because a lost connection's key stays until the server notices.
    this.#key = `pointer ${Math.random().toString(36).slice(2)}`
    this.#tellPointer(0)
  }

  #tellPointer(oldVersion: number): void {
    const value = JSON.stringify(this.#pointer)
    this.#send(setKeyMessage({ name: this.#key, value, oldVersion, version: 1, request: 1 }))
  }

  #answered(result: 'refused' | 'accepted' | 'notPermitted', length: number): void {
    const sent = this.#underWay
    const complaint = this.#complaint
    this.#underWay = null
    this.#complaint = null
    if (!sent) return
    if (result === 'accepted') {
      this.#max *= 2
      this.#take(sent.data)
    } else if (result === 'notPermitted' && complaint !== null) this.#refused(sent.entries)
    else if (result === 'notPermitted') this.#update({ pending: [], closed: 'readOnly' })
    else if (length !== sent.offset) this.#awaited = length
    // This was not a race: the batch or the step is too large, or the server is full.
    else if (sent.entries > 1 || (complaint !== null && concernsStep(complaint))) this.#refused(sent.entries)
    else this.#update({ pending: [], closed: 'full', fault: complaint })
    this.#flush()
  }

  /** Handles the permanent refusal of one of the first `entries` pending steps. */
  #refused(entries: number): void {
    this.#max = Math.max(1, Math.ceil(entries / 2))
    if (entries > 1) return
    const [, ...pending] = this.sketch.pending
    this.#update({ pending, fault: null, stepRefused: true })
  }

  /** Takes the next bytes of the document, from any author. */
  #take(data: Bytes): void {
    this.#length += data.length
    const lines = (this.#rest + this.#decoder.decode(data, { stream: true })).split('\n')
    this.#rest = lines.pop() ?? ''
    const fresh: Entry[] = []
    for (const line of lines) {
      const entry = line === '' ? null : parseLine(line)
      if (!entry || this.#known.has(entry.id)) continue
      this.#known.add(entry.id)
      fresh.push(entry)
    }
    if (fresh.length === 0) return
    const news = this.sketch.phase === 'in' ? fresh.filter(({ by }) => by !== this.#by) : []
    const pending = this.sketch.pending.filter(({ id }) => !this.#known.has(id))
    this.#update({ entries: [...this.sketch.entries, ...fresh], pending }, news)
  }

  #flush(): void {
    const { phase, pending, closed } = this.sketch
    if (phase !== 'in' || this.#underWay || pending.length === 0 || closed) return
    if (this.#length < this.#awaited) return
    let text = ''
    let entries = 0
    for (const entry of pending) {
      const line = lineOf(entry)
      if (entries === this.#max || (text !== '' && text.length + line.length > maxAtOnce)) break
      text += line
      entries++
    }
    const data = new TextEncoder().encode(text)
    this.#underWay = { offset: this.#length, data, entries }
    this.#complaint = null
    this.#send(appendMessage(this.#length, data))
  }

  #hearKeys(keys: readonly Key[]): void {
    const others = new Map(this.sketch.others)
    for (const { name, value } of keys) {
      const pointer = parsePointer(value)
      if (pointer && pointer.by !== this.#by) others.set(name, pointer)
      else others.delete(name)
    }
    this.#update({ others })
  }

  #failed(code: number, text: string): void {
    if (code === 4) this.#update({ phase: 'denied' })
    // The document was deleted, or replaced by a shorter one.
    else if (code === 1 || code === 3) this.#update({ phase: 'gone' })
    else if (this.sketch.phase !== 'in' && passes(text)) this.#update({ fault: text })
    else if (this.sketch.phase !== 'in') this.#update({ phase: 'refused', fault: text })
    else if (this.#underWay) {
      this.#complaint = text
      return
    } else return this.#update({ fault: text })
    this.#socket.lose()
  }

  #send(message: Bytes): void {
    for (const frame of framesOf(message)) this.#socket.send(frame)
  }

  #closed(): void {
    // The rest of the document will show whether the append was stored.
    this.#underWay = null
    if (this.#complaint !== null) this.#update({ fault: this.#complaint })
    this.#complaint = null
    this.#awaited = 0
    const { phase } = this.sketch
    if (phase === 'gone' || phase === 'denied' || phase === 'refused')
      return this.#update({ others: new Map() })
    this.#socket.retry()
    this.#update({ phase: 'waiting', others: new Map() })
  }

  #update(change: Partial<Sketch>, news: readonly Entry[] = []): void {
    const before = this.sketch
    this.sketch = { ...before, ...change }
    if (this.sketch.pending !== before.pending || this.sketch.phase === 'gone') this.#keep()
    this.#changed(this.sketch, news)
  }

  /** Saves the pending entries. Those of a deleted sketch are discarded, so that they cannot end up in another. */
  #keep(): void {
    let lines = ''
    for (const entry of this.sketch.phase === 'gone' ? [] : this.sketch.pending) {
      const line = lineOf(entry)
      if (lines.length + line.length > maxKept) break
      lines += line
    }
    this.#draftStorage.write(lines === '' ? null : lines)
  }
}

function parsePointer(value: string): Pointer | null {
  try {
    const { by, color, x, y, drawing } = JSON.parse(value) as Record<string, unknown>
    if (!isName(by) || !isColor(color)) return null
    return isOnSheet(x, y)
      ? { by, color, x: Number(x), y: Number(y), drawing: Number(drawing) }
      : { by, color, x: null, y: null, drawing: 0 }
  } catch {
    return null
  }
}
