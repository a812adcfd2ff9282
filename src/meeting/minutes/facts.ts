import type { Item, ItemAct, ItemData } from '../parts/agenda/data.ts'
import type { FieldWith } from '../parts/agenda/item-fields.ts'
import type { Standings } from '../parts/agenda/standing/data.ts'
import type { Census, Choice, Mandate, Outcome, QuestionResult, Rules } from '../assembly/data.ts'
import type { Published } from '../parts/ballot/published.ts'
import type { Convened } from '../parts/details/data.ts'
import type { Act } from './acts/data.ts'
import type { SealData } from './data.ts'
import type { Statement } from './restated/statements.ts'
import type { RollMark } from './roll.ts'
import type { Officer } from '../parts/office/data.ts'
import type { TimedNote } from '../parts/timed-notes/data.ts'
import type { MinutedDemand } from '../parts/declared/data.ts'
import type { Moment, RecordPoll } from '../store/record.ts'
import type { Backing, Ending, LongTerms } from '../long/data.ts'
import type { Incident } from '../incidents/kinds.ts'
import type { Pooled } from '../voting/pooled.ts'
import type { HallFacts, Namesake, Way } from '../parts/hall/data.ts'
import type { SeatChange } from '../voting/seats.ts'

/** An arrival and its departure. `went` is null if they stayed to the end; `via` names a proxy from the site, and `hall` is set for a check-in. */
export type Stay = {
  came: Moment
  went: Moment | null
  via: string | null
  hall?: Way
  /** Set if the check-in was a mistake. `beforeCountOf` is the poll that ran then, if its hall had not been counted. */
  undone?: { by: string; beforeCountOf?: number }
}

/** Somebody who attended. `isEntitled` means that they are on the roll. */
export type Attendee = {
  id: number
  name: string
  isEntitled: boolean
  /** Set for a member who had no vote at the opening. */
  isVoteless?: true
  /** Their shares, if the rules count shares and they are on the roll. */
  weight?: string
  /** Documents take these from `presentIn`, which leaves out mistakes. */
  stays: Stay[]
}

type RollChange = {
  id?: number
  name: string
  isEntitled: boolean
  reason: string
  at?: Moment | null
  /** Set for a substitute: whose place they took, during or after which item, and after which poll. */
  replaces?: { id: number; name: string; afterItem?: number; afterPoll?: number }
}

export type Substitution = RollChange & Required<Pick<RollChange, 'replaces'>>

export type GivenMandate = {
  principal: string
  holder: string
  /** Older minutes have only the names. */
  principalId?: number
  holderId?: number
  source: Mandate['source']
  note: string | null
  given: Moment
  ended: Moment | null
  /** Set if it was given to whoever chairs. */
  toChair?: true
}

/** Somebody on the roll who has voted in advance. `at` is their last answer; the other two are set for a form. */
export type AdvanceVoter = {
  id: number
  name: string
  weight?: string
  at: Moment
  receivedOn?: string
  enteredBy?: string
}

/** What has become of the votes in advance that a question held, by member. `voters` are among its `votes`. */
export type AdvanceFacts = Record<'voters' | 'lapsed' | 'replaced', number[]>

/** What was changed in minutes after members got them. `subject` names an item, a person or a question, or is empty. */
export type ChangeSinceSent = {
  field: Statement['field'] | 'notes' | 'reopened'
  subject: string
  before: string
  after: string
  by: string
}

/** The minutes of an earlier meeting. `code` is that of their version. */
export type AttachedMinutes = { meeting: number; title: string; code: string; changes?: ChangeSinceSent[] }

export type TimedItemAct = ItemAct & { at: Moment }

/** An agenda item. `notes` are the secretary's notes. Only an amendment has `original`, and a motion's `originalNumbers` are those of `moved`. */
export type MinutesItem = Pick<Item, Exclude<FieldWith<'sealed'>, 'parent' | 'followUp'>> & {
  parent?: number | null
  acts?: TimedItemAct[]
  /** The text as it was moved; null if `text` is still that. */
  moved?: string | null
  /** The amendments that were carried after `text` was last confirmed. Older minutes do not tell. */
  unconfirmed?: number[]
  /** The background in an invitation, if it was changed afterwards. It is empty if the invitation had none. */
  backgroundSent?: string
  /** The same for its present wording. */
  presentWordingSent?: string
  /** The title that a member gave their motion, if it has another now. */
  movedTitle?: string
  /** The member who sent the motion in, if `mover` is not their name. */
  submitter?: string
  /** What the elected have said to their election; absent if nobody was asked. */
  acceptances?: { name: string; accepts: boolean }[]
  followUp?: ItemData['followUp'] & { at: Moment }
  /** Whether a member proposed it. */
  isProposal?: boolean
  /** The minutes that it puts for approval. */
  approves?: AttachedMinutes
}

