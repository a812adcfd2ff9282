import type { JSX } from 'preact'
import english from '../../../texts/en/help.json' with { type: 'json' }
import { serverPrefix } from './prefix.ts'
import { catalogue } from './texts.ts'

export const helpWords = catalogue(english)

/** `to` is a page of the manual, perhaps with a section. Write it whole, so that help.test.ts finds and follows it. */
export function HelpLink({ to }: { to: string }): JSX.Element | null {
  const prefix = serverPrefix()
  // A page that was saved as a file has no server.
  if (prefix === undefined || location.protocol === 'file:') return null
  return (
    <a
      class="link help"
      aria-label={helpWords('help')}
      data-short={helpWords('short')}
      href={`${prefix}/help?page=${to}`}
      hreflang="en"
      target="_blank"
      rel="noreferrer"
    >
      <span>{helpWords('help')}</span>
    </a>
  )
}
