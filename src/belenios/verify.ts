import type { Event } from './archive.ts'
import type { Audit } from './audit.ts'
import { isInvalid } from './decryption.ts'
import { stepsOf } from './checks.ts'
import type { Election } from './election.ts'
import { Fault, Unknown } from './fault.ts'
import { followProofFile, type Proven } from './signed/file.ts'
import { areAllOne, rangeOf, type StatedShares, statedSharesIn } from './signed/weights.ts'
import { runJobs, type Threads, verified } from './verified.ts'
import { weightOf } from './tally.ts'
import type { Progress } from './work.ts'

/** `ok` is null for what could not be checked. */
export type Finding = Readonly<{
  check: 'archive' | 'setup' | 'ballots' | 'tally' | 'shuffles' | 'result' | 'code' | 'digest' | 'proofs'
  ok: boolean | null
  text: string
}>

/** What somebody has kept: a ballot's tracking code, the hash of an event or its beginning, and the file of proofs. */
export type Kept = Readonly<{ code: string | null; digest: string | null; proofs?: string | undefined }>

/** What a sound archive has come to. `hash` is that of its last event, and `weight` that of the ballots which count. */
export type Counted = Readonly<
  Pick<Election, 'name' | 'questions' | 'fingerprint' | 'isSigned'> &
    Pick<Audit, 'result'> & {
      hash: string
      /** For each part of the key: how many trustees it takes, and of how many. */
      thresholds: readonly (readonly [number, number])[]
      credentials: number
      /** The weight of each credential. */
      weights: readonly bigint[]
      shares: StatedShares | null
      ballots: number
      weight: bigint
      /** The rankings that are not the embedding of their numbers. */
      invalid: number
    }
>

/** `unknown` continues "It has", for an archive that this code cannot check. */
export type Verdict = Readonly<
  | { name: string | null; checks: readonly Finding[]; counted?: Counted; proven?: Proven }
  | { unknown: string }
>

/** Checks a whole election in Belenios' format 1, and stops at the first fault. */
export async function verifyArchive(
  bytes: Uint8Array,
  kept: Kept,
  progress?: Progress,
  threads?: Threads,
): Promise<Verdict> {
  try {
    const audit = await verified(bytes, progress, threads)
    const { events } = audit
    const { proven, checks: costly = [] } =
      kept.proofs === undefined ? {} : followProofFile(audit, kept.proofs)
    const jobs = costly.map((check) => ({ check, steps: stepsOf(check) }))
    await runJobs(audit, jobs, progress, threads)
    const checks = [
      good('archive', `${events.length} events form a chain; the last has the hash ${events.at(-1)?.hash}`),
      ...findingsOf(audit),
      ...(proven ? provenLines(audit, proven).map((line) => good('proofs', line)) : []),
      ...(audit.election.isSigned && !proven ? [open('proofs', unproven)] : []),
      ...(kept.code === null ? [] : [codeFinding(audit, kept.code)]),
      ...(kept.digest === null ? [] : [digestFinding(events, kept.digest)]),
    ]
    return { name: audit.election.name, checks, counted: countedIn(audit), ...(proven && { proven }) }
  } catch (error) {
    if (error instanceof Unknown) return { unknown: error.message }
    if (!(error instanceof Fault)) throw error
    return { name: null, checks: [{ check: 'archive', ok: false, text: error.message }] }
  }
}

const unproven = "not checked: its tellers' signatures and the second proofs (--proofs election.proofs.json)"

const good = (check: Finding['check'], text: string): Finding => ({ check, ok: true, text })
const open = (check: Finding['check'], text: string): Finding => ({ check, ok: null, text })

const invalidIn = (result: Audit['result']): number => result?.flat().filter(isInvalid).length ?? 0

const countedIn = ({ election, events, parts, weights, counted, result }: Audit): Counted => ({
  ...{ result, hash: events.at(-1)?.hash ?? '', questions: election.questions, credentials: weights.size },
  thresholds: parts.map(({ threshold, keys }) => [threshold, keys.length]),
  fingerprint: election.fingerprint,
  name: election.name,
  weights: [...weights.values()],
  shares: statedSharesIn(election),
  isSigned: election.isSigned,
  invalid: invalidIn(result),
  ballots: counted.size,
  weight: weightOf([...counted.values()]),
})

