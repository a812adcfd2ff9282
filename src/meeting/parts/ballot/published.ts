import * as v from 'valibot'
import { nameField } from '../../../edge/text/json.ts'
import { printable } from '../../../edge/text/printable.ts'
import { allMethods } from '../../voting/methods.ts'
import type { Read } from '../../model/secret.ts'
import { type Checker, hexOf, isPaper, isSigned, isStamped, openChecker, sha256 } from './check.ts'
import { type Asked, countChoices } from '../../voting/method.ts'
import { unrankedReadings } from '../../voting/marks.ts'
import { BallotFields, bytes, der } from './fields.ts'
import { treeOf } from './root.ts'
import { choiceIn, isPair, mayBeChoice, openAll } from './sealed.ts'
import { codeOf, digestText, tellerText } from './texts.ts'
import type { Election } from '../../assembly/data.ts'

const Format = v.picklist(['plenum-ballots-1', 'plenum-ballots-2'])

/** Whether an election has terms that the first formats of lists and minutes lack. */
export const hasNewFields = ({ by, reopen, dropsLast, leastCast }: Election): boolean =>
  (by ?? reopen ?? dropsLast ?? leastCast) !== undefined

/** A list has the second format only if a verifier of the first would misread it. */
export const formatFor = (
  election: Election | undefined,
  perPaper: string | undefined,
): v.InferOutput<typeof Format> =>
  perPaper !== undefined || (election && hasNewFields(election)) ? 'plenum-ballots-2' : 'plenum-ballots-1'

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
/** Line breaks are forbidden, because they separate the signed fields. */
const line = v.pipe(v.string(), v.regex(/^[^\n]*$/))

/** The list that is published after a secret vote (docs/clients/verifying-ballots.md). */
const PublishedFields = v.object({
  format: Format,
  meeting: count,
  poll: count,
  question: line,
  answers: v.pipe(v.array(line), v.minLength(1)),
  key: der,
  stampKey: der,
  /** The number of electors, and the members who drew a paper. */
  electors: count,
  papers: v.array(v.object({ id: count, name: v.string() })),
  /** Set if members have one paper for every so many shares. `papers` then names them once for each. */
  perPaper: v.exactOptional(v.pipe(v.string(), v.regex(/^\d+(\.\d+)?$/))),
  ballots: v.array(v.object({ ...BallotFields, stamp: bytes(64) })),
  /** The votes per answer, and the number of blank ballots. */
  tally: v.array(count),
  blank: count,
  /** Set for an election, with the votes against each name. */
  election: v.exactOptional(
    v.strictObject({
      method: v.picklist(allMethods),
      seats: v.pipe(count, v.minValue(1)),
      unranked: v.exactOptional(v.picklist(unrankedReadings)),
      by: v.exactOptional(v.picklist(['heads', 'shares'])),
      reopen: v.exactOptional(v.boolean()),
      dropsLast: v.exactOptional(v.boolean()),
      leastCast: v.exactOptional(
        v.union([v.strictTuple([count, count]), v.strictObject({ persons: count })]),
      ),
    }),
  ),
  against: v.exactOptional(v.array(count)),
  /**
   * Set for a sealed urn: the keys that could open it, and the private half of the one that did; the number of
   * unreadable ballots; and the tellers' countersigning keys, if any.
   */
  tellers: v.exactOptional(
    v.array(
      v.strictObject({
        name: v.string(),
        key: BallotFields.pk,
        opens: v.nullable(bytes(32)),
        signs: v.exactOptional(der),
      }),
    ),
  ),
  unread: v.exactOptional(count),
  /** How many more votes were cast on paper. They are in the minutes, and not in this list. */
  onPaper: v.exactOptional(count),
  /** The root that the record names. Minutes leave it out, since they have the record's line. */
  root: v.exactOptional(v.string()),
})
export type Published = v.InferOutput<typeof PublishedFields>
type Stamped = Published['ballots'][number]

/** `ok` is null if the check is not possible here. */
export type Check = Readonly<{
  check:
    | 'form'
    | 'papers'
    | 'choices'
    | 'signatures'
    | 'stamps'
    | 'seal'
    | 'once'
    | 'root'
    | 'numbers'
    | 'result'
  ok: boolean | null
  text: string
}>

