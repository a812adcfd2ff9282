import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../../test/support/assembly.ts'
import {
  ada,
  assemblyWith,
  attendeeOf,
  bob,
  meetingOf,
  outcomeOf,
  teaPoll,
} from '../../../../test/support/view.ts'
import type { QuestionTerms } from '../../assembly/data.ts'
import { enter, enterDrawn } from '../../voting/ledger.ts'
import { countAssembly } from '../../assembly/state.ts'
import type { QuestionDraft } from '../../model/question.ts'
import type { SecretVote } from '../../model/secret.ts'
import type { Meeting } from '../../model/view.ts'
import { batch, decideRun, type MeetingDecision, factsOf } from '../../commands/batch.ts'
import type { CommandJob } from '../../commands/jobs.ts'
import { authorise, countUrn, decide, endPoll, type V1Command, vote } from '../../commands/commands.ts'
import { due } from '../../commands/due.ts'
import type { AssemblyFact, Fact } from '../../model/facts.ts'
import { apply } from '../../commands/view.ts'
import { putSecretly } from './put.ts'
import { type BallotCommand, decideBallot, urnDue, urnDueAt } from './rules.ts'
import { closingOf, newSecret, papersMinutes, unsignedIn } from './state.ts'
import { toBase64url } from './texts.ts'

const tenOthers = Array.from({ length: 10 }, (_, n) => 10 + n)
const tooManyTellers = 'An urn is sealed by at most 10 tellers'

/** Ada, Bob and Eve may vote, and papers are being issued; Bob is the teller. */
function secretVote(terms: Pick<QuestionTerms, 'seal' | 'signers'> = {}): Meeting {
  const roll = ['Ada', 'Bob', 'Eve'].map((name, n): [number, string, boolean] => [n + 1, name, false])
  const parts = { office: [{ user: 2, name: 'Bob', role: 'teller' as const }] }
  const key = toBase64url(new Uint8Array(294).fill(255))
  const census = { entitled: 3, present: 3, represented: 0, needed: 2, quorate: true, call: 1 } as const
  const question = {
    ...{ number: 1, kind: 'choice', mode: 'secret', roles: null, majority: null, repeats: null, barred: [] },
    ...{ census, electors: [1, 2, 3], casters: [], ...terms },
    secret: { ...newSecret(papersMinutes + 5, terms), key, keyHash: '', stampKey: '' },
  }
  const meeting = meetingOf({
    assembly: assemblyWith({ rules: houseRules, roll, parts }),
    poll: teaPoll([], { assembly: question, endsAt: 3_900_000 }),
  })
  countAssembly(meeting, 0)
  return meeting
}

function giveOut({ poll }: Meeting, member: number): void {
  const paper = { member, by: member, blinded: '', signed: '' }
  poll.secret.papers.set(member, paper)
  enterDrawn(poll.ledger, paper)
}

/** Adds two electors who have their papers, because no urn opens for fewer than five people. */
function withFive(meeting: Meeting): Meeting {
  for (const member of [4, 5]) {
    enter(meeting.poll, member, 1n)
    giveOut(meeting, member)
  }
  return meeting
}

test('the urn does not open for five papers in the hands of four people', () => {
  const meeting = withFive(secretVote())
  for (const [member, by] of [
    [1, 1],
    [2, 2],
    [3, 2],
  ] as const) {
    const paper = { member, by, blinded: '', signed: '' }
    apply(meeting, { type: 'assembly', fact: { type: 'paperDrawn', paper } }, 0)
  }
  const made = decide(meeting, ada, { type: 'ballot', command: { type: 'openUrn' } }, 0)
  assert.equal('text' in made && made.text, 'A secret ballot needs at least 5 voters')
  assert.equal(urnDueAt(meeting), null)
})

