import { steadyNow } from '../../kit/clock.ts'
import { exceedsFrame } from '../../kit/module/frame-size.ts'
import { PromisedCommands } from '../../kit/module/outbox.ts'
import { Refusal } from '../../kit/module/refusal.ts'
import { Socket } from '../../kit/socket.ts'
import * as commandQueue from '../../kit/talk/command-queue.ts'
import { freshFor } from '../../live/command-queue.ts'
import { entryQuery, isFinal, leavingCode, lostCode, subprotocol } from '../../live/protocol.ts'
import type { Command, Frame, Line, Welcome } from '../../live/protocol.ts'
import type * as api from './api.ts'

/** The frames that the client follows. Others only pass through. */
type Followed = Extract<
  Frame,
  {
    type:
      | 'welcome'
      | 'meeting'
      | 'users'
      | 'adduser'
      | 'removeuser'
      | 'poll'
      | 'pollend'
      | 'messages'
      | 'message'
      | 'ack'
      | 'error'
      | 'disconnect'
      | 'longvote'
  }
>

const lookEveryMs = 1000
const maxFrameBytes = 256 * 1024
/** Without a poll's id these would go for whichever runs when they arrive. */
const onRunningPoll = ['vote', 'endpoll', 'abortpoll', 'extendpoll', 'openurn']

export class Meeting implements api.Meeting {
  state: api.State = { phase: 'connecting' }
  details: api.Details | null = null
  readonly people = new Map<number, api.Person>()
  poll: api.Poll | null = null
  result: api.Result | null = null
  onstate: api.Meeting['onstate'] = null
  onmessage: api.Meeting['onmessage'] = null
  ondetails: api.Meeting['ondetails'] = null
  onpeople: api.Meeting['onpeople'] = null
  onpoll: api.Meeting['onpoll'] = null
  onresult: api.Meeting['onresult'] = null
  onframe: api.Meeting['onframe'] = null
  /** The websocket's address up to the meeting's id. */
  readonly #address: string
  readonly #socket: Socket
  readonly #outbox = new PromisedCommands<Command>()
  readonly #sending: ReturnType<typeof setInterval>
  #last: number
  /** The server's welcome while the rest of its greeting is to come. */
  #greeting: Welcome | null = null
  /** The server's time at the first join. */
  #since: number | null = null
  #freshFor = freshFor(0)
  /** The server clock's lead over this one. It is null after a sleep, during which this clock may stop. */
  #ahead: number | null = null
  /** The line with which the server has announced the end. */
  #farewell: Line | null = null

  constructor(address: string, key: string, after: number) {
    this.#address = address
    this.#last = after
    this.#socket = new Socket({
      open: () => {
        this.#change({ phase: 'connecting' })
        return new WebSocket(`${address}/${key}/${this.#last}?${entryQuery(this.#since)}`, subprotocol)
      },
      heard: (data) => this.#heard(JSON.parse(String(data)) as Frame),
      closed: (code) => this.#closed(code),
      ping: () => this.#socket.say({ type: 'message', message: '', id: 'alive' }),
      awaits: () => commandQueue.isUnderWay(this.#outbox.queue),
      woke: () => (this.#ahead = null),
      lostCode,
      lookout: {
        address: `${address}/${key}/0`,
        found: (obstacle) => obstacle === 'origin' && this.#end(obstacle),
      },
    })
    this.#sending = setInterval(() => this.#sendDue(), lookEveryMs)
    this.#socket.start()
  }

  say(message: string): Promise<void> {
    return this.send({ type: 'message', message })
  }

  vote({ id, question }: api.Poll, answer: number): Promise<void> {
    return this.send({ type: 'vote', poll: id, question, vote: answer })
  }

  open(): Promise<void> {
    return this.send({ type: 'open' })
  }

  finish(): Promise<void> {
    return this.send({ type: 'finish' })
  }

  newPoll(poll: Parameters<api.Meeting['newPoll']>[0]): Promise<void> {
    return this.send({ ...poll, type: 'newpoll' })
  }

  endPoll({ id }: api.Poll): Promise<void> {
    return this.send({ type: 'endpoll', poll: id })
  }

  abortPoll({ id }: api.Poll): Promise<void> {
    return this.send({ type: 'abortpoll', poll: id })
  }

  kick(user: number, { canRejoin }: { canRejoin: boolean }): Promise<void> {
    return this.send({ type: 'kick', user, canrejoin: canRejoin })
  }

  async send(command: api.Frame): Promise<void> {
    const whole = this.#withPoll(command)
    if (exceedsFrame(whole, maxFrameBytes))
      throw command.type === 'message'
        ? new Refusal('messageTooLong', 'Message too long')
        : new Refusal('tooLong', 'Too long')
    const done = this.#outbox.add(whole as Command, this.#now)
    this.#sendDue()
    await done
  }

