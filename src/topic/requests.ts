import type { Context } from 'hono'
import { bearerOf } from '../edge/tokens/secret.ts'
import type { PlainEdge } from '../hub/door.ts'
import type { TopicConfig } from './flags.ts'
import type { TopicService } from './service.ts'

/** The dependencies of this door's routes. */
export type TopicRouteDeps = PlainEdge &
  Readonly<{
    config: TopicConfig
    /** Null while the topics are not served here. */
    service: () => TopicService | null
  }>

/** Why a client is refused, for the metrics. */
export type RefusalReason = 'origin' | 'token' | 'full' | 'closed'

/** The request's token: from `Authorization`, or from the query, where browsers can put it. */
export function tokenOf(c: Context): string | null {
  return bearerOf(c) ?? c.req.query('token') ?? null
}

/** Sends a plain-text response. */
export const answer = (c: Context, status: 200 | 400 | 401 | 403 | 413 | 503, words: string): Response =>
  c.text(`${words}\n`, status)

/** Counts a refused client. */
export function countRefusal({ metrics }: TopicRouteDeps, reason: RefusalReason): void {
  metrics.counted('topic_refused', { reason })
}
