import type { JSX } from 'preact'
import english from '../../../texts/en/help.json' with { type: 'json' }
import { catalogue } from './texts.ts'

const t = catalogue(english)

/** `to` is a page of the manual, perhaps with a section. Write it whole, so that help.test.ts finds and follows it. */
export function HelpLink({ to }: { to: string }): JSX.Element | null {
  const [, prefix] = /^(.*)\/(?:organise$|meeting\/)/.exec(location.pathname) ?? []
  // A page that was saved as a file has no server.
  if (prefix === undefined || location.protocol === 'file:') return null
  return (
    <a
      class="link help"
      aria-label={t('help')}
      data-short={t('short')}
      href={`${prefix}/help?page=${to}`}
      hreflang="en"
      target="_blank"
      rel="noreferrer"
    >
      <span>{t('help')}</span>
    </a>
  )
}
