import type { JSX } from 'preact'
import type { Mailing } from '../../../../association/invitations/data.ts'
import { looks } from '../../../../association/mail/data.ts'
import { useAnswer } from '../api.ts'
import { Fault } from '../controls.tsx'
import type { InvitationsPath } from '../routes.ts'
import { t } from './texts.ts'

export type Whom = Mailing | { member: number; isMinutes?: boolean }

/** The mail that one of them would get, but for the link. */
export function Preview({ path, whom }: { path: InvitationsPath; whom: Whom }): JSX.Element {
  const query =
    typeof whom === 'string'
      ? `whom=${whom}`
      : `member=${whom.member}${whom.isMinutes ? '&whom=toReport' : ''}`
  const { data, fault, isLoading } = useAnswer(`${path}/preview/mail?${query}`)
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, also by keyboard
    <div class="mail" role="region" aria-label={t('preview')} aria-busy={isLoading} tabIndex={0}>
      <Fault>{fault}</Fault>
      {data?.recipients && <p>{t('send.to', data.recipients)}</p>}
      <b dir="auto">{data?.subject}</b>
      <div style={looks.mail}>
        {data?.paragraphs.map((lines, n) => (
          <div key={n} style={looks.paragraph}>
            {lines.map(({ look, lead, text }, m) => (
              <div key={m}>
                <div dir="auto" style={looks[look]}>
                  {lead && <b>{lead} </b>}
                  {text}
                </div>
              </div>
            ))}
          </div>
        ))}
      </div>
    </div>
  )
}