test('the urn opens automatically ten seconds after everybody has a paper, and only once', () => {
  const meeting = withFive(secretVote())
  const draw = (member: number, now: number): void => {
    const paper = { member, by: member, blinded: '', signed: '' }
    apply(meeting, { type: 'assembly', fact: { type: 'paperDrawn', paper } }, now)
  }
  for (const [n, member] of [1, 2, 3].entries()) {
    assert.deepEqual([urnDueAt(meeting), urnDue(meeting, 1_000_000)], [null, null])
    draw(member, n * 1000)
  }
  // The paper is requested again.
  draw(1, 9000)
  assert.equal(urnDueAt(meeting), 12_000)
  assert.equal(urnDue(meeting, 11_999), null)
  const opened = urnDue(meeting, 12_000)
  assert.deepEqual(opened?.write.ballot, { poll: 5, urnMinutes: 5 })
  for (const fact of opened?.facts ?? []) apply(meeting, fact, 12_000)
  assert.deepEqual([meeting.poll?.endsAt, urnDue(meeting, 1_000_000)], [312_000, null])
})

test('when the urn opens, the record names those without a paper, and they can no longer get one', () => {
  const meeting = secretVote()
  for (const member of [1, 4, 5, 6, 7]) giveOut(meeting, member)
  const { write, facts } = outcomeOf(
    decide(meeting, ada, { type: 'ballot', command: { type: 'openUrn' } }, 0),
  )
  assert.deepEqual(
    write.lines.map(({ text }) => text),
    ['The urn of question 1 is open; papers given out: 5', 'Question 1: no paper: Bob, Eve'],
  )
  for (const fact of facts) apply(meeting, fact, 0)
  const paper = { poll: 5, member: 2, blinded: 'Q'.repeat(342) }
  const late = decide(meeting, bob, { type: 'ballot', command: { type: 'drawPaper', paper } }, 0)
  assert.equal('text' in late && late.text, 'The papers of this ballot have been given out')
})

test('drawing a paper and opening the urn are allowed only for certain people and phases', () => {
  const [late, denied] = ['The papers of this ballot have been given out', 'Permission denied']
  const guest = { ...bob, id: 7 }
  for (const [phase, drawn, opened] of [
    ['papers', 'done', 'A secret ballot needs at least 5 voters'],
    ['urn', late, 'The urn is open'],
    ['closed', late, 'The urn is open'],
  ] as const) {
    const meeting = secretVote()
    Object.assign(meeting.poll?.secret ?? {}, { phase })
    const answers = [ada, bob, guest].map((by) => {
      const paper = { poll: 5, member: by.id, blinded: 'Q'.repeat(342) }
      return ([{ type: 'drawPaper', paper }, { type: 'openUrn' }] as const).map((one) => {
        const command = { type: 'ballot', command: one } as const
        const made = authorise(by, command, meeting) ?? decide(meeting, by, command, 0)
        return 'text' in made ? made.text : 'done'
      })
    })
    assert.deepEqual(
      answers,
      [
        [drawn, opened],
        [drawn, denied],
        ['You may not vote on this question', denied],
      ],
      phase,
    )
  }
})

