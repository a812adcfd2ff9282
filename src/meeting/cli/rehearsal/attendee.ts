import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { WebSocket } from 'ws'
import type { AssemblyData, BallotData, Choice, PaperData, VotesData } from '../../assembly/data.ts'
import { subprotocol } from '../../commands/protocol.ts'
import type { SampleMember } from './association.ts'
import { Fault } from './fault.ts'
import type { Figures } from './figures.ts'
import { type Front, openSocket, Refused } from './front.ts'

type Line = { id: number; message: string }
export type ShownPoll = { id?: number; question: string; answers: string[] } & Partial<BallotData>
export type Result = { id: number; tally: number[] | null; ending: string }

type Frame =
  | { type: 'message' | 'disconnect'; data: Line }
  | { type: 'messages'; data: Line[] }
  | { type: 'poll'; data: ShownPoll | null }
  | { type: 'welcome'; data: { result: Result | null } }
  | { type: 'pollend'; data: Result }
  | { type: 'assembly'; data: AssemblyData }
  | { type: 'votes'; data: VotesData }
  | { type: 'paper'; data: PaperData }
  | { type: 'ack'; data: { id: string } }
  | { type: 'error'; msg: string; id?: string; again?: true }

type Pending = { text: string; resolve: () => void; reject: (error: Error) => void }

export type AttendeeDeps = Readonly<{
  meeting: number
  front: Front
  figures: Figures
  /** Whether the server is running. If not, refusals are expected. */
  isServed: () => boolean
  signal: AbortSignal
  /** Is told each frame, once the attendee has taken it. */
  onFrame?: (frame: { type: string }) => void
}>

/** These are the pages' own reconnect delays. */
const returnMs = { stock: 2000, v1: 1000 }
const againMs = 300

/**
 * A simulated member that reconnects like a page. With `isV1` it speaks `plenum.v1` and resends unacknowledged
 * commands; otherwise it behaves like pgeu-system's page.
 */
export class Attendee {
  readonly member: SampleMember
  readonly isV1: boolean
  readonly #attendeeDeps: AttendeeDeps
  #socket: WebSocket | null = null
  readonly #pending = new Map<string, Pending>()
  #isIn = false
  /** The reason for a final disconnect. */
  #gone: string | null = null
  /** How often each line was received, by id. */
  readonly heard = new Map<number, number>()
  readonly papers = new Map<number, string>()
  poll: ShownPoll | null = null
  result: Result | null = null
  assembly: AssemblyData | null = null
  votes: VotesData | null = null

  constructor(member: SampleMember, isV1: boolean, attendeeDeps: AttendeeDeps) {
    this.member = member
    this.isV1 = isV1
    this.#attendeeDeps = attendeeDeps
  }

  get isIn(): boolean {
    return this.#isIn
  }

  /** Why the server disconnected this member; null if it has not. */
  get gone(): string | null {
    return this.#gone
  }

