import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Choice } from '../../../meeting/assembly/data.ts'
import type { VoteData } from '../../../meeting/long/data.ts'
import { useBack } from '../kit/back.ts'
import { randomId } from '../kit/id.ts'
import { useKept } from '../kit/kept.ts'
import type { Visit } from './visit.ts'
import type { Vault } from '../kit/vault.ts'
import { Gauge } from '../ballot/gauge.tsx'
import { Alarm, Link, Standing } from '../ballot/step.tsx'
import { firstUse, linkPath } from './addresses.ts'
import { answersIn, type Draft, fateOf, hasVoted, isPreview, replacing, type Row, rowsOf } from './answers.ts'
import type { VoteClient } from './client.ts'
import { Form } from './form.tsx'
import { Notices } from './notices.tsx'
import { Overview } from './overview.tsx'
import { useOwnBallot } from './own-ballot.ts'
import { Review } from './review.tsx'
import { useEncrypting } from './secret.ts'
import { Refused, useSending } from './sending.tsx'
import { SetupNote, useSigned, withSignedNames } from './signed.tsx'
import { hasAnswers, TakeBack } from './take-back.tsx'
import { t } from './texts.ts'
import { Withdrawal } from './nominations.tsx'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'
import { useRanked } from './use-ranked.ts'
import { timeOf } from './times.ts'

/** Only a member who came by a printed code or a sign-in is on a `visit`. */
export type VoteProps = {
  client: VoteClient
  vault: Vault
  data: VoteData
  visit?: Visit | null | undefined
}

const noDraft: Draft = {}

