import MailComposer from 'nodemailer/lib/mail-composer'
import SMTPConnection from 'nodemailer/lib/smtp-connection'
import type { Trouble } from './data.ts'
import type { MailServer } from './mail-server.ts'
import type { Mail } from './mail.ts'
import { troubleOf } from './trouble.ts'

// Nodemailer's main module reads the environment, which Deno does not permit. These two parts of it do not.

/** Many servers take no more over one connection. */
const mailsPerConnection = 20

const compose = ({ from, to, subject, text, calendar }: Mail, sender: string): Promise<Buffer> =>
  new MailComposer({
    from: { name: from, address: sender },
    ...{ to, subject, text },
    // Keeps notes of absence from coming back, which would quote the link.
    headers: { 'Auto-Submitted': 'auto-generated', 'X-Auto-Response-Suppress': 'OOF, AutoReply' },
    attachments: calendar
      ? [
          {
            filename: 'meeting.ics',
            content: calendar,
            contentType: 'text/calendar; charset=utf-8; method=PUBLISH',
          },
        ]
      : [],
    disableFileAccess: true,
    disableUrlAccess: true,
  })
    .compile()
    .build()

/** Waits for one step, which also fails if the connection does. */
function step(
  connection: SMTPConnection,
  begin: (done: (error?: Error | null) => void) => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const ended = (): void => done(new Error('the connection has ended'))
    const done = (error?: Error | null): void => {
      connection.off('error', done).off('end', ended)
      if (error) reject(error)
      else resolve()
    }
    connection.on('error', done).on('end', ended)
    begin(done)
  })
}

/** Sends one mail at a time, and keeps the connection for the next. */
export class Smtp {
  readonly #patienceMs: number
  #open: { connection: SMTPConnection; settings: string; mails: number } | null = null

  /** `patienceMs` is how long it waits to be connected, and to be greeted. */
  constructor(patienceMs: number) {
    this.#patienceMs = patienceMs
  }

  /** Resolves to null if the server has taken the mail. */
  async send(server: MailServer, mail: Mail): Promise<Trouble | null> {
    try {
      const message = await compose(mail, server.sender)
      const connection = await this.#connection(server)
      const envelope = { from: server.sender, to: [mail.to.address] }
      await step(connection, (done) => connection.send(envelope, message, done))
      return null
    } catch (error) {
      this.close()
      return troubleOf(error, server)
    }
  }

  close(): void {
    this.#open?.connection.close()
    this.#open = null
  }

  async #connection(server: MailServer): Promise<SMTPConnection> {
    const settings = JSON.stringify(server)
    if (this.#open?.settings === settings && this.#open.mails++ < mailsPerConnection)
      return this.#open.connection
    this.close()
    const { host, port, security, sender, username, password } = server
    const connection = new SMTPConnection({
      ...{ host, port },
      name: sender.slice(sender.lastIndexOf('@') + 1).replace(/[^\w.-]/g, 'x'),
      secure: security === 'tls',
      requireTLS: security === 'starttls',
      ignoreTLS: security === 'none',
      dnsTimeout: this.#patienceMs,
      connectionTimeout: this.#patienceMs,
      greetingTimeout: this.#patienceMs,
      socketTimeout: 4 * this.#patienceMs,
    })
    const forget = (): void => {
      if (this.#open?.connection === connection) this.#open = null
    }
    connection.on('error', forget).on('end', forget)
    this.#open = { connection, settings, mails: 1 }
    await step(connection, (done) => connection.connect(done))
    if (password !== '')
      await step(connection, (done) => connection.login({ user: username || sender, pass: password }, done))
    return connection
  }
}
