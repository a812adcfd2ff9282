import type { NodeReport, Nodes } from '../hub/nodes/nodes.ts'

/** A message between nodes. `ask` is the correlation id of a request. */
type Envelope<Message> =
  | Readonly<{ type: 'tell'; message: Message; ask?: number }>
  | Readonly<{ type: 'answer'; ask: number; answer: unknown }>

const topic = 'presence'
const answerWithinMs = 1000
/** Limit of envelopes in one message of the bus. */
const maxBatch = 50

/** Healthy nodes answer within this time, so there is no need to look up which nodes matter. */
const lateMs = 25

type AskOptions = Readonly<{
  /** Extends the timeout. */
  timeoutMs?: number
  /** The only node to ask. */
  node?: number
  /** Finds the nodes whose answers matter, or null for all. It is called once a node is late, and never rejects. */
  concerned?: () => Promise<readonly number[] | null>
}>

/** Messaging with the other nodes. Without a cluster it does nothing. */
export class Network<Message> {
  readonly #nodes: Nodes | null
  readonly #heard: (message: Message, from: number) => unknown
  readonly #questions = new Map<number, (from: number, answer: unknown) => void>()
  readonly #ends: (() => void)[]
  /** What is sent at the end of this turn of the event loop, in order. */
  readonly #outgoing: { name: string; envelopes: Envelope<unknown>[] }[] = []
  #lastQuestion = 0

  /** `heard` handles messages from other nodes. Its result is the answer to a request. */
  constructor(nodes: Nodes | null, heard: (message: Message, from: number) => unknown) {
    this.#nodes = nodes
    this.#heard = heard
    const receive = (from: number, value: unknown): void => {
      for (const envelope of value as Envelope<Message>[]) this.#receive(from, envelope)
    }
    this.#ends = nodes ? [topic, inboxOf(nodes.number)].map((name) => nodes.subscribe(name, receive)) : []
  }

  /** This node's number; 0 if it runs standalone. */
  get number(): number {
    return this.#nodes?.number ?? 0
  }

  /** Whether the bus is down, or some node is not heard. That one may be unknown here, so `ask` does not miss it. */
  get isTroubled(): boolean {
    return this.#nodes !== null && (!this.#nodes.isConnected || this.#nodes.trouble !== null)
  }

  /** Whether that node is responsive. */
  hears(node: number): boolean {
    return this.#nodes?.isHeard(node) ?? false
  }

  /** Sends a message to one other node. It may be lost. */
  tell(node: number, message: Message): void {
    this.#publish(inboxOf(node), { type: 'tell', message })
  }

  /** Sends a message to all other nodes. It may be lost. */
  tellAll(message: Message): void {
    if (this.#others.length > 0) this.#publish(topic, { type: 'tell', message })
  }

  /**
   * Sends a request to all other nodes, or to one. `silent` counts the nodes that matter and did not answer in time.
   * Nodes already unresponsive are not awaited, but may still receive it.
   */
  async ask(
    message: Message,
    { timeoutMs = 0, node, concerned }: AskOptions = {},
  ): Promise<{ answers: unknown[]; silent: number }> {
    let missing = this.#others.filter(({ number }) => number === (node ?? number))
    const answers: unknown[] = []
    if (missing.length === 0) return { answers, silent: 0 }
    const ask = ++this.#lastQuestion
    const timers: NodeJS.Timeout[] = []
    await new Promise<void>((resolve) => {
      let isNarrowed = !concerned
      const check = (): void => {
        if (missing.every(({ isHeard }) => isNarrowed && !isHeard)) resolve()
      }
      const narrow = async (): Promise<void> => {
        const nodes = await concerned?.()
        if (nodes) missing = missing.filter(({ number }) => nodes.includes(number))
        isNarrowed = true
        check()
      }
      this.#questions.set(ask, (from, answer) => {
        if (!missing.some(({ number }) => number === from)) return
        missing = missing.filter(({ number }) => number !== from)
        answers.push(answer)
        check()
      })
      this.#publish(node === undefined ? topic : inboxOf(node), { type: 'tell', message, ask })
      timers.push(setTimeout(resolve, answerWithinMs + timeoutMs))
      if (missing.some(({ isHeard }) => !isHeard)) void narrow()
      else if (concerned) timers.push(setTimeout(() => void narrow(), lateMs))
    })
    for (const timer of timers) clearTimeout(timer)
    this.#questions.delete(ask)
    return { answers, silent: missing.length }
  }

  close(): void {
    this.#flush()
    for (const end of this.#ends) end()
  }

  /** The other nodes that are not known to be dead. */
  get #others(): NodeReport[] {
    return this.#nodes?.others() ?? []
  }

  /**
   * A bus message costs three processes more work than the event in it. So the events of one turn share a message,
   * which lets a node that falls behind catch up.
   */
  #publish(name: string, envelope: Envelope<Message>): void {
    if (!this.#nodes) return
    const last = this.#outgoing.at(-1)
    if (!last) setImmediate(() => this.#flush())
    if (last?.name === name && last.envelopes.length < maxBatch) last.envelopes.push(envelope)
    else this.#outgoing.push({ name, envelopes: [envelope] })
  }

  #flush(): void {
    for (const { name, envelopes } of this.#outgoing.splice(0))
      this.#nodes?.publish(name, envelopes).catch(() => undefined)
  }

  #receive(from: number, envelope: Envelope<Message>): void {
    if (from === this.number) return
    if (envelope.type === 'tell') {
      const { message, ask } = envelope
      const answer = this.#heard(message, from)
      if (ask !== undefined)
        void Promise.resolve(answer).then((answer) =>
          this.#publish(inboxOf(from), { type: 'answer', ask, answer }),
        )
      return
    }
    this.#questions.get(envelope.ask)?.(from, envelope.answer)
  }
}

const inboxOf = (node: number): string => `${topic}.${node}`
