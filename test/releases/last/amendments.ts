import type { Amendment } from './amend.ts'

const ordinary = 'test/meeting/documents/ordinary'

const withoutBareHeading = (name: string, before: string, after: string): Amendment => ({
  file: `${ordinary}/${name}.txt`,
  before,
  after,
  reason: 'In new minutes, decisions under one item stand side by side, and no heading is a bare number.',
})

const mailAboutLeaver = (name: string, before: string, after: string): Amendment => ({
  file: `test/meeting/store/sent/${name}.test.ts`,
  before,
  after,
  reason: 'The mail about a member who has left is worded so that a bereaved family can read it.',
})

/** An empty line and an underlined heading, as the text of the minutes has them. */
const heading = (text: string): string => `\n${text}\n${'.'.repeat(text.length)}\n`

const shed = 'Resolved: If the council pays its grant, we build a shed.\n  8 for, 1 against'
const loan = 'Rejected: If the council pays its grant, we borrow £2,000.\n  3 for, 6 against'
const divided = '(divided from motion 1)'
const quotes = 'Resolved: To ask for three quotes.\n'
const kettle = '\n2 Any other business\n--------------------\nResolved: To buy a kettle.\n'
const added = '(added under item 1)'
const thanks = 'Resolved: To thank the caterers.\n'
const unsent = '(not on the agenda that was sent)'

/** Where today's program differs on purpose from what the last release's tests expect. */
export const amendments: readonly Amendment[] = [
  {
    file: 'package.json',
    before: '"version": "0.7.0"',
    after: '"version": "0.8.0"',
    reason: 'The version.',
  },
  withoutBareHeading(
    'division',
    `${heading(`1.1 ${divided}`)}${shed}\n${heading(`1.2 ${divided}`)}${loan}`,
    `${shed} ${divided}\n${loan} ${divided}`,
  ),
  withoutBareHeading('division', `${heading(`1.1 ${divided}`)}${shed}`, `${shed} ${divided}`),
  withoutBareHeading(
    'further-decisions',
    `${heading(`1.1 ${added}`)}${quotes}${kettle}${heading('2.1')}`,
    `${quotes}  ${added}\n${kettle}`,
  ),
  withoutBareHeading('further-decisions', `${heading(`1.1 ${added}`)}${quotes}`, `${quotes}  ${added}\n`),
  withoutBareHeading('further-decisions', `${heading(`2.1 ${unsent}`)}${thanks}`, `${thanks}  ${unsent}\n`),
  {
    file: `${ordinary}/proxies.txt`,
    before: '9 of 9 voting members took part.',
    after: 'Of 9 voting members, 7 were present and 2 represented.',
    reason: 'New minutes count the represented apart.',
  },
  ...['offices', 'pasted-motion'].map((name) => ({
    file: `${ordinary}/${name}.txt`,
    before: 'Teller: Olga.',
    after: 'The counts were entered by Olga.',
    reason: 'New minutes call nobody a teller who has only typed the counts.',
  })),
  {
    file: 'test/meeting/documents/short-minutes.test.ts',
    before: '4 Bonfires Postponed',
    after: '4 Bonfires Postponed to the next meeting',
    reason: 'New minutes say to when an item was postponed.',
  },
  {
    file: 'test/association/invitations/convening.test.ts',
    before: 'So nehmen Sie teil, auf einer Seite',
    after: 'Kurzanleitung zur Teilnahme',
    reason: 'The German name of the members’ guide was revised.',
  },
  mailAboutLeaver(
    'sent',
    String.raw`Di lost the vote \(listed as having left\)`,
    'the end of Di’s membership, and of the right to vote',
  ),
  mailAboutLeaver('unseen-changes', '^ed@.*listed as having left', '^ed@.*the end of Ed’s membership'),
  mailAboutLeaver('touched-votes', '/shortly before/', '/shortly before|records the end of/'),
  mailAboutLeaver('touched-votes', '(?=.*right to vote was ended)', '(?=.*records the end of)'),
  mailAboutLeaver('touched-votes', '(?=@.*right to vote was ended)', '(?=@.*records the end of)'),
  {
    file: 'test/meeting/store/sent/announced.test.ts',
    before: 'assert.deepEqual([told, notes], [[], []])\n    assert.doesNotMatch(short + text',
    after: `assert.deepEqual([told, notes], [[], name === 'side questions' ? ['A break?: Added in the meeting'] : []])
    assert.doesNotMatch(short + text`,
    reason: 'In new minutes, a side question names the item under which it was added.',
  },
]
