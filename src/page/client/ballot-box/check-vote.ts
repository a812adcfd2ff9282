import { type Root, rootsIn } from '../../../meeting/parts/ballot/root.ts'
import { read } from '../kit/request.ts'
import type { Log } from '../kit/talk/log.ts'
import { checkOwn, waitUpTo } from './own-check.ts'
import { keptIn, recountKept } from './recount.ts'
import { signedFor } from './teller.ts'
import { type Announced, ballotsPrefix, type Finding, type KeptVote, type Vault } from './types.ts'

/** With at most this many ballots, every page counts them all. */
const maxSmall = 200
/** In a larger vote this many pages do, on average, beside those of chairs and tellers. */
const recounters = 20
/** A random delay keeps pages from all fetching the list at once. */
const maxWaitMs = 5000
const maxAttempts = 3
/** On a slow connection the record's lines come later than the result. */
const lineSeconds = 10

export type Asked = Readonly<{
  vote: KeptVote
  announced: Announced
  vault: Pick<Vault, 'read'>
  log: () => Pick<Log, 'chunks'>
  /** Whether the page saw the vote end, so that it is sent the line with the root. */
  sawEnd: boolean
  /** Whether the member is a chair or a teller. */
  isOfficer: boolean
  addresses: { list: string; root: string; urn: string }
}>

/** The server must not be able to tell beforehand who will count, as it might from `Math.random`. */
function isDrawn(among: number): boolean {
  const [lot = 0] = crypto.getRandomValues(new Uint32Array(1))
  return lot / 2 ** 32 < recounters / among
}

/** What the record says of the list. A page that was away may not have that line, and asks for it. */
async function rootsOf({ vote, log, sawEnd, addresses }: Asked): Promise<Root[]> {
  const inLog = (): Root[] =>
    rootsIn(
      log().chunks.flatMap(({ lines }) => lines.flatMap(({ from, text }) => (from === -1 ? [text] : []))),
      vote.number ?? 0,
    )
  for (let waited = 0; sawEnd && waited < lineSeconds && inLog().length === 0; waited++)
    await new Promise((resolve) => setTimeout(resolve, 1000))
  const roots = inLog()
  if (roots.length > 0 || sawEnd) return roots
  return await read(addresses.root)
    .then(async (answer) => (answer.ok ? [(await answer.json()) as Root] : []))
    .catch(() => [])
}

async function countAll(
  { vote, announced, vault, addresses }: Asked,
  roots: readonly Root[],
): Promise<Finding> {
  let found: Finding = 'unread'
  for (let attempt = 0; attempt < maxAttempts && found === 'unread'; attempt++) {
    await waitUpTo(maxWaitMs)
    found = await recountKept(addresses.list, vote, announced, vault, roots).then(
      (recount) => recount ?? (announced ? 'unread' : 'unlisted'),
      () => 'unread' as const,
    )
  }
  return found
}

/**
 * Checks a secret vote that has ended: all of it, or in a large vote this browser's part. Then `all` checks the rest,
 * also after the browser has deleted its ballots.
 */
export async function checkVote(asked: Asked): Promise<{ found: Finding; all?: () => Promise<Finding> }> {
  const { vote, vault, isOfficer, addresses } = asked
  const roots = await rootsOf(asked)
  const [named] = roots
  // A server that overstates the ballots must not make a recount less likely.
  const size = Math.min(named?.ballots ?? 0, vote.electors)
  const mayCheckOwn = size > maxSmall && !isOfficer && !signedFor(vault, vote.poll) && !isDrawn(size)
  const found =
    named && roots.length === 1 && mayCheckOwn && (await checkOwn(addresses.urn, vote, named, vault))
  if (!found) return { found: await countAll(asked, roots) }
  const kept = { [`${ballotsPrefix}${vote.poll}`]: keptIn(vault, vote.poll) }
  const readKept = <Value>(name: string, fallback: Value): Value =>
    (kept[name] as Value | undefined) ?? fallback
  return { found, all: () => countAll({ ...asked, vault: { read: readKept } }, roots) }
}
