import { setTimeout as wait } from 'node:timers/promises'
import type { Random } from './random.ts'
import type { ServerFixture } from './server-fixture.ts'
import type { Plenum } from './server.ts'

type Kills = { random: Random; times: number; maxLifeMs: number }

/** A server that is repeatedly killed and restarted. */
export class KilledServer {
  readonly #fixture: ServerFixture
  readonly #kills: Kills
  now: Plenum
  killed = 0

  constructor(fixture: ServerFixture, server: Plenum, kills: Kills) {
    this.#fixture = fixture
    this.#kills = kills
    this.now = server
  }

  get isOver(): boolean {
    return this.killed === this.#kills.times
  }

  async run(): Promise<void> {
    const { random, maxLifeMs } = this.#kills
    while (!this.isOver) {
      await wait(random.below(maxLifeMs))
      await this.now.kill()
      this.killed++
      this.now = await this.#fixture.restart(this.now)
    }
  }
}
