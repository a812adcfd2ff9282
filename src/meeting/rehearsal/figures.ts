import { Histogram } from '../../edge/histogram.ts'

/** What is measured while an evening is played. */
export class Figures {
  /** From asking for the websocket until all that was said before is there. */
  readonly entry = new Histogram()
  /** From sending a line until it is on a screen, for each screen. */
  readonly line = new Histogram()
  /** Like `entry`, but for reconnecting, measured from the moment the server was killed. */
  readonly back = new Histogram()
  /** How often the web server has refused somebody while the server was there, by its status. */
  readonly refused = new Map<number, number>()
  /** As they were sent, as the tables have them, and as the record counts them. */
  readonly votes = { sent: 0, stored: 0, counted: 0 }
  readonly #sent = new Map<string, number>()

  /** A line with this text goes out now. */
  sending(text: string): void {
    this.#sent.set(text, performance.now())
  }

  /** It may have to be sent again: how long that takes says nothing. */
  forget(text: string): void {
    this.#sent.delete(text)
  }

  forgetAll(): void {
    this.#sent.clear()
  }

  /** A line has come to a screen. */
  shown(text: string): void {
    const sentAt = this.#sent.get(text)
    if (sentAt !== undefined) this.line.add(performance.now() - sentAt)
  }

  /** In words, '' where nobody was refused. */
  get refusals(): string {
    return Array.from(this.refused, ([status, count]) => `${count} with status ${status}`).join(', ')
  }

  refuse(status: number): void {
    this.refused.set(status, (this.refused.get(status) ?? 0) + 1)
  }
}
