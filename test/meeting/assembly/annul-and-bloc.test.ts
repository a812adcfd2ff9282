import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll } from '../../support/assembly.ts'
import { askAll, v1 } from '../../support/desk-page.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { signedAgain, verifyBoth } from '../../support/verifiers.ts'

const [yes, no] = [0, 1]

test('elections as a bloc and annulled votes', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0'] })
  const { sql } = fixture.db
  let plenum = await fixture.start()

  /** Four members, of whom the first is the chair, in a meeting that is open. */
  async function assembly(...items: object[]) {
    const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
    const meeting = await createMeetingFixture(sql, target, 4, { allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2, 3])
    const joinAll = () => Promise.all([0, 1, 2, 3].map((index) => meeting.join(index, v1)))
    let members = await joinAll()
    const ordinary = { ...secretRules.majorities.ordinary, tie: 'chair' }
    const rules = { ...secretRules, majorities: { ...secretRules.majorities, ordinary } }
    const chair = (...commands: object[]) => askAll(members[0], ...commands)
    await chair({ type: 'rules', rules }, ...items.map((item) => ({ type: 'item', ...item })), {
      type: 'open',
    })
    const get = async (file: string) =>
      (await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/${file}`)).body
    /** What a member has been told of the agenda and the roles. */
    const told = async () => {
      await members[3].caughtUp()
      const { frames } = members[3]
      const items = {}
      for (const { data } of frames.filter(({ type }) => type === 'agenda'))
        for (const { notes: _, draft: __, ...item } of data.items)
          items[item.id] = { ...items[item.id], ...item }
      const roles = (frames.findLast(({ type }) => type === 'offices')?.data ?? []).map(({ name, role }) => [
        name,
        role,
      ])
      return { items, roles }
    }
    return {
      ...{ meeting, chair, get, told },
      ask: (command: object, by = 0) => ask(members[by], command),
      vote: async (question: string, terms: object, votes: unknown[]): Promise<number> => {
        await chair({ type: 'newpoll', kind: 'motion', question, minutes: 5, ...terms })
        const { data } = await members[0].next('poll', ({ data }) => data?.question === question)
        for (const [n, vote] of votes.entries()) await askAll(members[n], { type: 'vote', question, vote })
        if (votes.length === 0) await chair({ type: 'adopt', poll: data.id })
        await members[0].next('pollend', (frame) => frame.data.id === data.id)
        return data.id
      },
      /** Members are told the same after a crash as before it. */
      crash: async (): Promise<void> => {
        const before = await told()
        await plenum.kill()
        plenum = await fixture.restart(plenum)
        members = await joinAll()
        assert.deepEqual(await told(), before)
      },
    }
  }

  await t.test(
    'a bloc is elected, accepts, and gets its role, which goes if the vote is annulled',
    async () => {
      const { meeting, chair, ask, vote, told, crash, get } = await assembly(
        { kind: 'election', title: 'Secretary' },
        { kind: 'election', title: 'Auditors' },
      )
      const [second, third] = [meeting.name(1), meeting.name(2)]
      const put = { type: 'newpoll', kind: 'motion', question: 'Who?', minutes: 5 }
      await chair({ type: 'stand', item: 2, name: 'Ann' }, { type: 'stand', item: 2, name: 'Ben' })
      for (const [terms, refusal] of [
        [{ bloc: 'Ann' }, /Invalid bloc/],
        [{ bloc: [] }, /at least 1/],
        [{ bloc: ['Ann', 'Ann'] }, /answers/i],
        [{ bloc: ['Ann'], kind: 'choice', answers: ['A', 'B'] }, /Invalid bloc/],
        [{ bloc: ['Ann', 'Cy'], item: 2 }, /Cy/],
        [{ office: 'chair', item: 1 }, /Invalid office/],
        [{ bloc: ['Ann'], office: 'chair', item: null }, /Invalid office/],
      ] as const)
        assert.match(await ask({ ...put, ...terms }), refusal)

      await chair({ type: 'appoint', user: meeting.user(3), role: 'secretary' })
      const acclaim = (name: string) => ({ item: 1, bloc: [name], manner: 'assent', office: 'secretary' })
      await vote('Who takes the minutes?', acclaim(second), [])
      assert.deepEqual((await told()).roles, [[meeting.name(3), 'secretary']])
      await crash()
      await chair({ type: 'accept', item: 1, name: second, accepts: true })
      assert.deepEqual((await told()).roles, [[second, 'secretary']])
      await crash()
      await chair({ type: 'annul', item: 1, reason: 'The wrong name' })
      const undone = await told()
      assert.deepEqual(
        [undone.roles, undone.items[1].outcome, undone.items[1].candidates[0].accepts],
        [[[meeting.name(3), 'secretary']], { verdict: 'annulled', names: [] }, undefined],
      )
      await chair({ type: 'stand', item: 1, user: meeting.user(2) })
      await vote('Who takes them instead?', { ...acclaim(third), manner: undefined }, [yes, yes, yes, no])
      await chair({ type: 'accept', item: 1, name: third, accepts: true })
      assert.deepEqual((await told()).roles, [[third, 'secretary']])

      const auditors = { item: 2, bloc: ['Ann', 'Ben'] }
      await vote('Both?', auditors, [yes, no, no, no])
      assert.deepEqual((await told()).items[2].outcome, { verdict: 'undecided', names: [] })
      assert.match(await ask({ type: 'accept', item: 2, name: 'Ann', accepts: true }), /elected/)
      const tied = await vote('Both after all?', auditors, [yes, yes, no, no])
      await chair(
        { type: 'tiebreak', poll: tied, answer: yes },
        { type: 'accept', item: 2, name: 'Ann', accepts: true },
      )
      await chair({ type: 'accept', item: 2, name: 'Ben', accepts: false })
      assert.deepEqual((await told()).items[2].outcome, { verdict: 'elected', names: ['Ann'] })
      await crash()

      await chair({ type: 'finish' })
      const minutes = JSON.parse(await get('minutes.json'))
      const { status, texts } = await verifyBoth(minutes)
      assert.deepEqual([minutes.format, status], ['plenum-minutes-6', 0], texts.join('\n'))
      for (const text of texts) assert.match(text, /"Both after all\?": .*; elected: "Ann", "Ben"/)
      for (const text of texts) assert.doesNotMatch(text, /"Both\?": .*elected/)
      const text = (await get('minutes.txt')).replace(/\s+/g, ' ')
      assert.ok(text.includes(`which does not stand, was: Elected by acclamation: ${second}.`), text)
      assert.match(text, /Not elected en bloc: Ann and Ben, with 1 for, 3 against/)
      assert.match(text, /Elected en bloc: Ann and Ben, with 2 for, 2 against.*Accepted/i)
    },
  )

  await t.test(
    'an annulled vote leaves the decisions and the motion’s text, and stays in the record',
    async () => {
      const { chair, ask, vote, told, crash, get } = await assembly({
        kind: 'motion',
        title: 'Fee',
        text: 'Pay 120.\nDo so in May',
      })
      await chair(
        { type: 'amend', item: 1, text: 'Pay 100.\nDo so in May' },
        { type: 'amend', item: 1, text: 'Pay 120.\nDo so in June' },
      )
      const aside = await vote('A break?', { item: null }, [yes, yes, no, no])
      assert.match(await ask({ type: 'annul', poll: aside, reason: 'x' }, 1), /Permission|permitted/i)
      assert.match(await ask({ type: 'annul', poll: aside, reason: ' ' }), /reason/)
      assert.match(await ask({ type: 'annul', poll: aside, reason: 'x'.repeat(501) }), /500/)
      assert.match(await ask({ type: 'annul', item: 1, reason: 'x' }), /no result/)
      // The tie would hold up every other vote.
      await chair({ type: 'annul', poll: aside, reason: 'Nobody\n<b>asked</b>' })
      assert.match(await ask({ type: 'tiebreak', poll: aside, answer: yes }), /tie/)

      const less = await vote('Less?', { item: 2, purpose: 'amendment' }, [yes, yes, yes, no])
      await vote('Later?', { item: 3, purpose: 'amendment' }, [yes, yes, yes, no])
      await chair({ type: 'item', item: 1, text: 'Pay 100.\nDo so in June' })
      await vote('The wrong fee?', { item: 1, purpose: 'motion' }, [yes, yes, yes, yes])
      await crash()
      assert.match(await ask({ type: 'annul', poll: aside, reason: 'x' }), /no result/)
      assert.match(await ask({ type: 'annul', poll: less, reason: 'x' }), /annul that vote first/)
      await chair(
        { type: 'annul', item: 1, reason: 'Worded wrongly' },
        { type: 'annul', poll: less, reason: 'A guest voted' },
      )
      const { 1: motion, 2: amendment } = (await told()).items
      assert.deepEqual(
        [motion.text, motion.amended, motion.voted, amendment.voted, amendment.outcome.verdict],
        ['Pay 120.\nDo so in May', true, false, false, 'annulled'],
      )
      await crash()
      await chair(
        { type: 'item', item: 2, state: 'withdrawn' },
        { type: 'item', item: 1, text: 'Pay 120.\nDo so in June' },
      )
      await vote('The right fee?', { item: 1, purpose: 'motion' }, [yes, yes, yes, no])
      await chair({ type: 'finish' })
      assert.match(await ask({ type: 'annul', item: 1, reason: 'x' }), /not open/)

      const minutes = JSON.parse(await get('minutes.json'))
      const { status, texts } = await verifyBoth(minutes)
      assert.deepEqual([minutes.format, status], ['plenum-minutes-6', 0], texts.join('\n'))
      for (const text of texts) assert.match(text, /"The wrong fee\?": annulled by .*"Worded wrongly"/)
      for (const change of [
        ({ polls }) => delete polls[1].annulled,
        ({ polls }) => (polls[1].annulled.reason = 'None'),
        ({ polls }) => (polls[4].annulled = polls[1].annulled),
      ]) {
        const forged = await verifyBoth(signedAgain(minutes, ({ facts }) => change(facts)))
        assert.equal(forged.status, 1)
        assert.match(forged.texts[0], /whether and why it is annulled/)
      }
      const page = await get('minutes')
      const decisions = /<table class="decisions".*?<\/table>/s.exec(page)?.[0] ?? assert.fail(page)
      assert.doesNotMatch(decisions, /wrong fee|A break|4 for/)
      assert.match(decisions, /3 for, 1 against/)
      assert.match(page, /The wrong fee\? \(annulled\)/)
      assert.match(page, /for this reason: “Nobody &(lt|#60);b/)
    },
  )
})
