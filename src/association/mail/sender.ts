import { setTimeout as wait } from 'node:timers/promises'
import type { Retry } from '../../db/contention.ts'
import { codeOf } from '../../db/pool.ts'
import type { Node } from '../../hub/door.ts'
import type { Log } from '../events.ts'
import type { AssociationConfig } from '../flags.ts'
import { baseUrl } from '../settings.ts'
import { type Claimed, claimSeconds } from './claims.ts'
import type { Trouble } from './data.ts'
import { queueDue, warnOfUninvited } from './due.ts'
import { readMailServer } from './mail-server.ts'
import { claimMail, renewClaim, settleMail, untilTurn } from './queue.ts'
import type { Smtp } from './smtp.ts'
import { isOfOneMail } from './trouble.ts'
import { writeMail } from './write.ts'
import { isCopy } from '../../db/backup/restored.ts'

/** As RFC 5321, 4.5.3.2 asks. Who gives up sooner after the end of a mail sends it twice. */
const patience = { greetingMs: 5 * 60_000, answerMs: 10 * 60_000 }
/** A connection is kept through shorter pauses. */
const keepMs = 10_000
/** How long a shutdown waits for the mail that is on its way. */
const drainMs = 3000
/** Finding those without an invitation reads whole voting lists, so it is not done at every look. */
const looksPerCheck = 15

/** Works through the stored mails, one at a time. Every node has one. */
export class Sender {
  readonly #node: Node
  readonly #log: Log
  readonly #retry: Retry
  readonly #config: AssociationConfig
  readonly #stop = new AbortController()
  readonly #running: Promise<void>
  #smtp: Smtp | null = null
  /** What became of the last mail, until that is stored: while the database is away no mail is sent twice. */
  #unsettled: { mail: Claimed; trouble: Trouble | null } | null = null
  #lookedAt = -Infinity
  #looks = 0
  /** Why mails wait. */
  #trouble: Trouble | null = null

  constructor(node: Node, config: AssociationConfig) {
    this.#node = node
    this.#log = node.log
    this.#retry = node.retrier()
    this.#config = config
    this.#running = this.#run()
  }

  /** Null unless mails wait for a cause that does not pass by itself. */
  worry(): string | null {
    const kind = this.#trouble?.kind
    if (kind === undefined || ['limit', 'busy', 'unconfirmed'].includes(kind)) return null
    return `mails wait, because the mail server cannot be used (${kind}); the organiser's page says more`
  }

  async drain(): Promise<void> {
    this.#stop.abort()
    await Promise.race([this.#running, wait(drainMs, null, { ref: false })])
  }

  close(): void {
    this.#stop.abort()
    this.#smtp?.close()
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop
    let isFailing = false
    while (!signal.aborted) {
      let pauseMs = this.#node.pollMs
      try {
        pauseMs = await this.#turn()
        isFailing = false
      } catch (error) {
        // Only the code: the driver's errors can hold a query's values.
        if (!isFailing && !signal.aborted)
          this.#log({ level: 'warn', event: 'mailQueueFailed', code: codeOf(error) ?? 'unknown' })
        isFailing = true
      }
      await wait(pauseMs, null, { signal }).catch(() => null)
    }
  }

  /** Sends a mail if one may go. Returns how long to pause. */
  async #turn(): Promise<number> {
    const { sql, pollMs } = this.#node
    if (await isCopy(sql)) return pollMs
    await this.#settle()
    let mayWait = true
    if (performance.now() - this.#lookedAt >= pollMs) {
      this.#lookedAt = performance.now()
      mayWait = await this.#retry(() => queueDue(sql))
      if (++this.#looks % looksPerCheck === 0) await this.#retry(() => warnOfUninvited(sql))
    }
    const { ms = null, trouble = null } = (mayWait ? await untilTurn(sql) : null) ?? {}
    this.#trouble = trouble
    if (ms === null || ms > keepMs) this.#smtp?.close()
    if (ms === null || ms > 0) return Math.min(ms ?? pollMs, pollMs)
    // A mail that is claimed during a shutdown would be cut off.
    const mail = await this.#retry(async () =>
      this.#stop.signal.aborted ? null : await sql.begin(claimMail),
    )
    // Another node was first, or the mail is not wanted any more.
    if (!mail) return 10
    const renewing = setInterval(
      () => void renewClaim(sql, mail).catch(() => null),
      (claimSeconds * 1000) / 4,
    )
    try {
      await this.#send(mail)
    } finally {
      clearInterval(renewing)
    }
    return 0
  }

  async #send(mail: Claimed): Promise<void> {
    const { sql } = this.#node
    const server = await readMailServer(sql)
    if (!server) return
    const written = await writeMail(sql, mail, await baseUrl(sql, this.#config), server.sender)
    this.#smtp ??= new (await import('./smtp.ts')).Smtp(patience)
    const trouble = await this.#smtp.send(server, written)
    if (trouble && this.#stop.signal.aborted) return
    if (trouble && !isOfOneMail(trouble))
      this.#log({ level: 'warn', event: 'mailServerFailed', cause: trouble.kind })
    this.#unsettled = { mail, trouble }
    await this.#settle()
  }

  async #settle(): Promise<void> {
    if (!this.#unsettled) return
    const { mail, trouble } = this.#unsettled
    await this.#retry(() => this.#node.sql.begin((tx) => settleMail(tx, mail, trouble)))
    this.#unsettled = null
  }
}
