import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { freePort } from '../../demo/port.ts'
import { Association, type Reply } from './association.ts'
import { inHours, LongVote } from './long-vote.ts'

/** A program that calls /api/v1 with this token. */
export function programOf(club: Association, token: string) {
  const call = (method: string, path: string, body?: unknown, key: string = randomUUID()): Promise<Reply> =>
    club.request(method, `/api/v1${path}`, { authorization: `Bearer ${token}`, 'idempotency-key': key }, body)
  async function ok(...request: Parameters<typeof call>): Promise<Reply['json']> {
    const { status, text, json } = await call(...request)
    assert.equal(status, 200, text)
    return json
  }
  return { token, call, ok }
}

export const connectProgram = async (club: Association, name: string, mayWrite?: boolean) =>
  programOf(club, (await club.ok('POST', '/tokens', { name, mayWrite, readsGroups: true })).token)

export const someVote = {
  title: 'A new boat',
  until: `${inHours(7 * 24)}:00Z`,
  inCharge: ['Ada'],
  questions: [{ kind: 'motion', question: 'Buy a boat?' }],
}

export const followVote = async (club: Association, id: number): Promise<LongVote> =>
  new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)

/** Starts another process on the same database, until the test ends. */
export async function startSecondNode(t, club: Association, flags: string[] = []): Promise<Association> {
  const node = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
  node.env = club.env
  await node.start(flags)
  t.after(() => node.plenum.kill())
  return node
}
