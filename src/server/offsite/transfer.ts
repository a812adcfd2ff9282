import { describeError } from '../../db/pool.ts'
import { withEncrypted } from './age.ts'
import { expendableOf, isBackupName, nameOf, namesIn, prefixOf, surplusOf } from './plan.ts'
import { PlaceRefusal } from './refusal.ts'
import { BadCopy, Remote, type SentFile } from './remote.ts'
import type { Inventory, Offsite } from './store.ts'

/** One attempt's work at the place. What it learns is saved at once, because the process may end at any step. */
export class Transfer {
  readonly #place: Offsite
  readonly #owner: string
  readonly #remote: Remote
  readonly #save: (inventory: Inventory) => Promise<unknown>
  inventory: Inventory
  /** The backups that were there before this attempt, and still are. */
  #earlier: string[] = []

  constructor(
    place: Offsite,
    owner: string,
    deps: { stopping: AbortSignal; save: (inventory: Inventory) => Promise<unknown> },
  ) {
    this.#place = place
    this.#owner = owner
    this.#remote = new Remote(place, deps.stopping)
    this.#save = deps.save
    this.inventory = place.inventory
  }

  /** Lists the backups, and notes one that this database has neither seen before nor sent. */
  async survey(): Promise<void> {
    this.#earlier = namesIn(await this.#remote.list(prefixOf(this.#owner)), this.#owner)
    const { known = this.#earlier } = this.inventory
    const file = this.#earlier.findLast((name) => !known.includes(name))
    await this.#note({
      known: this.#earlier,
      ...(file && { foreign: { file, at: this.#place.now.toISOString() } }),
    })
  }

  /** Sends the backup at `path`, removes the surplus ones, and returns its name there. */
  async send(path: string): Promise<string> {
    const name = nameOf(this.#owner, this.#place.now)
    await this.#note({ known: [...this.#earlier, name] })
    await this.readBack(await this.#uploadMakingRoom(path, name))
    await this.#remove(surplusOf(this.#earlier, name).filter((old) => old !== this.inventory.checked))
    return name
  }

  /** Throws if the file is wrong. One that cannot be read may well be whole, and stays. */
  async readBack(file: SentFile): Promise<void> {
    try {
      await this.#remote.verify(file)
    } catch (error) {
      if (!(error instanceof BadCopy))
        return await this.#note({ unchecked: { ...file, reason: describeError(error) } })
      await this.#remove([file.name])
      await this.#note({ unchecked: null })
      throw error
    }
    await this.#note({ checked: file.name, unchecked: null })
  }

  async #uploadMakingRoom(path: string, name: string): Promise<SentFile> {
    // Hidden versions take room too, and go before any backup does.
    let mayHaveHidden = this.#place.region !== null
    for (;;) {
      try {
        return await withEncrypted(path, this.#place.recipient, (upload) =>
          this.#remote.put(name, `${prefixOf(this.#owner)}unfinished`, upload),
        )
      } catch (error) {
        if (!(error instanceof PlaceRefusal && error.isFull)) throw error
        const oldest = expendableOf(this.#earlier, this.inventory.checked).slice(0, 1)
        // Where deleted files stay, deleting makes no room.
        if (!mayHaveHidden && (oldest.length === 0 || this.inventory.undeleted)) throw error
        await this.#remove(mayHaveHidden ? [] : oldest)
        mayHaveHidden = false
      }
    }
  }

  async #remove(names: readonly string[]): Promise<void> {
    for (const name of names) await this.#remote.remove(name)
    this.#earlier = this.#earlier.filter((name) => !names.includes(name))
    const owner = this.#owner
    await this.#note({
      undeleted: await this.#remote.purgeDeleted(prefixOf(owner), (name) => isBackupName(name, owner)),
    })
  }

  async #note(learned: Inventory): Promise<void> {
    this.inventory = { ...this.inventory, ...learned }
    await this.#save(this.inventory)
  }
}
