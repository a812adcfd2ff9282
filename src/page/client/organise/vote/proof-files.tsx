import type { JSX } from 'preact'
import type { MeetingData } from '../../../../association/data.ts'
import { Visit } from '../hooks.ts'
import { t } from './texts.ts'

/** The files by which the count of a secret vote can be checked. Few need them, so they are folded away. */
export const ProofFiles = ({
  meeting,
  hasProofs,
}: {
  meeting: MeetingData
  hasProofs: boolean
}): JSX.Element => (
  <details>
    <summary>{t('archive.more')}</summary>
    <div class="stack">
      <p class="hint">{t('archive.about')}</p>
      <div class="row">
        <Visit meeting={meeting} to="election.bel">
          {t('archive')}
        </Visit>
        {hasProofs && (
          <Visit meeting={meeting} to="election.proofs.json">
            {t('proofs')}
          </Visit>
        )}
      </div>
    </div>
  </details>
)
