import { speak } from '../../kit/language.ts'
import { refusalsIn } from '../../kit/refusals.ts'
import { talkTexts } from '../../kit/talk/texts.ts'
import { technical } from '../protocol.ts'

const { number, percent, plural, list } = speak('en')

/** The keys are errors of the server (src/meeting/) and of the page itself; # stands for a number. */
const refusals = {
  'The poll was over before your vote could be sent': 'The poll was over before your vote could be sent.',
  'Permission denied': 'You may not do this: only the chair may.',
  'This text is reserved for the meeting record':
    'This text is reserved for the meeting record: please word it differently.',
  'This meeting is closed': 'The meeting is closed: nothing more can be said or done.',
  'There is no active poll': 'No poll is under way (any more).',
  'Vote for the wrong question received': 'Another poll is under way by now: please vote in that one.',
  'Another poll is under way': 'Another poll is under way by now: nothing was done to it.',
  'Meeting is already open': 'The meeting is open already.',
  'Meeting is already finished': 'The meeting is finished already.',
  'Meeting is not open': 'The meeting is not open: it has to be opened first.',
  'There is already an active poll': 'A poll is under way already: wait for its end, or abort it.',
  'This question was just asked, please word it differently or wait a moment':
    'This question was just asked: please word it differently, or wait a moment.',
  'User to kick not found': 'This person is not here any more.',
  'You cannot disconnect yourself': 'You cannot remove yourself.',
  'The meeting database is not available, please try again':
    'The database of the meeting does not answer: please try again in a moment.',
  'The meeting is very busy, please try again':
    'Too much is being said at the moment: please try again in a moment.',
  'Question too long, at most # characters':
    'The question is too long: at most # characters. Please make it shorter.',
  'Answer too long, at most # characters':
    'An answer is too long: at most # characters. Please make it shorter.',
  'Too many answers, at most #': 'There are too many answers: at most # are possible.',
  'Too few answers, at least #': 'There are too few answers: at least # are needed.',
  'The answers must be different': 'The answers must be different.',
  'Invalid or no minutes, from # to #': 'The time is # to # minutes.',
}

export type Refusals = Record<keyof typeof refusals, string>

