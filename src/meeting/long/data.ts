// Votes in writing: those of a long vote, which has no sitting, and those cast before a meeting
// (docs/clients/long-votes.md). Pages import this file, so it must import nothing server-only.

import type { WordedDecision } from '../../secretariat/result-data.ts'
import type { Incident, Succession } from '../incidents/kinds.ts'
import { maxVoteDays } from './limits.ts'
import type {
  Census,
  Choice,
  Election,
  Fraction,
  Kind,
  Majority,
  Outcome,
  Role,
  Rules,
} from '../assembly/data.ts'
import type { DeskElection, DeskPost, KeyPlan, MemberElection } from './secret/data.ts'
import type { MemberId } from '../model/member.ts'
import { plain } from '../../edge/text/search-text.ts'
import type { Decimal } from '../voting/data.ts'
import type { Passing, SeatChange } from '../voting/seats.ts'
import type { Phase } from '../voting/phase-kinds.ts'

/** A time in ISO 8601, in UTC. */
export type Instant = string

/** The terms of a long vote. They hold for all its questions. Each has an entry in voting/term-kinds.ts. */
export type LongTerms = {
  /** The preset that they were taken from, if they are unchanged. */
  preset: string | null
  /** For how many days somebody must have been a member on the day of the opening: to vote, and to stand. */
  memberDays?: number | undefined
  standingDays?: number | undefined
  /** Set if only the members of one group may stand. The server fills in its name. */
  standingGroup?: { group: number; name: string } | undefined
  /** Whether a vote that is cast can no longer be changed. */
  isFinal: boolean
  /** What carries a motion that names no majority of its own: the name of one in the rules, or one in full. */
  majority: string | Majority | null
  /** Whether it ends once no missing vote could change a result. It needs `isFinal`, and is not for a secret vote. */
  endsWhenDecided: boolean
  /** Whether it ends once every voter has answered every question. The same conditions hold. */
  endsWhenAllVoted?: boolean
  /** Nothing is decided by a question on which fewer have voted. */
  turnout: null | { persons: number } | { need: Fraction; by: 'heads' | 'shares' }
  /** `shown`: the minutes say who voted how. `totals`: only the database knows, until the count. `secret`: encrypted. */
  names: 'shown' | 'totals' | 'secret'
  /** Whether officers see the totals while it runs. It is only for a vote whose names are shown. */
  showsTotals: boolean
  /** Whether somebody who holds a seat is passed over in all later elections of the vote. */
  oneOffice?: boolean
  /** Whether a voter has to nominate each candidate, even one who has come forward. */
  needsProposer?: boolean
  /** How many members have to second a nomination, besides the nominee and whoever nominated them. */
  seconders?: number
  /** For how many days after the end of the nominations a nominee can still accept. */
  acceptDays?: number
  /** Whether members see the candidates' statements only from the opening on. */
  hidesStatements?: boolean
  /** Whether the vote has a thread of comments. */
  hasComments?: boolean
  /** After its end the count waits at most so many days, until an officer says that all paper is entered. */
  paperDays?: number
  /** Whether a secret vote also takes postal ballots. Its count then waits until theirs is confirmed. */
  byPost?: boolean
  /** Set if a vote that gives only totals may count unequal shares, although their sums can show who voted how. */
  sharesMayTell?: boolean
  /** A secret vote with fewer ballots is not decrypted, as its result would show how members voted. */
  leastBallots?: number
  /** Only officers see the result until one of them announces it, or until so many days after the count. */
  holdDays?: number
}

export const usualTerms: LongTerms = {
  preset: null,
  isFinal: false,
  majority: null,
  endsWhenDecided: false,
  turnout: null,
  names: 'shown',
  showsTotals: false,
}

export const mayEndEarly = (terms: LongTerms): boolean =>
  terms.endsWhenDecided || terms.endsWhenAllVoted === true

