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
  /** A cause that has a remedy of its own. */
  detail?: 'passwordsOff' | 'loginsThrottled' | 'mailboxFull' | 'noLicence' | 'noSpf'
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

/** The styles of a mail and of its preview. They are inline, because many mail programs drop style sheets. */
export const looks = {
  mail: 'max-width:560px;margin:0 auto;padding:8px;font:16px/1.45 system-ui,Arial,sans-serif;word-break:break-word',
  paragraph: 'margin:0 0 14px',
  plain: '',
  heading: 'margin:0 0 4px;font-size:22px;font-weight:700;line-height:1.25',
  strong: 'font-weight:700',
  indented: 'margin-left:20px',
  warning: 'margin:6px 0 0 20px;padding:8px 12px;border:1px solid',
  small: 'font-size:14px;opacity:.75',
  link: 'display:inline-block;padding:3px 0;color:inherit;text-decoration:underline',
  button:
    'display:block;border:12px solid #1b6b58;border-radius:8px;background:#1b6b58;color:#fff;font-weight:700;text-align:center;text-decoration:none',
}

export type Look = keyof typeof looks
/** `lead` stands before the text, in bold. */
export type MailLine = Readonly<{ look: Look; text: string; url?: string; lead?: string }>