export const en = {
  ...talkTexts.en,
  number,
  percent,
  list,
  meeting: 'Meeting',
  skip: 'Skip to your message',
  leave: 'Leave the meeting',
  leaveShort: 'Leave',
  record: 'Record',
  sound: 'Sound at polls',
  readLines: 'Read out new lines',
  states: {
    pending: 'Not open yet',
    open: 'Open – on the record',
    finished: 'Finished',
    closed: 'Closed',
  },
  unreached: 'The meeting cannot be reached at the moment.',
  gone: {
    left: 'You have left the meeting',
    leftMore: 'The others see that you have gone.',
    comeBack: 'Enter again',
    elsewhere: 'You are in this meeting in another window',
    elsewhereMore:
      'A member is in a meeting once. This window is disconnected; what you have typed here is kept.',
    useThis: 'Use this window instead',
    kicked: 'You have been removed from this meeting',
    kickedMore: 'You may enter it again.',
    kickedForGoodMore: 'For good: only the operator can let you in again. Please speak to the organisers.',
    refused: 'You are not allowed to enter this meeting',
    refusedMore: 'The address may be out of date: open the meeting from the association’s site once more.',
    over: 'This meeting is finished and can no longer be entered',
    waiting: 'The chair has to let you in',
    waitingMore:
      'The meeting has begun, and the chair can see that you are at the door. Keep this page open: it enters by itself.',
    noProxy: 'The rules of this meeting do not allow this proxy',
    noProxyMore:
      'They allow no proxies, or not so many for one person. The member can cancel the proxy on the association’s site, and attend in person.',
    underWay: 'This meeting is under way and can no longer be entered',
    early: 'This meeting cannot be entered yet',
    deleted: 'This meeting no longer exists',
    unreadable: 'The meeting’s database refuses to let you in. Please tell the organisers.',
    tryAgain: 'Try again',
  },
  views: 'Parts of the meeting',
  present: 'Present',
  desk: 'Chair’s desk',
  deskShort: 'Chair',
  pendingTitle: 'The meeting has not been opened yet',
  pendingMember:
    'You are in: keep this page open. Once the chair opens the meeting, what is said goes on the record, and polls appear here by themselves. Until then you can talk with those who are here.',
  pendingChair:
    'Open it at the chair’s desk when its time has come. What is said from then on goes on the record.',
  cameIn: (names: readonly string[], more: number) =>
    `${list(more > 0 ? [...names, `${number(more)} more`] : names)} came in`,
  wentOut: (names: readonly string[], more: number) =>
    `${list(more > 0 ? [...names, `${number(more)} more`] : names)} left`,
  haveVoted: (names: readonly string[], more: number) =>
    `${list(more > 0 ? [...names, `${number(more)} more`] : names)} voted`,
  inZone: (time: string, zone: string) => `${time} (${zone})`,
  you: 'you',
  closedForWords: 'The meeting is closed: nothing more can be said.',
  fieldTooLong: (limit: number, n: number) =>
    `${plural(n, '# character', '# characters')} too many: at most ${number(limit)} are possible.`,
  refused: 'That was not done',
  commands: {
    message: (text: string) => text,
    vote: 'Your vote',
    open: 'Open the meeting',
    finish: 'Finish the meeting',
    newpoll: (question: string) => `Start the poll: ${question}`,
    abortpoll: 'Abort the poll',
    kick: (name: string) => `Remove ${name}`,
    desk: 'What you did for the assembly',
  },
  refusal: refusalsIn('en', refusals, technical),
  poll: 'Poll',
  pollNow: 'Poll – your vote is asked for',
  pollVoted: 'Poll – you have voted',
  openVote: 'Your name and answer go on the record.',
  yourVote: 'Your vote',
  ballotKey: (key: string) => `${key} leads to your vote.`,
  timeLeft: 'Time left',
  timeUp: 'Time is up, the votes are being counted',
  secondsLeft: (seconds: number) =>
    seconds >= 60
      ? plural(Math.round(seconds / 60), '# minute left to vote', '# minutes left to vote')
      : plural(seconds, '# second left to vote', '# seconds left to vote'),
  votes: (n: number) => plural(n, '# vote', '# votes'),
  chooseFirst: 'Choose an answer',
  castVote: (answer: string) => `Vote “${answer}”`,
  changeVote: (answer: string) => `Change to “${answer}”`,
  voted: (answer: string) => `Voted “${answer}”`,
  votedFor: (answer: string) => `You have voted “${answer}”. You can change it while the poll lasts.`,
  voteSending: 'Your vote is being sent …',
  voteStuck: 'Your vote could not be stored yet. It is being tried again.',
  voteWaits: 'Your vote will be sent when the connection is back.',
  aside: 'Put aside',
  moreBelow: 'The ballot goes on below',
  smaller: 'Make the poll smaller',
  larger: 'Show the whole poll',
  result: 'Result',
  results: (n: number, parts: readonly string[]) =>
    n === 0 ? 'Nobody has voted.' : `${plural(n, '# vote', '# votes')}: ${list(parts)}.`,
  share: (answer: string, votes: number) => `${number(votes)} ${answer}`,
  leads: (answer: string, votes: number, all: number) =>
    `“${answer}” has the most votes: ${number(votes)} of ${number(all)}.`,
  leadTogether: (answers: readonly string[], votes: number) =>
    `${list(answers.map((answer) => `“${answer}”`))} have the most votes, ${number(votes)} each.`,
  turnoutWas: (voted: number, present: number) => `${number(voted)} of ${number(present)} present voted.`,
  endings: {
    voted: 'Everyone present has voted.',
    time: 'The time was up.',
    finished: 'The meeting was finished.',
    aborted: 'The poll was aborted: it has no result.',
    ended: 'The chair ended it.',
  },
  smallerResult: 'Make the result smaller',
  largerResult: 'Show the whole result',
  closeResult: 'Close the result',
  search: 'Search by name',
  shown: (n: number, all: number) => `${number(n)} of ${number(all)}`,
  someShown: 'Admins and those who spoke lately. Search finds everybody.',
  nobody: 'Nobody of this name is here.',
  proxyFor: (proxy: string, name: string) => `${proxy}, for ${name}`,
  admin: 'chair',
  hasVoted: 'has voted',
  removePerson: (name: string) => `Remove ${name} …`,
  theMeeting: 'The meeting',
  bigScreen: 'Show it on a big screen',
  decideByRules: 'Decide by rules: quorum, majorities, proxies',
  partMissing: 'Part of this page could not be loaded. Load the page again.',
  pendingMore: 'Members come in. What is said now is not part of the official record.',
  openMore: 'All that is said is part of the record.',
  finishedMore: 'Polls can be held again once it is open.',
  openIt: 'Open the meeting …',
  reopenIt: 'Open it again …',
  finishIt: 'Finish the meeting …',
  pollUnderWay: 'Poll under way',
  turnout: (voted: number, all: number) => `${number(voted)} of ${number(all)} present have voted.`,
  missing: (n: number) => plural(n, 'One has not voted yet:', '# have not voted yet:'),
  andMore: (n: number) => `and ${number(n)} more`,
  nobodyMissing: 'Nobody’s vote is missing.',
  abortIt: 'Abort the poll …',
  prepared: 'Prepared polls',
  preparedMore: 'Kept in this browser only. One click starts a poll.',
  noPrepared: 'None yet. Write one below, and start it when its time has come.',
  start: 'Start',
  startMore: 'It begins at once and goes on the record; everyone present may vote.',
  sameAnswers: (answers: readonly string[]) => `Same answers again: ${list(answers)}`,
  addAnswer: 'Add an answer',
  startPoll: (question: string) => `Start the poll “${question}”`,
  held: 'was held',
  edit: 'Edit',
  editPoll: (question: string) => `Edit “${question}”`,
  up: (question: string) => `Move “${question}” up`,
  down: (question: string) => `Move “${question}” down`,
  deletePoll: (question: string) => `Delete “${question}” …`,
  whyNoStart: 'A poll can be started while the meeting is open and no other poll is under way.',
  minutes: (n: number) => plural(n, '# minute', '# minutes'),
  newPoll: 'New poll',
  changePoll: 'Change the poll',
  question: 'Question',
  answer: (n: number) => `Answer ${number(n)}`,
  optional: 'optional',
  minutesLabel: 'Minutes',
  defaults: ['Yes', 'No', 'Abstain'],
  keep: 'Keep for later',
  keepChanges: 'Keep the changes',
  cancel: 'Cancel',
  faults: {
    question: 'The question is missing.',
    answers: 'At least two answers are needed.',
    equal: 'The answers must be different.',
    minutes: (max: number) => `The time is 1 to ${number(max)} minutes.`,
    long: 'The question or an answer is too long.',
  },
  ask: {
    open: 'Open the meeting?',
    openByRules:
      'From then on all that is said is part of the permanent record, and the rules and the roll are fixed. Members on the roll can still enter if the rules let latecomers vote; you see all others at the door, and can let them in.',
    openMore:
      'From then on all that is said is part of the permanent record, and who is not in the meeting by then can no longer enter.',
    openHere: (n: number) => plural(n, 'One member is here.', '# members are here.'),
    absent: (n: number) => plural(n, 'One member is missing:', '# members are missing:'),
    nobodyAbsent: 'Nobody is missing.',
    openYes: 'Open the meeting',
    finish: 'Finish the meeting?',
    finishMore: 'The record ends here, and no more polls can be held.',
    finishPoll: 'The poll under way ends at once and is counted.',
    finishYes: 'Finish the meeting',
    abort: 'Abort this poll?',
    abortMore: (n: number) =>
      n === 0
        ? 'It ends without a result.'
        : plural(
            n,
            'It ends without a result; the one vote that was cast is void.',
            'It ends without a result; the # votes that were cast are void.',
          ),
    abortYes: 'Abort the poll',
    abortNo: 'Let it go on',
    kick: (name: string) => `Remove ${name} from the meeting?`,
    kickMore: 'The connection is ended at once, and the record says so.',
    kickAfter: 'Afterwards',
    kickReturn: 'May come back',
    kickForGood: 'Stays out for good – only the operator can lift that',
    kickYes: (name: string) => `Remove ${name}`,
    remove: 'Delete this prepared poll?',
    removeMore: 'It is not kept anywhere else.',
    removeYes: 'Delete',
    leave: 'Leave the meeting?',
    leaveMore: 'The record says that you have left.',
    leaveOpen: 'The meeting is open: you may not be able to enter it again.',
    leaveYes: 'Leave',
  },
  tell: {
    poll: (question: string, answers: readonly string[]) =>
      `A poll begins: ${question} Answers: ${list(answers)}.`,
    result: (question: string, sentence: string) => `Result of the poll: ${question} ${sentence}`,
    lines: (n: number) => plural(n, '# new line', '# new lines'),
  },
  titlePoll: 'Poll!',
}

/** The texts that every language must provide. */
export type Texts = typeof en
