// Explains why a place has refused a request.

import type { IncomingMessage } from 'node:http'
import { SetupError } from '../../db/schema.ts'

export class PlaceRefusal extends SetupError {
  readonly status: number
  readonly isFull: boolean

  constructor(message: string, status: number, isFull: boolean) {
    super(message)
    this.status = status
    this.isFull = isFull
  }
}

const maxAnswerLength = 8000
const wrongLogin = 'the name or the password is refused, or lacks the right'
const noFolder = 'the folder or bucket does not exist'
const causes: Readonly<Record<number, string>> = {
  401: wrongLogin,
  403: wrongLogin,
  404: noFolder,
  409: noFolder,
  413: 'the place takes no file of this size',
}

/** The text of the first element with this name, whatever its prefix; '' if there is none. */
export const elementText = (xml: string, name: string): string =>
  new RegExp(`<(?:\\w+:)?${name}>([^<]*)<`, 'i').exec(xml)?.[1] ?? ''

/** S3 gives a code and a message, and Nextcloud a message. */
async function readReason(response: IncomingMessage): Promise<string> {
  let xml = ''
  try {
    for await (const part of response.setEncoding('utf8'))
      if ((xml += String(part)).length > maxAnswerLength) break
  } catch {
    // The status is still worth reporting.
  }
  const { decode } = await import('saxen')
  return decode([elementText(xml, 'Code'), elementText(xml, 'Message')].filter(Boolean).join(': '))
}

function describeCause(method: string, { statusCode = 0, headers }: IncomingMessage, reason: string): string {
  const logins = headers['www-authenticate'] ?? ''
  if (statusCode < 400) return 'the address leads on to another'
  if (/\bdigest\b/i.test(logins) && !/\bbasic\b/i.test(logins))
    return 'the place wants Digest login, and Plenum has only Basic'
  if (statusCode === 502 && method === 'MOVE')
    return 'a proxy in front of the place has to rewrite the header Destination'
  if (/quota|exceeded/i.test(reason) && statusCode === 403) return 'the account has reached a limit'
  return causes[statusCode] ?? 'the place refuses'
}

/** `secrets` are removed from the place's words, which can quote the request. */
export async function readRefusal(
  method: string,
  response: IncomingMessage,
  secrets: readonly string[],
): Promise<PlaceRefusal> {
  const status = response.statusCode ?? 0
  const reason = await readReason(response)
  // Backups are deleted for a full place, so a limit on requests or traffic must not pass for one.
  const lacksRoom =
    /quota|storage ?(?:cap|full)/i.test(reason) && !/request|rate|bandwidth|traffic/i.test(reason)
  const isFull = status === 507 || (method === 'PUT' && [400, 403].includes(status) && lacksRoom)
  const cause = isFull ? 'the place is full' : describeCause(method, response, reason)
  const shown = secrets
    .reduce((text, secret) => text.replaceAll(secret, '…'), reason)
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .slice(0, 300)
  return new PlaceRefusal(
    `${cause} (status ${status} for ${method}${shown && `; it says: ${shown}`})`,
    status,
    isFull,
  )
}