/** `ballots` holds each ballot and its choice, by code. */
export type Checked = Readonly<{
  checks: readonly Check[]
  list: Published | null
  ballots: ReadonlyMap<string, Stamped & { says: Read }>
}>

/** Returns the checks and their results, or null if the text is not a ballot list. */
export async function checkBallots(text: string): Promise<Checked | null> {
  const input = parse(text)
  if (!v.is(v.object({ format: Format }), input)) return null
  const broken = (text: string): Checked => ({
    checks: [{ check: 'form', ok: false, text }],
    list: null,
    ballots: new Map(),
  })
  const read = v.safeParse(PublishedFields, input, { abortEarly: true })
  if (!read.success)
    return broken(`The list is damaged: ${nameField(read.issues[0].path) ?? 'something is missing'}`)
  const list = read.output
  if (list.format !== formatFor(list.election, list.perPaper)) return broken('The list is damaged: format')
  const { tellers, ...asked } = list
  const signers = signersOf(list)
  if (signers.length > 0 && signers.length !== tellers?.length)
    return broken('The list is damaged: a teller has no key that signs papers')
  const vote = {
    ...asked,
    ...(tellers && { tellers: tellers.map(({ key }) => key) }),
    ...(signers.length > 0 && { signers }),
  }
  const checker = await openChecker(vote, list).catch(() => null)
  if (!checker) return broken('The list is damaged: its keys are none')
  const hashes = await Promise.all(list.ballots.map(({ pk }) => sha256(pk)))
  const ballots = list.ballots.map((ballot, n) => [codeOf(hashes[n] ?? new Uint8Array()), ballot] as const)
  const inOrder = hashes.every((hash, n) => n === 0 || isBefore(hashes[n - 1] ?? hash, hash))
  const said = await readChoices(list)
  const checks = [
    ...(await checkEach(checker, ballots)),
    ...(tellers ? [await checkSeal(list, tellers)] : []),
    orderCheck(inOrder),
    ...(list.root === undefined ? [] : [await checkRoot(list)]),
    ...countAll(list, said),
  ]
  // Null means a blank ballot.
  const byCode = ballots.map(([code, ballot], n) => {
    const { [n]: says = 'unread' } = said
    return [code, { ...ballot, says }] as const
  })
  return { checks, list, ballots: new Map(byCode) }
}

/** The keys with which the vote's papers had to be countersigned. */
export const signersOf = ({ tellers = [] }: Published): string[] => tellers.flatMap(({ signs = [] }) => signs)

/** Reads each ballot's choice. Sealed ballots are decrypted with the key that a teller's page released. */
export async function readChoices(list: Published): Promise<Read[]> {
  const { tellers, ballots } = list
  if (!tellers) return ballots.map(choiceIn)
  const teller = tellers.find(({ opens }) => opens !== null)
  if (!teller) return ballots.map(() => 'unread')
  const vote = { ...list, tellers: tellers.map(({ key }) => key) }
  return await openAll(vote, { key: teller.key, opens: teller.opens ?? '' }, ballots)
}

