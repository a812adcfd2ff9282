import assert from 'node:assert/strict'
import { test } from 'node:test'
import pLimit from 'p-limit'
import { isLong } from '../../support/long-form.ts'
import { answersOf, makeLongVote } from '../../support/long-vote.ts'
import { comparable, inMeeting, seededQuestion, weights } from '../../support/seeded-question.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

// src/meeting/long/same-question.test.ts plays all these questions without a server.
const questions = isLong ? 300 : 30

test(
  'the minutes of a long vote have the outcome that a meeting would have',
  { concurrency: 4 },
  async (t) => {
    const club = await sharedAssociation()
    const ids = await club.addMembers([
      ...weights.map((weight, n) => ({ name: `Member ${n + 1}`, weight })),
      { name: 'A child', born: `${new Date().getFullYear() - 10}-01-01` },
    ])
    // Making a vote locks the list of members.
    const oneByOne = pLimit(1)
    const idOf = (member) => ids[member - 1]

    async function play(played) {
      const { rules, draft: given, answers } = played
      const draft = {
        ...given,
        barred: given.barred.map(idOf),
        ...(given.class && { class: { ...given.class, members: given.class.members.map(idOf) } }),
      }
      const vote = await oneByOne(() =>
        makeLongVote(club, {
          chair: ids[0],
          rules,
          questions: [{ item: null, text: '', draft }],
          phase: 'draft',
        }),
      )
      const { status, json } = await vote.at(vote.officers, 'release', {})
      if (status !== 200) return assert.deepEqual(json.code, inMeeting(played, []))
      await vote.begin()
      for (const [member, choice] of answers)
        await vote.as(idOf(member), 'answers', { answers: answersOf([choice]) })
      await vote.end()
      const { json: minutes } = await vote.minutes()
      const verified = await verifyBoth(minutes)
      assert.equal(verified.status, 0, verified.texts.join('\n'))
      // The minutes withhold some numbers of the unelected, which are compared too.
      const [{ outcome }] = await club.db.sql`select outcome from plenum.poll where meeting_id = ${vote.id}`
      assert.deepEqual(
        comparable(outcome),
        inMeeting(
          played,
          minutes.lines.map(({ text }) => text),
        ),
      )
    }

    await Promise.all(
      Array.from({ length: questions }, (_, n) => t.test(`question ${n}`, () => play(seededQuestion(n)))),
    )
  },
)
