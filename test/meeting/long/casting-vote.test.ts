import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { makeElection } from '../../support/election.ts'
import { answersOf, election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { until } from '../../support/until.ts'
import { sealedAgain, testKey, verifyBoth } from '../../support/verifiers.ts'

const [yes, no, abstain] = [0, 1, 2]
const rules = { ...houseRules, castingVoteOnly: true }

test('a long vote whose chair has only a casting vote', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-casting-'))
  t.after(() => rm(folder, { recursive: true }))
  await writeFile(join(folder, 'key.pem'), testKey)
  const club = await openAssociation(t, ['-signkey', join(folder, 'key.pem')])
  const [chair, ...others] = await club.addMembers(
    ['Ann', 'Bo', 'Cy', 'Di', 'Ed', 'Fay'].map((name, n) => ({ name, weight: n === 0 ? '5' : '2' })),
  )
  const castAll = async (vote, choices) => {
    for (const [n, choice] of choices.entries()) await vote.cast(others[n], choice)
  }
  const verified = async (vote) => {
    const { json: minutes } = await vote.minutes()
    const { status, texts } = await verifyBoth(minutes)
    assert.equal(status, 0, texts.join('\n'))
    const { outcome } = minutes.facts.polls[0].decision
    return { minutes, outcome, text: (await vote.minutes('minutes.txt')).text.replaceAll(/\s+/g, ' ') }
  }

  await t.test('does not count the chair’s answer, whoever is put in charge later', async () => {
    const times = { title: 'Boat', zone: 'UTC', when: inHours(0), until: inHours(48) }
    const vote = await makeLongVote(club, { chair, rules, meeting: times })
    await castAll(vote, [yes, yes, yes, no, no])
    await vote.cast(chair, no)
    await club.ok('PUT', `/meetings/${vote.id}`, {
      ...times,
      place: '',
      call: '',
      members: null,
      chairs: [others[0]],
    })
    await vote.end()
    const { text } = await verified(vote)
    assert.match(text, /Carried: 3 for, 2 against/)
    assert.match(text, /Turnout: 5 of 5/)
    assert.match(text, /Ann is in the chair, and has only a casting vote/)
  })

  await t.test('waits for the casting vote in a tie, and takes it from nobody else', async () => {
    const vote = await makeLongVote(club, { chair, rules, terms: { isFinal: true, endsWhenDecided: true } })
    await castAll(vote, [yes, yes, no, no, abstain])
    await until(
      'the clock has looked',
      async () => (await club.db.sql`select from plenum.long_vote where has_news`).length === 0,
    )
    assert.equal(await vote.phase(), 'open')
    await vote.cast(chair, yes)
    await vote.reaches('over')
    const { minutes, text } = await verified(vote)
    assert.match(text, /Carried: 2 for, 2 against, 1 abstention. Ann decided the tie as the chair/)
    assert.equal((await verifyBoth(sealedAgain(minutes, () => {}))).status, 0)
    for (const [edit, fault] of [
      [(facts) => (facts.polls[0].decision.outcome.tiebreak.name = 'Bo'), /tie is not decided by the chair/],
      [(facts) => delete facts.rules.castingVoteOnly, /not those of the voting list/],
    ])
      for (const said of (await verifyBoth(sealedAgain(minutes, edit))).texts) assert.match(said, fault)
  })

  await t.test('refuses an answer of the chair that could never count', async () => {
    const questions = [motion('Boat?'), election('Treasurer', ['X', 'Y'])]
    for (const [names, barred] of [
      ['shown', [2]],
      ['totals', [1, 2]],
    ]) {
      const vote = await makeLongVote(club, { chair, rules, questions, terms: { names } })
      const { you, presiding } = (await vote.as(chair, 'json')).json
      assert.deepEqual([you.barred, presiding], [barred, { member: chair, name: 'Ann' }])
      const { json } = await vote.as(chair, 'answers', { answers: answersOf([yes, [1, 0]]) })
      assert.deepEqual([json.code, json.values.item], ['barredFromQuestion', barred[0]])
    }
  })

  await t.test('gives the chair no secret ballot, and leaves their shares out', async () => {
    const majority = { base: 'entitled', need: [1, 2], atLeast: false, tie: 'chair', by: 'shares' }
    const electorate = await makeElection(club, { chair, rules, questions: [motion('Boat?', { majority })] })
    const { vote } = electorate
    assert.equal((await vote.as(chair, 'json')).json.secret.credential, null)
    await castAll(electorate, [yes, yes, yes, no, no])
    await vote.end()
    const { outcome } = await verified(vote)
    assert.deepEqual(
      [outcome.carried, outcome.shares.tally, outcome.shares.entitled],
      [true, ['6', '4', '0'], '10'],
    )
  })

  await t.test('meets a least turnout of everybody without the chair', async () => {
    const questions = [
      motion('Boat?'),
      motion('Oars?', { class: { name: 'A', members: [chair, others[0]] } }),
    ]
    const vote = await makeLongVote(club, { chair, rules, questions, terms: { turnout: { persons: 6 } } })
    await castAll(vote, [yes, yes, yes, no, no])
    await vote.cast(others[0], null, yes)
    const { results } = await vote.end()
    await verified(vote)
    assert.deepEqual(
      results.map(({ outcome }) => [outcome.carried, outcome.leastCast.needed]),
      [
        [true, 5],
        [true, 1],
      ],
    )
  })

  await t.test(
    'counts the chair’s no where a law asks for everybody, or the plan drops the rule',
    async () => {
      const { terms } = longPresets['de-club']
      for (const options of [
        { terms },
        { terms: { ...terms, preset: null }, plan: { castingVoteOnly: false } },
      ]) {
        const vote = await makeLongVote(club, { chair, rules, ...options })
        await castAll(vote, [yes, yes, yes, yes, yes])
        await vote.cast(chair, no)
        await vote.reaches('over')
        const [{ outcome }] = (await vote.desk()).results
        assert.deepEqual([outcome.tally, outcome.carried], [[5, 1, 0], false])
      }
    },
  )

  await t.test('with two people in charge all vote, and members and minutes say so', async () => {
    const vote = await makeLongVote(club, { chair, rules, meeting: { chairs: [chair, others[0]] } })
    await vote.cast(chair, yes)
    assert.equal((await vote.as(others[1], 'json')).json.notices[0].type, 'noChair')
    assert.deepEqual((await vote.end()).results[0].outcome.tally, [1, 0, 0])
    assert.match((await vote.minutes('minutes')).text, /no single person was in charge at the opening/)
  })

  await t.test('without the rule, a tie follows the person who was in charge at the opening', async () => {
    const majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' }
    const vote = await makeLongVote(club, { chair, terms: { majority } })
    await vote.cast(chair, no)
    await vote.cast(others[0], yes)
    const meeting = await club.ok('GET', `/meetings/${vote.id}`)
    await club.ok('PUT', `/meetings/${vote.id}`, { ...meeting, chairs: [others[0]] })
    const { carried, tiebreak } = (await vote.end()).results[0].outcome
    const { json } = await vote.minutes()
    assert.deepEqual(
      [carried, [tiebreak.name], (await verifyBoth(json)).status],
      [false, json.facts.chairs, 0],
    )
  })
})
