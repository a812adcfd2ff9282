import type { ValuesOf } from './wording.ts'

// Every refusal of a command. Clients compare its English, so that never changes: readers get the wording of the
// catalogue `refusals`. `npm run docs` makes docs/reference/errors.md from this file.

type Details = Readonly<{
  /** The command was valid, and may be sent again. */
  isPassing?: true
  /** For metrics, if the English has names or numbers that vary. */
  label?: string
}>

/** `audience`: people are told why in their own words; a refusal for clients means that a program is at fault. */
const to =
  <Audience extends 'people' | 'clients'>(audience: Audience) =>
  <const English extends string>(english: English, when: string, details: Details = {}) => ({
    audience,
    english,
    when,
    ...details,
  })

const [forPeople, forClients] = [to('people'), to('clients')]

export const refusalCodes = {
  invalidJson: forClients('Invalid JSON', 'the frame is not JSON'),
  notObject: forClients('A JSON object is expected', 'it is a number, a string, an array or `null`'),
  unknownCommand: forClients('Unknown command', 'no command has that `type`'),
  notText: forClients(
    'Only text frames of UTF-8 are understood',
    'a binary frame, or a text that is not UTF-8',
  ),
  invalid: forClients('Invalid {field}', 'a field has a value that it cannot have: see [Fields](#fields)'),
  missing: forClients(
    'Invalid or no {field}',
    'a field is missing, or has a value that it cannot have: see [Fields](#fields)',
  ),
  tooFast: forPeople(
    'You are sending too fast',
    'over the rate limit, or more than 16 frames before joining',
    { isPassing: true },
  ),
  notPermitted: forPeople('Permission denied', 'an admin command from a non-admin; nothing was done'),
  tooLong: forPeople(
    'Too long, at most {max:n} characters',
    'the limit is 500 for a reason or a note; for an item it is 200 for the title, 40,000 for the text and 20,000 for the notes',
  ),
  messageTooLong: forPeople('Message too long, at most {max:n} characters', '`message`: the limit is 10,000'),
  reserved: forPeople(
    'This text is reserved for the meeting record',
    '`message`: the text would pass for the line that begins or ends [the record](../clients/protocol.md#the-record)',
  ),
  meetingClosed: forPeople('This meeting is closed', 'any command but `vote` in a closed meeting'),
  noPoll: forPeople('There is no active poll', '`vote`, `abortpoll`'),
  wrongQuestion: forPeople('Vote for the wrong question received', 'another poll is under way'),
  otherPoll: forPeople(
    'Another poll is under way',
    '`endpoll`, `abortpoll`, `extendpoll` or `openurn` names a `poll` that is over',
  ),
  alreadyOpen: forPeople('Meeting is already open', '`open`'),
  alreadyFinished: forPeople('Meeting is already finished', '`finish`'),
  notOpen: forPeople(
    'Meeting is not open',
    '`finish` while pending, `newpoll` and `convened` while not open',
  ),
  pollUnderWay: forPeople('There is already an active poll', '`newpoll`, `adjourn`'),
  justAsked: forPeople(
    'This question was just asked, please word it differently or wait a moment',
    '`newpoll` within 10 seconds of the end of a poll with the same question, because a vote identifies its poll only by the question',
  ),
  questionTooLong: forPeople('Question too long, at most {max:n} characters', '`newpoll`: the limit is 500'),
  invalidAnswer: forClients('Invalid or unparsable answer', 'an answer is not a string, or is empty'),
  answerTooLong: forPeople('Answer too long, at most {max:n} characters', '`newpoll`: the limit is 200'),
  tooFewAnswers: forPeople('Too few answers, at least {min:n}', '`newpoll` needs 2, and an election 1'),
  tooManyAnswers: forPeople('Too many answers, at most {max:n}', '`newpoll` takes 5, and an election 30'),
  sameAnswers: forPeople('The answers must be different', '`newpoll`'),
  minutesOutOfRange: forPeople(
    'Invalid or no minutes, from {min:n} to {max:n}',
    '`newpoll` takes up to 120, and `extendpoll` up to 30',
  ),
  notHere: forPeople('User to kick not found', 'nobody with that id is in the meeting'),
  kickSelf: forPeople('You cannot disconnect yourself', '`kick`'),
  searchTooLong: forPeople(
    'Search too long, at most {max:n} characters',
    '`present`, `members`: the limit is 100',
  ),
  noRules: forPeople(
    'This meeting has no rules',
    'a command of an [assembly](../clients/assembly-protocol.md) in a meeting that is none',
  ),
  invalidRules: forPeople(
    'Invalid rules: {place}',
    '`rules`: the text gives the path of the invalid field (such as `quorum.need`)',
    { label: 'Invalid rules' },
  ),
  rulesNotObject: forClients('Invalid rules: an object is expected', '`rules`'),
  openingStands: forPeople(
    'The opening can no longer be taken back',
    '`unopen` after the first poll has begun, or after a `finish` or an `adjourn`',
  ),
  rulesFixed: forPeople('The roll is fixed, its rules cannot be changed', '`rules` after the opening'),
  invalidWeight: forPeople(
    'A weight is a number that is not negative, with at most 12 digits and 6 decimals',
    '`weights` or `roll` with another `weight`',
  ),
  weightsFixed: forPeople(
    'The weights were fixed with the roll',
    '`weights` after the opening, or `roll` with a `weight` for somebody on the roll',
  ),
  weightMissing: forPeople(
    'Who is added to the roll needs a weight',
    '`roll` without `weight`, where the rules count shares',
  ),
  noQuorumShares: forPeople(
    'There is no quorum: too few shares count towards it',
    '`newpoll` without `anyway`, where the quorum counts shares',
    { label: 'There is no quorum' },
  ),
  secretByShares: forPeople(
    'Shares that differ can only be counted in a vote by name',
    '`newpoll` of a vote without names whose majority counts shares, unless all weights are equal or it is an election on papers',
  ),
  tooManyVotesEach: forPeople(
    'A secret election by shares gives each member from 1 to {max:n} papers, and these shares need other numbers',
    "`newpoll`: somebody's weight is 0, or more than 30 times the greatest common divisor of all weights",
  ),
  papersHaveNoHeads: forPeople(
    'Where members have several secret papers, heads cannot be counted',
    '`newpoll` of a secret election where weights differ, and a threshold or `leastCast` counts heads',
  ),
  papersOneWay: forPeople(
    'Where members have several secret papers, all vote online or all in the hall',
    '`newpoll` of a secret election where weights differ, and a voter is checked in on paper',
  ),
  papersNotCountersigned: forPeople(
    'Where members have several secret papers, tellers cannot sign them',
    '`newpoll` of a secret election where weights differ, with `signers`',
  ),
  totalsGiveAway: forPeople(
    'With these numbers of papers, the totals could show how somebody has voted',
    '`newpoll`, `openurn` or `papercount` of a secret election where weights differ',
  ),
  pilesGiveAway: forPeople(
    'Fewer than {min:n} members have the same number of papers, so their equal ballots could be recognised',
    '`newpoll`, `openurn` or `papercount` of a secret election where weights differ, and ballots with several marks are published',
  ),
  mostVotesByShares: forPeople(
    'A choice by shares needs a majority',
    'it names none, the ordinary one counts shares, and weights differ',
  ),
  rollNotFixed: forPeople('The roll is fixed when the meeting is opened', '`roll` before the opening'),
  rollNotRead: forPeople(
    'The roll has not been read yet, please try again',
    "the query of the site's tables got no response",
    { isPassing: true },
  ),
  rollUnreadable: forPeople(
    '{fault}',
    "the site's tables give no roll; the text is the database's, for the chair to pass on to the operator",
  ),
  noReason: forPeople('A reason is needed', '`roll` with neither a `reason` nor `replaces`'),
  placeTaken: forPeople(
    '{occupant} has the place of {name}: hand it back by a substitution',
    '`roll` without `replaces`, for one of two members who have had the same place',
  ),
  delegateHasNoVote: forPeople('{name} has no vote to hand over', '`roll` with `replaces`'),
  substituteHasVote: forPeople('{name} has a vote already', '`roll` with `replaces`'),
  substitutionAffects: forPeople(
    'Confirm what ends with this substitution. Still present: {present}; proxies: {proxies}; votes in advance: {titles}',
    '`roll` with `replaces` and without `confirmed`, if the delegate is present or anything ends. A value that has nothing to name is `none`, and `isHandedBack` is there if a delegate gets their place back',
  ),
  rollDuringVote: forPeople(
    'The roll cannot be changed during a question',
    '`roll`; the number of eligible voters is fixed when the question is put',
  ),
  noMember: forPeople(
    'There is no such member',
    'nobody with that id is on the roll; `roll` may add anyone who has been in the meeting. `enqueue` gets it for somebody who is not in the meeting',
  ),
  notOnRoll: forPeople('You are not on the roll', '`delegate`'),
  noProxies: forPeople('Proxies are not allowed in this meeting', 'under its rules'),
  holderNotOnRoll: {
    ...forPeople(
      'There is no such member',
      'the holder of a proxy, whose name is the value `name`, is known but not on the roll, and the rules do not have `mandates.guests`',
    ),
    unsaid: '{name}' as const,
  },
  proxyTooLate: forPeople(
    'It is too late to give a proxy',
    'under its rules, or because the meeting is over',
  ),
  tooManyProxies: forPeople(
    '{name} holds as many votes as the rules allow',
    '`delegate`, `mandate`, and `vote` with `for`',
    { label: 'Too many proxies' },
  ),
  proxyChain: forPeople(
    'A proxy cannot be passed on',
    'a member who holds a proxy cannot give one, and vice versa',
  ),
  ownSiteProxy: forPeople("You have a proxy through the association's site", '`delegate`'),
  siteProxy: forPeople("{name} has a proxy through the association's site", '`mandate`', {
    label: 'Proxy of the site',
  }),
  noYesAndNo: forPeople(
    'The answers need one yes and one no',
    '`roles` of a motion, one for each answer; a choice has none',
  ),
  invalidMajority: forPeople(
    'Invalid majority',
    'the rules have no majority of that name, or it is malformed',
  ),
  noQuorum: forPeople(
    'There is no quorum: {here:n} of {entitled:n} are present or represented, {needed:n} are needed',
    '`newpoll` without `anyway`',
    { label: 'There is no quorum' },
  ),
  noQuorumPresent: forPeople(
    'There is no quorum: {here:n} of {entitled:n} are present, {needed:n} are needed',
    '`newpoll` without `anyway`, when represented members do not count',
    { label: 'There is no quorum' },
  ),
  quorumUnsure: forPeople(
    'The quorum depends on people who are not connected: {names}',
    'a declaration or assent within 90 seconds of a secret count: wait for them, or send `gone`',
    { label: 'The quorum depends on people who are not connected' },
  ),
  adjourned: forPeople(
    'The meeting is adjourned',
    '`newpoll`, `census`, `back` or `adjourn`: send `resume` first',
  ),
  notAdjourned: forPeople('The meeting is not adjourned', '`resume`'),
  longSilence: forPeople(
    'Nothing has happened for six hours: send wasadjourned to say whether the meeting was adjourned',
    '`adjourn`, `newpoll` with a `kind`, or `roll` that replaces a delegate who still counts as present',
    { label: 'Nothing has happened for six hours' },
  ),
  noSilence: forPeople('Nothing is in doubt', '`wasadjourned`, unless the event `silence` asks for it'),
  noBreakInTyping: forPeople('A meeting that is typed up cannot be adjourned', '`adjourn`'),
  noElectors: forPeople('Nobody here may vote on this question', '`newpoll`'),
  mayNotVote: forPeople(
    'You may not vote on this question',
    'not on the roll, barred, or late; `tiebreak` by a chair who is barred',
  ),
  notHeld: forPeople('You do not hold the vote of this member', '`vote` with `for`'),
  castAlready: forPeople(
    'The vote of {principal} was cast already by {name}',
    'a vote stays with the person who cast it',
    { label: 'Vote cast already' },
  ),
  secretElsewhere: forPeople(
    'This is a secret ballot: open this meeting on the page of Plenum to vote',
    '`vote` in a [secret vote](../clients/secret-protocol.md#secret-votes)',
  ),
  secretAt: forClients(
    'This is a secret ballot. Vote at {page}',
    "what the site's page gets in its place with `-publicurl`: the address is that of the member's own page",
  ),
  endElsewhere: forClients(
    'This meeting has rules: open it on the page of Plenum to end a vote',
    "an admin's message [`/end`](../clients/protocol.md#polls) in a meeting with rules",
  ),
  endAt: forClients(
    'This meeting has rules. End the vote at {page}',
    "what the site's page gets in its place with `-publicurl`",
  ),
  electionElsewhere: forPeople(
    'This is an election: open this meeting on the page of Plenum to vote',
    '`vote` in an [election](../clients/assembly-protocol.md#elections) with an index in place of a list',
  ),
  electionAt: forClients(
    'This is an election. Vote at {page}',
    "what the site's page gets in its place with `-publicurl`",
  ),
  tooManyMarks: forPeople(
    'Too many names are marked, at most {max:n}',
    '`vote` in an election; the limit depends on its method',
  ),
  equalRanks: forPeople(
    'In this election two names cannot have the same rank',
    '`vote` in a ranked election that is not counted by pairs',
  ),
  rankGap: forPeople('The ranks must count from 1, without a gap', '`vote` in a ranked election'),
  rankAll: forPeople('In this election every name needs a rank', '`vote` with the method `borda`'),
  rankedMajority: forClients('A ranked election is decided by its count, and takes no majority', '`newpoll`'),
  noUnranked: forClients(
    'This method has no choice of what an unranked name means',
    '`newpoll` with `unranked` and a method other than `schulze`',
  ),
  tooFewNames: forPeople('There are fewer names than seats', '`newpoll`'),
  notTied: forPeople('This question is not tied', '`tiebreak`'),
  chairDecides: forPeople('By the rules the chair decides this tie', '`tiebreak` with another `by`'),
  noCastingVoter: forPeople('No chair is present who may decide this tie', '`tiebreak` by an organiser'),
  lotDecides: forPeople('By the rules the lot decides this tie', '`tiebreak` with another `by`'),
  tieFirst: forPeople('The tie has to be decided first', '`newpoll`, `finish`, `adjourn`'),
  voteUnderWay: forPeople(
    'The question under way has to be ended first',
    "`finish`, if rules decide the question; `goto`; and `item`, `nominate` or `stand` on the question's item",
  ),
  noSecretVotes: forPeople('The rules of this meeting have no secret votes', 'its rules lack `secretVotes`'),
  cannotCheckIn: forPeople(
    '{name} may not vote, and cannot be checked in',
    '`checkin` of somebody who is banned, or struck off the roll without a substitute',
    { label: 'Cannot be checked in' },
  ),
  noBooth: forClients('No booth is set up', '`openbooth`, or `checkin` for the booth, before `setbooth`'),
  boothTaken: forPeople('The booth is still open for {name}', '`openbooth`', { label: 'The booth is taken' }),
  noBoothVote: forPeople(
    '{name} has no vote to cast at the booth now',
    '`openbooth` without a running question, or if their votes are on paper, cast by others or without a secret paper',
    { label: 'No vote at the booth' },
  ),
  onOwnDevice: forPeople(
    '{name} is connected with a device of their own, and votes there',
    '`openbooth`, or `checkin` for the booth',
    { label: 'Connected with a device' },
  ),
  votesInHall: forPeople(
    'This vote is cast in the hall, not online',
    '`vote` or `paper` for a vote that is on paper, or by show of hands',
  ),
  hallAwaited: forPeople(
    'The votes in the hall are not confirmed yet',
    '`endpoll` before `confirmcount` or `adopt`',
  ),
  nothingToCount: forPeople('Nobody votes in the hall on this question', '`papercount`, `confirmcount`'),
  notCounted: forPeople('A number of votes is a whole number, and not below 0', '`papercount`'),
  tooFewStayed: forPeople(
    'These are {papers:n} votes, but only {voters:n} can be cast in the hall without those who have gone',
    '`confirmcount` with `gone`',
    { label: 'More votes than voters who have stayed' },
  ),
  tooManyPapers: forPeople(
    'These are {papers:n} votes, but only {voters:n} can be cast in the hall',
    '`papercount`',
    { label: 'More votes than voters in the hall' },
  ),
  totalsImpossible: forPeople(
    'These totals cannot come from {papers:n} papers',
    '`papercount` with sums that do not add up, or with more or fewer marks than the papers can have',
    { label: 'Impossible totals' },
  ),
  notOnPaper: forPeople('Only those who vote on paper can be entered, once each', '`papercount` by name'),
  nothingEntered: forPeople('No count has been entered', '`confirmcount` before `papercount`'),
  countChanged: forPeople('The count has been changed meanwhile', '`confirmcount` of an older `version`'),
  moreOnPaper: forPeople(
    'More people vote in the hall now: enter the count again',
    '`confirmcount` of an entry that was made for another number of voters',
  ),
  countedByTwo: forPeople(
    'The rules want somebody else to confirm the count',
    '`confirmcount` by the chair who entered it, under `countedByTwo`',
  ),
  ownCount: forPeople(
    'A second teller or the chair confirms the count',
    '`confirmcount` by the teller who entered it',
  ),
  countConfirmed: forPeople(
    'The count in the hall is confirmed, and cannot be changed',
    '`papercount`, `confirmcount`, `adopt`, `object`',
  ),
  cannotSwitch: forPeople(
    'How this member votes can no longer be changed in this vote',
    '`byhand` in a secret vote, after the deadline or the hall’s count, or if it would move no vote',
  ),
  notByAssent: forPeople(
    'This question is decided by a vote',
    '`adopt` or `object`, unless the question has the `manner` `assent`',
  ),
  dayNotPassed: forPeople(
    'Only a meeting whose day has passed, and that was never opened, can be typed up',
    '`open` with `isTypedUp`',
  ),
  notDatedBack: forPeople(
    'A meeting that is typed up cannot have votes from devices, or votes in advance',
    '`open` with `isTypedUp` after a vote in advance; in such a meeting, `newpoll` without a `manner`',
  ),
  memberOnline: forPeople(
    '{name} is connected, and would count as present',
    '`open` with `isTypedUp`, while anybody but a chair is connected',
  ),
  nothingToAnnul: forPeople(
    'There is no result that could be annulled',
    '`annul`, for a plain poll, a question without a result, or one that is annulled already',
  ),
  motionDecided: forPeople(
    'The motion was voted on with this amendment settled: annul that vote first',
    '`annul`, for the vote on an amendment',
  ),
  purposeNeeded: forPeople(
    'Name the purpose of this question: it may or may not decide its item',
    '`newpoll` without `purpose`, where none can be filled in',
  ),
  purposeUnfit: forPeople(
    'The purpose of this vote does not fit its items',
    '`newpoll`: also for an election with a `purpose`, or with words or a `repeats` that the purpose does not have',
  ),
  wholeDecided: forPeople(
    'The whole motion was voted on: annul that vote first',
    '`newpoll` on a clause; `annul`, for such a vote',
  ),
  rivalStands: forPeople(
    'Item {item} is resolved, so no rival of it can be put: annul that vote first',
    '`newpoll`; `item`, if it would end the rivalry',
  ),
  clauseFirst: forPeople(
    'Clause {item} has terms of its own: put it before the whole',
    '`newpoll`, unless the whole has that majority, that secrecy and those voters',
  ),
  decidedSeparately: forPeople(
    'The clauses of this motion are decided separately, so the whole is not put',
    '`newpoll`',
  ),
  amendedSince: forPeople(
    'A later amendment of the motion has these words too: annul that vote first',
    '`annul` of the amendment of a clause',
  ),
  clauseAmended: forPeople(
    'This text has a clause as it was before its amendment: keep its new words, or amend that clause',
    '`amend`',
  ),
  clauseRewritten: forPeople(
    'An amendment of the motion has rewritten this clause: put the whole, or a part of its new text',
    '`newpoll`',
  ),
  clausesBegun: forPeople(
    'A clause was voted on, so the procedure cannot change: annul that vote first',
    '`item` with `separately`',
  ),
  countedBefore: forPeople(
    'This was put to a count, or a count was demanded, so only a count can decide it',
    '`newpoll` with `declared`, also if that vote was annulled or cancelled; with `manner: "assent"` after a demand',
  ),
  decidedBefore: forPeople(
    'This is decided already: annul that decision first',
    '`newpoll` with `declared`; a count on only a part of what was declared, or `manner: "assent"` on it',
  ),
  secretPrepared: forPeople(
    'A secret ballot is prepared for this item, so its outcome cannot be declared',
    '`newpoll` with `declared`',
  ),
  advanceToCount: forPeople(
    'Members have voted on this in advance, so it has to be counted',
    '`newpoll` with `declared`, even with `advanceKnown`',
  ),
  nothingDeclared: forPeople(
    'A count can only be demanded of a declared outcome, until the next item begins',
    '`demandcount`',
  ),
  enoughDemands: forPeople(
    'A count has been demanded, and the minutes take no more names',
    '`demandcount`, after 100 demands on one declaration',
  ),
  tooFewToAssent: forPeople(
    'Too few are here to carry this motion, even if all agree',
    '`newpoll` with `manner: "assent"` or `declared`',
  ),
  tooFewOnline: forPeople(
    'A secret ballot needs at least {min:n} voters with a device: hold it on ballot papers',
    '`newpoll`, if too many vote on paper',
  ),
  fewOnPaper: forPeople(
    'Fewer than {min:n} people vote on paper, so the result may show how: give them devices, have more vote on paper, or record that they were told and agree',
    '`newpoll` of a secret vote, or with `manner: "paper"`, without `fewAgree`. The booth is such a device',
  ),
  advanceSecret: forPeople(
    'Votes in advance cannot count in a secret vote, and there are {votes:n}: vote openly, or confirm that they are left out',
    '`newpoll` of a secret vote, or with `manner: "paper"`, without `advanceKnown`',
  ),
  advanceUncounted: forPeople(
    'Votes in advance cannot count where nothing is counted, and there are {votes:n}: hold a vote, or confirm that they are left out',
    '`newpoll` with `manner: "assent"`, without `advanceKnown`',
  ),
  advanceOther: forPeople(
    'Votes in advance were cast on another question, and there are {votes:n}: put it as it was asked, or confirm that they are left out',
    '`newpoll` without `advanceKnown`, whose words, answers or method differ, or its majority without `isMajorityChosen`, or with whose change the rules let all of them lapse',
  ),
  advanceChanged: forPeople(
    'The wording or the names have changed since votes in advance were cast, and there are {votes:n}: confirm that the rules decide what becomes of them',
    '`newpoll` without `advanceKnown`',
  ),
  advanceBarred: forPeople(
    'Votes in advance are of members who have no vote on this question, and there are {votes:n}: confirm that they are left out',
    '`newpoll` without `advanceKnown`',
  ),
  advanceAffected: forPeople(
    'This concerns {votes:n} votes in advance, of which {lapsing:n} would lapse: confirm it, and their members are told',
    'a change of the agenda or the rules that can cost a voter their answer, without `advanceKnown`; with it set to false, any that concerns an answer, and `finish`',
  ),
  advanceByChair: forPeople(
    'Members have voted on this in advance, so only the chair or the secretary can change it: ask them',
    '`nominate` or `stand` by another member',
  ),
  boothHasVoted: forPeople(
    '{name} has already voted on another device, and a vote at the booth would replace that',
    '`openbooth` without `anyway`',
  ),
  fewOnPaperNow: forPeople(
    'Fewer than {min:n} people would be on paper in this secret vote, so the result may show how they vote: give them a device, wait for its end, or have the chair record that they were told and agree',
    '`checkin` on paper during a secret vote, unless a chair sends `fewAgree`. The booth is such a device',
  ),
  tooFewVoters: forPeople(
    'A secret ballot needs at least {min:n} voters',
    '`newpoll`, and `openurn` with fewer papers; the limit is 5',
  ),
  secretTooShort: forPeople('A secret ballot lasts at least {min:n} minutes', '`newpoll`: the limit is 2'),
  noTeller: forPeople('A sealed urn needs a teller who is here', '`newpoll` with `seal`'),
  tooManyTellers: forPeople(
    'An urn is sealed by at most {max:n} tellers',
    '`newpoll`, `sealurn`: the limit is 10',
  ),
  notSealedYet: forPeople(
    'No teller has sealed the urn yet',
    "`openurn`: a teller's page submits its key with `sealurn`",
  ),
  notSealed: forClients('This urn is not sealed', '`sealurn`'),
  keysAwaited: forPeople('Not every teller has given a key yet', '`paper`, when tellers also sign papers', {
    isPassing: true,
  }),
  papersUnsigned: forPeople(
    '{name} has not signed all ballot papers yet',
    '`openurn`, when tellers also sign papers',
    { label: 'Papers are not signed yet' },
  ),
  paperIssued: forPeople(
    'A ballot paper was issued already, to another page or device; it cannot be issued twice',
    '`paper`',
  ),
  papersGivenOut: forPeople('The papers of this ballot have been given out', '`paper` after `openurn`'),
  urnNotOpen: forPeople('The urn is not open yet', '`endpoll` to `count`, while papers are given out'),
  urnOpen: forPeople('The urn is open', '`openurn` twice; `sealurn` with a new key'),
  urnNotWaiting: forPeople('The urn is not waiting for a key', '`endpoll` to `giveup`'),
  noTitle: forPeople('An item needs a title', '`item`, `items` and `propose`'),
  noItem: forPeople('There is no such item', 'also if it has been withdrawn, or is only proposed'),
  agendaFixed: forPeople('The agenda can be replaced only before the opening', '`items` with `replace`'),
  itemFixed: forPeople('After the opening an item can only be withdrawn', '`removeitem`'),
  votedOn: forPeople(
    'This item has been voted on and cannot be changed',
    '`item`; its notes and its position can still be changed',
  ),
  backgroundFrozen: forPeople(
    'Members have voted in advance on this motion, so its background cannot be changed',
    '`item` and `items` with another `background` or `presentWording`',
  ),
  itemSettled: forPeople(
    'Item {item} is carried or postponed already: leave it out',
    '`newpoll` with `items`',
  ),
  ownVoteNeeded: forPeople(
    'Item {item} needs a vote of its own: leave it out',
    '`newpoll` with `items`: an election, an amendment, minutes to approve, or an item with votes in advance or other prepared terms',
  ),
  jointTooLong: forPeople(
    'These items are too long for one vote, at most {max:n} characters',
    '`newpoll` with `items`: the limit is 40,000',
  ),
  itemCircle: forPeople(
    'An item cannot stand under itself, or under one of its own sub-items',
    '`item` with such a `parent`',
  ),
  itemTooDeep: forPeople(
    'The agenda has at most {max:n} levels',
    '`item`, `items`: the limit is 3, and amendments do not count',
  ),
  tooManyItems: forPeople('Too many items, at most {max:n}', '`item`, `propose`: the limit is 400'),
  textsTooLong: forPeople(
    'The texts of all items are too long together, at most {max:n} characters',
    '`item`, `propose`: the limit is 300,000',
  ),
  cannotStayOpen: forPeople(
    'An amendment, or an item that is not on the agenda, cannot stay open',
    '`keepopen`',
  ),
  noFirstReading: forPeople('Only a proposal that was carried can need a second meeting', '`keepopen`'),
  tooManyTimedNotes: forPeople('Too many notes with a time, at most {max:n}', '`minute`: the limit is 200'),
  notesTooLong: forPeople(
    'The notes of all items are too long together, at most {max:n} characters',
    '`item`: the limit is 200,000, and prepared questions count too',
  ),
  tooManyProposals: forPeople(
    'There are too many proposals already: please tell the chair yours',
    '`propose`, when the proposals that nobody has accepted reach 150, or 150,000 characters',
  ),
  motionTooLate: forPeople(
    'The deadline for motions has passed',
    '`motion`, after its last day or the opening',
  ),
  proposalsWaiting: forPeople(
    'Your other proposals wait for the chair',
    "`propose`, when three of the member's proposals are pending, except for a motion or an amendment within the member's allowance",
  ),
  noMotion: forPeople(
    'An amendment needs its motion',
    '`item` of `kind` `amendment` needs a motion as `parent`',
  ),
  textChanged: forPeople(
    'Somebody else has changed this text meanwhile',
    '`item`, `items`, `details` or `rules`, whose `base` is not that of what is stored; `vote.plan` with an outdated `baseStamp`',
  ),
  itemChanged: forPeople(
    '{title} has changed meanwhile',
    '`item` or `newpoll`, whose [`itemStamp`](../clients/agenda-protocol.md#stamps) is outdated',
  ),
  officeTwice: forPeople(
    '{title} is there twice',
    '`items` with a `parent` that would get two elections of one title',
  ),
  motionChanged: forPeople(
    'The text of the motion has changed meanwhile',
    "`amend`, whose `original` is not the motion's text",
  ),
  amendmentOvertaken: forPeople(
    'The words that amendment {item} changes have changed: send reword or fall, or move it anew if it has had a vote',
    '`newpoll` on that amendment',
  ),
  notOvertaken: forPeople(
    'The words that this amendment changes are still in the motion',
    '`reword`, `fall`',
  ),
  beyondAmendment: forPeople(
    'These words go beyond the paragraphs of this amendment: move another for the rest',
    '`reword`',
  ),
  amendsNothing: forPeople('This amendment changes nothing in the text', '`amend`'),
  amendmentFirst: forPeople(
    'An amendment is to be put first: put it to the vote, or withdraw it',
    '`newpoll` on its motion',
  ),
  textUnconfirmed: forPeople(
    'An amendment was carried: confirm the text as amended first',
    '`newpoll` on its motion; `item` with its `text` confirms it',
  ),
  noElection: forPeople(
    'There is no election to come on this item',
    '`nominate` and `stand` on an item of another `kind`, on one that is done, or after the meeting',
  ),
  nominationsClosed: forPeople(
    'Nominations are closed',
    '`nominate` or `stand` by a member, for somebody who is no candidate yet, on an item that is `closed`',
  ),
  sameName: forPeople(
    'Another candidate has this name',
    '`nominate`, `stand`; the two could not be told apart on the ballot paper, so an admin or a secretary has to enter one of them under a different name',
  ),
  tooManyCandidates: forPeople(
    'Too many candidates, at most {max:n}',
    '`nominate`, `stand`: the limit is 30; those who stand and those who have not accepted are counted separately',
  ),
  notElected: forPeople('Nobody of this name was elected on this item', '`accept`'),
  noCandidate: forPeople(
    '{name} does not stand for election',
    '`newpoll` of an election on an item that has [candidates](../clients/agenda-protocol.md#candidates)',
    { label: 'No candidate' },
  ),
  candidatePassed: forPeople(
    '{name} also stands for election',
    '`newpoll` that declares an election, and whose `answers` or `bloc` lack a candidate who is not yet elected',
    { label: 'Candidate passed over' },
  ),
  noZone: forPeople('There is no such time zone', '`details`; a zone has a name such as `Europe/Berlin`'),
  invalidLink: forPeople('A link has to begin with https:// or http://', '`details`'),
  detailsFixed: forPeople('The details cannot be changed after the meeting', '`details`, `convened`'),
  askedAlready: forPeople('You have asked already', '`raise`, once for each `kind`'),
  listClosed: forPeople('The list of speakers is closed', '`raise`; points of order are still accepted'),
  listEmpty: forPeople('There is nobody on the list', '`call` without `user`'),
  nobodySpeaks: forPeople('Nobody has the floor', '`pause`, `endspeech`, and `raise` of a `reply`'),
  noTimeLimit: forPeople('This speech has no time limit', '`pause`'),
  noHands: forPeople('Nobody asks for a show of hands', '`hands` with `yes`'),
  silence: forPeople(
    'Raise your hand: only who has the floor may write now',
    '`message`, if the rules say so',
  ),
  lastDesk: forPeople('Nobody else who attends can run the meeting', '`appoint` with `keepsDesk`'),
  tooManyOfficers: forPeople('Too many have an office, at most {max:n}', '`appoint`: the limit is 50'),
  tooManyVisitors: forPeople(
    'Too many guests are listed by name, at most {max:n}',
    '`visitor`: the limit is 200',
  ),
  visitorOnRoll: forPeople('{name} is on the roll, and is checked in as a member', '`visitor`'),
  notWaiting: forPeople('This member is not waiting', '`admit`'),
  unavailable: forPeople(
    'The meeting database is not available, please try again',
    'see [Restarts and lost databases](../clients/protocol.md#restarts-and-lost-databases)',
    { isPassing: true },
  ),
  busy: forPeople(
    'The meeting is very busy, please try again',
    "20,000 commands are already queued for this meeting, the client's previous `earlier` is still pending, or too many `present` searches are",
    { isPassing: true },
  ),
  refusedByDatabase: forPeople(
    'The database refuses this: please change it, or tell the organisers',
    'see [What the database refuses](../clients/protocol.md#what-the-database-refuses)',
  ),
  unknownCharacter: forPeople(
    'The database lacks one of these characters: please leave it out',
    "the database's encoding lacks it, as LATIN1 lacks emoji",
  ),
  tooLongForDatabase: forPeople(
    'The database refuses this as too long: please make it shorter',
    "one of the site's columns is shorter than Plenum's limit",
  ),
}

