import assert from 'node:assert/strict'
import { test } from 'node:test'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { usualTerms } from '../../long/data.ts'
import { textOf } from '../minutes/text.ts'
import { minutesTexts } from '../minutes/wording.ts'
import { printedMinutes } from './document.ts'
import { extractOf } from './extract.ts'

const { facts, ...sample } = minutesOf()
const t = minutesTexts('en')
const at = (time) => `2026-03-14T${time}:00+01:00`
const minutesWith = (changes) => ({ ...sample, notes: [], facts: { ...facts, ...changes } })
const print = (changes) => textOf(printedMinutes(minutesWith(changes), t, { isShort: true }), t)
const extract = (changes) =>
  extractOf(minutesWith(changes), { items: new Set([2]), persons: [], signer: null, checkAt: null }, t).file
    .extract.text

const [first] = facts.polls
const vote = (terms = {}, outcome = {}, poll = {}) => ({
  ...first,
  ...poll,
  decision: { ...first.decision, ...terms, outcome: { ...first.decision.outcome, ...outcome } },
})
const held = (...polls) => ({
  polls: polls.map((poll, n) => ({ ...poll, id: n + 1, item: n === 0 ? 2 : null })),
})
const hands = vote({ manner: 'hands' })
const declared = vote({ manner: 'declared' }, { declared: { result: 'rejected' } })
const manyDeclared = Array(4).fill(declared)
const assent = vote({ manner: 'assent' }, { assent: true })
const inAdvance = vote({ manner: 'hands' }, {}, { advance: { voters: [1, 2, 3], lapsed: [], replaced: [] } })
const confirmedBy = (name) => vote({}, {}, { hall: { voters: [], enteredBy: 'Ada', confirmedBy: name } })
const ofAll = vote({ majority: { ...first.decision.majority, base: 'entitled' } })
const twoThirds = facts.rules.majorities.statutes

function attended(numbers, poll = hands) {
  const census = { ...facts.opening, ...numbers }
  return { opening: census, ...held({ ...poll, decision: { ...poll.decision, census } }) }
}
const tooFew = attended({ present: 1, quorate: false })
const unneeded = { needed: 0, entitled: 140 }
const ruled = (rules) => ({ rules: { ...facts.rules, ...rules } })
const sent = (gaps = {}, stated = {}) => ({
  convened: { name: 'Ada', held: 'hall', sent: { ways: [{ first: '2026-02-20' }], ...gaps }, ...stated },
})
const byNewsletter = { invitedOn: '2026-02-09', invitedBy: 'newsletter' }
const stay = (came, went = null, more = {}) => ({
  came: at(came),
  went: went && at(went),
  via: null,
  hall: 'paper',
  ...more,
})
const eve = (...stays) => ({
  ...attended({}),
  opening: facts.opening,
  attendance: [...facts.attendance, { id: 5, name: 'Eve', isEntitled: true, stays }],
})
const steppedOut = eve(stay('19:00', '19:10'), stay('19:15'))
const proxy = (ids) => ({
  mandates: [{ ...facts.mandates[0], principal: 'Cleo', principalId: 8, holderId: 2, ...ids }],
})
const written = (met) => ({
  ...held(vote({}, { leastCast: { met, needed: 3, cast: 4 } })),
  long: {
    incidents: [],
    terms: usualTerms,
    text: '',
    ending: 'time',
    until: facts.opened,
    voted: { members: 4, onPaper: 0 },
  },
})

