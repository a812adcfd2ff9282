import { fill, fits, type ValuesOf } from './wording.ts'

// Every system line. Its English is stored and sealed, and is all that the site's page gets, so it never changes:
// readers get the wording of the catalogues `lines` and `workings`. Pages use this file too.

export type Kind =
  /** The record's beginning and end. */
  | 'milestone'
  /** What everybody should learn, and a page shows nowhere else. */
  | 'notice'
  /** A step of the agenda that the pages show themselves. */
  | 'step'
  | 'presence'
  /** The one line with which each vote begins. */
  | 'asked'
  /** One member's vote. */
  | 'vote'
  /** A vote's terms, progress and arithmetic. */
  | 'poll'
  | 'tally'
  | 'result'
  /** Keys, digests and fingerprints. */
  | 'proof'

/** Who gets a line in a crowd. In a smaller meeting everybody gets all lines. */
export type LineAudience = 'everybody' | 'admins'

const of =
  (kind: Kind, audience: LineAudience = 'everybody') =>
  <const English extends string>(english: English) => ({ kind, audience, english })

const [milestone, notice, asked, poll] = [of('milestone'), of('notice'), of('asked'), of('poll')]
const [step, tally, result, proof] = [of('step'), of('tally'), of('result'), of('proof')]
const [presence, vote] = [of('presence', 'admins'), of('vote', 'admins')]

export const phrases = {
  base: {
    decided: 'the yes and no votes',
    cast: 'all votes with abstentions',
    present: 'those present or represented',
    entitled: 'all entitled members',
    marked: 'the papers with a name',
    papers: 'all papers',
  },
  bound: { above: 'more than', atLeast: 'at least' },
  reach: { above: 'more than', atLeast: 'at least' },
  measure: { heads: 'heads', shares: 'shares' },
  success: { met: 'met', missed: 'not met' },
  standing: {
    met: 'there is a quorum',
    missed: 'there is no quorum',
    holds: 'the quorum of the opening holds',
  },
  pool: {
    decided: 'the shares that vote yes or no',
    cast: 'the shares that vote, with abstentions',
    present: 'the shares present or represented',
    entitled: 'all shares',
  },
  quorum: { met: 'a quorum', missed: 'no quorum' },
  waiver: {
    none: 'no quorum is needed',
    secondCall: 'second call: no quorum is needed',
    opening: 'the quorum of the opening holds',
  },
  decider: { chair: 'the chair', lot: 'the lot' },
  how: { chair: 'as the chair', lot: 'by lot' },
  paper: {
    single: 'one name a paper',
    limited: 'up to one name for each seat',
    approval: 'any number of names',
    each: 'yes or no for each name',
    ranked: 'names in order of preference',
  },
  method: {
    scottish: 'the single transferable vote, Scottish rules of 2007',
    meek: "the single transferable vote, Meek's method",
    schulze: 'the Schulze method, with winning votes',
    borda: 'the Borda count, with one point for the last name and one more for each rank above it',
  },
  unranked: {
    last: 'is below all ranked names',
    noOpinion: 'is not compared with other names',
    passedOver: 'gets no part of that vote',
    voids: 'makes the paper void',
  },
  fate: { exclusion: 'is excluded', surplus: 'passes on their surplus first', seat: 'is elected' },
  settled: {
    earlierStage: 'by an earlier stage',
    lot: 'by lot',
    order: 'by the order of the paper, which changes no seat',
  },
  role: {
    chair: 'chair',
    secretary: 'secretary',
    teller: 'teller',
    checker: 'checker',
    usher: 'usher',
    signer: 'signer',
  },
  manner: {
    hands: 'by show of hands',
    paper: 'on ballot papers in the hall',
    assent: 'by asking for objections',
    declared: 'by a declaration of the chair',
  },
  result: {
    carried: 'carried',
    rejected: 'rejected',
    accepted: 'accepted by the mover',
    disposed: 'disposed of',
    chosen: 'chosen',
    elected: 'elected',
  },
  state: { withdrawn: 'withdrawn', postponed: 'postponed', now: 'now', done: 'done' },
  actor: { organiser: 'organiser', command: 'command' },
  deed: {
    exported: 'links exported',
    printed: 'invitation printed',
    mailed: 'invitation mailed',
    shown: 'link seen',
    replaced: 'link replaced',
    backup: 'backup with all links made',
    added: 'added to those invited',
    suspended: 'taken off those invited',
    readdressed: 'address changed',
    accountChanged: 'account changed',
    reweighed: 'shares changed',
    renamed: 'name changed',
    guest: 'invited as a guest',
    chair: 'made a chair',
    unchair: 'no longer a chair',
    mailServer: 'mail server set',
    mailsOnly: 'links are only mailed',
    mailsOnlyEnded: 'new links can be seen again',
  },
} as const

