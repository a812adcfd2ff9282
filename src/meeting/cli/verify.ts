import { parseArgs } from 'node:util'
import { parseDecimal, UsageError } from '../../config/flag.ts'
import { decodeJson, type JsonFile } from '../../edge/json-file.ts'
import { printable } from '../../edge/printable.ts'
import { FileError, isMisread, mib } from '../../edge/text-file.ts'
import type { LocalCommand } from '../../hub/door.ts'
import { parseObject } from '../../hub/json.ts'
import { isRejection } from '../../hub/rejection.ts'
import { choiceText } from '../election/marks.ts'
import { electByRanks, pilesOf } from '../election/ranked-count.ts'
import { isRanked } from '../election/ranks.ts'
import { digestText } from '../ballot/texts.ts'
import { checkBallots, type Checked } from '../ballot/published.ts'
import { checkReceipts, isReceipts } from '../ballot/receipts.ts'
import type { MinutesFacts } from '../minutes/facts.ts'
import { hashOfKey } from '../minutes/sign.ts'
import { checkMinutes } from '../minutes/verify.ts'
import { checkPage } from './verify-page.ts'

/** Set by the build: the SHA-256 of its own meeting page. */
declare const PLENUM_PAGE_HASH: string

/** With `page`, `file` is the address of a meeting. */
type Input = {
  file: string
  page: boolean
  code: string | null
  digest: string | null
  key: string | null
  json: boolean
  maxBytes: number
}
type Finding = Readonly<{ ok: boolean | null; text: string }>

/** The default of --max, and its limit, which is about the longest text that a runtime holds. */
const usualMib = 64
const maxMib = 500

/** Reads a key as its hash, of which people compare the beginning, or as itself: SPKI in Base64. */
function hashOfGiven(key: string): string {
  const letters = key.toLowerCase().replace(/[\s-]/g, '')
  if (/^[0-9a-f]{16,64}$/.test(letters)) return letters
  const spki = key.replace(/-----[A-Z ]+-----|\s/g, '')
  if (!/^M[\w+/-]{58,}=*$/.test(spki)) throw new Error('no key')
  return hashOfKey(spki)
}

function parse(args: readonly string[]): Input {
  const usage = `verify takes FILE, or - for what comes in, or --page URL, and perhaps --code CODE, --digest DIGEST, --key KEY, --max MIB (up to ${maxMib}) and --json`
  try {
    const { values, positionals, tokens } = parseArgs({
      args: [...args],
      allowPositionals: true,
      tokens: true,
      options: {
        code: { type: 'string' },
        digest: { type: 'string' },
        key: { type: 'string' },
        max: { type: 'string', default: String(usualMib) },
        page: { type: 'boolean', default: false },
        json: { type: 'boolean', default: false },
      },
    })
    const [file, ...others] = positionals
    if (file === undefined || others.length > 0) throw new Error('one file')
    const given = tokens.flatMap((token) => (token.kind === 'option' ? [token.name] : []))
    if (new Set(given).size < given.length) throw new Error('an option is given twice')
    if (values.page && given.some((name) => ['code', 'key', 'max'].includes(name)))
      throw new Error('not for a page')
    return {
      file,
      page: values.page,
      code: values.code ?? null,
      digest: values.digest ?? null,
      key: values.key === undefined ? null : hashOfGiven(values.key),
      json: values.json,
      maxBytes: Math.ceil(parseDecimal(values.max, 1, maxMib)) * mib,
    }
  } catch (error) {
    throw new UsageError(usage, { cause: error })
  }
}

/**
 * Reports how the ballot with this code was counted. Case, spaces and punctuation in the code are ignored.
 */
function findCode(
  lists: readonly (Checked | null)[],
  typed: string,
): { check: 'code'; ok: boolean; text: string } {
  const letters = typed.toUpperCase().replace(/[^A-Z2-7]/g, '')
  const code = `${letters.slice(0, 4)}-${letters.slice(4)}`
  const { ballots, list } = lists.find((one) => one?.ballots.has(code)) ?? {}
  const ballot = ballots?.get(code)
  if (!ballot || !list) return { check: 'code', ok: false, text: `There is no ballot ${code}` }
  const answers = list.answers.map((answer) => printable(answer))
  const { says } = ballot
  const choice =
    says === null
      ? 'blank'
      : says === 'unread'
        ? 'void, as it cannot be read'
        : choiceText(answers, says, list.election)
  return { check: 'code', ok: true, text: `Ballot ${code} is counted: ${choice}` }
}

