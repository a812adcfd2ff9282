import type { HttpBindings } from '@hono/node-server'
import type { Context } from 'hono'
import { readBody } from '../edge/http/request-body.ts'
import { explainRefusal, isRefused, isSchemaFault } from '../db/failure.ts'
import { describeError } from '../db/pool.ts'
import type { ConnectionLimits } from '../edge/http/connection-limits.ts'
import { streamOf } from '../edge/http/body.ts'
import { type Form, readForm, readUrlencoded, TooManyFields } from '../edge/http/form.ts'
import type { AuthThrottle } from '../edge/http/auth-throttle.ts'
import { HttpError } from '../edge/http/http-error.ts'
import type { Caller } from '../edge/http/remote.ts'
import { isSame } from '../edge/tokens/secret.ts'
import type { Log, Secret } from './events.ts'
import { documentId } from './access.ts'
import { readExpiration } from './expiration.ts'
import type { DocumentHub } from './hub.ts'
import { OwnerLost } from './nodes/shared-half.ts'

export type ManagementDeps = {
  hub: () => DocumentHub | null
  /** Null disables the management API. */
  credentials: Readonly<{ user: string; password: string }> | null
  maxMessage: number
  maxSize: number
  authThrottle: AuthThrottle<Secret>
  connectionLimits: ConnectionLimits
  log: Log
  callerOf: (context: Context) => Caller
}

type Call = { hub: DocumentHub; form: Form; deps: ManagementDeps }
type Method = { required: readonly string[]; run: (call: Call, c: Context) => Promise<Response> }

/**
 * The body size allowed in addition to a document's contents, and the whole limit for unauthenticated
 * requests.
 */
const otherBytes = 64 * 1024
const maxNameLength = 1024
const notServed = 'The documents are not served here now'

const methods: Readonly<Record<string, Method>> = {
  createDocument: {
    required: ['documentID', 'contents'],
    async run({ hub, form, deps }, c) {
      const contents = readContents(form, deps) ?? Buffer.alloc(0)
      if (!(await hub.createDocument(readId(form), contents)))
        throw new HttpError(409, 'Document already exists')
      return c.text('', 200)
    },
  },
  deleteDocument: {
    required: ['documentID'],
    async run({ hub, form }, c) {
      await hub.deleteDocument(readId(form))
      return c.text('', 200)
    },
  },
  dumpDocument: {
    required: ['documentID'],
    async run({ hub, form, deps }, c) {
      const dump = await hub.dumpDocument(readId(form))
      if (!dump) throw new HttpError(404, 'Document does not exist')
      const { socket } = (c.env as HttpBindings).incoming
      const stream = streamOf(dump.pages, {
        onRead: () => deps.connectionLimits.requested(socket),
        // Abort the response, so that a partial one is not mistaken for a complete one.
        onError(error) {
          logFailed(c, deps, error)
          socket.destroy()
        },
      })
      return c.body(stream as ReadableStream<Uint8Array<ArrayBuffer>>, 200, {
        'content-type': 'application/octet-stream',
        'content-length': String(dump.length),
        'x-content-type-options': 'nosniff',
      })
    },
  },
  checkDocument: {
    required: ['documentID'],
    async run({ hub, form }, c) {
      if (!(await hub.hasDocument(readId(form)))) throw new HttpError(404, 'Document does not exist')
      return c.text('', 200)
    },
  },
  addToken: {
    required: ['token', 'documentID', 'userID', 'expiration'],
    async run({ hub, form, deps }, c) {
      const expiresAt = readExpiration(textOf(form, 'expiration'))
      if (!expiresAt) throw new HttpError(400, 'Incorrect expires format')
      const contents = readContents(form, deps)
      const isNew = await hub.addToken({
        token: form.get('token') ?? Buffer.alloc(0),
        document: readId(form),
        user: readText(form, 'userID'),
        permissions: readText(form, 'permissions'),
        expiresAt,
        // Forms send an empty value for a field left blank.
        contents: contents?.length === 0 ? null : contents,
      })
      if (!isNew) throw new HttpError(409, 'Token or document already exists')
      return c.text('', 200)
    },
  },
  updateUser: {
    required: ['userID'],
    async run({ hub, form }, c) {
      await hub.updateUser(readText(form, 'userID'), readText(form, 'permissions'))
      return c.text('', 200)
    },
  },
}

/**
 * Answers `POST /socket`, by which applications create documents and grant access. Checks go in the reference's order:
 * method, credentials, fields.
 */
