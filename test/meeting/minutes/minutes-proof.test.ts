import assert from 'node:assert/strict'
import { test } from 'node:test'
import { presets } from '../../../src/meeting/assembly/presets.ts'
import { codeOf } from '../../../src/meeting/parts/ballot/texts.ts'
import { addLine, beginChain } from '../../../src/meeting/minutes/chain.ts'
import { sha256 } from '../../../src/meeting/minutes/hashes.ts'
import { toldOf } from '../../support/assembly.ts'
import { openAssembly, startSigning } from '../../support/decided-meeting.ts'
import { fetch } from '../../support/fetch.ts'
import { secretPollOf } from '../../support/secret-vote.ts'
import { changeAt, leavesOf, signedAgain, signer, verifyBoth } from '../../support/verifiers.ts'

const motion = { kind: 'motion' }
const single = { kind: 'election', answers: ['Ann', 'Bob'], election: { method: 'single', seats: 1 } }
const [ann, bob] = [
  [1, 0],
  [0, 1],
]

test('minutes prove what they print', async (t) => {
  const server = await startSigning(t)
  const { sql, plenum } = server
  const { meeting, chair, give, vote, ballot, read, finish, path } = await openAssembly(
    server,
    { source: presets.de.source },
    { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 30 euros' },
    { type: 'item', kind: 'amendment', parent: 1, title: 'More', text: '50 instead of 30' },
    { type: 'item', title: 'Dropped beforehand', state: 'withdrawn' },
  )
  const name = (index: number) => meeting.name(index)
  const user = (index: number) => meeting.user(index)
  const appoint = (index: number, role: string, appointed = true) => ({
    type: 'appoint',
    user: user(index),
    role,
    appointed,
  })
  await give(2, { type: 'propose', title: 'A party' })
  await give(0, { type: 'item', item: 4, state: 'withdrawn' }, appoint(3, 'chair'), appoint(1, 'teller'))
  await give(0, appoint(2, 'secretary'), appoint(2, 'secretary', false), appoint(4, 'secretary'))
  await give(0, { type: 'mandate', principal: user(6), holder: user(5) }, { type: 'goto', item: 1 })
  await vote('Amend?', { ...motion, item: 2, purpose: 'amendment', barred: [user(5)] }, [0, 0, 1])
  await give(0, { type: 'item', item: 1, text: 'The fee is 50 euros' })
  const tied = await vote('Raise the fee?', { ...motion, mode: 'hidden', item: 1, purpose: 'motion' }, [0, 1])
  await give(0, { type: 'tiebreak', poll: tied, answer: 0 }, { type: 'goto', item: null })
  const level = await vote('Treasurer', single, [ann, bob])
  await give(0, { type: 'tiebreak', poll: level, answer: 1, by: 'lot' })
  const lot = await chair.line(`${name(0)} decided the tie by lot: Bob`)
  const early = await toldOf(chair, 'seal', ({ line }) => line > lot.id)
  const majority = {
    base: 'decided',
    need: [1, 2],
    atLeast: false,
    tie: 'fails',
    minimum: { need: [1, 5], atLeast: true },
  }
  const each = { ...single, majority, election: { method: 'each', seats: 2 } }
  await vote('Board', each, [
    [1, 1],
    [1, 1],
    [-1, 0],
    [-1, 0],
  ])
  await ballot('Discharge?', motion, [0, 0, 0, 1, null])
  await ballot('Auditor', { ...single, seal: 'tellers' }, [bob, bob, ann, bob, [0, 0]])
  await vote('A break?', { answers: ['Yes', 'No'] }, [0, 0, 0, 0, 0, 1, 1])
  await give(0, { type: 'roll', user: user(4), entitled: false, reason: 'has left' })
  // The site may change a guest's name at any time.
  await sql`update membership_member set fullname = 'Renamed' where user_id = ${user(9)}`
  const file = await finish()
  const digest = file.facts.seals.at(-1).hash

  await t.test(
    'both verifiers say what was decided, and leave nothing open given key and digest',
    async () => {
      const code = codeOf(Buffer.from(sha256(file.facts.polls[4].ballots.ballots[0].pk), 'hex'))
      const { status, texts } = await verifyBoth(file, { digest, key: signer.key, code })
      assert.equal(status, 0, texts[0])
      for (const text of texts) {
        assert.match(
          text,
          /"Raise the fee\?": .*carried.*: 1 of 2, the tie decided by the chair; on the words: /m,
        )
        assert.match(text, /"Treasurer": .*elected.*: "Bob" \(by lot\)$/m)
        assert.match(text, /"Board": .*elected.*: "Bob"; not every seat is filled$/m)
        assert.match(text, new RegExp(`Ballot ${code}`))
        assert.doesNotMatch(text, /^\?|Not (proven|checked)|does not cover/m)
      }
    },
  )

  await t.test(
    'a record that names another root than the ballots have is wrong, although it is sealed',
    async () => {
      const at = file.lines.findIndex(({ text }) => text.startsWith('The list of question 5 has the root '))
      const naming = (change) =>
        signedAgain(file, (copy) => {
          const { facts } = copy
          // The vote's fingerprint follows the root.
          const lines = (copy.lines = copy.lines.slice(0, at + 2))
          lines[at].text = change(lines[at].text)
          const hash = lines.reduce(addLine, beginChain(facts.meeting.id, lines[0].id))
          facts.seals = facts.seals.filter(({ line }) => line < lines[at].id)
          facts.seals.push({
            line: lines.at(-1).id,
            hash: Buffer.from(hash).toString('hex'),
            isChanged: false,
          })
          facts.polls = facts.polls.slice(0, 5)
        })
      assert.equal(
        (
          await verifyBoth(
            naming((text) => text),
            {},
          )
        ).status,
        0,
      )
      for (const [right, wrong] of [
        [/root [\da-f-]{9}/, 'root 0000-0000'],
        ['ballots: 5', 'ballots: 500'],
      ]) {
        const { status, texts } = await verifyBoth(
          naming((text) => text.replace(right, wrong)),
          {},
        )
        assert.equal(status, 1)
        for (const text of texts) assert.match(text, /not the root that the record names/)
      }
    },
  )

  await t.test('no field can be changed and signed again', async () => {
    // One field of each kind. Those that are left out are about the file, not the meeting.
    const isLeftOut = /^(version|previous|seals\.\d+\.isChanged)$/
    const kinds = new Map(leavesOf(file.facts).map((at) => [at.join('.').replace(/\.\d+/g, ''), at]))
    const paths = [...kinds.values()].filter((at) => !isLeftOut.test(at.join('.')))
    assert.ok(paths.length > 130)
    for (const at of paths) {
      const forged = signedAgain(file, ({ facts }) => changeAt(facts, at))
      assert.equal((await verifyBoth(forged, { digest }, at.join('.'))).status, 1, at.join('.'))
    }
  })

  await t.test(
    'a digest from the middle of the meeting holds the votes before it, and names the others',
    async () => {
      const cut = (change) =>
        signedAgain(file, (copy) => {
          const { facts, lines } = copy
          copy.lines = lines.slice(0, lines.findIndex(({ id }) => id === early.line) + 1)
          facts.seals = facts.seals.filter(({ line }) => line <= early.line)
          facts.polls = facts.polls.slice(0, 3)
          change(copy)
        })
      const check = async (change) => (await verifyBoth(cut(change), { digest: early.hash })).status
      assert.equal(await check(() => {}), 0)
      assert.equal(await check(({ facts }) => facts.polls.pop()), 1)
      assert.equal(await check(({ facts }) => (facts.polls[0].standing.proxies[0].holder = 'Eve')), 1)
      assert.equal(await check(({ facts }) => (facts.rules.mandates.perHolder = 9)), 1)
      // They cannot pass for minutes that prove less.
      assert.equal(await check(({ facts }) => facts.polls.forEach((poll) => delete poll.standing)), 1)
      assert.equal(await check((copy) => (copy.format = copy.facts.format = 'plenum-minutes-1')), 1)
      for (const text of (await verifyBoth(file, { digest: early.hash })).texts)
        assert.match(
          text,
          /does not cover the facts of: "Board", "Discharge\?", "Auditor", "A break\?"; agenda/,
        )
      const replacing = cut(({ facts }) => Object.assign(facts, { version: 2, previous: digest }))
      assert.equal((await verifyBoth(replacing, { digest })).status, 1)
    },
  )

  await t.test('they tell what happened, in its order', async () => {
    const text = await read('minutes.txt')
    assert.match(
      text,
      /As moved: The fee is 30 euros.*Amend\?.*As decided: The fee is 50 euros.*Raise the fee\?/s,
    )
    for (const form of [text, (await read('minutes.txt?form=short')).replace(/\s+/g, ' ')])
      assert.match(
        form,
        new RegExp(`on this: ${name(5)}. Nor could they cast the votes that they held for ${name(6)}`),
      )
    assert.match(text, new RegExp(`^Secretary: ${name(2)} \\(.+\\), ${name(4)} \\(.+–end\\)$`, 'm'))
    assert.match(text, new RegExp(`^Chair, ${name(3)}$`, 'm'))
    assert.match(text, /^Voting list: 9 at the opening, 8 at the end$/m)
    assert.match(text, new RegExp(`${name(4)} +yes → no from `))
    assert.match(text, /^Proposal: A party\n-+\nMoved by: .+\nIt was not put on the agenda/m)
    assert.match(text, /^Proxies: At most 2 for one holder\.$/m)
    assert.match(text, /Also needed: yes votes from at least 1\/5 of all members on the voting list\./)
    assert.match(
      text,
      /^Vote 6: Auditor\n.+\nSecret ballot\. The ballot box was sealed by .* 1 ballot was blank\.$/m,
    )
    assert.match(text, new RegExp(`^Did not vote: ${name(3)}, ${name(4)}$`, 'm'))
    assert.doesNotMatch(text, /Dropped beforehand|Item +(:|was)|Germany/)
    const rows = (await read('minutes.questions.csv')).split('\r\n').filter((row) => row.includes('"Board"'))
    assert.deepEqual(
      rows.map((row) => row.split(',').slice(5).join()),
      ['"no",3,7,"Ann",2,"no",2,0,0,3,""', '"yes",2,7,"Bob",2,"yes",0,0,0,3,""'],
    )
  })

  await t.test('they are printed from what was signed, or say that they are not valid', async () => {
    await sql`update membership_meeting set name = 'Another name' where id = ${meeting.id}`
    assert.doesNotMatch((await read('minutes')) + (await read('minutes.txt')), /Another name|not valid/)
    await sql`update plenum.minutes set facts = replace(facts, '50 euros', '90 euros') where meeting_id = ${meeting.id}`
    const isRefused = async () => {
      for (const form of ['minutes', 'minutes.txt', 'minutes.questions.csv']) {
        assert.match(await read(form), /These minutes are not valid/)
        assert.doesNotMatch(await read(form), /Signed by the server/)
      }
    }
    await isRefused()
    await sql`update plenum.minutes set key = null, signature = null,
      facts = replace(facts, ${`"key":"${signer.key}"`}, '"key":null') where meeting_id = ${meeting.id}`
    await isRefused()
  })

  await t.test('a note needs the key that signed the minutes', async () => {
    await sql`update plenum.minutes set key = 'another' where meeting_id = ${meeting.id}`
    const body = new URLSearchParams({ kind: 'approval' })
    const answer = await fetch(plenum.url(`${path}/minutes`), { method: 'POST', body, redirect: 'manual' })
    assert.equal(answer.status, 409)
    assert.match(await answer.text(), /lacks the key/)
  })

  await t.test(
    'tables that were changed before the end get no signature, until they are put right',
    async () => {
      const { meeting, chair, give, vote, read, finish } = await openAssembly(server)
      await give(0, { type: 'mandate', principal: meeting.user(6), holder: meeting.user(5) })
      const poll = await vote('Treasurer', single, [ann, ann, ann, ann, bob])
      const swap = () =>
        sql`update plenum.poll set answers = array[answers[2], answers[1]] where id = ${poll}`
      const { id } = meeting
      const user = (index: number) => meeting.user(index)
      for (const change of [
        swap,
        () =>
          sql`update plenum.vote set choices = array[choices[2], choices[1]] where poll_id = ${poll} and member_id in (${user(0)}, ${user(4)})`,
        () =>
          sql`update plenum.mandate set holder_id = ${user(4) + user(5)} - holder_id where meeting_id = ${id}`,
        () =>
          sql`update plenum.roll set struck = not struck where meeting_id = ${id} and member_id = ${user(8)}`,
        () =>
          sql`update plenum.assembly set rules = jsonb_set(rules, '{call}', to_jsonb(3 - (rules ->> 'call')::int)) where meeting_id = ${id}`,
      ]) {
        await change()
        const refused = await finish()
        assert.deepEqual([refused.signature, (await verifyBoth(refused)).status], [null, 1])
        assert.match(await read('minutes.txt'), /These minutes are not valid/)
        await chair.next('message', ({ data }) => data.message.startsWith('The minutes are not valid'))
        await change()
        await give(0, { type: 'open' })
      }
      await plenum.logged(({ event }) => event === 'minutesRefused')
      assert.equal((await verifyBoth(await finish(), { key: signer.key })).status, 0)

      // While a poll runs it has no fingerprint yet.
      await give(0, { type: 'open' }, { type: 'newpoll', question: 'Auditor', minutes: 5, ...single })
      await give(0, { type: 'vote', question: 'Auditor', vote: ann })
      await sql`update plenum.poll set answers = array['Bob', 'Ann'] where meeting_id = ${id} and ended_at is null`
      await give(0, { type: 'endpoll' })
      assert.equal((await finish()).signature, null)
    },
  )

  await t.test(
    'tables that were changed during a vote do not pass for its quorum and its voters',
    async () => {
      const quorum = { at: 'vote', need: [1, 1], atLeast: true, represented: true }
      const { meeting, chair, give, finish } = await openAssembly(server, { quorum })
      const user = (index: number) => meeting.user(index)
      await give(
        0,
        { type: 'mandate', principal: user(6), holder: user(4) },
        { type: 'checkin', user: user(7), way: 'paper' },
      )
      const changes = {
        'Honest?': () => sql`update membership_member set fullname = 'Newly wed' where user_id = ${user(3)}`,
        'Quorum?': (poll) => sql`
        update plenum.poll set census = census || '{"quorate": true, "present": 8}' where id = ${poll}`,
        'Barred?': (poll) => sql`delete from plenum.elector where poll_id = ${poll} and barred`,
        'Caster?': (poll) =>
          sql`update plenum.vote set by_id = ${user(2)} where poll_id = ${poll} and by_id is not null`,
        'In person?': (poll) => sql`update plenum.vote set by_id = null where poll_id = ${poll}`,
      }
      for (const [question, change] of Object.entries(changes)) {
        await give(0, { type: 'newpoll', question, minutes: 5, ...motion, anyway: true, barred: [user(5)] })
        const { id: poll } = await secretPollOf(chair, question)
        await give(4, { type: 'vote', question, vote: 0, for: user(6) })
        await change(poll)
        await give(
          0,
          { type: 'papercount', poll, votes: [] },
          { type: 'confirmcount', poll, version: 1 },
          { type: 'endpoll' },
        )
      }
      const refused = await finish()
      assert.equal(refused.signature, null)
      // Each is tried alone, in a record that is sealed right after it.
      const verdictsOn = async (question: string, change = (_facts) => {}) => {
        const alone = signedAgain(refused, (copy) => {
          const { facts } = copy
          const from = copy.lines.findIndex(({ text }) => text.endsWith(`posted for ${question}`))
          const rest = copy.lines.slice(from).filter(({ text }) => !text.startsWith('Digest'))
          const lines = (copy.lines = rest.slice(
            0,
            rest.findIndex(({ text }) => text.startsWith('Fingerprint')) + 1,
          ))
          const sealAt = (some) =>
            Buffer.from(some.reduce(addLine, beginChain(facts.meeting.id, lines[0].id))).toString('hex')
          facts.seals = [lines.slice(0, 1), lines].map((some) => ({
            line: some.at(-1).id,
            hash: sealAt(some),
            isChanged: false,
          }))
          facts.polls = facts.polls.filter((poll) => poll.question === question)
          facts.key = signer.key
          change(facts)
        })
        return await verifyBoth(alone)
      }
      const honest = await verdictsOn('Honest?')
      assert.equal(honest.status, 0, honest.texts.join('\n'))
      const absent = (facts) => (facts.attendance = facts.attendance.filter(({ id }) => id !== user(7)))
      for (const [question, fault, change] of [
        ['Quorum?', /quorum is not that of the rules and the record/],
        ['Barred?', /those who were barred are not|quorum is not that/],
        ['Caster?', /not cast by whom the record/],
        ['In person?', /not cast by whom the record/],
        ['Honest?', /those on paper are not/, absent],
        ['Honest?', /quorum at the opening/, (facts) => (facts.opening.quorate = true)],
      ] as const)
        for (const text of (await verdictsOn(question, change)).texts) assert.match(text, fault, question)
    },
  )
})