/**
 * `under` is the label of the announced item above a late one, and `within` says what that had announced.
 * `title` and `text` are as announced, or empty if they are the same.
 */
export type ItemMark =
  | { how: 'added'; under?: string; within?: 'election' | 'item' | 'otherBusiness' }
  | { how: 'unnumbered' }
  | { how: 'reworded'; title: string; text: string }

/** The item that was under way when something was done, and the poll that had been put last. */
export type DuringItem = { item: number; afterPoll?: number }

/** `to` is null if it lasted to the end. */
export type TermOfOffice = Pick<Officer, 'name' | 'role'> & {
  from: Moment
  to: Moment | null
  /** Absent if it began under no item. */
  during?: DuringItem
  /** Set if it was taken back before anything happened under it. Only the full version tells of it. */
  isUnused?: true
}

/** `afterItem` and `afterPoll` had ended last when it was made. */
export type MinutedNote = Omit<TimedNote, 'item'> & {
  item?: number
  at: Moment
  by: string
  correctedBy?: string
  afterItem?: number
  afterPoll?: number
}

/** A break, and the sitting after it. `afterItem` had been begun last, and `afterPoll` put last. */
export type Adjournment = {
  at: Moment
  /** The chair who has given that time afterwards. */
  statedBy?: string
  resumed?: Moment
  /** The highest attendance of that sitting. */
  attendance?: Census
  afterItem?: number
  afterPoll?: number
}

/** Six hours or more without business. After them a chair has stated, at this time, that everybody had stayed. */
export type Silence = Pick<Adjournment, 'at' | 'afterItem' | 'afterPoll'> & { by: string }

/** How things stood when a poll ended. `text` is that of its item. */
export type Standing = {
  roll: RollMark
  /** `isBarred`: the vote could not be cast, because its holder was barred. */
  proxies: { principal: string; holder: string; isBarred: boolean }[]
  text: string
  /** The item that was under way, if the poll belongs to none. */
  during?: number
}

/**
 * `item`: the poll's agenda item. `votes`: each voter's answer index, or marks in an election; null while these are
 * secret or hidden. `by`: the holder who cast the vote for them.
 */
export type MinutesPoll = Omit<RecordPoll, 'decision'> & {
  decision?: Omit<QuestionResult, 'barred' | 'annulled'> & { barred: string[] }
  item: number | null
  /** Who could vote on a question, and who held their vote when they were counted in. `weight` is there if its majority counts shares. */
  electors?: { id: number; name: string; holder: string | null; weight?: string }[]
  /** Absent while the poll runs, and if it ended before records had fingerprints. */
  standing?: Standing
  /** The outcomes before each casting vote or lot. */
  superseded?: Outcome[]
  /** The demands for a count of a declared outcome. They follow its fingerprint, and have lines of their own. */
  demands?: MinutedDemand[]
  votes: { id?: number; name: string; answer: Choice; by: string | null }[] | null
  /** In a long vote that names no voters, this takes the place of `electors` and `votes`. */
  totals?: Pooled
  /** The published ballots of a secret vote. */
  ballots: Published | null
  /** What was counted in the hall, if anything. */
  hall?: HallFacts
  /** Absent unless it held votes in advance, and was counted. */
  advance?: AdvanceFacts
  /** Each time that the booth was opened: for whom, and by whom. Absent if it never was. */
  booth?: { name: string; by: string }[]
}

/** What the minutes say of a secret long vote's `election.bel`. */
export type ArchiveFacts = {
  /** The SHA-256 of its last event, in hex. */
  hash: string
  /** The version of Belenios' format for elections. */
  version: number
  /** So many of the tellers were needed to decrypt, and the server. There are none if the server alone held the key. */
  threshold: number
  tellers: string[]
  /** Set if there is an `election.proofs.json`: its SHA-256 in hex, and the code of the set-up if tellers have signed one. */
  proofs?: { hash: string; setupCode?: string }
}

