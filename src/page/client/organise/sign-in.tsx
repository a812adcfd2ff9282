import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { addressOf, Refused, send, useAction, useAnswer } from './api.ts'
import { AddressField, Fault, Form } from './controls.tsx'
import { t } from './texts.ts'
import type { Overview } from '../../../association/data.ts'

export const sessionAddress = `${location.pathname}/session`

/** Opening a link changes nothing, because mail scanners open links. The button does. */
export function SignIn({ link, onDone }: { link: string | null; onDone: () => void }): JSX.Element {
  const action = useAction()
  const { data, isLoading } = useAnswer(
    sessionAddress,
    () => send('GET', sessionAddress) as Promise<Pick<Overview, 'provider'> & { canMail: boolean }>,
  )
  const [hasEnded, setEnded] = useState(false)
  const provider = data?.provider
  const needsOtherWay = !isLoading && (link === null || action.fault !== null)
  const signIn = async (): Promise<void> => {
    await send('POST', sessionAddress, { link }).catch((error: unknown) => {
      setEnded(error instanceof Refused && error.code === 'link')
      throw error
    })
    onDone()
  }
  return (
    <main class="narrow stack">
      <h2>{t('signIn.title')}</h2>
      {link === null ? (
        needsOtherWay && !provider && <p>{t('signIn.needsLink')}</p>
      ) : hasEnded ? (
        <>
          <Fault>{action.fault}</Fault>
          <Continue onDone={onDone} />
        </>
      ) : (
        <Form action={action} submit={t('signIn.button')} onSubmit={signIn}>
          <p>{t('signIn.about')}</p>
        </Form>
      )}
      {needsOtherWay && provider && (
        <p>
          <a class="button main" href={`${provider.url}?organiser`}>
            {t('signIn.provider', { provider: provider.label })}
          </a>
        </p>
      )}
      {needsOtherWay && !provider?.isOnlyWay && (
        <>
          {data?.canMail !== false && <AskForLink isMain={!provider && (link === null || hasEnded)} />}
          <p class="hint">{t('signIn.lost')}</p>
          <code>plenum organiser</code>
        </>
      )}
    </main>
  )
}

/** Whoever opens a mailed link again may still be signed in by it. */
function Continue({ onDone }: { onDone: () => void }): JSX.Element | null {
  const address = addressOf('/association')
  const { data } = useAnswer(address, () => send('GET', address) as Promise<Overview>)
  return data ? (
    <p>
      <button type="button" onClick={onDone}>
        {t('signIn.continue', { name: data.organiser.name })}
      </button>
    </p>
  ) : null
}

function AskForLink({ isMain }: { isMain: boolean }): JSX.Element {
  const [email, setEmail] = useState('')
  const [asked, setAsked] = useState<string | null>(null)
  const ask = (): Promise<void> =>
    send('POST', `${location.pathname}/link`, { email }).then(() => setAsked(email))
  return (
    <>
      <Form action={useAction()} submit={t('signIn.ask')} onSubmit={ask} isPlain={!isMain}>
        <AddressField label={t('organisers.own')} value={email} onInput={setEmail} />
      </Form>
      <p role="status">{asked === email && t('signIn.asked')}</p>
    </>
  )
}
