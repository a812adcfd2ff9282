import { setImmediate as nextTurn } from 'node:timers/promises'
import { inSteps } from '../../counting/in-steps.ts'
import type { MemberId } from '../model/member.ts'
import { openSealer, type SealerOptions } from '../store/sealer.ts'
import { nodeOf } from '../../edge/sockets/connection-id.ts'
import type { OwnerHalf, SharedHooks } from '../../hub/nodes/contracts.ts'
import type { Nodes } from '../../hub/nodes/nodes.ts'
import { SharedRoom } from '../../hub/nodes/shared-room.ts'
import type { Replica } from '../../hub/replica.ts'
import { Room, type RoomDeps } from '../../hub/room.ts'
import type { RoomRules } from '../../hub/room-rules.ts'
import { watchSleep } from '../../hub/sleep.ts'
import type { Millis } from '../../hub/telling.ts'
import { closingOf } from '../parts/ballot/state.ts'
import type { Client } from './client.ts'
import { joinAgain, meetingCodec } from './codec.ts'
import { type DisconnectWord, disconnects } from '../model/disconnects.ts'
import type { Audience } from '../model/telling.ts'
import { type Meeting, subscriberOf } from '../model/view.ts'
import type { Write } from '../model/writes.ts'
import type { Answer, Job } from '../commands/jobs.ts'
import {
  batch,
  decideRun,
  decisionOf,
  declineWrite,
  declineForAdvance,
  prioritize,
  type Timing,
  factsOf,
} from '../commands/batch.ts'
import { due, nextDue } from '../commands/due.ts'
import type { Fact } from '../model/facts.ts'
import type { Committed, MeetingStore } from '../store/meeting-store.ts'
import { Contested } from '../../hub/base-stamps.ts'
import { refuse } from '../model/rejections.ts'
import { BackgroundFrozen } from '../preparation/advance/background.ts'
import { AdvanceAffected } from '../preparation/advance/guard.ts'

type MeetingReplica = Replica<Meeting, Fact, Audience, DisconnectWord, Client>

/** Minimum grace period in a cluster: after a takeover, other nodes need time to report their clients. */
export const minGraceMs = 5000

/** How often a poll past its deadline checks whether its last votes have arrived. */
const heldMs = 100

/** A meeting's room name, unique across all doors. */
export const nameOf = (meeting: number): string => `meeting.${meeting}`

type OwnerHalfOptions = Pick<
  RoomDeps<Meeting, Job, Write, Committed, Fact, Answer>,
  'hooks' | 'retry' | 'clock' | 'maxQueued'
> &
  Omit<SealerOptions, 'push'> & {
    meeting: number
    nodes: Nodes | null
    timing: Timing
    store: MeetingStore
    replica: MeetingReplica
    /** Called when this node no longer needs a meeting that another node serves. */
    forget: () => void
    unreachable: () => void
  }

/** Opens a meeting's owner half: a local room, or a shared one in a cluster. */
export function openOwnerHalf(options: OwnerHalfOptions): OwnerHalf<Job> & { readonly isOwner?: boolean } {
  const { meeting, nodes, replica, timing, clock } = options
  const heldUntil = ({ poll }: Meeting): Millis =>
    nodes && poll && closingOf(poll) <= clock() && shared.isCatchingUp ? clock() + heldMs : -Infinity
  const open = (others: Partial<SharedHooks<Meeting, Job, Fact, Answer>>, isStale: boolean) => {
    const hooks = { ...options.hooks, ...others }
    const sealer = openSealer({ ...options, push: (job) => room.push(job) })
    const room = new Room<Meeting, Job, Write, Committed, Fact, Answer>({
      rules: ownerRules(timing, heldUntil, watchSleep(clock)),
      ...options,
      hooks: {
        ...hooks,
        published(facts) {
          hooks.published(facts)
          sealer.follow(replica.view, facts)
        },
        dropped(jobs) {
          sealer.close()
          hooks.dropped(jobs)
        },
      },
      onUnknown: 'reload',
      isStale,
    })
    return room
  }
  if (!nodes) return open({}, false)
  const shared: SharedRoom<Meeting, Job, Fact, Answer> = new SharedRoom({
    ...options,
    nodes,
    open,
    name: nameOf(meeting),
    codec: meetingCodec,
    missing: (view) => missing(view, replica, nodes.number),
    lost: (view, node) => lost(view, node, () => true),
    isEmpty: () => replica.isEmpty,
    stored: { newest: ({ lastLine }) => lastLine.id, read: (before) => options.store.read(before) },
    unreachable() {
      if (shared.draining || replica.subscribers.size === 0) return options.unreachable()
      // Subscribers keep reading from the database, but pending joins need the owner.
      for (const subscriber of replica.waiting.keys()) replica.forget(subscriber)?.close()
    },
  })
  return shared
}