export const needsWholePeriod = (
  questions: readonly Pick<WrittenQuestion, 'changedAt'>[],
  incidents: readonly { type: string; member?: MemberId | null }[],
): boolean =>
  // After a withdrawal voters may change even a final vote, so they get the whole period.
  questions.some(({ changedAt }) => changedAt) ||
  // Striking a voter off may be a slip. An end that followed from it could not be undone, and could show their vote.
  incidents.some(
    ({ type, member }, n) =>
      type === 'struck' &&
      !incidents.slice(n).some((later) => later.type === 'putBack' && later.member === member),
  )

/** The yes of everybody on the voting list. */
export const everybody: Majority = { base: 'entitled', need: [1, 1], atLeast: true, tie: 'fails' }

/** Lengths are in characters. */
export const longLimits = {
  questions: 50,
  text: 10_000,
  statement: 10_000,
  /** Nominees of one election who are no members and have not accepted. */
  outsiders: 100,
  comment: 1000,
  comments: 200,
  commentsEach: 20,
  reason: 500,
  notice: 1000,
  notices: 10,
  days: maxVoteDays,
} as const

/** How a long vote has ended: at its time, once it was decided, or by an officer and without a count. */
export type Ending = 'time' | 'decided' | 'calledOff'

/** A voter who has nominated or seconded somebody. */
export type Backer = { member: MemberId; name: string }

/** `isRevised`: the statement that seconders could read has changed since. */
export type Backing = { proposer?: Backer; seconders?: Backer[]; isRevised?: true }

export type Named = { member: MemberId | null; name: string }

/** `stands` is false for somebody who is nominated and has not accepted. A hidden `statement` is empty. */
export type Nominee = Named & Backing & { stands: boolean; statement: string }

export const isSamePerson = (one: Named, other: Named): boolean =>
  one.member === other.member && (one.member !== null || plain(one.name) === plain(other.name))

export const missingSeconders = ({ seconders = 0 }: LongTerms, one: Backing): number =>
  Math.max(0, seconders - (one.seconders?.length ?? 0))

export const lacksProposer = ({ needsProposer }: LongTerms, one: Backing): boolean =>
  needsProposer === true && !one.proposer

export const lacksBackers = (terms: LongTerms, one: Backing): boolean =>
  lacksProposer(terms, one) || missingSeconders(terms, one) > 0

/** Only those who have accepted and have their backers take a place on the ballot. */
export const isValidlyNominated = (terms: LongTerms, one: Backing & { stands: boolean }): boolean =>
  one.stands && !lacksBackers(terms, one)

/** How many people one member can nominate in an election. Some may decline. */
export const nominationsEach = ({ election }: { election?: Election }): number => (election?.seats ?? 1) + 2

/** The `text` of a hidden one is empty. `tag` lets its sender recognise it. */
export type Comment = {
  id: number
  name: string
  isOfficer: boolean
  at: Instant
  text: string
  tag: string | null
  hidden: { by: string; reason: string } | null
}

/** A question as members see it. It is known by its item of the agenda. */
export type WrittenQuestion = {
  item: number
  /** The number that is shown. */
  label: string
  question: string
  text: string
  /** The reasons for a meeting's motion, which are not voted on. */
  background?: string
  /** The words that a meeting's motion would replace, which are not voted on either. */
  presentWording?: string
  kind: Kind
  /** In an election these are the names. With nominations they are empty until the lot has drawn their order. */
  answers: string[]
  roles: Role[] | null
  /** Null for a plurality. */
  majority: Majority | null
  /** How many may vote on a motion that needs a share of them all. Set from the opening on, in a small body. */
  voters?: number
  election?: Election
  /** Set for an election that takes nominations. */
  nominees?: Nominee[]
  /** When a name was last withdrawn or put back. `election.withdrawn` has the names. */
  changedAt?: Instant
  /** Set before a meeting. It changes with the question, and an answer that names another is refused. */
  version?: string
}

