import assert from 'node:assert/strict'
import { test } from 'node:test'
import { oneShare } from '../../../../counting/shares.ts'
import { languages } from '../../../../texts/languages.ts'
import type { MinutesFacts } from '../../../minutes/facts.ts'
import { moreThanHalf } from '../../../voting/needed.ts'
import { decide } from '../../../voting/outcome.ts'
import { usualRules } from '../../../voting/usual-rules.ts'
import { votesOf } from '../../minutes/votes.ts'
import type { Wording } from '../../minutes/wording.ts'
import { closingRemarks, touchLines, warningsAt } from './warnings.ts'

const at = (time: string): string => `2027-03-09T${time}:00+00:00`
const wordingIn = (language = 'en') =>
  ({ t: { language }, times: { moment: String, end: String } }) as Wording
const names = ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo', 'Gus', 'Hal', 'Ida', 'Jo']
const member = (name: string) => ({ member: names.indexOf(name) + 1, name })
const twoThirds = { ...moreThanHalf, need: [2, 3], atLeast: true }
const stays = [{ came: at('19:00'), went: null, via: null }]

/** A meeting of ten with one question, from 20:00 to 20:10. The first members vote: `y` is yes, and `n` no. */
function meeting(votes: string, more = {}, { terms = {}, poll = {}, weights = [] } = {}): MinutesFacts {
  const ballots = Array.from(votes, (vote, n) => ({
    choice: terms.election ? [Number(vote === 'y'), Number(vote === 'n'), 0] : Number(vote === 'n'),
    weight: oneShare * BigInt(weights[n] ?? 1),
    source: 'online',
  }))
  const shares = ballots.reduce((all, { weight }) => all + weight, 0n)
  const census = { entitled: 10, present: votes.length, represented: 0, needed: 0, quorate: true, call: 1 }
  const answers = ['Yes', 'No', 'Abstain']
  const decision = {
    number: 1,
    kind: 'motion',
    mode: 'named',
    roles: ['yes', 'no', 'abstain'],
    majority: moreThanHalf,
    barred: [],
    census,
    ...terms,
  }
  const outcome = decide({ ...decision, answers }, ballots, { heads: votes.length, shares })
  const electors = ballots.map((_, n) => ({
    id: n + 1,
    name: names[n],
    holder: null,
    weight: weights[n]?.toString(),
  }))
  return {
    ...{
      opened: at('19:00'),
      rules: { ...usualRules, quorum: null },
      opening: null,
      rollChanges: [],
      mandates: [],
      attendance: [],
    },
    items: [{ id: 1, title: 'Hens', kind: 'motion', text: '' }],
    polls: [
      {
        id: 1,
        item: 1,
        question: 'Hens?',
        answers,
        opened: at('20:00'),
        ended: at('20:10'),
        electors,
        decision: { ...decision, outcome },
        ...poll,
      },
    ],
    ...more,
  } as MinutesFacts
}

const notesOf = (facts: MinutesFacts, language?: string): string[] =>
  warningsAt(facts, votesOf(facts)[0], wordingIn(language)).map(({ lead, detail }) =>
    `${lead} ${detail}`.trim(),
  )
const closingOf = (facts: MinutesFacts): string[] => closingRemarks(facts, wordingIn())

const proxies = (...whose: string[]) => ({
  incidents: whose.map((name) => ({
    type: 'proxyRecorded',
    ...member(name),
    by: 'Ada',
    holder: 'Ada',
    how: 'entered',
    at: at('19:30'),
  })),
})
const removal = (name: string, time = '19:30') => ({
  type: 'removed',
  ...member(name),
  by: 'Ada',
  isFinal: true,
  at: at(time),
})
const changed = (what: string, question: string, before: string, after: string) => ({
  incidents: [{ type: 'changed', since: 'invitation', what, question, before, after, at: at('19:00') }],
})

test('a meeting in which nothing was touched gains no word', () => {
  const facts = meeting('yyn')
  assert.deepEqual([notesOf(facts), closingOf(facts), touchLines(facts, wordingIn())], [[], [], []])
})

test('the same three proxies get a note where two thirds were needed, and one sentence where half was enough', () => {
  const touched = proxies('Hal', 'Ida', 'Jo')
  assert.deepEqual(notesOf(meeting('yyyyyyyyyn', touched, { terms: { majority: twoThirds } })), [
    'Three votes could have changed this result. During the meeting Ada recorded themselves as the proxy of Hal, Ida, and Jo.',
  ])
  const wide = meeting('yyyyyyyyyn', touched)
  assert.deepEqual(notesOf(wide), [])
  assert.deepEqual(closingOf(wide), ['Officers made entries for three voters. The full version lists them.'])
})

