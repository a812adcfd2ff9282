import { Readable } from 'node:stream'
import { setTimeout as wait } from 'node:timers/promises'
import MailComposer from 'nodemailer/lib/mail-composer'
import SMTPConnection from 'nodemailer/lib/smtp-connection'
import { asciiDomain, inEnvelope } from '../../secretariat/mail-address.ts'
import { htmlOf, textOf } from './body.ts'
import type { Trouble } from './data.ts'
import type { MailServer } from './mail-server.ts'
import type { Mail } from './mail.ts'
import { troubleOf } from './trouble.ts'

// Nodemailer's main module reads the environment, which Deno does not permit. These two parts of it do not.

/** Many servers take no more over one connection. */
const mailsPerConnection = 20

/** How long a server may take to answer QUIT. */
const quitMs = 5000

/** How long to wait: to be connected and greeted, and for any later answer. */
export type Patience = Readonly<{ greetingMs: number; answerMs: number }>

const calendarType = (calendar: string): string =>
  `text/calendar; charset=utf-8; method=${/^METHOD:(\w+)/m.exec(calendar)?.[1]}`

const compose = (
  { from, to, subject, language, body, calendar, papers = [] }: Mail,
  sender: string,
): Promise<Buffer> =>
  new MailComposer({
    from: { name: from, address: sender },
    to,
    subject,
    text: textOf(body),
    html: htmlOf(body, subject, language),
    // Keeps notes of absence from coming back, which would quote the link.
    headers: { 'Auto-Submitted': 'auto-generated', 'X-Auto-Response-Suppress': 'OOF, AutoReply' },
    attachments: [
      ...(calendar
        ? [{ filename: 'meeting.ics', content: calendar, contentType: calendarType(calendar) }]
        : []),
      ...papers.map(({ name, body: content }) => ({
        filename: `${name.replace(/\.pdf$/i, '').replace(/[/\\]/g, '-')}.pdf`,
        content,
        contentType: 'application/pdf',
      })),
    ],
    disableFileAccess: true,
    disableUrlAccess: true,
  })
    .compile()
    .build()

/** Sends one mail at a time, and keeps the connection for the next. */
export class Smtp {
  readonly #patience: Patience
  #open: { connection: SMTPConnection; settings: string; mails: number } | null = null
  #owesAnswer = false

  constructor(patience: Patience) {
    this.#patience = patience
  }

  /** Resolves to null if the server has taken the mail. */
  async send(server: MailServer, mail: Mail): Promise<Trouble | null> {
    let message: Readable | undefined
    try {
      const written = await compose(mail, server.sender)
      const connection = await this.#connection(server)
      const envelope = { from: inEnvelope(server.sender), to: [inEnvelope(mail.to.address)] }
      // A stream, because its end tells that the mail was handed over.
      const stream = (message = Readable.from([written]))
      await this.#step(connection, (done) => connection.send(envelope, stream, done))
      return null
    } catch (error) {
      this.close()
      return troubleOf(error, server, message?.readableEnded ?? false)
    }
  }

  /** Says QUIT, unless the server still owes an answer. */
  close(): void {
    const connection = this.#open?.connection
    this.#open = null
    if (!connection || this.#owesAnswer) return connection?.close()
    connection.quit()
    void wait(quitMs, null, { ref: false }).then(() => connection.close())
  }

  /** Waits for one step, which also fails if the connection does. */
  #step(connection: SMTPConnection, begin: (done: (error?: Error | null) => void) => void): Promise<void> {
    this.#owesAnswer = true
    return new Promise((resolve, reject) => {
      const ended = (): void => done(new Error('the connection has ended'))
      const done = (error?: Error | null): void => {
        this.#owesAnswer = false
        connection.off('error', done).off('end', ended)
        if (error) reject(error)
        else resolve()
      }
      connection.on('error', done).on('end', ended)
      begin(done)
    })
  }

  async #connection(server: MailServer): Promise<SMTPConnection> {
    const settings = JSON.stringify(server)
    if (this.#open?.settings === settings && this.#open.mails++ < mailsPerConnection)
      return this.#open.connection
    this.close()
    const { host, port, security, sender, username, password } = server
    const connection = new SMTPConnection({
      ...{ host, port },
      name: asciiDomain(sender).replace(/[^\w.-]/g, 'x'),
      secure: security === 'tls',
      requireTLS: security === 'starttls',
      ignoreTLS: security === 'none',
      dnsTimeout: this.#patience.greetingMs,
      connectionTimeout: this.#patience.greetingMs,
      greetingTimeout: this.#patience.greetingMs,
      socketTimeout: this.#patience.answerMs,
    })
    const forget = (): void => {
      if (this.#open?.connection === connection) this.#open = null
    }
    connection.on('error', forget).on('end', forget)
    this.#open = { connection, settings, mails: 1 }
    await this.#step(connection, (done) => connection.connect(done))
    if (password !== '')
      await this.#step(connection, (done) =>
        connection.login({ user: username || sender, pass: password }, done),
      )
    return connection
  }
}
