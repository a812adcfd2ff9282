// What the API sends for the organiser's first page. The page imports this file.
import type { MeetingSummary } from '../data.ts'
import type { Counts } from '../invitations/data.ts'

/** `place` is the section that deals with it. `isEverywhere`: it is also shown above every other section. */
type Kind = Readonly<{
  place?: string
  isMailed?: true
  isEverywhere?: true
  /** It is about no meeting, and yet not only for administrators. */
  isForEveryRole?: true
  /** It is for all who may change the list of members. */
  isAboutMembers?: true
  /** It is advice, which an organiser can put off. */
  canWait?: true
}>

/**
 * All that can need an organiser, the most pressing first. The words are `KIND` and `KIND.about` in the catalogue `needs`,
 * and `KIND.do` for the button.
 */
const kinds = {
  // A restored copy sends no mail, and a full disk can store none.
  copy: { isEverywhere: true, isForEveryRole: true },
  diskFull: { isEverywhere: true, isForEveryRole: true },
  noWrites: { isEverywhere: true, isForEveryRole: true },
  restored: { isEverywhere: true },
  keyLost: { isEverywhere: true },
  certificate: { isEverywhere: true, isMailed: true },
  diskLow: { isEverywhere: true, isMailed: true },
  mailStuck: { place: 'settings', isForEveryRole: true },
  providerDown: { isEverywhere: true, isMailed: true, isForEveryRole: true },
  memberLockedOut: { place: 'members', isMailed: true, isAboutMembers: true },
  organiserLockedOut: { place: 'settings', isMailed: true },
  unopened: { place: 'vote/ID', isMailed: true },
  tellerRefused: { place: 'vote/ID', isMailed: true },
  held: { place: 'vote/ID', isMailed: true },
  willHold: { place: 'vote/ID', isMailed: true },
  tellers: { place: 'vote/ID', isMailed: true },
  paper: { place: 'vote/ID', isMailed: true },
  post: { place: 'vote/ID/post', isMailed: true },
  result: { place: 'vote/ID', isMailed: true },
  countable: { place: 'vote/ID', isMailed: true },
  notice: { place: 'meeting/ID/invitations', isMailed: true },
  letters: {},
  uninvited: { place: 'vote/ID/invitations' },
  latecomers: { place: 'vote/ID/add', canWait: true },
  siteFailed: { isMailed: true, isAboutMembers: true },
  importFailed: { isMailed: true, isAboutMembers: true },
  importUndid: { place: 'activity', isMailed: true, isAboutMembers: true },
  importDropped: { place: 'members', isAboutMembers: true },
  importChanged: { place: 'activity', isAboutMembers: true },
  importGuessed: { place: 'members', isAboutMembers: true },
  importAsks: { place: 'members', isMailed: true, isAboutMembers: true },
  twins: { place: 'members', isAboutMembers: true },
  organiserRefused: { place: 'settings' },
  organiserLeft: { place: 'settings' },
  activity: { place: 'activity' },
  reworded: { place: 'meeting/ID' },
  reread: { place: 'meeting/ID' },
  unsentMinutes: { place: 'meeting/ID/send' },
  noChair: { place: 'meeting/ID/change' },
  newBoard: { place: 'board/ID/elected', canWait: true },
  motion: { place: 'meeting/ID' },
  mailSlow: { place: 'settings' },
  undeletable: { isMailed: true },
  oldData: { isMailed: true },
  backups: { isMailed: true },
  offsite: { isMailed: true },
  webhook: { isMailed: true },
  noCopy: { canWait: true },
  noAddress: { place: 'settings', isForEveryRole: true, canWait: true },
} satisfies Record<string, Kind>

export type NeedKind = keyof typeof kinds
export const needKinds: Readonly<Record<NeedKind, Kind>> = kinds

export type Need = Readonly<{
  kind: NeedKind
  meeting?: number
  /** Tells it from earlier needs of its kind, so that each is mailed once. Null while it is too early for a mail. */
  occurrence?: string | null
  /** For its words. `when` is an instant. */
  values?: Readonly<Record<string, string | number>>
}>

export const inOrder = (needs: readonly Need[]): Need[] =>
  Object.keys(needKinds).flatMap((kind) => needs.filter((one) => one.kind === kind))

export const placeOf = ({ kind, meeting }: Need): string | undefined =>
  needKinds[kind].place?.replace('ID', String(meeting))

export const valuesOf = (
  { values = {} }: Need,
  time: (instant: string) => string,
): NonNullable<Need['values']> =>
  values['when'] ? { ...values, when: time(String(values['when'])) } : values

/** `voters` is 0 until the opening. `counts` are those of its invitations, if any can be sent. */
export type UnderWay = MeetingSummary &
  Readonly<Record<'voters' | 'voted' | 'comments', number> & { isForAll: boolean; counts: Counts | null }>
