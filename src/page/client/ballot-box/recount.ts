import type { Election, RankedCount } from '../../../meeting/assembly/data.ts'
import { sha256 } from '../../../meeting/parts/ballot/check.ts'
import { checkBallots, signersOf } from '../../../meeting/parts/ballot/published.ts'
import { hasRoots, type Root } from '../../../meeting/parts/ballot/root.ts'
import { type Ballot, codeOf } from '../../../meeting/parts/ballot/texts.ts'
import { electByRanks, pilesOf } from '../../../meeting/voting/ranked-count.ts'
import { isRanked, lotsIn } from '../../../meeting/voting/ranks.ts'
import type { Read } from '../../../meeting/model/secret.ts'
import { documentMs, request } from '../kit/request.ts'
import { type Announced, ballotsPrefix, type KeptVote, type Recount, type Vault } from './types.ts'
import type { Kept } from './ballots.ts'
import { signedFor } from './teller.ts'

/** One of the user's ballots. It has no stamp if the page was closed before the urn answered, or the urn refused it. */
type Own = { ballot: Ballot; tellers: readonly string[]; code: string; stamp: string | null }

/** This browser's papers and ballots of a vote, by member. */
export const keptIn = (vault: Pick<Vault, 'read'>, poll: number): Record<string, Kept> =>
  vault.read(`${ballotsPrefix}${poll}`, {})

export async function ownOf(kept: Record<string, Kept>): Promise<Own[]> {
  const own: Own[] = []
  for (const one of Object.values(kept)) {
    if (!('ballot' in one)) continue
    const { ballot, tellers = [] } = one
    own.push({
      ballot,
      tellers,
      code: codeOf(await sha256(ballot.pk)),
      stamp: 'stamp' in one ? one.stamp : null,
    })
  }
  return own
}

/**
 * Verifies and counts the list at `address`, and looks in it for the ballots and countersigned papers that this browser
 * keeps. `roots` are those that the record names. Returns null if the server has no such list, and throws if it cannot
 * be fetched.
 */
export async function recountKept(
  address: string,
  { meeting, poll, key, stampKey, question, answers, election, signers = [], member }: KeptVote,
  announced: Announced,
  vault: Pick<Vault, 'read'>,
  roots: readonly Root[] = [],
): Promise<Recount | null> {
  const answer = await request(address, {}, documentMs)
  if (answer.status === 404) return null
  if (!answer.ok) throw new Error(`the list cannot be had: ${answer.status}`)
  const found = await checkBallots(await answer.text())
  const list = found?.list
  // Another vote's list would be self-consistent too.
  const isThis =
    list?.poll === poll &&
    list.key === key &&
    list.stampKey === stampKey &&
    list.question === question &&
    list.election?.method === election?.method &&
    list.election?.seats === election?.seats &&
    list.election?.unranked === election?.unranked &&
    list.election?.reopen === election?.reopen &&
    list.answers.join('\n') === answers.join('\n') &&
    signersOf(list).join() === signers.join()
  // A server could publish the true ballots, and announce different sums to the meeting.
  const fits = (sum: number, n: number): boolean => {
    const told = announced?.[n]
    return told === null || (typeof told === 'object' ? told.least <= sum && sum <= told.most : told === sum)
  }
  const isAnnounced = !announced || (list?.tally.every(fits) ?? false)
  // Pages that check only their own ballots rely on this.
  const isRooted = isThis && (await hasRoots(list, roots))
  const kept = keptIn(vault, poll)
  const own = await ownOf(kept)
  const isThere = ({ code, ballot }: Own): boolean => {
    const there = found?.ballots.get(code)
    return (
      there?.signature === ballot.signature &&
      String(there.choice) === String(ballot.choice) &&
      there.says !== 'unread'
    )
  }
  // A mismatch means that papers are missing from the list, or were issued under another name than the teller saw.
  const named = new Map(list?.papers.map(({ id, name }) => [`${id}`, name]))
  const isNamed = Object.entries(signedFor(vault, poll) ?? {}).every(
    ([one, { name }]) => named.get(one) === name,
  )
  const missing = own.filter((one) => one.stamp !== null && !isThere(one))
  const checks = found?.checks ?? []
  return {
    isRight:
      isRooted && isAnnounced && isNamed && missing.length === 0 && checks.every(({ ok }) => ok !== false),
    isWhole: true,
    checks,
    gives: (count, onPaper = []) =>
      isCountOf(count, election, answers.length, [
        ...Array.from(found?.ballots.values() ?? [], ({ says }) => says),
        ...onPaper,
      ]),
    isStray: named.has(`${member}`) && hasNoPaper(kept[member]),
    isUnsent: own.some((one) => one.stamp === null && !isThere(one)),
    ballots: found?.ballots.size ?? 0,
    counted: own.filter(isThere).map(({ code }) => code),
    missing: missing.map(({ code }) => code),
    proof:
      missing.length === 0
        ? null
        : JSON.stringify(
            missing.map(({ ballot, stamp }) => ({ meeting, poll, key, stampKey, ...ballot, stamp })),
            null,
            2,
          ),
  }
}

/** Counts ranked ballots again. Stages and pairs are compared unless the rules withhold them. */
export function isCountOf(
  told: RankedCount,
  election: Election | undefined,
  names: number,
  read: readonly Read[],
): boolean {
  if (!election || !isRanked(election.method)) return false
  const piles = pilesOf(read.filter((choice) => choice !== 'unread'))
  const { ranked } = electByRanks({ ...election, method: election.method }, names, piles, lotsIn(told))
  const hasNumbers = told.stages.length > 0 || told.pairs !== undefined
  // The order of an object's keys does not survive the database.
  const textOf = ({ elected, tie, stages, pairs }: RankedCount): string =>
    JSON.stringify([elected, tie?.for, tie?.among, hasNumbers && [stages.map(({ votes }) => votes), pairs]])
  return ranked !== undefined && textOf(ranked) === textOf(told)
}

export const hasNoPaper = (kept: Kept | undefined): boolean =>
  !kept || kept.step === 'asked' || (kept.step === 'failed' && kept.reason === 'unsigned')
