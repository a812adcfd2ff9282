import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text as readText } from 'node:stream/consumers'
import { SMTPServer, type SMTPServerOptions } from 'smtp-server'
import { makeCertificate } from './certificate.ts'
import { until } from './until.ts'

const folder = mkdtempSync(join(tmpdir(), 'plenum-mail-'))
process.on('exit', () => rmSync(folder, { recursive: true }))
// Deno refuses a server whose own certificate is that of an authority.
const trusted = makeCertificate(folder, 'ec', ['basicConstraints=critical,CA:FALSE'])

/** The environment of a Plenum that trusts these mail servers. */
export const trustingMail = { NODE_EXTRA_CA_CERTS: trusted.cert, DENO_CERT: trusted.cert }
export const account = { sender: 'board@example.org', password: 'correct-horse-battery' }

export type Received = {
  to: string[]
  isEncrypted: boolean
  at: number
  /** The names of all headers, in lower case. */
  headers: string[]
  subject: string
  text: string
  html: string
  calendar: string
  /** The first attached PDF file. */
  paper: string
  link: string
}

const unquoted = (text: string): Buffer =>
  Buffer.from(
    text
      .replaceAll('=\r\n', '')
      .replace(/=([\dA-F]{2})/g, (_, hex) => String.fromCharCode(parseInt(hex, 16))),
    'latin1',
  )

function partOf(raw: string, type: string): string {
  const parts = raw.split(/\r\n----_\S+(?:\r\n|$)/).map((part) => /^(.*?)\r\n\r\n(.*)$/s.exec(part) ?? [])
  const [, head = '', body = ''] = parts.find(([, one]) => one?.includes(`Content-Type: ${type}`)) ?? []
  if (head.includes('Encoding: base64')) return Buffer.from(body, 'base64').toString()
  return head.includes('Encoding: quoted') ? unquoted(body).toString() : body
}

function parse(raw: string): Omit<Received, 'to' | 'isEncrypted' | 'at'> {
  const lines = raw.slice(0, raw.indexOf('\r\n\r\n')).split(/\r\n(?![ \t])/)
  const subject = (lines.find((line) => line.startsWith('Subject: ')) ?? '')
    .slice(9)
    .replaceAll('\r\n', '')
    .replace(/=\?UTF-8\?([QB])\?(.*?)\?= ?/g, (_, how, word) =>
      (how === 'B' ? Buffer.from(word, 'base64') : unquoted(word.replaceAll('_', ' '))).toString(),
    )
  const text = partOf(raw, 'text/plain').replaceAll('\r\n', '\n')
  return {
    ...{ subject, text, calendar: partOf(raw, 'text/calendar'), paper: partOf(raw, 'application/pdf') },
    html: partOf(raw, 'text/html'),
    headers: lines.map((line) => line.slice(0, line.indexOf(':')).toLowerCase()),
    link: /^http\S+\/join\/\S+$/m.exec(text)?.[0] ?? '',
  }
}

const refusal = (responseCode: number, text: string): Error =>
  Object.assign(new Error(text), { responseCode })

const answering = (answer: string): Error => refusal(Number.parseInt(answer, 10), answer.slice(4))

/** A real SMTP server on loopback, with one account. */
export async function openMailServer(
  t: { after: (end: () => Promise<void>) => void },
  { isTrusted = true, ...options }: SMTPServerOptions & { isTrusted?: boolean } = {},
) {
  const { cert, key } = isTrusted ? trusted : makeCertificate(folder, 'ec')
  const received: Received[] = []
  const behaviour = {
    /** The code, or the whole answer, with which an address is refused. */
    refusals: new Map<string, number | string>(),
    /** The answer to every finished mail; null to take them. */
    answer: null as string | null,
    /** Every command as it was written. */
    commands: [] as string[],
    /** The mail with this number is kept, and not answered until `resume`. */
    stallsAt: 0,
    resume: (): void => undefined,
    logins: 0,
  }
  const note = (about: { tnx?: string } | undefined, _mark: unknown, line: string): void => {
    if (about?.tnx === 'command') behaviour.commands.push(line)
  }
  const server = new SMTPServer({
    logger: Object.fromEntries(
      ['trace', 'debug', 'info', 'warn', 'error', 'fatal'].map((level) => [level, note]),
    ) as never,
    ...{ cert: readFileSync(cert), key: readFileSync(key), disableReverseLookup: true, closeTimeout: 1 },
    onAuth({ username, password }, _session, done) {
      behaviour.logins++
      if (username === account.sender && password === account.password) done(null, { user: username })
      else done(refusal(535, `5.7.8 ${password} is wrong`))
    },
    onMailFrom: ({ address }, _session, done) =>
      done(address === account.sender ? null : refusal(553, '5.7.1 Not your address')),
    onRcptTo({ address }, _session, done) {
      const code = behaviour.refusals.get(address)
      if (typeof code === 'string') return done(answering(code))
      done(code === undefined ? null : refusal(code, code < 500 ? 'Try later' : 'No such <b>user</b>'))
    },
    onData(stream, { envelope, secure }, done) {
      const to = envelope.rcptTo.map(({ address }) => address)
      void readText(stream).then((raw) => {
        if (behaviour.answer !== null) return done(answering(behaviour.answer))
        if (received.push({ ...parse(raw), to, isEncrypted: secure, at: Date.now() }) !== behaviour.stallsAt)
          done()
        else behaviour.resume = done
      }, done)
    },
    ...options,
  })
  // Clients that are killed, or speak the wrong protocol, are part of the tests.
  server.on('error', () => undefined)
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  t.after(() => new Promise((resolve) => server.close(resolve)))
  const { port } = server.server.address() as AddressInfo
  const security = options.secure ? 'tls' : 'starttls'
  return Object.assign(behaviour, {
    received,
    /** Cuts every connection without a word. */
    hangUp(): void {
      for (const connection of server.connections) connection.close()
    },
    /** The body of `PUT /mail`. */
    settings: { ...account, host: '127.0.0.1', port, security, username: '', perHour: 360_000 },
    async has(count: number): Promise<Received[]> {
      await until(`${count} mails have arrived`, () => received.length >= count, 30_000)
      return received
    },
  })
}