test('refusals of a key, a paper, a signature and the opening of the urn give their reasons', () => {
  const sealed = { seal: 'tellers' } as const
  const signed = { ...sealed, signers: [{ member: 2, name: 'Bob' }] }
  const teller = (member: number) => ({ member, name: 'Gil', key: `key ${member}` })
  const signer = { ...teller(2), signs: 'M' }
  const paper = {
    member: 2,
    by: 2,
    blinded: 'A',
    signed: '',
    countersigned: [{ blinded: 'A', signed: null }],
  }
  const papers = new Map([[2, paper]])
  const seal = (keys: object = {}): BallotCommand => ({
    type: 'sealUrn',
    seal: { poll: 5, key: 'B', ...keys },
  })
  const draw: BallotCommand = { type: 'drawPaper', paper: { poll: 5, member: 2, blinded: 'Q'.repeat(342) } }
  const sign: BallotCommand = {
    type: 'countersign',
    signed: { poll: 5, papers: [{ member: 2, signed: 'S' }] },
  }
  const twice = 'A ballot paper was issued already, to another page or device; it cannot be issued twice'
  const refusals: [Parameters<typeof secretVote>[0], Partial<SecretVote>, BallotCommand, string][] = [
    [{}, {}, seal(), 'This urn is not sealed'],
    [sealed, { tellers: [teller(3)] }, seal({ key: 'key 3' }), 'Invalid key'],
    [sealed, {}, seal({ signs: 'M' }), 'Invalid key'],
    [signed, {}, seal(), 'Invalid key'],
    [signed, { tellers: [signer] }, seal({ signs: 'N' }), 'Invalid key'],
    [sealed, { phase: 'urn' }, seal(), 'The urn is open'],
    [sealed, { tellers: tenOthers.map(teller) }, seal(), tooManyTellers],
    [{}, { papers }, draw, twice],
    [signed, {}, draw, 'Not every teller has given a key yet'],
    [signed, { papers }, sign, 'Permission denied'],
    [signed, { tellers: [signer] }, sign, 'Invalid signature'],
    [signed, { tellers: [signer], papers }, sign, 'Invalid signature'],
    [sealed, {}, { type: 'openUrn' }, 'No teller has sealed the urn yet'],
    [signed, { tellers: [signer], papers }, { type: 'openUrn' }, 'Gil has not signed all ballot papers yet'],
  ]
  for (const [row, [terms, changes, command, text]] of refusals.entries()) {
    const meeting = secretVote(terms)
    Object.assign(meeting.poll?.secret ?? {}, changes)
    const made = decideBallot(meeting, bob, command)
    assert.equal('text' in made && made.text, text, `row ${row}`)
  }
})

test('an open vote is refused in a secret ballot', () => {
  const { answers } = vote(secretVote(), [{ by: 2, question: 'Tea or coffee?', poll: 5, answer: 0 }], 0)
  assert.equal(answers[0]?.text, 'This is a secret ballot: open this meeting on the page of Plenum to vote')
})

test('a secret question needs five voters, two minutes and, if it is sealed, one to ten tellers who are present', () => {
  const draft: QuestionDraft = {
    ...{ kind: 'choice', mode: 'secret', roles: null, majority: null, barred: [], repeats: null },
    ...{ anyway: false, seal: 'tellers', signers: true },
  }
  const office = [2, ...tenOthers].map((user) => ({ user, name: 'Gil', role: 'teller' as const }))
  const assembly = assemblyWith({ rules: houseRules, parts: { office } })
  for (const [here, electors, minutes, text] of [
    [tenOthers, 5, 2, 'put'],
    [[2], 4, 2, 'A secret ballot needs at least 5 voters'],
    [[2], 5, 1, 'A secret ballot lasts at least 2 minutes'],
    [[1], 5, 2, 'A sealed urn needs a teller who is here'],
    [[2, ...tenOthers], 5, 2, tooManyTellers],
  ] as const) {
    const meeting = meetingOf({ assembly, attendees: here.map((id) => attendeeOf(id)) })
    const made = putSecretly(meeting, draft, { people: electors, minutes })
    assert.equal('text' in made ? made.text : 'put', text)
  }
})

test('the urn does not open automatically before the tellers have signed all the papers they must sign', () => {
  const meeting = withFive(secretVote({ seal: 'tellers', signers: [{ member: 2, name: 'Bob' }] }))
  const { secret } = meeting.poll ?? {}
  assert.ok(secret)
  secret.tellers = [{ member: 2, name: 'Bob', key: 'B', signs: 'M' }]
  const make = (fact: AssemblyFact, now: number) => apply(meeting, { type: 'assembly', fact }, now)
  for (const member of [1, 2, 3]) {
    const countersigned = [{ blinded: 'A', signed: null }]
    make({ type: 'paperDrawn', paper: { member, by: member, blinded: '', signed: '', countersigned } }, 0)
  }
  const signed = (...members: number[]) => members.map((member) => ({ member, signed: 'S' }))
  make({ type: 'papersSigned', place: 0, papers: signed(1, 2) }, 1000)
  assert.deepEqual([unsignedIn(secret), urnDueAt(meeting)], [[1], null])
  make({ type: 'papersSigned', place: 0, papers: signed(3) }, 5000)
  assert.deepEqual([unsignedIn(secret), urnDueAt(meeting)], [[0], 15_000])
})

