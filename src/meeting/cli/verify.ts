import { availableParallelism } from 'node:os'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { isArchive } from '../../belenios/is-archive.ts'
import { parseDecimal, UsageError } from '../../config/flag.ts'
import { decodeJson } from '../../edge/files/json-file.ts'
import { harmless, printable } from '../../edge/text/printable.ts'
import { FileError, mib } from '../../edge/files/text-file.ts'
import type { Files, LocalCommand } from '../../hub/door.ts'
import { checkFile, type Findings, type Unchecked, usualMib } from '../minutes/check-file.ts'
import { canonical, hashOfKey, sha256 } from '../minutes/hashes.ts'
import { ThreadPool } from '../long/secret/threads.ts'
import { checkPage } from './verify-page.ts'

/** Set by the build: the SHA-256 of its own meeting page. */
declare const PLENUM_PAGE_HASH: string

/** With `page`, `file` is the address of a meeting. */
type Input = {
  file: string
  page: boolean
  /** The archive of the secret vote whose minutes `file` has. */
  archive: string | null
  /** The file beside the archive. */
  proofs: string | null
  code: string | null
  digest: string | null
  key: string | null
  json: boolean
  maxBytes: number
}
type Finding = Readonly<{ ok: boolean | null; text: string; isOtherPrint?: true }>

