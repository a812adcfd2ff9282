import { binaryFrame } from '../edge/sockets/frame.ts'
import type { ReplicaRules } from '../hub/replica.ts'
import type { Listening, Telling as HubTelling } from '../hub/telling.ts'
import { Message } from './message.ts'
import {
  appendAnswer,
  appendFrame,
  appendHead,
  broadcastHeadOf,
  encodeKeys,
  errorMessage,
  type Fault,
  faults,
  keysHead,
  maxShortAppend,
  setKeyAnswer,
  type Version,
} from './protocol.ts'
import { apply, type Fact, keyId, type ErrorReply, type View } from './view.ts'

/** Clients that have received the whole document. */
export type Audience = 'live'

/** A document's subscriber, with the properties that determine its wire format. */
export type Listener = Listening<Audience, Fault> & {
  readonly version: Version
  readonly maxFrameBytes: number
}

type Telling = HubTelling<Audience, Fault, Listener, Buffer>

const audiences = { live: ['live'], reads: [] } as const satisfies Record<string, readonly Audience[]>

/** Longer messages are sent separately, and framed over several turns of the event loop. */
const longBytes = 256 * 1024

const noBytes = Buffer.alloc(0)

/** An append in both forms of the protocol. */
type Told = Readonly<Record<Version, Message>>

/** The precomputed frames of long appends. */
const prepared = new WeakMap<Fact, Told>()

/** The rules of a document's listening half. */
export const announcer: ReplicaRules<View, Fact, Audience, Fault, Listener, Buffer> = {
  apply,
  audiences: (_view, { behind }) => (behind === null ? audiences.live : audiences.reads),
  // A writer's next append needs the answer to its last.
  neverRests: true,
  changesAudience: () => false,
  tell,
  sums: [],
  newest: ({ length }) => length,
  dismissal: () => undefined,
  gone: faults.missing,
  looksSame: () => true,
  reloaded: () => [],
}

/** Turns a fact into messages for the document's subscribers. */
export function tell(view: View, fact: Fact): Telling[] {
  switch (fact.type) {
    case 'appended': {
      const { by, at, data } = fact
      const id = at + data.length
      // Destructured because spreading took as long as everything else here.
      const { to, stock, v1, isLong } = framesOfAppend(fact)
      const except = { subscriber: by, frame: binaryFrame([appendAnswer('accepted', id)]) }
      if (data.length === 0) return [{ type: 'all', to, stock, v1, isLong, except }]
      return [{ type: 'line', id, item: data, to, stock, v1, isLong, except }]
    }
    case 'keySet': {
      const { by, request, key } = fact
      const id = keyId(key.name)
      const message = new Message(keysHead, view.keys.get(id)?.encoded ?? encodeKeys([key]))
      const frame = request === null ? null : binaryFrame([setKeyAnswer(true, request)])
      return [{ type: 'all', ...toLive(message), newestOf: id, except: { subscriber: by, frame } }]
    }
    case 'keysRemoved': {
      const keys = fact.keys.map(({ name, version }) => ({ name, version, value: noBytes }))
      const lastOf = keys.map(({ name }) => keyId(name))
      return [{ type: 'all', ...toLive(new Message(keysHead, encodeKeys(keys))), lastOf }]
    }
    case 'broadcast': {
      const { by, data } = fact
      const message = new Message(broadcastHeadOf(data), data)
      return [{ type: 'all', ...toLive(message), except: { subscriber: by, frame: null } }]
    }
    case 'refused':
      return messagesOf(fact.refusal).map((message) => {
        const frame = binaryFrame([message])
        return { type: 'one', subscriber: fact.to, stock: frame, v1: frame }
      })
    case 'deleted':
      return [{ type: 'gone' }]
  }
}

/**
 * Builds the frames of long appends for all live `listeners`, yielding to the event loop. Returns null if no
 * append is long. Stops early when `isOpen` returns false.
 */
export function prepare(
  facts: readonly Fact[],
  listeners: ReadonlyMap<number, Listener>,
  isOpen: () => boolean,
): Promise<void> | null {
  const long: Told[] = []
  for (const fact of facts) {
    if (fact.type !== 'appended' || fact.data.length <= longBytes) continue
    const told = appendOf(fact.at, fact.data)
    prepared.set(fact, told)
    long.push(told)
  }
  return long.length === 0 ? null : prepareAll(long, listeners, isOpen)
}

async function prepareAll(
  long: readonly Told[],
  listeners: ReadonlyMap<number, Listener>,
  isOpen: () => boolean,
): Promise<void> {
  for (const told of long)
    while (isOpen()) {
      const lacking = Array.from(listeners.values()).find(
        ({ version, maxFrameBytes, behind }) => behind === null && !told[version].isReady(maxFrameBytes),
      )
      if (!lacking) break
      await told[lacking.version].prepare(lacking.maxFrameBytes)
    }
}

function framesOfAppend(fact: Fact & { type: 'appended' }): ReturnType<typeof toLive> {
  const { at, data } = fact
  if (data.length <= maxShortAppend)
    return { to: 'live', stock: appendFrame(2, at, data), v1: appendFrame(3, at, data), isLong: false }
  const told = prepared.get(fact) ?? appendOf(at, data)
  return toLive(told[2], told[3])
}

const appendOf = (at: number, data: Buffer): Told => ({
  2: new Message(appendHead(2, at), data),
  3: new Message(appendHead(3, at), data),
})

/** `v1Message` is the protocol version 3 form, if it differs. */
function toLive(message: Message, v1Message = message) {
  const { frame: stock, length } = message
  const v1 = v1Message === message ? stock : v1Message.frame
  return { to: 'live', stock, v1, isLong: length > longBytes } as const
}

function messagesOf({ fault, answer }: ErrorReply): Buffer[] {
  const messages = fault ? [errorMessage(fault)] : []
  if (answer?.type === 'append') messages.push(appendAnswer(answer.result, answer.length))
  if (answer?.type === 'setKey') messages.push(setKeyAnswer(false, answer.request))
  return messages
}
