import { isAbsolute, relative } from 'node:path'
import type { EventData } from 'node:test'
import type { Duration } from './durations.ts'

/** The fields used from the events of node:test's `run`. */
export type TestEvent = { type: string; data?: unknown }
type Ended = EventData.TestPass | EventData.TestFail

const slowestShown = 10
const reasonLines = 12

/** Reasons to skip that CI's machine may have, whatever it installs. */
const machineLimits = [
  'podman has no generator here (it came with 4.4)',
  'no network namespaces can be made here',
  'a small file system cannot be mounted by this user',
  'this machine has no address but loopback',
  'this machine is in no network',
  'this machine has no /proc',
  // .ci/run says at its start which of the following apply.
  'only root mounts a disk',
  'only root on Linux can have a root of its own',
  'podman is tried as root only',
  "the PATH has no newer PostgreSQL than the system's",
  'PLENUM_BALLOTS is not set',
]

/** Counts the tests of many files, for the summary of a run. */
export class Tally {
  passed = 0
  failed = 0
  /** What each job took, by its title. */
  readonly durations = new Map<string, Duration>()
  /** The titles of the jobs in which something failed. */
  readonly failedJobs = new Set<string>()
  /** The job of each skipped test, by its name. */
  readonly #skippedIn = new Map<string, string>()
  readonly #failures: string[] = []
  /** The names of skipped tests, by reason. */
  readonly #skipped = new Map<string, string[]>()
  /** The names of the tests and suites that ran, on any runtime. */
  readonly #played = new Set<string>()
  /** The names of the tests that are declared and have not ended, by job. */
  readonly #pending = new Map<string, Set<string>>()
  readonly #title: string | undefined

  /** `title` is the pattern of `--title`. */
  constructor(title?: string) {
    this.#title = title
  }

  count({ type, data }: TestEvent, job: string): void {
    if (!['test:enqueue', 'test:pass', 'test:fail'].includes(type)) return
    const { name } = data as Ended
    // Node reports the file that starts the job like a test, which passes if there was no other.
    const isStarter = isAbsolute(name) && name.endsWith('.mjs')
    if (isStarter && type !== 'test:fail') return
    const pending = this.#pending.get(job) ?? new Set()
    this.#pending.set(job, pending)
    if (type === 'test:enqueue') pending.add(name)
    else {
      pending.delete(name)
      this.#countResult(type, data as Ended, job)
    }
  }

  /** A process that exits with 0 before its tests have ended reports no failure itself. */
  endJob(job: string): void {
    if (this.failedJobs.has(job)) return
    const pending = this.#pending.get(job)
    const [first] = pending ?? []
    if (first !== undefined) this.fail(job, `its process ended before "${first}" did`)
    else if (!pending && this.#title === undefined) this.fail(job, 'its process ended without a test')
  }

  failEmptyRun(): void {
    if (this.passed + this.failed > 0) return
    const which = this.#title === undefined ? '' : ` with the title "${this.#title}"`
    this.fail('the run', `no test${which} has run`)
  }

  #countResult(type: string, data: Ended, job: string): void {
    const { name, todo, details } = data
    const skip = todo ? 'it is marked as to do' : data.skip
    const isSuite = details.type === 'suite'
    if (skip === undefined) this.#played.add(name)
    else this.#skippedIn.set(name, job)
    if (skip !== undefined) this.skip(name, typeof skip === 'string' ? skip : 'no reason is given')
    else if (type === 'test:fail') {
      // A suite fails whenever its tests do, so it counts only if the suite itself failed.
      const cause = (details as EventData.TestFail['details']).error as Error & { failureType?: string }
      if (isSuite && cause.failureType === 'subtestsFailed') return
      // If files share a process, name the one that has the test.
      const { file: place = '' } = data
      const named = place.endsWith('.test.ts') ? job.replace(/.*(?=, server on)/, relative('', place)) : job
      this.fail(named, `${name}\n${reasonOf(cause)}`, job)
    } else if (!isSuite) this.passed++
  }

  skip(name: string, reason: string): void {
    this.#skipped.set(reason, [...(this.#skipped.get(reason) ?? []), name])
  }

  fail(place: string, reason: string, job = place): void {
    this.failed++
    this.failedJobs.add(job)
    this.#failures.push(`${place}: ${reason}`)
  }

  /** Counts as failed what ran on no runtime, unless the machine cannot run it. */
  failUnexpectedSkips(): void {
    for (const [reason, names] of this.#skipped)
      for (const name of names)
        if (!this.#played.has(name) && !machineLimits.includes(reason))
          this.fail(name, `skipped, as ${reason}`, this.#skippedIn.get(name))
  }

  /** The lines for the end of a run: the slowest files, what was skipped and why, what failed, and the numbers. */
  report(): string[] {
    const lines = ['', 'slowest files, with what they take of a core:']
    const slowest = [...this.durations]
      .toSorted(([, a], [, b]) => b.seconds - a.seconds)
      .slice(0, slowestShown)
    for (const [name, { seconds, cpu }] of slowest)
      lines.push(`  ${column(seconds)} s ${column(cpu)} s  ${name}`)
    let skipped = 0
    for (const [reason, names] of this.#skipped) {
      skipped += names.length
      const more = names.length > 1 ? ` and ${names.length - 1} more` : ''
      lines.push(`skipped, as ${reason}: ${names[0]}${more}`)
    }
    for (const failure of this.#failures) lines.push(`failed: ${failure}`)
    lines.push('', `${this.passed} passed, ${this.failed} failed, ${skipped} skipped`)
    return lines
  }
}

/** Returns the first lines of an error, indented. Often only the end of a long run's output is kept. */
function reasonOf(error: Error): string {
  const { stack, message } = error.cause instanceof Error ? error.cause : error
  const lines = (stack ?? message).split('\n').slice(0, reasonLines)
  return lines.map((line) => `    ${line.slice(0, 200)}`).join('\n')
}

const column = (seconds: number): string => seconds.toFixed(1).padStart(6)

const summary = /^(tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) [\d.]+$/

/** Whether the event is one of the totals that `run` reports at the end of each file. */
export function isSummary({ type, data }: TestEvent): boolean {
  return type === 'test:diagnostic' && summary.test((data as EventData.TestDiagnostic).message)
}
