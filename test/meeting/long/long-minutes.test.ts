import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { freePort } from '../../../demo/port.ts'
import { houseRules } from '../../support/assembly.ts'
import { Association, createEmptyDatabase, openAssociation } from '../../support/association.ts'
import { holdCouncilVote } from '../../support/council-vote.ts'
import { fetch } from '../../support/fetch.ts'
import { election, LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { changeAt, leavesOf, sealedAgain, signedAgain, testKey, verifyBoth } from '../../support/verifiers.ts'

const names = ['Ann Berg', 'Bo Lind', 'Cy Moss', 'Di Nash', 'Ed Orr', 'Fay Pike']

test('the count and the minutes of a long vote', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-long-'))
  t.after(() => rm(folder, { recursive: true }))
  await writeFile(join(folder, 'key.pem'), testKey)
  const flags = ['-signkey', join(folder, 'key.pem')]
  const club = await openAssociation(t, flags)
  const members = await club.addMembers(names.map((name, n) => ({ name, weight: String(n + 1) })))
  const [chair] = members
  const read = async (vote, file, language = 'en') =>
    (await club.request('GET', `${await vote.pathOf(members[1])}/${file}`, { 'accept-language': language }))
      .text
  const verified = async (vote) => {
    const { json } = await vote.minutes()
    const { status, texts } = await verifyBoth(json)
    assert.equal(status, 0, texts.join('\n'))
    return json
  }
  const decide = async (options, ...choices) => {
    const vote = await makeLongVote(club, { chair, rules: houseRules, ...options })
    for (const [n, own] of choices.entries()) await vote.cast(members[n], ...own)
    await vote.end()
    const { facts } = await verified(vote)
    return {
      vote,
      outcomes: facts.polls.map(({ decision }) => decision.outcome),
      text: await read(vote, 'minutes.txt'),
    }
  }

  await t.test('a tie follows the chair’s own vote or a lot, as the rules say', async () => {
    const byLot = { ...houseRules.majorities['ordinary'], tie: 'lot' }
    const questions = [
      ...['Chair for', 'Chair against', 'Chair abstains'].map((question) => motion(question)),
      motion('Lot', { majority: byLot }),
      election('Most votes', ['X', 'Y']),
      election('Ranked', ['X', 'Y'], 'scottish'),
      election('Drawn', ['X', 'Y'], 'single', 1, { majority: byLot }),
    ]
    const choices = [
      [0, 1, 2, 0, [1, 0], [1, 2], [1, 0]],
      [1, 0, 0, 1, [0, 1], [2, 1], [0, 1]],
      [2, 2, 1],
    ]
    const { outcomes, text } = await decide({ questions }, ...choices)
    assert.deepEqual(
      outcomes.slice(0, 3).map(({ carried }) => carried),
      [true, false, null],
    )
    assert.equal(outcomes[3].carried, outcomes[3].tiebreak.answer === 0)
    assert.deepEqual(
      outcomes.slice(4).map(({ election }) => election.elected.length),
      [0, 1, 1],
    )
    assert.match(
      text,
      /Ann Berg decided the tie as the chair.*Plenum drew lots.*Nobody is elected\. X and Y are tied/s,
    )
    assert.match(text, /Ties: Where the rules or a ranked count call for a lot/)
    const hidden = await decide({ questions, terms: { names: 'totals' } }, ...choices)
    assert.deepEqual(
      hidden.outcomes.slice(0, 3).map(({ tiebreak }) => tiebreak),
      [null, null, null],
    )
  })

  await t.test('too small a turnout in shares decides nothing, though all who voted agree', async () => {
    const terms = { turnout: { need: [1, 2], by: 'shares' } }
    const { outcomes, text } = await decide({ terms }, [0], [0], [0], [0])
    assert.deepEqual(
      [outcomes[0].carried, outcomes[0].leastShares],
      [false, { cast: '10', needed: '10.5', met: false }],
    )
    assert.match(text, /Too few shares voted: 10, and the quorum was 10.5/)
  })

  const files = [
    'minutes',
    'minutes.txt',
    'minutes.json',
    'minutes.csv',
    'minutes.questions.csv',
    'minutes.lines.json',
  ]
  files.push('record', 'record.polls.csv', 'record.json', 'record.csv')

  await t.test(
    'no document has a choice before the end, nor with only totals a name afterwards',
    async () => {
      const questions = [motion('Buy?'), election('Board', ['X', 'Y'], 'meek')]
      const vote = await makeLongVote(club, { chair, questions, terms: { names: 'totals' } })
      const all = async () =>
        (await Promise.all(files.map((file) => read(vote, file)))).map((text) =>
          text.replaceAll(/\d\d:\d\d(:\d\d)?/g, ''),
        )
      await vote.cast(members[1], 0, [1, 2])
      const before = await all()
      assert.match(before[1], /Draft: the vote is not over/)
      assert.deepEqual((await verified(vote)).facts.polls, [])
      await vote.cast(members[1], 1, [2, 1])
      assert.deepEqual(await all(), before)
      await vote.cast(members[2], 1, [2, 1])
      await vote.end()
      for (const text of await all()) assert.doesNotMatch(text, /Bo Lind|Cy Moss/)
      const [{ totals }] = (await verified(vote)).facts.polls
      assert.deepEqual(totals, { voted: { members: 2 }, heads: { papers: 2, blank: 0, tally: [0, 2, 0] } })
    },
  )

  const council = await holdCouncilVote(club, members)

  await t.test(
    'the minutes tell of a period, terms, nominations and incidents, and of no sitting',
    async () => {
      const text = await read(council, 'minutes.txt')
      for (const expected of [
        /Procedure: Vote without a meeting\nVoting period: From .* until .* \(UTC\)\./,
        /Voting list: 6 at the opening, 7 at the end\nTurnout: 5 of 7 voted, 1 of them on paper\./,
        /in the order that was drawn by lot: (Bo Lind and Cy Moss|Cy Moss and Bo Lind)/,
        /Statement of Bo Lind: I row <b>daily<\/b>\./,
        /Preset: A board vote by e-mail/,
        /Quorum: Who must vote, abstentions included: at least half of all members/,
        /added Gus Quinn to the voting list, for this reason: “Paid on time”.*moved the deadline from/s,
        /The server was down from .* until .*had the votes counted without extending/s,
        /Annex 1: Answers on paper.*Di Nash +\d+ \w+ 20\d\d/s,
        /Annex 2: Votes by name.*Yes: Ann Berg, Bo Lind, Di Nash/s,
      ])
        assert.match(text, expected)
      assert.doesNotMatch(
        text,
        /Attendance|Quorum(?!: Who must vote)|present|Agenda|Proxies|Put by|the meeting/,
      )
      const docx = await (await fetch(`${club.origin}${council.officers}/minutes.docx`)).arrayBuffer()
      const xml = strFromU8(unzipSync(new Uint8Array(docx))['word/document.xml'])
      assert.match(xml, /Vote without a meeting.*I row &lt;b&gt;daily.*Paid on time.*Di Nash/s)
      const extract = JSON.parse(await read(council, 'minutes.extract.json?item=1'))
      assert.equal((await verifyBoth(extract)).status, 0)
      assert.match(
        extract.extract.text,
        /Vote without a meeting.*5 of 7 voted.*Resolved: The board may spend.*3 for, 1 against/s,
      )
      assert.match(
        extract.extract.text,
        /gave one member a vote\..* paper answer of one member\.|paper answer of one member\..* gave one member a vote\./,
      )
      assert.doesNotMatch(extract.extract.text, /Di Nash|daily/)
      for (const [language, title] of Object.entries({
        de: 'ohne Versammlung',
        fr: 'sans réunion',
        sv: 'utan möte',
        es: 'sin reunión',
      }))
        assert.ok((await read(council, 'minutes', language)).includes(title), language)
    },
  )

  await t.test(
    'both verifiers refuse a change to what is said of the vote, also under a new signature',
    async () => {
      const minutes = await verified(council)
      for (const path of leavesOf(minutes.facts.long)) {
        const file = signedAgain(minutes, ({ facts }) => changeAt(facts.long, path))
        assert.equal((await verifyBoth(file, {}, path.join('.'))).status, 1, path.join('.'))
      }
    },
  )

  await t.test(
    'they refuse totals and terms that do not give the result, even in a record that is sealed anew',
    async () => {
      const byShares = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', by: 'shares' }
      const questions = [
        motion('Buy?', { majority: byShares }),
        election('Board', ['X', 'Y', 'Z'], 'limited', 2),
      ]
      const terms = { names: 'totals', turnout: { persons: 2 } }
      const { vote } = await decide({ questions, terms }, [0, [1, 1, 0]], [1, [1, 0, 1]], [0, [1, 1, 0]])
      const minutes = await verified(vote)
      assert.equal((await verifyBoth(sealedAgain(minutes, () => {}))).status, 0)
      const changes = [
        ...[0, 1].flatMap((n) =>
          leavesOf(minutes.facts.polls[n].totals).map(
            (path) => (facts) => changeAt(facts.polls[n].totals, path),
          ),
        ),
        ({ polls }) => (polls[0].totals.shares.tally = ['2', '4', '0']),
        ({ polls }) => (polls[1].totals.heads.tally = [3, 1, 2]),
        ({ long }) => (long.terms.turnout = { persons: 4 }),
        ({ long }) => (long.terms.names = 'shown'),
        ({ long }) => (long.terms.names = 'secret'),
        (facts) => delete facts.long,
      ]
      for (const [n, change] of changes.entries())
        assert.equal((await verifyBoth(sealedAgain(minutes, change), {}, `${n}`)).status, 1, String(change))
    },
  )

  await t.test('a confirmed vote is counted after a kill, a backup and a restore', async (t) => {
    const vote = await makeLongVote(club, { chair })
    await vote.cast(members[1], 1)
    await vote.cast(members[2], 0)
    await club.plenum.kill()
    const restored = new Association(await createEmptyDatabase(), `http://127.0.0.1:${await freePort()}`, '')
    t.after(async () => {
      await restored.plenum?.kill()
      await restored.db.drop()
    })
    assert.equal((await club.run('backup', join(folder, 'backup'))).code, 0)
    assert.equal((await restored.run('restore', join(folder, 'backup'), '-real')).code, 0)
    await restored.start(flags)
    const again = new LongVote(restored, vote.id, `/meeting/${vote.id}/${vote.keys.get(chair)}`)
    assert.deepEqual(
      (await again.as(members[1], 'json')).json.answers.map(({ choice }) => choice),
      [1],
    )
    await again.cast(members[3], 1)
    await again.desk('extension', { until: new Date(Date.now() + 8 * 86_400_000).toISOString() })
    await again.end()
    const { facts, signature } = await verified(again)
    assert.ok(signature)
    assert.deepEqual(facts.polls[0].tally, [1, 2, 0])
  })
})
