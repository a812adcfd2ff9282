import type { Socket } from '../edge/sockets/socket.ts'

/** The wire format: `stock` for clients of the system that a door replaces, `v1` with ids and acknowledgements. */
export type Format = 'stock' | 'v1'

/** One connection in a room, as the broadcaster sees it. */
export type Subscriber<Audience extends string> = {
  readonly socket: Socket
  /** Its audiences besides 'everyone'. Subscribers with equal audiences share the identical array. */
  readonly audiences: readonly Audience[]
  readonly format: Format
  /** The largest frame that it accepts, if the door's protocol fragments messages. */
  readonly maxFrameBytes?: number
}
