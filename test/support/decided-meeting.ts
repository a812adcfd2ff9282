import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { makeSealKey } from '../../src/meeting/parts/ballot/sealed.ts'
import { ask, enroll, houseRules } from './assembly.ts'
import { createMeetingFixture } from './meeting-fixture.ts'
import { checkerOf, draw, post, secretPollOf, stampOf } from './secret-vote.ts'
import { openServerFixture } from './server-fixture.ts'
import { testKey } from './verifiers.ts'

/** Starts a server that signs minutes. */
export async function startSigning(t: TestContext, ...flags: string[]) {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
  t.after(() => rm(folder, { recursive: true }))
  const key = join(folder, 'signing.pem')
  await writeFile(key, testKey)
  const fixture = await openServerFixture(t, {
    grace: 3600,
    origin: '*',
    flags: ['-rate', '0', '-signkey', key, ...flags],
  })
  return { sql: fixture.db.sql, plenum: await fixture.start() }
}

/** Opens an assembly with a roll of nine, of whom six are there, and a guest, who is the last. */
export async function openAssembly({ sql, plenum }, rules: object = {}, ...before: object[]) {
  const meeting = await createMeetingFixture(sql, plenum, 10, { allowrejoin: true, name: 'General assembly' })
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6, 7, 8])
  const members = await Promise.all(
    [0, 1, 2, 3, 4, 5, 9].map((index) => meeting.join(index, { protocols: ['plenum.v1'] })),
  )
  const [chair] = members
  const give = async (index: number, ...commands: object[]) => {
    for (const command of commands)
      assert.equal(await ask(members[index], command), 'done', JSON.stringify(command))
  }
  await give(
    0,
    { type: 'rules', rules: { ...houseRules, quorum: null, secretVotes: true, ...rules } },
    ...before,
    { type: 'open' },
  )
  const path = `/meeting/${meeting.id}/${meeting.key(0)}`
  const read = async (name: string): Promise<string> => (await plenum.get(`${path}/${name}`)).body
  return {
    ...{ meeting, chair, give, read, path },
    /** Holds a vote by name, and returns its poll. */
    vote: async (question: string, terms: object, votes: readonly unknown[]): Promise<number> => {
      await give(0, { type: 'newpoll', question, minutes: 5, ...terms })
      const { id } = await secretPollOf(chair, question)
      for (const [index, vote] of votes.entries()) await give(index, { type: 'vote', question, vote })
      await ask(chair, { type: 'endpoll' })
      await chair.next('pollend', ({ data }) => data.id === id)
      return id
    },
    /** Holds a secret vote. If it is sealed, the second member has to be a teller. */
    ballot: async (question: string, terms, choices: readonly unknown[]): Promise<number> => {
      await give(0, { type: 'newpoll', mode: 'secret', question, minutes: 5, ...terms })
      const checker = await checkerOf(meeting.id, await secretPollOf(chair, question))
      const { poll } = checker.vote
      const key = terms.seal && (await makeSealKey())
      if (key) await give(1, { type: 'sealurn', poll, key: key.key })
      const papers = await Promise.all(
        choices.map((_, index) => draw(members[index], checker, meeting.user(index))),
      )
      await ask(chair, { type: 'openurn' })
      await Promise.all(
        papers.map(async (write, n) => stampOf(plenum, poll, await write(choices[n], key && [key.key]))),
      )
      if (key) {
        await chair.next('poll', ({ data }) => data?.phase === 'closed')
        assert.equal((await post(plenum, `${poll}/key`, key)).status, 200)
      }
      await chair.next('pollend', ({ data }) => data.id === poll)
      return poll
    },
    finish: async () => {
      await give(0, { type: 'finish' })
      return JSON.parse(await read('minutes.json'))
    },
  }
}
