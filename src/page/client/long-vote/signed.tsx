import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { VoteData } from '../../../meeting/long/data.ts'
import type { SignedElection } from '../../../meeting/long/secret/data.ts'
import { useKept } from '../kit/kept.ts'
import { loadPart } from '../kit/part.ts'
import { pause, read } from '../kit/request.ts'
import type { Vault } from '../kit/vault.ts'
import { linkPath } from './addresses.ts'
import * as hooks from './hooks.ts'
import type * as part from './parts/secret.ts'
import { t } from './texts.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'

const againMs = 3000

/** A set-up that all tellers have signed. `isTally` says whether they have also signed the ballots with these tracking codes. */
type Setup = Readonly<{
  code: string
  tellers: readonly string[]
  fits: (data: VoteData) => boolean
  isTally: (codes: string[]) => boolean
}>

/** `none`: the vote has no signatures, or has not opened. `former` is a different code that this device has seen. */
export type Signed = 'none' | 'checking' | 'wrong' | (Setup & { former: string | null })

/** Labels are only numbers. The one member who can be barred is a chair without a vote, who has no credential. */
const hasNoUnsignedTerms = ({ questions, you, secret }: VoteData): boolean =>
  questions.every(({ label }) => /^\d+$/.test(label)) &&
  new Set(questions.map(({ item }) => item)).size === questions.length &&
  (you.barred.length === 0 || !secret?.credential)

function setupIn(
  { election, trustees, signatures, event }: SignedElection,
  checks: typeof part,
): Setup | 'wrong' {
  try {
    const agreed = checks.checkSetup(election, trustees, signatures)
    const { ballot, threshold, tellers } = agreed.statement
    if (!checks.isPutIn(ballot.questions, agreed.election.questions)) return 'wrong'
    return {
      code: checks.setupCodeOf(signatures.statement),
      tellers: tellers.map(({ name }) => name),
      fits: (data) =>
        (data.secret?.election ?? election) === election &&
        data.title === agreed.election.name &&
        hasNoUnsignedTerms(data) &&
        data.secret?.threshold === threshold &&
        data.secret.tellers.length === tellers.length &&
        checks.canonical(checks.wordingOf(data, data.questions)) === checks.canonical(ballot),
      isTally: (codes) => checks.tallySigners(agreed, signatures, event ?? '', codes).length >= threshold,
    }
  } catch {
    return 'wrong'
  }
}

/** Asks for one of the vote's routes until it is answered. */
export async function readJson<Json>(route: string): Promise<Json> {
  for (; ; await pause(againMs)) {
    const json: unknown = await read(`${linkPath}/${route}`)
      .then((answer) => answer.ok && answer.json())
      .catch(() => null)
    if (json) return json as Json
  }
}

/** Holds the key and the questions that the server sends against the tellers' signatures. */
export function useSigned(data: VoteData, vault: Vault): Signed {
  const { phase, secret, terms, results } = data
  const isOpened = !phaseHas(phase, 'isUnopened')
  // The result brings further signatures.
  const wanted = isOpened && secret?.isSigned && `${secret.setupCode} ${results !== null}`
  const [checked, setChecked] = useState<Record<string, Setup | 'wrong'>>({})
  const [seen, keep] = useKept<string | null>(vault, 'setup', null)
  useEffect(() => {
    if (!wanted) return
    const loads = [
      readJson<SignedElection>('vote.signatures'),
      loadPart<typeof part>('secret', hooks),
    ] as const
    void Promise.all(loads).then((loaded) => {
      const setup = setupIn(...loaded)
      if (setup !== 'wrong' && seen === null) keep(setup.code)
      setChecked((before) => ({ ...before, [wanted]: setup }))
    })
  }, [wanted])
  if (!wanted) return isOpened && seen !== null ? 'wrong' : 'none'
  const setup = checked[wanted] ?? 'checking'
  if (typeof setup === 'string') return setup
  return terms.names === 'secret' && setup.fits(data)
    ? { ...setup, former: seen === setup.code ? null : seen }
    : 'wrong'
}

/** Gives the tellers the names under which they signed. Another name is no alarm, since a member can be renamed. */
export function withSignedNames(data: VoteData, signed: Signed): VoteData {
  if (typeof signed === 'string' || !data.secret) return data
  const tellers = data.secret.tellers.map((one, n) => ({ ...one, name: signed.tellers[n] ?? '' }))
  return { ...data, secret: { ...data.secret, tellers } }
}

/** The code to compare with the tellers' own word, or that there is none. */
export function SetupNote({ signed, data }: { signed: Signed; data: VoteData }): JSX.Element | null {
  const replaced = data.notices.flatMap((one) => (one.type === 'newSetup' ? one.code : []))
  if (typeof signed === 'object')
    return (
      <p class="hint">
        {t('signed.code')}{' '}
        <code class="setup" translate={false}>
          {signed.code}
        </code>{' '}
        {replaced.length > 0 && t('signed.replaces', { codes: t.list(replaced) })}
      </p>
    )
  return signed === 'none' && phaseHas(data.phase, 'takesAnswers') && data.secret?.threshold ? (
    <p class="warning">{t('signed.none')}</p>
  ) : null
}
