import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ada, bob, credentialOf, eve, meetingOf, outcomeOf, teaPoll } from '../../../test/support/view.ts'
import { join } from '../commands/attendance.ts'
import { decide, endPoll, vote } from '../commands/commands.ts'
import { lineCodes, type Said, verified } from './line-codes.ts'
import { type LineDraft, listLines, systemLine } from './lines.ts'
import { saidIn } from './uncoded.ts'
import { leftLine } from './departure.ts'

/** The lines of a meeting without rules. */
function allLines(): LineDraft[] {
  const absent = meetingOf({ attendees: [ada], departed: [{ who: bob, lostAt: null }] })
  const joining = [bob, eve].flatMap((who) =>
    [null, 'Ivan Petrov'].map((proxyName) =>
      join(absent, [{ credential: credentialOf(who, { proxyName }), first: 0, subscriber: 1, remote: '' }]),
    ),
  )
  const polling = meetingOf({ poll: teaPoll([[3, 1]]) })
  const votes = [
    { by: 2, question: 'Tea or coffee?', poll: null, answer: 0 },
    { by: 3, question: 'Tea or coffee?', poll: null, answer: 0 },
  ]
  const draft = { question: 'More?', answers: ['Yes', 'No'], minutes: 3 }
  const changes = [
    ...joining,
    outcomeOf(decide(meetingOf({ state: 'pending' }), ada, { type: 'open' }, 0)),
    outcomeOf(decide(meetingOf({ state: 'finished' }), ada, { type: 'open' }, 0)),
    outcomeOf(decide(meetingOf(), ada, { type: 'newPoll', draft }, 0)),
    ...votes.map((one) => vote(polling, [one], 50_000).change),
    ...(['voted', 'time', 'aborted'] as const).map((ending) =>
      endPoll(teaPoll([[3, 1]]), ending, meetingOf(), 0),
    ),
    outcomeOf(decide(meetingOf(), ada, { type: 'finish' }, 0)),
  ]
  return [
    ...changes.flatMap(({ write }) => write.lines),
    leftLine(bob),
    systemLine('kicked', { name: bob.name, by: ada.name }),
    systemLine('kickedByOperator', { name: bob.name }),
  ]
}

