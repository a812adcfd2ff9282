// What the API sends. The page imports this file.
import type { WordedDecision } from '../secretariat/result-data.ts'
import type { OrganiserRole } from '../access/caller.ts'
import type { Group } from '../secretariat/group-data.ts'
import type { Phase } from '../meeting/api.ts'

/** `url` is where signing in begins. `isOnlyWay`: organisers' links do not work. */
export type ProviderData = Readonly<{ label: string; url: string; isOnlyWay: boolean }>

export type Overview = Readonly<{
  /** Empty until an organiser has given it. */
  name: string
  language: string
  zone: string | null
  /** Empty until an organiser has given it. */
  postalAddress: string
  /** The address with which links begin. */
  url: string
  /** The name is empty until the first organiser has given theirs. */
  organiser: Readonly<{ id: number; name: string; email: string | null }>
  role: OrganiserRole
  /** The group to which the role is confined. */
  ownGroup: number | null
  /** The address from which mails go; null without a mail server. */
  sender: string | null
  members: number
  /** How many of them have not left, and so are invited. */
  invited: number
  /** How many of them may vote today. */
  entitled: number
  /** Those who may vote and have no day of joining. */
  undated: number
  firstMeeting: number | null
  /** Whether that has an agenda, and a chair has looked at it and at the rules. */
  isPrepared: boolean
  /** Whether links have ever gone out. */
  hasInvited: boolean
  /** Whether there is a vote without a meeting. */
  hasVotes: boolean
  /** Whether the server sends backups to another machine. */
  hasOffsite: boolean
  /** Whether links leave by mail alone. */
  mailsOnly: boolean
  /** Set if people can sign in with an account. */
  provider?: ProviderData | undefined
  /** Whether this organiser can come back that way. */
  hasAccount?: true
  /** Set while the server's certificate is about to end. `reason` is for the operator, in English. */
  certificate?: Readonly<{ at: string; reason: string | null }>
}>

export const maxPostalAddress = 200

/** How the server is looked after. */
export type UpkeepData = Readonly<{
  disk: 'fine' | 'low' | 'full'
  isKeyLost: boolean
  /** The backups that the server makes by itself. */
  backups: 'off' | 'on' | 'failing'
  lastBackup: string | null
  /** The place with a backup that holds a finished vote's secrets, and should be gone by now. */
  undeletable: 'local' | 'offsite' | null
  /** The encrypted backups on another machine; null if no place is set. */
  offsite: Readonly<{ last: string | null; isFailing: boolean }> | null
  lastDownload: string | null
  /** Whether there are minutes that no organiser has downloaded a backup of. */
  isCopyDue: boolean
  /** Whether a running vote has opened since the last download. */
  isVoteAtRisk: boolean
  /** Set after a restore, until an organiser has looked at what was lost `since`. */
  restored: Readonly<{ since: string; isCopy: boolean }> | null
}>

/** `isOffline`: they have neither an e-mail address nor an account to sign in with. */
export type Person = Readonly<{
  id: number
  name: string
  number: string | null
  hasVote?: boolean
  weight?: string
  isOffline?: boolean
}>

/**
 * `usedBy` has the titles of the unopened meetings and votes that name it. `listedAs` is set if an import has made it.
 * `isBoard`: it runs the association.
 */
export type GroupData = Group &
  Readonly<{ usedBy: readonly string[]; listedAs: string | null; isBoard: boolean }>

/** A member with an office, as an election's title has it. */
export type OfficeHolder = Readonly<{ id: number; name: string; office: string }>

/** What elections mean for the board, beside their own winners: who has won `earlier` and is not on it yet, and who is `leaving`. */
export type Succession = Readonly<Record<'earlier' | 'leaving', OfficeHolder[]>>

export type MeetingSummary = Readonly<{
  id: number
  title: string
  /** The time in `zone`, as YYYY-MM-DDTHH:MM. */
  when: string
  /** Both are null except for a vote without a meeting. `until` is its end, written like `when`. */
  until: string | null
  phase: Phase | null
  /** Whether the opening or the count waits for tellers whose time is up. */
  hasLateTellers: boolean
  zone: string
  place: string
  call: string
  state: 'pending' | 'open' | 'over'
  /** The name of the group that it is for, as it was at the opening. */
  body: string | null
  /** That group's id, unless it was deleted. Those who are invited follow it until the opening. */
  group: number | null
  /** How many members have a link. */
  invited: number
  /** Only those who have a link. */
  chairs: readonly Person[]
  items: number
  /** What it was made with, and no chair has looked at yet. */
  unseen: readonly ('rules' | 'agenda')[]
  hasMinutes: boolean
  /** Whether it was called as a meeting round a table. */
  isAtTable: boolean
}>