const timing = { graceMs: 0, joinWindowMs: null, closeAfterMs: 0 }

test('a voter who requests a paper again, even under the same id, gets it again', () => {
  const meeting = secretVote()
  const paper = { poll: 5, member: 2, blinded: 'Q'.repeat(342) }
  const job: CommandJob = {
    ...{ type: 'command', subscriber: 102, member: 2, id: 'b-1' },
    command: { type: 'ballot', command: { type: 'drawPaper', paper } },
  }
  const papersIn = (decision: MeetingDecision): unknown[] => {
    const { write } = decision
    const facts = factsOf(meeting, decision, write && { lines: [], poll: null, signed: ['signed'] })
    for (const fact of facts) apply(meeting, fact, 0)
    return facts.flatMap((fact) =>
      fact.type === 'assembly' && fact.fact.type === 'paperDrawn' ? [fact.fact.paper] : [],
    )
  }
  const drawn = { member: 2, by: 2, blinded: paper.blinded, signed: 'signed' }
  // The server may stop between the commit and the answer that carries the paper.
  for (const isWritten of [true, false]) {
    const decision = decideRun(meeting, [job], 0, timing)
    assert.deepEqual(papersIn(decision), [drawn])
    assert.deepEqual(
      [decision.write !== null, decision.answers.map(({ type }) => type)],
      [isWritten, ['done']],
    )
  }
})

test('papers requested together share a commit, up to a second request for the same vote', () => {
  const meeting = secretVote()
  const ask = (member: number, by = member): CommandJob => ({
    ...{ type: 'command', subscriber: 100 + by, member: by, id: `p-${by}-${member}` },
    command: {
      type: 'ballot',
      command: { type: 'drawPaper', paper: { poll: 5, member, blinded: 'Q'.repeat(342) } },
    },
  })
  // Eve's vote is not Bob's to cast.
  const jobs = [ask(1), ask(3, 2), ask(2), { ...ask(1), id: 'again' }]
  assert.equal(batch(jobs), 4)
  const { taken, write, answers } = decideRun(meeting, jobs, 0, timing)
  assert.deepEqual(
    [taken, write?.ballot?.papers?.map(({ member }) => member), answers.map(({ type }) => type)],
    [3, [1, 2], ['done', 'rejected', 'done']],
  )
})

test('a paper that no teller’s page could sign is not accepted', () => {
  const signers = [{ member: 2, name: 'Bob' }]
  const meeting = secretVote({ seal: 'tellers', signers })
  const { secret } = meeting.poll ?? {}
  assert.ok(secret)
  secret.tellers = [{ member: 2, name: 'Bob', key: 'B', signs: secret.key }]
  const draw = (blinded: string, countersign: string) => {
    const paper = { poll: 5, member: 1, blinded, countersign: [countersign] }
    const made = decide(meeting, ada, { type: 'ballot', command: { type: 'drawPaper', paper } }, 0)
    return 'text' in made ? made.text : 'drawn'
  }
  const [good, zero, high] = ['Q', 'A', '_'].map((letter) => letter.repeat(342)) as [string, string, string]
  assert.deepEqual(
    [draw(good, zero), draw(zero, good), draw(good, high), draw(good, good)],
    ['Invalid paper', 'Invalid paper', 'Invalid paper', 'drawn'],
  )
})

test('a voter whose ballot is in transit when a chair ends the vote gets a moment longer', () => {
  const meeting = secretVote()
  const end = (now: number) => outcomeOf(decide(meeting, ada, { type: 'endPoll' }, now))
  const { poll } = meeting
  assert.ok(poll?.secret)
  // Nobody has been able to vote.
  assert.equal(end(0).facts[0]?.type, 'pollEnded')
  poll.secret.phase = 'urn'
  poll.secret.papers.set(1, { member: 1, by: 1, blinded: '', signed: '' })
  poll.endsAt = 300_000
  const { write, facts } = end(100_000)
  assert.deepEqual(write.assembly?.extension, { poll: 5, minutes: -185_000 / 60_000, isLastCall: true })
  for (const fact of facts) apply(meeting, fact, 100_000)
  assert.equal(poll.endsAt, 115_000)
  assert.deepEqual(end(101_000).facts, [])
})