const here = 'Present or represented: 41 of 250 (16.4 %), 3 of them represented; '
const by = '20 of 31 (64.5 %), 21 needed of '
/** As releases have stored them. */
const ofAssembly = [
  'The urn is not in the backup from which the server was restored: the vote has no result',
  'Everybody who is connected has voted. The poll waits for 2 more, unless an admin sends /end: Ada, Bob',
  'Kim ends the poll without the votes of: Ada, Bob',
  'Members on the roll: 250',
  "Organisers' log, 2027-03-14 18:00:05 UTC, command plenum: links exported",
  "Organisers' log, 2027-03-14 18:00:05 UTC, organiser Kim: link replaced: Bob",
  "Organisers' log, 2027-03-14 18:00:05 UTC, organiser Kim: taken off those invited, for members: 21",
  'Ada accepts the election on item 8',
  'Ada declines the election on item 8',
  `${here}at least 38 are needed: there is a quorum`,
  `${here}at least 38 are needed: there is no quorum`,
  `${here}the quorum of the opening holds`,
  `${here}second call: no quorum is needed`,
  `${here}no quorum is needed`,
  ...[
    'at least 38 are needed: there is a quorum',
    'at least 38 are needed: there is no quorum',
    'the quorum of the opening holds',
    'second call: no quorum is needed',
  ].map((so) => `Present: 38 of 250 (15.2 %); represented, and not counted: 3; ${so}`),
  'Proxies: Ada (for Bob), Eve (for Dan)',
  'Proxies that ended, as the rules or the roll do not allow them: Ada (for Bob)',
  'Not cast on question 3 by a proxy who may not vote on it: Ada (for Bob)',
  "Votes held for others, to be cast on Plenum's page: Ada 2, Eve 1",
  'Of all entitled members 20 were for it, 63 needed',
  'Ada put this question without a quorum',
  'Question 3: Ada recorded that these voters were told that so few papers may show how they vote, and agree: Bob',
  'Question 3 is decided by the most votes; may vote: 41',
  'Question 3 needs more than 1/2 of all votes with abstentions; may vote: 41',
  'Question 3 also needs the yes of at least 1/4 of all entitled members',
  'Question 3 is a new vote on question 2',
  'Bob may not vote on question 3',
  'Question 3 is a secret ballot; its papers are signed by key 9f3a-07c1-55be-2d10',
  'Ballots of question 3 are stamped by key 9f3a-07c1-55be-2d10',
  "Ada stopped waiting for a teller's key",
  'The urn was never opened: the vote has no result',
  'The rules do not allow the proxy of Bob: Ivan Petrov',
  'The proxy of Bob was cancelled: Ivan Petrov',
  'Bob was let in by Ada',
  'The urn of question 3 is open; papers given out: 41',
  'Question 3: no paper: Ada, Bob',
  'Connection lost, and passed over by Ada in question 3: Bob, Eve',
  'Marked as gone by Bob in question 2: Eve',
  'Marked as gone by Bob: Eve',
  'Question 3: the server was interrupted, so the vote lasts another minute',
  'The urn of question 3 is about to be closed',
  'Ballot papers of question 3 are signed by these tellers too: Ada, Eve',
  'Question 3 is sealed with key 9f3a-07c1-55be-2d10 of Ada',
  "The urn of question 3 is closed; it waits for a teller's key",
  'The urn of question 3 was opened with the key of Ada',
  "The urn cannot be opened: no teller's key is left",
  'Question 3: blank papers: 2',
  ...['at least 38 are needed: there is a quorum', 'no quorum is needed'].map(
    (so) => `For the quorum: 41 of 250 (16.4 %); present: 30, represented: 3, by votes in advance: 8; ${so}`,
  ),
  'Question 3 has a rule: votes in advance, which stay closed until its end: 8',
  'Question 3 has a rule: votes in advance that were cast on another wording or other names: 8',
  'Question 3 has a rule: votes in advance that do not count in it: 8',
  'Question 3: votes in advance that count: Ada, Bob',
  'Question 3: votes in advance that lapsed with its change: Ada, Bob',
  'Question 3: votes in advance that gave way in the meeting: Ada, Bob',
  'Member Ada was checked in by Bob',
  'Member Ada was checked in by Bob, to vote on paper',
  'Member Ada was checked in by Bob, to vote at the booth',
  'The booth was set up by Bob',
  'Question 3: the booth was opened for Ada by Bob',
  'Member Ada was checked out by Bob',
  'The check-in of Ada was undone as a mistake by Bob',
  'Question 3 is decided by show of hands',
  'Question 3: voting on paper: Ada, Bob',
  'Question 3: votes in the hall: 7 of 8, entered by Ada, confirmed by Bob',
  'Member Ada objected to question 3',
  'Question 3 is adopted without objection',
  'Question 3 is declared without a count: accepted by the mover',
  'Question 3: in the words of the chair: "unanimously"',
  'Question 3: the answer is "Blue"',
  'Question 3: a count is demanded by "Ada"',
  'Question 3: a count is demanded in the hall by "Bo", as recorded by "Ada"',
  'Question 3 is replaced by the count of question 4',
  'Question 3: "Bo" withdrew from the tie',
  'Question 3 puts these words: "The fee is 10."',
  'Question 3 has for "Low" these words: "The fee is 5."',
  'Question 3: void ballots, which no key can open: 2',
  'Minutes by which this poll lasts longer: 5',
  'Votes for Yes: Ada, Bob (for Eve)',
  'Votes against Dan: Ada, Bob (for Eve)',
  'Blank papers: Ada, Bob (for Eve)',
  "Question 3 elects 3 of 5, with up to one name for each seat; votes are cast on Plenum's page",
  ...['Elected', 'Elected by lot', 'Not elected'].flatMap((what) => [
    `${what}: Dan, by ${by}the papers with a name`,
    `${what}: Dan, by 20 of 31 (64.5 %)`,
  ]),
  'Not elected: Dan; the votes are not shown',
  'Equal votes for the last seat, which nobody has: Bob, Eve',
  'The best, for a run-off: Bob, Eve',
  'Seats that nobody has: 1',
  "Question 3 is counted by the single transferable vote, Meek's method; may vote: 41",
  'Question 3: a name without a rank is below all ranked names',
  'Question 3: the votes for each name are its first preferences',
  'Question 3: the numbers of the count are not shown',
  'Ranking 1. Dan, 2. Eve: Ada, Bob (for Eve)',
  'Elected: Dan, by the ranks',
  'Not elected: Dan',
  'The count waits for a lot; whoever is drawn is excluded: Bob, Eve',
  'A tie is settled by lot: Bob is excluded',
  'Question 3: 7 of 41 did not vote',
  `Carried: ${by}the yes and no votes; abstentions: 3`,
  `Not carried: ${by}those present or represented; abstentions: 3`,
  'Tied: 15 yes, 15 no; the chair decides',
  'Tied: 15 yes, 15 no; the lot decides',
  'Tied: 15 yes of 30 votes with abstentions; the chair decides',
  'Tied: 15 yes of 30 votes with abstentions; the lot decides',
  'Ada decided the tie as the chair: Yes',
  'Ada decided the tie by lot: No',
  'Chosen: Tea, with the most votes',
  `Chosen: Tea, by ${by}all votes with abstentions`,
  'No answer has the most votes',
  `No answer has the majority: ${by}all votes with abstentions`,
  'Minutes: …/meeting/7/KEY/minutes (KEY stands for your own key)',
  'Digest up to here: 1c9e-07c1-55be-2d10-9f3a-07c1-55be-2d10',
  'Fingerprint of the rules and the roll: 1c9e-07c1-55be-2d10-9f3a-07c1-55be-2d10',
  'Fingerprint of this vote: 1c9e-07c1-55be-2d10-9f3a-07c1-55be-2d10',
  `The list of question 3 has the root ${'1c9e-'.repeat(15)}07c1; ballots: 31, papers: 33`,
  'Fingerprint of the minutes: 1c9e-07c1-55be-2d10-9f3a-07c1-55be-2d10',
  'The minutes are not valid: the stored facts do not match the record',
  'The record does not match its digest of line 70412',
  'The roll was changed by Ada: Bob may vote (has paid)',
  'The roll was changed by Ada: Bob may not vote any more (has left)',
  'Bob gave Eve a proxy (recorded by Ada: letter of 3 March)',
  'Bob gave Eve a proxy (recorded by Ada)',
  'Bob gave Eve a proxy',
  'Eve declined the proxy of Bob',
  'Bob took the proxy of Eve back',
  'Bob took the proxy of Eve back (recorded by Ada)',
  'Bob took the proxy of Eve back (recorded by Ada: by mail)',
  'Eve voted for Bob: Yes',
  'Eve changed their vote for Bob: No',
  'Shares of Bob: 12.5',
  'For the quorum count 3 of 5 members, with 40.5 of 91.5 shares; shares needed: more than 45.75, members needed: 0; there is no quorum',
  'Question 1 needs more than 1/2 of the shares that vote yes or no; may vote: 4',
  'Question 1 needs besides at least 1/2 of all shares',
  'Question 1 needs besides, by heads, at least 1/2 of all entitled members',
  'Shares for "Yes": 412.5',
  'Question 1 by shares: 412.5 of 1000, at least 500 needed: not met',
  'Question 1, votes for Bob by shares: 412.5 of 1000, at least 500 needed: not met',
  'Question 1 has a rule: each vote counts with its shares',
  'Question 1 has a rule: members get one ballot paper for every 2.5 of their shares',
  'Question 1 has a rule: the last answer is no person, but re-opens the nominations',
  'Question 1 has a rule: if nobody is elected, the last drops out',
  'Question 1 has a rule: a tie stays open, and no lot is drawn',
  'Points for "Ann": 12.5',
  'The count stops at a tie: Ann, Ben',
  'Question 1 has a rule: the count passes over name 2 of the ballot',
  'Question 1 has a rule: at least 8 votes must be cast',
  'Question 1 has a rule: only the class "Rowers" votes; its members: 12',
  'Question 1 has a rule: Ada is in the chair, and has only a casting vote',
  'Question 1: votes cast: 3, at least 8 needed: not met',
  'Question 1 has a rule: at least 10.5 shares must vote',
  'Question 1: shares that voted: 10, at least 10.5 needed: not met',
  'The nominations are re-opened',
  'Elected: Bob, by 2 of 10 ballots, with shares: 55',
  'Not elected: Eve, by 8 of 10 ballots, with shares: 45',
  'Carried: every threshold is met',
  'Not carried: a threshold is not met',
  'Tied: exactly half is for it; the chair decides',
  'Chosen: Blue, which meets every threshold',
  'No answer has the majority at every threshold',
  'Item 3.1: Fees',
  'Item 3 is closed',
  'Item 3 was postponed',
  'Item 3 was withdrawn',
  'The text of item 3 is confirmed as amended',
  'The meeting was adjourned by Ada',
  'The meeting was resumed by Ada',
  'After a break of six hours or more, the quorum has to be reached anew',
  'Adjourned, as stated afterwards by Ada; minutes after the last business: 5',
  'After six silent hours, Ada states that everybody has stayed',
  'The speaking time is 60 seconds from now on',
  'The speaking time has no limit from now on',
  'Question 2: item 3 is adopted by the answer "Yes"',
  'Amendment 3.1 falls, since the words that it changes have changed',
  'Amendment 3.2 is worded against the present text',
  'The text of item 3 is again as it was moved',
  'Question 4 elects, if it is carried: Bob, Eve',
  'Elected: Bob, by the decision on question 4',
  'Question 4 is annulled',
  'Reason for annulling question 4, given by Ada: worded wrongly',
  'Ada nominated Bob on item 3.1',
  ...['stands', 'does not stand'].flatMap((so) => [
    `Bob ${so} for election on item 3`,
    `Ada recorded that Bob ${so} for election on item 3`,
  ]),
  'Candidates on item 3: Bob, Eve',
  ...['secretary', 'teller', 'checker'].flatMap((role) => [`Bob is ${role}`, `Bob is ${role} no more`]),
  'Ada states that the meeting was duly convened',
  'Eve has the floor',
  'Proxies that rest, as the rules do not let this chair hold them: Ada (for Bob)',
  'Ada recorded a proxy of Bob for Eve against the rules: the meeting agreed',
  'Ada gave the place of Bob to Eve',
  'Ada listed a guest as present: Ida',
  'Ada took a guest off the list of those present: Ida',
  ...['proposed', 'seconded'].map((act) => `Ada recorded that Eve ${act} Bob on item 3`),
  'Sue entered the casting vote of Ada',
  ...['stays open', 'needs a second meeting', 'does not stay open'].map(
    (fate) => `Item 3.1 ${fate} (recorded by Ada): Hens`,
  ),
  'Item 3.1 is looked after by Bob',
  'Item 3.1 is due on 2027-01-31',
  'Note 1 for the minutes, by Ada: A recess.',
  'Note 2, a straw poll with 3 yes and 4 no, by Ada: Hens?',
  'Note 1 was corrected by Ada: A break.',
  'Note 1 was struck out by Ada',
  'The opening was taken back by Bob',
  'The meeting is entered after its day by Bob',
  'Bob raised a point of order: nobody has voted yet',
  'Bob raised a point of order',
  'Bob gave Eve a proxy (recorded by the operator)',
  'Bob took the proxy of Eve back (recorded by the operator)',
  'Question 2: had gone before it, and take no part: Bob, Eve',
]

