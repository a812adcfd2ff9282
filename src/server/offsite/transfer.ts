import { describeError } from '../../db/pool.ts'
import type { Log } from '../../edge/log/log.ts'
import type { SecretPeriod } from '../../hub/door.ts'
import type { Made } from '../auto-backups.ts'
import { holdingSecrets, lastBeforeSecrets, replacedBy } from '../secret-backups.ts'
import { withEncrypted } from './age.ts'
import { dated, expendableOf, isBackupName, nameOf, namesIn, prefixOf, surplusOf } from './plan.ts'
import { PlaceRefusal } from './refusal.ts'
import { BadCopy, Remote, type SentFile } from './remote.ts'
import type { Inventory, Offsite } from './store.ts'

type Deps = Readonly<{
  stopping: AbortSignal
  periods: readonly SecretPeriod[]
  save: (inventory: Inventory) => Promise<unknown>
  /** Records that these backups are at the place, and whether all others are gone for good. */
  remember: (names: readonly string[], areOthersGone: boolean) => Promise<void>
  log: Log
}>

/** One attempt's work at the place. What it learns is saved at once, because the process may end at any step. */
export class Transfer {
  readonly #place: Offsite
  readonly #owner: string
  readonly #remote: Remote
  readonly #periods: readonly SecretPeriod[]
  readonly #save: (inventory: Inventory) => Promise<unknown>
  readonly #remember: Deps['remember']
  readonly #log: Log
  readonly #stopping: AbortSignal
  inventory: Inventory
  /** The backups that were there before this attempt, and still are. */
  #earlier: string[] = []

  constructor(place: Offsite, owner: string, deps: Deps) {
    this.#place = place
    this.#owner = owner
    this.#remote = new Remote(
      place,
      deps.stopping,
      place.inventory.hasVersions ?? Boolean(place.inventory.undeleted),
    )
    this.#periods = deps.periods
    this.#save = deps.save
    this.#remember = deps.remember
    this.#log = deps.log
    this.#stopping = deps.stopping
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
    await this.#remember(this.#earlier, false)
  }

  /** Sends a backup, removes the surplus ones, and returns its name there. */
  async send({ path, made, isClean }: Made): Promise<string> {
    const name = nameOf(this.#owner, made, isClean)
    await this.#note({ known: [...this.#earlier, name] })
    await this.#remember([name], false)
    await this.readBack(await this.#uploadMakingRoom(path, name))
    await this.forget()
    // Those with secrets that are left have been reported, and must not make this attempt fail.
    const telling = holdingSecrets(this.#earlier.map(dated), this.#periods).map((one) => one.name)
    const exempt = [this.inventory.checked, ...this.#lastBeforeSecrets(), ...telling]
    await this.#remove(surplusOf(this.#earlier, name).filter((old) => !exempt.includes(old)))
    return name
  }

  /** Deletes the backups with a finished vote's secrets, if a later one is there that was read back. It follows `survey`. */
  async forget(): Promise<void> {
    const { checked, known = [], keptSecrets: keptBefore } = this.inventory
    if (checked === undefined || !known.includes(checked)) return
    const replaced = replacedBy(dated(checked).made, this.#earlier.map(dated), this.#periods)
    if (replaced.length === 0 && !keptBefore) return
    let refusal: string | null = null
    for (const { name: file } of replaced)
      try {
        await this.#remove([file])
        const { undeleted: reason } = this.inventory
        if (reason) this.#log({ level: 'error', event: 'secretBackupKept', file, reason })
        else this.#log({ level: 'info', event: 'secretBackupDeleted', file })
      } catch (error) {
        if (this.#stopping.aborted) throw error
        refusal = describeError(error)
        this.#log({ level: 'error', event: 'secretBackupKept', file, reason: refusal })
      }
    // Hidden versions may be all that is left.
    if (replaced.length === 0) await this.#remove([])
    await this.#note({ keptSecrets: refusal ?? this.inventory.undeleted ?? null })
  }

  #lastBeforeSecrets(): string[] {
    return lastBeforeSecrets(this.#earlier.map(dated), this.#periods, this.#place.now).map(({ name }) => name)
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
        const oldest = expendableOf(this.#earlier, [
          this.inventory.checked,
          ...this.#lastBeforeSecrets(),
        ]).slice(0, 1)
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
      known: (this.inventory.known ?? []).filter((name) => !names.includes(name)),
      undeleted: await this.#remote.purgeDeleted(prefixOf(owner), (name) => isBackupName(name, owner)),
    })
    await this.#remember(this.inventory.known ?? [], !this.inventory.undeleted)
  }

  async #note(learned: Inventory): Promise<void> {
    this.inventory = { ...this.inventory, ...learned, hasVersions: this.#remote.hasVersions }
    await this.#save(this.inventory)
  }
}
