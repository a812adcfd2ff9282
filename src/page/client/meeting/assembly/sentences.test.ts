import assert from 'node:assert/strict'
import { test } from 'node:test'
import { presets } from '../../../../meeting/assembly/presets.ts'
import type { Majority, Outcome, Rules } from './protocol.ts'
import { explain, outcomeSentence, ruleSentence, secondCallWarning } from './sentences.ts'
import { assemblyTextsFor } from './texts/texts.ts'

const usual: Majority = { base: 'cast', need: [1, 2], atLeast: false, tie: 'chair' }
const statutes: Majority = { base: 'decided', need: [2, 3], atLeast: true, tie: 'fails' }
const motion = { kind: 'motion', answers: ['Yes', 'No', 'Abstain'], roles: ['yes', 'no', 'abstain'] } as const
const choice = { kind: 'choice', answers: ['Tea', 'Coffee', 'Juice'], roles: null } as const
const outcome = (changed: Partial<Outcome>): Outcome => ({
  ...{ carried: true, tied: false, tally: [29, 2, 3], yes: 29, no: 2, abstain: 3, blank: 0 },
  ...{ notVoted: 7, electors: 41, base: 'decided', of: 31, need: [1, 2], atLeast: false, needed: 16 },
  ...{ winner: null, tiebreak: null, minimum: null },
  ...changed,
})
const in4 = (say: (texts: ReturnType<typeof assemblyTextsFor>) => string): string[] =>
  ['en', 'de', 'fr', 'sv'].map((language) => say(assemblyTextsFor([language])).replaceAll(/\s/g, ' '))

test('a rule is stated in plain words before anybody votes', () => {
  const roles = [...motion.roles]
  assert.deepEqual(
    in4((texts) => ruleSentence({ ...motion, roles, majority: usual }, texts)),
    [
      '“Yes” needs more than half of all votes, abstentions included. In a tie, the chair decides.',
      '„Yes“ braucht mehr als die Hälfte aller Stimmen samt Enthaltungen. Bei Gleichstand entscheidet die Leitung.',
      '« Yes » l’emporte avec plus de la moitié de toutes les voix, abstentions comprises. En cas d’égalité, la présidence décide.',
      '”Yes” kräver mer än hälften av alla röster, nedlagda medräknade. Vid lika röstetal avgör ordföranden.',
    ],
  )
  const [en] = in4((texts) => ruleSentence({ ...motion, roles, majority: statutes }, texts))
  assert.equal(en, '“Yes” needs at least two thirds of the yes and no votes.')
  const minimum = { ...statutes, minimum: { need: [1, 4] as [number, number], atLeast: true } }
  const [both] = in4((texts) => ruleSentence({ ...motion, roles, majority: minimum }, texts))
  assert.match(both ?? '', /\. It also needs at least a quarter of all members entitled to vote\.$/)
  const [most, half] = [null, usual].map((majority) =>
    ruleSentence({ ...choice, majority }, assemblyTextsFor(['en'])),
  )
  assert.equal(most, 'The answer with the most votes wins.')
  assert.equal(half, 'An answer needs more than half of all votes.')
})

test('a result shows its arithmetic, and its percentage is truncated', () => {
  const said = (changed: Partial<Outcome>, asked: typeof motion | typeof choice = motion): string[] =>
    in4((texts) => outcomeSentence({ ...asked, majority: usual }, outcome(changed), texts))
  assert.deepEqual(said({}), [
    'Carried: 29 of 31 yes and no votes (93.5%); 16 were needed.',
    'Angenommen: 29 von 31 Ja- und Nein-Stimmen (93,5 %); 16 waren nötig.',
    'Adopté: 29 sur 31 voix pour et contre (93,5 %); il en fallait 16.',
    'Bifallet: 29 av 31 ja- och nejröster (93,5 %); 16 krävdes.',
  ])
  const [lost] = said({ carried: false, yes: 20, of: 30, needed: 21 })
  assert.equal(lost, 'Not carried: 20 of 30 yes and no votes (66.6%); 21 were needed.')
  assert.deepEqual(said({ carried: false, minimum: { needed: 63, met: false } }), [
    'Not carried: 29 of 31 yes and no votes (93.5%); 16 were needed, and 63 of all members entitled to vote.',
    'Nicht angenommen: 29 von 31 Ja- und Nein-Stimmen (93,5 %); 16 waren nötig, und 63 von allen stimmberechtigten Mitgliedern.',
    'Rejeté: 29 sur 31 voix pour et contre (93,5 %); il en fallait 16, et 63 parmi tous les membres ayant droit de vote.',
    'Avslaget: 29 av 31 ja- och nejröster (93,5 %); 16 krävdes, och 63 av alla röstberättigade medlemmar.',
  ])
  const tie = { carried: null, tied: true, yes: 15, no: 15, of: 30 }
  assert.equal(said(tie)[0], 'Tied: 15 yes and 15 no. The chair decides.')
  const decided = { ...tie, carried: true, tiebreak: { answer: 0, by: 'chair', name: 'Åsa' } as const }
  assert.equal(said(decided)[0], 'Carried. Åsa decided the tie: Yes.')
  assert.equal(said({ carried: false, yes: 0, of: 0 })[0], 'Not carried: nobody voted yes or no.')
  const most = { tally: [9, 9, 2], yes: 9, no: 11, of: 20, needed: 11, base: 'cast' } as const
  assert.equal(
    said({ ...most, tally: [9, 9, 2], carried: false }, choice)[0],
    'No answer has the majority. Most votes for “Tea” and “Coffee”: 9 of 20 votes (45%); 11 were needed.',
  )
  assert.equal(
    said({ tally: [12, 6, 2], yes: 12, no: 8, of: 20, base: null, winner: 0 }, choice)[0],
    '“Tea” wins: 12 of 20 votes (60%).',
  )
})

test('rules are explained before they are used', () => {
  const rules: Rules = {
    ...{ version: 1, preset: null, source: '', call: 1, firstCall: null, secondCall: null },
    quorum: { at: 'opening', need: [15, 100], atLeast: true, represented: true },
    mandates: { allowed: true, perHolder: 2, until: 'end', presence: 'suspends' },
    latecomersVote: true,
    majorities: { ordinary: usual },
  }
  assert.deepEqual(explain(rules, assemblyTextsFor(['en'])), [
    'At least 15% of the members must be here or represented at the opening.',
    'A question needs more than half of all votes, abstentions included.',
    'A member may vote for 2 others.',
    'Who comes late may vote.',
  ])
  const [second] = explain({ ...rules, call: 2 }, assemblyTextsFor(['de']))
  assert.equal(second, 'Dies ist die zweite Einberufung: Sie ist immer beschlussfähig.')
})

test('a second call outside its date range gets a warning; the first and last days are in range', () => {
  const rules: Rules = { ...presets.pgeu, call: 2, firstCallDate: '2026-03-01' }
  const warns = (date: string): boolean => secondCallWarning(rules, date, assemblyTextsFor(['en'])) !== null
  assert.deepEqual(['2026-03-07', '2026-03-08', '2026-03-31', '2026-04-01'].map(warns), [
    true,
    false,
    false,
    true,
  ])
})
