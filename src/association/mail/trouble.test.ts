import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { MailServer } from './mail-server.ts'
import { troubleOf } from './trouble.ts'

test('only an answer about the recipient blames the recipient', () => {
  for (const [command, response, kind] of [
    ['DATA', '550 5.4.5 Daily user sending limit exceeded.', 'limit'],
    ['DATA', '554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException', 'limit'],
    ['DATA', '554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException', 'blocked'],
    ['DATA', '554 5.2.252 SendAsDenied; a@example.org not allowed to send as b@example.org', 'sender'],
    ['DATA', '554 Nachricht abgelehnt', 'blocked'],
    ['DATA', '454 Throttling failure: Daily message quota exceeded', 'limit'],
    ['DATA', '451 4.7.1 Greylisted, try again', 'later'],
    ['DATA', '550 5.1.1 No such user', 'recipient'],
    ['MAIL FROM', '550 5.4.5 Tageskontingent erreicht', 'limit'],
    ['RCPT TO', '554 5.7.1 <bo@example.org>: Relay access denied', 'relay'],
    ['RCPT TO', '454 4.7.1 <bo@example.org>: Relay access denied', 'relay'],
    ['RCPT TO', '550 relay not permitted', 'relay'],
    ['RCPT TO', '553 5.7.1 <a@example.org>: Sender address rejected: not owned by user', 'sender'],
    ['RCPT TO', '554 5.7.1 Client host blocked', 'blocked'],
    ['RCPT TO', '450 Mail send limit exceeded', 'limit'],
    ['RCPT TO', '550-Mailbox unavailable\n550 Try again later', 'later'],
    ['RCPT TO', '421 Closing', 'busy'],
    ['RCPT TO', '550 5.1.1 <bo@example.org>: User unknown in relay recipient table', 'recipient'],
    ['RCPT TO', '550 5.4.1 Recipient address rejected: Access denied', 'recipient'],
    ['RCPT TO', '552 5.2.2 Quota exceeded', 'recipient'],
    ['RCPT TO', '550 Mailbox quota exceeded', 'recipient'],
    ['DATA', '552 5.3.4 Message size exceeds fixed limit', 'recipient'],
    ['RCPT TO', '452 4.2.2 The account is over quota', 'later'],
    ['RCPT TO', '550 <relay@unlimited.example.org> unknown', 'recipient'],
  ] as const) {
    const failure = { command, response, responseCode: Number.parseInt(response, 10) }
    assert.equal(troubleOf(failure, {} as MailServer, command === 'DATA').kind, kind, response)
  }
})

test('a login by password that is switched off keeps the kind that programs know', () => {
  for (const [response, expected] of [
    ['550 5.7.30 Basic authentication is not supported', 'passwordsOff'],
    ['535 5.7.139 Basic authentication is disabled', 'passwordsOff'],
    ['535 5.7.139 The credentials were incorrect', undefined],
  ] as const) {
    const failure = { code: 'EAUTH', response, responseCode: Number.parseInt(response, 10) }
    const { kind, detail } = troubleOf(failure, {} as MailServer, false)
    assert.deepEqual([kind, detail], ['password', expected], response)
  }
})

test('a server that throttles logins is busy, and is told apart from one that only fails for a moment', () => {
  for (const [response, expected] of [
    ['454 4.7.0 Too many login attempts, please try again later', ['busy', 'loginsThrottled']],
    ['454 4.7.0 Temporary authentication failure', ['busy', undefined]],
    ['535 5.7.8 Too many failed logins', ['password', undefined]],
  ] as const) {
    const failure = { code: 'EAUTH', response, responseCode: Number.parseInt(response, 10) }
    const { kind, detail } = troubleOf(failure, {} as MailServer, false)
    assert.deepEqual([kind, detail], expected, response)
  }
})

test('a full mailbox and a missing SPF record are named, and are no limit and no missing password', () => {
  for (const [command, response, expected] of [
    [
      'DATA',
      '554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException',
      'blocked mailboxFull',
    ],
    ['DATA', '550 5.2.251 Sender throttled due to continuous mailbox full errors', 'blocked mailboxFull'],
    ['DATA', '550 5.2.252 Sender throttled due to continuous send as denied errors', 'sender'],
    [
      'MAIL FROM',
      '550 5.2.253 Sender throttled due to continuous invalid license errors',
      'blocked noLicence',
    ],
    [
      'DATA',
      '550 5.7.26 The sender is unauthenticated. Authenticate with either SPF or DKIM',
      'blocked noSpf',
    ],
    ['DATA', '550 5.7.515 Access denied, the required authentication level. Spf= Fail', 'blocked noSpf'],
    ['RCPT TO', '552 5.2.2 mailbox full', 'recipient'],
    ['RCPT TO', '550 5.7.1 Authentication required', 'login'],
    ['MAIL FROM', '421 4.4.5 Server busy, try again later', 'busy'],
    ['DATA', '421 4.4.5 Server busy, try again later', 'busy'],
  ] as const) {
    const failure = { command, response, responseCode: Number.parseInt(response, 10) }
    const { kind, detail } = troubleOf(failure, {} as MailServer, command === 'DATA')
    assert.equal([kind, detail].filter(Boolean).join(' '), expected, response)
  }
})
