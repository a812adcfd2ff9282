import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { type Language, completeLanguages } from '../../../texts/languages.ts'
import { usualTerms } from '../../long/data.ts'
import { currentEdition } from '../../minutes/facts.ts'
import { textOf } from '../minutes/text.ts'
import { minutesTexts } from '../minutes/wording.ts'
import { printedMinutes } from './document.ts'

const { facts, ...minutes } = minutesOf()

function print(changes: object, language: Language = 'en'): string {
  const t = minutesTexts(language)
  return textOf(
    printedMinutes({ ...minutes, facts: { ...facts, edition: currentEdition, ...changes } }, t, {
      isShort: true,
    }),
    t,
  )
}

test('the short minutes have the expected text in each language', async () => {
  for (const language of completeLanguages)
    assert.equal(
      print({}, language),
      await readFile(new URL(`golden/${language}.txt`, import.meta.url), 'utf8'),
    )
})

test('French co-owners’ minutes name those who voted against or abstained, and no others do', () => {
  const named = /^ {2}No: Cleo\n {2}Abstain: Dan \(by Ben\)$/m
  assert.match(print({ rules: { ...facts.rules, preset: 'fr-copro' } }), named)
  assert.doesNotMatch(print({}), named)
})

test('a quorum that came after the opening is told as such, and a vote without one says so', () => {
  const opening = { ...facts.opening, present: 1, quorate: false }
  assert.match(print({ opening }), /With 5 of 5 there was a quorum\. It was reached only after the opening\./)
  const polls = facts.polls.map((poll) => ({ ...poll, decision: { ...poll.decision, census: opening } }))
  assert.match(
    print({ opening, polls }),
    /With 2 of 5 there was no quorum\..*There was no quorum at this vote\./s,
  )
})

test('a member is represented only if the holder came, and stood in for them', () => {
  const proxy = (principal: string, holder: string) => ({ ...facts.mandates[0], principal, holder })
  const mandates = [proxy('Dan', 'Ben'), proxy('Fay', 'Gus'), proxy('Ada', 'Ben')]
  assert.match(print({ mandates }), /^Represented: Dan \(by Ben\)\.$/m)
})

test('a cancelled vote stays in the minutes', () => {
  const [first] = facts.polls
  const cancelled = (mode) =>
    print({ polls: [{ ...first, ending: 'aborted', decision: { ...first.decision, mode, outcome: null } }] })
  assert.match(cancelled('hidden'), /A vote on “Accept the accounts\?” was cancelled\./)
  assert.match(cancelled('named'), /!! A vote on this matter was stopped/)
})

test('whoever chaired for a moment does not replace the chair', () => {
  const offices = [
    { name: 'Ben', role: 'chair', from: '2026-03-14T19:05:00+01:00', to: '2026-03-14T19:06:00+01:00' },
  ]
  assert.match(print({ offices }), /\nChair: Ada, Ben \(19:05–19:06\)/)
})

test('a note that stands at every decision for one reason is printed once', () => {
  const printed = print({ circumstances: { noneInvited: true } })
  assert.equal(printed.match(/No invitation to this meeting/g).length, 1)
  assert.match(printed, /No invitation to this meeting.*1 Report of the board/s)
})

test('an invitation from elsewhere is minuted as the chair’s statement, in place of the note', () => {
  const convened = { name: 'Ada', held: 'hall', invitedOn: '2026-02-09', invitedBy: 'newsletter' }
  const printed = print({ circumstances: { noneInvited: true }, convened })
  assert.match(printed, /Notice was given, as the chair stated: 9 February 2026, newsletter\./)
  assert.doesNotMatch(printed, /No invitation/)
})

test('a majority of all members is said once, and again where it has overruled more yes than no', () => {
  const [first] = facts.polls
  const majority = { ...first.decision.majority, base: 'entitled' }
  const putWith = (carried) => ({
    ...first,
    decision: { ...first.decision, majority, outcome: { ...first.decision.outcome, carried } },
  })
  const needs = /more than half of all members on the voting list/g
  assert.equal(print({ polls: [putWith(true)] }).match(needs).length, 1)
  assert.match(
    print({ polls: [putWith(false)] }),
    /Rejected: .*\n {2}2 for, 1 against.*\n {2}Needed: more than half of all/,
  )
})

const longVote = (incidents: object[]) => ({
  ...{ incidents, terms: usualTerms, text: '', ending: 'time', until: facts.opened },
  voted: { members: 5, onPaper: 0 },
})

