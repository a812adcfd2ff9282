import { checkBallots, signersOf } from '../../../../meeting/ballot/published.ts'
import type { Announced, Recount, SecretVote } from './types.ts'
import type { Kept } from './ballots.ts'
import type { Signed } from './teller.ts'

/**
 * Verifies and counts the list at `address`, and looks for the user's ballots. `countersigned` holds the papers that
 * this browser signed as a teller, by member id.
 */
export async function recount(
  address: string,
  { poll, key, question, answers, election, signers = [] }: SecretVote,
  announced: Announced,
  own: readonly Kept[],
  countersigned: Signed | null = null,
): Promise<Recount> {
  const answer = await fetch(address, { cache: 'no-store' })
  if (!answer.ok) throw new Error(`the list cannot be had: ${answer.status}`)
  const found = await checkBallots(await answer.text())
  const list = found?.list
  // Another vote's list would be self-consistent too.
  const isThis =
    list?.poll === poll &&
    list.key === key &&
    list.question === question &&
    list.election?.method === election?.method &&
    list.election?.seats === election?.seats &&
    list.answers.join('\n') === answers.join('\n') &&
    signersOf(list).join() === signers.join()
  // A server could publish the true ballots, and announce different sums to the meeting.
  const isAnnounced = list?.tally.every((sum, n) => announced[n] === null || announced[n] === sum) ?? false
  const cast = own.flatMap((kept) => (kept.step === 'cast' ? [kept] : []))
  const isThere = ({ code, ballot }: (typeof cast)[number]): boolean => {
    const there = found?.ballots.get(code)
    return (
      there?.signature === ballot.signature &&
      String(there.choice) === String(ballot.choice) &&
      there.says !== 'unread'
    )
  }
  // A mismatch means that papers are missing from the list, or were issued under another name than the teller saw.
  const named = new Map(list?.papers.map(({ id, name }) => [`${id}`, name]))
  const isNamed = Object.entries(countersigned ?? {}).every(
    ([member, { name }]) => named.get(member) === name,
  )
  const missing = cast.filter((one) => !isThere(one))
  const checks = found?.checks ?? []
  return {
    isRight:
      isThis && isAnnounced && isNamed && missing.length === 0 && checks.every(({ ok }) => ok !== false),
    checks,
    listed: list?.papers.map(({ id }) => id) ?? [],
    ballots: found?.ballots.size ?? 0,
    counted: cast.filter(isThere).map(({ code }) => code),
    missing: missing.map(({ code }) => code),
    proof:
      missing.length === 0
        ? null
        : JSON.stringify(
            missing.map(({ ballot, stamp }) => ({ poll, key, ...ballot, stamp })),
            null,
            2,
          ),
  }
}
