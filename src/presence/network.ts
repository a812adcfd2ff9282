import type { NodeReport, Nodes } from '../hub/nodes/nodes.ts'

/** A message between nodes. `ask` is the correlation id of a request. */
type Envelope<Message> =
  | Readonly<{ type: 'tell'; message: Message; ask?: number }>
  | Readonly<{ type: 'answer'; ask: number; answer: unknown }>

const topic = 'presence'
const answerWithinMs = 1000

type Question = { waitsFor: Set<number>; answers: unknown[]; done: () => void }

/** Messaging with the other nodes. Without a cluster it does nothing. */
export class Network<Message> {
  readonly #nodes: Nodes | null
  readonly #heard: (message: Message, from: number) => unknown
  readonly #questions = new Map<number, Question>()
  readonly #ends: (() => void)[]
  #lastQuestion = 0

  /** `heard` handles messages from other nodes. Its result is the answer to a request. */
  constructor(nodes: Nodes | null, heard: (message: Message, from: number) => unknown) {
    this.#nodes = nodes
    this.#heard = heard
    const receive = (from: number, value: unknown): void => this.#receive(from, value as Envelope<Message>)
    this.#ends = nodes ? [topic, inboxOf(nodes.number)].map((name) => nodes.subscribe(name, receive)) : []
  }

  /** This node's number; 0 where it serves alone. */
  get number(): number {
    return this.#nodes?.number ?? 0
  }

  /** Whether that node is responsive. */
  hears(node: number): boolean {
    return this.#nodes?.isHeard(node) ?? false
  }

  /** Tells one other node. It may be lost. */
  tell(node: number, message: Message): void {
    this.#publish(inboxOf(node), { type: 'tell', message })
  }

  /** Tells all others. It may be lost. */
  tellAll(message: Message): void {
    if (this.#others.length > 0) this.#publish(topic, { type: 'tell', message })
  }

  /**
   * Sends a request to all other nodes, or to one. `timeoutMs` extends the timeout, and `silent` counts the
   * nodes that did not answer in time. Nodes already unresponsive are not awaited, but may still receive it.
   */
  async ask(
    message: Message,
    { timeoutMs = 0, node = null as number | null } = {},
  ): Promise<{ answers: unknown[]; silent: number }> {
    const asked = this.#others.filter(({ number }) => number === (node ?? number))
    const waitsFor = new Set(asked.flatMap(({ number, isHeard }) => (isHeard ? number : [])))
    const unheard = asked.length - waitsFor.size
    const answers: unknown[] = []
    if (asked.length === 0) return { answers, silent: 0 }
    const ask = ++this.#lastQuestion
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, answerWithinMs + timeoutMs)
      const done = (): void => {
        clearTimeout(timer)
        resolve()
      }
      this.#questions.set(ask, { waitsFor, answers, done })
      this.#publish(node === null ? topic : inboxOf(node), { type: 'tell', message, ask })
      if (waitsFor.size === 0) done()
    })
    this.#questions.delete(ask)
    return { answers, silent: waitsFor.size + unheard }
  }

  close(): void {
    for (const end of this.#ends) end()
  }

  /** The other nodes that are not known to be dead. */
  get #others(): NodeReport[] {
    return this.#nodes?.list().filter(({ number }) => number !== this.number) ?? []
  }

  #publish(name: string, envelope: Envelope<Message>): void {
    this.#nodes?.publish(name, envelope).catch(() => undefined)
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
    const question = this.#questions.get(envelope.ask)
    if (!question?.waitsFor.delete(from)) return
    question.answers.push(envelope.answer)
    if (question.waitsFor.size === 0) question.done()
  }
}

const inboxOf = (node: number): string => `${topic}.${node}`
