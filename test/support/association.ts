import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import type { TestContext } from 'node:test'
import type { Browser, Page } from 'playwright-core'
import { freePort } from '../../demo/port.ts'
import { organiserLink } from '../../src/association/organisers.ts'
import { hashOf } from '../../src/edge/tokens/secret.ts'
import { addMembers, giveKeys, type NewMember } from '../../src/association/roll.ts'
import { openPage, type Visit } from './browser.ts'
import { runCommand } from './command.ts'
import { administrator, createDatabaseAs, type Database } from './database.ts'
import { fetch } from './fetch.ts'
import { press } from './in-sight.ts'
import { connect as connectMember, type Member } from './meeting-client.ts'
import { type Plenum, runPlenum, startPlenum } from './server.ts'

/** Creates a database without any table. */
export const createEmptyDatabase = (): Promise<Database> => createDatabaseAs('')

const templateName = 'plenum_association_template'

/** Copies a database that `plenum init` has made. The first test of a run that needs it makes the template. */
async function createOwnDatabase(): Promise<Database> {
  const cluster = administrator(process.env['PLENUM_TEST_PG'] ?? '')
  const hasTemplate = async (): Promise<boolean> =>
    (await cluster`select from pg_database where datname = ${templateName}`).length > 0
  if (!(await hasTemplate())) {
    const made = await createEmptyDatabase()
    const { code, stderr } = await runPlenum(['init', '-dburl', made.url])
    assert.equal(code, 0, stderr)
    await cluster
      .unsafe(`alter database ${made.name} rename to ${templateName}`)
      .catch(async (error: unknown) => {
        // Another file may have been faster.
        if (!(await hasTemplate())) throw error
      })
  }
  const db = await createDatabaseAs(`template ${templateName} strategy file_copy`)
  await db.sql`update plenum.cluster set id = default, secret = default`
  return db
}

// oxlint-disable-next-line typescript/no-explicit-any -- each test knows the answer of its route
export type Reply = { status: number; headers: Headers; text: string; json: any }

export const somePlan = {
  title: 'Annual meeting',
  when: '2099-03-14T19:00',
  zone: 'Europe/Berlin',
  place: '',
  call: '',
  members: null,
}

/** An association that `plenum init` has made, with its server and a signed-in organiser. */
export class Association {
  /** A restore replaces it. */
  db: Database
  readonly origin: string
  /** The organiser's link. */
  readonly link: string
  plenum!: Plenum
  cookie = ''
  /** For the server's process. */
  env: Record<string, string> = {}
  /** Another build of the server, for the next start. */
  bundle: string | undefined
  readonly pages: Page[] = []

  constructor(db: Database, origin: string, link: string) {
    this.db = db
    this.origin = origin
    this.link = link
  }

  /** Starts the server, also after a kill. */
  async start(flags: string[] = [], otherOrigins: string[] = []): Promise<void> {
    const { db, origin } = this
    this.plenum = await startPlenum({
      database: db.url,
      listen: new URL(origin).host,
      origin: [origin, ...otherOrigins].join(),
      poll: 0.2,
      env: this.env,
      ...(this.bundle && { bundle: this.bundle }),
      flags,
    })
  }

  /** Sends a request with exactly these headers. Bytes go as they are, any other body as JSON. */
  async request(
    method: string,
    path: string,
    headers: Record<string, string>,
    body?: unknown,
  ): Promise<Reply> {
    const sent = body === undefined ? null : body instanceof Uint8Array ? body : JSON.stringify(body)
    const response = await fetch(this.origin + path, { method, headers, body: sent, redirect: 'manual' })
    const text = await response.text()
    const isJson = response.headers.get('content-type')?.includes('json')
    return {
      status: response.status,
      headers: response.headers,
      text,
      json: isJson ? JSON.parse(text) : null,
    }
  }