export const voteKinds = ['board', 'members', 'election'] as const
export type VoteKind = (typeof voteKinds)[number]

/** What a new vote begins with: the last vote of its kind that was sent, and the last meeting whose rules were checked. */
export type Precedents = Readonly<Record<'vote' | 'meeting', number | null>>

export type Paper = Readonly<{
  id: number
  item: number | null
  name: string
  bytes: number
  isFiledLater: boolean
}>

export type Guest = Readonly<{ id: number; name: string; email: string | null }>

export type MeetingData = MeetingSummary &
  Readonly<{
    /** Null if the meeting is for all members. */
    members: readonly number[] | null
    agenda: readonly Readonly<{ id: number; label: string; title: string; approves?: number }>[]
    papers: readonly Paper[]
    guests: readonly Guest[]
    /** Whether its rules allow votes in advance, and it is not open yet. */
    takesAdvance: boolean
    hasAdvanceIncidents: boolean
    /** Until the opening: how many have voted in advance, and how many motions wait for an answer. */
    advanceVoters: number
    motions: number
  }>

export type OrganiserData = Readonly<{
  id: number
  name: string
  email: string | null
  account: string | null
  /** The account that is bound to them, under the name that it last had. */
  signsInAs: string | null
  sessions: number
  /** What the mail server said, if it has refused the last mail to their address. */
  mailRefusal: string | null
  role: OrganiserRole
  group: number | null
}>

/** Null stands for all meetings, all members and the command line. */
export type LogEntry = Readonly<{
  id: number
  at: string
  action: string
  meeting: string | null
  member: string | null
  /** How many it is about, if they are too many to name. */
  members: number | null
  organiser: string | null
}>

/** What a change of members does to one meeting: to links that have gone out, to its chairs, and to its nominees. */
export type Touched = Readonly<{
  meeting: string
  suspended: number
  replaced: number
  reweighed?: number
  chairs: string[]
  nominees?: string[]
}>

/** A row of the list of decisions. `body`, `outcome` and `result` are in the reader's language. */
export type Decision = Readonly<{
  meeting: number
  title: string
  body: string
  /** As YYYY-MM-DD. */
  day: string
  /** Whether every member may read the meeting's minutes, and not only those who were invited. */
  isShared: boolean
  isCorrected: boolean
  place: number
  subject: string
  /** The subject with the headings of its item. Pages print this. */
  name: string
  /** The text of a motion as it was voted on, with its amendments. */
  wording: string
  /** A code such as `carried`. `outcome` has it in a few words, and `result` in the minutes' sentences, with the reason. */
  verdict: string
  outcome: string
  result: string
  /** What pages print. `outcome` and `result` are for programs. */
  decision: WordedDecision
}>

export type DecisionPage = Readonly<{ decisions: readonly Decision[]; hasMore: boolean }>

/** In characters: the longest search, and the longest wording that is shown without a click. */
export const [maxSearch, unfoldedWording] = [100, 300]

export const maxPaperMegabytes = 20

export const legalKinds = ['privacy', 'imprint'] as const
export type LegalKind = (typeof legalKinds)[number]
export const maxLegalText = 20_000

export type { CarriedMotion, OpenItem } from '../meeting/api.ts'

export type ListedDecision = Decision & Readonly<{ correctionMark?: string | undefined }>

/** A corrected decision's last remark says so. A list has that once for each meeting, as the `correctionMark` of its first row. */
export const withCorrectionsMarkedOnce = (decisions: readonly Decision[]): ListedDecision[] =>
  decisions.map((one, n) => {
    const { meeting, decision, isCorrected } = one
    const corrected = decisions.find((other) => other.meeting === meeting && other.isCorrected)
    return {
      ...one,
      ...(isCorrected && { decision: { ...decision, remarks: decision.remarks.slice(0, -1) } }),
      ...(meeting !== decisions[n - 1]?.meeting && { correctionMark: corrected?.decision.remarks.at(-1) }),
    }
  })
