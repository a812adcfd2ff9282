import type { JSX } from 'preact'
import { call } from './api.ts'
import { Asking } from './controls.tsx'
import type { SectionProps } from './section.ts'
import { t } from './texts.ts'

/** The choice that no organiser sees a link. */
export function MailsOnly({ association, onChange }: SectionProps): JSX.Element {
  const way = association.mailsOnly ? 'end' : 'begin'
  const choose = (): Promise<void> => call('PUT', '/mail/only', { isOn: way === 'begin' }).then(onChange)
  return (
    <section class="card stack">
      <h3>{t('mailsOnly')}</h3>
      <p>{t(association.mailsOnly ? 'mailsOnly.isOn' : 'mailsOnly.isOff')}</p>
      <div class="row">
        <Asking
          label={t(`mailsOnly.${way}`)}
          title={t('mailsOnly')}
          yes={t(`mailsOnly.${way}`)}
          onYes={choose}
        >
          <p>{t(`mailsOnly.${way}About`)}</p>
        </Asking>
      </div>
    </section>
  )
}
