import { isListed, type Root, type Sought } from '../../../meeting/parts/ballot/root.ts'
import { pause } from '../kit/request.ts'
import { postAnonymously } from './anonymous.ts'
import { hasNoPaper, keptIn, ownOf } from './recount.ts'
import type { KeptVote, Recount, Vault } from './types.ts'

/** Requests for proofs are spread out to this rate, within these times. */
const proofsPerSecond = 50
const [minSpreadMs, maxSpreadMs] = [5000, 30_000]
const maxAttempts = 5

export const waitUpTo = (milliseconds: number): Promise<void> => pause(Math.random() * milliseconds)

/**
 * Gets a group's proof as a ballot is cast: at a random moment, on a connection that never carried the member's key.
 * Returns null if the server gives none.
 */
async function fetchProof(urn: string, { root, ballots }: Root, group: number): Promise<unknown> {
  const spreadMs = Math.min(maxSpreadMs, Math.max(minSpreadMs, (ballots / proofsPerSecond) * 1000))
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    await waitUpTo(spreadMs)
    const answer = await postAnonymously(`${urn}/proof`, { root, group })
    // A server that is busy would not be helped by a request for the whole list.
    if (!answer) continue
    return answer.ok ? await answer.json().catch(() => null) : null
  }
  return null
}

/**
 * Checks this browser's ballots against the root, and that its member has no paper if it got none. Returns null if only
 * the whole list can tell: a proof does not hold, or a stamped ballot is absent.
 */
export async function checkOwn(
  urn: string,
  vote: KeptVote,
  named: Root,
  vault: Pick<Vault, 'read'>,
): Promise<Recount | null> {
  const look = (sought: Sought): Promise<boolean | null> =>
    isListed(vote, named, sought, (group) => fetchProof(urn, named, group))
  const kept = keptIn(vault, vote.poll)
  const asked = await ownOf(kept)
  const [isStray, ...listed] = await Promise.all([
    hasNoPaper(kept[vote.member]) && look({ member: vote.member }),
    ...asked.map(look),
  ])
  if (isStray === null || listed.includes(null)) return null
  const counted = asked.filter((_, n) => listed[n]).map(({ code }) => code)
  // A stamp may have arrived in the meantime.
  const absent = (await ownOf(keptIn(vault, vote.poll))).filter(({ code }) => !counted.includes(code))
  if (absent.some(({ stamp }) => stamp !== null)) return null
  return {
    ...{
      isRight: true,
      isWhole: false,
      checks: [],
      ballots: named.ballots,
      counted,
      missing: [],
      proof: null,
    },
    ...{ isStray, isUnsent: absent.length > 0, gives: () => true },
  }
}
