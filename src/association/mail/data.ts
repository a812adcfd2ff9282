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
  trouble: Trouble | null
}>

export const maxPerHour = 360_000
