import { runInBatches } from './batch-limit.ts'

type Asked<Question, Answer> = Readonly<{
  question: Question
  answered: (answer: Answer) => void
  failed: (error: unknown) => void
}>

/**
 * Batches database queries: questions that arrive while the allowed number of queries is running share the next one. If
 * the database refuses one question, the others are not affected.
 */
export class Batcher<Question, Answer> {
  readonly #ask: (questions: readonly Question[]) => Promise<readonly Answer[]>
  readonly #max: number
  readonly #atOnce: number
  readonly #gatherMs: number
  readonly #many: number
  #waiting: Asked<Question, Answer>[] = []
  #asking = 0

  /**
   * `ask` gets up to `max` questions and returns their answers in order. `atOnce`: how many calls may run concurrently.
   * With 1, the first question waits for others from the same turn of the event loop; with more it is sent at once.
   * `gatherMs`: how long questions that arrived during a call wait for more, unless they fill a batch.
   * `many`: while this many questions wait, twice as many calls may run.
   */
  constructor(
    ask: (questions: readonly Question[]) => Promise<readonly Answer[]>,
    max = 500,
    atOnce = 1,
    gatherMs = 0,
    many = Infinity,
  ) {
    this.#ask = ask
    this.#max = max
    this.#atOnce = atOnce
    this.#gatherMs = gatherMs
    this.#many = many
  }

  /** Rejects if `ask` does. */
  ask(question: Question): Promise<Answer> {
    return new Promise((answered, failed) => {
      this.#waiting.push({ question, answered, failed })
      const allowed = this.#waiting.length < this.#many ? this.#atOnce : 2 * this.#atOnce
      if (this.#asking < allowed) void this.#run()
    })
  }

  async #run(): Promise<void> {
    this.#asking++
    if (this.#atOnce === 1) await new Promise((resolve) => setImmediate(resolve))
    while (this.#waiting.length > 0) {
      const batch = this.#waiting.splice(0, this.#max)
      try {
        await runInBatches(
          batch,
          (part) => this.#answer(part),
          ({ failed }, error) => failed(error),
        )
      } catch (error) {
        // Promises that have already resolved ignore this.
        for (const { failed } of batch) failed(error)
      }
      if (this.#gatherMs > 0 && this.#waiting.length > 0 && this.#waiting.length < this.#max)
        await new Promise((resolve) => setTimeout(resolve, this.#gatherMs))
    }
    this.#asking--
  }

  async #answer(part: readonly Asked<Question, Answer>[]): Promise<void> {
    const answers = await this.#ask(part.map(({ question }) => question))
    for (const [index, { answered }] of part.entries()) answered(answers[index] as Answer)
  }
}
