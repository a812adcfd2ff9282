import type { Amendment } from './amend.ts'

/** Where today's program differs on purpose from what the last release's tests expect. */
export const amendments: readonly Amendment[] = [
  {
    file: 'package.json',
    before: '"version": "0.6.0"',
    after: '"version": "0.7.0"',
    reason: 'The version.',
  },
  {
    file: 'test/meeting/parts/agenda.test.ts',
    before: "state: 'planned', amended: true }",
    after: "state: 'planned', amended: true, unconfirmed: [3] }",
    reason: 'An added field.',
  },
]
