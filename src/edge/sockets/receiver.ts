import type { WebSocket } from 'ws'

/** The internals of the frame parser of ws 8.23 that we use. `receiver.test.ts` fails if they change. */
export type Receiver = {
  _allowSynchronousEvents: boolean
  _bufferedBytes: number
  _fin: boolean
  _mask: Buffer | undefined
  _opcode: number
  _payloadLength: number
  _state: number
  _loop: boolean
  consume: (bytes: number) => Buffer
  dataMessage: (done: Done) => void
  getData: (done: Done) => void
  startLoop: (done: Done) => void
}

type Done = (error?: Error) => void

const states = { getData: 4, deferEvent: 6 } as const
const firstControl = 8

/** The frame parser of `raw`, a private field of `ws`. */
export const receiverOf = (raw: WebSocket): Receiver => (raw as unknown as { _receiver: Receiver })._receiver

/**
 * Streams incomplete or non-final data frames to `part`, one chunk per turn of the event loop; the 'message'
 * event then marks the message's end. `ws` itself would keep an object per segment, and unmask and join them
 * all at once: 40 ms for 16 MiB.
 */
export function takeInParts(receiver: Receiver, part: (data: Buffer) => void): void {
  const getWhole = receiver.getData.bind(receiver)
  let isBegun = false
  receiver.getData = (done) => {
    const { _bufferedBytes: here, _payloadLength: lacking, _mask: mask } = receiver
    const isWhole = here >= lacking && receiver._fin && !isBegun
    if (receiver._opcode >= firstControl || isWhole) return getWhole(done)
    const length = Math.min(here, lacking)
    if (length === 0 && lacking > 0) {
      receiver._loop = false
      return
    }
    const data = length === 0 ? Buffer.alloc(0) : receiver.consume(length)
    if (mask) receiver._mask = unmask(data, mask)
    receiver._payloadLength -= length
    isBegun = true
    part(data)
    // This is how `ws` defers an event: the state stops the calling loop.
    receiver._state = states.deferEvent
    setImmediate(() => {
      receiver._state = states.getData
      if (receiver._payloadLength === 0) {
        receiver._mask = undefined
        if (receiver._fin) isBegun = false
        receiver.dataMessage(done)
        if (receiver._state === states.deferEvent) return
      }
      receiver.startLoop(done)
    })
  }
}

/** Unmasks in place (RFC 6455, 5.3), and returns the mask of what follows. */
function unmask(data: Buffer, mask: Buffer): Buffer {
  for (let at = 0; at < data.length; at++) data[at] = (data[at] as number) ^ (mask[at & 3] as number)
  const shift = data.length & 3
  return Buffer.concat([mask.subarray(shift), mask.subarray(0, shift)])
}
