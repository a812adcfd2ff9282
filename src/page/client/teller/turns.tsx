import type { JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { TellerData } from '../../../meeting/long/secret/data.ts'
import { isOfCount, type TellerClient } from './client.ts'
import { CodeForm } from './code-form.tsx'
import { NewCode, useNewCode } from './new-code.tsx'
import { SetupReview, TallyReview } from './review.tsx'
import { t } from './texts.ts'
import { Waiting } from './waiting.tsx'

type Props = { client: TellerClient; data: TellerData }

const isBeforeOpening = ({ stage }: TellerData): boolean => stage === 'keys' || stage === 'ready'

/** The one thing that a teller can do now. */
export function Turns({ client, data }: Props): JSX.Element {
  const [newCode, makeCode, dropCode] = useNewCode(data)
  const [aside, setAside] = useState<'lost' | 'test' | 'tested' | null>(null)
  const [isLate, setLate] = useState(false)
  const { work, problem, toSign } = client
  const step = data.turn?.step
  const numbers = { n: data.threshold, of: data.tellers.length }
  // A new code is needed no more once the server has its certificate, or can take none.
  useLayoutEffect(() => {
    if (newCode === null) return
    const isTaken = client.isOwn(newCode)
    if (isTaken || !isBeforeOpening(data)) dropCode()
    setLate(!isTaken && !isBeforeOpening(data))
  }, [data.certificate, data.stage])
  useLayoutEffect(() => setAside(null), [step, data.stage, newCode])

  if (toSign) {
    const Review = work?.step === 'setup' ? SetupReview : TallyReview
    return <Review asked={toSign} data={data} />
  }
  if (work)
    return (
      <section key="work">
        <h2>{t(isOfCount(work.step) ? (work.share === null ? 'work.server' : 'work.count') : 'work.key')}</h2>
        <progress {...(work.share !== null && { value: work.share })} aria-label={t('work.progress')} />
        <p>{t('work.more')}</p>
      </section>
    )
  const told = problem && (
    <div class="problem" role="alert">
      <p>
        {t(
          problem.kind === 'failed' && client.signed.tally ? 'problem.failedHere' : `problem.${problem.kind}`,
        )}
      </p>
      {problem.cause && <p>{t(`fault.${problem.cause}`)}</p>}
      <p class="hint" lang="en">
        {problem.detail}
      </p>
    </div>
  )
  const link = (words: string, to: typeof aside): JSX.Element => (
    <button
      type="button"
      class="link"
      onClick={() => {
        setAside(to)
        setLate(false)
      }}
    >
      {words}
    </button>
  )
  const withOwn = (use: (code: string) => void) => (code: string) => {
    if (!client.isOwn(code)) return t('code.notYours')
    use(code)
    return null
  }

  if (newCode !== null && isBeforeOpening(data))
    return (
      <>
        {told}
        <NewCode
          data={data}
          code={newCode}
          onTyped={() => void client.begin(newCode, { step: 'certificate' })}
          onCancel={data.certificate === null ? null : dropCode}
        />
      </>
    )
  if (step === 'certificate')
    return (
      <section key="first">
        <h2>{t('first')}</h2>
        <p>{t('first.more', numbers)}</p>
        <p>{t('first.turns')}</p>
        <button type="button" class="main" onClick={makeCode}>
          {t('first.make')}
        </button>
      </section>
    )
  if (aside === 'lost' || isLate)
    return (
      <section key="lost">
        <h2>{t('lost')}</h2>
        {isLate && (
          <p class="problem" role="alert">
            {t('lost.late')}
          </p>
        )}
        <p>{isBeforeOpening(data) ? t('lost.before') : t('lost.after', numbers)}</p>
        {isBeforeOpening(data) && (
          <button type="button" class="main" onClick={makeCode}>
            {t('lost.make')}
          </button>
        )}
        {link(t('return'), null)}
      </section>
    )
  if (client.isReopened)
    return (
      <section key="reopened">
        <h2>{t('reopened')}</h2>
        <p class="problem" role="alert">
          {t(isBeforeOpening(data) ? 'reopened.before' : 'reopened.open')}
        </p>
        {isBeforeOpening(data) && (
          <button type="button" class="main" onClick={makeCode}>
            {t('lost.make')}
          </button>
        )}
      </section>
    )
  if (step)
    return (
      <section key={step}>
        {told}
        <h2>{t(`turn.${step}`)}</h2>
        {!problem && <p>{t(isOfCount(step) ? 'turn.count.more' : 'turn.key.more')}</p>}
        <CodeForm
          action={t(isOfCount(step) ? `do.${step}` : 'do.key')}
          take={withOwn((code) => void client.begin(code))}
        >
          {link(t('lost.ask'), 'lost')}
        </CodeForm>
      </section>
    )
  if (aside === 'test')
    return (
      <section key="test">
        <h2>{t('test')}</h2>
        <CodeForm action={t('test')} take={withOwn(() => setAside('tested'))}>
          {link(t('lost.ask'), 'lost')}
          {link(t('return'), null)}
        </CodeForm>
      </section>
    )
  return (
    <Waiting client={client} data={data}>
      {told}
      {aside === 'tested' && <p role="alert">{t('test.good')}</p>}
      {(isBeforeOpening(data) || data.stage === 'voting') && link(t('test'), 'test')}
    </Waiting>
  )
}
