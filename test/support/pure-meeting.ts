import { hashOf } from '../../src/edge/tokens/secret.ts'
import { isRejection } from '../../src/hub/rejection.ts'
import { missingIn } from '../../src/meeting/assembly/missing.ts'
import { countAssembly } from '../../src/meeting/assembly/state.ts'
import type { PackedRoll } from '../../src/meeting/voting/roll.ts'
import { meetingCodec } from '../../src/meeting/live/codec.ts'
import { atDoor } from '../../src/meeting/parts/hall/door.ts'
import type { ItemNews } from '../../src/meeting/parts/agenda/data.ts'
import type { StoredAdvance } from '../../src/meeting/model/advance.ts'
import type { Meeting } from '../../src/meeting/model/view.ts'
import { parseRequest } from '../../src/meeting/commands/protocol.ts'
import { announcer } from '../../src/meeting/commands/announce.ts'
import { decideRun, decisionOf, factsOf, type MeetingDecision } from '../../src/meeting/commands/batch.ts'
import { due, nextDue } from '../../src/meeting/commands/due.ts'
import type { Job } from '../../src/meeting/commands/jobs.ts'
import { attendeeOf, credentialOf, meetingOf, textsOf } from './view.ts'

const timing = { graceMs: 30_000, closeAfterMs: 60_000, joinWindowMs: null }
const keys = { key: Buffer.alloc(294, 255).toString('base64url'), keyHash: '', stampKey: '' }
const tail = { covers: () => true, since: () => [] }

/** The frames that say something about a vote. */
const ofVoting = /^(poll|pollend|votes|paper|papercount|checkin|assembly|mandates|booth|visit)$/

/**
 * A meeting without sockets, database or clock: commands go through the parser and the rules, and their facts are applied
 * and told. Member 1 is its chair.
 */
