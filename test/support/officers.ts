import assert from 'node:assert/strict'
import { signedMinutes } from './advance.ts'
import { ask } from './assembly.ts'
import type { Association } from './association.ts'
import { LongVote } from './long-vote.ts'
import { connect, type Member } from './meeting-client.ts'

export async function give(by: Member, ...commands: object[]): Promise<void> {
  for (const command of commands) assert.equal(await ask(by, command), 'done', JSON.stringify(command))
}

/** Opens the desk under an organiser's own name. */
export async function openAsClerk(club: Association, id: number, cookie = club.cookie) {
  const { status, headers } = await club.request('GET', `/organise/api/meetings/${id}/visit?to=run`, {
    cookie,
  })
  assert.equal(status, 303)
  const path = new URL(headers.get('location') ?? '').pathname
  const desk = await connect(club.plenum, `/ws${path}/0`, { protocols: ['plenum.v1'] })
  await desk.next('welcome')
  return { desk, path }
}

/** Puts a question in the hall, and returns its id. */
export async function putInHall(desk: Member, question: string, terms = {}): Promise<number> {
  await give(desk, { type: 'newpoll', kind: 'motion', manner: 'hands', minutes: 5, question, ...terms })
  return (await desk.next('poll', ({ data }) => data?.question === question)).data.id
}

export async function finishedMinutes(club: Association, id: number, desk: Member) {
  await give(desk, { type: 'finish' })
  const { path } = await club.ok('POST', `/meetings/${id}/pass`)
  return await signedMinutes(new LongVote(club, id, path))
}
