import type { Sql } from 'postgres'
import type { MemberId } from '../rules/member.ts'
import type { Retry } from '../../db/contention.ts'
import type { RoomStore } from '../../hub/room-rules.ts'
import type { PackedRoll } from '../assembly/roll.ts'
import type { PaperSigner } from '../ballot/sign.ts'
import { SpareKeys } from '../ballot/spare-keys.ts'
import { type PublishedKeys, withKey } from '../ballot/state.ts'
import { toBase64url } from '../ballot/texts.ts'
import type { BlindedPaper } from '../ballot/writes.ts'
import type { Write } from '../rules/facts.ts'
import { buildView, type Meeting } from '../rules/view.ts'
import { publishedKeys, readSigner, signPapers, sweepUrn } from './ballot.ts'
import { commit, type StoredLine, type Together } from './commit.ts'
import { nextGeneration, type Fence, type Owner, readMeeting } from './load.ts'

/** The values that a commit produces. `endsInMs` is relative to when it returned. */
export type Committed = {
  lines: StoredLine[]
  poll: { id: number; endsInMs: number } | null
  roll?: PackedRoll
  keys?: PublishedKeys
  signed?: string[]
}

export type StoreDeps = {
  sql: Sql
  retry: Retry
  epoch: string
  meeting: number
  clock: () => number
  graceMs: number
  crowd: number
  owner: Owner | null
  together: Together
}

/** Shared by all meetings. */
const spareKeys = new SpareKeys()

/** The tables of one meeting, as its room uses them. */
export class MeetingStore implements RoomStore<Meeting, Write, Committed> {
  readonly #deps: StoreDeps
  readonly #here: () => ReadonlyMap<MemberId, number>
  /** The current view's fence, which every write decided on that view must present. */
  #fence: Fence | null = null

  /** Set after a failed commit: the next one is not batched, so that it cannot fail other meetings again. */
  #goesAlone = false

  /** The signer of the running vote's papers, loaded on first use. */
  #signer: { poll: number; signer: PaperSigner } | null = null

  /** `here` returns the currently connected members, each with their subscriber id. */
  constructor(deps: StoreDeps, here: () => ReadonlyMap<MemberId, number>) {
    this.#deps = deps
    this.#here = here
  }

  /** The view's generation, which increases with each load; null before the first. */
  get generation(): string | null {
    return this.#fence?.generation ?? null
  }

  async load(before: Meeting | null): Promise<Meeting | null> {
    const { sql, retry, epoch, meeting, clock, graceMs, crowd, owner } = this.#deps
    this.#fence = await retry(() => nextGeneration(sql, epoch, meeting, owner))
    const stored = await retry(() => readMeeting(sql, meeting))
    if (stored?.assembly) spareKeys.prepare()
    return stored && buildView(meeting, stored, before, this.#here(), { now: clock(), graceMs, crowd })
  }

  async commit(write: Write, { lastLine, assembly }: Meeting, retry: Retry): Promise<Committed> {
    const { sql, clock, together } = this.#deps
    const isSecret = write.openPoll?.assembly?.terms.mode === 'secret'
    const keys = isSecret ? await spareKeys.take() : null
    const published = keys && publishedKeys(keys.publicKey, keys.stampPublic)
    const whole = published ? { ...write, lines: withKey(write.lines, published.keyHash) } : write
    const signed = write.ballot?.papers && (await this.#sign(write.ballot.poll, write.ballot.papers, retry))
    return await retry(async () => {
      if (!this.#fence) throw new Error('a meeting was written before it was loaded')
      const parts = {
        isAssembly: assembly !== undefined,
        keys,
        ...(signed && { signed }),
        ...(!this.#goesAlone && { together }),
      }
      this.#goesAlone = true
      const { poll, ...others } = await commit(sql, this.#fence, whole, lastLine.time, clock, parts)
      this.#goesAlone = false
      if (write.endPoll?.isSecret) {
        this.#signer = null
        void sweepUrn(sql)
      }
      return {
        ...others,
        ...(published && { keys: published }),
        ...(signed && { signed: signed.map(toBase64url) }),
        poll: poll && { id: poll.id, endsInMs: poll.endsAt - clock() },
      }
    })
  }

  async #sign(poll: number, papers: readonly BlindedPaper[], retry: Retry): Promise<Buffer[]> {
    const { sql } = this.#deps
    if (this.#signer?.poll !== poll) this.#signer = { poll, signer: await retry(() => readSigner(sql, poll)) }
    return await signPapers(this.#signer.signer, papers)
  }
}
