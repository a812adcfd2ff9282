import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { useLoaded } from './api.ts'
import { AssociationForm } from './association-form.tsx'
import { ClubRules } from './club-rules.tsx'
import { MailSettings } from './invitations/index.tsx'
import { MailsOnly } from './mails-only.tsx'
import { Organisers } from './organisers.tsx'
import type { SectionProps } from './section.ts'
import { t } from './texts.ts'
import { Tokens } from './tokens.tsx'
import { Backup } from './upkeep.tsx'

/** A change of an organiser can revoke their tokens. */
function Access(props: SectionProps): JSX.Element {
  const tokens = useLoaded('/tokens')
  return (
    <>
      <Organisers {...props} onListed={() => void (tokens.data?.length && tokens.reload())} />
      <Tokens {...tokens} />
    </>
  )
}

export function Settings(props: SectionProps): JSX.Element {
  const [entries, setEntries] = useState<'untouched' | 'unsaved' | 'saved'>('untouched')
  const { url, role } = props.association
  return (
    <>
      <div class="spread">
        <h2>{t('settings')}</h2>
        <a class="button" href="#activity">
          {t('activity')}
        </a>
      </div>
      <section class="card stack" onInput={() => setEntries('unsaved')}>
        <div class="spread">
          <h3>{t('association')}</h3>
          {role === 'administrator' && (
            <a class="link" href="#legal">
              {t('legal')}
            </a>
          )}
        </div>
        <AssociationForm
          {...props}
          submit={t(entries === 'saved' ? 'saved' : 'save')}
          onSaved={() => setEntries('saved')}
          isPlain={role === 'administrator' && entries !== 'unsaved'}
        />
        <p class="hint">{t('association.url', { url })}</p>
      </section>
      <ClubRules />
      {role === 'administrator' && (
        <>
          <MailSettings {...props} />
          <MailsOnly {...props} />
          <Access {...props} />
          <Backup />
        </>
      )}
    </>
  )
}
