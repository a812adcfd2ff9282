import type { TestEvent } from './tally.ts'

/** Notices a job in which no test begins or ends any more. It catches what waits without a timeout. */
export class Watchdog {
  readonly #underWay = new Set<string>()
  readonly #timer: NodeJS.Timeout

  /** `onHang` is called with a sentence that names what was waited for. */
  constructor(limitMs: number, onHang: (reason: string) => void) {
    this.#timer = setTimeout(
      () => onHang(`nothing began or ended for ${limitMs / 1000} s; it waited for ${this.#awaited()}`),
      limitMs,
    )
  }

  see({ type, data }: TestEvent): void {
    if (!['test:dequeue', 'test:complete', 'test:pass', 'test:fail'].includes(type)) return
    const { name } = data as { name: string }
    // The first event is about the file that starts the job.
    if (type === 'test:dequeue' && !name.endsWith('.mjs')) this.#underWay.add(name)
    else this.#underWay.delete(name)
    this.#timer.refresh()
  }

  stop(): void {
    clearTimeout(this.#timer)
  }

  #awaited(): string {
    if (this.#underWay.size === 0)
      return "the file's set-up, or for something that its tests have left running"
    return Array.from(this.#underWay, (name) => `"${name}"`).join(' and ')
  }
}
