import assert from 'node:assert/strict'
import { readMember } from '../../src/association/members/store.ts'
import type { Association } from './association.ts'
import { fetch } from './fetch.ts'

export type Seen = { url: string; status: number; text: string; headers: Headers; next: string | null }

/** Does what a browser does to sign in, without one. */
export class Surfer {
  readonly #cookies = new Map<string, Map<string, string>>()
  readonly origin: string

  constructor({ origin }: { origin: string }) {
    this.origin = origin
  }

  cookiesAt(url = this.origin): Map<string, string> {
    const { hostname } = new URL(url)
    assert.match(hostname, /^(?:localhost|127\.0\.0\.1)$/)
    const cookies = this.#cookies.get(hostname) ?? new Map<string, string>()
    this.#cookies.set(hostname, cookies)
    return cookies
  }

  async ask(address: string, init: { method?: string; body?: string; headers?: object } = {}): Promise<Seen> {
    const url = new URL(address, this.origin).href
    const cookies = this.cookiesAt(url)
    const cookie = [...cookies].map((pair) => pair.join('=')).join('; ')
    const response = await fetch(url, { ...init, headers: { cookie, ...init.headers }, redirect: 'manual' })
    const { status, headers } = response
    for (const line of headers.getSetCookie()) {
      const [, name = '', value] = /^([^=]+)=([^;]*)/.exec(line) ?? []
      if (value) cookies.set(name, value)
      else cookies.delete(name)
    }
    const location = headers.get('location')
    return {
      url,
      status,
      headers,
      text: await response.text(),
      next: location && new URL(location, url).href,
    }
  }

  /** Signs in at the provider, and returns the address to which that sends the browser. */
  async authorize(login: string, start = '/sign-in'): Promise<string> {
    let seen = await this.ask(start)
    while (!seen.next?.includes('/sign-in/return')) {
      assert.ok(seen.next ?? seen.text.includes('name="login"'), seen.text)
      seen = await (seen.next
        ? this.ask(seen.next)
        : this.ask(seen.url, { method: 'POST', body: `login=${login}` }))
    }
    return seen.next
  }

  async follow(address: string): Promise<Seen> {
    const seen = await this.ask(address)
    return seen.next ? await this.follow(seen.next) : seen
  }

  async signIn(login: string, start?: string): Promise<Seen> {
    return await this.follow(await this.authorize(login, start))
  }
}

/** Signs in with a new browser, and returns the page at which it ends. */
export const signIn = (club: Association, login: string, start?: string): Promise<Seen> =>
  new Surfer(club).signIn(login, start)

/** On a member's page this is their name. */
export const headingOf = ({ text }: Seen): string | undefined => /<h1[^>]*>([^<]*)/.exec(text)?.[1]

export function assertRefused(seen: Seen, why: RegExp, status = 403): void {
  assert.deepEqual([seen.status, headingOf(seen)], [status, 'You are not signed in'])
  assert.match(seen.text, why)
}

/** Presses a vote's button on a member's page, and returns the path with their key. */
export async function enterVote(club: Association, home: Seen, meeting: number): Promise<string | undefined> {
  const { next } = await new Surfer(club).ask(home.url, { method: 'POST', body: `meeting=${meeting}` })
  return /\/meeting\/\d+\/[\w-]+/.exec(next ?? '')?.[0]
}

export const changeMember = async (club: Association, id: number, change: object) =>
  await club.ok('PUT', `/members/${id}`, { ...(await readMember(club.db.sql, id)), ...change })
