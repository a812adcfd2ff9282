import type { Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { shareBytes } from '../../edge/threads/shared-bytes.ts'
import { Batcher } from '../../hub/batcher.ts'
import { readHead, type RecordHead } from '../store/record.ts'
import { localIn } from '../minutes/zone.ts'
import { openMinutes } from '../store/minutes.ts'
import type { Minutes } from '../minutes/facts.ts'
import type { Signer } from '../minutes/sign.ts'
import { heldOf } from '../minutes/restated/held.ts'
import { printedFacts } from '../minutes/printed.ts'

export type Opened = Readonly<{ minutes: Minutes; head: RecordHead }>
type Asked = Readonly<{ sql: Sql; read: Retry; meeting: number; signer: Signer | null }>

/**
 * Opens minutes for their readers. After a meeting everybody asks for them at once, and both their size and their readers
 * grow with the members. So those who ask during one reading share the next, and get the very same bytes.
 */
export class Shelf {
  /** Answers are wrapped, so that one meeting's failure is not that of the others. */
  readonly #readings = new Batcher<Asked, { opened: Promise<Opened | null> }>(
    (asked) => this.#openAll(asked),
    Infinity,
  )
  readonly #written = new WeakMap<Minutes, Map<string, Uint8Array>>()
  readonly #packed = new WeakMap<Minutes, Map<string, Promise<Uint8Array>>>()

  /** Returns null if the meeting has no minutes. They are never older than the call. */
  async open(sql: Sql, read: Retry, meeting: number, signer: Signer | null): Promise<Opened | null> {
    const { opened } = await this.#readings.ask({ sql, read, meeting, signer })
    return await opened
  }

  /** The text that `write` makes of these minutes. `form` names everything else that it depends on. */
  written(minutes: Minutes, form: string, write: () => string): Uint8Array {
    const forms = this.#written.get(minutes) ?? new Map<string, Uint8Array>()
    const bytes = forms.get(form) ?? shareBytes(write())
    this.#written.set(minutes, forms.set(form, bytes))
    return bytes
  }

  /** Like `written`, for a file that is not made at once. */
  packed(minutes: Minutes, form: string, pack: () => Promise<Uint8Array>): Promise<Uint8Array> {
    const forms = this.#packed.get(minutes) ?? new Map<string, Promise<Uint8Array>>()
    const bytes = forms.get(form) ?? pack().then(shareBytes)
    this.#packed.set(minutes, forms.set(form, bytes))
    return bytes
  }

  async #openAll(asked: readonly Asked[]): Promise<{ opened: Promise<Opened | null> }[]> {
    const readings = new Map<number, Promise<Opened | null>>()
    const answers = asked.map((one) => {
      const opened = readings.get(one.meeting) ?? this.#open(one)
      readings.set(one.meeting, opened)
      return { opened }
    })
    await Promise.allSettled(readings.values())
    return answers
  }

  async #open({ sql, read, meeting, signer }: Asked): Promise<Opened | null> {
    const { head } = (await read(() => readHead(sql, meeting))) ?? {}
    const minutes = head && (await openMinutes(sql, read, head, signer))
    if (!minutes) return null
    // The site may have renamed or moved the meeting since.
    const { name, scheduled } = minutes.facts.meeting
    // Files are named after the day at the meeting's place.
    const opened = localIn(minutes.facts.details?.timezone)?.(minutes.facts.opened) ?? head.opened
    const held = heldOf(printedFacts(minutes))
    return { minutes, head: { ...head, name, scheduled, opened, ...(held.isStated && { day: held.day }) } }
  }
}
