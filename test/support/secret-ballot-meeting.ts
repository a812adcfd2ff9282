import assert from 'node:assert/strict'
import { ask } from './assembly.ts'
import type { Association } from './association.ts'
import { LongVote } from './long-vote.ts'
import { checkerOf, draw, secretMotion, secretPollOf, secretRules, stampOf } from './secret-vote.ts'

/** Opens a meeting of these members and a secret ballot in it. The first member chairs, and has cast the only ballot. */
export async function startSecretBallot(club: Association, members: readonly number[]) {
  const id = await club.schedule(members[0])
  const sockets = [await club.join(id, members[0])]
  const give = async (command: object) => assert.equal(await ask(sockets[0], command), 'done')
  await give({ type: 'rules', rules: secretRules })
  await give({ type: 'open' })
  for (const member of members.slice(1)) sockets.push(await club.join(id, member))
  await give(secretMotion)
  const poll = await secretPollOf(sockets[0])
  const checker = await checkerOf(id, poll)
  const [write] = await Promise.all(sockets.map((socket, n) => draw(socket, checker, members[n])))
  await secretPollOf(sockets[0], undefined, ({ phase }) => phase === 'urn')
  const ballot = await write(0)
  await stampOf(club.plenum, poll.id, ballot)
  const [{ key }] = await club.db
    .sql`select private_key key from plenum.ballot_key where poll_id = ${poll.id}`
  const { path } = await club.ok('POST', `/meetings/${id}/pass`)
  return { id, give, ballot, key: key as Buffer, vote: new LongVote(club, id, path) }
}