const codeOf = (text: string): Said['code'] | null => saidIn(text)?.code ?? null

test('each stored line has one code, which gives its English again, and each code has a line', () => {
  for (const { text, code, values } of allLines()) assert.deepEqual(saidIn(text), { code, values })
  assert.deepEqual(
    ofAssembly.filter((text) => !codeOf(text)),
    [],
  )
  const found = new Set([...allLines().map(({ text }) => text), ...ofAssembly].map(codeOf))
  assert.deepEqual(
    Object.keys(lineCodes).filter((code) => !found.has(code as Said['code'])),
    [],
  )
})

test('the values of a line without a code are numbers, phrases and texts', () => {
  assert.deepEqual(saidIn('Carried: 29 of 31 (93.5 %), 16 needed of the yes and no votes; abstentions: 3'), {
    code: 'carried',
    values: { yes: 29, of: 31, percent: 93.5, needed: 16, base: 'decided', abstain: 3 },
  })
  assert.deepEqual(saidIn('The roll was changed by Ada: Bob may vote (paid (late))'), {
    code: 'enrolled',
    values: { by: 'Ada', name: 'Bob', reason: 'paid (late)' },
  })
})

test('an ambiguous or unknown line gets no code', () => {
  for (const text of [
    'Ada voted No voted Yes',
    'User A has been disconnected by B has been disconnected by C',
    ' voted Yes',
    'Member  left the meeting',
    'Member left the meeting',
    'The server is moved',
    'Answer "',
    '',
  ])
    assert.equal(saidIn(text), null, text)
})

