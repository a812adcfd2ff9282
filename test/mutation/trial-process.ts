import { type ChildProcess, fork } from 'node:child_process'

/** How often the code of each mutant was passed. */
type Hits = Record<string, number>
export type Order = { address: string; titles?: string[] | undefined; mutant?: string; hitLimit?: number }
/** `static` is what was passed while the file loaded. */
export type Report = { failure?: string; ms: number; static: Hits; perTest: Record<string, Hits> }

const hangMs = 60_000

/** Runs trial.js, and starts it again after a mutant has made it hang or crash. */
export class TrialProcess {
  #child: ChildProcess | undefined

  async run(order: Order): Promise<Report> {
    const child = (this.#child ??= fork('test/mutation/trial.js', {
      execArgv: ['--max-old-space-size=1024'],
      env: { ...process.env, PLENUM_QUICK: '1' },
      stdio: 'ignore',
    }))
    const timer = setTimeout(() => this.stop(), hangMs)
    const report = await new Promise<Report | null>((resolve) => {
      child
        .on('message', resolve)
        .on('exit', () => resolve(null))
        .send(order)
    })
    clearTimeout(timer)
    child.removeAllListeners('message').removeAllListeners('exit')
    if (!report) this.stop()
    return report ?? { failure: 'it hung or crashed', ms: 0, static: {}, perTest: {} }
  }

  stop(): void {
    this.#child?.kill('SIGKILL')
    this.#child = undefined
  }
}