export type SignInFacts = {
  provider: string
  /** The members who have fetched their link by signing in. */
  fetched: number
  /** The members with an account whom no mail could reach. They do not count as uninvited. */
  unmailed: number
  /** Each time that the operator has set a provider or its claim, or removed it. */
  changes: { issuer: string; isRemoval: boolean }[]
  /** The names of the voters whose account was changed. */
  changedAccounts: string[]
  /** The voters who got an account by their address or their link. A vote that hides its voters has no names. */
  connected?: { count: number; names: string[] }
  /** `by` has entered the account of the organiser `name`, who has acted here. */
  organisers: { name: string; by: string }[]
}

export const lookBackDays = 60

/** An act touches a vote from so many days before the invitation on. */
export const touchDays = 14

/** What an officer did to a vote. `by` is absent if no person is on record. `at` is absent if nobody did anything. */
export type SealedAct = {
  kind:
    | 'given'
    | 'taken'
    | 'regrouped'
    | 'reweighed'
    | 'readdressed'
    | 'accountChanged'
    | 'proxyEntered'
    | 'proxyEnded'
    | 'uninvited'
    | 'notReinvited'
  by?: string
  byId?: number
  at?: Moment
  /** Set if it concerns only the questions on these items. */
  items?: number[]
}

/** The touched votes of which no incident tells, or not who acted. */
export type TouchedVotes = {
  /** `holder` is that of a proxy. `formerWeight` is the highest that the member's shares were. */
  named: (SealedAct & { member: number; name: string; holder?: string; formerWeight?: string })[]
  /** The members for whom `named` has no room, each under one act. `weight` is the most that their shares can come to. */
  unnamed?: (SealedAct & { count: number; weight?: string })[]
  /** If shares count: those of the members who are named here or in an incident. A vote that names no voters rounds them up. */
  weights?: Record<number, string>
}

/** What organisers have changed from `lookBackDays` before the opening on. A number that is 0 is left out. */
export type Circumstances = {
  /** Members whose right to vote or group was changed before the opening, or who were added: those on the voting list, and the others. */
  admitted?: number
  excluded?: number
  /** The names of those others who got their right back after the opening. */
  returned?: string[]
  /** How often the choice of whom to invite was changed. */
  relisted?: number
  reweighed?: number
  readdressed?: number
  /** Voters who have or had an organiser's address, and the number of those addresses. */
  atOrganisers?: number
  organisersAddresses?: number
  /** How many minutes the meeting had before it was finished again. */
  reopened?: number
  mailChanges?: number
  mailRemovals?: number
  untold?: number
  /** Members whose mail about an incident was refused, or was stuck in the queue at the end. */
  unreached?: number
  /** Set if no invitation at all has gone out. Otherwise an incident has the number. */
  uninvited?: number
  /** The voting members for whom it was not, if an organiser has chosen by name. */
  unselected?: number
  /** `by` has issued the link with which the organiser `name` has acted. */
  issuers?: { name: string; by: string; isReplaced: boolean }[]
  /** Those of them whose name another organiser had first. */
  namesakes?: string[]
  /** Round a table: the organiser `by` has had the link of the chair `name`. */
  minuteTakers?: { name: string; by: string }[]
  /** If the board's discharge is on the agenda: the voters who have lately been taken off the board. */
  formerBoard?: string[]
  /** Members who were renamed after the opening. Votes have the voting list's `name`, but `links` and the record may have a `later` one. */
  renamed?: { name: string; later: string }[]
  signIn?: SignInFacts
  /** Set for a meeting to which no invitation went out. */
  noneInvited?: true
  /** Older minutes lack it. Newer ones have it whenever they have any circumstance. */
  touched?: TouchedVotes
}

