import { digestLetters, shortHash } from '../../../meeting/parts/ballot/texts.ts'
import {
  checkFile,
  type Finding,
  type Findings,
  type Kept,
  usualMib,
} from '../../../meeting/minutes/check-file.ts'
import { hashOfKey } from '../../../meeting/minutes/hashes.ts'
import { addArchive, answerForArchive, type Report } from './archive.ts'
import type { Source } from './source.ts'
import { t } from './texts.ts'

/** What the page says. `open` is what the check does not show. */
export type Answer = Readonly<{
  tone: 'good' | 'bad' | 'neither'
  sentence: string
  advice?: string
  findings?: Findings & { fingerprint?: string | undefined }
  /** That of a sound archive's election. */
  fingerprint?: string | undefined
  /** Of an archive, which has no `findings`. */
  lines?: readonly Pick<Finding, 'ok' | 'text'>[]
  open?: readonly string[]
  /** The results are only the server's word, and must not be shown as counted again. */
  lacksArchive?: true
}>

export const nothingKept: Kept = { code: null, digest: null, key: null }

/** Tells by its length what was typed: a ballot's code, a check code, or the key of the minutes. Null for none of them. */
export function keptIn(typed: string): Kept | null {
  const letters = typed.toLowerCase().replace(/[\s\p{P}]/gu, '')
  if (letters === '') return nothingKept
  // A tracking code in an election's archive is a hash in Base64.
  if (/^(?![0-9a-f]+$)[A-Za-z0-9+/]{43}$/.test(typed.trim())) return { ...nothingKept, code: typed.trim() }
  // A ballot's code has none of these digits, so they are the letters that look like them.
  const code = letters.replaceAll('0', 'o').replaceAll('1', 'i').replaceAll('8', 'b')
  if (/^[a-z2-7]{8}$/.test(code)) return { ...nothingKept, code }
  if (/^[0-9a-f]{16}$/.test(letters)) return { ...nothingKept, key: letters }
  return /^[0-9a-f]+$/.test(letters) && letters.length >= digestLetters
    ? { ...nothingKept, digest: letters }
    : null
}

const unchecked = {
  neither: 'other',
  newer: 'newer',
  noDigest: 'noDigest',
  garbled: 'saved',
  decomposed: 'saved',
} as const

export async function answerFor(
  { name, file, archive, proofs }: Source,
  kept: Kept,
  report: Report,
): Promise<Answer> {
  if (file instanceof Uint8Array) return await answerForArchive(file, { ...kept, proofs }, report)
  if (typeof file === 'string') return { tone: 'neither', sentence: t(`cannot.${file}`, { mib: usualMib }) }
  // Without TLS a page has no WebCrypto, and every ballot would look forged.
  if (!isSecureContext && /"stampKey"\s*:/.test(file.text))
    return { tone: 'neither', sentence: t('cannot.insecure') }
  const own = await checkFile(file, archive ? { ...kept, code: null } : kept)
  if (typeof own === 'string') return { tone: 'neither', sentence: t(`cannot.${unchecked[own]}`) }
  const findings = archive ? await addArchive(own, archive, { ...kept, proofs }, report) : own
  if (typeof findings === 'string') return { tone: 'neither', sentence: findings }
  // An extract that proves nothing need not be false, and has its own answer below.
  const wrong = findings.checks.filter(({ ok, check }) => ok === false && check !== 'extract')
  // A damaged file matters more than a code that is not in it.
  const fault = wrong.find(({ check }) => !typedChecks.has(check)) ?? wrong[0]
  if (fault && !fault.isOtherPrint) {
    const advice = t(typedChecks.has(fault.check) ? 'retype' : 'report')
    const isExtract = findings.extract && (fault.check === 'signature' || fault.check === 'digest')
    return {
      tone: 'bad',
      sentence: isExtract ? t(`extract.bad.${fault.check}`) : faultText(fault),
      advice,
      findings,
    }
  }
  const open = [...openPoints(findings, kept), ...(name === null ? [t('open.server')] : [])]
  if (fault?.isOtherPrint) {
    const advice = t('extract.compare', { key: shortHash(hashOfKey(findings.extract?.key ?? '')) })
    return { tone: 'neither', sentence: t('extract.other'), advice, findings, open }
  }
  if (!archive && isOpen(findings, 'archive'))
    return {
      tone: 'neither',
      sentence: t('archive.missing'),
      findings,
      open: [t('open.archive'), ...open],
      lacksArchive: true,
    }
  const { ballot, extract } = findings
  if (extract) {
    const isOwnCode = kept.digest !== null && !isOpen(findings, 'digest')
    if (extract.key === null && !isOwnCode)
      return { tone: 'neither', sentence: t('extract.unsigned'), findings, open }
    return { tone: 'good', sentence: t(isOwnCode ? 'extract.code' : 'extract.signed'), findings, open }
  }
  return ballot?.says === 'unread'
    ? { tone: 'bad', sentence: t('unreadBallot', { question: ballot.list.question }), findings, open }
    : {
        tone: 'good',
        sentence: goodText(findings, kept),
        findings,
        open,
        ...(archive && kept.code !== null && { advice: t('archive.counts') }),
      }
}

const typedChecks: ReadonlySet<Finding['check']> = new Set(['code', 'digest', 'key'])

function faultText({ check }: Finding): string {
  const key = `bad.${check === 'result' || check === 'numbers' ? 'votes' : check}`
  return t(t.has(key) ? key : 'bad.ballots')
}

const isOpen = ({ checks }: Findings, kind: Finding['check']): boolean =>
  checks.some(({ check, ok }) => check === kind && ok === null)

function goodText(findings: Findings, { digest, key }: Kept): string {
  const { facts, list, ballot } = findings
  if (ballot) return t('good.code', { question: ballot.list.question })
  if (isOpen(findings, 'version')) return t('good.earlier')
  if (digest !== null) return t(isOpen(findings, 'digest') ? 'good.partly' : 'good.digest')
  if (key !== null) return t('good.key')
  return t(facts ? 'good.minutes' : list ? 'good.ballots' : 'good.receipts')
}

function openPoints(findings: Findings, { digest }: Kept): string[] {
  const { facts, extract } = findings
  const key = (facts ?? extract)?.key
  const code = facts?.long?.archive?.proofs?.setupCode
  return [
    ...(code ? [t('open.setup', { code })] : []),
    ...(facts?.finished === null ? [t(facts.long ? 'open.longDraft' : 'open.draft')] : []),
    ...(!extract && isOpen(findings, 'digest')
      ? [t(digest !== null ? 'open.partly' : facts?.long ? 'open.longDigest' : 'open.digest')]
      : []),
    ...(key && isOpen(findings, 'key') ? [t('open.key', { key: shortHash(hashOfKey(key)) })] : []),
    ...(
      [
        'signature',
        'extract',
        'facts',
        'reports',
        'restated',
        'record',
        'stamps',
        'list',
        'proofs',
        'base',
        'post',
      ] as const
    ).flatMap((kind) => (isOpen(findings, kind) ? [t(`open.${kind}`)] : [])),
  ]
}
