import type { Amendment } from './amend.ts'

const withheld =
  'A leak is closed: extracts and webhooks name no voter, and have no text that an officer has typed.'
const notJoined =
  'Corrected: an unattended import took a vote by joining stored members. An organiser joins them now.'
const joinTwins = `for (const [one, other] of (await club.ok('GET', '/twins')).first)
  await club.ok('POST', '/twins/' + one.id + '/' + other.id)`

const headed =
  'Corrected: the item that is made on the next agenda has its heading, as its own title can say nothing.'

/** A name in an expectation, and the heading that it has now. */
const withHeading = (file: string, heading: string, before: string, name: string): Amendment => ({
  file: `test/meeting/${file}.test.ts`,
  before,
  after: before.replaceAll(name, `${heading}: ${name}`),
  reason: headed,
})

const asFact = (file: string, before: string, after: string): Amendment => ({
  file: `test/${file}.test.ts`,
  before,
  after,
  reason: 'Wording: new minutes state what officers did, and no longer say what it could have changed.',
})

/** Where today's program differs on purpose from what the last release's tests expect. */
export const amendments: readonly Amendment[] = [
  {
    file: 'package.json',
    before: '"version": "0.5.0"',
    after: '"version": "0.6.0"',
    reason: 'The version.',
  },
  {
    file: 'docs/clients/result-inputs.md',
    before: '`links`, `circumstances`,',
    after: '`links`, `circumstances`, `acts`, `edition`,',
    reason: 'Added fields: a test wants a row in this table for each field of the minutes.',
  },
  {
    file: 'test/meeting/documents/minutes-life.test.ts',
    before: '>Edit the minutes/',
    after: '>Edit</',
    reason: 'Wording: the bar above the minutes has short labels.',
  },
  {
    file: 'test/meeting/documents/short-minutes.test.ts',
    before: 'assert.match(said, /Decisions Result 2 Rents Resolved 3 Hens Resolved 4 Water.* Rejected/)',
    after: 'assert.doesNotMatch(said, /Decisions Result/)',
    reason: 'Corrected: the opening list could call a refused application "Carried", and is deleted.',
  },
  {
    file: 'test/meeting/documents/disputed.test.ts',
    before: "'Loose', 'Fees', 'Kit'",
    after: "'Loose', 'Kit'",
    reason: 'Corrected: a reworded motion was told twice. It keeps its note, which quotes the change.',
  },
  {
    file: 'test/meeting/long/long-minutes.test.ts',
    before: '^!! Two votes could have changed this result\\..* Di Nash\\./m',
    after: ' paper answer of one member\\./m',
    reason: withheld,
  },
  {
    file: 'test/association/one-wording.test.ts',
    before: 'Object.entries(forMembers)) assertPrints(outlet, text, worded)',
    after: `Object.entries(forMembers)) assertPrints(outlet, text, outlet !== 'the extract' ? worded : JSON.parse(
      JSON.stringify(worded).replaceAll(/During the [a-z]+ (Olga|Ada) took the right to vote from Di. The reason given was: “Di has not paid”./g,
        (_, officer) => 'This was done by ' + officer + '.')))`,
    reason: withheld,
  },
  {
    file: 'test/association/webhooks/chats.test.ts',
    before: 'Notice from .*＠all It is blue',
    after: 'Organiser gave a notice',
    reason: withheld,
  },
  {
    file: 'test/association/import-command/timed-import.test.ts',
    before: "/^gone: Kim Aho .* stored twice/m, '-max-gone', '0')",
    after: `/^note: "Kim Aho" may be stored twice/m, '-max-gone', '0'); ${joinTwins}`,
    reason: notJoined,
  },
  ...['const kept = await', 'const { holds, incidents } = await'].map((before) => ({
    file: 'test/association/members/stored-twice.test.ts',
    before,
    after: `${joinTwins}; ${before}`,
    reason: notJoined,
  })),
  ...[
    { before: "includes('Fay is still')", after: "includes('Ann')" },
    { before: '/go to: Eve and Cy\\. Not elected after all: Dan\\./', after: '/^(?!.*(Dan|Eve)).*Ann.*Cy/' },
  ].map((change) => ({
    file: 'test/meeting/long/result/seats-afresh.test.ts',
    ...change,
    reason: 'Corrected: a successor whose seat was announced keeps it.',
  })),
  {
    file: 'test/association/activity/activity.test.ts',
    before: 'new Set(Object.keys({ ...associationColumns, ...meetingColumns }))',
    after:
      "new Set([...Object.keys({ ...associationColumns, ...meetingColumns }), 'plenum.form_request', 'plenum.namesake'])",
    reason: 'The release’s source does not list the newer tables.',
  },
  {
    file: 'test/meeting/documents/open-items.test.ts',
    before: 'await hold(idle)',
    after: "await hold(idle); for (const n of [0, 1]) all[n] = 'Rents: ' + all[n]",
    reason: headed,
  },
  withHeading('documents/open-items', 'Rents', "['Mend the gate', 'Bonfires']", 'Mend'),
  withHeading('documents/open-items', 'Rents', 'Done: Write to.*', 'Write'),
  withHeading('documents/open-items', 'Rents', 'Mend the gate.*Second', 'Mend'),
  ...[
    {
      before: "  const [brief] = await club.addMembers([{ name: 'Brief' }])",
      after: "  await sendAgain(); const [brief] = await club.addMembers([{ name: 'Brief' }])",
    },
    { before: 'order by id offset 1', after: 'order by id offset 2' },
  ].map((change) => ({
    file: 'test/meeting/store/sent/sent.test.ts',
    ...change,
    reason:
      'The test keeps a sending by the release’s source, whose plan lacks newer fields. So it starts one sending later.',
  })),
  asFact(
    'meeting/documents/short-minutes',
    String.raw`/Officers made entries for one voter\./`,
    String.raw`/One member’s vote was taken away after the invitation\./`,
  ),
  asFact(
    'meeting/long/secret/postal',
    String.raw`/One person alone may have counted the postal ballots/`,
    String.raw`/\. Olga counted two postal ballots/`,
  ),
  asFact(
    'meeting/long/secret/postal',
    String.raw`/One person alone may.*An organiser`,
    String.raw`/Olga and Ada together counted.*An organiser`,
  ),
  asFact(
    'meeting/long/secret/postal',
    String.raw`/One person alone may have counted/`,
    String.raw`/\. Olga counted three postal ballots/`,
  ),
  asFact(
    'association/mail/post',
    String.raw`⚠ Two votes could have changed this result\. .*Zoë.*Cy\.`,
    String.raw`No invitation.*Zoë.*Cy\..*exported or printed\.`,
  ),
  asFact(
    'meeting/parts/hall-minutes',
    String.raw`/One vote could have changed whether there was a quorum\. Dag`,
    String.raw`/1 did not vote Dag`,
  ),
  asFact(
    'meeting/parts/hall-minutes',
    String.raw`/could have changed this result\..* The votes of Eli, Bo, and Cleo had`,
    String.raw`/The votes of Bo, Eli, and Cleo had`,
  ),
  asFact(
    'meeting/parts/hall-minutes',
    String.raw`/In vote 1, the vote of Eli had`,
    String.raw`/The vote of Eli on “Roof” had`,
  ),
  {
    file: 'test/meeting/parts/hall-minutes.test.ts',
    before:
      "facts.incidents.flatMap(({ type, name }) => (type === 'enteredVoteDropped' ? name : [])),\n    ['Bo'],",
    after: 'facts.incidents, undefined,',
    reason:
      'Corrected: whoever confirmed a count was said to have dropped a name that its teller had corrected.',
  },
  asFact(
    'meeting/store/sent/touched-votes',
    String.raw`/Two votes could have changed this result\..*No inv`,
    String.raw`/3 for, 0 against.*No inv`,
  ),
  asFact(
    'meeting/store/sent/touched-votes',
    String.raw`/Olga gave Di a vote\./`,
    String.raw`/Di had recently joined the voting list\./`,
  ),
  asFact(
    'association/members/stored-twice',
    String.raw`/One person may have voted twice\.`,
    String.raw`/One person has voted under two entries`,
  ),
]
