import { verifyArchive } from '../../../belenios/verify.ts'
import { breathing } from '../kit/breathe.ts'
import { withArchive } from '../../../meeting/long/secret/outcome.ts'
import type { Findings, Kept } from '../../../meeting/minutes/check-file.ts'
import type { Answer } from './answer.ts'
import { t } from './texts.ts'

/** Is told which share of a long check is done. Returns whether its answer is still wanted. */
export type Report = (done: number) => boolean

type WithProofs = Kept & Readonly<{ proofs: string | undefined }>

const drawing = (report: Report): ReturnType<typeof breathing> =>
  breathing((share) => {
    if (!report(share)) throw new Error('another check has begun')
  })

/** The findings on minutes with those on their archive; a text if the archive cannot be checked. */
export async function addArchive(
  found: Findings,
  bytes: Uint8Array,
  kept: WithProofs,
  report: Report,
): Promise<(Findings & Pick<Answer, 'fingerprint'>) | string> {
  const verdict = await verifyArchive(bytes, { ...kept, digest: null }, drawing(report))
  return 'unknown' in verdict
    ? t('archive.unknown')
    : { ...found, checks: withArchive(found, verdict), fingerprint: verdict.counted?.fingerprint }
}

/** The answer for the archive of an election over days. */
export async function answerForArchive(bytes: Uint8Array, kept: WithProofs, report: Report): Promise<Answer> {
  // An archive has no signing key, so what looks like one is too short a check code.
  const verdict = await verifyArchive(bytes, { ...kept, digest: kept.digest ?? kept.key }, drawing(report))
  if ('unknown' in verdict) return { tone: 'neither', sentence: t('archive.unknown') }
  const { name, checks, counted } = verdict
  const wrong = checks.find(({ ok }) => ok === false)?.check
  if (wrong === 'code' || wrong === 'digest')
    return { tone: 'bad', sentence: t(`archive.${wrong}`), advice: t('retype'), lines: checks }
  if (wrong) return { tone: 'bad', sentence: t('archive.bad'), advice: t('report'), lines: checks }
  const { fingerprint, invalid = 0 } = counted ?? {}
  if (invalid > 0)
    return { tone: 'neither', sentence: t('archive.invalid', { n: invalid }), lines: checks, fingerprint }
  const isOver = checks.some(({ check, ok }) => check === 'result' && ok)
  // Only the signed set-up says whether the credentials may have weights.
  const lacksProofs = checks.some(({ check, ok }) => check === 'proofs' && ok === null)
  const state = !isOver ? 'unfinished' : lacksProofs ? 'unproven' : 'good'
  return {
    tone: state === 'good' ? 'good' : 'neither',
    sentence: t(`archive.${state}`, { name: name ?? '' }),
    ...(kept.code !== null && { advice: t('archive.counts') }),
    lines: checks,
    fingerprint,
  }
}