test('the note is the same however the touched members voted', () => {
  const [one, other] = ['yyynn', 'nnyyy'].map((votes) => {
    const named = Array.from(votes, (vote, n) => ({
      id: n + 1,
      name: names[n],
      answer: Number(vote === 'n'),
      by: null,
    }))
    return notesOf(meeting(votes, proxies('Ed'), { poll: { votes: named } }))
  })
  assert.equal(one.length, 1)
  assert.deepEqual(one, other)
})

test('a member counts once, and a vote that was taken away can only be added', () => {
  const twice = { incidents: [removal('Jo'), ...proxies('Jo').incidents] }
  assert.deepEqual(notesOf(meeting('yyyn', twice)), [])
  assert.match(notesOf(meeting('yyn', twice))[0], /^One vote could.* Ada removed Jo from the meeting\./)
})

test('an act after the vote touches nothing, and neither does a proxy of somebody who was there', () => {
  const late = meeting('yyn', { incidents: [removal('Jo', '20:11')] })
  assert.deepEqual([notesOf(late), closingOf(late)], [[], []])
  assert.deepEqual(
    notesOf(meeting('yyn', { ...proxies('Bo'), attendance: [{ id: 2, name: 'Bo', stays }] })),
    [],
  )
})

test('removing a guest touches the votes that they hold, and none of their own', () => {
  const held = { member: 99, name: 'Guy', members: [99, 9, 10], represented: ['Ida', 'Jo'] }
  const facts = meeting('yyyn', {
    incidents: [{ ...removal('Jo'), ...held }],
    attendance: [{ id: 99, name: 'Guy', isEntitled: false, stays }],
  })
  assert.match(notesOf(facts)[0], /^Two votes could have changed this result\. Ada .* of Ida and Jo/)
})

test('a right that is given back counts only for the questions in between', () => {
  const changes = (back: string) => ({
    incidents: [false, true].map((isEntitled) => ({
      type: 'rightChanged',
      ...member('Jo'),
      by: 'Ada',
      isEntitled,
      at: at(isEntitled ? back : '19:30'),
    })),
  })
  assert.deepEqual(
    [notesOf(meeting('yyn', changes('19:40'))).length, notesOf(meeting('yyn', changes('20:20'))).length],
    [0, 1],
  )
})

test('shares weigh: one heavy vote gets a note, and one light vote none', () => {
  const census = {
    entitled: 5,
    present: 5,
    represented: 0,
    needed: 0,
    quorate: true,
    call: 1,
    shares: { entitled: '14', present: '14', represented: '0' },
  }
  const weighed = {
    terms: { majority: { ...moreThanHalf, by: 'shares' }, census },
    weights: [10, 1, 1, 1, 1],
  }
  assert.deepEqual(
    ['Ada', 'Bo'].map((name) => notesOf(meeting('yyyyy', proxies(name), weighed)).length),
    [1, 0],
  )
})

test('a quorum that rests on a touched vote gets a note', () => {
  const rules = { ...usualRules, quorum: { persons: 5, at: 'vote', represented: true } }
  assert.match(
    notesOf(meeting('yyyyy', { ...proxies('Ed'), rules }))[0],
    /^One vote could have changed whether there was a quorum/,
  )
})

test('ranks get the number and no claim, and an outcome without figures only the closing sentence', () => {
  const ranked = { kind: 'election', roles: null, majority: null, election: { method: 'schulze', seats: 1 } }
  assert.match(
    notesOf(meeting('yyyyyyyy', proxies('Bo'), { terms: ranked }))[0],
    /^Officers made entries for one voter\. During/,
  )
  const declared = meeting('yn', proxies('Bo'))
  declared.polls[0].decision.outcome.declared = { result: 'carried' }
  assert.deepEqual([notesOf(declared), closingOf(declared).length], [[], 1])
})

test('an outcome without figures gets a note if somebody was shut out who could have asked for a count', () => {
  const came = ['Cy', 'Di'].map((name) => ({ id: member(name).member, name, isEntitled: true, stays }))
  const struck = (name, time) => ({ ...removal(name, time), type: 'rightChanged', isEntitled: false })
  function notesAfter(...incidents): string[] {
    const facts = meeting('yy', { incidents, attendance: came })
    facts.polls[0].decision.outcome.declared = { result: 'carried' }
    return notesOf(facts)
  }
  assert.deepEqual(notesAfter(removal('Cy'), struck('Di')), [
    'Two voters were shut out, and could not ask for a count. Ada removed Cy from the meeting. During the meeting Ada took the right to vote from Di.',
  ])
  assert.deepEqual(notesAfter(removal('Cy', '20:30'), struck('Di', '18:00'), struck('Ed')), [])
})

test('older minutes are weighed by their numbers, and newer ones are not', () => {
  const circumstances = { admitted: 3, excluded: 3 }
  assert.match(
    notesOf(meeting('yyyyyyynn', { circumstances }))[0],
    /^Six votes could.*gave three members a vote.*right to vote from three members/,
  )
  assert.deepEqual(
    notesOf(meeting('yyyyyyynn', { circumstances: { ...circumstances, touched: { named: [] } } })),
    [],
  )
})

