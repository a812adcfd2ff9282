import type { MemberId } from '../model/member.ts'
import type { Client } from './client.ts'
import { type DisconnectWord, disconnects, kickedForGood } from '../model/disconnects.ts'
import type { Meeting } from '../model/view.ts'
import { type Credential, screenRefusal } from '../commands/attendance.ts'

/** Maximum number of screens per member: one for the hall, and some for other rooms. */
const maxScreens = 4

/** A meeting's screens. Each uses the key of a member, who need not be attending. */
export class Screens {
  readonly #clients = new Set<Client>()
  readonly #end: (subscriber: number, word: DisconnectWord) => void

  /** `end` takes a connection out of the room, which calls `ended` in turn. */
  constructor(end: (subscriber: number, word: DisconnectWord) => void) {
    this.#end = end
  }

  /** Each screen with its key. */
  get keys(): readonly (readonly [Client, string])[] {
    return Array.from(this.#clients, (client) => [client, client.screenKey] as const)
  }

  /** Adds a screen. If the member has too many, their oldest is disconnected. There is one booth. */
  begun(client: Client): void {
    const others = Array.from(this.#clients).filter(({ member }) => member === client.member)
    if (others.length >= (client.booth === undefined ? maxScreens : 1) && others[0])
      this.#end(others[0].socket.id, disconnects.takenOver)
    this.#clients.add(client)
  }

  ended(client: Client): void {
    this.#clients.delete(client)
  }

  /** Disconnects a screen if its key's current `credential` no longer allows it. */
  follow(client: Client, credential: Credential | null, meeting: Meeting | null): void {
    // The poller can see a ban before the room has heard of its own commit.
    const refused = credential?.banned ? kickedForGood : screenRefusal(credential, meeting)
    if (refused && this.#clients.has(client)) this.#end(client.socket.id, refused)
  }

  /** Disconnects the screens of banned members. */
  banned(members: readonly MemberId[]): void {
    for (const client of Array.from(this.#clients))
      if (members.includes(client.member)) this.#end(client.socket.id, kickedForGood)
  }
}
