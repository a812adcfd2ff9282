import type { JSX } from 'preact'
import { send, useAction } from './api.ts'
import { Form } from './controls.tsx'
import { t } from './texts.ts'

export const sessionAddress = `${location.pathname}/session`

/** Opening a link changes nothing, because mail scanners open links. The button does. */
export function SignIn({ link, onDone }: { link: string | null; onDone: () => void }): JSX.Element {
  const action = useAction()
  const signIn = async (): Promise<void> => {
    await send('POST', sessionAddress, { link })
    onDone()
  }
  return (
    <main class="narrow stack">
      <h2>{t('signIn.title')}</h2>
      {link === null ? (
        <>
          <p>{t('signIn.needsLink')}</p>
          <p>{t('signIn.lost')}</p>
          <code>plenum organiser</code>
        </>
      ) : (
        <Form action={action} submit={t('signIn.button')} onSubmit={signIn}>
          <p>{t('signIn.about')}</p>
        </Form>
      )}
    </main>
  )
}
