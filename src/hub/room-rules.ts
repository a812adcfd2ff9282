import type { Retry } from '../db/contention.ts'
import type { Prioritizer } from './mailbox.ts'
import type { BatchLimit } from './batch-limit.ts'
import type { Postponed } from './postponement.ts'
import type { Millis } from './telling.ts'

/** The decision on jobs at the front of the queue, as plain data. */
export type Decision<Write, Fact, Answer> = {
  /** How many jobs it covers. */
  taken: number
  /** What must be durable before anything is sent; null if there is nothing to write. */
  write: Write | null
  /** The facts that hold once the write is durable, except those that depend on the commit's result. */
  facts: readonly Fact[]
  /** Answers to the jobs' senders, sent after the facts. */
  answers: readonly Answer[]
  /**
   * Facts that hold even if the database refuses the write: a connection has ended, the site has changed. If this is
   * null, a refused write rejects the jobs.
   */
  fallbackFacts: readonly Fact[] | null
}

/** Scheduled work that is due, and the names under which it is postponed if the database refuses it. */
export type Due<Write, Fact, Answer> = { names: readonly string[]; decision: Decision<Write, Fact, Answer> }

type Soon<Value> = Value | Promise<Value>

/**
 * The rules that a door supplies for the owner half of its rooms. All are pure functions. A decision that takes long to
 * compute may come as a promise: the room waits for it, and the process goes on.
 */
export type RoomRules<View, Job, Write, Committed, Fact, Answer> = {
  /** How many jobs at the front can share a commit: at least one. */
  batch: (jobs: readonly Job[]) => number
  /** Without it, jobs run in arrival order. */
  prioritize?: Prioritizer<Job>
  decide: (view: View, run: readonly Job[], now: Millis) => Soon<Decision<Write, Fact, Answer>>
  /** All facts of a durable decision, including those that depend on the commit's result. */
  facts: (view: View, decision: Decision<Write, Fact, Answer>, committed: Committed | null) => readonly Fact[]
  /** The answers to jobs whose write the store has rolled back by a rule of the door; null for any other error. */
  declined?: (view: View, run: readonly Job[], error: unknown) => readonly Answer[] | null
  /** Scheduled work that is due and not postponed, limited by `batchLimit`; null if there is none. */
  due: (
    view: View,
    now: Millis,
    postponed: Postponed,
    batchLimit: Pick<BatchLimit, 'of'>,
  ) => Soon<Due<Write, Fact, Answer> | null>
  /** When to call `due` next; null if nothing is scheduled. */
  nextDue: (view: View, postponed: Postponed) => Millis | null
  /** Why the view has to be read anew, and due work done, before the next job; null if it holds. */
  outdated?: (view: View) => string | null
}

/** The database no longer matches the view: the commit was rolled back, and the view must be reloaded. */
export class Conflict extends Error {}

/** A job or exclusive work was abandoned because the room was closed. */
export class RoomClosed extends Error {}

export type RoomStore<View, Write, Committed> = {
  /** Fences off writes decided on earlier views, and loads the room; null if it does not exist. */
  load: (before: View | null) => Promise<View | null>
  /** Writes atomically, using `retry`. Throws `Conflict` or the database's error. */
  commit: (write: Write, view: View, retry: Retry) => Promise<Committed>
}

/**
 * What happens when a commit's outcome is unknown, or the database no longer matches the view. `reload`: the view is
 * reloaded before the next decision, and senders may retry. `close`: the room is closed, and its clients reconnect.
 * `reject`: the room goes on, as its view does not mirror the database, and senders may retry.
 */
export type FailurePolicy = 'reload' | 'close' | 'reject'

/** Callbacks with which a door reacts to and logs what happens in its rooms. */
export type RoomHooks<View, Job, Write, Committed, Fact, Answer> = {
  /** Prepares long messages for these facts without blocking the event loop; null if there are none. */
  prepare?: (facts: readonly Fact[]) => Promise<void> | null
  answer: (answers: readonly Answer[]) => void
  /** There is no such room. */
  absent: (jobs: readonly Job[]) => void
  /** The database permanently refused these jobs; their senders must be notified. */
  refused: (jobs: readonly Job[], error: unknown) => void
  /** These jobs were not done, as far as we know; they may be sent again. */
  unavailable: (jobs: readonly Job[], error: unknown) => void
  /** These jobs are dropped without an answer: the room has been closed, or another process owns it. */
  dropped: (jobs: readonly Job[]) => void
  committed: (milliseconds: number, write: Write, committed: Committed) => void
  /** These facts have been applied and announced. */
  published: (facts: readonly Fact[]) => void
  /** The database failed. Not called when it merely refuses a write. */
  databaseFailed: (error: unknown) => void
  /** The database refused a write. */
  notStored: (error: unknown) => void
  /** The view is no longer valid. Under the policy `close` this hook must close the room. */
  invalidated: (error: unknown) => void
  reloaded: (view: View) => void
  /** Another process owns the rooms. */
  fenced: (error: unknown) => void
  /** Another node owns this room: the hook must close it. */
  moved?: () => void
  /** These jobs are done, or their senders have been notified of the failure. */
  finished?: (jobs: readonly Job[]) => void
  /** No work is in progress: the room may be discarded if it has no clients. */
  idle: () => void
  /** An unexpected error: the room cannot go on. */
  failed: (error: unknown) => void
}
