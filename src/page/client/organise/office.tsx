import type { JSX } from 'preact'
import { AssociationForm } from './association-form.tsx'
import { Invitations, MailSettings } from './invitations/index.tsx'
import { Members } from './members/index.tsx'
import { goTo, type SectionProps } from './section.ts'
import { t } from './texts.ts'

export function Office({ place, ...props }: SectionProps & { place: string }): JSX.Element {
  const [section, meeting] = place.split('/')
  return (
    <main class="stack">
      {section === 'members' ? (
        <Members {...props} />
      ) : section === 'meeting' ? (
        <Invitations {...props} meeting={Number(meeting)} />
      ) : (
        <>
          <AssociationForm {...props} submit={t('save')} onSaved={() => goTo('members')} />
          <MailSettings {...props} />
        </>
      )}
    </main>
  )
}