/** A sentence, a meeting of which it is true, and meetings of which it would be false or unknown. */
const sentences: [string, object, Record<string, object>][] = [
  ['Ada (chair)', {}, { 'another chaired': { chairs: ['Ben'] } }],
  [
    'Dan, Eve.',
    eve(stay('19:00')),
    {
      'she was checked in by mistake': eve(stay('19:00', '19:05', { undone: { by: 'Ada' } })),
      'she came late': eve(stay('19:30')),
      'she left early': eve(stay('19:00', '19:05')),
    },
  ],
  [
    'Not present for this: Eve.',
    steppedOut,
    {
      'she was back in time': eve(stay('19:00', '19:05'), stay('19:10')),
      'only her phone slept': eve(stay('19:00', '19:10', { hall: undefined }), stay('19:15')),
      'she went on online': eve(
        stay('19:00', '19:10'),
        stay('19:09', null, { hall: undefined }),
        stay('19:15'),
      ),
    },
  ],
  [
    'Represented: Cleo (by Ben).',
    proxy({}),
    {
      'only the holder’s namesake came': proxy({ holderId: 9 }),
      'she came herself': proxy({ principalId: 3 }),
    },
  ],
  ['This was the second call', ruled({ call: 2 }), { 'it was the first': {} }],
  [
    'that of 1 March 2026 had no quorum',
    ruled({ call: 2, firstCallDate: '2026-03-01' }),
    { 'a first call has the date in its rules': ruled({ firstCallDate: '2026-03-01' }) },
  ],
  [
    'Notice was given on 20 February 2026. The chair',
    sent(),
    {
      'it was given elsewhere': sent({}, byNewsletter),
      'some were not reached': sent({ unreached: 2 }),
      'some got it late': sent({ late: 2 }),
      'some got an older agenda': sent({ outdated: 2 }),
    },
  ],
  ['Notice was given, as the chair stated', sent({}, byNewsletter), { 'Plenum sent it': sent() }],
  ['duly convened', sent(), { 'the chair did not say so': {} }],
  ['there was a quorum', {}, { 'too few came': tooFew, 'none was needed': attended(unneeded) }],
  ['there was no quorum', tooFew, { 'enough came later': { opening: tooFew.opening } }],
  [
    'reached only after the opening',
    { opening: tooFew.opening },
    { 'it never was': tooFew, 'it was there from the start': {} },
  ],
  [
    'Of 140 voting members, 4 were present',
    attended(unneeded),
    { 'nobody was counted': attended(unneeded, declared) },
  ],
  [
    '4 were present and 1 represented, and 3 had voted in advance',
    attended({ advance: 3, entitled: 9 }),
    { 'nobody had': {} },
  ],
  [
    'had a quorum, however many attended',
    { ...attended(unneeded), ...ruled({ preset: 'de' }) },
    {
      'the rules ask for one': ruled({ preset: 'de' }),
      'one motion needed its own': {
        ...tooFew,
        opening: attended(unneeded).opening,
        ...ruled({ preset: 'de' }),
      },
    },
  ],
  [
    'That count included one person',
    eve(stay('19:00', '19:12', { undone: { by: 'Ada' } })),
    { 'the mistake came after it': eve(stay('19:12', '19:13', { undone: { by: 'Ada' } })) },
  ],
  [
    'They held 700 of',
    attended({ shares: { present: '600', represented: '100', entitled: '900' } }),
    { 'heads count': {} },
  ],
  ['for selected members', { circumstances: { unselected: 4 } }, { 'it was for all': {} }],
  ['That was a quorum', written(true), { 'too few voted': written(false) }],
  [
    'Votes were by show of hands.',
    held(hands),
    {
      'most were cast in advance': held(inAdvance),
      'one was secret': held(hands, vote({ mode: 'secret' })),
      'one was online': held(hands, first),
      'all were declared': held(declared),
    },
  ],
  ['or cast in advance', held(inAdvance), { 'none was': held(hands) }],
  ['Votes were open, and cast electronically.', {}, { 'the hall voted too': held(confirmedBy('Ben')) }],
  [
    'a count in the hall alone',
    { ...held(confirmedBy('Ada')), offices: [{ name: 'Ben', role: 'teller', from: facts.opened, to: null }] },
    { 'another confirmed it': held(confirmedBy('Ben')) },
  ],
  [
    'Outcomes without figures were declared by the chair.',
    held(...manyDeclared, hands),
    {
      'one passed without objection': held(...manyDeclared, assent),
      'all did': held(...Array(4).fill(assent)),
    },
  ],
  [
    'A motion needed more than half of all',
    held(ofAll),
    {
      'one needed two thirds': held(ofAll, vote({ majority: twoThirds })),
      'one needed more yes than no': held(ofAll, first),
    },
  ],
]

