import type { MemberId } from '../../model/member.ts'
import type { Request, RequestKind } from './data.ts'

const ranks = { order: 0, reply: 1, speak: 2, question: 2 } as const satisfies Record<RequestKind, number>

/**
 * The speaking order: points of order, then replies, then the rest in order of request. With `turns` (how often each
 * has spoken), the rest are ordered by fewest turns first.
 */
export function inOrder(requests: Iterable<Request>, turns?: ReadonlyMap<MemberId, number>): Request[] {
  const turnsOf = ({ user, kind }: Request): number => (ranks[kind] === 2 ? (turns?.get(user) ?? 0) : 0)
  return Array.from(requests).sort(
    (a, b) => ranks[a.kind] - ranks[b.kind] || turnsOf(a) - turnsOf(b) || a.number - b.number,
  )
}