  /** Returns the cookie of a new session. */
  async signIn(link = this.link): Promise<string> {
    const body = { link: new URL(link).hash.slice(1) }
    const { status, headers } = await this.request('POST', '/organise/session', { origin: this.origin }, body)
    assert.equal(status, 200)
    return headers.get('set-cookie')?.split(';')[0] ?? ''
  }

  /** Asks the API as the organiser, as in `call('GET', '/members')`. */
  call(method: string, path: string, body?: unknown): Promise<Reply> {
    return this.request(method, `/organise/api${path}`, { origin: this.origin, cookie: this.cookie }, body)
  }

  /** Like `call`, but it fails on a refusal, and returns the answer. */
  async ok(method: string, path: string, body?: unknown): Promise<Reply['json']> {
    const { status, text, json } = await this.call(method, path, body)
    assert.equal(status, 200, text)
    return json
  }

  /** Runs a command on the database. */
  run(...args: string[]): ReturnType<typeof runCommand> {
    return runCommand([...args, '-dburl', this.db.url])
  }

  addMembers(members: readonly NewMember[]): Promise<number[]> {
    return this.db.sql.begin(async (tx) => {
      const ids = await addMembers(tx, members)
      await giveKeys(tx)
      return ids
    })
  }

  /** Makes a meeting of all members, far in the future, and returns its id. Rules that are no copy count as checked. */
  async schedule(chair: number, plan: object = {}): Promise<number> {
    const { id } = await this.ok('POST', '/meetings', { ...somePlan, chairs: [chair], ...plan })
    if (!('copyOf' in plan || 'rulesOf' in plan))
      await this.db.sql`update plenum.details set unseen = '{}' where meeting_id = ${id}`
    return id
  }

  /** A meeting's keys, by member. */
  async keys(meeting: number): Promise<Map<number, string>> {
    const rows = await this.db.sql`
      select member_id, key from membership_membermeetingkey where meeting_id = ${meeting} order by 1`
    return new Map(rows.map((row) => [row['member_id'], row['key']]))
  }

  /** Joins a meeting by `plenum.v1`. */
  async join(meeting: number, member: number): Promise<Member> {
    const key = (await this.keys(meeting)).get(member)
    const joined = await connectMember(this.plenum, `/ws/meeting/${meeting}/${key}/0`, {
      protocols: ['plenum.v1'],
    })
    await joined.next('welcome')
    return joined
  }

  /** Signs in with the link in a browser, and goes to a section such as `members`. */
  async visit(t: TestContext, browser: Browser, place = '', options: Visit = {}): Promise<Page> {
    const { pathname, hash } = new URL(this.link)
    const mayComplain = /the server responded with a status of 4/
    const page = await openPage(t, browser, this.plenum, pathname + hash, { mayComplain, ...options })
    this.pages.push(page)
    await press(page.locator('button.main'))
    await page.locator('.top .tools > button').waitFor()
    if (place !== '') await page.goto(`${this.origin}/organise#${place}`)
    return page
  }

  /** The pages go first, since one that is still loading would complain of the lost server. */
  async close(): Promise<void> {
    await Promise.all(this.pages.map((page) => page.context().close()))
    await this.plenum.kill()
    await this.db.drop()
  }
}

/** `t` may be `{ after }` of a suite. */
export async function openAssociation(
  t: { after: (end: () => Promise<void>) => void },
  flags: string[] = [],
  env: Record<string, string> = {},
): Promise<Association> {
  const db = await createOwnDatabase()
  const origin = `http://127.0.0.1:${await freePort()}`
  // This names no newer table, so that a test can run against an earlier release's bundle.
  const secret = randomBytes(32).toString('base64url')
  await db.sql`update plenum.organiser set link_hash = ${hashOf(secret)}`
  const link = organiserLink(origin, secret)
  const association = new Association(db, origin, link)
  association.env = env
  await association.start(flags)
  t.after(() => association.close())
  association.cookie = await association.signIn()
  return association
}
