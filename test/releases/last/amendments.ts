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
    file: 'test/association/erase.test.ts',
    before: "'activity_change',",
    after: '',
    reason: "Corrected: the log keeps none of an erased meeting's values.",
  },
]
