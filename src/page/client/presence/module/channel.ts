import type * as api from './api.ts'

/** A WebRTC signaling message, relayed by the server. */
export type Signal =
  | { sdp: { type: 'offer' | 'answer'; sdp: string } }
  | { ice: RTCIceCandidateInit }
  | { bye: true }

/** A lost signal could leave the channel waiting forever. */
const openWithinMs = 30_000

/** It stays the same in all descriptions of one connection (RFC 9429, section 5.2.2). */
const sessionOf = (sdp: string): string | undefined => /^o=\S+ (\S+)/m.exec(sdp)?.[1]

export type ChannelEvents = {
  signal: (signal: Signal) => void
  /** Called when the channel opens or ends permanently. */
  changed: () => void
  message: (text: string) => void
}

/**
 * Both sides may add tracks at the same moment, and then each makes an offer. The side that did not make the first
 * offer gives way (the pattern of WebRTC 1.0, section 10.7).
 */
export class Channel implements api.Channel {
  readonly connection: RTCPeerConnection
  readonly #events: ChannelEvents
  /** The channel has a fixed id, so neither side has to announce it. */
  readonly #data: RTCDataChannel
  readonly #givesWay: boolean
  #isOffering = false
  #ignores = false
  /** Signals are handled one at a time, in order. */
  #signals: Promise<void> = Promise.resolve()
  #hasEnded = false
  /** The session id of the other side's `RTCPeerConnection`. */
  #session: string | undefined

  /** `isOfferer`: whether the server has asked this side to begin. */
  constructor(isOfferer: boolean, iceServers: RTCIceServer[], events: ChannelEvents) {
    this.#events = events
    this.#givesWay = !isOfferer
    this.connection = new RTCPeerConnection({ iceServers })
    this.connection.addEventListener('icecandidate', ({ candidate }) => {
      if (candidate) events.signal({ ice: candidate.toJSON() })
    })
    this.connection.addEventListener('connectionstatechange', () => {
      if (this.connection.connectionState === 'failed') this.close()
    })
    this.#data = this.connection.createDataChannel('plenum', { negotiated: true, id: 0 })
    const opening = setTimeout(() => this.close(), openWithinMs)
    this.#data.addEventListener('open', () => {
      clearTimeout(opening)
      events.changed()
    })
    this.#data.addEventListener('close', () => this.close())
    this.#data.addEventListener('message', ({ data }) => events.message(String(data)))
    // The answering side makes no offer until something changes.
    if (isOfferer) this.#offersChanges()
  }

  get isOpen(): boolean {
    return this.#data.readyState === 'open'
  }

  get hasEnded(): boolean {
    return this.#hasEnded
  }

  send(text: string): void {
    if (this.isOpen) this.#data.send(text)
  }

  /** Whether this description is of another `RTCPeerConnection` than the earlier ones. */
  isOfAnother(sdp: string): boolean {
    return this.#session !== undefined && this.#session !== sessionOf(sdp)
  }

  /** Handles a signal from the other side. */
  receive(signal: Signal): void {
    if ('sdp' in signal) this.#session ??= sessionOf(signal.sdp.sdp)
    this.#signals = this.#signals.then(() => this.#take(signal)).catch(() => undefined)
  }

  close(): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.connection.close()
    this.#events.changed()
  }

  #offersChanges(): void {
    this.connection.onnegotiationneeded ??= () => {
      this.#isOffering = true
      this.connection
        .setLocalDescription()
        .then(() => this.#tellDescription())
        // It has been closed.
        .catch(() => undefined)
        .finally(() => (this.#isOffering = false))
    }
  }

  #tellDescription(): void {
    const description = this.connection.localDescription
    if (description?.type !== 'offer' && description?.type !== 'answer') return
    this.#events.signal({ sdp: { type: description.type, sdp: description.sdp } })
  }

  async #take(signal: Signal): Promise<void> {
    const { connection } = this
    if ('bye' in signal) return this.close()
    if ('ice' in signal) {
      // The candidates of an ignored offer are useless.
      if (!this.#ignores) await connection.addIceCandidate(signal.ice)
      return
    }
    const isOffer = signal.sdp.type === 'offer'
    this.#ignores = isOffer && !this.#givesWay && (this.#isOffering || connection.signalingState !== 'stable')
    if (this.#ignores) return
    await connection.setRemoteDescription(signal.sdp)
    if (!isOffer) return
    await connection.setLocalDescription()
    this.#tellDescription()
    this.#offersChanges()
  }
}
