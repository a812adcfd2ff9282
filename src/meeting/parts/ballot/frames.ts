import type { BallotData, CountersignData } from '../../assembly/data.ts'
import type { MemberId } from '../../model/member.ts'
import type { Meeting } from '../../model/view.ts'
import { papersOut, unsignedIn } from './state.ts'
import type { Question } from '../../model/poll.ts'
import { unboundIn } from '../../voting/ledger.ts'

/** Returns a lookup of each teller's unsigned papers. `only` restricts it to the papers of these members. */
export function unsignedFor(
  { poll, assembly }: Meeting,
  only?: readonly MemberId[],
): (teller: MemberId) => CountersignData | null {
  const { papers, tellers = [] } = poll?.secret ?? {}
  const asked = only
    ? only.flatMap((member) => papers?.get(member) ?? [])
    : Array.from(papers?.values() ?? [])
  return (teller) => {
    const place = tellers.findIndex(({ member }) => member === teller)
    const unsigned = asked.flatMap(({ member, countersigned }) => {
      const { blinded = '', signed } = countersigned?.[place] ?? {}
      return signed === null ? [{ for: member, name: assembly?.roll?.get(member)?.name ?? '', blinded }] : []
    })
    return poll && unsigned.length > 0 ? { poll: poll.id, papers: unsigned } : null
  }
}

/** Returns the public data of a secret vote. Chairs also learn who has no paper. */
export function ballotData(
  question: Question,
  audience: 'admins' | 'members',
): BallotData | Record<string, never> {
  const { secret, ledger } = question
  if (!secret) return {}
  const { phase, key, keyHash, stampKey, tellers } = secret
  const unsigned = unsignedIn(secret)
  return {
    ...{ phase, key, keyHash, stampKey, papers: papersOut(question) },
    ...(audience === 'admins' && { without: unboundIn(ledger) }),
    ...(tellers && {
      tellers: tellers.map((one, n) => ({ ...one, ...(one.signs && { unsigned: unsigned[n] ?? 0 }) })),
    }),
  }
}
