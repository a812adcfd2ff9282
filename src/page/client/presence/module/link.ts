import type * as api from './api.ts'
import { Channel, type Signal } from './channel.ts'

/** The server's news about a link's other side (docs/clients/presence.md). */
export type PeerNews = {
  from?: string
  init?: true
  gone?: true
  renamed?: string
  closed?: true
} & Partial<{ sdp: { type: 'offer' | 'answer'; sdp: string }; ice: RTCIceCandidateInit; bye: true }>

export type LinkDeps = {
  iceServers: () => RTCIceServer[]
  /** Sends a signal through the server to one of the other side's connections. */
  signal: (to: string, signal: Signal) => void
  unlink: () => Promise<void>
}

export class Link implements api.Link {
  readonly token: string
  readonly query: unknown
  readonly channels: ReadonlyMap<string, Channel>
  onmessage: ((text: string, from: string) => void) | null = null
  onchange: (() => void) | null = null
  onclose: (() => void) | null = null
  readonly #channels = new Map<string, Channel>()
  readonly #deps: LinkDeps

  constructor(token: string, query: unknown, deps: LinkDeps) {
    this.token = token
    this.query = query
    this.channels = this.#channels
    this.#deps = deps
  }

  send(text: string): number {
    const open = Array.from(this.#channels.values()).filter(({ isOpen }) => isOpen)
    for (const channel of open) channel.send(text)
    return open.length
  }

  async close(): Promise<void> {
    await this.#deps.unlink()
  }

  /** Handles the server's news about this link. It is not part of the public API. */
  receive(news: PeerNews): void {
    const { from, init, gone, renamed, closed } = news
    if (closed) return this.end()
    if (from === undefined) return
    const channel = this.#channels.get(from)
    if (renamed !== undefined) {
      this.#channels.delete(from)
      if (channel) this.#channels.set(renamed, channel)
      this.onchange?.()
    } else if (gone) channel?.close()
    else if (init) this.#open(from, true)
    else if (news.sdp) this.#describe(from, news.sdp)
    else if (news.ice) channel?.receive({ ice: news.ice })
    else if (news.bye) channel?.close()
  }

  /** This is not part of the public API. */
  end(): void {
    for (const channel of [...this.#channels.values()]) channel.close()
    this.onclose?.()
  }

  /** A peer that has started over needs a new channel: the old one would take its offer, and stay mute. */
  #describe(from: string, sdp: NonNullable<PeerNews['sdp']>): void {
    const channel = this.#channels.get(from)
    if (channel && !channel.isOfAnother(sdp.sdp)) channel.receive({ sdp })
    else if (sdp.type === 'offer') this.#open(from, false).receive({ sdp })
    // The answer that this channel has taken was to an abandoned offer.
    else if (channel) this.#open(from, true)
  }

  #open(from: string, isOfferer: boolean): Channel {
    // The other side is starting over, so the old channel is useless.
    this.#channels.get(from)?.close()
    const sidOf = (): string | undefined => Array.from(this.#channels).find(([, one]) => one === channel)?.[0]
    const channel: Channel = new Channel(isOfferer, this.#deps.iceServers(), {
      signal: (signal) => this.#deps.signal(sidOf() ?? from, signal),
      message: (text) => this.onmessage?.(text, sidOf() ?? from),
      changed: () => {
        const sid = sidOf()
        if (channel.hasEnded && sid !== undefined) this.#channels.delete(sid)
        this.onchange?.()
      },
    })
    this.#channels.set(from, channel)
    return channel
  }
}
