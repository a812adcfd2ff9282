import { Room, type RoomDeps } from '../hub/room.ts'
import type { Answer, Job, Write } from './rules.ts'
import type { DocumentStore } from './store/document-store.ts'
import type { Fact, View } from './view.ts'

/** What a document's clients need of its owner half, whichever node that is on. */
export type OwnerHalf = Pick<
  LocalHalf,
  'queued' | 'full' | 'draining' | 'alone' | 'publish' | 'remove' | 'drain' | 'close'
> & {
  push: (job: Job) => void
  /** Returns the current view for a client that has the bytes up to `offset`. Call it within `alone`. */
  load: (offset: number) => Promise<View | null>
}

export type LocalHalfDeps = RoomDeps<View, Job, Write, null, Fact, Answer> & { store: DocumentStore }

/** A document's owner half in this process. */
export class LocalHalf extends Room<View, Job, Write, null, Fact, Answer> {
  readonly #store: DocumentStore

  constructor(deps: LocalHalfDeps) {
    super(deps)
    this.#store = deps.store
  }

  /** Deletes the document; its clients are notified and disconnected. */
  async remove(): Promise<void> {
    await this.alone(async () => {
      await this.#store.delete()
      this.publish([{ type: 'deleted' }])
    })
  }
}
