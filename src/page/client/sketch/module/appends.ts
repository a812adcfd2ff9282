import { type Promised, inDoubt, Refusal } from '../../kit/module/refusal.ts'
import type { AppendResult, Bytes } from './protocol.ts'

type Append = Promised & {
  offset: number
  data: Bytes
  /** Whether a connection was lost before the answer, and no other bytes have been seen in its place. */
  mayBeStored: boolean
}

/** The appends that are not answered. The first is sent, again after a reconnect, but never at another offset. */
export class Appends {
  #queue: Append[] = []
  isUnderWay = false
  /** The document's length when the first was refused. It fails once that much has come. */
  #awaited = 0

  /** `length` is the number of bytes that have come. */
  add(data: Bytes, length: number): Promise<void> {
    const before = this.#queue.at(-1)
    const offset = before ? before.offset + before.data.length : length
    return new Promise((resolve, reject) =>
      this.#queue.push({ offset, data, mayBeStored: false, resolve, reject }),
    )
  }

  /** Returns the append to send now, if there is one. */
  next(length: number): Pick<Append, 'offset' | 'data'> | null {
    const [first] = this.#queue
    if (!first || this.isUnderWay || length < this.#awaited) return null
    this.isUnderWay = first.offset === length
    if (this.isUnderWay) return first
    this.fail(new Refusal('conflict', 'Somebody else has appended first'))
    return null
  }

  /** Notes bytes that the server has sent. */
  saw(offset: number, data: Bytes): void {
    const [first] = this.#queue
    if (!first?.mayBeStored) return
    const own = first.data.subarray(offset - first.offset)
    first.mayBeStored = data.subarray(0, own.length).every((byte, n) => byte === own[n])
  }

  /** Takes the server's answer, and returns the bytes that are now stored. `complaint` is an error that came before it. */
  answered(result: AppendResult, length: number, complaint: string | null): Bytes | null {
    const [first] = this.#queue
    if (!first || !this.isUnderWay) return null
    this.isUnderWay = false
    if (result === 'accepted') {
      this.#queue.shift()
      first.resolve()
      return first.data
    }
    if (result === 'notPermitted')
      this.fail(new Refusal(complaint ? 'refused' : 'readOnly', complaint ?? undefined))
    else if (length === first.offset) this.fail(new Refusal('tooLarge', complaint ?? undefined))
    else this.#awaited = length
    return null
  }

  /** If others' bytes have come in its place, the append that was under way is not stored. */
  lost(length: number): void {
    const [first] = this.#queue
    if (this.isUnderWay && first?.offset === length) first.mayBeStored = true
    this.isUnderWay = false
    this.#awaited = 0
  }

  /** Fails them all, since each was to follow the one before. */
  fail(refusal: Refusal): void {
    for (const { mayBeStored, reject } of this.#queue.splice(0)) reject(mayBeStored ? inDoubt() : refusal)
  }
}