export async function manage(c: Context, deps: ManagementDeps): Promise<Response> {
  try {
    const hub = deps.hub()
    if (!hub) throw new HttpError(503, notServed)
    const isKnown = authenticate(c, deps)
    const body = await bodyOf(c, isKnown, deps)
    if (body === null && !isKnown) throw unauthorized(c, deps)
    if (body === null) throw new HttpError(413, 'The request is too large')
    const sent = await readForm(c.req.header('content-type'), body)
    const query = await readUrlencoded(Buffer.from(new URL(c.req.url).search.slice(1)))
    const form: Form = new Map([...query, ...(sent ?? [])])
    const name = textOf(form, 'method')
    const method = Object.hasOwn(methods, name) ? methods[name] : undefined
    if (!method) throw new HttpError(400, "Unknown 'method' parameter")
    if (!isKnown) throw unauthorized(c, deps)
    const missing = method.required.find(
      (field) => !form.has(field) || (field !== 'contents' && textOf(form, field) === ''),
    )
    if (missing !== undefined) throw new HttpError(400, `Missing ${missing}`)
    return await method.run({ hub, form, deps }, c)
  } catch (error) {
    if (error instanceof HttpError) return refuse(c, error)
    if (error instanceof TooManyFields) return refuse(c, new HttpError(400, 'Too many fields'))
    logFailed(c, deps, error)
    if (error instanceof OwnerLost) return refuse(c, new HttpError(503, notServed))
    // The cause is the input (400) or the schema (500). Retrying helps with neither.
    if (isRefused(error))
      return refuse(c, new HttpError(isSchemaFault(error) ? 500 : 400, explainRefusal(error)))
    return refuse(c, new HttpError(500, 'The database does not answer'))
  }
}

function logFailed(c: Context, { log, callerOf }: ManagementDeps, error: unknown): void {
  log({ level: 'warn', event: 'documentRequestFailed', error: describeError(error), ...callerOf(c) })
}

function unauthorized(c: Context, { callerOf, log }: ManagementDeps): HttpError {
  log({ level: 'warn', event: 'documentUnauthorized', ...callerOf(c) })
  return new HttpError(401, 'Unauthorized')
}

const refuse = (c: Context, { status, message }: HttpError): Response =>
  c.text('', status, { status: message })

/**
 * Whether the request has valid credentials. Absent or unconfigured credentials do not count as a guess.
 * Throws 429 while the address is locked out.
 */
function authenticate(c: Context, { credentials, authThrottle, callerOf }: ManagementDeps): boolean {
  const given = /^basic\s+([a-z0-9+/=]+)\s*$/i.exec(c.req.header('authorization') ?? '')?.[1]
  if (!credentials || given === undefined) return false
  const { address } = callerOf(c)
  const lockedMs = authThrottle.lockedMs('password', address)
  if (lockedMs !== null) {
    const seconds = Math.ceil(lockedMs / 1000)
    c.header('retry-after', String(seconds))
    throw new HttpError(429, `Too many wrong passwords from this address: wait ${seconds} seconds`)
  }
  const isRight = isSame(Buffer.from(given, 'base64'), `${credentials.user}:${credentials.password}`)
  if (isRight) authThrottle.proven('password', address)
  else authThrottle.failed('password', address)
  return isRight
}

/** Returns null if the body is too long, or is chunked and unauthenticated. */
async function bodyOf(c: Context, isKnown: boolean, { maxMessage }: ManagementDeps): Promise<Buffer | null> {
  if (isKnown) return await readBody(c, maxMessage + otherBytes, 'trusted')
  // Each chunk has a high fixed cost, and an attacker could send thousands of one-byte chunks.
  return c.req.header('transfer-encoding') === undefined ? await readBody(c, otherBytes, 'stranger') : null
}

const textOf = (form: Form, field: string): string => form.get(field)?.toString() ?? ''

function readId(form: Form): string {
  const id = documentId(form.get('documentID') ?? Buffer.alloc(0))
  if (id === null) throw new HttpError(400, 'Incorrect documentID')
  return id
}

function readText(form: Form, field: string): string {
  const text = textOf(form, field)
  if (text.includes('\0') || Buffer.byteLength(text) > maxNameLength)
    throw new HttpError(400, `Incorrect ${field}`)
  return text
}

function readContents(form: Form, { maxSize }: ManagementDeps): Buffer | null {
  const contents = form.get('contents') ?? null
  if (contents && contents.length > maxSize) throw new HttpError(413, 'The document is too large')
  return contents
}
