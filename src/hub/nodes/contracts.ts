import type { RoomHooks } from '../room-rules.ts'
import type { Millis, Origin } from '../telling.ts'
import type { Nodes } from './nodes.ts'
import type { StoredRoom } from './record-watch.ts'

/** How a door's jobs, answers and views are serialized for other nodes: as plain data, without secrets. */
export type RoomCodec<View, Job, Fact, Answer> = {
  /**
   * Whether the job matters only to the current owner. It is not forwarded: the next owner finds out by
   * itself.
   */
  isForOwner: (job: Job) => boolean
  job: (job: Job) => unknown
  jobFrom: (packed: unknown) => Job
  /** Marks the job, unless it is marked already, so that it is done once however often it is sent. */
  withOrigin: (job: Job, origin: Origin) => Job
  /** Serializes a fact; null if only the owner needs it. */
  fact: (fact: Fact) => unknown
  factFrom: (packed: unknown) => Fact
  jobOf: (answer: Answer) => Job
  /**
   * Serializes an answer for the originating node, which already has the job; null if nobody waits for it.
   */
  answer: (answer: Answer) => unknown
  /** Unpacks an answer and ties it to the original job, on the node whose client asked. */
  answerTo: (packed: unknown, job: Job) => Answer
  view: (view: View, now: Millis) => unknown
  viewFrom: (packed: unknown, now: Millis) => View
  /**
   * Turns a database refusal into text for clients; `refusal` turns that back into an error on their node.
   */
  explain: (error: unknown) => string
  refusal: (explained: string) => Error
}

/** The room hooks that are relevant across nodes. */
export type SharedHooks<View, Job, Fact, Answer> = Pick<
  RoomHooks<View, Job, never, never, Fact, Answer>,
  | 'answer'
  | 'absent'
  | 'refused'
  | 'unavailable'
  | 'dropped'
  | 'published'
  | 'reloaded'
  | 'finished'
  | 'moved'
  | 'idle'
>

/** What the clients of a room need of its owner half, whichever node that is on. */
export type OwnerHalf<Job> = {
  readonly queued: number
  readonly full: boolean
  readonly stalled: boolean
  readonly draining: boolean
  push: (...jobs: Job[]) => void
  wake: () => void
  /**
   * Passes a follower the record's end position in the database. A follower that stays behind attaches again, or reads
   * the view from the database if it cannot hear from the owner. Rejects if the database fails.
   */
  followRecord?: (end: number) => Promise<void>
  drain: () => Promise<void>
  close: () => void
}

/** The owner half as seen on the node that runs it. */
export type OwnedRoom<View, Job> = OwnerHalf<Job> & {
  load: () => Promise<View | null>
  alone: <Result>(work: () => Promise<Result>) => Promise<Result>
}

export type SharedRoomDeps<View, Job, Fact, Answer> = {
  /** Unique across all doors. */
  name: string
  nodes: Nodes
  clock: () => Millis
  codec: RoomCodec<View, Job, Fact, Answer>
  /** The listening half, which stays the same when the room changes owner. */
  replica: {
    readonly view: View | null
    onFacts: (facts: readonly Fact[]) => void
    reload: (view: View | null, tellsSame?: boolean) => void
  }
  /** Without it `followRecord` does nothing: a follower learns only what the bus delivers. */
  stored?: StoredRoom<View>
  /** What the door does for this node's clients, whichever node owns the room. */
  hooks: SharedHooks<View, Job, Fact, Answer>
  /** Creates the owner half. `isStale` means that a view exists and must be reloaded. */
  open: (hooks: SharedHooks<View, Job, Fact, Answer>, isStale: boolean) => OwnedRoom<View, Job>
  /** Returns the jobs that bring the owner's view up to date with this node's connections. */
  missing: (view: View) => readonly Job[]
  /** Returns the jobs that clean up a lost node's connections. */
  lost: (view: View, node: number) => readonly Job[]
  /**
   * Called before the room starts or resumes with an owner or a snapshot. A door whose jobs must never be sent twice
   * closes a room that has begun, and returns true.
   */
  interrupt?: () => boolean
  /** Whether the room has no connected or waiting clients on this node. */
  isEmpty: () => boolean
  /** Called when this node no longer needs the room. */
  forget: () => void
  /** Called at each tick once the bus has been down too long: clients that need the owner should reconnect. */
  unreachable: () => void
}
