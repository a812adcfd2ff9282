import type { Histogram } from '../../../edge/metrics/histogram.ts'
import type { Stage } from '../../../hub/door.ts'
import type { Figures } from './figures.ts'

type Step = { step: string; ok: boolean; text: string }

/** Facts about the environment. Unknown values are null or ''. */
export type Place = {
  memoryBytes: number
  certificateDays: number | null
  /** How far the database's clock is ahead of this machine's. */
  clockOffsetMs: number | null
  postgresql: string
  webServer: string
}

const wordWidth = 22

const quantiles = (durations: Histogram) => ({
  p50: round(durations.quantile(0.5)),
  p99: round(durations.quantile(0.99)),
})
const round = (ms: number | null): number | null => (ms === null ? null : Math.round(ms * 10) / 10)
function spoken(durations: Histogram): string {
  const { p50, p99 } = quantiles(durations)
  const time = (ms: number): string => (ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`)
  return p50 === null || p99 === null ? '' : `${time(p50)} for half of them, ${time(p99)} for 99 %`
}

/** A rehearsal's output: one line per step and then the figures, or everything as JSON at the end. */
export class Report {
  readonly #stage: Pick<Stage, 'say' | 'version' | 'runtime'>
  readonly #json: boolean
  readonly #steps: Step[] = []
  readonly place: Place = {
    memoryBytes: 0,
    certificateDays: null,
    clockOffsetMs: null,
    postgresql: '',
    webServer: '',
  }

  constructor(stage: Pick<Stage, 'say' | 'version' | 'runtime'>, json: boolean) {
    this.#stage = stage
    this.#json = json
  }

  /** Whether no problem has been found so far. */
  get ok(): boolean {
    return this.#steps.every(({ ok }) => ok)
  }

  add(step: string, text: string, ok = true): void {
    this.#steps.push({ step, ok, text })
    if (!this.#json) this.#stage.say(`${ok ? 'ok   ' : 'WRONG'} ${text}`)
  }

  /** Prints the end of the report. `figures` is null if nothing ran. */
  finish(figures: Figures | null): void {
    const { say, version, runtime } = this.#stage
    if (this.#json) {
      const { postgresql, webServer, ...place } = this.place
      const measured = figures && {
        entryMs: quantiles(figures.entry),
        lineMs: quantiles(figures.line),
        backMs: quantiles(figures.back),
        votes: figures.votes,
        refused: Object.fromEntries(figures.refused),
        ...place,
        versions: { plenum: version, runtime, postgresql, webServer },
      }
      return say(JSON.stringify({ ok: this.ok, steps: this.#steps, figures: measured }, null, 2))
    }
    const lines = figures ? this.#lines(figures) : []
    for (const [what, text] of lines) if (text !== '') say(`${what.padEnd(wordWidth)} ${text}`)
    say(this.ok ? 'All is well.' : 'Something is wrong: see the lines that begin with WRONG.')
  }

  /** Formats each figure; an unknown one is ''. */
  #lines({ entry, line, back, votes, refusals }: Figures): [string, string][] {
    const { memoryBytes, certificateDays, clockOffsetMs, postgresql, webServer } = this.place
    const versions = [
      `plenum ${this.#stage.version}`,
      this.#stage.runtime,
      `PostgreSQL ${postgresql}`,
      webServer,
    ]
    return [
      ['to be in', spoken(entry)],
      ['screen to screen', spoken(line)],
      ['back after the kill', spoken(back)],
      ['votes', votes.sent && `${votes.sent} sent, ${votes.stored} stored, ${votes.counted} counted`],
      ['memory', memoryBytes && `${Math.round(memoryBytes / 1024 / 1024)} MiB`],
      ['refused on the way', webServer && (refusals || 'nobody')],
      ['certificate', certificateDays !== null && `days left: ${certificateDays}`],
      ["database's clock", clockOffsetMs !== null && `${Math.abs(clockOffsetMs)} ms from this machine's`],
      ['versions', versions.filter((one) => one !== '').join(', ')],
    ].map(([what, text]) => [String(what), text || ''])
  }
}