/** Whether a vote on these questions can no longer be changed. Even a final one can, if the names have changed since. */
export const isFinalVote = (
  { isFinal }: LongTerms,
  questions: readonly Pick<WrittenQuestion, 'changedAt'>[],
  castAt: Instant,
): boolean => isFinal && questions.every(({ changedAt }) => changedAt === undefined || changedAt < castAt)

/** When a name was last withdrawn or put back; null if none was. */
export const lastChange = (questions: readonly Pick<WrittenQuestion, 'changedAt'>[]): Instant | null =>
  questions.reduce((last, { changedAt = '' }) => (changedAt > last ? changedAt : last), '') || null

/** What is stored for a member. Nobody else is sent the choice. */
export type StoredAnswer = {
  item: number
  /** Null in a vote that gives only totals, because organisers can open every member's link. */
  choice: Choice | null
  at: Instant
  way: 'online' | 'paper'
  tag?: string
}

/** What a question has come to. `poll` is its id in the minutes. `passings` is set if winners were passed over since. */
export type WrittenResult = {
  item: number
  poll: number
  outcome: Outcome
  census: Census
  passings?: Passing[]
  /** The invalid postal ballots, which the outcome leaves out; absent if there are none. */
  invalid?: number
}

/** What passing over a name would do. `byLot`: a lot will settle the tie. `seen` goes into the request. */
export type Successor = Succession & {
  byLot: boolean
  seen: number
  /** A running run-off will not settle this tie, though its count would if the name were passed over after it. */
  awaitsRunOff?: true
  /** What would then change besides, in this election or by the term `oneOffice`. */
  follows?: SeatChange[]
}

export type Attachment = {
  id: number
  item: number | null
  name: string
  bytes: number
  isFiledLater: boolean
}

/** What all see of a vote. */
export type VoteHead = {
  /** `advance`: votes before a meeting. They are `open` until the rules end them, and then `over`. */
  kind: 'long' | 'advance'
  meeting: number
  title: string
  association: string
  text: string
  /** The association's time zone. */
  zone: string
  phase: Phase
  /** The server's time, because a phone's clock may be wrong. */
  now: Instant
  opens: Instant
  until: Instant
  /** The end of the nominations; null if there are none. */
  nominationsUntil: Instant | null
  /** Until then a nominee can accept, and change their statement. */
  acceptUntil: Instant | null
  terms: LongTerms
  questions: WrittenQuestion[]
  papers: Attachment[]
  /** Set from the opening on, if the terms have a thread. */
  comments?: Comment[]
  /** The elections of a long vote that are not among its questions, because nobody stood. */
  vacancies: { item: number; label: string; title: string; seats: number }[]
  /** Set from the count on, if the terms hold the result: when it is announced at the latest. */
  heldUntil?: Instant
  /** Set if a restored download lacks the answers of a vote that has only totals, so that it cannot be counted. */
  areAnswersLost?: true
  /** Set once a long vote is over, and for officers once it is counted. One that never opened has none, and no minutes. */
  results: WrittenResult[] | null
  /** The notes of the minutes at each result, by its `poll` and by language. Absent if there are none, and until the minutes are listed. */
  warnings?: Record<string, Record<string, WordedDecision['warnings']>>
  /** The same for the plain sentences on what officers did. */
  actRemarks?: Record<string, Record<string, string>>
  /** The reason, if an officer has called the vote off. */
  calledOff: string | null
  /** Set if the person in charge is on the voting list, and the rules give them only a casting vote. */
  presiding?: NonNullable<Census['presiding']>
}

/** The answer of `GET vote.json`, and of each change that a member makes. */
export type VoteData = VoteHead & {
  /** `barred`: the items on which they may not vote. */
  you: {
    id: MemberId
    name: string
    hasVote: boolean
    weight: Decimal
    barred: number[]
    isInCharge?: true
    mayNotStand?: true
  }
  answers: StoredAnswer[]
  /** The items that they have answered in an earlier wording. `answers` leaves those out. */
  outdated: number[]
  /** The incidents that this member is shown. */
  notices: Incident[]
  /** When they last changed their candidacy in each election. The next change names that in `replaces`. */
  candidacies: { item: number; at: Instant }[]
  /** Set for a secret vote, whose `answers` stay empty. */
  secret?: MemberElection
}

