// The other half of accountability-model.test.ts: each command is played at each stage of a live meeting. Whatever then differs
// for another member must be an incident in the minutes, and that member must have a mail. The tables say what differs.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { concernedBy } from '../../../src/meeting/incidents/store.ts'
import { parts } from '../../../src/meeting/assembly/parts.ts'
import { signedMinutes } from '../../support/advance.ts'
import { ask } from '../../support/assembly.ts'
import { chairsActs, fee, inviteToMeeting, treasurer } from '../../support/chairs-acts.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { Random, seed } from '../../support/random.ts'

const mailing = await openMailingClub(['-rate', '0'])
const { club, members, mails } = mailing
const [ada, , cy, di, ed] = members
const { sql } = club.db
const names = Object.keys(chairsActs)

/** The incidents that can tell of each thing. The second of a pair comes from the opening. */
const tellings = {
  attendance: ['removed'],
  proxy: ['proxyRecorded'],
  right: ['rightChanged'],
  shares: ['weightChanged', 'sharesChanged'],
  candidacy: ['candidacyEnded', 'candidateDropped'],
}

const readVotes = (id: number) => sql`
  select member_id::int member,
    exists (select from plenum.attendance a where (a.meeting_id, a.member_id) = (${id}, k.member_id) and left_at is null) attendance,
    (select holder_id from plenum.mandate where meeting_id = ${id} and principal_id = k.member_id and ended_at is null) proxy,
    exists (select from plenum.roll r where (r.meeting_id, r.member_id) = (${id}, k.member_id) and struck) "right",
    (select weight from plenum.weight w where (w.meeting_id, w.member_id) = (${id}, k.member_id)) shares,
    exists (select from plenum.item, jsonb_array_elements(candidates) c
      where meeting_id = ${id} and (c ->> 'user')::int = k.member_id and c ->> 'accepts' is distinct from 'false') candidacy
  from plenum.member k where member_id <> ${ada} order by 1`

/** What the meeting does before her acts of each stage. Her earlier acts can make any of it fail. */
const stages = {
  'before the opening': [],
  'after the opening': [{ type: 'open' }],
  'during a vote': [{ type: 'open' }, { type: 'newpoll', ...fee.draft, item: 1, minutes: 5 }],
  'after the election': [
    { type: 'open' },
    { type: 'endpoll' },
    ...[['Cy', 'Di'], ['Cy']].map((answers) => ({
      ...{ type: 'newpoll', ...treasurer.draft, answers, item: 2 },
      declared: { result: 'elected', winners: [0] },
    })),
  ],
}

const runs = 8
const dealer = new Random(seed)
// A second end would leave the minutes as they were signed at the first.
const decks = Object.keys(stages).map(() => dealer.shuffled(names.filter((name) => name !== 'finish')))
const seen = new Set<string>()

test('each command of a part has its act', () => {
  const commands = Object.values(parts).flatMap((part) => Object.keys(part.commands))
  assert.deepEqual(
    commands.filter((name) => !names.includes(name)),
    [],
  )
})

async function hold(acts: readonly string[][], random: Random): Promise<void> {
  const { id, desk, give, vote } = await inviteToMeeting(mailing)
  const story = Object.keys(stages)
    .map((stage, n) => `${stage}: ${acts[n].join(', ')}`)
    .join('\n')
  const touched = []
  for (const [n, steps] of Object.values(stages).entries()) {
    for (const step of steps) await ask(desk, step)
    for (const name of acts[n]) {
      const [{ poll }] = await sql`select coalesce(max(id), 1) poll from plenum.poll where meeting_id = ${id}`
      const before = await readVotes(id)
      await ask(
        desk,
        chairsActs[name]({ random, chair: ada, victim: random.pick([cy, di]), absent: ed, poll }),
      )
      for (const [place, now] of (await readVotes(id)).entries())
        for (const touch of Object.keys(tellings).filter((one) => now[one] !== before[place][one])) {
          // Taking the opening back gives everybody their vote back.
          if (name === 'unopen' && touch === 'right') continue
          touched.push({ name, touch, member: now.member })
        }
    }
  }
  for (const type of ['open', 'abortpoll']) await ask(desk, { type })
  const polls = await sql`
    select number, text, majority -> 'need' need, exists (select from plenum.elector where poll_id = p.id and barred) bars
    from plenum.poll p where meeting_id = ${id} and item_id = 1`
  for (const { poll } of await sql`select id poll from plenum.poll where meeting_id = ${id}`)
    await ask(desk, { type: 'tiebreak', poll, answer: 0 })
  await give({ type: 'finish' })
  const { file } = await signedMinutes(vote)
  const incidents = file.facts.incidents ?? []
  const told = await mails()
  for (const { name, touch, member } of touched) {
    const isMinuted = incidents.some(
      (one) => tellings[touch].includes(one.type) && concernedBy(one).includes(member),
    )
    assert.ok(isMinuted, `the minutes do not tell of ${name}\n${story}`)
    const [{ email }] = await sql`select email from plenum.member where member_id = ${member}`
    assert.ok(told.includes(`${email}: `), `${email} is not told of ${name}\n${story}`)
    seen.add(touch)
  }
  for (const { number, text, need, bars } of polls) {
    const differing = { words: text !== fee.text, majority: need.join() !== '2,3', voters: bars }
    for (const what of Object.keys(differing).filter((one) => differing[one])) {
      const tells = (one) =>
        one.type === 'changed'
          ? what === 'words' && one.what === 'explanation'
          : one.number === number && one.what === what
      assert.ok(incidents.some(tells), `the minutes do not tell of the ${what} of vote ${number}\n${story}`)
      seen.add('question')
    }
  }
}

for (let run = 0; run < runs; run++)
  test(`whatever her commands do to a vote is minuted and told, run ${run + 1}`, () =>
    hold(
      decks.map((deck) => deck.filter((_, n) => n % runs === run)),
      new Random(seed + run),
    ))

test('each of those things can be touched, and is told', async () => {
  const acts = [
    ['setWeights', 'mandate'],
    ['newPoll', 'abortPoll', 'changeRoll'],
    [],
    ['accept', 'kick'],
  ] as const
  seen.clear()
  await hold(
    acts.map((some) => [...some]),
    new Random(seed),
  )
  assert.deepEqual(seen, new Set([...Object.keys(tellings), 'question']))
})