test('the head of a long vote says who moved its deadline', () => {
  const [from, until] = ['15', '22'].map((day) => `2026-03-${day}T19:00:00+01:00`)
  const long = longVote([{ type: 'extended', by: 'Ada', from, until, at: facts.opened }])
  assert.match(print({ long }), /voted\. Ada moved the deadline from 15\sMarch.* to 22\sMarch/)
})

test('a supplement follows the items, and so does not point below', () => {
  const t = minutesTexts('en')
  const notes = [{ kind: 'supplement', name: 'Ada', text: '', added: facts.opened, incident: {} }]
  const printed = textOf(printedMinutes({ ...minutes, facts, notes }, t, { isShort: true }), t)
  assert.match(printed, /A supplement by Ada .* and is included in these minutes\./)
})

test('votes in advance that a check-in has cancelled are counted at a decision that they could have changed', () => {
  const [first] = facts.polls
  const printWith = (outcome: object, manner?: string): string => {
    const decision = { ...first.decision, manner, outcome: { ...first.decision.outcome, ...outcome } }
    return print({ polls: [{ ...first, decision, advance: { voters: [], lapsed: [], replaced: [4, 5] } }] })
  }
  const said = /Votes in advance that were replaced in the meeting: 2\./
  assert.match(printWith({}, 'hands'), said)
  assert.doesNotMatch(printWith({ yes: 20, tally: [20, 1, 1], of: 21, cast: 22 }, 'hands'), said)
  assert.doesNotMatch(printWith({}), said)
})

test('the head says if a count was abandoned by people who knew the postal totals', () => {
  const after = (...types: string[]): string =>
    print({
      long: longVote(
        types.map((type) => ({ type, by: 'Ada', reason: 'Lost', version: 1, at: facts.opened })),
      ),
    })
  assert.match(after('postEntered', 'abandoned'), /knew the totals/)
  for (const type of ['postEntered', 'abandoned']) assert.doesNotMatch(after(type), /knew the totals/)
})

test('answers that have commas are kept apart', () => {
  const polls = [{ ...facts.polls[2], answers: ['Paris, Texas', 'Oslo'] }]
  assert.match(print({ polls }), /Oslo 3; Paris, Texas 1; 1 did not vote/)
})

test('French co-owners’ minutes name with their shares all who did not say yes to a candidate, also under adapted rules', () => {
  const [first] = facts.polls
  const marks = [
    [1, 1],
    [-1, 1],
    [1, 0],
    [0, 0],
  ]
  const electors = facts.attendance.map(({ id, name }) => ({ id, name, holder: null, weight: `${id}00` }))
  const poll = {
    ...first,
    electors,
    answers: ['Pia', 'Quin'],
    votes: electors.map(({ id, name }, n) => ({ id, name, answer: marks[n], by: null })),
    decision: { ...first.decision, roles: null, election: { method: 'each', seats: 2 } },
  }
  for (const rules of [{ preset: 'fr-copro' }, { advance: { form: 'fr-copro' } }]) {
    const printed = print({ polls: [poll], rules: { ...facts.rules, ...rules } })
    assert.match(printed, /Against Pia: Ben \[200\]\s+Abstained on Quin: Cleo \[300\]\s+Blank.*: Dan \[400\]/)
    assert.doesNotMatch(printed, /Ada \[/)
  }
})

test('each motion of a vote en bloc has its outcome beneath it', () => {
  const [first] = facts.polls
  const heading = { ...facts.items[0], text: '' }
  const motions = ['Oars', 'Sails'].map((title, n) => ({
    ...facts.items[1],
    id: 11 + n,
    parent: heading.id,
    label: `1.${n + 1}`,
    title,
    text: `${title} are bought.`,
    moved: null,
    mover: 'Ben',
  }))
  function outcomesAfter(changes: object): string[] {
    const decision = { ...first.decision, purpose: 'motion', items: [11, 12], ...changes }
    const polls = [{ ...first, item: heading.id, standing: undefined, decision }]
    const printed = print({ items: [heading, ...motions], polls })
    return Array.from(printed.matchAll(/Moved by Ben\.\n(?:.+\n)*?(.+) en bloc/g), ([, outcome]) => outcome)
  }
  const { outcome, census } = first.decision
  assert.deepEqual(outcomesAfter({}), ['Carried', 'Carried'])
  assert.deepEqual(outcomesAfter({ outcome: { ...outcome, carried: false } }), ['Not carried', 'Not carried'])
  assert.deepEqual(outcomesAfter({ census: { ...census, quorate: false } }), ['Put', 'Put'])
})
