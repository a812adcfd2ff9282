type Registered = { readonly queued: number; drain: () => Promise<void> }

/** A door's open rooms by id. A room is opened on first use, and is kept until it asks to be forgotten. */
export class Registry<Id, Room extends Registered> {
  readonly #rooms = new Map<Id, Room>()
  readonly #open: (id: Id, forget: () => void) => Room
  #closed = false

  constructor(open: (id: Id, forget: () => void) => Room) {
    this.#open = open
  }

  get all(): ReadonlyMap<Id, Room> {
    return this.#rooms
  }

  /** How many jobs wait in all rooms. */
  get queued(): number {
    let queued = 0
    for (const room of this.#rooms.values()) queued += room.queued
    return queued
  }

  /** Returns the room, and opens it if necessary. A room that is opened after `close` is not kept. */
  open(id: Id): Room {
    const known = this.#rooms.get(id)
    if (known) return known
    const room = this.#open(id, () => {
      // A room may ask again after it has been replaced, which must not remove its successor.
      if (this.#rooms.get(id) === room) this.#rooms.delete(id)
    })
    if (!this.#closed) this.#rooms.set(id, room)
    return room
  }

  /** Resolves when all rooms have finished their queued work. */
  async drain(): Promise<void> {
    await Promise.all(Array.from(this.#rooms.values(), (room) => room.drain()))
  }

  /** Closes each room with `close`, and forgets them all. */
  close(close: (room: Room) => void): void {
    this.#closed = true
    for (const room of this.#rooms.values()) close(room)
    this.#rooms.clear()
  }
}
