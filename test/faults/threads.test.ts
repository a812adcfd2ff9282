import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { openAssociation } from '../support/association.ts'
import { inHours, type LongVote, makeLongVote } from '../support/long-vote.ts'
import { runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const folder = await mkdtemp(join(tmpdir(), 'plenum-threads-'))
const faultFile = join(folder, 'fault')
const begunFile = `${faultFile}.begun`
const preload = fileURLToPath(new URL('../support/thread-fault.cjs', import.meta.url))
const club = await openAssociation({ after }, [], {
  NODE_OPTIONS: `--max-old-space-size=192 --require "${preload}"`,
  THREAD_FAULT_FILE: faultFile,
})
after(() => rm(folder, { recursive: true }))
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
/** By then the count has stored its polls and votes. */
const endOfCount = "update plenum.item set state = 'done'"

async function planFault(fault: 'exit' | 'memory' | 'busy', before: string): Promise<void> {
  await writeFile(begunFile, JSON.stringify({ fault, before }))
  await rename(begunFile, faultFile)
}

async function answeredVote(): Promise<LongVote> {
  const vote = await makeLongVote(club, { chair: ada })
  await vote.cast(ada, 0)
  await vote.cast(bo, 1)
  return vote
}

async function countUntilFault(fault: 'exit' | 'memory' | 'busy', before: string): Promise<LongVote> {
  const vote = await answeredVote()
  await planFault(fault, before)
  await vote.timeUp()
  await until('the fault has begun', () => existsSync(begunFile), 20_000)
  return vote
}

async function assertCountedOnce(vote: LongVote): Promise<void> {
  await until('the vote is over', async () => (await vote.phase()) === 'over', 60_000)
  const { text, json } = await vote.minutes()
  assert.deepEqual(
    json.facts.polls.map(({ tally }) => tally),
    [[1, 1, 0]],
  )
  const file = join(folder, 'minutes.json')
  await writeFile(file, text)
  const { code, stdout } = await runPlenum(['verify', file])
  assert.equal(code, 0, stdout)
}

async function causeOfDelay({ id }: LongVote): Promise<string> {
  const { error } = await club.plenum.logged(
    ({ event, meeting }) => event === 'longVoteDelayed' && meeting === id,
    60_000,
  )
  return String(error)
}

test('a count whose thread dies or runs out of memory is tried again', async () => {
  const counting = await countUntilFault('memory', endOfCount)
  assert.match(await causeOfDelay(counting), /a thread has ended.*memory/)
  await assertCountedOnce(counting)

  const signing = await countUntilFault('exit', 'insert into plenum.minutes')
  assert.match(await causeOfDelay(signing), /a thread has ended/)
  await assertCountedOnce(signing)
})

test('a request whose thread dies stores nothing, and can be sent again', async () => {
  const vote = await makeLongVote(club, { chair: ada, phase: 'draft', meeting: { when: inHours(0) } })
  await planFault('exit', 'insert into plenum.seal')
  assert.equal((await vote.at(vote.officers, 'release', {})).status, 503)
  assert.equal((await club.db.sql`select from plenum.roll where meeting_id = ${vote.id}`).count, 0)
  assert.equal((await vote.desk('release', {})).phase, 'open')
})

test('a long count keeps its transaction, and holds up neither another vote nor a shutdown', async () => {
  const long = await countUntilFault('busy', endOfCount)
  await until('the server keeps the transaction alive', async () => {
    const { count } = await club.db.sql`
      select from pg_stat_activity where datname = current_database() and state = 'idle in transaction' and query = 'select'`
    return count > 0
  })
  // A job counts as long after a second.
  await wait(1100)
  const small = await answeredVote()
  await small.timeUp()
  await assertCountedOnce(small)

  assert.equal(await club.plenum.stop(), 0)
  assert.equal(await long.phase(), 'counting')
  await club.start()
  await assertCountedOnce(long)
})
