import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { call, useLoaded } from '../api.ts'
import { Asking, Fault } from '../controls.tsx'
import type { SectionProps } from '../section.ts'
import { ServerForm } from './server-form.tsx'
import { t } from './texts.ts'

/** The part of the settings that is about mail. */
export function MailSettings({ onChange }: SectionProps): JSX.Element {
  const { data, fault, reload: reloadServer } = useLoaded('/mail')
  // Other parts of the settings go by whether mail is set up.
  const reload = (): Promise<void> => reloadServer().then(onChange)
  const [tested, setTested] = useState<string | null>(null)
  const [removals, setRemovals] = useState(0)
  const remove = async (): Promise<void> => {
    await call('DELETE', '/mail')
    await reload()
    setTested(null)
    setRemovals(removals + 1)
  }
  const beside = data?.server && (
    <>
      <Asking
        label={t('server.remove')}
        title={t('server.removeTitle')}
        yes={t('server.remove')}
        onYes={remove}
      >
        <p>{t('server.removeAbout')}</p>
      </Asking>
      {tested !== null && !data.server.trouble && <p role="status">{t('server.works', { to: tested })}</p>}
    </>
  )
  return (
    <section class="card stack" onInput={() => setTested(null)}>
      <h3>{t('server')}</h3>
      <Fault>{fault}</Fault>
      {data && (
        <ServerForm
          key={removals}
          server={data.server}
          onSaved={reload}
          onWorks={setTested}
          isPlain
          beside={beside}
        />
      )}
    </section>
  )
}
