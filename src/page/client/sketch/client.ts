import type { Obstacle } from '../kit/lookout.ts'
import type { Refusal } from '../kit/module/refusal.ts'
import { pause } from '../kit/request.ts'
import { type Entry, isColor, isName, isOnSheet, lineOf, parseLine } from './entries.ts'
import { concernsStep } from './faults.ts'
import type { State } from './module/api.ts'
import { SharedDocument } from './module/document.ts'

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
 * What the page adds to the module's document. A stroke shows at once and is appended at the last known end. One append
 * is under way at a time, and one that loses a race is repeated at the new end.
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
  readonly #url: string
  readonly #id: string
  readonly #by: string
  readonly #draftStorage: DraftStorage
  readonly #changed: (sketch: Sketch, news: readonly Entry[]) => void
  #document: SharedDocument | null = null
  #decoder = new TextDecoder()
  /** The incomplete rest after the document's last line. */
  #rest = ''
  readonly #known = new Set<string>()
  #isUnderWay = false
  /** The maximum number of steps per append. It shrinks after a refusal until the refused step is isolated. */
  #max = Infinity
  #key = ''
  #pointer: Pointer
  #pointerIsDue = false
  /** Resolves when the server has answered the last pointer. */
  #pointerTold: Promise<unknown> = Promise.resolve()

  /** `changed` is called on each change, with other people's new entries. */
  constructor(
    given: { page: URL; id: string; by: string; draftStorage: DraftStorage },
    changed: (sketch: Sketch, news: readonly Entry[]) => void,
  ) {
    this.#url = new URL('../socket', given.page).href.replace(/^http/, 'ws')
    this.#id = given.id
    this.#by = given.by
    this.#pointer = { by: given.by, color: 0, x: null, y: null, drawing: 0 }
    this.#draftStorage = given.draftStorage
    this.#changed = changed
    const kept = (given.draftStorage.read() ?? '').split('\n').map(parseLine)
    this.sketch = { ...this.sketch, pending: kept.filter((entry) => entry !== null) }
  }

  start(): void {
    const { length: offset = 0, generation = 0, tail = new Uint8Array() } = this.#document ?? {}
    const options = { url: this.#url, id: this.#id, offset, generation, tail }
    const shared = new SharedDocument(options, (obstacle) => this.#update({ obstacle }))
    shared.onstate = (state) => this.#follow(state)
    shared.ondata = (data) => this.#take(data)
    shared.onkeys = (keys) => this.#hearKeys(keys)
    const onerror: typeof shared.onerror = (fault) => this.#update({ fault })
    Object.assign(shared, { onerror })
    this.#document = shared
    this.#follow(shared.state)
  }

  retryNow(): void {
    if (this.sketch.phase === 'refused') this.start()
    else this.#document?.retryNow()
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
    void Promise.all([pause(pointerMs), this.#pointerTold]).then(() => {
      this.#pointerIsDue = false
      if (this.sketch.phase === 'in') this.#tellPointer()
    })
  }

  #follow(state: State): void {
    // A deleted sketch needs no pending entries. A restored one does, and cannot be told from a replaced one.
    if (state.phase === 'ended' && state.message === 'does not exist') this.#draftStorage.write(null)
    if (state.phase === 'online') this.#joined()
    else if (state.phase !== 'ended') this.#update({ phase: state.phase })
    else if (state.ending === 'gone' || state.ending === 'denied') this.#update({ phase: state.ending })
    else this.#update({ phase: 'refused', fault: state.message })
  }

  #joined(): void {
    this.#update({ phase: 'in', fault: null, stepRefused: false })
    // Each connection needs a new key, because a lost connection's key stays until the server notices.
    this.#key = `pointer ${Math.random().toString(36).slice(2)}`
    this.#tellPointer()
    this.#flush()
  }

  #tellPointer(): void {
    const told = this.#document?.setKey(this.#key, JSON.stringify(this.#pointer))
    this.#pointerTold = Promise.allSettled([told])
  }

  /** After any other code, the pending entries are those that the document still lacks. */
  #failed({ code, message }: Refusal, entries: number): void {
    if (code === 'refused') this.#refused(entries)
    else if (code === 'readOnly') this.#update({ pending: [], closed: 'readOnly' })
    // The batch or the step is too large, or the server is full.
    else if (code === 'tooLarge' && (entries > 1 || concernsStep(message))) this.#refused(entries)
    else if (code === 'tooLarge') this.#update({ pending: [], closed: 'full', fault: message })
  }

  /** Handles the permanent refusal of one of the first `entries` pending steps. */
  #refused(entries: number): void {
    this.#max = Math.max(1, Math.ceil(entries / 2))
    if (entries > 1) return
    const [, ...pending] = this.sketch.pending
    this.#update({ pending, fault: null, stepRefused: true })
  }

  /** Takes the next bytes of the document, from any author. */
  #take(data: Uint8Array): void {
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
    if (phase !== 'in' || this.#isUnderWay || pending.length === 0 || closed) return
    let text = ''
    let entries = 0
    for (const entry of pending) {
      const line = lineOf(entry)
      if (entries === this.#max || (text !== '' && text.length + line.length > maxAtOnce)) break
      text += line
      entries++
    }
    this.#isUnderWay = true
    void this.#document
      ?.append(text)
      .then(
        () => (this.#max *= 2),
        (refusal: Refusal) => this.#failed(refusal, entries),
      )
      .then(() => {
        this.#isUnderWay = false
        this.#flush()
      })
  }

  #hearKeys(keys: ReadonlyMap<string, string>): void {
    const others = new Map<string, Pointer>()
    for (const [name, value] of keys) {
      const pointer = parsePointer(value)
      if (pointer && pointer.by !== this.#by) others.set(name, pointer)
    }
    this.#update({ others })
  }

  #update(change: Partial<Sketch>, news: readonly Entry[] = []): void {
    const before = this.sketch
    this.sketch = { ...before, ...change }
    if (this.sketch.pending !== before.pending) this.#keep()
    this.#changed(this.sketch, news)
  }

  /** Saves the pending entries. */
  #keep(): void {
    let lines = ''
    for (const entry of this.sketch.pending) {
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
