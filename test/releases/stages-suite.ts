import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, before, suite, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { Decrypter } from 'age-encryption'
import { freePort } from '../../demo/port.ts'
import { Association, createEmptyDatabase } from '../support/association.ts'
import { hasProgram } from '../support/broker.ts'
import type { Electorate } from '../support/election.ts'
import { answersOf, inHours, type LongVote } from '../support/long-vote.ts'
import { startWebdav } from '../support/offsite.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { runPlenum } from '../support/server.ts'
import { moveTimes } from './move-times.ts'
import { readMinutes, voteFlags } from './running-votes.ts'
import {
  type DumpAge,
  dumpsOf,
  electorateOf,
  leftBy,
  load,
  outcomesOf,
  sources,
  verifiedOutcomes,
  voteOf,
} from './saved-votes.ts'
import { signedCourse, takeTurns } from './stages.ts'

// Each release left the votes of stages.ts in a dump and a backup (make-dump.ts). This build has to finish them.

const [yes, no] = [0, 1]

async function assertProven(people: Electorate): Promise<void> {
  const cwd = await presenceFolder()
  const [minutes, archive, proofs] = ['minutes.json', 'election.bel', 'election.proofs.json']
  for (const file of [minutes, archive, proofs]) await writeFile(join(cwd, file), await people.download(file))
  const { code, stdout } = await runPlenum(['verify', minutes, '--archive', archive, '--proofs', proofs], {
    cwd,
  })
  assert.equal(code, 0, stdout)
  assert.match(stdout, /^ok +enough of them have signed this tally/m)
}

