// Every route reads its body here, after it has checked the caller. Long bodies share one budget, and wait unread for it.

import type { IncomingMessage } from 'node:http'
import type { HttpBindings } from '@hono/node-server'
import type { Context } from 'hono'
import { pieceBytes } from './body.ts'

/** `trusted` are organisers and applications. A member has only a share of the budget, so that they cannot block others. */
export type Sender = 'stranger' | 'trusted' | Readonly<{ meeting: number; id: number | string }>

/** The runtime reads this much of any request unasked, so it needs no budget. No stranger may send more. */
const freeBytes = 64 * 1024
const budgetBytes = 56 * 1024 * 1024
const shareBytes = 2 * 1024 * 1024

/** A request emits this whenever a known sender has earned more time. */
export const progressEvent = 'progress'

type Claim = Readonly<{ bytes: number; member: string | null }>

const claims = new Map<IncomingMessage, Claim>()
const waiting = new Set<() => void>()
/** How long each request has waited for its sender. `since` is set while it does. */
const delays = new WeakMap<IncomingMessage, { ms: number; since: number | null }>()

const requestOf = (c: Context): IncomingMessage => (c.env as HttpBindings).incoming

/** A body that is larger than the whole limit fits when it is alone. */
const fits = ({ bytes }: Claim, others: Claim[], limit: number): boolean =>
  others.length === 0 || others.reduce((sum, other) => sum + other.bytes, bytes) <= limit

/** The time that the sender has taken over the body so far. The rest of a request's age is the server's doing. */
export function sendingMs(c: Context): number {
  const { ms = 0, since = null } = delays.get(requestOf(c)) ?? {}
  return ms + (since === null ? 0 : performance.now() - since)
}

function setSending(c: Context, isSending: boolean): void {
  delays.set(requestOf(c), { ms: sendingMs(c), since: isSending ? performance.now() : null })
}

/** Waits until the claim is granted, or its request has broken off. */
function reserve(c: Context, claim: Claim): Promise<void> {
  const request = requestOf(c)
  return new Promise((resolve) => {
    const attempt = (): void => {
      const all = [...claims.values()]
      const own = all.filter(({ member }) => member !== null && member === claim.member)
      const hasShare = fits(claim, own, shareBytes)
      const isDue = request.destroyed || (hasShare && fits(claim, all, budgetBytes))
      // A member who waits behind their own requests must not gain time before a deadline by that.
      setSending(c, isDue || !hasShare)
      if (!isDue) return
      waiting.delete(attempt)
      request.off('close', attempt)
      claims.set(request, claim)
      resolve()
    }
    waiting.add(attempt)
    request.on('close', attempt)
    attempt()
  })
}

/** Called when the route has ended. It may hold the body until then, even if the connection is gone. */
export function releaseBody(c: Context): void {
  if (claims.delete(requestOf(c))) for (const attempt of waiting) attempt()
}

/**
 * Returns null if the body has more than `maxBytes`, or if it breaks off, in which case nobody reads the refusal. A known
 * sender must send 16 KiB in each -requesttimeout, while a stranger has that time for the whole body.
 */
export async function readBody(c: Context, maxBytes: number, sender: Sender): Promise<Buffer | null> {
  const request = requestOf(c)
  const limit = sender === 'stranger' ? Math.min(maxBytes, freeBytes) : maxBytes
  const bytes = Number(request.headers['content-length'] ?? limit)
  if (bytes > limit) return null
  // A body that came in one packet with its head is parsed only after the route has begun.
  if (request.readableLength < bytes) await Promise.resolve()
  // What has arrived whole is taken even if its sender has given up waiting.
  if ('content-length' in request.headers && bytes <= freeBytes && request.readableLength === bytes) {
    const whole = (request.read(bytes) as Buffer | null) ?? Buffer.alloc(0)
    // The adapter sets timers for a request that has not ended by its response.
    request.resume()
    return whole
  }
  setSending(c, true)
  const body = await collect(c, bytes, sender).catch(() => null)
  setSending(c, false)
  return body
}

async function collect(c: Context, bytes: number, sender: Sender): Promise<Buffer | null> {
  const request = requestOf(c)
  let body = Buffer.allocUnsafe(Math.min(bytes, freeBytes))
  let [length, renewedAt] = [0, 0]
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    if (length + chunk.length > bytes) return null
    if (length + chunk.length > body.length) {
      await reserve(c, {
        bytes,
        member: typeof sender === 'string' ? null : `${sender.meeting} ${sender.id}`,
      })
      const begun = body
      body = Buffer.allocUnsafe(bytes)
      begun.copy(body)
    }
    length += chunk.copy(body, length)
    if (sender === 'stranger' || length < renewedAt + pieceBytes) continue
    renewedAt = length
    request.emit(progressEvent)
  }
  return body.subarray(0, length)
}

const decoder = new TextDecoder()

/** Like `readBody`, for UTF-8. */
export async function readBodyText(c: Context, maxBytes: number, sender: Sender): Promise<string | null> {
  const body = await readBody(c, maxBytes, sender)
  return body && decoder.decode(body)
}
