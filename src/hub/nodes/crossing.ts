import type { RoomHooks } from '../room-rules.ts'
import type { Millis } from '../telling.ts'
import type { Nodes } from './nodes.ts'

/** How what belongs to a door crosses to other nodes: as plain data, and without secrets. */
export type Crossing<View, Job, Fact, Answer> = {
  /** Whether it says only what an owner has to know: the next one finds out by itself. Such a job does not cross. */
  isForOwner: (job: Job) => boolean
  job: (job: Job) => unknown
  jobFrom: (packed: unknown) => Job
  /** Gives the job an idempotency key, so that it is done once however often it is sent. */
  named: (job: Job, name: string) => Job
  /** Whether nodes that listen need it, and not the owner alone. */
  isForAll: (fact: Fact) => boolean
  jobOf: (answer: Answer) => Job
  /** What the node has to know whose client has asked, which knows the job; null where nobody waits for it. */
  answer: (answer: Answer) => unknown
  /** Unpacks an answer and ties it to the original job, on the node whose client asked. */
  answerTo: (packed: unknown, job: Job) => Answer
  view: (view: View, now: Millis) => unknown
  viewFrom: (packed: unknown, now: Millis) => View
  /** What those are told whom the database refuses something, and the error by which they are told so elsewhere. */
  explain: (error: unknown) => string
  refusal: (explained: string) => Error
}

/** What a door does of what happens in its rooms, as far as other nodes are concerned. */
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
  drain: () => Promise<void>
  close: () => void
}

/** The owner half as seen on the node that runs it. */
export type OwnedRoom<View, Job> = OwnerHalf<Job> & {
  load: () => Promise<View | null>
  alone: <Result>(work: () => Promise<Result>) => Promise<Result>
}

export type SharedRoomDeps<View, Job, Fact, Answer> = {
  /** Different for each room of all doors. */
  name: string
  nodes: Nodes
  clock: () => Millis
  crossing: Crossing<View, Job, Fact, Answer>
  /** The listening half, which stays the same when the room changes owner. */
  replica: {
    readonly view: View | null
    onFacts: (facts: readonly Fact[]) => void
    reload: (view: View | null, tellsSame?: boolean) => void
  }
  /** What the door does for this node's clients, whichever node owns the room. */
  hooks: SharedHooks<View, Job, Fact, Answer>
  /** Makes the owner half; `isStale`: there is a view already, which is to be loaded anew. */
  open: (hooks: SharedHooks<View, Job, Fact, Answer>, isStale: boolean) => OwnedRoom<View, Job>
  /** What an owner whose view is this has yet to know of the connections that are here. */
  missing: (view: View) => readonly Job[]
  /** What is to be done about the connections of a node that is no more. */
  lost: (view: View, node: number) => readonly Job[]
  /** Whether nobody is here, and nobody waits. */
  isEmpty: () => boolean
  /** Nobody needs the room here any more. */
  forget: () => void
  /** The room's owner has been silent too long: its clients should reconnect, here or elsewhere. */
  unreachable: () => void
}