/** The body of `POST vote.answers`. All are stored or none. Questions that it leaves out stay as they are. */
export type SentAnswers = {
  answers: SentAnswer[]
  changedAt?: Instant | null | undefined
  seenAt?: Instant | undefined
}

type SentAnswer = {
  item: number
  choice: Choice
  version?: string | undefined
  /** The `at` of the stored answer that the sender knows, or null if they know of none. No other answer is replaced. */
  replaces?: string | null | undefined
  /** A random text that is stored with the answer. It lets the sender recognise an answer whose choice is not shown. */
  tag?: string | undefined
}

/** The body of `POST vote.candidacy`. */
export type SentCandidacy = {
  item: number
  stands: boolean
  statement: string
  replaces?: Instant | null | undefined
}

/** The acts of `POST vote.entry`. One that `isReceived` names its day; the others are corrections, and give a reason. */
export const entryActs = {
  nominate: { isReceived: true, hasBacker: true },
  second: { isReceived: true, hasBacker: true },
  accept: { isReceived: true, hasBacker: false },
  unsecond: { isReceived: false, hasBacker: true },
  unaccept: { isReceived: false, hasBacker: false },
  remove: { isReceived: false, hasBacker: false },
}
export type EntryAct = keyof typeof entryActs

/** A question as an officer writes it. `draft` has the fields of `newpoll`, without `minutes` and `mode`. */
export type PlannedQuestion = {
  /** Null for a new one. */
  item: number | null
  text: string
  draft: Readonly<Record<string, unknown>>
  /** Set for an election that takes nominations. Its draft then needs no `answers`. */
  nominees?: { member: MemberId | null; name: string }[]
  /** Members who stand, and all whom a member has nominated, stay on the list, unless they are named here. */
  struck?: MemberId[]
}

/** The body of `POST vote.plan`, which replaces what is planned. */
export type VotePlan = {
  text: string
  terms: LongTerms
  nominationsUntil: Instant | null
  questions: PlannedQuestion[]
  /** Replaces the majorities of the vote's rules. */
  majorities?: Rules['majorities']
  /** Replaces that rule of the vote. */
  castingVoteOnly?: boolean
  /** Needed for a secret vote. */
  keys?: KeyPlan
}

/** Somebody on the voting list. `answered` is the number of questions. */
export type Voter = {
  id: MemberId
  name: string
  weight: Decimal
  answered: number
  way: StoredAnswer['way'] | null
  /** When each answer on paper was entered. A correction names that in `replaces`. */
  onPaper: Pick<StoredAnswer, 'item' | 'at'>[]
}

/** How many of the `voters` have answered any question. */
export type VoteTurnout = {
  voters: number
  voted: number
  onPaper: number
  /** Null if all have the same weight. */
  shares: { voters: Decimal; voted: Decimal } | null
  missing: MemberId[]
  /** Whether the voting list also has a chair with only a casting vote. */
  isChairLeftOut: boolean
}

/** Each is named as its route. `elector` strikes a voter off or puts them back, and `newElector` adds one by the same route. `slips` stands for the whole postal count. */
export type DeskAction =
  | 'plan'
  | 'notice'
  | 'paper'
  | 'reply'
  | 'elector'
  | 'newElector'
  | 'extension'
  | 'withdrawal'
  | 'count'
  | 'slips'
  | 'calloff'
  | 'abandon'
  | 'announce'
  | 'passover'