test('a copy is said to differ from the earlier vote, and not from its own invitation', () => {
  const incidents = changed('explanation', 'Hens', 'May', 'June').incidents.map((one) => ({
    ...one,
    since: 'source',
  }))
  assert.deepEqual(notesOf(meeting('yyyyy', { incidents })), [
    'This vote differs from the earlier one in its wording. “May” became “June”.',
  ])
})

test('changed words stand at their own question in a few words, unless two letters were swapped', () => {
  const text = (amount: string): string =>
    `${'The roof leaks. '.repeat(20)}We accept the quote of ${amount} from Orr and Sons for it.`
  assert.deepEqual(notesOf(meeting('yyyyy', changed('explanation', 'Hens', text('1,450'), text('4,150')))), [
    'The wording differs from what was sent. “…quote of 1,450 from Orr…” became “…quote of 4,150 from Orr…”.',
  ])
  assert.deepEqual(notesOf(meeting('yyyyy', changed('explanation', 'Bonfires', 'May', 'June'))), [])
  assert.deepEqual(
    notesOf(meeting('yyyyy', changed('question', 'Hens', 'Keep teh hens?', 'Keep the hens?'))),
    [],
  )
  assert.equal(
    notesOf(meeting('yyyyy', changed('question', 'Hens', 'It is now due', 'It is not due'))).length,
    1,
  )
})

test('a further paper is no difference, and a replaced one is', () => {
  const [quote, other] = ['a', 'b'].map((digit) => `Quote.pdf (${digit.repeat(16)})`)
  assert.deepEqual(
    [`${quote}, ${other}`, other].map(
      (after) => notesOf(meeting('yyyyy', changed('papers', '', quote, after))).length,
    ),
    [0, 1],
  )
})

test('no lead names anybody, in any language', () => {
  const incidents = [removal('Jo'), { type: 'countedAnyway', by: 'Ada', at: at('20:20') }]
  const facts = meeting('yyn', { incidents, circumstances: { reopened: 1, noneInvited: true } })
  for (const language of languages) {
    const warnings = warningsAt(facts, votesOf(facts)[0], wordingIn(language))
    assert.equal(warnings.length, 4)
    for (const { lead } of warnings) assert.doesNotMatch(lead, /Ada|Jo|[{}]|^\p{Ll}/u)
  }
})

test('an annulled vote is noted at the decision that stands in its place, and at no other', () => {
  const facts = meeting('yyyyy')
  const [poll] = facts.polls
  const amendment = { id: 2, title: 'No cocks', kind: 'amendment', text: '', parent: 1 }
  const items = [...facts.items, amendment, { id: 3, title: 'Bonfires', kind: 'motion', text: '' }]
  const annulled = { by: 'Ada', reason: 'A slip' }
  const notesBeside = (other: object): string[] =>
    notesOf({ ...facts, items, polls: [poll, { ...poll, id: 2, question: 'Other', annulled, ...other }] })
  for (const other of [{}, { item: 2 }, { item: null, question: poll.question }])
    assert.deepEqual(notesBeside(other), ['Another vote on the same matter was annulled.'])
  for (const other of [{ item: 3 }, { item: null }, { annulled: { ...annulled, replacedBy: 1 } }])
    assert.deepEqual(notesBeside(other), [])
})

test('an annulled vote keeps the note that the meeting was opened again, and no other', () => {
  const poll = { annulled: { by: 'Ada', reason: 'Unwelcome' } }
  assert.deepEqual(notesOf(meeting('yyn', { ...proxies('Bo'), circumstances: { reopened: 1 } }, { poll })), [
    'The meeting was opened again after it had ended.',
  ])
  assert.deepEqual(notesOf(meeting('yyn', proxies('Bo'), { poll })), [])
})

test('an extension is noted at the decision only if officers could see the totals', () => {
  const incidents = [{ type: 'extended', by: 'Ada', from: at('21:00'), until: at('22:00'), at: at('20:05') }]
  assert.deepEqual(
    [true, false].map((showsTotals) =>
      notesOf(meeting('yyn', { long: { incidents, terms: { showsTotals } } })),
    ),
    [['The deadline was extended while officers could see the totals.'], []],
  )
})

test('a note has the reason that the officer gave', () => {
  const struck = {
    type: 'rightChanged',
    ...member('Jo'),
    by: 'Ada',
    isEntitled: false,
    reason: 'Unpaid',
    at: at('19:30'),
  }
  assert.match(
    notesOf(meeting('yyn', { incidents: [struck] }))[0],
    /from Jo\. The reason given was: “Unpaid”\.$/,
  )
})
