import { doInPortions } from './portion.ts'

type Asked<Question, Answer> = Readonly<{
  question: Question
  answered: (answer: Answer) => void
  failed: (error: unknown) => void
}>

/**
 * Asks the database once for many: what is asked while as many questions are under way as may be goes together. What the database
 * refuses of one concerns no other.
 */
export class Batcher<Question, Answer> {
  readonly #ask: (questions: readonly Question[]) => Promise<readonly Answer[]>
  readonly #max: number
  readonly #atOnce: number
  #waiting: Asked<Question, Answer>[] = []
  #asking = 0

  /**
   * `ask` gives an answer for each question, in their order; it gets `max` of them together. Where it is called for the next ones
   * only when it is done, the first one waits for what else is asked in its turn of the event loop; `atOnce`: how often it may be
   * under way, and with more than one nobody waits.
   */
  constructor(ask: (questions: readonly Question[]) => Promise<readonly Answer[]>, max = 500, atOnce = 1) {
    this.#ask = ask
    this.#max = max
    this.#atOnce = atOnce
  }

  /** Rejects as `ask` does. */
  ask(question: Question): Promise<Answer> {
    return new Promise((answered, failed) => {
      this.#waiting.push({ question, answered, failed })
      if (this.#asking < this.#atOnce) void this.#run()
    })
  }

  async #run(): Promise<void> {
    this.#asking++
    if (this.#atOnce === 1) await new Promise((resolve) => setImmediate(resolve))
    while (this.#waiting.length > 0) {
      const batch = this.#waiting.splice(0, this.#max)
      try {
        await doInPortions(
          batch,
          (part) => this.#answer(part),
          ({ failed }, error) => failed(error),
        )
      } catch (error) {
        // Whoever has an answer keeps it.
        for (const { failed } of batch) failed(error)
      }
    }
    this.#asking--
  }

  async #answer(part: readonly Asked<Question, Answer>[]): Promise<void> {
    const answers = await this.#ask(part.map(({ question }) => question))
    for (const [index, { answered }] of part.entries()) answered(answers[index] as Answer)
  }
}
