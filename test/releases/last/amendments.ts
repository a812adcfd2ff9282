import type { Amendment } from './amend.ts'

/** Where today's program differs on purpose from what the last release's tests expect. */
export const amendments: readonly Amendment[] = [
  {
    file: 'package.json',
    before: '"version": "0.4.0"',
    after: '"version": "0.5.0"',
    reason: 'The version.',
  },
  {
    file: 'test/association/organisers.test.ts',
    before: '/Added: Lou/',
    after: '/Lou was added/',
    reason: 'A mail tells a change in a sentence. The field `lines` of the log is as it was.',
  },
  {
    file: 'test/association/sign-in-github.test.ts',
    before: 'Sign-in account: cy → hers',
    after: '“Sign-in account” was changed from “cy” to “hers”',
    reason: "A member's own page does so too.",
  },
  {
    file: 'test/association/erase.test.ts',
    before: "'activity_change',",
    after: '',
    reason: "Corrected: the log keeps none of an erased meeting's values.",
  },
  {
    file: 'test/association/freed-seats.test.ts',
    before: "assert.deepEqual(await passOver(vote, 'Fay'), [['Hal'], []])",
    after: `assert.deepEqual(await passOver(vote, 'Fay'), [['Gus'], []])
      assert.deepEqual(await passOver(vote, 'Gus'), [['Hal'], []])`,
    reason: 'Corrected: the list of members does not choose a successor.',
  },
  {
    file: 'test/association/freed-seats.test.ts',
    before: "await leave(ivo, 'Ivo')\n  assert.deepEqual(await passOver(vote, 'Ann'), [['Cy'], []])",
    after: `await leave(ivo, 'Ivo')
      assert.deepEqual(await passOver(vote, 'Ann'), [['Ivo'], []])
      await club.db.sql\`update plenum.long_incident set incident = incident || '{"successors": ["Cy"], "unavailable": ["Ivo"]}'
        where meeting_id = \${vote.id} and incident ->> 'type' = 'passedOver'\``,
    reason: 'Corrected likewise. The rest of the test gets the incident as the release stored it.',
  },
]