test('the longest line that members can produce is matched in linear time', () => {
  // These would take minutes if the time grew polynomially with the length.
  for (const piece of [
    'a gave b a proxy (recorded by c: d',
    'x voted for y: ',
    'A: b may vote (',
    'A", by 1 of 1 (1 %), ',
    '1',
  ])
    for (const begin of ['', 'Member ', 'Votes for ', 'The roll was changed by ', 'Chosen: ', 'Question 1'])
      saidIn(`${begin}${piece.repeat((300_000 / piece.length) | 0)} `)
})

test('a question or a title cannot make a line pass for a vote', () => {
  assert.equal(codeOf('A new poll has been posted for who voted for Ada: and why'), 'pollOpened')
  assert.equal(codeOf('Item 3: Who voted for the new logo'), 'itemBegun')
  assert.equal(codeOf('Bob raised a point of order: nobody has voted yet'), 'pointOfOrderOn')
})

test('a stored code settles what the words leave open', () => {
  const { text, code, values } = systemLine('voted', { name: 'Ada voted No', answer: 'Yes' })
  assert.deepEqual(saidIn(text, { code, values }), { code, values })
})

test('a code that does not give its line’s text counts as none', () => {
  const share = { yes: 3, of: 9, percent: 33.3, needed: 5, base: 'decided', abstain: 0 } as const
  const { text } = systemLine('notCarried', share)
  for (const stored of [
    { code: 'carried', values: share },
    { code: 'notCarried', values: { ...share, yes: 6 } },
    { code: 'notCarried', values: { ...share, yes: '3' } },
    { code: 'notCarried', values: { ...share, percent: 33.34 } },
    { code: 'notCarried', values: { ...share, no: 0 } },
    { code: 'notCarried', values: null },
    { code: 'constructor', values: share },
  ]) {
    assert.equal(verified(text, stored), null)
    assert.deepEqual(saidIn(text, stored), { code: 'notCarried', values: share })
  }
})

test('no name makes a line begin like a teller’s key', () => {
  const name = 'Question 1 is sealed with key 9f3a of Ada'
  const line = systemLine('floorGiven', { name })
  assert.equal(line.text, `Member ${name} has the floor`)
  assert.equal(verified(`${name} has the floor`, line), null)
})

test('a long list is split into lines no longer than a message', () => {
  const people = Array.from({ length: 2000 }, (_, n) => ({ name: `Holder ${n}`, for: `Member ${n}` }))
  const lines = listLines(people, (some) => systemLine('proxies', { people: some }))
  assert.deepEqual(
    lines.flatMap((line) => (line.code === 'proxies' ? line.values.people : [])),
    people,
  )
  assert.deepEqual(
    lines.map(({ text }) => text.length <= 10_000 && text.length > 9960),
    [true, true, true, true, true, false],
  )
})
