import type { Trouble } from './data.ts'
import type { MailServer } from './mail-server.ts'

/** What nodemailer adds to an error. */
type Failure = Partial<
  Readonly<{ code: string; command: string; message: string; response: string; responseCode: number }>
>

/** Whether it concerns one mail. Any other trouble would meet every mail. */
export const isOfOneMail = ({ kind }: Trouble): boolean => kind === 'recipient' || kind === 'later'

/** Names the cause of a failure. Of an answer to signing in only the numbers are kept: it could repeat the password. */
export function troubleOf(error: unknown, server: MailServer): Trouble {
  const failure = error as Failure
  const { code, response, responseCode } = failure
  const said = responseCode === undefined ? '' : String(response)
  const answer = code === 'EAUTH' ? (/^\d{3}(?:[ -]\d\.\d+\.\d+)?/.exec(said)?.[0] ?? '') : said
  return {
    kind: kindOf(failure, server),
    // Spam filters quote links, which end in a key.
    answer: answer
      .replace(/[\w-]{54,}/g, '…')
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .slice(0, 300),
  }
}

function kindOf(failure: Failure, server: MailServer): Trouble['kind'] {
  const { code, command, response = '', responseCode } = failure
  if (responseCode === undefined) return kindOfSilence(failure, server)
  if (command === 'STARTTLS') return 'noTls'
  if (responseCode === 530 || responseCode === 538)
    return /starttls|encrypt/i.test(response) ? 'wantsStarttls' : 'login'
  if (responseCode !== 421 && (command === 'RCPT TO' || command === 'DATA'))
    return responseCode < 500 ? 'later' : 'recipient'
  if (responseCode < 500) return 'busy'
  if (code === 'EAUTH') return 'password'
  return command === 'MAIL FROM' ? 'sender' : 'other'
}

function kindOfSilence({ code, command, message = '' }: Failure, { security }: MailServer): Trouble['kind'] {
  if (code === 'EENVELOPE' && command === 'API') return /sender/.test(message) ? 'sender' : 'recipient'
  if (code === 'EDNS') return 'host'
  if (/certificate|altnames|UnknownIssuer/i.test(message)) return 'certificate'
  // OpenSSL's words, and those of Deno's rustls.
  if (/wrong version number|packet length too long|corrupt message|InvalidContentType/i.test(message))
    return 'wantsStarttls'
  if (/Greeting never received/.test(message)) return security === 'tls' ? 'silent' : 'wantsTls'
  if (code === 'ETIMEDOUT' || /EPERM|EACCES|net access/.test(message)) return 'silent'
  return /ECONNREFUSED|refused|UNREACH/i.test(message) ? 'connection' : 'other'
}
