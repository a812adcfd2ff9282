import assert from 'node:assert/strict'
import { test } from 'node:test'
import { verifyInWorker } from '../support/archive.ts'
import { openAssociation } from '../support/association.ts'
import { makeElection, tellersOf } from '../support/election.ts'
import { election } from '../support/long-vote.ts'
import { until } from '../support/until.ts'

test("a kill at every step of the tellers' exchange and of the count loses nothing", async (t) => {
  const club = await openAssociation(t)
  const { sql } = club.db
  const [ada, ben] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }])
  const questions = [election('Chair', ['Ann', 'Bo'], 'scottish')]
  const people = await makeElection(club, { chair: ada, keys: tellersOf([ada, ben], 1), questions })
  const { vote } = people

  async function restart() {
    await club.plenum.kill()
    await club.start()
  }

  /** Kills the server in the transaction that would store the event of this height. */
  async function killAt(height, cause) {
    const held = await sql.reserve()
    await held`begin`
    await held`insert into plenum.election_event values (${vote.id}, ${height}, '', null, '')`
    const caused = cause().catch(() => undefined)
    const waiting = () => sql`
      select from pg_stat_activity where datname = current_database() and wait_event = 'transactionid'
        and query like '%election_event%'`
    await until(`the server stores event ${height}`, async () => (await waiting()).length > 0, 30_000)
    await club.plenum.kill()
    await caused
    await held`rollback`
    held.release()
    await club.start()
  }

  // What was confirmed is there after the kill: otherwise the teller's next step would be refused, or be this one again.
  for (const [teller, step] of [
    [ada, 'certificate'],
    [ben, 'certificate'],
    [ada, 'polynomial'],
    [ben, 'polynomial'],
    [ada, 'key'],
  ]) {
    assert.equal((await people.asTeller(teller)).json.turn.step, step)
    await people.step(teller)
    await restart()
  }
  await killAt(0, () => people.step(ben))
  await vote.reaches('open')
  const ballot = await people.ballot(ada, [[2, 1]])
  await killAt(1, () => vote.as(ada, 'ballot', ballot))
  assert.equal((await vote.as(ada, 'ballot', ballot)).status, 200)
  await restart()

  // 2 ends the ballots, 3 is the tally, 4 and 5 are shuffles, 6 ends those, 7 and 8 are decryptions, and 9 is the result.
  await killAt(4, () => vote.timeUp())
  await people.reaches('shuffling')
  await killAt(6, () => people.step(ben))
  await people.step(ben)
  await killAt(9, () => people.step(ada))
  await vote.reaches('over')
  const { results, secret } = await vote.desk()
  assert.deepEqual(results[0].outcome.election.elected, [1])
  const { checks } = await verifyInWorker(await people.archive(), {
    code: ballot.tracker,
    digest: secret.lastHash,
  })
  assert.deepEqual(
    checks.filter(({ ok }) => ok !== true),
    [],
  )
  assert.match(checks[0].text, /^10 events/)
})