/** The answer of `GET vote.desk`, and of each change that an officer makes. */
export type DeskData = VoteHead & {
  rules: Rules
  plan: VotePlan
  /** The items whose tie was settled by a run-off that has been erased. */
  erasedRunOffs: number[]
  voters: Voter[]
  turnout: VoteTurnout
  /** What the vote allows now. A request can still be refused for what it contains. */
  actions: DeskAction[]
  /** Set if this officer can have it counted before its time, by `vote.end`. */
  mayEnd?: true
  /** Members with a link who are not on the voting list, and could be added. */
  unlisted: { id: MemberId; name: string }[]
  /** Those who were struck off the voting list, and could be put back. */
  struck: { id: MemberId; name: string }[]
  /** The voters and candidates of a running vote who are no longer members. */
  departed: { id: MemberId; name: string }[]
  /** Those who became members while the vote runs, and have no vote in it. */
  latecomers: { id: MemberId; name: string }[]
  /** Set before a meeting: the versions of its form, the present one first. A paper's `form` names a `code`. */
  forms?: { code: string; questions: WrittenQuestion[] }[]
  /** The meetings with an item that reports this vote. */
  reports: { meeting: number; title: string; label: string }[]
  /** Set in the answer of `vote.successor`. */
  successor?: Successor
  incidents: Incident[]
  /** Those of them that hold the count. */
  holds: Incident[]
  /** Who has to be told of an incident, and is reached by no mail. */
  untold: { incident: Incident; names: string[] }[]
  /** Set in a draft if the caller is a candidate, and so is every organiser. */
  standsUnchecked?: true
  /** What keeps the vote from opening, as a refusal would say it. */
  obstacle: { code: string; text: string; values: Readonly<Record<string, string | number>> } | null
  /** The votes for each answer so far, if the terms show them. */
  totals: { item: number; tally: (number | null)[] }[] | null
  /** Set for a secret vote. */
  secret?: DeskElection
  /** Set while it waits for the count of its postal ballots. */
  post?: DeskPost
}

/** The body of `POST vote.paper`. `receivedOn` is a day such as 2026-03-14. */
export type SentPaper = SentAnswers & {
  member: MemberId
  receivedOn: string
  /** Needed if `answers` is empty, which takes the paper back. */
  reason?: string | undefined
  form?: string | undefined
  /** How often this member's paper had been taken back, as far as the sender knew. */
  takenBack?: number | undefined
  /** If the last paper has this, the vote does not end early for a day, in which a slip can be taken back. */
  defersEnd?: boolean | undefined
  /** The ranked elections whose ballot is spoilt. Each is sent and counted as a blank one. */
  voidItems?: number[] | undefined
}

