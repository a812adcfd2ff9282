import type { Amendment } from './amend.ts'

/** Where today's program differs on purpose from what the last release's tests expect. */
export const amendments: readonly Amendment[] = [
  {
    file: 'package.json',
    before: '"version": "0.8.0"',
    after: '"version": "0.9.0"',
    reason: 'The version.',
  },
]