/** The limit of --max, which is about the longest text that a runtime holds. */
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
  const usage = `verify takes FILE, or - for what comes in, or --page URL, and perhaps --archive FILE.bel, --proofs FILE.json, --code CODE, --digest DIGEST, --key KEY, --max MIB (up to ${maxMib}) and --json`
  try {
    const { values, positionals, tokens } = parseArgs({
      args: [...args],
      allowPositionals: true,
      tokens: true,
      options: {
        archive: { type: 'string' },
        proofs: { type: 'string' },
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
    if (values.page && given.some((name) => ['archive', 'proofs', 'code', 'key', 'max'].includes(name)))
      throw new Error('not for a page')
    return {
      file,
      page: values.page,
      archive: values.archive ?? null,
      proofs: values.proofs ?? null,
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

const marks = { true: 'ok   ', false: 'WRONG', null: '?    ' }

type Report = Awaited<ReturnType<LocalCommand['run']>>

function report(checks: readonly Finding[], json: boolean): Report {
  const ok = checks.every((one) => one.ok !== false)
  const lines = checks.map((one) => `${one.isOtherPrint ? 'OTHER' : marks[`${one.ok}`]} ${one.text}`)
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

const noKey = "is an election's archive, which has no signing key: --key is for minutes and ballot papers"

/** Resolves to a reason if the archive cannot be checked. */
async function verifyElection(
  bytes: Uint8Array,
  input: Omit<Input, 'proofs'> & { proofs: string | undefined },
  { progress }: Files,
  minutes: Findings = { checks: [] },
): Promise<Report | string> {
  const { verifyArchive } = await import('../../belenios/verify.ts')
  let shown = ''
  const show = (done: number, of: number): void => {
    const text = `checking the election: ${Math.floor((100 * done) / Math.max(of, 1))}%`
    if (text !== shown) progress((shown = text))
  }
  const count = availableParallelism()
  const pool = new ThreadPool(count)
  const verdict = await verifyArchive(bytes, input, show, {
    count,
    run: (election, check) => pool.run('runCheck', election, check),
  })
  progress('')
  // An election's texts are anybody's.
  if ('unknown' in verdict) return `has ${harmless(verdict.unknown)}, which this release cannot check`
  if (input.archive !== null) {
    const { withArchive } = await import('../long/secret/outcome.ts')
    return report(withArchive(minutes, verdict), input.json)
  }
  return report(
    verdict.checks.map((one) => ({ ...one, text: harmless(one.text) })),
    input.json,
  )
}

const readProofs = (files: Files, path: string, maxBytes: number): string =>
  canonical(decodeJson(files.read(path, maxBytes), { maxBytes }).json)

/** Looks beside the archive and the minutes for the file of proofs that they name. Those of other votes are passed over. */
function findProofs(
  files: Files,
  { file, archive, maxBytes }: Input,
  { facts }: Findings,
): string | undefined {
  const hash = facts?.long?.archive?.proofs?.hash
  if (hash === undefined || archive === null) return undefined
  const paths = [
    `${archive.replace(/\.bel$/, '')}.proofs.json`,
    ...[archive, file].map((one) => join(dirname(one), 'election.proofs.json')),
  ]
  for (const path of new Set(paths))
    try {
      const proofs = readProofs(files, path, maxBytes)
      if (sha256(proofs) === hash) return proofs
    } catch (error) {
      // The report says that the proofs are missing, and how to name them.
      if (!(error instanceof FileError)) throw error
    }
  return undefined
}

const again = ': download it again, and check it without saving it from an editor'
const advice: Partial<Record<FileError['fault'], string>> = {
  large: ': if you trust its source, allow more with --max MIB',
}

const reasons: Readonly<Record<Unchecked, string>> = {
  neither: 'has neither minutes nor ballots',
  newer: 'has minutes of a newer format: check it with a newer release of Plenum',
  noDigest: 'is a list of ballots, which has no digest: --digest is for minutes',
  garbled: `has letters that were garbled when it was saved (UTF-8 read as Windows-1252)${again}`,
  decomposed: `has accents that were taken apart when it was saved${again}`,
}

/** `plenum verify`: checks minutes, or the ballots of a secret vote, without the server that has published them. */
export const verifyCommand: LocalCommand<Input> = {
  name: 'verify',
  args: 'FILE',
  help: 'check minutes, or the ballots of a secret vote',
  manual:
    'Checks the minutes of an assembly (minutes.json): the sealed record, signatures, numbers and results. Given an extract of minutes, it checks its signature and its code. Given the published ballots of a secret vote, it checks and recounts them. Given the archive of an election in the format of Belenios (FILE.bel), it checks every ballot, shuffle and decryption, and the result; there CODE is a tracking code, and DIGEST the hash of an event. Given the minutes of a secret vote without a meeting and --archive FILE.bel, it checks both, and holds the minutes against the result of the archive. With --proofs FILE.json it also checks the signatures of the tellers and the second proofs of the decryptions. Without that flag it looks for election.proofs.json beside the archive and the minutes; minutes of a vote whose tellers have signed fail if it is not there. If FILE is -, it reads standard input. It prints a line for each check. With --digest DIGEST, the check code or another digest that somebody has kept, it also reports what that digest covers; with --code CODE it reports how the ballot with that code is counted; with --key KEY, the hash of a key as it is printed or the key in Base64, it requires that key of the minutes or of the ballot papers; with --json all output is JSON. A file may have 64 MiB, or as many as --max MIB says. With --page URL instead of FILE, it fetches the meeting page from that URL, along with the scripts that the page loads, and compares them with this release, or with the release whose SHA-256 is given by --digest. It exits with 0 if everything is correct, 1 if something is not, and 2 if there is nothing that it can check. It takes no other flags, and needs neither settings nor a database.',
  parse,
  async run(input, files) {
    const { archive, json, maxBytes } = input
    if (input.page) return await verifyPage(input)
    let { file } = input
    const checked = async (): Promise<Report | string> => {
      const proofs = input.proofs === null ? undefined : readProofs(files, (file = input.proofs), maxBytes)
      const bytes = files.read((file = input.file), maxBytes)
      if (isArchive(bytes)) {
        if (archive !== null) return "is an election's archive: with --archive, FILE is the minutes"
        return input.key === null ? await verifyElection(bytes, { ...input, proofs }, files) : noKey
      }
      if (proofs && archive === null)
        return "is no election's archive: --proofs needs one, as FILE or with --archive"
      // With an archive, the code is that of a ballot in it.
      const kept = archive === null ? input : { ...input, code: null }
      const found = await checkFile(decodeJson(bytes, { maxBytes }), kept)
      if (typeof found === 'string') return reasons[found]
      if (archive === null) return report(found.checks, json)
      const ballots = files.read((file = archive), maxBytes)
      if (!isArchive(ballots)) return "is no election's archive"
      const withProofs = { ...input, proofs: proofs ?? findProofs(files, input, found), digest: null }
      return await verifyElection(ballots, withProofs, files, found)
    }
    const found = await checked().catch((error: unknown) => {
      if (!(error instanceof FileError)) throw error
      if (error.fault === 'encoding') return `is not UTF-8 (it may have been saved as Windows-1252)${again}`
      return `${error.message}${advice[error.fault] ?? ''}`
    })
    if (typeof found !== 'string') return found
    return { text: `${file === '-' ? 'standard input' : printable(file)} ${found}`, status: 2 }
  },
}
