import type { Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { isUnavailable } from '../../db/failure.ts'
import { describeError } from '../../db/pool.ts'
import { isRejection } from '../../hub/rejection.ts'
import type { Client, ClientRoom } from './client.ts'
import { closeCodes, disconnects } from '../model/disconnects.ts'
import type { Log } from '../events.ts'
import { inBacklog } from '../long/backlog.ts'
import { carryOut } from '../long/commands.ts'
import { greeting, news, type Server } from '../long/frames.ts'
import { lockVote, readVote, type Vote } from '../long/read.ts'
import { Refused } from '../long/refused.ts'
import { showVote } from '../long/show.ts'
import { noteIfRefused } from '../long/refused-writes.ts'
import { transactInTurn } from '../long/turns.ts'
import { refuse, unavailable } from '../model/rejections.ts'
import type { Credential } from '../commands/attendance.ts'
import { findCredentials } from '../store/credentials.ts'
import { noteUse } from '../../secretariat/link-use.ts'
import { phaseHas } from '../voting/phase-kinds.ts'

type Deps = Readonly<{
  sql: Sql
  retry: Retry
  clock: () => number
  log: Log
  pollMs: number
  server: () => Server
}>

/** `shown` stands for the state that the client was last sent. `work` keeps its commands in order. */
type Visitor = { credential: Credential; key: string; shown: string; work: Promise<void> }

const stateOf = ({ phase, until }: Pick<Vote, 'phase' | 'until'>): string => `${phase} ${Date.parse(until)}`

/**
 * The websockets of long votes, for programs that vote as they do in a meeting. There is no room behind them: nobody
 * attends, and each command is a transaction of its own.
 */
export class LongSockets {
  readonly #deps: Deps
  readonly #visitors = new Map<Client, Visitor>()
  #timer: NodeJS.Timeout | null = null

  readonly #room: ClientRoom = {
    implied: { minutes: 1 },
    command: (client, command, id) =>
      this.#queue(client, (visitor) => this.#obey(client, visitor, command, id)),
    send: ({ socket }, frame) => socket.write([frame]),
    ended: (client) => void this.#visitors.delete(client),
    joined: () => undefined,
    dismissed: (client) => client.close(),
  }

  constructor(deps: Deps) {
    this.#deps = deps
  }

  join(client: Client, credential: Credential, key: string): void {
    this.#visitors.set(client, { credential, key, shown: '', work: Promise.resolve() })
    client.assign(this.#room, { member: credential.id, first: 0 })
    this.#queue(client, async (visitor) => {
      await this.#show(client, visitor)
      client.joined('joined')
    })
    this.#timer ??= setTimeout(() => void this.#watch(), this.#deps.pollMs)
  }

  close(code: number): void {
    if (this.#timer) clearTimeout(this.#timer)
    for (const client of this.#visitors.keys()) client.close(code)
    this.#visitors.clear()
  }

  /** After a failure the client connects again, and is then told what is stored. */
  #queue(client: Client, step: (visitor: Visitor) => Promise<void>): void {
    const visitor = this.#visitors.get(client)
    if (!visitor) return
    visitor.work = visitor.work
      .then(() => step(visitor))
      .catch((error: unknown) => {
        this.#deps.log({ level: 'warn', event: 'entryFailed', error: describeError(error) })
        client.close(closeCodes.forNow)
      })
  }

  async #show(client: Client, visitor: Visitor): Promise<void> {
    const { credential } = visitor
    const data = await transactInTurn(this.#deps, credential.meeting, async (tx) => {
      const vote = await readVote(tx, credential.meeting)
      return (
        vote && (await showVote(tx, vote, { ...credential, type: credential.admin ? 'chair' : 'member' }))
      )
    })
    if (!client.open) return
    const server = this.#deps.server()
    if (!data) return client.disconnect(disconnects.notAllowed, server.utcOffset)
    client.socket.write(
      visitor.shown === '' ? greeting(data, credential, server, client.format) : news(data, client.format),
    )
    visitor.shown = stateOf(data)
    if (phaseHas(data.phase, 'isFinished')) client.disconnect(disconnects.finished, server.utcOffset)
  }

  async #obey(
    client: Client,
    visitor: Visitor,
    command: Parameters<ClientRoom['command']>[1],
    id: string | null,
  ): Promise<void> {
    const { sql, clock, server } = this.#deps
    const { meeting } = visitor.credential
    const store = (waitedMs: () => number): Promise<'unknown' | 'done'> =>
      transactInTurn(this.#deps, meeting, async (tx) => {
        const vote = await lockVote(tx, meeting)
        // The link may have been suspended or replaced since the client connected.
        const [by] = await findCredentials(tx, [{ meeting, key: visitor.key }])
        if (!vote || !by || by.banned) return 'unknown'
        await noteUse(tx, meeting, by.id)
        await carryOut(tx, vote, by, command, waitedMs())
        return 'done'
      })
    const stored = inBacklog(clock, (waitedMs) => noteIfRefused(sql, waitedMs, store(waitedMs)))
    const result = await stored.catch((error: unknown) => {
      if (error instanceof Refused) return error.rejection
      if (isUnavailable(error)) return unavailable
      this.#deps.log({ level: 'warn', event: 'recordFailed', meeting, error: describeError(error) })
      return refuse('refusedByDatabase')
    })
    if (result === 'unknown') return client.disconnect(disconnects.notAllowed, server().utcOffset)
    if (isRejection(result)) return client.reply(result, id)
    await this.#show(client, visitor)
    if (id !== null) client.acknowledge(id)
  }

  /** Tells the clients when their vote opens, is extended, or ends. The poller reports a database that is away. */
  async #watch(): Promise<void> {
    const { sql, retry, pollMs } = this.#deps
    const meetings = new Set(Array.from(this.#visitors.values(), ({ credential }) => credential.meeting))
    const rows = await retry(
      () => sql<{ meeting: number; phase: Vote['phase']; until: Date }[]>`
        select meeting_id meeting, phase, until from plenum.long_vote where meeting_id = any(${[...meetings]}::bigint[])`,
    ).catch(() => [])
    const states = new Map(
      rows.map(({ meeting, phase, until }) => [meeting, stateOf({ phase, until: until.toISOString() })]),
    )
    for (const [client, visitor] of this.#visitors) {
      const state = states.get(visitor.credential.meeting)
      if (state === undefined || visitor.shown === '' || visitor.shown === state) continue
      visitor.shown = state
      this.#queue(client, () => this.#show(client, visitor))
    }
    this.#timer = this.#visitors.size === 0 ? null : setTimeout(() => void this.#watch(), pollMs)
  }
}
