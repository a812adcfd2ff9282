import type { Trouble } from './data.ts'
import type { MailServer } from './mail-server.ts'

/** What nodemailer adds to an error. */
type Failure = Partial<
  Readonly<{ code: string; command: string; message: string; response: string; responseCode: number }>
>

/** Whether it concerns one mail. Any other trouble would meet every mail. */
export const isOfOneMail = ({ kind }: Trouble): boolean => kind === 'recipient' || kind === 'later'

/**
 * Names the cause of a failure. Of an answer to signing in only the numbers are kept: it could repeat the password.
 * `isHandedOver`: the whole mail was written, so that the server may have it unless it has said otherwise.
 */
export function troubleOf(error: unknown, server: MailServer, isHandedOver: boolean): Trouble {
  const failure = error as Failure
  const { code, response, responseCode } = failure
  const said = responseCode === undefined ? '' : String(response)
  const answer = code === 'EAUTH' ? (/^\d{3}(?:[ -]\d\.\d+\.\d+)?/.exec(said)?.[0] ?? '') : said
  const detail = detailOf(failure)
  return {
    kind: isHandedOver && responseCode === undefined ? 'unconfirmed' : kindOf(failure, server),
    // Spam filters quote links, which end in a key.
    answer: answer
      .replace(/[\w-]{54,}/g, '…')
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .slice(0, 300),
    ...(detail && { detail }),
  }
}

function detailOf(failure: Failure): Trouble['detail'] {
  const { code, response = '' } = failure
  if (isPasswordLoginOff(failure)) return 'passwordsOff'
  if (code !== 'EAUTH') return blockIn(response)
  return response.startsWith('4') && isOfLimit(response) ? 'loginsThrottled' : undefined
}

/** Refusals of all mail that last until somebody acts. Their words would pass for a limit, or for a missing password. */
function blockIn(response: string): Trouble['detail'] {
  const status = response.startsWith('5') ? statusIn(response) : ''
  // Microsoft 365 keeps each sent mail in the sender's mailbox.
  if (status === '2.251' || (status === '2.2' && /Submission\.Exception/.test(response))) return 'mailboxFull'
  if (status === '2.253') return 'noLicence'
  return /^7\.(?:2[0-7]|30|515)$/.test(status) && /spf|dkim|dmarc/i.test(response) ? 'noSpf' : undefined
}

function kindOf(failure: Failure, server: MailServer): Trouble['kind'] {
  const { code, command, response = '', responseCode } = failure
  if (responseCode === undefined) return kindOfSilence(failure, server)
  if (command === 'STARTTLS') return 'noTls'
  if (code !== 'EAUTH' && blockIn(response)) return 'blocked'
  if (statusIn(response) === '2.252') return 'sender'
  if (responseCode === 530 || responseCode === 538)
    return /starttls|encrypt/i.test(response) ? 'wantsStarttls' : 'login'
  if (command === 'RCPT TO' || command === 'DATA') return kindOfRefusal(command, responseCode, response)
  if (code !== 'EAUTH' && isOfLimit(response)) return 'limit'
  if (responseCode < 500) return 'busy'
  if (code === 'EAUTH') return 'password'
  return command === 'MAIL FROM' ? 'sender' : 'other'
}

/** The subject and the detail of a status code of RFC 3463, such as `4.5` of `550 5.4.5`; '' if the answer has none. */
const statusIn = (response: string): string => /^\d{3}[ -][45]\.(\d+\.\d+)/.exec(response)?.[1] ?? ''

/** Answers quote the address, which may have any word in it. */
const wordsIn = (response: string): string => response.replace(/[^\s@]{1,64}@\S+/g, '')

/** An answer without the addresses, hosts, ids and times by which it differs from one mail to the next. */
export const refusalPattern = (answer: string): string =>
  [
    answer.slice(0, 3),
    statusIn(answer),
    ...answer.split(' ').filter((word) => /^\p{L}+[.,:;]?$/u.test(word)),
  ].join(' ')

/** Whether the answer says in so many words that the address does not exist. */
export const namesUnknownAddress = (answer: string): boolean =>
  /^1\.(?:[1-36]|10)$/.test(statusIn(answer)) || /no such|unknown|not exist/i.test(wordsIn(answer))

/** Microsoft 365 answers so to the right password too. */
const isPasswordLoginOff = ({ code, response = '' }: Failure): boolean =>
  (statusIn(response) === '7.30' && (code === 'EAUTH' || /basic auth/i.test(response))) ||
  (statusIn(response) === '7.139' && /disabled/i.test(response))

/** As a passing failure, the same status says only that the server is busy. */
const isDailyLimit = (response: string): boolean => response.startsWith('5') && statusIn(response) === '4.5'

const isOfLimit = (response: string): boolean =>
  isDailyLimit(response) || /limit|quota|too (?:many|much)|exceed|throttl/i.test(wordsIn(response))

/** Whether the answer names a limit that could be the recipient's as well as the account's. */
export const isDoubtful = ({ kind, answer }: Trouble): boolean =>
  kind === 'limit' &&
  !isDailyLimit(answer) &&
  !/^421|sending|send limit|submission|throttl/i.test(wordsIn(answer))

/**
 * Servers answer to the recipient, or to the finished mail, also when the account is the cause. All mails of a meeting
 * are alike, so after the mail only a status about the address blames the recipient.
 */
function kindOfRefusal(command: 'RCPT TO' | 'DATA', responseCode: number, response: string): Trouble['kind'] {
  const [status, words] = [statusIn(response), wordsIn(response)]
  const ofOne = responseCode < 500 ? 'later' : 'recipient'
  if (responseCode === 421) return isOfLimit(response) ? 'limit' : 'busy'
  if (/^1\.(?:[1-6]|10)$/.test(status)) return ofOne
  const isOfMailbox =
    /^2\.[1-3]$/.test(status) || /mailbox (?:is )?(?:full|quota|size)|over quota/i.test(words)
  if (command === 'RCPT TO' && (isOfMailbox || responseCode === 552)) return ofOne
  if (status === '3.4' || /message size|too (?:big|large)/i.test(words)) return ofOne
  if (isOfLimit(response)) return 'limit'
  if (/relay|rcpthosts/i.test(words)) return 'relay'
  if (responseCode < 500) return 'later'
  if (/^1\.[78]$/.test(status) || /sender (?:address|verify|rejected)|send ?as/i.test(words)) return 'sender'
  if (/authenticat/i.test(words)) return 'login'
  if (command === 'DATA' || /^[37]\./.test(status)) return 'blocked'
  return /try (?:again )?later/i.test(words) ? 'later' : 'recipient'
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