const share = '{yes:n} of {of:n} ({percent:percent} %)'
const majority = `${share}, {needed:n} needed of {base:phrase}` as const
const part = '{bound:phrase} {numerator:n}/{denominator:n}'
const attendance =
  'Present or represented: {here:n} of {entitled:n} ({percent:percent} %), {represented:n} of them represented'
const presentAlone =
  'Present: {here:n} of {entitled:n} ({percent:percent} %); represented, and not counted: {represented:n}'
const withAdvance =
  'For the quorum: {here:n} of {entitled:n} ({percent:percent} %); present: {present:n}, represented: {represented:n}, by votes in advance: {advance:n}'
const quorum = 'at least {needed:n} are needed: there is {quorum:phrase}'
const special = 'Question {number:n} has a rule: '
const organised = "Organisers' log, {at}, {actor:phrase} {by}: {deed:phrase}"

export const lineCodes = {
  opened: milestone('This meeting is now open'),
  finished: milestone('This meeting is now finished'),
  recording: notice('Anything sent from now on will be part of the permanent record'),
  typedUp: notice('The meeting is entered after its day by {by}'),
  unopened: notice('The opening was taken back by {by}'),
  reopened: notice('This meeting is being re-opened by {by}'),
  adjourned: notice('The meeting was adjourned by {by}'),
  resumed: notice('The meeting was resumed by {by}'),
  statedAdjourned: notice(
    'Adjourned, as stated afterwards by {by}; minutes after the last business: {minutes:n}',
  ),
  statedStayed: notice('After six silent hours, {by} states that everybody has stayed'),
  quorumLapsed: notice('After a break of six hours or more, the quorum has to be reached anew'),

  joined: presence('Member {name} joined the meeting'),
  joinedByProxy: presence('Member {name} joined the meeting (through proxy {proxy})'),
  rejoined: presence('Member {name} re-joined the meeting'),
  rejoinedByProxy: presence('Member {name} re-joined the meeting (through proxy {proxy})'),
  left: presence('Member {name} left the meeting'),
  kicked: notice('User {name} has been disconnected by {by}'),
  kickedByOperator: notice('User {name} has been disconnected by the operator'),
  admitted: notice('{name} was let in by {by}'),

  pollOpened: asked('A new poll has been posted for {question}'),
  pollExtended: poll('Minutes by which this poll lasts longer: {minutes:n}'),
  stillAwaited: poll(
    'Everybody who is connected has voted. The poll waits for {count:n} more, unless an admin sends /end: {people:list}',
  ),
  endedWithout: poll('{by} ends the poll without the votes of: {people:list}'),
  allVoted: poll('All attendees have voted, poll has completed.'),
  pollEnded: poll('Poll has completed'),
  pollAborted: result('The current poll has been aborted'),
  tally: tally('Answer "{answer}": {votes:votes}'),
  voted: vote('{name} voted {answer}'),
  votedFor: vote('{name} voted for {principal}: {answer}'),
  voteChanged: vote('{name} changed their vote to {answer}'),
  voteChangedFor: vote('{name} changed their vote for {principal}: {answer}'),

  roll: poll('Members on the roll: {entitled:n}'),
  enrolled: notice('The roll was changed by {by}: {name} may vote ({reason})'),
  struck: notice('The roll was changed by {by}: {name} may not vote any more ({reason})'),
  substituted: notice('{by} gave the place of {delegate} to {name}'),
  census: poll(`${attendance}; ${quorum}`),
  censusWaived: poll(`${attendance}; {waiver:phrase}`),
  presentCensus: poll(`${presentAlone}; ${quorum}`),
  presentCensusWaived: poll(`${presentAlone}; {waiver:phrase}`),

  weighed: notice('Shares of {name}: {shares:decimal}'),
  sharesCensus: poll(
    'For the quorum count {here:n} of {entitled:n} members, with {shares:decimal} of {all:decimal} shares; shares needed: {reach:phrase} {limit:decimal}, members needed: {needed:n}; {standing:phrase}',
  ),
  byShares: poll(`Question {number:n} needs ${part} of {pool:phrase}; may vote: {electors:n}`),
  alsoByShares: poll(`Question {number:n} needs besides ${part} of {pool:phrase}`),
  alsoByHeads: poll(`Question {number:n} needs besides, by heads, ${part} of {base:phrase}`),
  sharesFor: poll('Shares for "{answer}": {shares:decimal}'),
  threshold: poll(
    'Question {number:n} by {measure:phrase}: {yes:decimal} of {of:decimal}, {reach:phrase} {limit:decimal} needed: {success:phrase}',
  ),
  thresholdOf: poll(
    'Question {number:n}, votes for {name} by {measure:phrase}: {yes:decimal} of {of:decimal}, {reach:phrase} {limit:decimal} needed: {success:phrase}',
  ),
  weighs: poll(`${special}each vote counts with its shares`),
  severalPapers: poll(`${special}members get one ballot paper for every {shares:decimal} of their shares`),
  mayReopen: poll(`${special}the last answer is no person, but re-opens the nominations`),
  openTie: poll(`${special}a tie stays open, and no lot is drawn`),
  dropsLast: poll(`${special}if nobody is elected, the last drops out`),
  passedOver: poll(`${special}the count passes over name {place:n} of the ballot`),
  leastCast: poll(`${special}at least {needed:n} votes must be cast`),
  leastShares: poll(`${special}at least {shares:decimal} shares must vote`),
  classVotes: poll(`${special}only the class "{name}" votes; its members: {members:n}`),
  castingOnly: poll(`${special}{name} is in the chair, and has only a casting vote`),
  votesCast: poll('Question {number:n}: votes cast: {votes:n}, at least {needed:n} needed: {success:phrase}'),
  sharesCast: poll(
    'Question {number:n}: shares that voted: {shares:decimal}, at least {limit:decimal} needed: {success:phrase}',
  ),
  nominationsReopened: result('The nominations are re-opened'),
  electedByShares: result('Elected: {name}, by {yes:n} of {of:n} ballots, with shares: {shares:decimal}'),
  notElectedByShares: poll(
    'Not elected: {name}, by {yes:n} of {of:n} ballots, with shares: {shares:decimal}',
  ),
  carriedByThresholds: result('Carried: every threshold is met'),
  notCarriedByThresholds: result('Not carried: a threshold is not met'),
  tiedByThresholds: result('Tied: exactly half is for it; {decider:phrase} decides'),
  chosenByThresholds: result('Chosen: {answer}, which meets every threshold'),
  noneByThresholds: result('No answer has the majority at every threshold'),

  proxies: poll('Proxies: {people:list}'),
  proxiesEnded: notice('Proxies that ended, as the rules or the roll do not allow them: {people:list}'),
  proxiesResting: notice('Proxies that rest, as the rules do not let this chair hold them: {people:list}'),
  proxyException: notice('{by} recorded a proxy of {principal} for {holder} against the rules: {reason}'),
  proxyGiven: notice('{principal} gave {holder} a proxy'),
  proxyRecorded: notice('{principal} gave {holder} a proxy (recorded by {by})'),
  proxyNoted: notice('{principal} gave {holder} a proxy (recorded by {by}: {note})'),
  proxyByOperator: notice('{principal} gave {holder} a proxy (recorded by the operator)'),
  proxyDeclined: notice('{holder} declined the proxy of {principal}'),
  proxyRevoked: notice('{principal} took the proxy of {holder} back'),
  revocationRecorded: notice('{principal} took the proxy of {holder} back (recorded by {by})'),
  revocationNoted: notice('{principal} took the proxy of {holder} back (recorded by {by}: {note})'),
  revocationByOperator: notice('{principal} took the proxy of {holder} back (recorded by the operator)'),
  siteProxyCancelled: notice('The proxy of {name} was cancelled: {proxy}'),
  siteProxyForbidden: notice('The rules do not allow the proxy of {name}: {proxy}'),

  withoutQuorum: notice('{by} put this question without a quorum'),
  byMostVotes: poll('Question {number:n} is decided by the most votes; may vote: {electors:n}'),
  byMajority: poll(`Question {number:n} needs ${part} of {base:phrase}; may vote: {electors:n}`),
  byMinimum: poll(`Question {number:n} also needs the yes of ${part} of all entitled members`),
  repeats: poll('Question {number:n} is a new vote on question {earlier:n}'),
  barred: poll('{name} may not vote on question {number:n}'),
  proxiesBarred: poll('Not cast on question {number:n} by a proxy who may not vote on it: {people:list}'),
  votesHeld: poll("Votes held for others, to be cast on Plenum's page: {people:list}"),
  elects: poll(
    "Question {number:n} elects {seats:n} of {names:n}, with {paper:phrase}; votes are cast on Plenum's page",
  ),
  countedBy: poll('Question {number:n} is counted by {method:phrase}; may vote: {electors:n}'),
  unranked: poll('Question {number:n}: a name without a rank {unranked:phrase}'),

  papersKey: proof('Question {number:n} is a secret ballot; its papers are signed by key {key:hex}'),
  stampsKey: proof('Ballots of question {number:n} are stamped by key {key:hex}'),
  tellerKey: proof('Question {number:n} is sealed with key {key:hex} of {name}'),
  signers: proof('Ballot papers of question {number:n} are signed by these tellers too: {people:list}'),
  urnOpened: poll('The urn of question {number:n} is open; papers given out: {papers:n}'),
  noPaper: poll('Question {number:n}: no paper: {people:list}'),
  notAwaited: poll('Connection lost, and passed over by {by} in question {number:n}: {people:list}'),
  markedGone: poll('Marked as gone by {by} in question {number:n}: {people:list}'),
  takenOut: poll('Question {number:n}: had gone before it, and take no part: {people:list}'),
  markedGoneBetween: poll('Marked as gone by {by}: {people:list}'),
  pollResumed: poll('Question {number:n}: the server was interrupted, so the vote lasts another minute'),
  lastCall: poll('The urn of question {number:n} is about to be closed'),
  urnClosed: poll("The urn of question {number:n} is closed; it waits for a teller's key"),
  urnUnsealed: proof('The urn of question {number:n} was opened with the key of {name}'),
  listRoot: proof(
    'The list of question {number:n} has the root {root:hex}; ballots: {ballots:n}, papers: {papers:n}',
  ),
  keyGivenUp: notice("{by} stopped waiting for a teller's key"),
  urnNeverOpened: notice('The urn was never opened: the vote has no result'),
  urnLost: notice('The urn is not in the backup from which the server was restored: the vote has no result'),
  keysLost: notice("The urn cannot be opened: no teller's key is left"),

  checkedIn: presence('Member {name} was checked in by {by}'),
  checkedInOnPaper: presence('Member {name} was checked in by {by}, to vote on paper'),
  checkedInAtBooth: presence('Member {name} was checked in by {by}, to vote at the booth'),
  boothSetUp: proof('The booth was set up by {by}'),
  boothOpened: poll('Question {number:n}: the booth was opened for {name} by {by}'),
  checkedOut: presence('Member {name} was checked out by {by}'),
  checkInUndone: step('The check-in of {name} was undone as a mistake by {by}'),
  visitorListed: step('{by} listed a guest as present: {name}'),
  visitorUnlisted: step('{by} took a guest off the list of those present: {name}'),
  heldInHall: poll('Question {number:n} is decided {manner:phrase}'),
  onPaper: poll('Question {number:n}: voting on paper: {people:list}'),
  fewAgreed: notice(
    'Question {number:n}: {by} recorded that these voters were told that so few papers may show how they vote, and agree: {people:list}',
  ),
  hallCounted: poll(
    'Question {number:n}: votes in the hall: {papers:n} of {voters:n}, entered by {name}, confirmed by {by}',
  ),
  objected: notice('Member {name} objected to question {number:n}'),
  assented: result('Question {number:n} is adopted without objection'),
  declared: result('Question {number:n} is declared without a count: {result:phrase}'),
  // The closing quotation marks keep a person's words from ending like another line.
  declaredWords: result('Question {number:n}: in the words of the chair: "{words}"'),
  declaredChosen: result('Question {number:n}: the answer is "{answer}"'),
  countDemanded: notice('Question {number:n}: a count is demanded by "{name}"'),
  demandRecorded: notice(
    'Question {number:n}: a count is demanded in the hall by "{name}", as recorded by "{by}"',
  ),
  declarationReplaced: result('Question {number:n} is replaced by the count of question {later:n}'),
  stoodDown: result('Question {number:n}: "{name}" withdrew from the tie'),
  answerAdopts: poll('Question {number:n}: item {item:label} is adopted by the answer "{answer}"'),
  wordsPut: poll('Question {number:n} puts these words: "{words}"'),
  wordingPut: poll('Question {number:n} has for "{answer}" these words: "{words}"'),
  electsBloc: poll('Question {number:n} elects, if it is carried: {people:list}'),
  electedInBloc: result('Elected: {name}, by the decision on question {number:n}'),
  // This line has no text that a person writes, so that no other line can pass for it.
  annulled: result('Question {number:n} is annulled'),
  annulledFor: notice('Reason for annulling question {number:n}, given by {by}: {reason}'),

  advanceCensus: poll(`${withAdvance}; ${quorum}`),
  advanceCensusWaived: poll(`${withAdvance}; {waiver:phrase}`),
  advanceHeld: poll(`${special}votes in advance, which stay closed until its end: {votes:n}`),
  advanceChanged: poll(
    `${special}votes in advance that were cast on another wording or other names: {votes:n}`,
  ),
  advanceLeftOut: poll(`${special}votes in advance that do not count in it: {votes:n}`),
  advanceCounted: poll('Question {number:n}: votes in advance that count: {people:list}'),
  advanceLapsed: poll('Question {number:n}: votes in advance that lapsed with its change: {people:list}'),
  advanceReplaced: poll('Question {number:n}: votes in advance that gave way in the meeting: {people:list}'),

  votesFor: poll('Votes for {answer}: {people:list}'),
  votesAgainst: poll('Votes against {answer}: {people:list}'),
  votesBlank: poll('Blank papers: {people:list}'),
  ranking: poll('Ranking {answer}: {people:list}'),
  blanks: poll('Question {number:n}: blank papers: {papers:n}'),
  unread: poll('Question {number:n}: void ballots, which no key can open: {papers:n}'),
  turnout: poll('Question {number:n}: {silent:n} of {electors:n} did not vote'),
  minimum: poll('Of all entitled members {yes:n} were for it, {needed:n} needed'),
  carried: result(`Carried: ${majority}; abstentions: {abstain:n}`),
  notCarried: result(`Not carried: ${majority}; abstentions: {abstain:n}`),
  tied: result('Tied: {yes:n} yes, {no:n} no; {decider:phrase} decides'),
  tiedWithAbstentions: result('Tied: {yes:n} yes of {of:n} votes with abstentions; {decider:phrase} decides'),
  tieDecided: result('{by} decided the tie {how:phrase}: {answer}'),
  chosenByMost: result('Chosen: {answer}, with the most votes'),
  chosen: result(`Chosen: {answer}, by ${majority}`),
  noneHasMost: result('No answer has the most votes'),
  noneHasMajority: result(`No answer has the majority: ${majority}`),

  elected: result(`Elected: {name}, by ${share}`),
  electedByMajority: result(`Elected: {name}, by ${majority}`),
  drawn: result(`Elected by lot: {name}, by ${share}`),
  drawnByMajority: result(`Elected by lot: {name}, by ${majority}`),
  electedByRanks: result('Elected: {name}, by the ranks'),
  notElected: poll(`Not elected: {name}, by ${share}`),
  notElectedByMajority: poll(`Not elected: {name}, by ${majority}`),
  notElectedWithheld: poll('Not elected: {name}; the votes are not shown'),
  notElectedByRanks: poll('Not elected: {name}'),
  lastSeatTied: result('Equal votes for the last seat, which nobody has: {people:list}'),
  runOff: result('The best, for a run-off: {people:list}'),
  seatsEmpty: result('Seats that nobody has: {seats:n}'),
  firstPreferences: poll('Question {number:n}: the votes for each name are its first preferences'),
  points: poll('Points for "{answer}": {shares:decimal}'),
  countWithheld: poll('Question {number:n}: the numbers of the count are not shown'),
  tieOpen: result('The count stops at a tie: {people:list}'),
  lotAwaited: result('The count waits for a lot; whoever is drawn {fate:phrase}: {people:list}'),
  tieSettled: poll('A tie is settled {settled:phrase}: {name} {fate:phrase}'),

  itemBegun: notice('Item {item:label}: {title}'),
  itemClosed: step('Item {item:label} is closed'),
  itemLeft: notice('Item {item:label} was {state:phrase}'),
  amendmentFell: notice('Amendment {item:label} falls, since the words that it changes have changed'),
  amendmentReworded: notice('Amendment {item:label} is worded against the present text'),
  itemAmended: step('The text of item {item:label} is confirmed as amended'),
  itemRestored: step('The text of item {item:label} is again as it was moved'),
  candidates: step('Candidates on item {item:label}: {people:list}'),
  proposerRecorded: step('{by} recorded that {backer} proposed {name} on item {item:label}'),
  seconderRecorded: step('{by} recorded that {backer} seconded {name} on item {item:label}'),
  nominated: step('{by} nominated {name} on item {item:label}'),
  stands: step('{name} stands for election on item {item:label}'),
  standsRecorded: step('{by} recorded that {name} stands for election on item {item:label}'),
  declines: step('{name} does not stand for election on item {item:label}'),
  acceptsElection: step('{name} accepts the election on item {item:label}'),
  declinesElection: step('{name} declines the election on item {item:label}'),
  declinesRecorded: step('{by} recorded that {name} does not stand for election on item {item:label}'),
  keptOpen: notice('Item {item:label} stays open (recorded by {by}): {title}'),
  secondReading: notice('Item {item:label} needs a second meeting (recorded by {by}): {title}'),
  notKeptOpen: step('Item {item:label} does not stay open (recorded by {by}): {title}'),
  itemOwner: step('Item {item:label} is looked after by {name}'),
  itemDue: step('Item {item:label} is due on {day}'),
  noted: step('Note {number:n} for the minutes, by {by}: {note}'),
  handsNoted: step('Note {number:n}, a straw poll with {yes:n} yes and {no:n} no, by {by}: {note}'),
  noteCorrected: step('Note {number:n} was corrected by {by}: {note}'),
  noteStruck: step('Note {number:n} was struck out by {by}'),
  convened: notice('{name} states that the meeting was duly convened'),
  appointed: notice('{name} is {role:phrase}'),
  dismissed: notice('{name} is {role:phrase} no more'),
  castingVoteEntered: step('{by} entered the casting vote of {name}'),
  timeSet: notice('The speaking time is {seconds:n} seconds from now on'),
  timeUnlimited: notice('The speaking time has no limit from now on'),
  floorGiven: notice('{name} has the floor'),
  pointOfOrder: notice('{name} raised a point of order'),
  pointOfOrderOn: notice('{name} raised a point of order: {note}'),

  organised: notice(organised),
  organisedOne: notice(`${organised}: {name}`),
  organisedMany: notice(`${organised}, for members: {members:n}`),

  digest: proof('Digest up to here: {digest:hex}'),
  openingFingerprint: proof('Fingerprint of the rules and the roll: {digest:hex}'),
  voteFingerprint: proof('Fingerprint of this vote: {digest:hex}'),
  minutesFingerprint: proof('Fingerprint of the minutes: {digest:hex}'),
  minutesAddress: proof('Minutes: {address} (KEY stands for your own key)'),
  recordChanged: notice('The record does not match its digest of line {line:n}'),
  minutesInvalid: notice('The minutes are not valid: the stored facts do not match the record'),
}

