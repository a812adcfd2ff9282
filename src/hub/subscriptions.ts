import { type BusSubscriber, checkTopic, type ReceivedMessage } from './bus.ts'

type Subscription = { readonly subscriber: BusSubscriber; state: 'new' | 'back' | 'lost' }

/** The subscribers of each topic of a bus, and the connection state last reported to each. */
export class Subscriptions {
  readonly #topics = new Map<string, Set<Subscription>>()

  /** The topics that have a subscriber. */
  get topics(): string[] {
    return Array.from(this.#topics.keys())
  }

  /** Returns a function that unsubscribes. Throws `BusRefusal` as `checkTopic` does. */
  add(topic: string, subscriber: BusSubscriber): () => void {
    checkTopic(topic)
    const subscription: Subscription = { subscriber, state: 'new' }
    const others = this.#topics.get(topic) ?? new Set()
    this.#topics.set(topic, others.add(subscription))
    return () => {
      others.delete(subscription)
      if (others.size === 0 && this.#topics.get(topic) === others) this.#topics.delete(topic)
    }
  }

  /** Delivers a message to the subscribers that have received `back`. */
  heard(topic: string, message: ReceivedMessage): void {
    for (const { subscriber, state } of this.#topics.get(topic) ?? [])
      if (state === 'back') subscriber.heard(message)
  }

  /** Tells the topic's subscribers that delivery is complete from now on. */
  back(topic: string): void {
    for (const subscription of this.#topics.get(topic) ?? []) {
      if (subscription.state === 'back') continue
      subscription.state = 'back'
      subscription.subscriber.back()
    }
  }

  /** Tells all subscribers that messages are missed until `back`. */
  lost(reason: string): void {
    for (const subscription of Array.from(this.#topics.values()).flatMap((some) => Array.from(some))) {
      if (subscription.state === 'lost') continue
      subscription.state = 'lost'
      subscription.subscriber.lost(reason)
    }
  }

  /** Removes all subscriptions. */
  clear(): void {
    for (const some of this.#topics.values()) some.clear()
    this.#topics.clear()
  }
}