/** Why a request is refused: its status, and its English. The answer is JSON with `code`, `text` and `values`. */
export const voteFaults = {
  otherOrigin: [403, 'The request comes from another site'],
  notOfficer: [403, 'Only organisers and chairs may do this'],
  notMember: [403, 'This needs the link of a member'],
  noVote: [403, 'There is no vote on this list for that member'],
  barredFromQuestion: [403, 'That member has no vote on this question'],
  notOpenYet: [409, 'The vote has not opened yet'],
  voteOver: [409, 'The vote is over'],
  restoredCopy: [409, 'This server is a restored copy, and stores nothing until an organiser confirms it'],
  voteFinal: [409, 'That vote is cast, and cannot be changed'],
  overtaken: [409, 'Another answer has been stored since the one that this was to replace'],
  votedOtherWay: [409, 'That member has voted in another way'],
  voteOpened: [409, 'The vote has opened, so its questions and terms are fixed'],
  noQuestions: [409, 'The vote has no questions'],
  noNominations: [409, 'Nominations are not open'],
  stillNominating: [409, 'The time to nominate and to accept has not ended'],
  tooManyNominees: [409, 'The ballot has no room for another name'],
  alreadyNominated: [409, 'That person is nominated already'],
  ownNomination: [409, 'The nominee, whoever nominates them and each seconder must be different people'],
  nominationEnded: [409, 'That person has declined, or was taken off the list'],
  tooManyNominations: [409, 'A member can nominate two people more than there are seats'],
  tooManyOutsiders: [409, `${longLimits.outsiders} nominees who are no members have yet to accept`],
  enoughSeconders: [409, 'That nomination takes no more seconders'],
  secondFinal: [409, 'A second can be taken back only if the statement has changed'],
  noComments: [409, 'This vote takes no comments'],
  threadFull: [409, `A vote takes at most ${longLimits.comments} comments`],
  tooManyComments: [409, `A member can write at most ${longLimits.commentsEach} comments on a vote`],
  noSuchComment: [422, 'There is no such comment'],
  tooManyNotices: [409, `A vote has at most ${longLimits.notices} notices`],
  lastVoter: [409, 'Nobody else may vote on one of the questions'],
  noSuchCandidate: [422, 'That is no candidate in this election'],
  questionChanged: [409, 'That question has changed since it was read'],
  outdatedForm: [409, 'This form asked something else: the member needs a new one'],
  whichForm: [409, 'The form has several versions: say which one this paper names'],
  notCounted: [409, 'The count is not finished'],
  noSeat: [409, 'That name holds no seat in this election, and is not tied for one'],
  hasRunOff: [
    409,
    'A run-off decides these seats: change them there, or first erase its draft or call it off',
  ],
  holdsOtherOffice: [409, 'That person was passed over because the terms allow one office each'],
  seatsChanged: [409, 'The seats have changed since they were read, or another name was passed over last'],
  noSupplement: [
    409,
    'The minutes take no supplement: the server lacks their key, or they are missing or full',
  ],
  ownElection: [403, 'A candidate cannot see a held result or change the seats: ask an organiser'],
  notOrganiser: [403, 'Only organisers may do this'],
  noComingMeeting: [409, 'That is no meeting, or it has begun'],
  nothingToReport: [409, 'The item under way names no vote with valid minutes'],
  notInterrupted: [409, 'The vote was not interrupted'],
  answersLost: [409, 'The answers to this vote were lost in a restore, so it cannot be counted'],
  tooEarlyToCount: [409, 'The vote cannot be counted yet'],
  needsNewEnd: [409, 'The vote opened too late, and needs a new end'],
  needsReason: [422, 'Counting in spite of this incident needs a reason'],
  notLater: [
    422,
    'The new end must be later than the old one and than now, and within a year of the opening',
  ],
  notReceivedInTime: [422, 'The day of receipt is not within the time of the vote'],
  formTakenBack: [
    409,
    'The member has taken back their vote in advance on or after the day this form arrived',
  ],
  tooLarge: [413, 'The request has more than a mebibyte'],
  tooManyQuestions: [422, `A vote has at most ${longLimits.questions} questions`],
  sameQuestion: [422, 'Two questions have the same words'],
  twoSpellings: [422, 'With one office each, a name must be spelt the same way in every election'],
  sharedName: [422, 'With one office each, a name that several members have cannot be in two elections'],
  nominationsTooLate: [422, 'The nominations must end before the vote does'],
  endHasPassed: [409, 'The end of the vote has passed, or is not after its opening'],
  nobodyStands: [409, 'Nobody stands for election'],
  notInvited: [409, 'That member is not invited to this vote, or not with a vote'],
  mayNotStand: [
    409,
    'That person is not in the group that may stand, or has not been a member for long enough',
  ],
  noGroup: [409, 'The vote names a group that does not exist'],
  groupTooLarge: [409, 'A group has too many members to be barred from a question'],
  onlyInAdvance: [409, 'Only a vote in advance can be taken back'],
  onlyEncrypted: [409, 'A secret vote takes only encrypted ballots, from its own page'],
  tellingShares: [
    409,
    'The totals of unequal shares can show who voted how, and the terms do not allow that',
  ],
  notSecret: [422, 'A question can be secret only if the whole vote is, which the organiser sets'],
  noSitting: [409, 'A vote without a meeting has no such command'],
  unknownQuestion: [422, 'There is no such question'],
} as const

export type VoteFault = keyof typeof voteFaults