  retryNow(): void {
    this.#socket.retryNow()
  }

  leave(): void {
    this.#end('left')
  }

  get #now(): commandQueue.Moment {
    const steady = steadyNow()
    return { steady, server: this.#ahead === null ? null : steady + this.#ahead }
  }

  #withPoll(command: api.Frame): api.Frame {
    if (!onRunningPoll.includes(command.type)) return command
    const poll = command['poll'] ?? this.poll?.id
    if (poll === undefined) throw new Refusal('noPoll', 'There is no active poll')
    if (command.type === 'vote' && poll === this.poll?.id && this.poll.mode === 'secret') {
      // An error may be logged, so this has no key.
      const page = this.#address.replace(/^ws/, 'http').replace(/\/ws(\/meeting\/\d+)$/, '$1')
      throw new Refusal('secret', `A secret ballot is cast on Plenum's own page: ${page}/KEY`)
    }
    return { ...command, poll }
  }

  #heard(frame: Frame): void {
    this.#take(frame as Followed)
    this.onframe?.(frame)
    this.#sendDue()
  }

  #take(frame: Followed): void {
    switch (frame.type) {
      case 'welcome':
        this.#greeting = frame.data
        this.#since ??= frame.data.now
        this.#ahead = frame.data.now - steadyNow()
        return
      case 'meeting':
        this.details = frame.data
        return this.ondetails?.(frame.data)
      case 'users':
        this.people.clear()
        return this.#addPeople(frame.data.users)
      case 'adduser':
        return this.#addPeople([frame.data])
      case 'removeuser':
        this.people.delete(frame.data.id)
        return this.onpeople?.(this.people)
      case 'poll':
        this.poll = frame.data
        // A greeting has null before the running poll.
        return this.#greeting ? undefined : this.onpoll?.(this.poll)
      case 'pollend':
        return this.#takeResult(frame.data)
      case 'messages':
        if (this.#greeting) this.#joined(this.#greeting)
        return this.#takeLines(frame.data)
      case 'message':
        return this.#takeLines([frame.data])
      case 'ack':
        this.#ahead = frame.data.now - steadyNow()
        return this.#outbox.settle(frame.data.id)
      case 'error':
        return this.#refused(frame)
      case 'disconnect':
        this.#farewell = frame.data
        return
      case 'longvote':
        return this.#end('longVote')
      default:
    }
  }

  #joined({ you, meeting, result, rememberedSeconds }: Welcome): void {
    this.#greeting = null
    this.#socket.joined()
    this.#freshFor = freshFor(rememberedSeconds * 1000)
    this.#outbox.change((queue) => commandQueue.joined(queue, this.#now, this.#freshFor))
    // What had ended before the first connection is no news.
    if (!this.details) this.result = result
    this.details = meeting
    if (you) this.#change({ phase: 'online', self: you })
    this.ondetails?.(meeting)
    if (result) this.#takeResult(result)
    this.onpoll?.(this.poll)
  }

  #addPeople(people: readonly api.Person[]): void {
    for (const person of people) this.people.set(person.id, person)
    this.onpeople?.(this.people)
  }

  #takeResult(result: api.Result): void {
    const isNews = result.id !== this.result?.id
    this.result = result
    if (isNews) this.onresult?.(result)
  }

  #takeLines(lines: readonly Line[]): void {
    for (const line of lines) {
      if (line.id <= this.#last) continue
      this.#last = line.id
      this.onmessage?.(line)
    }
  }

  #refused({ id = '', msg, again, code = 'refused' }: Frame & { type: 'error' }): void {
    if (again) this.#outbox.change((queue) => commandQueue.again(queue, id, this.#now, this.#freshFor))
    else this.#outbox.settle(id, new Refusal(code, msg))
  }

  #sendDue(): void {
    if (this.state.phase !== 'online' || !this.#socket.isOpen) return
    const now = this.#now
    const next = commandQueue.due(this.#outbox.queue, now)
    if (!next) return
    this.#socket.say({ ...next.command, id: next.id })
    this.#outbox.change((queue) => commandQueue.sent(queue, next.id, now))
  }

  #closed(code: number): void {
    // The close frame may be lost after the farewell. Coming back would displace whoever has taken over.
    if (this.#farewell || isFinal(code))
      return this.#end(this.#farewell?.code ?? 'refused', this.#farewell?.message)
    this.#outbox.change(commandQueue.lost)
    this.#socket.retry()
    this.#change({ phase: 'waiting' })
  }

  #end(ending: string, message = ending): void {
    if (this.state.phase === 'ended') return
    clearInterval(this.#sending)
    this.#socket.leave(leavingCode)
    this.#socket.end()
    this.#outbox.end(ending)
    this.#change({ phase: 'ended', ending, message })
  }

  #change(state: api.State): void {
    this.state = state
    this.onstate?.(state)
  }
}
