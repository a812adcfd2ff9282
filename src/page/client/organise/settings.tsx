import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { LogEntry } from '../../../association/data.ts'
import { type Loaded, useLoaded } from './api.ts'
import { AssociationForm } from './association-form.tsx'
import { Fault } from './controls.tsx'
import { MailSettings } from './invitations/index.tsx'
import { MailsOnly } from './mails-only.tsx'
import { Organisers } from './organisers.tsx'
import type { SectionProps } from './section.ts'
import { t } from './texts.ts'
import { Backup } from './upkeep.tsx'
import { momentOf } from './when.ts'

export function Settings(props: SectionProps): JSX.Element {
  const [isSaved, setSaved] = useState(false)
  const log = useLoaded('/log')
  const { url } = props.association
  return (
    <>
      <h2>{t('settings')}</h2>
      <section class="card stack" onInput={() => setSaved(false)}>
        <h3>{t('association')}</h3>
        <AssociationForm {...props} submit={t(isSaved ? 'saved' : 'save')} onSaved={() => setSaved(true)} />
        <p class="hint">{t('association.url', { url })}</p>
      </section>
      <MailSettings {...props} />
      <MailsOnly {...props} onChange={() => props.onChange().then(log.reload)} />
      <Organisers {...props} />
      <Backup onMade={log.reload} />
      <LinkLog {...log} />
    </>
  )
}

function LinkLog({ data: entries, fault }: Loaded<LogEntry[]>): JSX.Element {
  return (
    <section class="card stack">
      <h3>{t('log')}</h3>
      <p>{t(entries?.length === 0 ? 'log.empty' : 'log.about')}</p>
      <Fault>{fault}</Fault>
      <ul class="rows">
        {entries?.map(({ id, at, action, meeting, member, members, organiser }) => (
          <li key={id}>
            <p>
              {member !== null
                ? t('log.one', { action, name: member })
                : members !== null
                  ? t('log.many', { action, n: members })
                  : t('log.all', { action })}
            </p>
            <p class="hint">
              {[momentOf(at), organiser ?? t('log.command'), meeting].filter(Boolean).join(' · ')}
            </p>
          </li>
        ))}
      </ul>
    </section>
  )
}
