import { setTimeout as wait } from 'node:timers/promises'
import type { Outcome } from './history.ts'
import type { MeetingFixture } from './meeting-fixture.ts'
import type { Frame, Line, Member, PollResult, PollState } from './meeting-client.ts'

const retryMs = 50

/** A plenum.v1 client that resends each command, across connections, until it gets a final answer. */
export class Resender {
  readonly lines: Line[] = []
  /** The poll results received. */
  readonly endings: PollResult[] = []
  /** The last poll's result, even if it ended while the client was disconnected. */
  result: PollResult | null = null
  /** The texts of final errors, by command id. */
  readonly rejected = new Map<string, string>()
  /** The number of resends. */
  repeats = 0
  poll: (PollState & { id: number }) | null = null
  /** The signatures of ballot papers, by poll and vote owner. */
  readonly papers = new Map<string, string>()
  readonly #meeting: MeetingFixture
  readonly #index: number
  readonly #pending = new Map<string, { command: object; sentOn: Member | null }>()
  #member: Member | null = null
  #count = 0
  #left = false
  readonly #running: Promise<void>

  constructor(meeting: MeetingFixture, index: number) {
    this.#meeting = meeting
    this.#index = index
    this.#running = this.#run()
  }

  /** How many commands have no answer yet. */
  get waiting(): number {
    return this.#pending.size
  }

  get isHere(): boolean {
    return this.#member !== null
  }

  /** Sends a command, and returns its id. */
  send(command: object): string {
    const id = `${this.#index}-${++this.#count}`
    this.#pending.set(id, { command, sentOn: null })
    this.#sendNext()
    return id
  }

  /** Returns the known outcome of the command with this id. */
  fateOf(id: string): Outcome {
    if (this.isPending(id)) return 'unknown'
    return this.rejected.has(id) ? 'refused' : 'done'
  }

  /** Whether the command has no answer yet. */
  isPending(id: string): boolean {
    return this.#pending.has(id)
  }

  async leave(): Promise<void> {
    this.#left = true
    this.#member?.ws.terminate()
    await this.#running
  }

  async #run(): Promise<void> {
    while (!this.#left) {
      try {
        const first = this.lines.at(-1)?.id ?? 0
        const member = await this.#meeting.connect(this.#index, { first, protocols: ['plenum.v1'] })
        member.ws.on('message', (data) => this.#take(JSON.parse((data as Buffer).toString()) as Frame))
        for (const frame of member.frames) this.#take(frame)
        await member.next('welcome', () => true, 20_000)
        this.#member = member
        this.#sendNext()
        await member.closed
      } catch {
        // refused or lost while joining: it will reconnect
      }
      this.#member = null
      await wait(retryMs)
    }
  }

  /**
   * Each command waits for the previous one's answer, because an `again` answer would otherwise reorder them.
   */
  #sendNext(): void {
    const [next] = this.#pending
    if (!this.#member || !next) return
    const [id, one] = next
    if (one.sentOn === this.#member) return
    if (one.sentOn) this.repeats++
    one.sentOn = this.#member
    this.#member.send({ ...one.command, id })
  }

  #take(frame: Frame): void {
    switch (frame.type) {
      case 'message':
        this.lines.push(frame.data)
        break
      case 'messages':
        this.lines.push(...frame.data)
        break
      case 'poll':
        this.poll = frame.data && { ...frame.data, id: frame.data.id ?? 0 }
        break
      case 'pollend':
        this.endings.push(frame.data)
        this.result = frame.data
        break
      case 'ack':
        this.#pending.delete(frame.data.id)
        this.#sendNext()
        break
      case 'error': {
        const { id, msg, again } = frame
        const one = id === undefined ? undefined : this.#pending.get(id)
        if (id === undefined || !one) break
        if (again) {
          setTimeout(() => {
            this.repeats++
            one.sentOn = null
            this.#sendNext()
          }, retryMs)
          break
        }
        this.#pending.delete(id)
        this.rejected.set(id, msg)
        this.#sendNext()
        break
      }
      case 'paper':
        this.papers.set(`${frame.data.poll} ${frame.data.for}`, frame.data.signed)
        break
      case 'welcome':
        this.result = frame.data.result
        break
      case 'adduser':
      case 'removeuser':
      case 'users':
      case 'status':
      case 'disconnect':
      case 'meeting':
      case 'earlier':
      case 'here':
      case 'asleep':
      case 'absent':
      case 'present':
      case 'assembly':
      case 'mandates':
      case 'members':
      case 'missing':
      case 'votes':
      case 'guest':
      case 'lobby':
      case 'hall':
      case 'checkin':
      case 'papercount':
      case 'door':
      case 'details':
      case 'countersign':
    }
  }
}
