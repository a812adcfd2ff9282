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
  {
    file: 'test/association/mail/post.test.ts',
    before: String.raw`boat\?\n {4}Rejected\n {4}0 for, 2 against\n {4}No invitation.*Zoë.*Cy\..*exported or printed\.\n`,
    after: String.raw`No invitation.*Zoë.*Cy\..*exported or printed\.\n\nBuy a boat\?\n {4}Rejected\n {4}0 for, 2 against\n`,
    reason: 'Wording: a mail says once what holds for all its decisions.',
  },
  {
    file: 'test/association/api/once.test.ts',
    before: String.raw`#corrections">\s*<label for="text">`,
    after: String.raw`#corrections">(?:(?!<\/form>)[^])*<label for="text">`,
    reason: 'Markup: the page first asks what is corrected. The request is the same.',
  },
]