/** What a long vote has in place of a sitting. Its times, also those of its incidents, are moments. */
export type LongFacts = {
  text: string
  terms: LongTerms
  /** The closing time, after all extensions. */
  until: Moment
  /** Both are null while it runs. */
  closed: Moment | null
  ending: Ending | null
  /** How many members have answered any question, and how many of them on paper or by post. */
  voted: { members: number; onPaper: number }
  /** Set if the turnout leaves out a chair with only a casting vote. Older minutes show that only in their polls. */
  isChairLeftOut?: true
  incidents: Incident[]
  /** Absent if no election took nominations. The nominees are in the order of the ballot, which was drawn by lot. */
  nominations?: {
    until: Moment
    items: {
      item: number
      /** Set if nobody stood. */
      emptySeats?: number
      nominees: (Backing & { name: string; statement: string })[]
    }[]
  }
  archive?: ArchiveFacts
}

/** Each release raises it, so that a print can say whether a later release has worded it. */
export const currentEdition = 7

export const formats = [
  'plenum-minutes-1',
  'plenum-minutes-2',
  'plenum-minutes-3',
  'plenum-minutes-4',
  'plenum-minutes-5',
  'plenum-minutes-6',
  'plenum-minutes-7',
  'plenum-minutes-8',
  'plenum-minutes-9',
  'plenum-minutes-10',
] as const

/**
 * The facts of an assembly, as read from its tables. The signature covers these (docs/clients/minutes-file.md). Older minutes
 * lack optional fields, here and in the types above. `withMissingFacts` fills in those that documents need.
 */
export type MinutesFacts = {
  format: (typeof formats)[number]
  /** The `currentEdition` of the release that has sealed them. The oldest minutes lack it. */
  edition?: number
  /** The version increases each time the meeting finishes. `previous` is the SHA-256 of the prior version. */
  version: number
  previous: string | null
  /** The public key for the minutes' signature, as SPKI in base64url; null if they are unsigned. */
  key: string | null
  meeting: { id: number; name: string; scheduled: Moment; timezone: string }
  /** Absent unless one of them was given. `timezone` is that of the place, while moments are written in the server's. */
  details?: { association: string; kind: string; place: string; timezone: string; register?: string }
  /** Set if it had a video call. Its address may hold a password, and is left out. */
  hasCall?: true
  /** The name of the group that it was for. */
  body?: string
  /** Absent unless the chair has stated that the meeting was duly convened. */
  convened?: Convened
  /** Where the meeting stood at that statement, and at its end. Each is absent if no item was under way. */
  convenedDuring?: DuringItem
  finishedDuring?: DuringItem
  /** What organisers did to links, chairs and those invited; absent if nothing. Null is many members, and the command line. */
  links?: { at: Moment; action: string; member: string | null; members?: number; organiser: string | null }[]
  /** The member numbers of those who share their name with another on the roll; absent if the minutes name none. */
  namesakes?: Namesake[]
  /** The guests in the hall who had the floor; absent if none had. Guests with a key are in `attendance`. */
  guestSpeakers?: string[]
  /** The guests who were marked present by name alone; absent if none was. */
  visitors?: string[]
  /** The ids of the items as they were first called; absent if that is the order of the agenda. */
  taken?: number[]
  /** What stands of the votes. A long vote seals none. */
  standings?: Standings
  /** The annulled polls that were only slips of whoever entered them. Only the full version tells of them. */
  mendedEntries?: number[]
  /** The polls whose words go beyond the agenda at the opening; absent if none does. */
  unannounced?: number[]
  /** The same for items. */
  unannouncedItems?: (ItemMark & { item: number })[]
  /** Those who were given proxies and were never on the roll; absent if there are none, or the rules allow none. */
  guestHolders?: { id: number; name: string; principals: { id: number; name: string }[] }[]
  /** Those who sent apologies and did not attend; absent if nobody did. */
  apologies?: { id: number; name: string }[]
  /** The PDF files; absent if there are none. `added` is set for one that came after the opening. */
  papers?: { item: number | null; name: string; bytes: number; sha256: string; added?: Moment }[]
  /** Set for a long vote. Nobody attends one. */
  long?: LongFacts
  /** Absent if nobody has voted in advance. */
  advanceVoters?: AdvanceVoter[]
  /** Those of a meeting; absent if it had none. A long vote has them in `long`. */
  incidents?: Incident[]
  /** Absent if there are none. Those that were struck out are only in the record. */
  timedNotes?: MinutedNote[]
  /** Absent if the meeting had one sitting. */
  adjournments?: Adjournment[]
  silences?: Silence[]
  circumstances?: Circumstances
  /** What officers did, and at which decisions it is told. */
  acts?: Act[]
  /** Set if it was typed up after its day, which is then `meeting.scheduled`. All other moments are those of the typing. */
  typedUp?: { by: string }
  opened: Moment
  finished: Moment | null
  /** Who held the office; else the admins who put questions; else those who were there. */
  chairs: string[]
  /** The organisers who ran the desk, in the order of their last acts; absent if none did. */
  clerks?: string[]
  /** The day of the meeting `rules.firstCall`, as YYYY-MM-DD; absent if the rules give the day. */
  firstCallDate?: string
  /** The officers at the end of the meeting. */
  officers: Pick<Officer, 'name' | 'role'>[]
  offices?: TermOfOffice[]
  rules: Rules
  /** The roll at the opening. */
  roll?: RollMark
  /** How many members had no vote at the opening, and so are not in `roll`; absent if none. */
  voteless?: number
  /** How many are on the roll at the end. */
  entitled: number
  /** The attendance when the meeting was opened. */
  opening: Census | null
  rollChanges: RollChange[]
  attendance: Attendee[]
  mandates: GivenMandate[]
  items: MinutesItem[]
  polls: MinutesPoll[]
  /** The record's digests up to certain lines. The last one covers the whole record. */
  seals: (SealData & { isChanged: boolean })[]
  /** Never sealed. `restate` sets it on the facts that it has changed. */
  restated?: Restated
}

