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
  {
    file: 'test/meeting/store/sent/announced.test.ts',
    before: "under: '3' }",
    after: "under: '3', within: 'item' }",
    reason: 'An added field.',
  },
  {
    file: 'test/meeting/store/sent/announced.test.ts',
    before: '/Not announced|',
    after: '/Not announced|Added in the meeting|',
    reason: 'Wording: the remark names the item under which a decision was added.',
  },
  {
    file: 'test/meeting/documents/sub-items.test.ts',
    before: '(?:Not announced|',
    after: '(?:Not announced|added under item 1\\)|',
    reason: 'Wording: the remark names the item under which a decision was added.',
  },
  {
    file: 'test/meeting/documents/short-minutes.test.ts',
    before: 'Rents [removed: change][added: fall].',
    after: 'Replace “change” by “fall”.',
    reason: 'Wording: the short minutes tell an amendment in words.',
  },
  {
    file: 'test/meeting/acts/slips.test.ts',
    before: 'recorded you as present',
    after: 'listed as present',
    reason: 'Wording: a plainer sentence in the mail.',
  },
  {
    file: 'test/meeting/store/sent/officers-acts.test.ts',
    before: 'recorded you as present',
    after: 'listed as present',
    reason: 'Wording: a plainer sentence in the mail.',
  },
]