  /** Joins for the first time. Rejects with `Refused` if the upgrade fails, with `Fault` if the join is refused. */
  async join(): Promise<void> {
    const begun = performance.now()
    await this.#connect().catch((error: unknown) => {
      throw this.#gone === null ? error : new Fault(`${this.member.name} was not let in: ${this.#gone}`)
    })
    this.#attendeeDeps.figures.entry.add(performance.now() - begun)
  }

  /** Sends a `plenum.v1` command. Resolves when it is done; throws `Fault` if the server refuses it. */
  ask(command: object): Promise<void> {
    const id = randomUUID()
    const text = JSON.stringify({ ...command, id })
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { text, resolve, reject })
      if (this.#isIn) this.#socket?.send(text)
    })
  }

  /** Sends a command without acknowledgement, as pgeu-system's page does. */
  send(command: object): void {
    if (this.#isIn) this.#socket?.send(JSON.stringify(command))
  }

  /** Whether this question and the member's votes have arrived. */
  canVote(question: string): boolean {
    if (this.poll?.question !== question) return false
    if (!this.isV1) return true
    return this.votes !== null && this.votes.poll === this.poll.id && this.votes.votes.length > 0
  }

  /** Casts the member's own and proxy votes for one answer. Resolves to their number. */
  async vote(question: string, answer: Choice): Promise<number> {
    const vote = { type: 'vote', question, vote: answer }
    if (!this.isV1) {
      this.send(vote)
      return 1
    }
    const { poll, votes } = this.votes ?? { poll: 0, votes: [] }
    for (const { for: member } of votes)
      await this.ask({ ...vote, poll, ...(member === this.member.memberId ? {} : { for: member }) })
    return votes.length
  }

  /** Drops the connection without notice. */
  async lose(): Promise<void> {
    const socket = this.#socket
    if (!socket) return
    const closed = new Promise((resolve) => socket.once('close', resolve))
    socket.terminate()
    await closed
  }

  /** Leaves permanently. */
  leave(): void {
    this.#gone ??= 'left'
    this.#socket?.close(1000)
  }

  /** Resolves once the member has joined. */
  async #connect(): Promise<void> {
    const { front, meeting } = this.#attendeeDeps
    const last = Math.max(0, ...this.heard.keys())
    const url = front.socketUrl(`/ws/meeting/${meeting}/${this.member.key}/${last}`)
    await new Promise<void>((resolve, reject) => {
      const prepare = (socket: WebSocket): void => {
        this.#socket = socket
        socket.on('message', (data: Buffer) => {
          const frame = JSON.parse(data.toString()) as Frame
          this.#take(frame)
          this.#attendeeDeps.onFrame?.(frame)
          if (this.#isIn) resolve()
        })
        socket.on('close', () => {
          reject(new Refused(null, 'the connection ended'))
          this.#lost()
        })
      }
      openSocket(url, this.isV1 ? [subprotocol] : [], prepare).catch(reject)
    })
  }

  #lost(): void {
    const wasIn = this.#isIn
    this.#isIn = false
    if (wasIn && this.#gone === null) void this.#comeBack()
  }

  async #comeBack(): Promise<void> {
    const { signal, figures, isServed } = this.#attendeeDeps
    const lostAt = performance.now()
    const wasKilled = !isServed()
    while (!signal.aborted && this.#gone === null) {
      const delay = this.isV1 ? returnMs.v1 * (0.75 + Math.random() / 2) : returnMs.stock
      await wait(delay, undefined, { signal }).catch(() => undefined)
      const wasServed = isServed()
      try {
        if (signal.aborted) return
        await this.#connect()
        if (wasKilled) figures.back.add(performance.now() - lostAt)
        return
      } catch (error) {
        if (error instanceof Refused && error.status !== null && wasServed) figures.refuse(error.status)
      }
    }
  }

  #take(frame: Frame): void {
    const { figures } = this.#attendeeDeps
    switch (frame.type) {
      case 'message':
        figures.shown(frame.data.message)
        return this.#hear([frame.data])
      case 'messages':
        this.#hear(frame.data)
        return this.#join()
      case 'disconnect':
        this.#gone = frame.data.message
        return
      case 'poll':
        this.poll = frame.data
        return
      case 'welcome':
        this.result = frame.data.result
        return
      case 'pollend':
        this.result = frame.data
        return
      case 'assembly':
        this.assembly = frame.data
        return
      case 'votes':
        this.votes = frame.data
        return
      case 'paper':
        this.papers.set(frame.data.for, frame.data.signed)
        return
      case 'ack':
        this.#settle(frame.data.id)?.resolve()
        return
      case 'error':
        return this.#refuse(frame)
    }
  }

  #join(): void {
    if (this.#isIn) return
    this.#isIn = true
    for (const { text } of this.#pending.values()) this.#socket?.send(text)
  }

  #hear(lines: readonly Line[]): void {
    for (const { id } of lines) this.heard.set(id, (this.heard.get(id) ?? 0) + 1)
  }

  #settle(id: string): Pending | undefined {
    const pending = this.#pending.get(id)
    this.#pending.delete(id)
    return pending
  }

  #refuse({ msg, id = '', again }: Extract<Frame, { type: 'error' }>): void {
    const pending = this.#pending.get(id)
    if (again && pending) {
      setTimeout(() => this.#pending.has(id) && this.#isIn && this.#socket?.send(pending.text), againMs)
      return
    }
    this.#settle(id)?.reject(new Fault(`${this.member.name} was refused by the server: ${msg}`))
  }
}
