import type { Amendment } from './amend.ts'

const withoutSecondHeading = (name: string, heading: string, decision: string): Amendment => ({
  file: `test/meeting/documents/ordinary/${name}.txt`,
  before: `\n${heading}\n    ${decision}`,
  after: `\n    ${decision}`,
  reason: "The mail of the decisions gives an item's heading once.",
})

const subjectOfNotice = (file: string, subject: string, rest: string): Amendment => ({
  file: `test/${file}.test.ts`,
  before: `Notice about the vote${rest}`,
  after: subject + rest,
  reason: "A mail's subject says what happened.",
})

const amendedHeading = (before: string, after: string): Amendment => ({
  file: 'test/meeting/documents/minutes-extract.test.ts',
  before,
  after,
  reason: "In new minutes, the chair's question heads an amended motion.",
})

const question = String.raw`Is the motion adopted\? \(on the agenda: Annual fee\)`
const lateOpening = 'The vote did not open on time'

/** Where today's program differs on purpose from what the last release's tests expect. */
export const amendments: readonly Amendment[] = [
  {
    file: 'package.json',
    before: '"version": "0.8.0"',
    after: '"version": "0.9.0"',
    reason: 'The version.',
  },
  withoutSecondHeading('division', 'Shed', 'Rejected: If the council'),
  withoutSecondHeading('further-decisions', 'Roof', 'Resolved: To ask for three quotes.'),
  withoutSecondHeading('further-decisions', 'Any other business', 'Resolved: To thank the caterers.'),
  withoutSecondHeading('joint-vote', 'Resolutions', 'Resolved: 1.1 Hens'),
  subjectOfNotice('association/mail/post', 'A nominee is not on the ballot', ' (Cy)'),
  subjectOfNotice('association/invitations/reaching-members', 'Invitations were late', ' (Ada)'),
  subjectOfNotice('meeting/long/outages', 'Voting was disrupted', ': Dark'),
  {
    file: 'test/meeting/long/result/seats-afresh.test.ts',
    before: "startsWith('Notice')",
    after: "startsWith('A change among those elected')",
    reason: "A mail's subject says what happened.",
  },
  amendedHeading('Club.*6 Annual fee', `Club.*6 ${question}`),
  amendedHeading('Item 6: Annual fee: .*', `Item 6: ${question}`),
  ...['Little', 'Empty', 'Keys'].map((title) =>
    subjectOfNotice('meeting/long/outages', lateOpening, `: ${title}`),
  ),
  {
    file: 'test/meeting/parts/paper-votes.test.ts',
    before: "toldOf(again, 'hall'), { checkedIn: 3, onPaper: 1 }",
    after: "toldOf(again, 'hall'), { checkedIn: 3, onPaper: 1, few: [meeting.name(5)] }",
    reason: 'The frame has a new field.',
  },
  {
    file: 'test/association/activity/activity.test.ts',
    before: 'Object.keys({ ...associationColumns, ...meetingColumns })',
    after: "Object.keys({ ...associationColumns, ...meetingColumns, 'plenum.seat': [] })",
    reason: "The table of offices is new, and the test imports the release's list of tables.",
  },
]
