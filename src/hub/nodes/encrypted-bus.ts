import type { Bus, BusMessage, BusSubscriber } from '../bus.ts'
import { seal, unseal } from './seal.ts'

export type EncryptedBusOptions = Readonly<{
  /** The protocol version. Messages of other versions are dropped. */
  wire: number
  /** Different for each process on the bus. */
  sender: number
  /** 32 bytes. */
  key: Buffer
  /** Called when a message is dropped for a wrong version or failed authentication. */
  dropped: (why: 'version' | 'key') => void
}>

/**
 * Sends encrypted messages of any length over a bus. Each fragment's header has the version, the sender, its
 * index and the fragment count.
 */
export class EncryptedBus {
  readonly #bus: Bus
  readonly #options: EncryptedBusOptions

  constructor(bus: Bus, options: EncryptedBusOptions) {
    this.#bus = bus
    this.#options = options
  }

  /** Like `Bus.publish`. Subscribers never receive a partial message. */
  async publish(topic: string, { seq, body }: BusMessage): Promise<void> {
    const sealed = seal(this.#options.key, `${topic} ${seq}`, body)
    // The limit may change with each connection.
    const partBytes = this.#bus.maxBodyBytes - headerOf(this.#options, maxParts, maxParts).length
    const count = Math.ceil(sealed.length / partBytes)
    await Promise.all(
      Array.from({ length: count }, (_, n) => {
        const part = sealed.slice(n * partBytes, (n + 1) * partBytes)
        return this.#bus.publish(topic, { seq, body: headerOf(this.#options, n + 1, count) + part })
      }),
    )
  }

  /** Like `Bus.subscribe`, but drops messages that were not sealed with the key. */
  subscribe(topic: string, subscriber: BusSubscriber): () => void {
    /** The fragments of incomplete messages, by sender. */
    const begun = new Map<string, string[]>()
    return this.#bus.subscribe(topic, {
      heard: ({ seq, body }) => {
        const { wire, key, dropped } = this.#options
        const [header = '', version, sender = '', n = '', count = ''] =
          /^(\d+) (\d+) (\d+)\/(\d+):/.exec(body) ?? []
        if (header === '' || seq === null) return dropped('key')
        if (version !== String(wire)) return dropped('version')
        const parts = n === '1' ? [] : (begun.get(sender) ?? [])
        begun.delete(sender)
        // A text that began before we subscribed cannot be reassembled.
        if (Number(n) !== parts.length + 1) return
        parts.push(body.slice(header.length))
        if (n !== count) return void begun.set(sender, parts)
        const text = unseal(key, `${topic} ${seq}`, parts.join(''))
        if (text === null) return dropped('key')
        subscriber.heard({ seq, body: text })
      },
      back: () => subscriber.back(),
      lost(reason) {
        begun.clear()
        subscriber.lost(reason)
      },
    })
  }
}

const maxParts = 1_000_000
const headerOf = ({ wire, sender }: EncryptedBusOptions, n: number, count: number): string =>
  `${wire} ${sender} ${n}/${count}:`
