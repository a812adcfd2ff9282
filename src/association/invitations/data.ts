// What the API sends. The page imports this file.
import type { Wording } from '../../hub/wording.ts'
import type { MailLine, MailServerData } from '../mail/data.ts'
import type { Convening, Way } from '../../meeting/api.ts'

export type { Convening }

/**
 * `unmailed` are those whom mail does not reach: they have no address, or it was refused. `outdated` were invited before a change.
 * `toPrint` are the unmailed who have no letter, an outdated one, or one from before the names were on the ballot.
 */
export const groups = ['all', 'unsent', 'unused', 'used', 'unmailed', 'outdated', 'toPrint'] as const
export type Group = (typeof groups)[number]

/**
 * Who can be mailed at once. `toInvite` have an address to which their link has not gone. `toRemind` got it there, and
 * have not used it; in a long vote they were invited and have not voted. `toUpdate` are outdated. `toReport` are members who have not been sent the minutes.
 */
export const mailings = ['toInvite', 'toRemind', 'toUpdate', 'toReport'] as const
export type Mailing = (typeof mailings)[number]

/** The furthest that a link has come. A mail that waits, or was refused, comes before what happened earlier. */
export type Progress =
  | 'waiting'
  | 'refused'
  | 'used'
  | 'sent'
  | 'unconfirmed'
  | 'printed'
  | 'exported'
  | 'none'

export type Invited = Readonly<{
  id: number
  name: string
  number: string | null
  email: string | null
  progress: Progress
  /** The mail server's answer, if the last try failed. */
  refusal: string | null
  /** When and how they were invited, and told of changes, in order. `address` is empty unless it was a mail. */
  deliveries: readonly Readonly<{ at: string; way: Way; address: string }>[]
}>

/** `reported` were sent the minutes, and `unreported` cannot be. */
export type Counts = Readonly<
  Record<Group | Mailing | 'waiting' | 'refused' | 'sent' | 'reported' | 'unreported', number>
>

export type InvitationList = Readonly<{
  isOver: boolean
  /** Whether it is a vote without a meeting. */
  isVote: boolean
  mailsOnly: boolean
  server: MailServerData | null
  counts: Counts
  /** How long the waiting mails take under the account's limits, and how long with each mailing added. */
  minutesToSend: Readonly<Record<Mailing | 'waiting', number>>
  /** The end of a vote that has not closed. */
  until: string | null
  zone: string
  convening: Convening | null
  wording: Wording
  allowsProxies: boolean
  /** Whether there are papers or earlier minutes that can be enclosed with a letter. */
  hasPapers: boolean
  /** Whether it is a secret vote that takes no postal ballots. */
  isOnlyOnline: boolean
  found: number
  invited: readonly Invited[]
}>

/** The preview of the minutes' mail names so many recipients, and counts the rest. */
export const namedRecipients = 20

export type MailPreview = Readonly<{
  subject: string
  text: string
  paragraphs: readonly MailLine[][]
  recipients?: { names: string; more: number }
}>

/** Whether links that begin with this address work only on the server's own computer. */
export const isOnlyHere = (url: string): boolean =>
  /^(?:(?:.+\.)?localhost\.?|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(new URL(url).hostname)

export const listedAtOnce = 50
/** A browser takes minutes to lay out more pages than this. */
export const printedAtOnce = 500
