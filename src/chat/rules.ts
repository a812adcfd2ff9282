import type { Decision, RoomRules } from '../hub/room-rules.ts'
import type { HistoryQuery } from './query.ts'

/** The user and room that a session key stands for. */
export type Identity = Readonly<{ key: string; user: string; room: number }>

/** A row of the log; `json` is its frame, with the id at the end. */
export type Line = Readonly<{ id: number; room: number; json: string }>

/** A line to store. `id` is the client's idempotency key. */
export type Draft = Readonly<{ user: string; message: string; id: string | null }>

/** A room's state: the id up to which the log has been delivered, except for missing lines. */
export type View = { seen: number }

/** Everyone except clients that still lack older lines. */
export type Audience = 'readers'

/** A change in a room's log. */
export type Fact =
  /** These lines have become visible, in order of id: older ones may be among them. */
  | Readonly<{ type: 'said'; lines: readonly Line[]; seen: number }>
  /** The lines after the id `after` were too many to broadcast, or were not queried for this room. */
  | Readonly<{ type: 'missed'; after: number; seen: number }>

/** A client's line; `subscriber` is the id of their socket. */
export type Job = Draft & Readonly<{ subscriber: number }>

/** Acknowledges that the line with this command id is stored. */
export type Answer = Readonly<{ subscriber: number; id: string }>

/** The maximum number of lines per commit. */
const maxAtOnce = 500

/**
 * The rules of a room's owner half. Each process writes its own clients' lines. A line is broadcast once the
 * feed reads it from the log, whichever process wrote it.
 */
export const rules: RoomRules<View, Job, readonly Draft[], void, Fact, Answer> = {
  batch: (jobs) => Math.min(jobs.length, maxAtOnce),
  decide: (_view, run): Decision<readonly Draft[], Fact, Answer> => ({
    taken: run.length,
    write: run,
    facts: [],
    answers: run.flatMap(({ subscriber, id }) => (id === null ? [] : [{ subscriber, id }])),
    fallbackFacts: null,
  }),
  facts: () => [],
  due: () => null,
  nextDue: () => null,
}

/** The only way in which a view changes. */
export function apply(view: View, { seen }: Fact): void {
  view.seen = seen
}

/**
 * Where a joining client starts in a room delivered up to `seen`. They lack everything after `behind`, read the
 * database up to `upTo`, and get the rest from memory. `isAtHand` returns whether memory has every line after an id.
 */
export function startOf(
  { after, since, limit }: HistoryQuery,
  seen: number,
  isAtHand: (after: number) => boolean,
): { behind: number; upTo: number } {
  // Lines beyond `seen` will arrive live.
  const behind = Math.min(after ?? 0, seen)
  return { behind, upTo: limit === null && since === null && isAtHand(behind) ? behind : seen }
}

/**
 * Whether a session was deleted or now belongs to somebody else. `asked`: the keys looked up; `found`: those that the
 * database has. Nothing is known about other keys.
 */
export function isSessionGone(
  { key, user, room }: Identity,
  found: ReadonlyMap<string, Identity>,
  asked: ReadonlySet<string>,
): boolean {
  const known = found.get(key)
  return asked.has(key) && !(known?.user === user && known.room === room)
}