export type LineCode = keyof typeof lineCodes
export type LineValues<Code extends LineCode> = ValuesOf<(typeof lineCodes)[Code]['english'], typeof phrases>

/** What a system line says. Its values are all in its English, which is what a seal covers. */
export type Said = { [Code in LineCode]: { code: Code; values: LineValues<Code> } }[LineCode]

/**
 * Many lines begin with a name, which members choose themselves. One that looked like a teller's key would pass for it
 * with those who check the sealed text, because both end in arbitrary words. The same goes for a question's rules.
 */
export function englishOf({ code, values }: Said): string {
  const text = fill(lineCodes[code].english, values, phrases)
  const isPosing =
    (code !== 'tellerKey' && /^Question \d+ is sealed with key /.test(text)) ||
    (!lineCodes[code].english.startsWith(special) && /^Question \d+ has a rule: /.test(text))
  return isPosing ? `Member ${text}` : text
}

/** Returns a stored or received code with its values, or null unless they give exactly the line's text. */
export function verified(text: string, { code, values }: { code?: unknown; values?: unknown }): Said | null {
  if (typeof code !== 'string' || !Object.hasOwn(lineCodes, code)) return null
  if (!fits(lineCodes[code as LineCode].english, values, phrases)) return null
  const said = { code, values } as Said
  return englishOf(said) === text ? said : null
}
