import { Histogram } from '../../../edge/metrics/histogram.ts'

/** The measurements of a rehearsal. */
export class Figures {
  /** The time from requesting the websocket until the history has arrived. */
  readonly entry = new Histogram()
  /** The time from sending a line until it arrives, for each recipient. */
  readonly line = new Histogram()
  /** Like `entry`, but for reconnecting, measured from the moment the server was killed. */
  readonly back = new Histogram()
  /** How often the web server refused somebody while the server was up, by HTTP status. */
  readonly refused = new Map<number, number>()
  /** The numbers of votes sent, stored in the tables, and counted in the record. */
  readonly votes = { sent: 0, stored: 0, counted: 0 }
  readonly #sent = new Map<string, number>()

  /** Records that a line with this text is being sent. */
  sending(text: string): void {
    this.#sent.set(text, performance.now())
  }

  /** Excludes a line from the latencies, because it may have to be resent. */
  forget(text: string): void {
    this.#sent.delete(text)
  }

  forgetAll(): void {
    this.#sent.clear()
  }

  /** Records that a line has reached a screen. */
  shown(text: string): void {
    const sentAt = this.#sent.get(text)
    if (sentAt !== undefined) this.line.add(performance.now() - sentAt)
  }

  /** Describes the refusals, or returns '' if there were none. */
  get refusals(): string {
    return Array.from(this.refused, ([status, count]) => `${count} with status ${status}`).join(', ')
  }

  refuse(status: number): void {
    this.refused.set(status, (this.refused.get(status) ?? 0) + 1)
  }
}