/** The rules of the owner half, with the settings that they take. */
function ownerRules(
  timing: Timing,
  heldUntil: (meeting: Meeting) => Millis,
  hasSlept: () => boolean,
): RoomRules<Meeting, Job, Write, Committed, Fact, Answer> {
  return {
    batch,
    prioritize,
    decide: (meeting, run, now) => inSteps(() => decideRun(meeting, run, now, timing), nextTurn),
    facts: factsOf,
    // A break is as long as the database says. A running poll keeps the time that it had left.
    outdated: ({ poll }) => (!poll && hasSlept() ? 'the machine has slept' : null),
    declined(meeting, run, error) {
      if (error instanceof BackgroundFrozen) return declineWrite(run, refuse('backgroundFrozen'))
      // Only the invitation's own words are checked as they are written.
      if (error instanceof Contested)
        return declineWrite(run, { ...refuse('textChanged'), values: error.stored as Record<string, string> })
      return error instanceof AdvanceAffected ? declineForAdvance(meeting, run, error.values) : null
    },
    due(meeting, now, postponed, batchLimit) {
      const held = heldUntil(meeting)
      return inSteps(() => {
        const next = due(meeting, now, postponed, batchLimit, timing.closeAfterMs, held)
        return next && { names: next.names, decision: decisionOf(next.change) }
      }, nextTurn)
    },
    nextDue: (meeting, postponed) => nextDue(meeting, postponed, timing.closeAfterMs, heldUntil(meeting)),
  }
}

/** Returns 'ended' jobs for the node's connections that match `isGone`. */
function lost(view: Meeting, node: number, isGone: (subscriber: number) => boolean): Job[] {
  return Array.from(view.attendees.values()).flatMap((attendee): Job[] => {
    const subscriber = subscriberOf(attendee)
    if (subscriber === null || nodeOf(subscriber) !== node || !isGone(subscriber)) return []
    return [{ type: 'ended', subscriber, member: attendee.id, how: 'lost' }]
  })
}

/**
 * Reconciles this node's clients with the owner's view: rejoins those that the owner considers away, reports
 * those that are gone, and ends those that have since connected elsewhere.
 */
export function missing(
  view: Meeting,
  replica: Pick<MeetingReplica, 'subscribers' | 'knows' | 'end'>,
  node: number,
): Job[] {
  const here = Array.from(replica.subscribers).flatMap(([subscriber, { member, isScreen }]): Job[] => {
    const attendee = isScreen ? undefined : view.attendees.get(member)
    if (!attendee) return []
    const known = subscriberOf(attendee)
    if (known === null) return [joinAgain(view, attendee, subscriber)]
    if (known !== subscriber) replica.end(subscriber, disconnects.takenOver)
    return []
  })
  return [...here, ...lost(view, node, (subscriber) => !replica.knows(subscriber))]
}

/** The connection of each connected attendee, on this node or another. */
export function connected(
  { subscribers }: Pick<MeetingReplica, 'subscribers'>,
  view: Meeting | null,
  nodes: Pick<Nodes, 'number' | 'isHeard'> | null,
): Map<MemberId, number> {
  const here = Array.from(subscribers).filter(([, { isScreen }]) => !isScreen)
  return new Map([
    ...(nodes ? elsewhere(view, nodes) : []),
    ...here.map(([subscriber, { member }]) => [member, subscriber] as const),
  ])
}

/**
 * The attendees' connections on other responsive nodes. Unresponsive nodes are left out, because nobody would
 * report their connections as lost.
 */
export function elsewhere(
  view: Meeting | null,
  nodes: Pick<Nodes, 'number' | 'isHeard'>,
): (readonly [MemberId, number])[] {
  return Array.from(view?.attendees.values() ?? []).flatMap((attendee) => {
    const subscriber = subscriberOf(attendee)
    if (subscriber === null || nodeOf(subscriber) === nodes.number) return []
    return nodes.isHeard(nodeOf(subscriber)) ? [[attendee.id, subscriber] as const] : []
  })
}