export class PureMeeting {
  view: Meeting = meetingOf({ state: 'pending', attendees: [] })
  now = 0
  /** The votes in advance, which are read with the roll. */
  advance: StoredAdvance | undefined
  /** Everything that was answered, stored and told, in order. */
  readonly log: unknown[] = []
  /** The text of each line of the record. */
  readonly lines: string[] = []
  /** The items by their ids, as the chair has been told of them. */
  agenda: Readonly<Record<number, ItemNews>> = {}
  /** The data of the newest frame of each type: for a member, for `admins`, or for `everyone`. */
  readonly #told = new Map<string, unknown>()
  readonly #roll: PackedRoll
  readonly #rules = announcer({
    ...{ version: '', graceMs: timing.graceMs, ratePerSecond: () => 1, timezone: 'UTC', utcOffset: 0 },
    wallClock: () => this.now,
  })
  #polls = 0

  constructor(roll: PackedRoll) {
    this.#roll = roll
  }

  told(to: number | 'admins' | 'everyone' | 'booth', type: string) {
    return this.#told.get(`${to} ${type}`)
  }

  come(member: number, entry?: 'opened' | 'reconnected'): void {
    const credential = credentialOf(attendeeOf(member), { state: this.view.state })
    this.run({ type: 'join', subscriber: 100 + member, first: 0, entry, remote: '', gone: false, credential })
  }

  /** A connection ends. One that is lost stays so for longer than the grace period. */
  go(member: number, how: 'left' | 'lost'): void {
    this.run({ type: 'ended', subscriber: 100 + member, member, how })
    if (how === 'lost') this.wait(timing.graceMs)
  }

  /** The organiser replaces or removes the links of these members, or the operator bans them. */
  changeLinks({ replaced = [], removed = [], banned = [] }: Record<string, number[]>): void {
    const { name, state, attendees } = this.view
    const keys = new Map()
    for (const { id, name, key } of attendees.values())
      if (!removed.includes(id))
        keys.set(id, { name, key: replaced.includes(id) ? 'new' : key, allowRejoin: true, proxyName: null })
    const site = {
      name,
      state,
      keys,
      admins: new Set([1]),
      banned: new Set([...this.view.banned, ...banned]),
    }
    this.run({ type: 'site', site, fingerprint: '', revision: Infinity })
  }

  /** Returns 'done', or the code of the refusal. With `booth`, the booth that has this key acts for the member. */
  ask(member: number, frame: object, booth?: string): string {
    const { command } = parseRequest(JSON.stringify(frame), true)
    this.log.push({ member, frame })
    const job = { type: 'command', subscriber: 100 + member, member, command, id: null } as Job
    if (booth) Object.assign(job, { subscriber: 99, booth: hashOf(booth) })
    const [answer] = isRejection(command) ? [{ rejection: command }] : this.run(job)
    const rejection = answer && 'rejection' in answer ? answer.rejection : null
    this.log.push(rejection?.text ?? 'done')
    return rejection?.code ?? 'done'
  }

  /** What the chair and the door are told when they ask. */
  look() {
    const seen = { missing: missingIn(this.view), door: atDoor(this.view as never, '') }
    this.log.push(
      seen.missing,
      seen.door.people.map(({ id, way, thisVote }) => [id, way, thisVote ?? null]),
    )
    return seen
  }

  run(job: Job): MeetingDecision['answers'] {
    const decision = decideRun(this.view, [job], this.now, timing)
    this.#commit(decision)
    this.wait(0)
    return decision.answers
  }

  wait(ms: number): void {
    const until = this.now + ms
    for (let steps = 0; ; steps++) {
      if (steps > 1000) throw new Error('something is due again and again, and the wait does not end')
      const next = due(this.view, this.now, new Map(), { of: (all) => [...all] }, timing.closeAfterMs)
      if (next) this.#commit(decisionOf(next.change))
      else if (this.now === until) return
      else {
        const at = nextDue(this.view, new Map(), timing.closeAfterMs) ?? until
        this.now = at > this.now ? Math.min(until, at) : until
      }
    }
  }

  /** Builds the view anew from plain data, as after a restart or a takeover. */
  reload(): void {
    const packed = JSON.parse(JSON.stringify(meetingCodec.view(this.view, this.now)))
    const { departed, endedPolls } = this.view
    this.view = Object.assign(meetingCodec.viewFrom(packed, this.now), { departed, endedPolls })
    // Only the owner of a meeting knows who has lost the connection, and so whose votes it waits for.
    countAssembly(this.view, this.now)
    this.wait(0)
  }

  /** Returns a function that makes meetings which go on from here, as after a takeover. Their logs begin anew. */
  snapshot(): () => PureMeeting {
    const { now, agenda } = this
    const packed = JSON.stringify(meetingCodec.view(this.view, now))
    const roll = this.#roll
    const polls = this.#polls
    return () => {
      const view = meetingCodec.viewFrom(JSON.parse(packed), now)
      const copy = Object.assign(new PureMeeting(roll), { view, now, agenda })
      copy.#polls = polls
      return copy
    }
  }

  #commit(decision: MeetingDecision): void {
    const { write } = decision
    if (write) this.log.push(write)
    const first = this.lines.length
    this.lines.push(...(write?.lines.map(({ text }) => text) ?? []))
    const committed = write && {
      lines: write.lines.map(({ text }, n) => ({
        id: first + n + 1,
        t: '',
        time: '',
        date: '',
        message: text,
      })),
      poll: write.openPoll ? { id: ++this.#polls, endsInMs: write.openPoll.minutes * 60_000 } : null,
      roll: this.#roll,
      ...(this.advance && { advance: this.advance }),
      signed:
        write.ballot?.papers?.flatMap(({ member, more = [] }) =>
          [member, ...more].map((one) => `signed for ${one}`),
        ) ?? [],
      ...(write.lines.some(({ code }) => code === 'papersKey') && { keys }),
    }
    for (const fact of factsOf(this.view, decision, committed)) {
      this.#rules.apply(this.view, JSON.parse(JSON.stringify(fact)), this.now)
      for (const telling of this.#rules.tell(this.view, fact, this.now)) this.#tell(telling)
    }
  }

  #tell(telling): void {
    const member = telling.subscriber - 100
    if (telling.type === 'sums')
      for (const { tell } of this.#rules.sums.filter(({ of }) => of === telling.of))
        for (const sums of tell(this.view, this.now)) this.#tell(sums)
    if (telling.type === 'all') this.#hear(telling.to, telling.stock, telling.v1)
    if (telling.type === 'one') this.#hear(member, telling.stock, telling.v1)
    if (telling.type === 'join')
      this.#hear(member, ...telling.greet({ member, format: 'v1', first: 0, behind: null }, tail).frames)
  }

  #hear(to: number | string, ...frames: (Buffer | null)[]): void {
    for (const text of frames.flatMap((bytes) => (bytes ? textsOf(bytes) : []))) {
      const { type, data } = JSON.parse(text)
      if (type === 'agenda' && [1, 'admins', 'everyone'].includes(to))
        for (const news of data.items)
          this.agenda = { ...this.agenda, [news.id]: { ...this.agenda[news.id], ...news } }
      if (ofVoting.test(type)) this.log.push(`${to} ${text}`)
      this.#told.set(`${to} ${type}`, data)
    }
  }
}
