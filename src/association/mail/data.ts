// What the API sends about the mail server. The page imports this file.

/** Why a mail was not taken. `answer` is what the mail server said, if that may be shown. */
export type Trouble = Readonly<{
  kind:
    | 'host'
    | 'connection'
    | 'silent'
    | 'wantsTls'
    | 'wantsStarttls'
    | 'noTls'
    | 'certificate'
    | 'password'
    | 'restored'
    | 'login'
    | 'sender'
    | 'busy'
    | 'limit'
    | 'relay'
    | 'blocked'
    | 'unconfirmed'
    | 'later'
    | 'recipient'
    | 'other'
  answer: string
}>

export const usualPorts = { starttls: 587, tls: 465, none: 25 } as const

/** The password is never sent to the page. */
export type MailServerData = Readonly<{
  sender: string
  host: string
  port: number
  security: keyof typeof usualPorts
  username: string
  hasPassword: boolean
  perHour: number
  /** Within any 24 hours; null for no limit. */
  perDay: number | null
  trouble: Trouble | null
}>

export const maxPerHour = 360_000
export const maxPerDay = 100_000
/** Below the 30 a minute that Microsoft 365 allows. */
export const usualPerHour = 1200

/** The mails of all meetings and votes that wait, and how long they will take. */
export type QueueData = Readonly<{ server: MailServerData | null; waiting: number; minutes: number }>