export type RefusalCode = keyof typeof refusalCodes
export type CodeFor<Audience> = {
  [Code in RefusalCode]: (typeof refusalCodes)[Code]['audience'] extends Audience ? Code : never
}[RefusalCode]
/** `unsaid` has the values that only the catalogue's wording takes. */
export type RefusalValues<Code extends RefusalCode> = ValuesOf<
  (typeof refusalCodes)[Code] extends { unsaid: infer Unsaid }
    ? Unsaid
    : (typeof refusalCodes)[Code]['english']
>

/** When a field is refused with the code `invalid`. */
export const invalidFields: Readonly<Record<string, string>> = {
  vote: '`vote` is not the index of an answer',
  id: 'plenum.v1: `id` is not 1 to 64 characters of `A-Z a-z 0-9 _ -`',
  search: 'plenum.v1: `search` is not a string',
  skip: 'plenum.v1: `skip` is not a whole number, or is below 0',
  poll: 'plenum.v1: `poll` is not a number',
  note: '`mandate`',
  kind: '`newpoll` has a field that belongs to a question decided by rules, but no `kind`',
  mode: '`newpoll`',
  barred: '`newpoll`: at most 100 ids',
  class: '`newpoll`: a `name` of 1 to 100 characters, and at most 5,000 ids as `members`',
  repeats: 'that poll was not a question decided by rules',
  anyway: '`newpoll`',
  fewAgree: '`newpoll`, `checkin`',
  wasMistake: '`checkin`',
  hallTotals: '`newpoll`',
  advanceKnown: '`newpoll`',
  replaces: '`roll`: it is no id, or comes with `weight` or with `entitled` set to false',
  confirmed: '`roll`',
  isWorded: '`newpoll`',
  gone: '`gone`, `newpoll`, `endpoll`, `openurn`, `confirmcount`: a list of ids',
  isMajorityChosen: '`newpoll`',
  itemStamp: '`item`, `newpoll`',
  online: '`door`',
  election:
    '`newpoll`: `method`, `seats`, `unranked`, `leastCast` or `by` is invalid, `by` contradicts the majority, `reopen` or `dropsLast` does not suit the method, or `election` and `kind` do not match',
  seal: '`newpoll`: it must be `tellers`, and is only for secret votes',
  signers: '`newpoll`: it must be `true` or `false`, and is only for sealed urns',
  key: "`sealurn`: `key` is not a P-256 point in base64url, or is another teller's; `signs` is not a 2048-bit RSA key, or was not asked for; or tellers sign papers in this vote, and this teller has already submitted keys or was not present when the question was put",
  signature: '`countersign`: the signature does not match the paper, or there is no such paper',
  item: '`item` and `newpoll`',
  state: '`item`',
  draft:
    '`item`: the draft has no `question`, has more than 10,000 characters, or contains something that no question can have',
  closed: '`item`',
  replace: '`items`',
  people: '`items`',
  details: '`details`',
  accept: '`stand`; `accepts` of `accept`',
  paused: '`pause`',
  appointed: '`appoint`',
  replacesOthers: '`appoint`',
  keepsDesk: '`appoint`',
  held: '`convened`',
  invitedOn: '`convened`: a day such as 2026-03-14',
  invitedBy: '`convened`',
  paper:
    "`paper`: `blinded` is not a 256-byte number that is at least 1 and below the key's modulus; or `countersign` does not have one such number for each teller who signs papers; or `more` does not have one for each further paper of that vote",
  to: '`to` of `endpoll` is neither `count` nor `giveup`',
  by: '`tiebreak`',
  declared:
    '`newpoll`: its `result` or `winners` do not fit the question, `disposed` has no `words`, or `accepted` is not of a whole amendment',
}

/** When a field is refused with the code `missing`. */
export const missingFields: Readonly<Record<string, string>> = {
  type: '`type` is missing or not a string',
  message: '`message` is missing or not a string',
  question: '`question` is missing, not a string, or empty in `newpoll`',
  answers: '`answers` is missing or not an array',
  minutes: '`minutes` is missing or not a whole number',
  user: '`user` is missing or not a whole number',
  canrejoin: '`canrejoin` is missing, or neither true nor false',
  before: 'plenum.v1: `before` of `earlier` is not a whole number, or is below 1',
  entitled: '`roll`',
  holder: '`delegate`, `mandate`',
  principal: '`mandate`',
  for: '`vote`',
  items: '`items`',
  name: '`nominate`, `stand`',
  open: '`queue`',
  yes: '`hands`',
  role: '`appoint`',
}