export function testStageDumps(age: DumpAge): void {
  for (const name of dumpsOf('stages', age))
    for (const source of sources)
      suite(`the ${source} of ${name}`, () => {
        const left = leftBy(name)
        const [ada, ben, cem, dora, eva] = left.members
        let club: Association
        let flags: string[]

        before(async () => {
          const folder = await presenceFolder()
          const origin = `http://127.0.0.1:${await freePort()}`
          club = new Association(await createEmptyDatabase(), origin, left.organisers[0].link)
          await load[source](club, name, folder)
          await moveTimes(club.db.sql, left.stoppedAt)
          flags = [...voteFlags, '-signkey', join(folder, 'signing.pem')]
          await club.start(flags)
          club.cookie = await club.signIn()
          if (source === 'backup') await club.ok('POST', '/upkeep/real')
        })
        after(async () => {
          await club.plenum?.kill()
          await club.db.drop()
        })

        /** A restore holds the count until an officer extends the vote. */
        async function liftHold(vote: LongVote): Promise<void> {
          if (source !== 'backup') return
          const { until } = await vote.desk()
          await vote.desk('extension', { until: new Date(Date.parse(until) + 3_600_000).toISOString() })
        }

        async function finish(vote: LongVote) {
          await liftHold(vote)
          await vote.end()
          return await outcomesOf(vote)
        }

        test('both organisers are still signed in, and their links work', async () => {
          for (const organiser of left.organisers)
            for (const cookie of [organiser.cookie, await club.signIn(organiser.link)]) {
              const { status, text } = await club.request('GET', '/organise/api/association', { cookie })
              assert.equal(status, 200, text)
              assert.ok(text.includes(`"${organiser.name}"`), text)
            }
        })

        test('signed minutes are served as they were signed, and verify', async () => {
          for (const saved of [left.signed.done, left.abandoned, left.runOff.first]) {
            const { json } = await readMinutes(voteOf(club, saved), ada)
            assert.deepEqual(JSON.parse(json), JSON.parse(saved.minutes.json))
            await verifiedOutcomes(json)
          }
        })

        for (const [n, point] of Object.keys(signedCourse).entries())
          test(`a secret vote whose tellers sign goes from "${point}" to proven minutes`, async () => {
            const people = electorateOf(club, left.signed[point])
            // A restore makes a new set-up for a vote that has not opened, so its signatures are given again.
            const signers = { signingSetup: [ben], ready: [ben, cem, dora] }[point] ?? []
            if (source === 'backup' && point === 'ready') await people.reaches('keys')
            if (source === 'backup') await takeTurns(people, ...signers)
            for (const [next, goOn] of Object.entries(signedCourse).slice(n + 1)) {
              if (next === 'tallying') await liftHold(people.vote)
              await goOn(people, left.members)
            }
            const [discharge, treasurer] = await outcomesOf(people.vote)
            assert.deepEqual([discharge.tally, discharge.carried], [[2, 1, 0], true])
            assert.deepEqual(treasurer.tally, [2, 0, 1])
            assert.deepEqual(treasurer.election.elected, [0])
            await assertProven(people)
            const periods = await club.db.sql`
              select since <= opened_at "coversOpening" from plenum.secret_period p join plenum.long_vote on meeting_id = vote_id
              where vote_id = ${people.vote.id} and p.until is not null`
            assert.deepEqual([...periods], [{ coversOpening: true }], 'its backups are due to be deleted')
          })

        test('a held count waits for a reason', async () => {
          const vote = voteOf(club, left.heldCount)
          assert.equal((await vote.desk()).holds[0].type, 'outage')
          assert.equal((await vote.at(vote.officers, 'count', {})).json.code, 'needsReason')
          await vote.desk('count', { reason: 'The others do not want to vote' })
          await vote.reaches('over')
          assert.deepEqual((await outcomesOf(vote))[0].tally, [2, 1, 0])
        })

        test('a held result is hidden until it is announced, and keeps its successor', async () => {
          const vote = voteOf(club, left.heldResult)
          assert.equal((await club.request('GET', `${await vote.pathOf(ben)}/minutes.json`, {})).status, 403)
          await vote.desk('announce', {})
          await vote.reaches('over')
          assert.deepEqual((await outcomesOf(vote))[0].tally, [2, 1, 0])
          const { incidents } = (await vote.minutes()).json.facts.long
          assert.deepEqual(incidents.find(({ type }) => type === 'passedOver').successors, ['Bo'])
        })

        test('nominations go on, and both nominees reach the ballot', async () => {
          const vote = voteOf(club, left.nominations)
          assert.match((await vote.as(eva, 'json')).text, /I write fast/)
          await vote.as(eva, 'nomination', { item: 1, act: 'second', nominee: { member: cem } })
          await vote.stand(cem)
          await vote.begin()
          const [{ answers }] = (await vote.desk()).questions
          assert.deepEqual(answers.toSorted(), ['Ben', 'Cem'])
          await vote.cast(
            ada,
            answers.map((one) => Number(one === 'Cem')),
          )
          assert.deepEqual((await finish(vote))[0].election.elected, [answers.indexOf('Cem')])
        })

        test('a run-off keeps its answer, and decides the tie', async () => {
          const vote = voteOf(club, left.runOff)
          await vote.cast(ben, [1, 0])
          await vote.cast(cem, [0, 1])
          const [{ tally, election }] = await finish(vote)
          assert.deepEqual(tally, [1, 2])
          assert.deepEqual(election.elected, [1])
        })

        test("groups keep their members, and a group's vote its voters", async () => {
          const groups = await club.ok('GET', '/groups')
          assert.deepEqual(
            groups.map(({ members }) => members),
            [
              [ada, ben],
              [cem, dora],
            ],
          )
          const vote = voteOf(club, left.groupVote)
          assert.equal((await vote.as(ada, 'answers', { answers: answersOf([no]) })).json.code, 'noVote')
          await vote.cast(dora, yes)
          const [{ tally, electors }] = await finish(vote)
          assert.deepEqual([tally, electors], [[2, 0, 0], 2])
        })

        test('a printed form counts only if it has the wording that is put', async () => {
          const vote = voteOf(club, left.forms)
          const paper = { answers: answersOf([yes]), receivedOn: inHours(0).slice(0, 10) }
          await vote.desk('paper', { ...paper, member: ben, form: left.forms.outdated })
          await vote.desk('paper', { ...paper, member: cem, form: left.forms.present })
          const chair = await club.join(vote.id, ada)
          const give = async (command: object): Promise<void> => {
            const id = randomUUID()
            chair.send({ ...command, id })
            await chair.next('ack', ({ data }) => data.id === id)
          }
          await give({ type: 'open' })
          await chair.next('assembly', ({ data }) => !data.forecast)
          const question = 'Roof: do you agree?'
          await give({ type: 'newpoll', kind: 'motion', question, minutes: 5, item: 1, advanceKnown: true })
          await give({ type: 'vote', question, vote: yes })
          await chair.next('pollend')
          await give({ type: 'finish' })
          await chair.line('This meeting is now finished')
          const [{ tally, advance }] = await outcomesOf(vote)
          assert.deepEqual(tally, [2, 0, 0])
          assert.deepEqual(advance.tally, [1, 0, 0])
        })

        test('the server has logged no error and no change to a sealed record', () => {
          const faults = club.plenum.logs.filter(
            ({ level, event }) => level === 'error' || event === 'recordChanged',
          )
          assert.deepEqual(faults, [])
        })

        const skip = !hasProgram('rclone') && 'rclone is not installed'
        test("the off-site place gets a backup that the release's key opens", { skip }, async (t) => {
          const place = await startWebdav()
          t.after(() => place.stop())
          await club.plenum.kill()
          // The release's port may be another program's by now. So far the server had no -backups, and sent nothing.
          await club.db.sql`
          update plenum.offsite set url = regexp_replace(url, ':[0-9]+/', ${`:${place.port}/`}), next_at = now()`
          club.env = place.env
          await club.start([...flags, '-backups', await presenceFolder()])
          await club.plenum.logged(({ event }) => event === 'offsiteSent', 60_000)
          const file = (await readdir(place.files)).find((one) => one.endsWith('.age'))!
          const decrypter = new Decrypter()
          decrypter.addIdentity(left.offsiteKey)
          const backup = gunzipSync(await decrypter.decrypt(await readFile(join(place.files, file))))
          assert.ok(backup.includes('I write fast.'))
        })
      })
}
