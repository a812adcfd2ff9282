import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { createDatabase } from './database.ts'
import type { Database } from './database.ts'
import type { MeetingFixture } from './meeting-fixture.ts'
import type { Line, Target } from './meeting-client.ts'
import { StockPage } from './stock-page.ts'
import { startPlenum } from './server.ts'
import type { Plenum, PlenumOptions } from './server.ts'

/** The options for the fixture's servers. `database` defaults to the fixture's own. */
export type ServerFixtureOptions = Partial<PlenumOptions>

/**
 * A database with its own servers, for tests that stop and start them. Everything is removed when the test
 * ends.
 */
export class ServerFixture {
  readonly db: Database
  readonly #options: ServerFixtureOptions
  readonly #servers: Plenum[] = []

  constructor(t: TestContext, db: Database, options: ServerFixtureOptions) {
    this.db = db
    this.#options = options
    t.after(async () => {
      await Promise.all(this.#servers.map((server) => server.kill()))
      await db.drop()
    })
  }

  async start(options: ServerFixtureOptions = {}): Promise<Plenum> {
    const server = await startPlenum({ database: this.db.url, ...this.#options, ...options })
    this.#servers.push(server)
    return server
  }

  /** Starts a new server at the address of one that has exited. */
  restart(former: Plenum, options: ServerFixtureOptions = {}): Promise<Plenum> {
    return this.start({ ...options, listen: former.listen })
  }
}

export async function openServerFixture(
  t: TestContext,
  options: ServerFixtureOptions = {},
  db?: Promise<Database>,
): Promise<ServerFixture> {
  return new ServerFixture(t, await (db ?? createDatabase()), {
    poll: 0.5,
    flags: ['-rate', '0'],
    ...options,
  })
}

/** Opens the stock page for these members in turn, and resolves when all have joined. `target` may be a factory. */
export async function openPages<const Indexes extends number[]>(
  t: TestContext,
  meeting: MeetingFixture,
  target: Target | (() => Target),
  indexes: Indexes,
  retryAfter?: number,
): Promise<{ [Place in keyof Indexes]: StockPage }> {
  const pages: StockPage[] = []
  t.after(() => pages.forEach((page) => page.leave()))
  for (const index of indexes) {
    const page = new StockPage(typeof target === 'function' ? target() : target, {
      meetingId: meeting.id,
      key: meeting.key(index),
      ...(retryAfter === undefined ? {} : { retryAfter }),
    })
    pages.push(page)
    await page.until(({ people }) => people.has(meeting.user(index)))
  }
  for (const page of pages) await page.until(({ people }) => people.size === pages.length)
  return pages as { [Place in keyof Indexes]: StockPage }
}

/** Waits until the page has lost its connection `times` times and has rejoined. */
export async function returned(page: StockPage, times = 1, milliseconds = 15_000): Promise<void> {
  const entries = ({ frames }: StockPage) => frames.filter(({ type }) => type === 'messages').length
  await page.until(
    (page) => page.closeCodes.length >= times && page.state === 'open' && entries(page) > times,
    milliseconds,
  )
}

/** Fails unless the lines shown match the record: each line once, in order. */
export function assertShows(
  shown: readonly Line[],
  record: readonly { id: number; text: string }[],
  who = 'somebody',
): void {
  assert.deepEqual(
    shown.map(({ id, message }) => ({ id, text: message })),
    record.map(({ id, text }) => ({ id, text })),
    `what was shown to ${who} is not the record`,
  )
}