/** Takes a member from the questions through the review to what is stored. */
export function Voting(given: VoteProps): JSX.Element {
  const signed = useSigned(given.data, given.vault)
  const props = { ...given, data: withSignedNames(given.data, signed) }
  const { client, vault, data, visit } = props
  const { secret, you } = data
  // The marks of a secret vote are never stored.
  const [inMemory, inStorage] = [useState(noDraft), useKept(vault, 'draft', noDraft)]
  const isSecret = data.terms.names === 'secret'
  const [draft, keep] = isSecret || isPreview(data) ? inMemory : inStorage
  const { progress, isUnloaded, encrypt } = useEncrypting(data)
  const { tracker, isLost, isUnarrived, begin, end } = useOwnBallot(client, vault, data)
  const [wish, go] = useState<'form' | 'review' | null>(null)
  const [isTakenBack, setTakenBack] = useState(false)
  // It loads while the ballot is marked, so that the review does not change under a finger.
  const ranked = useRanked(data.questions)
  const sending = useSending(client)
  const rows = rowsOf(data, draft)
  const unsent = answersIn(rows)
  const isOpen = signed !== 'wrong' && rows.some(({ lock }) => lock === null)
  const isForm = wish !== null || unsent.length > 0 || !hasVoted(data)
  const isBusy = sending.state !== 'idle' || progress !== null
  const isReview = wish === 'review' && unsent.length > 0
  const step = isBusy ? 'sending' : !isOpen || !isForm ? 'overview' : isReview ? 'review' : 'form'
  const top = useTop(step)
  useBack(step === 'review', () => go('form'))
  useWarningOnLeave(isBusy || (isSecret && !isPreview(data) && unsent.length > 0))

  const keepMarks = ({ question, on }: Row, choice: Choice | null): void =>
    keep({ ...draft, [question.item]: { choice, on } })
  const mark = (row: Row, choice: Choice | null): void => {
    go('form')
    keepMarks(row, choice)
  }
  const discard = (): void => {
    keep(noDraft)
    go(null)
  }
  const sendAnswers = (): Promise<boolean> => {
    const sent = data.terms.names === 'totals' ? unsent.map((one) => ({ ...one, tag: randomId() })) : unsent
    const body = { ...replacing(sent, data), seenAt: data.now }
    return sending.send({ route: 'vote.answers', body, fateIn: (now) => fateOf(sent, data, now) })
  }
  const sendBallot = async (): Promise<boolean> => {
    begin(null)
    const ballot = await encrypt(unsent)
    if (ballot) begin(ballot.tracker)
    else sending.refuse({ code: 'cannotEncrypt' })
    const isStored = ballot !== null && (await sending.send(ballot))
    end(isStored ? ballot.tracker : null)
    return isStored
  }
  const send = async (): Promise<void> => {
    if (signed === 'checking') return sending.refuse({ code: 'unchecked' })
    client.casting = isSecret ? sendBallot() : sendAnswers()
    if (await client.casting) keep(noDraft)
    go(null)
  }
  const review = (): void => {
    sending.refuse(null)
    go('review')
  }
  const onTakenBack = (): void => {
    discard()
    setTakenBack(true)
  }
  const takeBack = <TakeBack client={client} data={data} onTakenBack={onTakenBack} />
  const isLeftOver = rows.some((row) => row.unsent !== null && row.lock !== null)
  return (
    <>
      <div ref={top} tabIndex={-1} class="notices">
        {isPreview(data) && <p class="notice">{t('preview')}</p>}
        {client.trouble === 'away' && !isBusy && (
          <p class="notice" role="status">
            {t('away')}
          </p>
        )}
        {firstUse && (step === 'form' || step === 'overview') && (
          <p class="hint">{t('linkUsed', { when: timeOf(firstUse) })}</p>
        )}
        <Refused refusal={sending.refusal} />
        {isTakenBack && step === 'form' && !hasAnswers(data) && (
          <p class="notice" role="status">
            {t('takeBack.done')}
          </p>
        )}
        {signed === 'wrong' && <Alarm text={t('signed.wrong')} />}
        {typeof signed === 'object' && signed.former && (
          <Alarm text={t('signed.changed', { code: signed.former })} />
        )}
        {isLost && tracker !== null && !isBusy && step !== 'review' && (
          <Alarm text={t('secret.lost', { code: tracker })} />
        )}
        {isUnarrived && !isBusy && step !== 'review' && (
          <Alarm
            text={t('secret.unarrived', { next: secret?.cast ? 'earlier' : isOpen ? 'again' : 'none' })}
          />
        )}
        {step === 'review' && <SetupNote signed={signed} data={data} />}
        {!isBusy && !sending.refusal && isLeftOver && <Alarm text={t('unsent.late')} />}
        {step === 'form' && wish === null && unsent.length > 0 && <p class="notice">{t('unsent')}</p>}
        {step === 'form' && secret?.cast && <p class="notice">{t('secret.again')}</p>}
        {step === 'form' && <Notices data={data} isFolded />}
        {(step === 'form' || step === 'overview') &&
          data.questions.map((one) => <Withdrawal key={one.item} {...props} question={one} />)}
        {isUnloaded && <p class="notice">{t('secret.unloaded')}</p>}
        {!isBusy && secret?.tellers.some(({ id, turn }) => id === you.id && turn) && (
          <a class="big" href={`${linkPath}/teller`}>
            {t('secret.turn')}
          </a>
        )}
      </div>
      {step === 'sending' && (
        <Standing
          sign="wait"
          word={t(
            progress !== null ? 'secret.encrypting' : sending.state === 'stuck' ? 'sending.stuck' : 'sending',
          )}
        >
          {progress !== null && <Gauge value={progress} of={1} />}
          <p>{t('sending.stay')}</p>
        </Standing>
      )}
      {step === 'overview' && !(signed === 'wrong' && phaseHas(data.phase, 'takesAnswers')) && (
        <Overview
          {...props}
          signed={signed}
          tracker={tracker}
          rows={rows}
          takeBack={takeBack}
          onChange={isOpen ? () => go('form') : null}
        />
      )}
      {step === 'form' && (
        <Form
          {...props}
          rows={rows}
          takeBack={takeBack}
          onMark={mark}
          onReview={review}
          onKeep={hasVoted(data) ? discard : null}
        />
      )}
      {step === 'form' && visit && (
        <p class="step-links">
          <Link onPress={visit.end}>{t(visit.home ? 'visit.signOut' : 'visit.leave')}</Link>
        </p>
      )}
      {step === 'review' && (
        <Review
          data={data}
          rows={rows}
          ranked={ranked}
          onMark={keepMarks}
          onBack={() => go('form')}
          onSend={isPreview(data) ? null : () => void send()}
        />
      )}
    </>
  )
}

/** Each step begins at the top of the page, and with the focus there. */
function useTop(step: string): { current: HTMLDivElement | null } {
  const top = useRef<HTMLDivElement>(null)
  const shown = useRef(step)
  useLayoutEffect(() => {
    if (shown.current === step) return
    shown.current = step
    top.current?.focus({ preventScroll: true })
    scrollTo(0, 0)
  }, [step])
  return top
}

function useWarningOnLeave(isOn: boolean): void {
  useEffect(() => {
    if (!isOn) return
    const warn = (event: Event): void => event.preventDefault()
    addEventListener('beforeunload', warn)
    return () => removeEventListener('beforeunload', warn)
  }, [isOn])
}