function findingsOf({ election, parts, weights, cast, counted, tally, shuffles, result }: Audit): Finding[] {
  const { name, fingerprint, group, questions } = election
  const trustees = parts.map(({ threshold, keys }) => `${threshold} of ${keys.length}`).join(' and ')
  const findings = [
    good(
      'setup',
      `"${name}" has the fingerprint ${fingerprint}, and ${weights.size} credentials in the group ${group.name}`,
    ),
    good('setup', `its key is that of its trustees, of whom it takes ${trustees} to decrypt`),
    good(
      'ballots',
      `${cast.size} ballots are signed and proven valid; ${counted.size} count, with the weight ${weightOf([...counted.values()])}`,
    ),
  ]
  const range = rangeOf(weights.values())
  if (!areAllOne(range))
    findings.push(good('ballots', `its credentials weigh from ${range.least} to ${range.greatest}`))
  if (tally) findings.push(good('tally', 'the encrypted tally is that of the ballots which count'))
  if (shuffles > 0) findings.push(good('shuffles', `${shuffles} shuffles are proven to change no ranking`))
  if (!result)
    return [
      ...findings,
      open('result', 'the archive has no result: the election is not over, or its end is missing'),
    ]
  if (shuffles === 0 && questions.some(({ type }) => type === 'ranked'))
    findings.push(open('shuffles', 'the rankings were not shuffled, so each can be traced to its credential'))
  if (invalidIn(result) > 0)
    findings.push(
      open(
        'result',
        `${invalidIn(result)} of the rankings must be counted as invalid: what was decrypted is not the embedding of the numbers that the archive states`,
      ),
    )
  const lines = questions.map((one, at) => {
    const numbers = result[at] ?? []
    if (one.type === 'ranked')
      return `"${one.question}": ${numbers.length} rankings of ${one.answers.join(', ')}: ${numbers.map((ranking) => (isInvalid(ranking) ? 'invalid' : JSON.stringify(ranking))).join(' ')}`
    const names = one.blank ? ['(blank)', ...one.answers] : one.answers
    return `"${one.question}": ${names.map((answer, place) => `${answer} ${String(numbers[place])}`).join(', ')}`
  })
  return [
    ...findings,
    good('result', 'each decryption is proven, and the result is what they give'),
    ...lines.map((line) => good('result', line)),
  ]
}

function provenLines({ decryptions: { size } }: Audit, { setup }: Proven): string[] {
  const second = `${size} decryptions have second proofs`
  if (!setup) return [second]
  const names = setup.tellers.map(({ name }) => name).join(', ')
  return [
    `the set-up ${setup.code}, for ${setup.voters} voters, is signed by the keys that it gives to ${names}`,
    ...(size > 0 ? [`enough of them have signed this tally and their shuffles; ${second}`] : []),
  ]
}

function codeFinding({ cast, counted }: Audit, code: string): Finding {
  const last = counted.get(cast.get(code) ?? '')
  if (last?.code === code) return good('code', `the ballot ${code} counts, with the weight ${last.weight}`)
  const text = last
    ? `the ballot ${code} was replaced by ${last.code}`
    : `no ballot has the tracking code ${code}`
  return { check: 'code', ok: false, text }
}

/** A shorter beginning of a hash could be matched by trying. */
const leastDigestLetters = 32

function digestFinding(events: readonly Event[], given: string): Finding {
  const digest = given.toLowerCase().replace(/[\s-]/g, '')
  const event = events.find(({ hash }) => digest.length >= leastDigestLetters && hash.startsWith(digest))
  if (!event)
    return {
      check: 'digest',
      ok: false,
      text: `no event has a hash that begins with these ${leastDigestLetters} letters or more: ${digest}`,
    }
  return event === events.at(-1)
    ? good('digest', 'the hash that was kept is that of the last event')
    : open(
        'digest',
        `the hash that was kept is that of event ${event.height}, and does not cover the later ones`,
      )
}
