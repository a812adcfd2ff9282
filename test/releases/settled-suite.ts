import assert from 'node:assert/strict'
import { after, before, suite, test } from 'node:test'
import type { Association } from '../support/association.ts'
import { verifyBoth } from '../support/verifiers.ts'
import { voteFlags } from './running-votes.ts'
import { type DumpAge, dumpsOf, leftBy, upgrade } from './saved-votes.ts'
import { importList } from './settled.ts'
import { openReceiver, readStanding, readStatements, readVoters, withoutProse } from './statements.ts'
import { within } from './within.ts'

// Each release has approved and published the meetings of settled.ts, and make-dump.ts has saved what it said of them.
// Today's build has its own words, and has to give the same verdicts, figures, names, resolved words and codes.

export function testSettledDumps(age: DumpAge): void {
  for (const name of dumpsOf('settled', age)) testDump(name)
}

function testDump(name: string): void {
  suite(`an upgrade of ${name}`, () => {
    const left = leftBy(name)
    const ends: (() => unknown)[] = []
    let club: Association
    let statements
    /** As after a later note, when today's code makes the list anew. */
    let relisted

    before(async () => {
      const { calls, flags, close } = await openReceiver()
      ends.push(close)
      club = await upgrade({ after: (end) => ends.push(end) }, name, [...voteFlags, ...flags])
      await importList(club)
      statements = await readStatements(club, left, calls)
      await club.db.sql`update plenum.minutes set is_listed = false`
      relisted = await readStatements(club, left, calls)
    })
    after(() => Promise.all(ends.map((end) => end())))

    test('the unchanged list leaves the voters as they were', async () => {
      assert.deepEqual(await readVoters(club), left.voters)
    })

    if (left.standing)
      test('the offices and the club rules stay', async () => {
        assert.deepEqual(within(await readStanding(club), left.standing), left.standing)
      })

    test('both verifiers accept the signed minutes under their check code, and only edits, postal ballots and absences raise their format', async () => {
      for (const { id, key, title } of left.meetings) {
        const { text } = await club.request('GET', `/meeting/${id}/${key}/minutes.json`, {})
        const { status, texts } = await verifyBoth(JSON.parse(text), {
          digest: left.statements[title].result.code,
        })
        assert.equal(status, 0, texts.join('\n'))
        assert.match(texts[0], /^ok +Signed by key/m)
        assert.equal(JSON.parse(text).format === 'plenum-minutes-7', title === 'Harbour', title)
        assert.equal(JSON.parse(text).format === 'plenum-minutes-8', title === 'Stores', title)
        assert.equal(JSON.parse(text).format === 'plenum-minutes-9', title === 'Trailer', title)
        assert.equal(JSON.parse(text).format === 'plenum-minutes-10', title === 'Autumn', title)
      }
    })

    for (const { title, isApproved } of left.meetings) {
      const released = left.statements[title]

      test(`“${title}” keeps its results in lists, the API and webhooks`, () => {
        const expected = withoutProse(released)
        for (const now of [statements[title], relisted[title]])
          assert.deepEqual(within(withoutProse(now), expected), expected)
      })

      test(`“${title}” keeps its code, resolved words, figures and names in its documents`, () => {
        const { short, full, extract, page, list } = relisted[title]
        const resolved = released.list
          .filter(({ verdict }) => verdict === 'carried')
          .map((one) => one.wording)
        const winners = released.result.questions
          .filter(({ verdict }) => verdict === 'elected')
          .flatMap(({ bars }) => bars.filter(({ hasWon }) => hasWon).map((bar) => bar.name))
        const people = left.voters.members
          .slice(1)
          .map((row) => row.split(',')[1])
          .filter((one) => released.full.includes(one))
        const figures = list.map(({ decision }) => decision.figures).filter((one) => /\d/.test(one))
        for (const text of [short, full, extract]) assertHas(text, [...resolved, ...winners])
        for (const text of [short, full, page]) assertHas(text, [released.result.code])
        assertHas(extract, figures)
        assertHas(full, people)
      })

      test(`“${title}” opens in full only if it was approved so`, () => {
        const { short, full } = statements[title]
        assert.equal(short === full, name.startsWith('settled-111') && isApproved)
      })
    }
  })
}

function assertHas(text: string, parts: readonly string[]): void {
  const folded = (one: string): string => one.replace(/\s+/g, ' ')
  for (const part of parts) assert.ok(folded(text).includes(folded(part)), `${part} is not in:\n${text}`)
}
