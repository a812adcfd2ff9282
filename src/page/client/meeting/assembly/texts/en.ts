import { speak } from '../../../kit/language.ts'
import { sealTexts } from './sealed.ts'
import type { Base, Fraction, Mode } from '../protocol.ts'

const { number, percent, plural, list } = speak('en')

const parts: Record<string, string> = {
  '1/2': 'half',
  '1/3': 'a third',
  '2/3': 'two thirds',
  '1/4': 'a quarter',
  '3/4': 'three quarters',
}

export const en = {
  number,
  percent,
  list,
  /** "More than" or "at least" a given fraction. */
  share: ([n, d]: Fraction, atLeast: boolean) =>
    `${atLeast ? 'at least' : 'more than'} ${parts[`${n}/${d}`] ?? (d === 100 ? `${n}%` : `${n}/${d}`)}`,
  /** A majority's base, worded to follow a share or a number. */
  ofBase: {
    votes: 'of all votes',
    decided: 'of the yes and no votes',
    cast: 'of all votes, abstentions included',
    present: 'of all who are here or represented',
    entitled: 'of all members entitled to vote',
  } satisfies Record<Base | 'votes', string>,
  base: {
    votes: 'votes',
    decided: 'yes and no votes',
    cast: 'votes, abstentions included',
    present: 'who are here or represented',
    entitled: 'members entitled to vote',
  } satisfies Record<Base | 'votes', string>,

  quorum: 'Quorum',
  hereAlone: (n: number, all: number) => `${number(n)} of ${number(all)} here`,
  here: (n: number, all: number) => `${number(n)} of ${number(all)} here or represented`,
  needed: (n: number) => `${number(n)} needed`,
  reached: 'quorum',
  notReached: 'no quorum yet',
  noneNeeded: 'no quorum needed',
  tellReached: (n: number, all: number) =>
    `There is a quorum now: ${number(n)} of ${number(all)} are here or represented.`,
  tellLost: (n: number, needed: number) =>
    `There is no quorum any more: ${number(n)} are here or represented, ${number(needed)} are needed.`,

  numbered: (n: number) => `Question ${number(n)}`,
  asked: 'please vote',
  done: 'you have voted',
  notAsked: 'you do not vote on this one',
  needs: (answer: string, share: string) => `“${answer}” needs ${share}.`,
  besides: (share: string) => `It also needs ${share}.`,
  mostWins: 'The answer with the most votes wins.',
  oneNeeds: (share: string) => `An answer needs ${share}.`,
  ties: {
    chair: 'In a tie, the chair decides.',
    lot: 'In a tie, lots are drawn.',
    fails: '',
  },
  modes: {
    named: 'Your name and answer go on the record.',
    hidden:
      'Nobody sees votes before the end; then all see who voted what. The operator can see them at any time.',
    secret: 'No list says who voted what.',
  } satisfies Record<Mode, string>,
  forYou: 'For yourself',
  forOther: (name: string) => `For ${name}`,
  forAll: 'For all:',
  sameForAll: 'The same for all',
  takenBy: 'This vote was cast by somebody else.',
  castVotes: (n: number) => plural(n, 'Cast the vote', 'Cast # votes'),
  changeVotes: (n: number) => plural(n, 'Change the vote', 'Change # votes'),
  stored: (answers: readonly string[]) =>
    `Stored: ${list(answers.map((answer) => `“${answer}”`))}. You can change it while the vote lasts.`,
  goneUnvoted: (n: number) => `Gone without having voted: ${number(n)}`,
  waitsForLost:
    'The vote waits for members who have lost their connection, until its time is up or you end it.',
  votedSoFar: (n: number, all: number) => `${number(n)} of ${number(all)} have voted.`,

  carried: 'Carried',
  notCarried: 'Not carried',
  tied: 'Tied',
  sum: (votes: number, of: number, base: string, part: string) =>
    `${number(votes)} of ${number(of)} ${base} (${part})`,
  /** Follows `wereNeeded`. */
  andOfAll: (n: number) => `and ${number(n)} of all members entitled to vote`,
  wereNeeded: (n: number) => plural(n, '# was needed', '# were needed'),
  nobodyVoted: 'nobody voted yes or no',
  equal: (n: number) => `${number(n)} yes and ${number(n)} no`,
  decides: { chair: 'The chair decides.', lot: 'Lots are drawn.', fails: '' },
  decidedBy: (name: string, answer: string) => `${name} decided the tie: ${answer}.`,
  drawn: (answer: string) => `Lots decided the tie: ${answer}.`,
  wins: (answer: string) => `“${answer}” wins`,
  noWinner: 'No answer has the majority',
  leads: (answers: readonly string[], sum: string) =>
    `Most votes for ${list(answers.map((answer) => `“${answer}”`))}: ${sum}`,
  answers: (answer: string, votes: number) => `${answer} ${number(votes)}`,
  turnout: (n: number, all: number) => `${number(n)} of ${number(all)} voted.`,
  blank: (n: number) => plural(n, 'One paper was blank.', '# papers were blank.'),

  proxies: 'Proxies',
  giveIt: 'Have somebody vote for you',
  giveMore: 'They vote for you when you are not here. You can take it back.',
  giveTo: 'Your proxy',
  give: 'Give the proxy',
  takeBack: 'Take it back',
  yours: (name: string) => `${name} votes for you when you are not here.`,
  youHold: 'You vote for:',
  counts: 'counts now',
  rests: 'rests while they are here',

  rules: 'Rules',
  noRules: 'Quorum, majorities and proxies are not counted yet. Choose the rules of your association:',
  useRules: 'Use these rules …',
  changeRules: 'Change the rules',
  ask: {
    rules: 'Use these rules?',
    rulesMore:
      'Everybody is told. You can change them until the meeting is opened, and not take them away again.',
    rulesYes: 'Use them',
    anyway: 'Start without a quorum?',
    anywayMore: (n: number, needed: number) =>
      `${number(n)} are here or represented, ${number(needed)} are needed. The record will say that you went on. What is decided may be contested.`,
    anywayYes: 'Start all the same',
    end: 'End the vote now?',
    endMore: (n: number) =>
      n === 0
        ? 'It is counted as it stands. Nobody’s vote is missing.'
        : plural(
            n,
            'It is counted as it stands. One has not voted yet.',
            'It is counted as it stands. # have not voted yet.',
          ),
    endYes: 'End and count',
    tie: (answer: string) => `Decide the tie: “${answer}”?`,
    tieMore: 'It goes on the record with your name, and cannot be changed.',
    tieYes: 'Decide',
    strike: (name: string) => `Strike ${name} from the roll?`,
    add: (name: string) => `Add ${name} to the roll?`,
    rollMore: (reason: string) => `The record says so, with your name and the reason: ${reason}`,
    rollYes: 'Change the roll',
    endProxy: (principal: string) => `End the proxy of ${principal}?`,
    endProxyMore: (holder: string) =>
      `${holder} votes for them no more. The record says so. Another proxy can be recorded.`,
    endProxyYes: 'End the proxy',
  },
  presets: {
    pgeu: 'PostgreSQL Europe',
    de: 'Germany: usual in a Verein',
    fr: 'France: usual in an association 1901',
    sv: 'Sweden: usual in an ideell förening',
    own: 'Our own',
  },
  explain: {
    atLeast: (n: number) => `at least ${number(n)}`,
    butSomeQuorum: 'Some questions have a quorum of their own all the same.',
    quorum: (share: string, opening: boolean) =>
      `${share} of the members must be here or represented ${opening ? 'at the opening' : 'at each vote'}.`,
    noQuorum: 'Whoever comes can decide.',
    secondCall: 'This is a second call: no quorum is needed.',
    proxies: (n: number | null) =>
      n === null
        ? 'A member may vote for any number of others.'
        : plural(n, 'A member may vote for one other.', 'A member may vote for # others.'),
    noProxies: 'Nobody votes for others.',
    ordinary: (share: string) => `A question needs ${share}.`,
    latecomers: 'Who comes late may vote.',
    noLatecomers: 'Who comes after a question was put does not vote on it.',
    secretVotes: 'A question may be put to a secret vote.',
  },
  own: {
    asFraction: 'As a fraction, such as a third',
    part: 'Quorum: this many members',
    whole: 'out of every',
    wholeMore: 'a third is 1 out of 3',
    persons: 'Quorum, as a number of members',
    named: (name: string) => `“${name}” needs`,
    tie: 'In a tie',
    ties: { fails: 'the motion fails', chair: 'the chair decides', lot: 'lots are drawn' },
    secretVotes: 'Allow secret votes',
    quorum: 'Quorum, in percent of the members',
    quorumMore: '0: none is needed',
    at: 'It is needed',
    opening: 'at the opening',
    vote: 'at each vote',
    ordinary: 'A usual question needs',
    statutes: 'A change of the statutes needs',
    secondCall: 'This is a second call',
    firstCallDate: 'Day of the first call',
    untimely: (n: number, min: number, max: number) =>
      `Days since the first call: ${n}. The rules ask for ${min} to ${max}: what is decided may be contested.`,
    perHolder: 'Proxies a member may hold',
    perHolderMore: '0: none',
    latecomers: 'Who comes late may vote',
  },

  roll: 'Roll and quorum',
  rollForecast: 'The roll is fixed when the meeting is opened. These would be on it now.',
  rollFixed: (n: number) => plural(n, 'One member is entitled to vote.', '# members are entitled to vote.'),
  hereAndFor: (present: number, represented: number) =>
    `${number(present)} are here, ${number(represented)} are represented.`,
  lobby: {
    title: 'At the door',
    admit: 'Let in',
    later: 'Later',
    notOnRoll: '(not on the roll: no vote)',
    more: (n: number) => plural(n, 'One more is at the door', '# more are at the door'),
  },
  whoIsMissing: 'Who is missing?',
  missing: (n: number) => plural(n, 'One is missing:', '# are missing:'),
  nobodyMissing: 'Nobody is missing.',
  writeCount: 'Put the count on the record',
  changeRoll: 'Change the roll',
  person: 'Member',
  choosePerson: 'Choose a member',
  namesFit: (n: number) => (n === 0 ? 'No name fits.' : plural(n, 'One name fits.', '# names fit.')),
  reason: 'Reason',
  addToRoll: 'Add …',
  strikeFromRoll: 'Strike …',

  noProxies: 'Nobody has given a proxy.',
  votesFor: (holder: string, principal: string) => `${holder} votes for ${principal}`,
  endProxy: (principal: string) => `End the proxy of ${principal}`,
  paperProxy: 'Record a proxy on paper',
  principal: 'Who is represented',
  holder: 'Who votes for them',
  note: 'What you have seen (letter of 3 March)',
  recordProxy: 'Record the proxy',

  kind: 'What it is',
  kinds: {
    motion: 'A motion',
    choice: 'A choice between answers',
    election: 'An election of persons',
    plain: 'A poll',
  },
  kindsMore: {
    motion: 'The first answer is the yes, the second the no; any other is an abstention.',
    choice: 'One of the answers wins.',
    election: 'People mark names on a paper.',
    plain: 'It has numbers only, and decides nothing.',
  },
  majority: 'What it needs',
  most: 'the most votes',
  majorityNames: {
    ordinary: 'usual',
    statutes: 'change of the statutes',
    dissolution: 'dissolution',
    purpose: 'change of the purpose',
    persons: 'a person',
  } as Readonly<Record<string, string>>,
  mode: 'Who sees the votes',
  modeNames: {
    named: 'Everybody, at once',
    hidden: 'Everybody, after the end',
    secret: 'Nobody',
  } satisfies Record<Mode, string>,
  barred: 'Who may not vote on it',
  barredMore: 'Those whom the question is about, where your rules say so.',
  admit: (name: string) => `Let ${name} vote on it`,
  extend: (n: number) => plural(n, '# minute more', '# minutes more'),
  endIt: 'End and count …',
  decideTie: 'Your rules leave it to the chair:',
  typeLot: 'Draw lots in sight of all, and say here what was drawn:',
  runOffOf: (question: string) => `Run-off: ${question}`,
  review: {
    title: 'Put this to the vote?',
    belongsTo: (item: string) => `On the item “${item}”`,
    time: 'Time to vote',
    modes: {
      named: 'Open vote, shown at once.',
      hidden: 'Open vote, shown after the end.',
      secret: 'Secret vote.',
    },
    sealed: 'The tellers seal the urn.',
    signed: 'The tellers seal the urn, and sign the papers.',
    barred: (names: readonly string[]) => `May not vote: ${list(names)}.`,
    silent: (n: number) =>
      `${plural(n, 'One nominee has', '# nominees have')} not answered, and would not be on the paper. Wait, record that they accept, or go on without them.`,
    unopposed:
      'Ask yes or no for each name. There are no more names than seats, so otherwise nobody can say no.',
  },

  seal: {
    computed: {
      busy: 'This page is computing it …',
      same: (lines: number) =>
        `This page has computed it. The record has the lines that this page was sent (${lines}).`,
      other: 'This is not the digest of what this page was sent. Tell the chair, and save the discussion.',
      unknown: 'This is the server’s word: this page has not been able to compute it.',
      check: 'Compute it',
    },
    title: 'Digest of the record:',
    more: 'Keep it: with it you can check later that the minutes are those of this evening.',
    minutes: 'Minutes',
  },
  secret: {
    phases: {
      papers: 'ballot papers are given out',
      urn: 'the urn is open',
      closed: 'the urn is being opened',
    },
    what: 'What “secret” means here',
    stay: 'Stay with this device and window until you have voted: your ballot paper is kept only here. A private window forgets it when closed.',
    storesNothing:
      'This window keeps nothing. If you close it or load it again your ballot paper is lost, and there is no second one.',
    drawAnyway: 'Get the paper here all the same',
    drawing: 'Your ballot paper is being made …',
    ready: 'Your ballot paper is ready. You can vote as soon as the urn is open.',
    withProxy: (name: string) =>
      `${name} has drawn your ballot paper as your proxy, and votes for you on this question. If you gave them no proxy, tell the chair at once.`,
    withOther: (name: string) => `${name} has the ballot paper for this vote.`,
    inYourName:
      'A ballot paper was given out in your name, but this page did not get it. If that was not you on another page or device, nor your proxy, tell the chair at once: somebody else may vote with it.',
    tooLate: 'The ballot papers had been given out before.',
    review: 'Review your vote …',
    ask: 'Put this into the urn?',
    yes: 'Into the urn',
    forGood: 'It cannot be changed afterwards, like paper in an urn.',
    keepOpen: 'Keep this page open until it says “It is in the urn”.',
    sealed:
      'Chosen. It goes to the urn within half a minute, so that nobody can tell by the time whose it is. Please keep this page open until then: if you close it or load it again, the ballot goes at once, and the time can give you away.',
    cast: 'It is in the urn.',
    showCode: 'Show the code of the ballot',
    code: 'Code:',
    blankPaper: 'Blank',
    wrongKey:
      'This page was given another key than the record names. It asks for no ballot paper, as that one could be told from others. Please tell the chair.',
    wrong: 'This page has found a mistake in the count. Please tell the chair, and keep the list.',
    unlisted:
      'This vote has no list of ballots, so it ended without a result. If a result was announced, tell the chair.',
    unread: 'This page could not read the ballots to count them.',
    list: 'All ballots',
    proof: 'What proves it',
    open: 'Open the urn …',
    openAsk: 'Open the urn?',
    openMore: 'No more ballot papers are given out. Whoever has none does not vote.',
    openYes: 'Open the urn',
    fit: 'Not for elections that a law has rules for, nor where people can be made to vote under watch. It takes at least 5 people and 2 minutes. If whoever runs the server, or their superior, is a candidate and is not trusted, the vote should be held another way.',
    limits: [
      'No list says who voted what: neither the record nor the database, whoever looks at them later.',
      'Whoever runs the server could still find out during the vote, by changing the server or this page, or by watching who sends when.',
      'Whoever runs the server could also add ballots, or count before the end. Tellers guard against the first if they sign the papers too, and against the second if they seal the urn.',
      'If whoever runs the server, or their superior, is a candidate and is not trusted, the vote should be held another way.',
      'Whoever looks over your shoulder sees what you choose, and if all vote alike everybody knows.',
      'Keep the code of your ballot to yourself until the end: it shows how you have voted.',
    ],
    seal: sealTexts.en,
    failures: {
      closed: 'Your ballot did not reach the urn in time.',
      refused: 'The urn did not take your ballot. Please tell the chair.',
      unsealed:
        'This page was given keys that the record does not name. It casts nothing, and your ballot paper stays good. Please tell the chair.',
      unsigned: 'The signature on your ballot paper is wrong. Please tell the chair.',
      unstamped: 'The receipt of the urn is wrong. Please tell the chair.',
    },
    recounted: (n: number, all: number) =>
      (
        [
          'This page has counted all # ballots itself, and got the same.',
          'Your ballot is one of the # that are counted; this page has counted the same.',
        ][n] ?? 'Your ballots are among the # that are counted; this page has counted the same.'
      ).replace('#', number(all)),
    papers: (n: number, all: number) => `${number(n)} of ${number(all)} have a ballot paper.`,
    without: (n: number) => plural(n, 'One has none:', '# have none:'),
  },
}

export type AssemblyTexts = typeof en