async function checkSeal(
  { ballots }: Published,
  tellers: Exclude<Published['tellers'], undefined>,
): Promise<Check> {
  const check = 'seal'
  const keys = await Promise.all(
    tellers.map(
      async ({ name, ...keys }) =>
        `${digestText(hexOf(await sha256(tellerText(keys))))} of ${printable(name)}`,
    ),
  )
  const opened = tellers.flatMap(({ key, opens }) => (opens === null ? [] : [{ key, opens }]))
  const areRight = (await Promise.all(opened.map(isPair))).every(Boolean)
  return areRight && (opened.length > 0 || ballots.length === 0)
    ? { check, ok: true, text: `Sealed with key ${keys.join(', ')}; opened by a key of these` }
    : {
        check,
        ok: false,
        text: `No key is there that opens the urn, which was sealed with ${keys.join(', ')}`,
      }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

function isBefore(one: Uint8Array, other: Uint8Array): boolean {
  const n = one.findIndex((byte, n) => byte !== other[n])
  return n >= 0 && (one[n] ?? 0) < (other[n] ?? 0)
}

async function checkEach(
  checker: Checker,
  ballots: readonly (readonly [code: string, Stamped])[],
): Promise<Check[]> {
  const { keyHash } = checker.vote
  const look = async (
    check: Check['check'],
    [good, bad]: readonly [string, string],
    isRight: (ballot: Stamped) => boolean | null | Promise<boolean | null>,
  ): Promise<Check> => {
    const found = await Promise.all(
      ballots.map(async ([code, ballot]) => [code, await isRight(ballot)] as const),
    )
    const wrong = found.filter(([, right]) => right === false).map(([code]) => code)
    if (wrong.length > 0) return { check, ok: false, text: `${bad}: ${wrong.join(', ')}` }
    return found.some(([, right]) => right === null)
      ? { check, ok: null, text: `Not checked here: ${good}` }
      : { check, ok: true, text: good }
  }
  const key = `key ${digestText(keyHash)}${checker.vote.signers ? ' and by each teller' : ''}`
  return await Promise.all([
    look('papers', [`Each paper is signed by ${key}`, `On a paper that is not signed by ${key}`], (one) =>
      isPaper(checker, one),
    ),
    look(
      'choices',
      checker.vote.tellers
        ? ['Each choice is sealed for every teller', 'With a choice that is not sealed for every teller']
        : ['Each choice is an answer, or blank', 'With a choice that is no answer'],
      ({ choice }) => mayBeChoice(checker.vote, choice),
    ),
    look(
      'signatures',
      ['Each choice is signed by who had the paper', 'Not signed by who had the paper'],
      (one) => isSigned(checker, one),
    ),
    look('stamps', ['Each ballot has the stamp of the urn', 'Without a stamp of the urn'], (one) =>
      isStamped(checker, one, one.stamp),
    ),
  ])
}

const orderCheck = (ok: boolean): Check => ({
  check: 'once',
  ok,
  text: ok
    ? 'No paper was used twice, and the order of the list tells nothing'
    : 'The ballots are not in the order of their hashes, each once',
})

async function checkRoot(list: Published): Promise<Check> {
  const { root } = (await treeOf(list)).named
  return root === list.root
    ? { check: 'root', ok: true, text: `Ballots and papers have the root ${root}` }
    : {
        check: 'root',
        ok: false,
        text: `Ballots and papers have the root ${root}, not the one that the list names`,
      }
}

export function countBallots(
  asked: Asked,
  read: readonly Read[],
): Pick<Published, 'tally' | 'blank' | 'against'> {
  const { yes, no, blank } = countChoices(
    asked,
    read.filter((choice) => choice !== 'unread'),
  )
  return { tally: yes, blank, ...(asked.election && { against: no }) }
}

function countAll(list: Published, read: readonly Read[]): Check[] {
  const { ballots, papers, electors, answers, tellers } = list
  const unread = read.filter((choice) => choice === 'unread').length
  const counted = { ...countBallots(list, read), ...(tellers && { unread }) }
  const { tally, against, blank } = counted
  const drawn = new Set(papers.map(({ id }) => id)).size
  return [
    {
      check: 'numbers',
      ok:
        ballots.length <= papers.length &&
        (drawn === papers.length || list.perPaper !== undefined) &&
        drawn <= electors,
      text: `${ballots.length} ballots, ${papers.length} papers, ${electors} who could vote${list.onPaper ? `; ${list.onPaper} more votes on paper are in the minutes` : ''}`,
    },
    {
      check: 'result',
      ok: (['tally', 'blank', 'against', 'unread'] as const).every(
        (sum) => String(list[sum]) === String(counted[sum]),
      ),
      text: `Counted: ${[...answers.map((answer, n) => `${printable(answer)} ${tally[n]}${against?.[n] ? ` (against: ${against[n]})` : ''}`), `blank ${blank}`, ...(unread > 0 ? [`void ${unread}`] : [])].join(', ')}`,
    },
  ]
}