/** What a list of ballots cannot show by itself, and whether its papers have the expected key. */
function limitsOf({ list }: Checked, expected: string | null): (Finding & { check: string })[] {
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
function countRanks({ list, ballots, checks }: Checked): (Finding & { check: string })[] {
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

/** Checks a file and returns the findings, or why it cannot be checked. */
async function check(
  { text, json }: JsonFile,
  { code, digest, key }: Input,
): Promise<readonly Finding[] | string> {
  const minutes = await checkMinutes(json, digest, key)
  if (minutes) {
    if (code === null || minutes.some(({ check }) => check === 'form')) return minutes
    const { polls } = (json as { facts: MinutesFacts }).facts
    const lists = await Promise.all(polls.map(({ ballots }) => checkBallots(JSON.stringify(ballots ?? null))))
    return [...minutes, findCode(lists, code)]
  }
  const noDigest = 'is a list of ballots, which has no digest: --digest is for minutes'
  if (isReceipts(json)) return digest === null ? await checkReceipts(json, key, code) : noDigest
  const checked = Array.isArray(json) ? null : await checkBallots(text)
  if (!checked) return 'has neither minutes nor ballots'
  if (digest !== null) return noDigest
  // The numbers and the count stay at the end, where readers and scripts look for them.
  return [
    ...checked.checks.slice(0, -2),
    ...limitsOf(checked, key),
    ...checked.checks.slice(-2),
    ...countRanks(checked),
    ...(code === null ? [] : [findCode([checked], code)]),
  ]
}

/** Whether a file is right once its accents are joined to their letters. Long runs of them take too long to join. */
async function holdsComposed(saved: string, input: Input): Promise<boolean> {
  if (!/\p{M}/u.test(saved) || /\p{M}{31}/u.test(saved)) return false
  const text = saved.normalize('NFC')
  const json = parseObject(text)
  const checks = isRejection(json) ? '' : await check({ text, json }, input)
  return typeof checks !== 'string' && checks.every(({ ok }) => ok !== false)
}

const marks = { true: 'ok   ', false: 'WRONG', null: '?    ' }

type Report = Awaited<ReturnType<LocalCommand['run']>>

function report(checks: readonly Finding[], json: boolean): Report {
  const ok = checks.every((one) => one.ok !== false)
  const lines = checks.map((one) => `${marks[`${one.ok}`]} ${one.text}`)
  return { text: json ? JSON.stringify({ ok, checks }, null, 2) : lines.join('\n'), status: ok ? 0 : 1 }
}

async function verifyPage({ file, digest, json }: Input): Promise<Report> {
  try {
    return report(await checkPage(new URL(file), digest ?? PLENUM_PAGE_HASH), json)
  } catch (error) {
    const { message, cause } = error as Error
    const reason = (cause instanceof Error && cause.message) || message
    return { text: `The page cannot be checked: ${printable(reason)}`, status: 2 }
  }
}

const again = ': download it again, and check it without saving it from an editor'
const advice: Partial<Record<FileError['fault'], string>> = {
  large: ': if you trust its source, allow more with --max MIB',
  encoding: again,
}

/** `plenum verify`: checks minutes, or the ballots of a secret vote, without the server that has published them. */
export const verifyCommand: LocalCommand<Input> = {
  name: 'verify',
  args: 'FILE',
  help: 'check minutes, or the ballots of a secret vote',
  manual:
    'Checks the minutes of an assembly (minutes.json): the sealed record, signatures, numbers and results. Given the published ballots of a secret vote, it checks and recounts them. If FILE is -, it reads standard input. It prints a line for each check. With --digest DIGEST, a digest that somebody has kept, it also reports what that digest covers; with --code CODE it reports how the ballot with that code is counted; with --key KEY, the hash of a key as it is printed or the key in Base64, it requires that key of the minutes or of the ballot papers; with --json all output is JSON. A file may have 64 MiB, or as many as --max MIB says. With --page URL instead of FILE, it fetches the meeting page from that URL, along with the scripts that the page loads, and compares them with this release, or with the release whose SHA-256 is given by --digest. It exits with 0 if everything is correct, 1 if something is not, and 2 if there is nothing that it can check. It takes no other flags, and needs neither settings nor a database.',
  parse,
  async run(input, { read }) {
    const { file, json, maxBytes } = input
    if (input.page) return await verifyPage(input)
    const unchecked = (why: string): Report => ({
      text: `${file === '-' ? 'standard input' : printable(file)} ${why}`,
      status: 2,
    })
    let saved: JsonFile
    try {
      saved = decodeJson(read(file, maxBytes), { maxBytes, isUnicode: true })
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return unchecked(`${error.message}${advice[error.fault] ?? ''}`)
    }
    const checks = await check(saved, input)
    if (typeof checks === 'string') return unchecked(checks)
    if (checks.some(({ ok }) => ok === false) && isMisread(saved.text))
      return unchecked(`has letters that were garbled when it was saved (UTF-8 read as Windows-1252)${again}`)
    if (checks.some(({ ok }) => ok === false) && (await holdsComposed(saved.text, input)))
      return unchecked(`has accents that were taken apart when it was saved${again}`)
    return report(checks, json)
  },
}