test('a sealed urn accepts ballots once a teller has a key, and is counted once somebody reveals one', () => {
  const meeting = withFive(secretVote({ seal: 'tellers' }))
  const make = ({ facts }: { facts: readonly Fact[] }, now: number): void => {
    for (const fact of facts) apply(meeting, fact, now)
  }
  const poll = () => meeting.poll ?? assert.fail()
  for (const member of [1, 2, 3]) {
    const paper = { member, by: member, blinded: '', signed: '' }
    apply(meeting, { type: 'assembly', fact: { type: 'paperDrawn', paper } }, 0)
  }
  assert.equal(urnDueAt(meeting), null)
  const command = { type: 'ballot', command: { type: 'sealUrn', seal: { poll: 5, key: 'B' } } } as const
  // Being a chair does not make one a teller.
  assert.notEqual(authorise(ada, command, meeting), null)
  assert.equal(authorise(bob, command, meeting), null)
  make(outcomeOf(decide(meeting, bob, command, 5000)), 5000)
  assert.equal(urnDueAt(meeting), 15_000)
  make(outcomeOf(urnDue(meeting, 15_000)), 15_000)

  const ballots = ['a', 'b'].map((hash) => ({ hash, digest: hash, choice: 'unread' as const }))
  make({ facts: [{ type: 'assembly', fact: { type: 'ballotsCast', ballots } }] }, 20_000)
  const opened = { key: 'B', opens: 'A', choices: [['a', 0] as const, ['b', 'unread'] as const] }
  assert.equal(countUrn(meeting, 5, opened), null)
  make(endPoll(poll(), 'time', meeting), 400_000)
  assert.equal(poll()?.secret?.phase, 'closed')
  // Not even the end of the meeting takes the urn away from the tellers.
  meeting.state = 'finished'
  const others = new Map([['the assembly', Infinity]])
  const dueAt = (now: number) => due(meeting, now, others, { of: (all) => all }, 0)
  assert.equal(dueAt(500_000), null)
  const lost = dueAt(400_000 + 31 * 60_000)?.change
  assert.deepEqual(lost?.write.endPoll, { id: 5, ending: 'aborted', isSecret: true })
  assert.equal(lost.write.lines[0]?.text, "The urn cannot be opened: no teller's key is left")

  assert.equal(countUrn(meeting, 5, { ...opened, key: 'C' }), null)
  assert.equal(countUrn(meeting, 5, { ...opened, choices: opened.choices.slice(1) }), null)
  const counted = outcomeOf(countUrn(meeting, 5, opened))
  assert.deepEqual(counted.write.ballot, { poll: 5, opened: { member: 2, opens: 'A' } })
  make(counted, 500_000)
  assert.deepEqual([meeting.result?.ending, meeting.result?.tally], ['time', [1, 0]])
  assert.deepEqual([meeting.result?.outcome?.unread, meeting.result?.outcome?.notVoted], [1, 3])
})

test('a secret vote that a chair cuts short counts as ended by the chair, unless they extend it again', () => {
  const endingAfter = (...commands: V1Command[]) => {
    const meeting = secretVote()
    meeting.poll?.secret?.papers.set(1, { member: 1, by: 1, blinded: '', signed: '' })
    apply(meeting, { type: 'assembly', fact: { type: 'urnOpened', endsInMs: 300_000 } }, 0)
    for (const command of commands)
      for (const fact of outcomeOf(decide(meeting, ada, command, 0)).facts) apply(meeting, fact, 0)
    const postponed = new Map([['the assembly', Infinity]])
    return due(meeting, closingOf(meeting.poll), postponed, { of: (all) => [...all] }, 0)?.change.write
      .endPoll?.ending
  }
  assert.equal(endingAfter(), 'time')
  assert.equal(endingAfter({ type: 'endPoll' }), 'ended')
  assert.equal(endingAfter({ type: 'endPoll' }, { type: 'extendPoll', minutes: 1 }), 'time')
})