/** A statement in force, with the value that it replaces, and who made it when. */
export type RestatedValue = Statement & { sealed: string; by: string; at: Moment }

export type Shortfall = 'figures' | 'quorum'

export type RestatedDecision = Readonly<{
  /** Its restated titles and candidates. */
  putAs: RestatedValue[]
  corrections: { text: string; by: string; at: Moment }[]
  /** The last correction of its words. `earlier` has the sealed words, and those that may have been `sent`. */
  wording: { by: string; at: Moment; earlier: string[]; sent: string[] } | null
  /** What the restated attendance cannot give. */
  shortfalls: Shortfall[]
}>

export type Restated = Readonly<{
  /** Judgements, such as warnings, are made from these facts, so that no edit can remove one. */
  sealed: MinutesFacts
  changes: RestatedValue[]
  /** About so many members were present. The attendance then names only some of them. */
  about: number | null
  hasDay: boolean
  hasAttendance: boolean
  /** By the poll's id. */
  decisions: Record<number, RestatedDecision>
}>

/** What the minutes report of an item, in place of its `notes`. */
export type Report = { item: number; text: string }

/** A note that was added to the minutes afterwards. */
export type Note = {
  kind: 'correction' | 'approval' | 'writeup' | 'supplement'
  /** Only a supplement has this: a change to the seats of a long vote. */
  incident?: SeatChange
  /** Only a write-up has these: the reports that it changes, and the code of the version that it replaces. */
  reports?: Report[]
  replaces?: string
  /** What else a write-up changes; absent if nothing. */
  restated?: Statement[]
  /** The poll at whose decision a correction stands; absent if it is about the minutes as a whole. */
  poll?: number
  name: string
  text: string
  added: Moment
  key: string | null
  signature: string | null
}

/** What a register asks about somebody who was elected. It is no part of the facts, which members can read. */
export type Particulars = Readonly<{ item: number; name: string; born: string; residence: string }>

/** Minutes as they are served. `hash` is that of the facts as they were signed; it is null until the meeting is finished. */
export type Minutes = {
  facts: MinutesFacts
  hash: string | null
  /** The signed bytes, in compressed pieces. Only their download needs them. */
  deflated?: readonly Uint8Array[]
  signature: { key: string; signature: string } | null
  notes: Note[]
  /** What contradicts the record or the signature. */
  wrong: readonly string[]
  /** Set if they were approved before 0.5.0, when the full version was their only form. */
  wasApprovedInFull?: boolean
}

/** A finding of `plenum verify`. `ok` is null for what it could not check. */
export type MinutesCheck = Readonly<{
  check:
    | 'form'
    | 'record'
    | 'facts'
    | 'signature'
    | 'key'
    | 'notes'
    | 'extract'
    | 'reports'
    | 'restated'
    | 'standing'
    | 'version'
    | 'votes'
    | 'ballots'
    | 'archive'
    | 'base'
    | 'post'
    | 'digest'
  ok: boolean | null
  text: string
}>
