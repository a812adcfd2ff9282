// Checks a file that somebody has saved. "plenum verify" and the page "Check" both run this.

import type { JsonFile } from '../../edge/files/json-file.ts'
import { printable } from '../../edge/text/printable.ts'
import { isMisread } from '../../edge/files/text-file.ts'
import { parseObject } from '../../hub/json.ts'
import { isRejection } from '../../hub/rejection.ts'
import { type Check, checkBallots, type Checked, type Published } from '../parts/ballot/published.ts'
import { checkReceipts, isReceipts } from './receipts.ts'
import { digestText } from '../parts/ballot/texts.ts'
import { choiceText } from '../voting/marks.ts'
import { electByRanks, pilesOf } from '../voting/ranked-count.ts'
import { isRanked } from '../voting/ranks.ts'
import type { Read } from '../model/secret.ts'
import { checkExtract, type Extract } from './extract.ts'
import type { MinutesCheck, MinutesFacts, Minutes, RestatedValue } from './facts.ts'
import { hashOfKey } from './hashes.ts'
import { changesIn } from './restated/restate.ts'
import { checkMinutes, isNewer } from './verify.ts'
import { withReports } from './versions.ts'

/** What somebody has kept: a ballot's code, a digest, and the beginning of a key's hash. */
export type Kept = Readonly<{ code: string | null; digest: string | null; key: string | null }>

/** `ok` is null for what could not be checked. */
export type Finding = Readonly<{
  check: MinutesCheck['check'] | Check['check'] | 'code' | 'list' | 'ranks' | 'proofs'
  ok: boolean | null
  text: string
  /** Set if a sound extract only lacks the given code. */
  isOtherPrint?: true
}>

export type FoundBallot = Readonly<{ list: Published; says: Read }>

/** `facts` and `list` are what the file claims: they hold only if no finding is wrong. `ballot` has the kept code. */
export type Findings = Readonly<{
  checks: readonly Finding[]
  facts?: MinutesFacts
  restated?: readonly RestatedValue[]
  extract?: Extract
  list?: Published | null
  ballot?: FoundBallot
}>

/** Why a file cannot be checked. The last two are ways in which saving it has changed its letters. */
export type Unchecked = 'neither' | 'newer' | 'noDigest' | 'garbled' | 'decomposed'

/** The size that a file may have unless more is allowed. */
export const usualMib = 64

export const holds = ({ checks }: Findings): boolean => checks.every(({ ok }) => ok !== false)

export async function checkFile(file: JsonFile, kept: Kept): Promise<Findings | Unchecked> {
  const found = await check(file, kept)
  if (typeof found === 'string' || holds(found)) return found
  if (isMisread(file.text)) return 'garbled'
  return (await holdsComposed(file.text, kept)) ? 'decomposed' : found
}

async function check({ text, json }: JsonFile, { code, digest, key }: Kept): Promise<Findings | Unchecked> {
  const minutes = await checkMinutes(json, digest, key)
  if (minutes) {
    if (minutes.some(({ check }) => check === 'form')) return { checks: minutes }
    const file = json as Pick<Minutes, 'facts' | 'notes'>
    const facts = holds({ checks: minutes }) ? withReports(file.facts, file.notes) : file.facts
    const restated = holds({ checks: minutes }) ? changesIn(facts, file.notes) : []
    if (code === null) return { checks: minutes, facts, restated }
    const lists = await Promise.all(
      facts.polls.map(({ ballots }) => checkBallots(JSON.stringify(ballots ?? null))),
    )
    return withCode({ checks: minutes, facts, restated }, lists, code)
  }
  if (isNewer(json)) return 'newer'
  const extract = checkExtract(json, digest, key)
  if (extract) return code === null ? extract : withCode(extract, [], code)
  if (isReceipts(json)) return digest === null ? { checks: await checkReceipts(json, key, code) } : 'noDigest'
  const checked = Array.isArray(json) ? null : await checkBallots(text)
  if (!checked) return 'neither'
  if (digest !== null) return 'noDigest'
  // The numbers and the count stay at the end, where readers and scripts look for them.
  const checks = [
    ...checked.checks.slice(0, -2),
    ...limitsOf(checked, key),
    ...checked.checks.slice(-2),
    ...countRanks(checked),
  ]
  const found = { checks, list: checked.list }
  return code === null ? found : withCode(found, [checked], code)
}

/** Adds how the ballot with this code was counted. Case, spaces and punctuation in the code are ignored. */
function withCode(found: Findings, lists: readonly (Checked | null)[], typed: string): Findings {
  const letters = typed.toUpperCase().replace(/[^A-Z2-7]/g, '')
  const code = `${letters.slice(0, 4)}-${letters.slice(4)}`
  const adding = (ok: boolean, text: string): Findings => ({
    ...found,
    checks: [...found.checks, { check: 'code', ok, text }],
  })
  const { ballots, list } = lists.find((one) => one?.ballots.has(code)) ?? {}
  const ballot = ballots?.get(code)
  if (!ballot || !list) return adding(false, `There is no ballot ${code}`)
  const answers = list.answers.map((answer) => printable(answer))
  const { says } = ballot
  const choice =
    says === null
      ? 'blank'
      : says === 'unread'
        ? 'void, as it cannot be read'
        : choiceText(answers, says, list.election)
  return { ...adding(true, `Ballot ${code} is counted: ${choice}`), ballot: { list, says } }
}

/** What a list of ballots cannot show by itself, and whether its papers have the expected key. */
function limitsOf({ list }: Checked, expected: string | null): Finding[] {
  if (!list) return []
  const ok = expected === null ? null : hashOfKey(list.key).startsWith(expected)
  const text =
    expected === null
      ? 'Not checked: whether that is the key that the record named (--key)'
      : `The papers are ${ok ? '' : 'not '}signed by the expected key ${digestText(expected)}`
  const alone =
    'Not proven by the list alone: that no ballot is missing, who had a paper, and what was decided. Check the minutes'
  return [
    { check: 'key', ok, text },
    { check: 'list', ok: null, text: alone },
  ]
}

/** Whom a list's ranks elect, up to the first lot: the minutes have the lots. */
function countRanks({ list, ballots, checks }: Checked): Finding[] {
  const method = list?.election?.method
  if (!list?.election || !isRanked(method) || checks.some(({ ok }) => ok === false)) return []
  const piles = pilesOf(Array.from(ballots.values(), ({ says }) => (says === 'unread' ? null : says)))
  const { elected, runOff, tied } = electByRanks({ ...list.election, method }, list.answers.length, piles)
  const named = (some: number[]): string =>
    some.map((n) => printable(list.answers[n] ?? '')).join(', ') || 'nobody'
  const lot = tied ? `; the count then needs a lot between ${named(runOff)}` : ''
  const text = `Those are first preferences. Elected by the ranks (${method}): ${named(elected)}${lot}`
  return [{ check: 'ranks', ok: true, text }]
}

/** Whether a file is right once its accents are joined to their letters. Long runs of them take too long to join. */
async function holdsComposed(saved: string, kept: Kept): Promise<boolean> {
  if (!/\p{M}/u.test(saved) || /\p{M}{31}/u.test(saved)) return false
  const text = saved.normalize('NFC')
  const json = parseObject(text)
  const found = isRejection(json) ? 'neither' : await check({ text, json }, kept)
  return typeof found !== 'string' && holds(found)
}
