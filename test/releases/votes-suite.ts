import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { after, before, suite, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { freePort } from '../../demo/port.ts'
import { verifyArchive } from '../../src/belenios/verify.ts'
import { withArchive } from '../../src/meeting/long/secret/outcome.ts'
import { council } from '../support/advance.ts'
import { Association, createEmptyDatabase } from '../support/association.ts'
import { decisionsOf } from '../support/decisions.ts'
import type { Electorate } from '../support/election.ts'
import type { LongVote } from '../support/long-vote.ts'
import { join as joinMeeting } from '../support/meeting-client.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { v1 } from './evening.ts'
import { moveTimes } from './move-times.ts'
import { enterForm, readMinutes, voteFlags } from './running-votes.ts'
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

// Each release left the votes of running-votes.ts in a dump and a backup (make-dump.ts). This build has to finish them.

const [yes, no, abstain] = [0, 1, 2]

const choicesOf = async (vote: LongVote, member: number): Promise<unknown[]> =>
  (await vote.as(member, 'json')).json.answers.map(({ choice }) => choice)

/** Checks that the archive verifies, agrees with the minutes, and counts the ballot with this tracking code. */
async function assertCounted(people: Electorate, tracker: string): Promise<void> {
  const { facts } = (await people.vote.minutes()).json
  // The pauses let the test see that the server has closed an idle connection.
  const verdict = await verifyArchive(await people.archive(), { code: tracker, digest: null }, () =>
    setImmediate(),
  )
  const checks = withArchive({ facts, checks: [] }, verdict)
  const report = checks.map(({ text }) => text).join('\n')
  assert.ok(
    checks.every(({ ok }) => ok),
    report,
  )
  assert.match(report, /^the ballot .* counts/m)
  assert.match(report, /^The minutes name this archive, and have its result/m)
}

async function assertPapers(vote: LongVote, member: number, papers: Record<string, string>[]): Promise<void> {
  assert.equal(papers.length, 2)
  for (const { id, name, base64 } of papers) {
    const response = await fetch(`${vote.club.origin}${await vote.pathOf(member)}/papers/${id}`)
    assert.equal(response.status, 200, name)
    assert.deepEqual(Buffer.from(await response.arrayBuffer()), Buffer.from(base64, 'base64'), name)
  }
}

export function testVoteDumps(age: DumpAge): void {
  for (const name of dumpsOf('votes', age))
    for (const source of sources)
      suite(`the ${source} of ${name}`, () => {
        const { stoppedAt, link, members, open, secret, keyGeneration, advance, chairCounted } = leftBy(name)
        const [ada, ben, cem, dora, eva, finn] = members
        let club: Association

        before(async () => {
          const folder = await presenceFolder()
          club = new Association(await createEmptyDatabase(), `http://127.0.0.1:${await freePort()}`, link)
          await load[source](club, name, folder)
          // The release's own function says what its invitations held.
          if (source === 'dump')
            await club.db.sql`
            insert into plenum.notice (meeting_id, version, told) select id, 0, plenum.notice_of(id) from membership_meeting
            where id = ${open.id} on conflict do nothing`
          await moveTimes(club.db.sql, stoppedAt)
          await club.start([...voteFlags, '-signkey', join(folder, 'signing.pem')])
        })
        after(async () => {
          await club.plenum?.kill()
          await club.db.drop()
        })

        test("the organiser's link signs in", async () => {
          club.cookie = await club.signIn()
          assert.match((await club.call('GET', '/members')).text, /Cem Yılmaz/)
        })

        const afterRestore = source === 'backup' ? ['restored', 'extended'] : []
        /** A restore holds the count until an officer extends the vote. */
        async function extend(vote: LongVote): Promise<void> {
          if (source !== 'backup') return
          const { until, holds } = await vote.desk()
          assert.ok(holds.some(({ type }) => type === 'restored'))
          await vote.desk('extension', { until: new Date(Date.parse(until) + 3_600_000).toISOString() })
        }

        if (source === 'backup')
          test('it is a copy until the organiser confirms it', async () => {
            assert.equal((await club.ok('GET', '/upkeep')).restored.isCopy, true)
            await club.ok('POST', '/upkeep/real')
            for (const access of [open, secret, chairCounted?.open, chairCounted?.secret])
              if (access) await extend(voteOf(club, access))
          })
        test('what the release has decided is in the list of decisions', async () => {
          const [{ facts }] = await club.db
            .sql`select facts::json from plenum.minutes order by made_at limit 1`
          const [found] = await decisionsOf(club, { search: facts.polls[0].question })
          assert.equal(found.meeting, facts.meeting.id)
          assert.notEqual(found.verdict, 'invalid')
        })

        test('the upgrade outdates no invitation, and links that have voted count as used', async () => {
          const { invited } = await club.ok('GET', `/meetings/${open.id}/invitations?group=used`)
          assert.ok(invited.some(({ id }) => id === ben) && invited.every(({ id }) => id !== dora))
          // Moving the dump's times has changed `begins` and `until`.
          const notices = await club.db.sql`
          select told - 'begins' - 'until' told, plenum.notice_of(meeting_id) - 'begins' - 'until' present from plenum.notice`
          assert.ok(source === 'backup' || notices.length > 0)
          for (const { told, present } of notices) assert.deepEqual(told, present)
        })

        test('an open long vote keeps its answers and papers, takes more answers, and is counted', async () => {
          const vote = voteOf(club, open)
          await assertPapers(vote, eva, open.papers)
          assert.deepEqual(await choicesOf(vote, ben), [no, [0, 0, 1]])
          await vote.cast(ben, yes, [0, 1, 0])
          await vote.cast(eva, no, [1, 0, 0])
          await enterForm(vote, finn, no, [1, 0, 1])
          const { incidents } = await vote.end()
          assert.deepEqual(
            incidents.map(({ type, member }) => [type, member]),
            [['paper', dora], ...afterRestore.map((type) => [type, undefined]), ['paper', finn]],
          )
          const [boat, board] = await outcomesOf(vote)
          assert.deepEqual([boat.tally, boat.carried], [[3, 2, 1], true])
          assert.deepEqual(
            [board.tally, board.election.elected],
            [
              [5, 3, 2],
              [0, 1],
            ],
          )
          await assertPapers(vote, eva, open.papers)
        })

        test('a secret long vote keeps its ballots, takes more, and two tellers open it with their codes', async () => {
          const people = electorateOf(club, secret)
          const { vote } = people
          assert.deepEqual((await vote.as(eva, 'codes')).json.codes, secret.trackers.toSorted())
          const { status, text } = await vote.as(dora, 'ballot', { ballot: secret.unsent.ballot })
          assert.equal(status, 200, text)
          await people.cast(ben, yes, [1, 0, 0])
          await vote.timeUp()
          await people.reaches('shuffling')
          await people.step(ben, dora, ben, dora)
          await vote.reaches('over')
          const [discharge, treasurer] = await outcomesOf(vote)
          assert.deepEqual([discharge.tally, discharge.carried], [[3, 1, 0], true])
          assert.deepEqual([treasurer.tally, treasurer.election.elected], [[3, 1, 0], [0]])
          await assertCounted(people, secret.trackers[0])
        })

        test('tellers finish the key that they began, and it decrypts the vote', async () => {
          const people = electorateOf(club, keyGeneration)
          const { vote } = people
          assert.deepEqual(
            (await vote.desk()).secret.tellers.map(({ turn }) => turn),
            [null, null, 'polynomial'],
          )
          await people.step(dora, ben, cem, dora)
          await vote.reaches('open')
          await extend(vote)
          const { tracker } = await people.cast(ada, yes)
          for (const member of [eva, finn]) await people.cast(member, no)
          await vote.timeUp()
          await people.reaches('decrypting')
          await people.step(cem, dora)
          await vote.reaches('over')
          const [{ tally, carried }] = await outcomesOf(vote)
          assert.deepEqual([tally, carried], [[1, 2, 0], false])
          await assertCounted(people, tracker)
        })

        test('a meeting keeps its papers and votes in advance, takes more, and counts them with its own', async () => {
          const vote = voteOf(club, advance)
          await assertPapers(vote, eva, advance.papers)
          assert.deepEqual(await choicesOf(vote, cem), [no, [1, 0, 1]])
          await vote.cast(eva, yes, [1, 0, 0])
          const chair = await joinMeeting(club.plenum, vote.id, vote.keys.get(ada), v1)
          // The server remembers the ids that `ask` gave to the release's commands, and would take them for repeats.
          const give = async (command: object): Promise<void> => {
            const id = randomUUID()
            chair.send({ ...command, id })
            await chair.next('ack', ({ data }) => data.id === id)
          }
          const { rules } = await vote.desk()
          await give({
            type: 'rules',
            rules: { ...rules, advance: { ...rules.advance, amended: 'stand' } },
            advanceKnown: true,
          })
          assert.deepEqual(await choicesOf(vote, cem), [[1, 0, 1]], 'an answer keeps the terms of its time')
          // The forms that schema 55 printed have no code.
          assert.match((await vote.desk()).forms.at(-1).code, name === 'votes-55' ? /^$/ : /^[\dA-F]{6}$/)
          await give({ type: 'rules', rules })
          await give({ type: 'open' })
          await chair.next('assembly', ({ data }) => !data.forecast)
          const question = 'Roof: do you agree?'
          await give({ type: 'newpoll', kind: 'motion', question, minutes: 5, item: 1 })
          await give({ type: 'vote', question, vote: abstain })
          await chair.next('pollend')
          const election = { ...council.draft.election, by: 'heads' }
          await give({ type: 'newpoll', ...council.draft, election, minutes: 5, item: 2 })
          await give({ type: 'vote', question: council.draft.question, vote: [0, 1, 0] })
          await chair.next('pollend')
          await give({ type: 'finish' })
          await chair.line('This meeting is now finished')
          const [roof, seats] = await outcomesOf(vote)
          assert.deepEqual(
            [roof.tally, roof.advance.tally],
            [
              [3, 1, 1],
              [3, 1, 0],
            ],
          )
          assert.deepEqual([roof.shares.tally, roof.carried], [['11010', '100', '1'], true])
          // The preset of these two elects by the most votes. Later it takes more than half of all six.
          const elected = ['votes-55', 'votes-76'].includes(name) ? [0, 1] : [0]
          assert.deepEqual([seats.tally, seats.election.elected], [[4, 3, 1], elected])
          await assertPapers(vote, eva, advance.papers)
        })

        if (chairCounted)
          suite('where the release counted a chair who has only a casting vote', () => {
            test('signed minutes still verify, and keep their result and their code', async () => {
              const saved = chairCounted.finished.minutes
              const served = await readMinutes(voteOf(club, chairCounted.finished), ada)
              for (const { json } of [saved, served]) {
                const [{ tally, tied, carried }] = await verifiedOutcomes(json)
                assert.deepEqual([tally, tied, carried], [[3, 3, 0], true, null])
              }
              for (const [part, then] of Object.entries(JSON.parse(saved.json)))
                assert.deepEqual(JSON.parse(served.json)[part], then, part)
              assert.match(served.text, /Tied, and not decided: 3 for, 3 against/)
              const reason = 'No casting vote or lot decided the tie, so the motion is not carried.'
              assert.ok(served.text.includes(reason))
              const [code] = /Code of this version of the minutes: .+/.exec(saved.text)
              assert.ok(served.text.includes(code))
            })

            test("an open vote ends as it began, with the chair's answer counted", async () => {
              const vote = voteOf(club, chairCounted.open)
              await vote.end()
              const [{ tally, carried, electors }] = await outcomesOf(vote)
              assert.deepEqual([tally, carried, electors], [[3, 3, 0], null, 6])
            })

            test("a secret vote ends as it began, with the chair's ballot counted", async () => {
              const people = electorateOf(club, chairCounted.secret)
              await people.cast(finn, no)
              await people.vote.end()
              const [{ tally, tied, carried, notVoted }] = await outcomesOf(people.vote)
              assert.deepEqual([tally, tied, carried, notVoted], [[3, 3, 0], true, null, 0])
              await assertCounted(people, chairCounted.secret.tracker)
            })
          })

        test('the server has logged no error and no change to a sealed record', () => {
          assert.deepEqual(
            club.plenum.logs.filter(({ level, event }) => level === 'error' || event === 'recordChanged'),
            [],
          )
        })
      })
}
