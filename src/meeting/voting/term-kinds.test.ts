import assert from 'node:assert/strict'
import { test } from 'node:test'
import { testRows } from '../../../test/support/rows.ts'
import minutesTexts from '../../texts/en/minutes.json' with { type: 'json' }
import { conflictsIn, kindOfTerm, termNames, termsAbout } from './term-kinds.ts'
import { sayTerm } from './term-words.ts'

/** The keys of what the form, the ballot, the mail, all of them and the minutes say of the first of these terms. */
function keysOf(terms) {
  const { form, ballot, mail, shared, minutes } = kindOfTerm(Object.keys(terms)[0])
  return [form, ballot, mail, shared, minutes?.text]
    .flatMap((sentence) => sayTerm(terms, Object.keys(terms)[0], sentence, (key) => key))
    .join(' ')
}

testRows('every reader is told the term that holds, and not its opposite', keysOf, [
  [{ isFinal: true }, 'said.final terms.final final long.final'],
  [{ isFinal: false }, 'said.changeable terms.changeable changeable long.changeable'],
  [{ endsWhenDecided: true }, 'said.endsWhenDecided terms.decided endsEarly long.endsEarly'],
  [{ endsWhenDecided: false }, 'long.endsOnTime'],
  [{ endsWhenDecided: false, endsWhenAllVoted: true }, ''],
  [{ endsWhenAllVoted: true }, 'said.endsWhenAllVoted terms.allVoted endsWithAll long.endsWithAll'],
  [{ names: 'secret' }, 'said.secret terms.secret secret long.names.secret'],
  [{ names: 'shown' }, 'said.shown terms.shown long.names.shown'],
  [{ byPost: true }, 'said.byPost terms.byPost byPost long.byPost'],
  [{ leastBallots: 3 }, 'said.leastBallots terms.leastBallots'],
  [{ leastBallots: 3, byPost: true }, 'said.leastOnline terms.leastOnline'],
  [{ showsTotals: true }, 'said.showsTotals terms.running long.showsTotals'],
  [{ showsTotals: false }, 'long.hidesTotals'],
  [{ needsProposer: true }, 'rule.proposer'],
  [{ needsProposer: true, seconders: 1 }, ''],
  [{ seconders: 1, needsProposer: true }, 'rule.backers'],
  [{ seconders: 1 }, 'rule.seconders'],
  [{ seconders: 0 }, ''],
])

testRows(
  'a term that others rule out is refused or dropped',
  (terms) => conflictsIn(terms).map(({ answer }) => answer),
  [
    [
      { names: 'secret', isFinal: true, endsWhenDecided: true, showsTotals: true },
      [{ refusal: 'secretEndsEarly' }, { refusal: 'secretShowsTotals' }],
    ],
    [{ endsWhenAllVoted: true, isFinal: true }, []],
    ...[{ isFinal: false }, { endsWhenDecided: true }, { names: 'secret' }].map((more) => [
      { endsWhenAllVoted: true, isFinal: true, ...more },
      ['dropped'],
    ]),
    [{ byPost: true, sharesMayTell: true }, ['dropped', 'ignored']],
    [{ byPost: true, leastBallots: 3, names: 'secret' }, []],
    [{ sharesMayTell: true, names: 'totals' }, []],
  ],
)

testRows('each topic has its terms', termsAbout, [
  ['end', ['endsWhenDecided', 'endsWhenAllVoted']],
  ['eligibility', ['memberDays', 'standingDays', 'standingGroup']],
  ['nominations', ['needsProposer', 'seconders', 'acceptDays', 'hidesStatements']],
])

test('each term in the minutes has a label there', () => {
  for (const { label } of termNames.flatMap((name) => kindOfTerm(name).minutes ?? []))
    assert.ok(label in minutesTexts, label)
})
