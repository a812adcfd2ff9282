import type { JSX } from 'preact'
import type { State } from '../../live/state.ts'
import { t } from '../../proceedings/texts.ts'

/** Only a web address ever becomes a link. */
export const CallLink = ({ state: { details } }: { state: State }): JSX.Element | null =>
  /^https?:\/\//i.test(details.call) ? (
    <a class="link" href={details.call} target="_blank" rel="noopener noreferrer">
      {t('details.call')}
    </a>
  ) : null

/** What kind of meeting it is, and where. */
export function Details({ state }: { state: State }): JSX.Element | null {
  const { kind, place, call } = state.details
  const said = [kind, place].filter((one) => one !== '')
  if (said.length === 0 && call === '') return null
  return (
    <p dir="auto">
      {said.length > 0 && <span class="details-line hint">{said.join(' · ')}</span>}
      <CallLink state={state} />
    </p>
  )
}
