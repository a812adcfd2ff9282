import type { JSX } from 'preact'
import type { Overview } from '../../../association/data.ts'
import { Fault } from './controls.tsx'
import { t } from './texts.ts'
import { momentOf } from './when.ts'

/** It shows nothing unless the server's certificate is about to end. */
export function CertificateWarning({ association }: { association: Overview }): JSX.Element | null {
  const { certificate } = association
  if (!certificate) return null
  return (
    <section class="card stack">
      <Fault>{t('certificate.ending', { when: momentOf(certificate.at) })}</Fault>
      {certificate.reason !== null && (
        <details>
          <summary>{t('certificate.reason')}</summary>
          <p lang="en">{certificate.reason}</p>
        </details>
      )}
    </section>
  )
}