for (const [sentence, meeting, others] of sentences)
  for (const [reason, other] of Object.entries(others))
    test(`“${sentence}” is not said if ${reason}`, () => {
      assert.ok(print(meeting).includes(sentence), print(meeting))
      assert.ok(!print(other).includes(sentence), print(other))
    })

test('declared outcomes have no mark of their own, but keep the chair’s words and an unusual majority', () => {
  const worded = vote({ manner: 'declared' }, { declared: { result: 'carried', words: 'unanimously' } })
  const weighty = vote({ manner: 'declared', majority: twoThirds }, { declared: { result: 'carried' } })
  const printed = print(held(...manyDeclared, worded, weighty))
  assert.equal(printed.match(/declared/gi).length, 1)
  assert.match(printed, /Unanimously.*Two thirds were needed/s)
})

test('minutes print a word or two of the chair’s plainly, and quote what could pass for a count', () => {
  const printedWith = (words) => {
    const worded = vote({ manner: 'declared' }, { declared: { result: 'carried', words } })
    return print(held(...manyDeclared, worded))
  }
  assert.match(printedWith('unanimously'), /were declared by the chair.*\n +Unanimously\n/s)
  for (const words of ['12 for', 'twelve for, none against'])
    assert.ok(printedWith(words).includes(`In the chair’s words: “${words}”`))
})

test('a declared election does not repeat its list of nominees', () => {
  const terms = { manner: 'declared', kind: 'choice', roles: null }
  const election = vote(terms, { declared: { result: 'elected', winners: [0] } }, { answers: ['Bo', 'Cy'] })
  const printedWith = (...names) => {
    const acts = names.map((name) => ({ type: 'nominated', by: 'Ada', name, proposer: 'Ben' }))
    return print({ ...held(election), items: [{ ...facts.items[1], kind: 'election', acts }] })
  }
  assert.doesNotMatch(printedWith('Cy', 'Bo'), /Put forward/)
  assert.match(printedWith('Cy', 'Bo', 'Di'), /Put forward: Bo and Cy/)
  assert.match(printedWith(), /Put forward: Bo and Cy/)
})

test('minutes that were typed up follow the agenda, and others the order of the evening', () => {
  const orderOf = (changes) => print({ taken: [2, 1], ...changes }).match(/^[12](?= [A-Z])/gm)
  const typedUp = { by: 'Ada' }
  assert.deepEqual(orderOf({ typedUp }), ['1', '2'])
  assert.deepEqual(orderOf({}), ['2', '1'])
})

test('minutes say how many voted for several seats', () => {
  const terms = { kind: 'election', roles: null, majority: null, election: { method: 'limited', seats: 2 } }
  const election = { elected: [0, 1], counts: [], stoodDown: [], drawn: [], runOff: [] }
  const poll = vote(terms, { electors: 9, notVoted: 2, election }, { answers: ['Bo', 'Cy', 'Di'] })
  assert.match(print(held(poll)), /7 took part, with up to 2 votes each\./)
})

test('an extract gives the attendance if more than a few officers are listed', () => {
  const extractWith = (present) => extract(attended({ ...unneeded, present }, declared))
  assert.match(extractWith(9), /Of 140 voting members, 9 were present/)
  assert.doesNotMatch(extractWith(3), /Of 140/)
})

test('an extract says that the meeting could decide, and counts who had stepped out', () => {
  assert.match(extract(attended(unneeded)), /had a quorum, however many attended/)
  assert.match(extract(steppedOut), /One member had stepped out/)
  assert.doesNotMatch(extract(steppedOut), /Eve/)
})

test('a quorum that counts no proxies is stated without them', () => {
  const meeting = attended({ entitled: 60, present: 16, represented: 2, presentAlone: true })
  assert.match(print(meeting), /With 16 of 60 there was a quorum/)
})

test('a count of no postal ballots is told as that', () => {
  const acts = [{ kind: 'papersCounted', by: 'Ada', confirmedBy: 'Ada', count: 0, toldAt: [first.id] }]
  assert.match(extract({ acts }), /Ada recorded that there were no postal ballots to count/)
})
